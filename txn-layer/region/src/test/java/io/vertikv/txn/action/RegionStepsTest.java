package io.vertikv.txn.action;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.BufferedTx.Reminder;
import io.vertikv.txn.DelegatedCommand;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StageRecord;
import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Prewrite.Verdict;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps of transactions at a region's leader, also late, repeated and conflicting ones. The unit "a" exists. */
class RegionStepsTest {
  private static final SingleKeys UNITS = new SingleKeys();
  private static final byte[] ITSELF = new byte[0];
  private static final Prewrite.Expected ABSENT = new Prewrite.Expected(false, 0);
  private static final RegionWideChange FLUSH = new RegionWideChange(List.of(KeyRange.ALL), List.of(),
      SharedSettings.NONE);

  private TestReplicas replicas;
  private TestReplica leader;
  private int transactions;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    replicas = TestReplicas.single(folder);
    leader = replicas.leader();
    leader.run(put("a", "1"));
  }

  private TransactionId newId() { return new TransactionId(replicas.loop.wallMillis(), ++transactions); }

  private static byte[] recordOf(String unit, TransactionId id) { return UNITS.record(bytes(unit), id.toByteArray()); }

  private static Effects writing(String unit) {
    return new Effects(List.of(new Effects.Write(bytes(unit), bytes("new"))), List.of(), List.of(), 0);
  }

  /** The primary of a transaction that has another region too. */
  private static TransactionRecord prepared(Effects effects, String... units) {
    return TransactionRecord.prepared(ITSELF, List.of(bytes("elsewhere")),
        Stream.of(units).map(unit -> new Held(bytes(unit), true)).toList(), effects);
  }

  private static Prewrite creating(String unit, TransactionId id) {
    return new Prewrite(id, recordOf(unit, id), prepared(writing(unit), unit), List.of(ABSENT));
  }

  private static Prewrite appending(String unit, Prewrite to) {
    return to.running(List.of(new DelegatedCommand(bytes(unit), bytes(unit + " x"))), UNITS);
  }

  private TestOperation submit(TestOperation operation) {
    leader.submit(operation);
    replicas.loop.elapse(10);
    return operation;
  }

  private static TestOperation operationOf(Action step) {
    return new TestOperation(Mode.WRITE, null, tx -> {
      step.run(tx);
      return "OK";
    });
  }

  private Object result(Function<Tx, Object> body) {
    return completed(new TestOperation(Mode.WRITE, null, body)).result;
  }

  private TestOperation completed(TestOperation operation) {
    assertTrue(submit(operation).isDone());
    assertNull(operation.failure);
    return operation;
  }

  private <A extends Action> A run(A step) {
    completed(operationOf(step));
    return step;
  }

  private Object valueOf(String key) { return result(tx -> text(tx.get(bytes(key)))); }

  private State decide(Decision.Intent wish, Prewrite of) { return run(new Decision(wish, of.key())).state(); }

  private void lock(TransactionId id, String unit) { run(new Lock(Lock.Intent.TAKE, id, List.of(bytes(unit)))); }

  @Test
  void aShareConflictsWithALockOnOneOfItsUnits() {
    lock(newId(), "a");
    assertEquals(Verdict.CONFLICT, run(appending("a", creating("b", newId()))).verdict());
    assertNull(valueOf("b"));
    assertEquals("1", valueOf("a"));
  }

  @Test
  void aShareDoesNotRunOnAUnitThatItsCoordinatorHasWrittenToo() {
    Prewrite prewrite = run(appending("b", creating("b", newId())));
    assertEquals(Verdict.MUST_READ, prewrite.verdict());
    assertEquals(State.ROLLED_BACK, decide(Decision.Intent.COMMIT, prewrite));
    assertNull(valueOf("b"));
  }

  @Test
  void aShareThatIsTooOldByTheRegionsClockGoesBackToItsCoordinator() {
    TransactionId id = newId();
    replicas.loop.step(TransactionRecord.PREWRITE_MILLIS_MAX + 1);
    assertEquals(Verdict.MUST_READ, run(appending("a", creating("b", id))).verdict());
    assertEquals("1", valueOf("a"));
  }

  @Test
  void aBlindPrewriteCountsOnlyTheAbsentUnitsThatWereNotRead() {
    TransactionId id = newId();
    Prewrite prewrite = run(Prewrite.blind(id, recordOf("a", id), prepared(writing("c"), "a", "b", "c"),
        List.of(Prewrite.Expected.NOT_READ, ABSENT, Prewrite.Expected.NOT_READ), UNITS));
    assertEquals(State.COMMITTED, decide(Decision.Intent.COMMIT, prewrite));
    assertEquals(1L, result(tx -> tx.region().counter(0)));
  }

  @Test
  void aTransactionThatHasRunARequestTwiceIsRefused() {
    Participant.Request request = new Participant.Request(7, 1, bytes("OK"));
    assertEquals(Verdict.CONFLICT, run(creating("b", newId()).answering(List.of(request, request))).verdict());
    assertEquals(Verdict.PREPARED, run(creating("b", newId()).answering(List.of(request))).verdict());
  }

  /** Somebody else has ended the predecessor, so its record no longer has the version of its writes. */
  @ParameterizedTest
  @EnumSource(value = Decision.Intent.class, names = {"ROLLBACK", "COMMIT"})
  void aPrewriteThatHasReadItsPredecessorsWriteConflictsIfThatCannotBeProven(Decision.Intent end) {
    TransactionId before = newId();
    long version = (Long) result(tx -> tx.version(bytes("a")).commitTs());
    Prewrite predecessor = run(new Prewrite(before, recordOf("a", before),
        TransactionRecord.prepared(ITSELF, List.of(), List.of(new Held(bytes("a"), true)), writing("a")),
        List.of(new Prewrite.Expected(true, version))));
    run(new Decision(end, true, 0, predecessor.key()));
    TransactionId id = newId();
    assertEquals(Verdict.CONFLICT, run(new Prewrite(id, recordOf("a", id), prepared(writing("a"), "a"),
        List.of(Prewrite.Expected.writtenBy(0))).after(List.of(predecessor.key()))).verdict());
  }

  @Test
  void aPreparedTransactionIsNotForgotten() {
    Prewrite prewrite = run(creating("b", newId()));
    assertEquals(State.PREPARED, decide(Decision.Intent.FORGET, prewrite));
    assertEquals(State.COMMITTED, decide(Decision.Intent.COMMIT, prewrite));
    assertEquals("new", valueOf("b"));
  }

  @Test
  void onlyACommitWithoutItsTransactionsTimestampNeedsAFreshOne() {
    byte[] key = recordOf("a", newId());
    for (Decision.Intent wish : List.of(Decision.Intent.COMMIT, Decision.Intent.APPLY)) {
      assertEquals(TimestampNeed.FRESH, new Decision(wish, key).timestampNeed());
      assertEquals(new TimestampNeed.Above(7), new Decision(wish, false, 7, key).timestampNeed());
    }
  }

  @Test
  void aPrewriteThatClearsItsRegionNeedsARecordAndMayWriteAnything() {
    TransactionId id = newId();
    Prewrite clearing = new Prewrite(id, recordOf("a", id), prepared(Effects.NONE.after(FLUSH)), List.of());
    assertFalse(clearing.mayCommitJointly());
    assertNull(clearing.unitsToPrepare());
  }

  @Test
  void aReminderOrACountAloneChangesTheRegion() {
    TransactionId id = newId();
    Function<Effects, Boolean> changes = effects -> new Prewrite(id, recordOf("a", id), prepared(effects), List.of())
        .changesRegion();
    assertFalse(changes.apply(Effects.NONE));
    assertTrue(changes.apply(new Effects(List.of(), List.of(new Reminder(bytes("a"), 0, 9)), List.of(), 0)));
    assertTrue(changes.apply(Effects.NONE.counting(List.of(new Effects.Count(0, 1)))));
  }

  @Test
  void aUnitThatIsLockedTwiceIsFreedOnce() {
    TransactionId id = newId();
    lock(id, "a");
    lock(id, "a");
    TestOperation waiting = submit(put("a", "2"));
    assertFalse(waiting.isDone());
    run(new Lock(Lock.Intent.FREE, id, List.of(bytes("a"))));
    assertEquals("2", valueOf("a"));
  }

  @Test
  void aLockDoesNotMakeABlindPrewriteWait() {
    lock(newId(), "a");
    TransactionId id = newId();
    assertEquals(Verdict.CONFLICT, run(Prewrite.blind(id, recordOf("a", id), prepared(writing("a"), "a"),
        List.of(Prewrite.Expected.NOT_READ), UNITS)).verdict());
  }

  @Test
  void unlockingLeavesWhatAPreparedTransactionHolds() {
    Prewrite prewrite = run(creating("b", newId()));
    result(tx -> {
      LeaderDuties.of(tx).actFor(Bytes.of(prewrite.key()));
      LeaderDuties.of(tx).participant().unlock();
      return "OK";
    });
    TestOperation read = submit(get("b"));
    assertFalse(read.isDone());
    decide(Decision.Intent.COMMIT, prewrite);
    assertEquals("new", read.result);
  }

  @Test
  void aTransactionInItsTurnDoesNotBreakTheLockOfOneThatHasClosedTheRegion() {
    TransactionId closer = newId();
    run(new Lock(Lock.Intent.TAKE_BREAKABLE, closer, List.of(bytes("a"))));
    assertNotEquals(0, run(scan(closer)).closedSince());
    TestOperation inTurn = submit(operationOf(new Lock(Lock.Intent.TAKE_IN_TURN, newId(), List.of(bytes("a")))));
    assertFalse(inTurn.isDone());
    run(new Lock(Lock.Intent.FREE, closer, List.of(bytes("a"))));
    assertTrue(inTurn.isDone());
  }

  private static RegionScan scan(TransactionId id) {
    return new RegionScan(UNITS, id, new RegionScan.Query(KeyRange.ALL, true, 0, false, RegionScan.NO_COUNTER));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyALastingClosureOutlivesTenSecondsOfSilence(boolean lasting) {
    run(lasting ? scan(newId()).lasting() : scan(newId()));
    replicas.loop.elapse(10_000);
    assertEquals(!lasting, submit(put("a", "2")).isDone());
  }

  @Test
  void aPageOfAScanIsLimitedByTheBytesOfItsKeys() {
    for (String start : List.of("b", "c", "d")) leader.run(put(start.repeat(600_000), "1"));
    RegionScan page = run(scan(newId()));
    assertEquals(3, page.heads().size());
    assertArrayEquals(bytes("d".repeat(600_000)), page.page().end());
  }

  @Test
  void rollbacksAreForgottenInPortionsAndNotByAClockThatIsBehind() {
    for (String unit : List.of("b", "c", "d")) decide(Decision.Intent.CHECK, creating(unit, newId()));
    replicas.loop.step(EndedRecords.KEPT_MILLIS + 1);
    EndedRecords found = (EndedRecords) result(tx -> EndedRecords.find(tx, 2));
    assertEquals(2, found.old().size());

    Prewrite recent = creating("e", newId());
    decide(Decision.Intent.CHECK, recent);
    result(tx -> {
      new EndedRecords(List.of(found.old().getFirst(), recent.key())).forget(tx);
      return "OK";
    });
    assertNull(result(tx -> tx.get(found.old().getFirst())));
    assertEquals(Verdict.CONFLICT, run(recent).verdict());
  }

  private long stage(long token, long number, String row) {
    return run(new StageStep(newId(), bytes("stage"), token, number, row == null ? Effects.NONE : writing(row),
        new byte[0])).foundToken();
  }

  @Test
  void aStagedStepWritesOnlyInItsOrderOnceAndUnderItsOwnRecord() {
    long token = stage(0, 1, null);
    assertEquals(0, stage(token, 3, "after a gap"));
    assertEquals(0, stage(token + 1, 2, "of an earlier record"));
    assertEquals(token, stage(token, 2, "row"));
    assertEquals(token, stage(token, 2, "repeated"));
    assertEquals(token, stage(0, 1, null));
    assertEquals("new", valueOf("row"));
    for (String row : List.of("after a gap", "of an earlier record", "repeated")) assertNull(valueOf(row), row);
    assertEquals(2L, result(tx -> StageRecord.decode(tx.get(bytes("stage"))).steps()));
  }

  @Test
  void aUnitThatWasWrittenInTheSameBatchIsNeitherStableNorQuiet() {
    List<ReadUnits.Wanted> wanted = List.of(ReadUnits.Wanted.first(bytes("a")));
    Participant.ReadMark mark = run(ReadUnits.marked(newId(), wanted, Participant.ReadMark.NONE)).newMark();
    ReadUnits before = run(ReadUnits.timed(newId(), wanted, mark));
    assertTrue(before.stable() && before.wasQuietSince(0));

    ReadUnits after = ReadUnits.timed(newId(), wanted, mark);
    leader.run(put("a", "2"), operationOf(after));
    assertFalse(after.isStable(after.seen().getFirst()));
    assertFalse(after.wasQuietSince(0));
  }

  @Test
  void aReadingThatIsTooLargeIsNotStable() {
    leader.run(put("big", "v".repeat(1 << 20)));
    List<ReadUnits.Wanted> wanted = Collections.nCopies(33, ReadUnits.Wanted.first(bytes("big")));
    ReadUnits reading = run(ReadUnits.marked(newId(), wanted, Participant.ReadMark.NONE));
    assertTrue(reading.tooLarge());
    assertFalse(reading.stable());
  }

  /** The replicas have no record to copy the value from. */
  @Test
  void aLargeValueThatIsPreparedAndCommittedInOneBatchIsLoggedWhole() {
    TransactionId id = newId();
    byte[] value = bytes("v".repeat(4 << 10));
    Prewrite prewrite = new Prewrite(id, recordOf("b", id), prepared(
        new Effects(List.of(new Effects.Write(bytes("b"), value)), List.of(), List.of(), 0), "b"), List.of(ABSENT));
    leader.submit(operationOf(prewrite), operationOf(new Decision(Decision.Intent.COMMIT, prewrite.key())));
    replicas.loop.elapse(200);
    assertArrayEquals(value, MvccReader.newest(leader.engine, bytes("b"), ReadTier.DISK).value());
  }

  @Test
  void aReminderWithoutItsRecordNeitherStopsANewLeaderNorIsKeptByAFlush() throws IOException {
    byte[] key = recordOf("a", newId());
    result(tx -> {
      tx.remind(key, 0, State.COMMITTED.dueMillis());
      return "OK";
    });
    leader.crash();
    leader.start();
    replicas.leader().run(new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      tx.region().deleteRange(KeyRange.prefix(bytes("a")));
      return "OK";
    }));
    assertNull(valueOf("a"));
    assertNull(result(tx -> tx.get(key)));
  }
}
