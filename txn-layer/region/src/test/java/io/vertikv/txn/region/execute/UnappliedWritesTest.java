package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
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
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads at a leader whose engine lacks its last writes. */
class UnappliedWritesTest {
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
    RetentionLeases leases = RetentionLeases.NONE
        .with(new RetentionLease(Bytes.utf8("feed"), Set.of(RetentionLease.Kind.CHANGES), 0, 0, Long.MAX_VALUE));
    leader.submit(new TestOperation(Mode.WRITE, null, tx -> {
      LeaderDuties.of(tx).retain(leases);
      return "OK";
    }), read);
    replicas.loop.elapse(10);
    assertFalse(read.isDone());
    replicas.release();
    replicas.loop.until(read::isDone);
    assertEquals(leases, read.result);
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
}
