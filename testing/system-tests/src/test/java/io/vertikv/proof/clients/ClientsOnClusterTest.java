package io.vertikv.proof.clients;

import io.vertikv.proof.clients.OnNodeAndCluster.Address;
import io.vertikv.proof.run.Shape;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The client tests on the {@link SharedCluster}, with the delay of {@link Shape#DELAYED} between its nodes. */
@Tag("slow")
@Tag(OnNodeAndCluster.CLUSTER)
@ResourceLock(SharedCluster.LOCK)
class ClientsOnClusterTest {
  @Nested
  class DeepPagesOnCluster extends DeepPagesTest {
    DeepPagesOnCluster(Address node) { super(node); }
  }

  @Nested
  class JedisOnCluster extends JedisTest {
    JedisOnCluster(Address node) { super(node); }
  }

  @Nested
  class JedisJsonOnCluster extends JedisJsonTest {
    JedisJsonOnCluster(Address node) { super(node); }
  }

  @Nested
  class JedisFiltersOnCluster extends JedisFiltersTest {
    JedisFiltersOnCluster(Address node) { super(node); }
  }

  @Nested
  class LabelQueriesOnCluster extends LabelQueriesTest {
    LabelQueriesOnCluster(Address node) { super(node); }
  }

  @Nested
  class LettuceOnCluster extends LettuceTest {
    LettuceOnCluster(Address node) { super(node); }
  }

  @Nested
  class RedisProgramsOnCluster extends RedisProgramsTest {
    RedisProgramsOnCluster(Address node) { super(node); }
  }

  @Nested
  class TcpClientOnCluster extends TcpClientTest {
    TcpClientOnCluster(Address node) { super(node); }
  }

  @Nested
  class VertxRedisClientOnCluster extends VertxRedisClientTest {
    VertxRedisClientOnCluster(Address node) { super(node); }
  }
}
