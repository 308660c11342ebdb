package io.vertikv.txn.region.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.ManualLoop;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.TestStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An operation that takes too long keeps clients from waiting, and nobody else from anything. */
class BusyRegionTest {
  @TempDir
  Path folder;

  private static final class OfClient extends TestOperation {
    OfClient(Lane lane) {
      super(Mode.READ, lane, tx -> text(tx.get(bytes("a"))));
    }

    @Override
    public boolean isOfClient() { return true; }
  }

  @Test
  @Timeout(30)
  void clientsAreRefusedUntilItEndsAndOthersWait() throws Exception {
    CountDownLatch says = new CountDownLatch(1);
    CountDownLatch ends = new CountDownLatch(1);
    AtomicReference<ManualLoop> loop = new AtomicReference<>();
    Lane lane = new Lane();
    TestOperation slow = new TestOperation(Mode.EXCLUSIVE, lane, tx -> {
      tx.put(TestOperation.bytes("a"), TestOperation.bytes("new"));
      tx.execution().rejectWaiters("why");
      says.countDown();
      // The loop has nothing else to do.
      loop.get().execute(() -> {});
      await(ends);
      return "OK";
    });
    try (TestStore store = new TestStore(folder, new MemoryEngine((family, key) -> true), RegionConfig.defaults(),
        task -> Thread.ofVirtual().start(task))) {
      loop.set(store.loop);
      store.region.submit(slow);
      store.region.flush();
      store.loop.until(() -> says.getCount() == 0);
      OfClient refused = new OfClient(null);
      OfClient sameClient = new OfClient(lane);
      TestOperation step = TestOperation.get("a");
      store.region.submit(sameClient);
      store.region.submit(step);
      store.run(refused);
      assertEquals(new RegionFailure.Busy("why"), refused.failure);
      assertFalse(sameClient.isDone() || step.isDone());
      ends.countDown();
      store.loop.until(() -> sameClient.isDone() && step.isDone());
      assertNull(sameClient.failure);
      assertEquals("new", sameClient.result);
      assertEquals("new", step.result);
      OfClient after = new OfClient(null);
      store.run(after);
      assertEquals("new", after.result);
    }
  }

  @Test
  void clientsReadOnWhileWritesWaitForRoom() throws IOException {
    TestReplicas replicas = new TestReplicas(folder, 0, 2 << 20);
    TestReplica leader = replicas.leader();
    leader.run(TestOperation.put("a", "old"));
    replicas.cutOff(leader);
    Lane lane = new Lane();
    TestOperation write = new TestOperation(Mode.WRITE, lane, tx -> {
      tx.put(TestOperation.bytes("a"), TestOperation.bytes("new"));
      return "OK";
    });
    OfClient sameClient = new OfClient(lane);
    OfClient other = new OfClient(new Lane());
    for (int i = 0; i < 4; i++) leader.region.submit(TestOperation.put("large" + i, "x".repeat(1 << 20)));
    leader.region.submit(write);
    leader.region.submit(sameClient);
    leader.run(other);
    assertEquals("old", other.result);
    assertEquals(0, write.runs + sameClient.runs);

    replicas.heal();
    replicas.loop.until(sameClient::isDone);
    assertEquals("new", sameClient.result);
  }

  private static void await(CountDownLatch latch) {
    try {
      if (!latch.await(20, TimeUnit.SECONDS)) throw new AssertionError("nobody ends it");
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
  }
}
