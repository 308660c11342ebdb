package io.vertikv.txn.region;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.lock.LockFirstTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Open transactions over two regions that do not lock, one after the other. */
class OpenTransactionTest {
  @TempDir
  Path folder;
  private DividedRegion regions;

  @BeforeEach
  void split() throws IOException {
    regions = new DividedRegion(folder);
    regions.leader.run(put("a", "0"), put("n", "0"));
    regions.splitKnown("m");
  }

  private OpenTransaction begin(TestOperation... operations) {
    OpenTransaction transaction = regions.coordinator.begin();
    for (TestOperation each : operations) transaction.submit(each);
    transaction.flush();
    for (TestOperation each : operations) regions.replicas.loop.until(each::isDone);
    return transaction;
  }

  private RegionFailure commit(OpenTransaction transaction) {
    RegionFailure[] failure = new RegionFailure[1];
    boolean[] ended = new boolean[1];
    transaction.commit(why -> {
      failure[0] = why;
      ended[0] = true;
    });
    regions.replicas.loop.until(() -> ended[0]);
    return failure[0];
  }

  /** The first one is committed when all is prepared, and lets go of what it has only read a little later. */
  @Test
  void whatTheOneBeforeHasReadIsNoConflict() {
    assertNull(commit(begin(put("a", "1"), get("n"))));
    assertNull(commit(begin(put("n", "2"))));
    assertNull(commit(begin(get("a"), get("n"), put("a", "3"))));
  }

  /** It would read again what it locks, and find the change before its time. */
  @Test
  void onlyWhatComesBehindTheFirstLockIsLocked() {
    OpenTransaction transaction = begin(get("n"));
    assertNull(commit(begin(put("n", "2"))));
    TestOperation before = new LockFirstTest.Append("n", "3");
    TestOperation behind = new LockFirstTest.Append("n", "4");
    transaction.submit(before);
    transaction.lockFirst();
    transaction.submit(behind);
    transaction.flush();
    regions.replicas.loop.until(behind::isDone);
    assertNull(before.failure);
    assertInstanceOf(RegionFailure.Conflict.class, behind.failure);
  }

  @Test
  void whatSomebodyHasChangedIsAConflict() {
    OpenTransaction late = begin(get("n"), put("a", "1"));
    assertNull(commit(begin(put("n", "2"))));
    assertInstanceOf(RegionFailure.Conflict.class, commit(late));
    TestOperation read = get("a");
    begin(read).rollBack();
    assertEquals("0", read.result);
  }

  @Test
  void aDefectOfOneOperationFailsTheLaterOnesAndTheCommit() {
    TestOperation broken = new TestOperation(Mode.WRITE, null, tx -> {
      tx.put(bytes("n"), bytes("1"));
      throw new IllegalStateException("a defect");
    });
    TestOperation later = get("n");
    RegionFailure defect = new RegionFailure.Defect("a defect");
    assertEquals(defect, commit(begin(put("a", "1"), broken, later)));
    assertEquals(List.of(defect, defect), List.of(broken.failure, later.failure));
    assertUnchanged();
  }

  @Test
  void anOperationThatNeedsAllRegionsIsRefusedAndNothingIsCommitted() {
    TestOperation count = new TestOperation(Mode.READ, null, tx -> tx.region().counter(0));
    assertEquals(new RegionFailure.SeveralRegions(), commit(begin(put("a", "1"), count)));
    assertUnchanged();
  }

  @Test
  void aLockInARegionThatKeepsMovingIsGivenUpWithTheEarlierLocks() {
    regions.faults = (step, key) -> step.equals("Lock") && key.equals("n") ? new RegionFailure.NotLeader(0) : null;
    OpenTransaction transaction = begin();
    transaction.lockFirst();
    transaction.submit(new LockFirstTest.Append("a", "1"));
    transaction.submit(new LockFirstTest.Append("n", "1"));
    assertInstanceOf(RegionFailure.Unavailable.class, commit(transaction));
    assertUnchanged();
    assertNull(commit(begin(put("a", "2"))));
  }

  private void assertUnchanged() {
    TestOperation first = get("a");
    TestOperation second = get("n");
    begin(first, second).rollBack();
    assertEquals(List.of("0", "0"), List.of(first.result, second.result));
  }

