package io.vertikv.proof.clients;

import io.vertikv.proof.clients.OnNodeAndCluster.Address;
import io.vertikv.proof.run.Shape;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The client tests once more on the {@link SharedCluster}, with the delay of {@link Shape#DELAYED} between its nodes. */
@Tag("slow")
@Tag(OnNodeAndCluster.DELAYED)
class DelayedClusterTest {
  @Nested
  class DelayedJedis extends JedisTest {
    DelayedJedis(Address node) { super(node); }
  }

  @Nested
  class DelayedJedisJson extends JedisJsonTest {
    DelayedJedisJson(Address node) { super(node); }
  }

  @Nested
  class DelayedJedisFilters extends JedisFiltersTest {
    DelayedJedisFilters(Address node) { super(node); }
  }

  @Nested
  class DelayedLettuce extends LettuceTest {
    DelayedLettuce(Address node) { super(node); }
  }

  @Nested
  class DelayedRedisPrograms extends RedisProgramsTest {
    DelayedRedisPrograms(Address node) { super(node); }
  }

  @Nested
  class DelayedTcpClient extends TcpClientTest {
    DelayedTcpClient(Address node) { super(node); }
  }

  @Nested
  class DelayedVertxRedisClient extends VertxRedisClientTest {
    DelayedVertxRedisClient(Address node) { super(node); }
  }
}
