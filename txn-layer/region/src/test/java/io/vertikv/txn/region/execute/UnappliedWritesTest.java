package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryRanges;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.cache.PendingIndex;
import io.vertikv.txn.region.execute.tx.RegionTx;
import io.vertikv.txn.region.journal.RegionView;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.split.SplitChild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads at a leader whose engine lacks its last writes. */
class UnappliedWritesTest {
  private static final RetentionLeases LEASES = RetentionLeases.NONE
      .with(new RetentionLease(Bytes.utf8("feed"), Set.of(RetentionLease.Kind.CHANGES), 0, 0, Long.MAX_VALUE));

  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    replicas = new TestReplicas(folder);
    leader = replicas.leader();
    leader.run(put("a", "stored"), put("z", "stored"));
    replicas.loop.elapse(100);
    leader.disksPaused = true;
  }

  private Object read(Function<Tx, Object> body) {
    TestOperation read = new TestOperation(Mode.READ, null, body) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }
    };
    leader.run(read);
    assertNull(read.failure);
    return read.result;
  }

  @Test
  void aBackwardScanWithoutAnEndBeginsAtTheLastPendingRow() {
    leader.run(put("b", "pending"), put("zz", "pending"));
    assertEquals(List.of("zz", "z", "b", "a"), read(tx -> {
      List<String> keys = new ArrayList<>();
      try (Cursor rows = tx.scan(KeyRange.ALL, Direction.BACKWARD)) {
        while (rows.next()) keys.add(text(rows.key()));
      }
      return keys;
    }));
  }

  @Test
  void aWorkerFindsNothingOverdueBeforeTheFirstDueTime() {
    assertEquals(true, read(tx -> {
      tx.execution().takeTime();
      return tx.region().overdue(Tx.DUE_MILLIS_MIN, 10).orElseThrow().isEmpty();
    }));
  }

  @Test
  void aReplicaRunsNoWriteAsARead() {
    assertThrows(IllegalArgumentException.class, () -> leader.region.reads().read(put("a", "new"), Freshness.STALE));
    assertEquals("stored", read(tx -> text(tx.get(bytes("a")))));
  }

  @Test
  void aTaskForALeaderThatServesAlreadyRunsAtOnce() {
    List<String> ran = new ArrayList<>();
    leader.region.whenServing(() -> ran.add("ran"));
    assertEquals(List.of("ran"), ran);
  }

  @Test
  void leasesAreReadOnlyOnceTheirBatchIsCommitted() {
    replicas.holds = _ -> true;
    TestOperation read = new TestOperation(Mode.READ, null, tx -> tx.region().leases());
    leader.submit(new TestOperation(Mode.WRITE, null, tx -> {
      LeaderDuties.of(tx).retain(LEASES);
      return "OK";
    }), read);
    replicas.loop.elapse(10);
    assertFalse(read.isDone());
    replicas.release();
    replicas.loop.until(read::isDone);
    assertEquals(LEASES, read.result);
  }

  @Test
  void aViewShowsAPendingRowAtTheStartOfAScanAndNoneAtItsEnd() {
    try (RegionView view = new RegionView(leader.region.region(), leader.engine.snapshot(),
        Stream.of("a", "b", "c").map(key -> new OverlayCursor.Entry(bytes(key), bytes("pending"))).toList(), List.of());
        Cursor rows = view.scan(new KeyRange(bytes("a"), bytes("c")))) {
      List<String> seen = new ArrayList<>();
      while (rows.next()) seen.add(text(rows.key()) + " " + text(rows.value()));
      assertEquals(List.of("a pending", "b pending"), seen);
    }
  }

  /** Raft has the message of a later term, and has not told the region yet. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBatchThatRaftRefusesIsCertainlyNotWritten(boolean waitsForTimestamp) {
    leader.disksPaused = false;
    TestOperation write = put("a", "new");
    if (waitsForTimestamp) replicas.clock.stop();
    leader.submit(write);
    if (waitsForTimestamp) replicas.loop.elapse(1);
    replicas.clock.goOn();
    long other = replicas.others(leader).getFirst().store;
    leader.group.step(other, new HeartbeatReply(other, leader.group.term() + 1, 0, 0));
    replicas.loop.until(write::isDone);
    assertInstanceOf(RegionFailure.NotLeader.class, write.failure);
    leader = replicas.leader();
    assertEquals("stored", read(tx -> text(tx.get(bytes("a")))));
  }

  private Object write(Function<Tx, Object> body) {
    TestOperation write = new TestOperation(Mode.WRITE, null, body);
    leader.run(write);
    assertNull(write.failure);
    return write.result;
  }

  @ParameterizedTest
  @CsvSource({"hot, true", "other, false", "'', false"})
  void onlyAnOperationThatHasWrittenAPendingRowAttachesToIt(String written, boolean isAttached) {
    leader.run(put("hot", "pending"));
    assertEquals(isAttached, write(tx -> {
      if (!written.isEmpty()) tx.put(bytes(written), bytes("again"));
      tx.get(bytes("hot"));
      tx.execution().attach(bytes("hot"), "derived", 10);
      return tx.execution().attached(bytes("hot")) != null;
    }));
  }

  @Test
  void nothingIsAttachedToARowAtItsFirstWrite() {
    assertNull(write(tx -> {
      tx.put(bytes("a"), bytes("first"));
      tx.execution().attach(bytes("a"), "derived", 10);
      return tx.execution().attached(bytes("a"));
    }));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leasesAreSealedByAWriteOrByTheClustersRecord(boolean byRecord) {
    if (byRecord) leader.host.holds().leases().hear(new LeaseNotice(replicas.clock.next(), 1));
    else write(tx -> LeaderDuties.of(tx).sealLeases());
    assertEquals(true, read(tx -> LeaderDuties.of(tx).leasesAreSealed()));
  }

  private void split() {
    leader.disksPaused = false;
    SplitOutcome outcome = new SplitOutcome();
    leader.region.reconfiguration().split(leader.region.region().epoch(),
        List.of(new SplitChild(10, bytes("m"), Map.of(1L, 11L, 2L, 12L, 3L, 13L))), outcome);
    replicas.loop.until(() -> outcome.told != null);
  }

  @Test
  void aKeyThatHasSplitOffWakesNobodyHere() {
    split();
    assertEquals(List.of(true, false),
        read(tx -> Stream.of("a", "z").map(key -> ((RegionTx) tx).rows().mayExist(bytes(key))).toList()));
  }

  @Test
  void aDefectOfAReplicasReadIsReportedAlsoAfterASplit() {
    TestOperation read = new TestOperation(Mode.READ, null, _ -> {
      throw new IllegalStateException("expected by this test");
    }) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.MAY_RUN_LONG; }
    };
    leader.region.reads().read(read, Freshness.STALE);
    replicas.loop.until(() -> !leader.scriptJobs.isEmpty());
    split();
    leader.scriptJobs.forEach(Runnable::run);
    replicas.loop.until(read::isDone);
    assertInstanceOf(RegionFailure.Defect.class, read.failure);
  }

  @Test
  @Tag("slow")
  void veryManyCommittedRowsAskForTheEngine() {
    assertFalse(leader.region.runner().needsEngineSoon());
    for (int first = 0; first <= 128 << 10; first += 1_000) {
      int from = first;
      write(tx -> {
        for (int row = from; row < from + 1_000; row++) tx.put(bytes("k" + row), new byte[0]);
        return "OK";
      });
    }
    assertTrue(leader.region.runner().needsEngineSoon());
  }

  @Test
  void aWorkerThatNeedsTheVersionOfARowInTheOpenBatchRunsAgainOnceThatHasOne() {
    TestOperation read = new TestOperation(Mode.READ, null, tx -> {
      tx.execution().takeTime();
      return tx.version(bytes("a")).commitTs();
    });
    long before = replicas.clock.next();
    leader.run(put("a", "new"), read);
    assertTrue((long) read.result > before);
    assertEquals(read(tx -> tx.version(bytes("a")).commitTs()), read.result);
  }

  @Test
  void aKeyCountsAsDeletedOnlyUntilItsBatchIsProposed() {
    leader.host.holds().put(HistoryHold.ofSnapshots(HistoryScope.NONE, HistoryRanges.of(List.of(KeyRange.ALL)), 1));
    long snapshotTs = replicas.clock.next();
    assertEquals(true, write(tx -> {
      tx.put(bytes("a"), bytes("new"));
      return LeaderDuties.of(tx).mayHaveDeleted(bytes("a"), snapshotTs);
    }));
    assertEquals(false, read(tx -> LeaderDuties.of(tx).mayHaveDeleted(bytes("a"), snapshotTs)));
  }

  @Test
  void aLeaseThatKeepsNoDataIsLoggedOnlyWithEntriesThatConcernTheRegionsOwnLeases() {
    RetentionLease expired = new RetentionLease(Bytes.utf8("copy"), Set.of(RetentionLease.Kind.EXPIRED), 0, 0,
        Long.MAX_VALUE);
    LeaseNotice notice = new LeaseNotice(replicas.clock.next(), RetentionLeases.NONE.with(expired).kindBits());
    leader.host.holds().leases().hear(notice);
    Batch sealing = new Batch(1);
    sealing.sealsLeases = true;
    assertEquals(List.of(LeaseNotice.NONE, notice),
        read(tx -> Stream.of(new Batch(1), sealing).map(((RegionTx) tx).state()::noticeFor).toList()));
    assertEquals(notice, write(tx -> {
      LeaderDuties.of(tx).retain(LEASES);
      return ((RegionTx) tx).state().noticeFor(new Batch(1));
    }));
  }

  @Test
  void anOperationReadsTheLeasesThatItHasSet() {
    assertEquals(LEASES, write(tx -> {
      LeaderDuties.of(tx).retain(LEASES);
      return tx.region().leases();
    }));
  }

  private boolean leavesTheLoop(Mode mode, Consumer<Tx> body) {
    leader.disksPaused = false;
    TestOperation operation = new TestOperation(mode, null, tx -> {
      body.accept(tx);
      return tx.execution().hasTime();
    }) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }
    };
    leader.run(operation);
    return (boolean) operation.result;
  }

  private static Object putMany(Tx tx) {
    for (int row = 0; row <= PendingIndex.SORTED_AT_ONCE; row++) tx.put(bytes("k" + row), new byte[0]);
    return "OK";
  }

  private static void scan(Tx tx, int rows) {
    try (Cursor cursor = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
      for (int row = 0; row < rows; row++) assertTrue(cursor.next());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"READ", "WRITE"})
  void aClientsScanDoesNotSortManyPendingRowsOnTheLoop(Mode mode) {
    write(UnappliedWritesTest::putMany);
    assertTrue(leavesTheLoop(mode, tx -> scan(tx, 1)));
  }

  @Test
  void aClientLeavesTheLoopWhenItScansManyRowsOrFetchesManyBytes() {
    leader.disksPaused = false;
    write(UnappliedWritesTest::putMany);
    replicas.loop.elapse(100);
    assertFalse(leavesTheLoop(Mode.READ, tx -> scan(tx, 4_096)));
    assertTrue(leavesTheLoop(Mode.READ, tx -> scan(tx, 4_097)));
    ByteWriter record = new ByteWriter();
    CommitRecord.head(1, record);
    byte[] large = record.raw(new byte[2 << 10]).toByteArray();
    leader.engine.write(new EngineBatch().put(Family.WRITE, bytes("large"), large));
    assertTrue(leavesTheLoop(Mode.READ, tx -> {
      scan(tx, 4_096);
      assertNotNull(tx.get(bytes("large")));
      assertNull(tx.get(bytes("next")));
    }));
  }
}
