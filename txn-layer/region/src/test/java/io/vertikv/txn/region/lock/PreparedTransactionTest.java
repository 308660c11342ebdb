package io.vertikv.txn.region.lock;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.execute.tx.RegionTx;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.split.SplitChild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What waits at a leader for a transaction that has prepared or closed the region, on the loop and on a worker. */
class PreparedTransactionTest {
  private static final TransactionId ID = new TransactionId(1_000, 1);
  private static final byte[] UNIT = bytes("k");
  private static final byte[] RECORD = new SingleKeys().record(UNIT, ID.toByteArray());
  private static final Bytes OTHER = Bytes.utf8("other");

  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    replicas = TestReplicas.single(folder);
    leader = replicas.leader();
    leader.run(put("k", "1"));
  }

  private TestOperation submit(TestOperation operation) {
    leader.submit(operation);
    replicas.loop.elapse(1);
    return operation;
  }

  private TestOperation ofClient(Consumer<Tx> body) {
    return submit(new TestOperation(Mode.READ, null, tx -> {
      body.accept(tx);
      return "OK";
    }) {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }
    });
  }

  private TestOperation step(Bytes transaction, Function<LeaderDuties, Object> body) {
    return submit(new TestOperation(Mode.READ, null, tx -> {
      LeaderDuties.of(tx).actFor(transaction);
      return body.apply(LeaderDuties.of(tx));
    }));
  }

  private TestOperation participate(Bytes transaction, Consumer<Participant> body) {
    return step(transaction, duties -> {
      body.accept(duties.participant());
      return "OK";
    });
  }

  private void prepare(List<Participant.Held> units, Participant.Reach reach) {
    participate(Bytes.of(RECORD), region -> region.hold(RECORD, units, reach));
  }

  private void prepareTheUnit() { prepare(List.of(new Participant.Held(UNIT, true)), Participant.Reach.UNITS); }

  private void assertWaitUntilItEnds(TestOperation... operations) {
    for (TestOperation each : operations) assertFalse(each.isDone());
    participate(Bytes.of(RECORD), Participant::forget);
    replicas.loop.elapse(10);
    for (TestOperation each : operations) assertTrue(each.isDone() && each.failure == null);
  }

  private TestOperation onWorker(Consumer<Tx> body) {
    return ofClient(tx -> {
      tx.execution().takeTime();
      body.accept(tx);
    });
  }

  private static void scan(Tx tx, String start) {
    try (Cursor rows = tx.scan(KeyRange.prefix(bytes(start)), Direction.FORWARD)) {
      rows.next();
    }
  }

  @Test
  void aWorkerWaitsOnlyIfItWouldSeeThePreparedUnit() {
    prepareTheUnit();
    assertTrue(onWorker(tx -> tx.get(bytes("a"))).isDone());
    assertTrue(onWorker(tx -> scan(tx, "a")).isDone());
    assertWaitUntilItEnds(onWorker(tx -> tx.get(UNIT)), onWorker(tx -> scan(tx, "k")),
        onWorker(tx -> tx.region().counter(0)));
  }

  /** The loop changes its table of locks while the worker runs, so the worker must have a copy. */
  @Test
  void aWorkerSeesNoUnitThatWasPreparedAfterItsReadLeftTheLoop() {
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    List<TestOperation> reads = List.of(onWorker(tx -> tx.get(UNIT)), onWorker(tx -> scan(tx, "k")),
        onWorker(tx -> tx.region().counter(0)));
    leader.releaseWorkers();
    prepareTheUnit();
    jobs.forEach(Runnable::run);
    replicas.loop.elapse(10);
    for (TestOperation each : reads) assertTrue(each.isDone() && each.failure == null);
  }

  @Test
  void aWorkersTaskRunsOnceAfterItsWait() {
    prepareTheUnit();
    List<String> tasks = new ArrayList<>();
    assertWaitUntilItEnds(onWorker(tx -> {
      tx.execution().afterCommit(() -> tasks.add("ran"));
      tx.get(UNIT);
    }));
    assertEquals(List.of("ran"), tasks);
  }

  @Test
  void nobodyReadsARegionThatIsAboutToBeCleared() {
    prepare(List.of(), Participant.Reach.ALL_ALONE);
    assertFalse(leader.readNow(tx -> tx.get(UNIT), "k"));
    assertWaitUntilItEnds(ofClient(tx -> tx.get(UNIT)), ofClient(tx -> tx.get(bytes("absent"))),
        ofClient(tx -> tx.version(UNIT)), ofClient(tx -> scan(tx, "a")), ofClient(tx -> tx.region().settings()),
        ofClient(tx -> tx.region().counter(0)));
  }

  @Test
  void aTransactionWaitsOnlyForAHolderThatIsSlightlyOlder() {
    prepareTheUnit();
    Function<Long, TestOperation> begunAt = millis -> participate(OTHER,
        region -> region.awaitOlder(UNIT, new TransactionId(millis, 1), 10));
    assertTrue(begunAt.apply(ID.millis() - 1).isDone(), "two transactions could wait for each other");
    assertTrue(begunAt.apply(ID.millis() + 11).isDone());
    assertWaitUntilItEnds(begunAt.apply(ID.millis() + 10), participate(OTHER, region -> region.awaitRelease(RECORD)));
  }

  @Test
  void aRangeThatAPreparedTransactionHasReadCountsAsHeld() {
    participate(Bytes.of(RECORD), region -> {
      region.hold(RECORD, List.of(), Participant.Reach.UNITS);
      region.holdRanges(RECORD, List.of(KeyRange.prefix(UNIT)));
    });
    assertEquals(List.of(true, false),
        step(OTHER, duties -> List.of(duties.isHeld(UNIT), duties.isHeld(bytes("a")))).result);
    assertWaitUntilItEnds(submit(put("k2", "2")));
  }

  @Test
  void onlyAPatientTransactionWaitsForAnotherThatHasClosedTheRegion() {
    step(ID.name(), duties -> duties.close(0, false, 0));
    assertEquals(0L, step(OTHER, duties -> duties.close(0, false, 0)).result);
    TestOperation patient = step(OTHER, duties -> duties.close(0, true, 0) != 0);
    assertFalse(patient.isDone());
    participate(ID.name(), Participant::unlock);
    assertEquals(true, patient.result);
  }

  @Test
  void aTransactionThatClearsTheRegionReadsItItself() {
    prepare(List.of(), Participant.Reach.ALL_ALONE);
    assertEquals("1", submit(new TestOperation(Mode.READ, null, tx -> {
      LeaderDuties.of(tx).actFor(Bytes.of(RECORD));
      return text(tx.get(UNIT));
    })).result);
  }

  @Test
  void aWorkerReadsTheUnitThatItsOwnTransactionHolds() {
    prepareTheUnit();
    assertTrue(ofClient(tx -> {
      LeaderDuties.of(tx).actFor(Bytes.of(RECORD));
      tx.execution().takeTime();
      assertEquals("1", text(tx.get(UNIT)));
    }).isDone());
  }

  @Test
  void aReadThatComesBackFromAWorkerAfterTheLeadershipHasEndedWaitsForNothing() {
    prepareTheUnit();
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    TestOperation read = onWorker(tx -> tx.get(UNIT));
    leader.region.end();
    jobs.forEach(Runnable::run);
    replicas.loop.elapse(1);
    assertInstanceOf(RegionFailure.NotLeader.class, read.failure);
  }

  @Test
  void aWorkerConfirmsOnlyTheClosureThatHeldWhenItsStepLeftTheLoop() {
    long since = (Long) step(ID.name(), duties -> duties.close(0, false, 0)).result;
    for (long asked : List.of(0L, since, since + 1)) {
      assertEquals(asked > since ? 0 : since, submit(new TestOperation(Mode.READ, null, tx -> {
        LeaderDuties.of(tx).actFor(ID.name());
        tx.execution().takeTime();
        return LeaderDuties.of(tx).close(asked, false, 0);
      })).result);
    }
  }

  @Test
  void onlyAKnownVersionWithinAnEraCountsAsCommittedBeforeAMark() {
    assertEquals(List.of(false, true, false, false, false), step(OTHER, duties -> {
      Participant region = duties.participant();
      region.endEra();
      boolean withoutEra = region.isCommittedBefore(new Participant.ReadMark(0, 10), 10);
      Participant.ReadMark mark = new Participant.ReadMark(region.era(() -> 5), 10);
      return List.of(withoutEra, region.isCommittedBefore(mark, 10), region.isCommittedBefore(mark, 11),
          region.isCommittedBefore(mark, 0), region.isCommittedBefore(mark, -1));
    }).result);
  }

  private void readEverywhere(Tx tx) {
    assertEquals("1", text(tx.get(UNIT)));
    ((RegionTx) tx).rows().expectReadable(UNIT);
    leader.region.runner().journal().await(new ArrayDeque<>());
  }

  @Test
  void onlyTheClearingTransactionAndOtherStepsPassARegionThatIsAboutToBeCleared() {
    replicas.loop.elapse(100);
    prepare(List.of(), Participant.Reach.ALL_ALONE);
    assertEquals("OK", ofClient(tx -> {
      LeaderDuties.of(tx).actFor(Bytes.of(RECORD));
      readEverywhere(tx);
    }).result);
    assertEquals("OK", ofClient(tx -> {
      LeaderDuties.of(tx).actFor(OTHER);
      LeaderDuties.of(tx).participant();
      readEverywhere(tx);
    }).result);
    assertWaitUntilItEnds(ofClient(tx -> ((RegionTx) tx).rows().expectReadable(UNIT)),
        ofClient(_ -> leader.region.runner().journal().await(new ArrayDeque<>())));
  }

  @Test
  void aReadOfTheWholeRegionAtATimestampWaitsOnlyForWhatMayCommitBeforeIt() {
    long early = replicas.clock.next();
    assertTrue(readAllAt(early).isDone());
    prepareTheUnit();
    participate(OTHER, region -> region.lock(List.of(bytes("a"))));
    assertTrue(readAllAt(early).isDone());
    assertWaitUntilItEnds(readAllAt(replicas.clock.next()));
  }

  private TestOperation readAllAt(long ts) { return ofClient(tx -> ((RegionTx) tx).locks().passPreparedBefore(ts)); }

  @Test
  void aClosedRegionStopsTheWritesOfClientsAndNotThoseOfSteps() {
    step(ID.name(), duties -> duties.close(0, false, 0));
    TestOperation ofClient = submit(put("a", "1"));
    TestOperation ofStep = new TestOperation(Mode.WRITE, null, tx -> {
      LeaderDuties.of(tx).actFor(OTHER);
      tx.put(bytes("b"), bytes("2"));
      return "OK";
    });
    leader.run(ofStep);
    assertNull(ofStep.failure);
    assertFalse(ofClient.isDone());
    participate(ID.name(), Participant::unlock);
    assertEquals("OK", ofClient.result);
  }

  @Test
  void aTransactionThatTheRegionDoesNotKnowHasNoChangesToReport() {
    assertEquals(false, submit(new TestOperation(Mode.READ, null, tx -> {
      LeaderDuties.of(tx).actFor(OTHER);
      LeaderDuties.of(tx).participant().reportChanges();
      return ((RegionTx) tx).locks().tookAll();
    })).result);
  }

  private void lock(Bytes transaction, Participant.LockRank rank, List<byte[]> units) {
    assertEquals("OK", participate(transaction, region -> {
      region.lockAs(rank);
      region.awaitUnlocked(units);
      region.lock(units);
    }).result);
  }

  @Test
  void aClientInItsTurnBreaksTwoLocksOfOneTransactionAndMayTakeThemAgain() {
    List<byte[]> units = List.of(bytes("a"), UNIT);
    lock(OTHER, Participant.LockRank.BREAKABLE, units);
    lock(ID.name(), Participant.LockRank.IN_TURN, units);
    lock(ID.name(), Participant.LockRank.IN_TURN, units);
    TestOperation write = submit(put("k", "2"));
    assertFalse(write.isDone());
    participate(ID.name(), Participant::unlock);
    assertEquals("OK", write.result);
  }

  @Test
  void aWriteThatLeavesTheLoopWaitsForTheFirstLockedKeyAndPassesKeysOfOtherRegions() {
    splitAtM();
    lock(OTHER, Participant.LockRank.ORDINARY, List.of(bytes("a"), UNIT));
    TestOperation write = submit(new TestOperation(Mode.WRITE, null, tx -> {
      tx.execution().takeTime();
      return "OK";
    }) {
      @Override
      public void keys(Consumer<byte[]> each) { List.of(bytes("z"), bytes("a"), UNIT).forEach(each); }
    });
    assertFalse(write.isDone());
    participate(OTHER, Participant::unlock);
    replicas.loop.elapse(100);
    assertEquals("OK", write.result);
  }

  @Test
  void aClientThatWantsATurnWaitsForAWokenOneThatHasYetToTakeItsElement() {
    Waiter place = new Waiter("list", false, 0);
    TestOperation woken = submit(new TestOperation(Mode.WRITE, null, tx -> {
      if (tx.get(bytes("queue")) == null) tx.execution().await(place, List.of(bytes("queue")));
      else tx.get(UNIT);
      return "OK";
    }));
    prepareTheUnit();
    submit(put("queue", "element"));
    assertWaitUntilItEnds(woken, ofClient(tx -> LeaderDuties.of(tx).takeTurn(bytes("queue"), ID)));
  }

  @Test
  void aWokenClientThatWaitsAgainKeepsNoTurnOnAKeyOfAnotherRegion() {
    splitAtM();
    Waiter place = new Waiter("stream", true, 0);
    place.againMillis = 10;
    TestOperation woken = submit(new TestOperation(Mode.WRITE, null, tx -> {
      if (place.hasCome()) tx.get(UNIT);
      else tx.execution().await(place, List.of(bytes("z")));
      return "OK";
    }));
    prepareTheUnit();
    replicas.loop.elapse(20);
    assertEquals(2, woken.runs);
    assertWaitUntilItEnds(woken);
  }

  private void splitAtM() {
    leader.region.reconfiguration().split(leader.region.region().epoch(),
        List.of(new SplitChild(10, bytes("m"), Map.of(1L, 11L))), new SplitOutcome());
    replicas.loop.until(() -> leader.executor(10) != null);
  }
}
