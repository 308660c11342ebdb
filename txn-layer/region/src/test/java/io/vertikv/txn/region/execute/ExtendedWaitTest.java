package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a leader's rows reach the engine under a heavy load, with the waits of a real node. */
class ExtendedWaitTest {
  private static final int STEP_MILLIS = 10;
  private static final int ROWS_IN_STEP = 20;
  private static final int SOON_MILLIS = 300;

  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void beginAnExtendedWait(@TempDir Path folder) throws IOException {
    RegionConfig config = RegionConfig.defaults();
    replicas = new TestReplicas(folder, config, WriteBehind.within(config.unappliedBytesMax(), 1));
    leader = replicas.leader();
    load(500);
    leader.run(new TestOperation(Mode.EXCLUSIVE, null, _ -> null));
    leader.run(put("a", "first"));
    load(500);
    assertFalse(isStored("a"));
  }

  private void load(long millis) {
    for (int step = 0; step < millis / STEP_MILLIS; step++) {
      for (int row = 0; row < ROWS_IN_STEP; row++) leader.submit(put("load " + row, "v".repeat(400)));
      replicas.loop.elapse(STEP_MILLIS);
    }
  }

  private boolean isStored(String key) { return leader.engine.get(Family.WRITE, bytes(key), ReadTier.DISK) != null; }

  private void remindIn(long millis) {
    leader.run(new TestOperation(Mode.WRITE, null, tx -> {
      tx.put(bytes("b"), bytes("expires"));
      tx.remind(bytes("b"), 0, tx.nowMillis() + millis);
      return null;
    }));
  }

  @Test
  void theWaitEndsAtItsBound() {
    load(WriteBehind.EXTENDED_MILLIS_MAX - SOON_MILLIS);

    assertTrue(isStored("a"));
  }

  @Test
  void onlyAReminderThatIsDueSoonEndsTheWait() {
    remindIn(60_000);
    load(SOON_MILLIS);
    assertFalse(isStored("b"));

    remindIn(1_000);
    load(SOON_MILLIS);
    assertTrue(isStored("b"));
  }

  @Test
  void theRemovalOfAReminderThatIsDueEndsTheWait() {
    leader.run(new TestOperation(Mode.WRITE, null, tx -> {
      tx.remind(bytes("b"), Tx.DUE_MILLIS_MIN - 1, 0);
      return null;
    }));
    load(SOON_MILLIS);

    assertTrue(isStored("a"));
  }

  @Test
  void aStaleReadEndsTheWait() {
    leader.region.reads().read(get("a"), Freshness.STALE);
    load(SOON_MILLIS);

    assertTrue(isStored("a"));
  }

  @Test
  void releasedRowsAreNotChargedToTheCache() {
    long bytes = leader.region.runner().stats().rowBytes();
    load(500);

    assertFalse(isStored("a"));
    assertEquals(bytes, leader.region.runner().stats().rowBytes());
  }

  @Test
  void aLeaderThatHasScannedExtendsItsWaitsAgainAsAFollower() {
    leader.run(scanOfClient());
    TestReplica former = leader;
    replicas.cutOff(former);
    leader = replicas.leader(replicas.others(former));
    replicas.heal();
    replicas.loop.elapse(3_000);
    load(10);
    replicas.loop.elapse(SOON_MILLIS);

    leader.run(put("b", "second"));
    load(1_000);

    assertNull(former.engine.get(Family.WRITE, bytes("b"), ReadTier.DISK));
    replicas.loop.elapse(SOON_MILLIS);
    assertNotNull(former.engine.get(Family.WRITE, bytes("b"), ReadTier.DISK));
  }

  private static TestOperation scanOfClient() {
    return new TestOperation(Mode.READ, null, tx -> {
      try (Cursor cursor = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
        return cursor.next() ? text(cursor.value()) : null;
      }
    }) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }
    };
  }

  @Test
  void aScanSeesReleasedRowsAndKeepsTheNextWaitsShort() {
    TestOperation scan = scanOfClient();
    leader.run(scan);
    assertEquals("first", scan.result);

    load(SOON_MILLIS);
    leader.run(put("b", "second"));
    load(SOON_MILLIS);
    assertTrue(isStored("b"));
  }
}
