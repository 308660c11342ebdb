package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.resp.replication.ReplicaConnection;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.VertxLoop;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The feeds of replicas while their node stops, and after it. */
class StoppedFeedsTest {
  private record UnusedSession(Loop loop, String peerAddress) implements ReplicaConnection.Link {
    @Override
    public long sendUnasked(byte[] bytes) { return fail("sent"); }

    @Override
    public void closeAfterReplies() { fail("closed"); }

    @Override
    public void close() { fail("closed"); }
  }

  private final Vertx vertx = Vertx.vertx();
  private final ReplicaConnection replica = new ReplicaConnection(
      new UnusedSession(VertxLoop.of(vertx.getOrCreateContext()), "replica:6379"));

  @AfterEach
  void stopLoops() { vertx.close().await(); }

  @Test
  void aNodeThatStopsBeginsNoFeed(@TempDir Path folder) {
    ReplicationService service = new ReplicationService(vertx,
        new TestSettings("", "", false, "", "", "", "dump.rdb", RdbDialect.AUTO, Set.of()), folder, 1, List::of,
        Optional::empty, Optional::empty, () -> 1);
    service.stop().await();

    assertEquals("NOMASTERLINK this node is stopping",
        assertThrows(CommandError.class, () -> service.serve(replica, "?", -1)).getMessage());
    assertFalse(service.feedsReplicas());
  }

  @Test
  void aConnectionHasEndedOnceItsLoopHas() {
    stopLoops();
    List<Long> unsent = new ArrayList<>();
    replica.send(new byte[1], unsent::add);
    replica.close(true);

    assertEquals(List.of(-1L), unsent);
  }
}
