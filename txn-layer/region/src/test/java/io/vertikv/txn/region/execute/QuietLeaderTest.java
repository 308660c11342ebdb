package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.raft.ready.RoleName;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.region.CountedReplica;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.apply.CopyingEntry;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.cache.SharedRows;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What keeps a leader from saying that nothing is under way, for splits, moves, votes and readers of its engine. */
class QuietLeaderTest {
  private TestReplicas replicas;
  private TestReplica leader;
  private OperationRunner runner;
  private TransferFence fence;
  private int closes;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    replicas = new TestReplicas(folder);
    leader = replicas.leader();
    leader.run(put("k", "old"));
    replicas.loop.elapse(100);
    runner = leader.region.runner();
    fence = new TransferFence(replicas.loop, runner);
    fence.bind(leader.group);
  }

  private Object inOperation(Function<Tx, Object> body) {
    TestOperation operation = new TestOperation(Mode.WRITE, null, body);
    leader.run(operation);
    assertNull(operation.failure);
    return operation.result;
  }

  private JointRegion.Vote vote() {
    return leader.region.prepare(new TestOperation(Mode.READ, null, _ -> "OK"), () -> 0, true);
  }

  private long otherPeer() { return replicas.others(leader).getFirst().store; }

  @Test
  void aWriteInTheOpenBatchIsNotTakenForApplied() {
    BatchQueue batches = runner.batches();
    long awaited = (long) inOperation(tx -> {
      assertTrue(batches.isApplied(batches.open().sequence), "an empty batch");
      tx.put(bytes("k"), bytes("new"));
      long sequence = batches.awaitEngine();
      assertTrue(batches.isApplied(sequence - 1));
      assertFalse(batches.isApplied(sequence));
      assertFalse(runner.journal().isApplied());
      assertFalse(runner.nothingRuns());
      assertEquals(replicas.loop.nanoTime(), batches.committedSince(replicas.loop.nanoTime()));
      assertNull(vote());
      return sequence;
    });
    replicas.loop.until(() -> batches.isApplied(awaited));
    assertTrue(runner.journal().isApplied());
  }

  @Test
  void aBatchThatWaitsForItsTimestampHoldsUpNoEarlierOne() {
    replicas.clock.stop();
    leader.submit(put("k", "new"));
    replicas.loop.elapse(1);
    long held = runner.batches().awaitEngine();
    assertTrue(runner.batches().isApplied(held - 1));
    assertFalse(runner.batches().isApplied(held));
    assertNull(vote());
  }

  @Test
  void aRequestThatWroteNothingIsNotAnsweredBeforeAnEarlierOne() {
    BatchQueue batches = runner.batches();
    Batch committed = new Batch(1);
    committed.committed = true;
    Batch later = new Batch(3);
    assertSame(committed, batches.gateOfNoOp(committed));
    for (Batch seen : List.of(later, new Batch(2), committed)) assertSame(later, batches.gateOfNoOp(seen));
  }

  @Test
  void aWorkersReadOfABatchThatCameToNothingWaitsForTheBatchBeforeIt() {
    replicas.holds = _ -> true;
    leader.submit(put("k", "new"));
    replicas.loop.elapse(1);
    BatchQueue batches = runner.batches();
    Batch before = batches.youngestUncommitted();
    Batch empty = batches.open();
    assertSame(before, batches.gateOf(empty));
    leader.submit(new TestOperation(Mode.WRITE, null, tx -> {
      tx.get(bytes("brief"));
      tx.put(bytes("brief"), bytes("1"));
      tx.delete(bytes("brief"));
      return "OK";
    }));
    replicas.loop.until(() -> batches.open() != empty);
    assertSame(before, batches.gateOf(empty));
  }

  @Test
  void anAnnouncementThatIsNotDeliveredHoldsUpSplitsAndCounters() {
    CountedReplica counters = leader.region.newCounters();
    counters.refresh();
    Runnable deliver = runner.afterCommit().holdBack(true);
    assertFalse(runner.nothingRuns());
    assertNull(counters.watch(() -> {}));
    deliver.run();
    assertTrue(runner.nothingRuns());
  }

  @Test
  void anOperationThatRunsAloneHoldsUpSplits() {
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    leader.submit(new TestOperation(Mode.EXCLUSIVE, null, _ -> "OK"));
    replicas.loop.until(() -> !jobs.isEmpty());
    assertFalse(runner.nothingRuns());
  }

  @Test
  void aFencedLeaderPromisesNothingAboutItsNextWrite() {
    long ts = replicas.clock.next();
    assertFalse(runner.mayBeginWriteUpTo(ts));
    runner.fence(true);
    assertTrue(runner.mayBeginWriteUpTo(ts));
    assertNull(runner.settledCounters());
    assertNull(vote());
  }

  @Test
  void aMoveWaitsForAnAnnouncementThatBeginsJustBeforeItsClose() {
    fence.beginMove(() -> closes++);
    fence.advance();
    Runnable deliver = runner.afterCommit().holdBack(true);
    replicas.loop.elapse(1);
    assertEquals(0, closes);
    deliver.run();
    fence.advance();
    replicas.loop.elapse(1);
    assertEquals(1, closes);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theCloseOfAMoveThatHasEndedLeavesTheNextFenceAlone(boolean nextIsMove) {
    fence.beginMove(() -> closes += 10);
    assertEquals(leader.store, fence.leaderStore());
    if (nextIsMove) fence.beginMove(() -> closes++);
    else assertTrue(fence.begin(otherPeer()));
    replicas.loop.elapse(0);
    assertEquals(nextIsMove ? 1 : 0, closes);
  }

  @Test
  void aTransferThatHasEndedTheTermStillNamesItsTarget() {
    assertTrue(fence.begin(otherPeer()));
    leader.group.resign();
    fence.advance();
    assertEquals(otherPeer(), fence.leaderStore());
  }

  @Test
  void aReadThatRaftRefusesToConfirmIsSentOn() {
    TestOperation read = get("k");
    leader.submit(read);
    leader.group.step(otherPeer(), new HeartbeatReply(otherPeer(), leader.group.term() + 1, 0, 0));
    replicas.loop.until(read::isDone);
    assertInstanceOf(RegionFailure.NotLeader.class, read.failure);
  }

  @Test
  void theTasksAfterACommitAreNoClientsReadAndNeedNoProof() {
    assertEquals(List.of(OperationTrait.NEEDS_NO_PROOF),
        Stream.of(OperationTrait.values()).filter(new AfterCommitTask(List.of())::is).toList());
  }

  @Test
  void operationsBeyondTheLimitOfATurnRunInTheNextOne() {
    TestOperation[] all = Stream.generate(() -> new TestOperation(Mode.READ, null, _ -> "OK"))
        .limit(RegionConfig.defaults().runOperationsMax() + 1L).toArray(TestOperation[]::new);
    leader.submit(all);
    replicas.loop.until(() -> all[0].runs > 0);
    assertEquals(0, all[all.length - 1].runs);
    replicas.loop.until(all[all.length - 1]::isDone);
  }

  @Test
  void aCommitCopiesNoValuesFromARecordOfItsOwnEntry() {
    assertEquals(List.of(), inOperation(tx -> {
      tx.put(bytes("k"), bytes("record"));
      LeaderDuties.of(tx).commitsRecord(bytes("k"), CopyingEntry.VALUE_BYTES_MIN);
      return List.copyOf(runner.batches().open().committedRecords);
    }));
  }

  @Test
  void theRowsOfATurnAreNeitherShownToOtherLoopsNorDroppedByAnApply() {
    assertEquals("new", inOperation(tx -> {
      tx.put(bytes("k"), bytes("new"));
      runner.openRows();
      assertEquals(SharedRows.CLOSED, runner.sharedRows().openSequence());
      runner.applied(leader.group.appliedIndex());
      try (Cursor rows = tx.scan(KeyRange.ALL, Direction.FORWARD)) {
        return rows.next() ? text(rows.value()) : null;
      }
    }));
  }

  @Test
  void aLockedUnitKeepsCountersUnsettled() {
    assertNotNull(runner.settledCounters());
    inOperation(tx -> {
      new Lock(Lock.Intent.TAKE, new TransactionId(replicas.loop.wallMillis(), 1), List.of(bytes("k"))).run(tx);
      return "OK";
    });
    assertNull(runner.settledCounters());
  }

  @Test
  void nothingRunsBehindABatchThatRaftRefuses() {
    TestOperation cutting = new TestOperation(Mode.WRITE, null, tx -> {
      tx.region().deleteRange(KeyRange.prefix(bytes("k")));
      return "OK";
    });
    TestOperation next = put("k", "new");
    leader.submit(cutting, next);
    leader.group.step(otherPeer(), new HeartbeatReply(otherPeer(), leader.group.term() + 1, 0, 0));
    replicas.loop.until(next::isDone);
    assertInstanceOf(RegionFailure.NotLeader.class, next.failure);
    assertEquals(0, next.runs);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReadThatAwaitsItsConfirmationFailsOnceWhenTheTermEnds(boolean isRetired) {
    replicas.cutOff(leader);
    leader.asleep = true;
    replicas.loop.elapse(10_000);
    TestOperation read = get("k");
    leader.submit(read);
    replicas.loop.elapse(1);
    assertFalse(read.isDone());
    if (isRetired) leader.group.retire(() -> {});
    else leader.group.resign();
    leader.group.pump();
    replicas.loop.elapse(10);
    assertInstanceOf(RegionFailure.NotLeader.class, read.failure);
  }

  @Test
  void theChangesOfAFormerLeaderAreNotSteady() {
    LeaderLogs logs = leader.region.newLogs(_ -> {});
    assertTrue(logs.isSteady());
    leader.group.resign();
    leader.group.pump();
    replicas.loop.until(() -> !leader.serves());
    assertFalse(logs.isSteady());
  }

  @Test
  void anOpenBatchThatIsLeftBetweenTurnsJoinsNoJointCommitAndSettlesNoCounters() {
    assertNotNull(runner.settledCounters());
    runner.batches().open().count(0, 1);
    assertNull(runner.settledCounters());
    assertNull(vote());
  }

  /** Takes the key "w" once that exists. Until then it is run again after some time. */
  private TestOperation blockedClient(long againMillis, Consumer<Tx> whenFound) {
    Waiter place = new Waiter("list", false, 0);
    TestOperation client = new TestOperation(Mode.WRITE, null, tx -> {
      byte[] value = tx.get(bytes("w"));
      place.againMillis = againMillis;
      if (value == null || text(value).equals("later")) tx.execution().await(place, List.of(bytes("w")));
      else whenFound.accept(tx);
      return text(value);
    });
    leader.submit(client);
    replicas.loop.elapse(1);
    return client;
  }

  @Test
  void aLeaderDoesNotVoteBeforeItHasServedAWokenClient() {
    leader.run(put("w", "later"));
    replicas.loop.elapse(100);
    TestOperation client = blockedClient(10, _ -> {});
    replicas.loop.until(runner::hasWork);
    assertNull(runner.prepareJointly(new TestOperation(Mode.READ, null, _ -> "OK"), true));
    assertNotNull(vote());
    assertEquals(2, client.runs);
  }

  @Test
  void aClientThatIsWokenWhileAnOperationRunsAloneIsServedAfterIt() {
    leader.run(put("w", "later"));
    TestOperation client = blockedClient(200, _ -> {});
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    leader.submit(new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      tx.put(bytes("w"), bytes("ready"));
      return "OK";
    }));
    replicas.loop.elapse(300);
    assertEquals(1, client.runs);
    leader.releaseWorkers();
    jobs.forEach(Runnable::run);
    replicas.loop.until(client::isDone);
    assertEquals("ready", client.result);
  }

  @Test
  void aWokenClientThatLeavesTheLoopTakesItsElementBeforeALaterWrite() {
    TestOperation client = blockedClient(Long.MAX_VALUE, tx -> {
      tx.execution().takeTime();
      tx.delete(bytes("w"));
    });
    TestOperation later = TestOperation.append("w", "second");
    leader.run(put("w", "first"), later);
    assertEquals("first", client.result);
    assertEquals("second", later.result);
  }

  @ParameterizedTest
  @CsvSource({"0, true", "1, false"})
  void aLeaderGoesOnServingOnlyWithinItsTerm(long laterTerms, boolean serves) {
    leader.region.roleChanged(new SoftState(RoleName.LEADER, leader.store, leader.group.term() + laterTerms));
    assertEquals(serves, leader.serves());
  }

  @Test
  void replicasAreComparedOnlyByALeaderThatIsNotBeingChanged() {
    assertEquals(0, replicas.replica(otherPeer()).region.reconfiguration().proposeCheck());
    assertTrue(leader.region.reconfiguration().transferLeader(otherPeer()));
    assertEquals(0, leader.region.reconfiguration().proposeCheck());
  }

  @Test
  void aFeedWakesAnIdleLeaderForItsLease() throws IOException {
    replicas.quiesceAfterMillis = 100;
    for (TestReplica each : replicas.all()) each.crash();
    for (TestReplica each : replicas.all()) each.start();
    leader = replicas.leader();
    LeaderLogs logs = leader.region.newLogs(_ -> {});
    replicas.loop.until(() -> leader.group.isIdle() && !logs.hasLease(replicas.loop.nanoTime()));
    logs.renewLease();
    logs.renewLease();
    replicas.loop.elapse(10);
    assertTrue(logs.hasLease(replicas.loop.nanoTime()));
  }

  @Test
  void onlyTablesTakeOversAndChecksWaitForTheEntriesBeforeThem() {
    assertEquals(List.of(RegionLogEntry.TAKE_OVER, RegionLogEntry.CHECK, RegionLogEntry.TABLE),
        IntStream.range(0, 256).filter(code -> leader.region.reconfiguration()
            .stopsAt(new LogEntry(1, 1, EntryKind.COMMAND, new EntryBytes(Bytes.of(new byte[]{(byte) code})))))
            .boxed().toList());
  }

  @Test
  void aBatchWithoutWritesSettlesOnlyItsOwnRows() {
    KeyState row = new KeyState(bytes("other"), 0);
    Batch other = new Batch(0);
    row.batch = other;
    inOperation(_ -> runner.batches().open().states.add(row));
    assertSame(other, row.batch);
  }

  @Test
  void aKeyThatATransactionCreatesAndDeletesHasTheTransactionsVersion() {
    long commitTs = replicas.clock.next();
    inOperation(tx -> {
      assertNull(tx.get(bytes("new")));
      LeaderDuties.of(tx).writeAsOf(commitTs);
      tx.put(bytes("new"), bytes("1"));
      tx.delete(bytes("new"));
      return "OK";
    });
    assertEquals(commitTs, inOperation(tx -> tx.version(bytes("new")).commitTs()));
  }
}
