package io.vertikv.sql.login;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.client.ClientOptions;
import io.vertikv.sql.login.ClusterAccess.SessionClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A relay whose node never lets a connection open. */
class CancelRelayTest {
  private final AtomicInteger connections = new AtomicInteger();

  private final class SilentNode implements ClusterAccess {
    @Override
    public int nodes() { return 1; }

    @Override
    public Future<NodeWire> open(int node, Consumer<Buffer> received, Runnable closed) {
      connections.incrementAndGet();
      return Promise.<NodeWire>promise().future();
    }

    @Override
    public Future<SessionClient> connect(ClientOptions user, boolean confined, IntSupplier home) {
      throw new AssertionError("a CancelRequest needs no login");
    }
  }

  @Test
  void aFloodOpensOneConnectionAndKeepsABoundedNumberOfRequests() {
    // The loop is needed only once the node answers.
    CancelRelay relay = new CancelRelay(null, new SilentNode(), new AtomicInteger());
    long kept = IntStream.range(0, 10_000).mapToObj(secret -> relay.pass(1, secret)).filter(sent -> !sent.failed())
        .count();
    assertEquals(1 + CancelRelay.WAITING_MAX, kept);
    assertEquals(1, connections.get());
  }
}