  @Test
  void conditionsAreNotTakenAfterAnOperationOrOnASnapshot() {
    assertFalse(begin(get("a")).assume(List.of()));
    OpenTransaction past = begin();
    past.readAsOf(HistoryScope.ALL, 0, _ -> {}, _ -> {});
    regions.replicas.loop.until(() -> past.asOf() != 0);
    assertFalse(past.assume(List.of()));
    assertTrue(begin().assume(List.of()));
  }

  private static final RegionFailure OTHER_SETTINGS = new RegionFailure.OtherSettings(
      SharedSettings.NONE.changedTo(Bytes.utf8("other")));

  /** The next check would compare with the value that this one has found, and not with the one that the client has seen. */
  @Test
  void aChangeIsAConflictAlthoughAnotherRegionRefusesTheSameCheckForItsSettings() {
    OpenTransaction reader = begin(get("a"), get("n"));
    regions.leader.run(put("a", "1"));
    List<RegionFailure> faults = new ArrayList<>(List.of(OTHER_SETTINGS));
    regions.faults = (_, key) -> key.equals("n") && !faults.isEmpty() ? faults.removeFirst() : null;
    assertInstanceOf(RegionFailure.Conflict.class, commit(reader));
    assertEquals(List.of("ReadUnits", "ReadUnits"), regions.steps.reversed().subList(0, 2));
  }

  /** The key "~" lies behind the ordered ones, so the settings place it. */
  @Test
  void aSnapshotIsTooOldOnceTheSettingsChangeWithinOneOperation() {
    OpenTransaction past = begin();
    past.readAsOf(HistoryScope.ALL, 0, _ -> {}, _ -> {});
    regions.replicas.loop.until(() -> past.asOf() != 0);
    regions.faults = (_, key) -> key.equals("a") ? OTHER_SETTINGS : null;
    TestOperation both = new TestOperation(Mode.READ, null,
        tx -> tx.get(bytes("~")) == null && tx.get(bytes("a")) == null);
    past.submit(both);
    assertEquals(new RegionFailure.TooOld(), commit(past));
  }

  @Test
  void conditionsAreTakenOnlyOnce() {
    OpenTransaction transaction = begin();
    List<UnitCondition> absent = List.of(new UnitCondition(bytes("b"), UnitCondition.Kind.ABSENT, new byte[0], 0));
    assertTrue(transaction.assume(absent));
    assertFalse(transaction.assume(absent));
  }

  @Test
  void aBackwardScanOfARangeThatLiesDirectlyBeforeItsEndFindsItsKey() {
    byte[] key = HexFormat.of().parseHex("62" + "ff".repeat(9));
    regions.leader.run(new TestOperation(Mode.WRITE, null, tx -> {
      tx.put(key, bytes("found"));
      return "OK";
    }));
    TestOperation scan = new TestOperation(Mode.READ, null, tx -> {
      try (Cursor rows = tx.scan(new KeyRange(key, bytes("c")), Direction.BACKWARD)) {
        return rows.next() ? TestOperation.text(rows.value()) : "none";
      }
    });
    assertNull(commit(begin(scan)));
    assertEquals("found", scan.result);
  }

  @Test
  void aReaderGivesUpWhenItsChecksAreRefusedForTheSettingsUntilItsTimeIsOver() {
    OpenTransaction reader = begin(get("a"), get("n"));
    regions.faults = (_, _) -> OTHER_SETTINGS;
    long sinceNanos = regions.replicas.loop.nanoTime();
    assertNotNull(commit(reader));
    assertTrue(regions.replicas.loop.nanoTime() - sinceNanos >= DividedRegion.PATIENCE_NANOS);
  }

  @Test
  void aReaderDoesNotCommitIfOneRegionShowsAChangeAndAnotherHasNoLeader() {
    OpenTransaction reader = begin(get("a"), get("n"));
    regions.leader.run(put("a", "1"));
    RegionFailure noLeader = new RegionFailure.Unavailable("no leader");
    regions.faults = (_, key) -> key.equals("n") ? noLeader : null;
    assertEquals(noLeader, commit(reader));
  }
}
