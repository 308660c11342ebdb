package io.vertikv.txn.region.lock;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.Participant.Wait;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Decision.Intent;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.EndedRecords;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.Prewrite.Verdict;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.action.RegionWideChange;
import io.vertikv.txn.action.TransactionHeartbeat;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What one region does for a transaction over several of them: the table of docs/internals/protocol.md, row by row. A unit of these
 * tests is a single key; the record of a transaction lies beside it.
 */
class TransactionStepsTest {
  private static final byte[] NO_PRIMARY = new byte[0];
  private static final long MINUTE_MILLIS = 60_000;
  private static final long FIVE_SECONDS_NANOS = 5_000_000_000L;

  @TempDir
  Path folder;
  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void elect() throws IOException {
    replicas = new TestReplicas(folder);
    leader = replicas.leader();
    leader.run(put("a", "old"), put("b", "other"));
  }

  private byte[] record(long unique) {
    byte[] id = new TransactionId(replicas.loop.wallMillis(), unique).toByteArray();
    byte[] key = new byte[2 + id.length];
    key[0] = 'a';
    key[1] = 1;
    System.arraycopy(id, 0, key, 2, id.length);
    return key;
  }

  private TestOperation submit(Action action) {
    TestOperation step = new TestOperation(action.writes() ? Mode.WRITE : Mode.READ, null, tx -> {
      action.run(tx);
      return "ran";
    }) {
      @Override
      public List<byte[]> unitsToPrepare() {
        return action instanceof Prewrite prewrite ? prewrite.unitsToPrepare() : null;
      }
    };
    leader.submit(step);
    return step;
  }

  private <A extends Action> A run(A action) {
    TestOperation step = submit(action);
    replicas.loop.until(step::isDone);
    assertNull(step.failure);
    return action;
  }

  private void run(Action first, Action second) {
    run(first);
    run(second);
  }

  private ReadUnits.Seen read(String key) {
    return run(new ReadUnits(new TransactionId(0, 0), List.of(ReadUnits.Wanted.first(bytes(key))))).seen().getFirst();
  }

  /** Of a transaction that has read the key and is going to set it; with another region's record to come. */
  private Prewrite prewrite(byte[] record, String key, String value) {
    ReadUnits.Seen seen = read(key);
    Effects effects = new Effects(List.of(new Effects.Write(bytes(key), bytes(value))), List.of(),
        List.of(new Effects.Count(0, 1)), 0);
    return new Prewrite(TransactionRecord.idOf(record), record,
        TransactionRecord.prepared(NO_PRIMARY, List.of(bytes("elsewhere")),
            List.of(new Held(bytes(key), true)), effects),
        List.of(new Prewrite.Expected(seen.value() != null, seen.version().commitTs())));
  }

  private Prewrite onlyRead(byte[] record, String key) {
    ReadUnits.Seen seen = read(key);
    return new Prewrite(TransactionRecord.idOf(record), record,
        TransactionRecord.prepared(NO_PRIMARY, List.of(),
            List.of(new Held(bytes(key), false)), new Effects(List.of(), List.of(), List.of(), 0)),
        List.of(new Prewrite.Expected(seen.value() != null, seen.version().commitTs())));
  }

  private State decide(Intent wish, byte[] record) { return run(new Decision(wish, record)).state(); }

  private Object value(String key) {
    TestOperation read = get(key);
    leader.run(read);
    return read.result;
  }

  // ---- prewrite

  private Prewrite watchingAbsent(byte[] record, String key) {
    ReadUnits reading = new ReadUnits(new TransactionId(0, 0), List.of(ReadUnits.Wanted.first(bytes(key))));
    reading.watch(List.of(bytes(key)));
    long version = run(reading).absentVersion(reading.seen().getFirst());
    Prewrite prewrite = new Prewrite(TransactionRecord.idOf(record), record,
        TransactionRecord.prepared(NO_PRIMARY, List.of(), List.of(new Held(bytes(key), false)),
            new Effects(List.of(), List.of(), List.of(), 0)),
        List.of(Prewrite.Expected.stayedAbsent(version)));
    ByteWriter sent = new ByteWriter();
    prewrite.writeTo(sent);
    return (Prewrite) Action.read(new ByteReader(sent.toByteArray()), new SingleKeys());
  }

  @Test
  void aWatchedUnitMayNotComeAndGoBetweenTheReadAndThePrewrite() {
    Prewrite ofTouched = watchingAbsent(record(1), "x");
    Prewrite ofUntouched = watchingAbsent(record(2), "y");
    leader.run(put("x", "1"));
    leader.run(new TestOperation(Mode.WRITE, null, tx -> {
      tx.delete(bytes("x"));
      return null;
    }));
    assertEquals(Prewrite.Verdict.CONFLICT, run(ofTouched).verdict());
    assertEquals(Prewrite.Verdict.PREPARED, run(ofUntouched).verdict());
  }

  private static Prewrite overwrite(byte[] record, String value) {
    Effects effects = new Effects(List.of(new Effects.Write(bytes("a"), bytes(value))), List.of(), List.of(), 0);
    return Prewrite.blind(TransactionRecord.idOf(record), record,
        TransactionRecord.prepared(NO_PRIMARY, List.of(), List.of(new Held(bytes("a"), true)), effects),
        List.of(Prewrite.Expected.NOT_READ), new SingleKeys());
  }

  @Test
  void aCommitAndTheNextPrewritesShareAnEntry() {
    Prewrite onB = prewrite(record(2), "b", "second");
    Prewrite onC = prewrite(record(3), "c", "third");
    Prewrite first = run(prewrite(record(1), "a", "first"));
    long before = leader.group.commitIndex();

    submit(new Decision(Intent.APPLY, false, first.ts(), first.key()).askingForVersion());
    submit(onB);
    TestOperation last = submit(onC);
    replicas.loop.until(last::isDone);

    assertEquals(List.of(Verdict.PREPARED, Verdict.PREPARED), List.of(onB.verdict(), onC.verdict()));
    assertEquals(before + 1, leader.group.commitIndex());
  }

  /** With history, the unit gets the transaction's timestamp and the record gets the entry's. A later write must have neither. */
  @Test
  void aWriteThatWasPreparedBehindABackdatedCommitDoesNotPassForThatCommit() throws IOException {
    replicas = new TestReplicas(Files.createDirectory(folder.resolve("history")), MINUTE_MILLIS);
    leader = replicas.leader();
    Prewrite first = run(prewrite(record(1), "a", "first"));
    submit(new Decision(Intent.APPLY, false, first.ts(), first.key()).askingForVersion());
    Prewrite between = run(overwrite(record(2), "between"));
    run(new Decision(Intent.COMMIT, false, between.ts(), between.key()));
    Effects effects = new Effects(List.of(new Effects.Write(bytes("a"), bytes("next"))), List.of(), List.of(), 0);
    byte[] next = record(3);

    Prewrite successor = run(new Prewrite(TransactionRecord.idOf(next), next,
        TransactionRecord.prepared(NO_PRIMARY, List.of(), List.of(new Held(bytes("a"), true)), effects),
        List.of(Prewrite.Expected.writtenBy(0))).after(List.of(first.key())));

    assertEquals(Verdict.CONFLICT, successor.verdict());
    assertEquals("between", value("a"));
  }

  @Test
  void aPrewriteGetsALaterTimestampThanAWatchedVersionOfItsUnit() {
    TestOperation watch = new TestOperation(Mode.READ, null, tx -> tx.version(bytes("a")));
    leader.submit(put("a", "watched"), watch);
    Prewrite prewrite = run(overwrite(record(1), "new"));

    assertEquals(Verdict.PREPARED, prewrite.verdict());
    assertTrue(prewrite.ts() > ((Version) watch.result).commitTs());
  }

  @Test
  void aWriteBehindAPrewriteDoesNotShareAWatchedVersion() {
    Prewrite onB = prewrite(record(1), "b", "new");
    TestOperation watch = new TestOperation(Mode.READ, null, tx -> tx.version(bytes("a")));
    leader.submit(put("a", "watched"), watch);
    submit(onB);
    leader.run(put("a", "changed"));

    assertTrue(read("a").version().commitTs() > ((Version) watch.result).commitTs());
  }

  @Test
  void aBlindPrewriteWaitsForAnOlderHolderAndForNoYoungerOne() {
    byte[] oldest = record(1);
    byte[] holder = record(2);
    byte[] youngest = record(3);
    run(overwrite(holder, "first"));
    assertEquals(Verdict.CONFLICT, run(overwrite(oldest, "lost")).verdict());
    Prewrite waiting = overwrite(youngest, "second");
    TestOperation step = submit(waiting);
    replicas.loop.elapse(50);
    assertFalse(step.isDone());

    decide(Intent.COMMIT, holder);
    replicas.loop.until(step::isDone);

    assertEquals(Verdict.PREPARED, waiting.verdict());
    decide(Intent.COMMIT, youngest);
    assertEquals("second", value("a"));
  }

  @Test
  void aBlindPrewriteDoesNotWaitForAHolderThatSeemsAbandoned() {
    run(overwrite(record(1), "first"));
    replicas.loop.elapse(300);

    assertEquals(Verdict.CONFLICT, run(overwrite(record(2), "second")).verdict());
  }

  /** Eviction waits for these units, or a value that moves between regions would count in both. */
  @Test
  void theJournalNamesThePreparedUnitsOfTheTransactionThatActedLast() {
    byte[] record = record(1);
    assertEquals(Verdict.PREPARED, run(prewrite(record, "a", "new")).verdict());
    leader.run(new TestOperation(Mode.READ, null, tx -> {
      LeaderDuties.of(tx).actFor(Bytes.of(record));
      return "OK";
    }));
    assertEquals(List.of("a"),
        leader.region.runner().journal().preparedUnits().stream().map(TestOperation::text).toList());
  }

  @Test
  void aPrewriteHoldsTheUnitUntilTheCommitShowsItsWrites() {
    byte[] record = record(1);
    assertEquals(Verdict.PREPARED, run(prewrite(record, "a", "new")).verdict());
    TestOperation read = get("a");
    TestOperation write = put("a", "later");
    TestOperation stranger = get("b");
    leader.submit(read, write, stranger);
    replicas.loop.until(stranger::isDone);
    replicas.loop.elapse(100);
    assertFalse(read.isDone() || write.isDone());
    assertEquals(State.COMMITTED, decide(Intent.COMMIT, record));
    replicas.loop.until(() -> read.isDone() && write.isDone());
    assertEquals("new", read.result);
    assertEquals("later", value("a"));
    TestOperation counter = new TestOperation(Mode.READ, null, tx -> tx.region().counter(0));
    leader.run(counter);
    assertEquals(1L, counter.result);
  }

  @Test
  void aPrewriteThatIsRepeatedIsPreparedOnce() {
    byte[] record = record(1);
    Prewrite prewrite = prewrite(record, "a", "new");
    run(prewrite);
    assertEquals(Verdict.PREPARED, run(prewrite).verdict());
    assertEquals(State.COMMITTED, decide(Intent.COMMIT, record));
    assertEquals("new", value("a"));
  }

  @Test
  void whatHasChangedSinceItWasReadIsAConflictAndARollbackForEver() {
    byte[] record = record(1);
    Prewrite prewrite = prewrite(record, "a", "new");
    leader.run(put("a", "meanwhile"));
    assertEquals(Verdict.CONFLICT, run(prewrite).verdict());
    assertEquals(Verdict.CONFLICT, run(prewrite(record, "a", "new")).verdict(), "a late copy does not revive it");
    assertEquals(State.ROLLED_BACK, decide(Intent.COMMIT, record));
    assertEquals("meanwhile", value("a"));
  }

  @Test
  void whatIsHeldByAnotherIsAConflictAndNotWaitedFor() {
    byte[] first = record(1);
    Prewrite second = prewrite(record(2), "a", "second");
    run(prewrite(first, "a", "first"));
    assertEquals(Verdict.CONFLICT, run(second).verdict());
    decide(Intent.COMMIT, first);
    assertEquals("first", value("a"));
  }

  @Test
  void whatIsOnlyReadMayBeReadByAllAndWrittenByNobody() {
    byte[] one = record(1);
    byte[] two = record(2);
    Prewrite writer = prewrite(record(3), "a", "new");
    assertEquals(Verdict.PREPARED, run(onlyRead(one, "a")).verdict());
    assertEquals(Verdict.PREPARED, run(onlyRead(two, "a")).verdict());
    assertEquals(Verdict.CONFLICT, run(writer).verdict());
    assertEquals("old", value("a"));
    TestOperation write = put("a", "new");
    leader.submit(write);
    decide(Intent.COMMIT, one);
    replicas.loop.elapse(100);
    assertFalse(write.isDone(), "one of the two still rests on it");
    decide(Intent.COMMIT, two);
    replicas.loop.until(write::isDone);
    assertEquals("new", value("a"));
  }

  /** It happens when the coordinator does not know yet that its keys lie together. */
  @Test
  void twoRecordsOfOneTransactionAreDecidedEachForItself() {
    byte[] first = record(1);
    byte[] second = first.clone();
    second[0] = 'b';
    run(prewrite(first, "a", "new"));
    assertEquals(Verdict.PREPARED, run(prewrite(second, "b", "new")).verdict());
    TestOperation read = get("b");
    leader.submit(read);
    decide(Intent.COMMIT, first);
    assertEquals("new", value("a"));
    assertFalse(read.isDone());
    decide(Intent.COMMIT, second);
    replicas.loop.until(read::isDone);
    assertEquals("new", read.result);
  }

  @Test
  void aPrewriteThatComesAMinuteLateIsRefused() {
    Prewrite late = prewrite(record(1), "a", "new");
    replicas.loop.elapse(MINUTE_MILLIS + 1_000);
    leader = replicas.leader();
    assertEquals(Verdict.CONFLICT, run(late).verdict());
  }

  // ---- locks

  private TransactionId locker(long unique) { return new TransactionId(replicas.loop.wallMillis(), unique); }

  private static Lock lock(Lock.Intent wish, TransactionId locker, String... keys) {
    return new Lock(wish, locker, Stream.of(keys).map(TestOperation::bytes).toList());
  }

  private static TransactionHeartbeat heartbeat(TransactionId locker, List<Wait> waits, String... wanted) {
    return new TransactionHeartbeat(locker, bytes("a"), waits, Stream.of(wanted).map(TestOperation::bytes).toList(),
        null);
  }

  private Prewrite prewrite(TransactionId locker, byte[] record, String key, String value) {
    ReadUnits.Seen seen = run(new ReadUnits(locker, List.of(ReadUnits.Wanted.first(bytes(key))))).seen().getFirst();
    return new Prewrite(locker, record, TransactionRecord.prepared(NO_PRIMARY, List.of(),
        List.of(new Held(bytes(key), true)),
        new Effects(List.of(new Effects.Write(bytes(key), bytes(value))), List.of(), List.of(), 0)),
        List.of(new Prewrite.Expected(seen.value() != null, seen.version().commitTs())));
  }

  @Test
  void whoHasLockedWritesBeforeAllOthers() {
    TransactionId mine = locker(1);
    TransactionId next = locker(2);
    Prewrite other = prewrite(record(3), "a", "other");
    run(lock(Lock.Intent.TAKE, mine, "a"));
    TestOperation write = put("a", "later");
    TestOperation second = submit(lock(Lock.Intent.TAKE, next, "a"));
    leader.submit(write);
    replicas.loop.elapse(100);
    assertFalse(write.isDone() || second.isDone());
    assertEquals("old", value("a"), "reading is not writing");
    assertEquals(Verdict.CONFLICT, run(other).verdict());
    byte[] record = record(4);
    assertEquals(Verdict.PREPARED, run(prewrite(mine, record, "a", "mine")).verdict());
    run(lock(Lock.Intent.FREE, mine, "a"));
    replicas.loop.elapse(100);
    assertFalse(second.isDone(), "what is prepared is held whatever was locked");
    decide(Intent.COMMIT, record);
    replicas.loop.until(second::isDone);
    assertFalse(write.isDone(), "it came later");
    run(lock(Lock.Intent.FREE, next, "a"));
    replicas.loop.until(write::isDone);
    assertEquals("later", value("a"));
  }

  @Test
  void whoHasGivenUpWaitingIsNotGivenTheLock() {
    run(lock(Lock.Intent.TAKE, locker(1), "a"));
    submit(lock(Lock.Intent.TAKE, locker(2), "a"));
    TestOperation third = submit(lock(Lock.Intent.TAKE, locker(3), "a"));
    run(lock(Lock.Intent.FREE, locker(2), "a"));
    run(lock(Lock.Intent.FREE, locker(1), "a"));
    replicas.loop.elapse(100);
    assertTrue(third.isDone());
    assertNull(third.failure);
  }

  @Test
  void locksAreAddedToThoseThatThereAre() {
    run(lock(Lock.Intent.TAKE, locker(1), "a"));
    run(lock(Lock.Intent.TAKE, locker(1), "a", "b"));
    TestOperation first = put("a", "new");
    TestOperation second = put("b", "new");
    leader.submit(first, second);
    replicas.loop.elapse(100);
    assertFalse(first.isDone() || second.isDone());
    run(lock(Lock.Intent.FREE, locker(1), "b"));
    replicas.loop.until(() -> first.isDone() && second.isDone());
  }

  @Test
  void whoNeedNotWaitCanSeeWhatIsHeld() {
    run(lock(Lock.Intent.TAKE, locker(1), "a"));
    TestOperation look = new TestOperation(Mode.READ, null,
        tx -> List.of(LeaderDuties.of(tx).isHeld(bytes("a")), LeaderDuties.of(tx).isHeld(bytes("b"))));
    leader.run(look);
    assertEquals(List.of(true, false), look.result);
  }

  @Test
  void whatRestsOnALockedUnitIsNotPrepared() {
    Prewrite resting = onlyRead(record(2), "a");
    run(lock(Lock.Intent.TAKE, locker(1), "a"));
    assertEquals(Verdict.CONFLICT, run(resting).verdict());
  }

  @Test
  void locksOfASilentTransactionAreFreeAfterAWhileAndNotBefore() {
    TransactionId living = locker(1);
    run(lock(Lock.Intent.TAKE, living, "a"), lock(Lock.Intent.TAKE, locker(2), "b"));
    TestOperation kept = put("a", "new");
    TestOperation freed = put("b", "new");
    replicas.loop.elapse(2_000);
    assertTrue(run(heartbeat(living, List.of())).known());
    leader.submit(kept, freed);
    replicas.loop.until(freed::isDone);
    assertNull(freed.failure);
    assertFalse(kept.isDone());
  }

  /** Somebody who wants the lock that another has, who is alive all the while. */
  private TestOperation waitsForALockOf(TransactionId living, int seconds) {
    run(lock(Lock.Intent.TAKE, living, "a"));
    TestOperation waiting = submit(lock(Lock.Intent.TAKE, locker(2), "a"));
    staysAlive(living, seconds);
    return waiting;
  }

  private void staysAlive(TransactionId transaction, int seconds) {
    for (int i = 0; i < seconds; i++) {
      run(heartbeat(transaction, List.of()));
      replicas.loop.elapse(1_000);
    }
  }

  @Test
  void nobodyWaitsForALockForEver() {
    assertInstanceOf(RegionFailure.LockTimeout.class, waitsForALockOf(locker(1), 11).failure);
  }

  /** Whoever has it may wait for a region whose leader has died, and that takes as long as it takes. */
  @Test
  void aLockIsWaitedForLongerThanALeader() {
    TransactionId living = locker(1);
    TestOperation second = waitsForALockOf(living, 8);
    assertFalse(second.isDone());
    run(lock(Lock.Intent.FREE, living, "a"));
    replicas.loop.until(second::isDone);
    assertNull(second.failure);
  }

  @Test
  void whoWaitsIsToldWhomTheOneInTheWayWaitsFor() {
    Wait wait = new Wait(locker(1), "elsewhere", 7);
    run(lock(Lock.Intent.TAKE, locker(1), "b"));
    assertTrue(run(heartbeat(locker(1), List.of(wait))).known());
    TransactionHeartbeat look = run(heartbeat(locker(2), List.of(), "a", "b"));
    assertFalse(look.known());
    assertEquals("b", TestOperation.text(look.obstacle().unit()));
    assertEquals(List.of(wait), look.obstacle().waits());
    assertNull(run(heartbeat(locker(2), List.of(), "a")).obstacle());
    assertNull(run(heartbeat(locker(1), List.of(), "b")).obstacle(), "nobody is in his own way");
  }

  @Test
  void aNewLeaderKnowsNoLocksAndGivesThemToWhoeverComesFirst() {
    run(lock(Lock.Intent.TAKE, locker(1), "a", "b"));
    replicas.cutOff(leader);
    leader = replicas.leader(replicas.others(leader));
    assertFalse(run(heartbeat(locker(1), List.of())).known());
    run(lock(Lock.Intent.TAKE, locker(2), "b"));
    run(lock(Lock.Intent.RETAKE, locker(1), "a", "b"));
    TestOperation first = put("a", "new");
    TestOperation second = put("b", "new");
    leader.submit(first, second);
    run(lock(Lock.Intent.FREE, locker(2), "b"));
    replicas.loop.until(second::isDone);
    assertFalse(first.isDone());
  }

  @Test
  void whatRunsAloneTakesNoNoticeOfLocks() {
    run(lock(Lock.Intent.TAKE, locker(1), "a"));
    TestOperation flush = new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      tx.region().deleteRange(new KeyRange(bytes("a"), bytes("z")));
      return "OK";
    });
    leader.run(flush);
    assertNull(value("a"));
    assertFalse(run(heartbeat(locker(1), List.of())).known());
  }

  // ---- closed regions

  private static TransactionId surveyor(long unique) { return new TransactionId(1, unique); }

  private static RegionScan regionScan(long unique, long closedSince, boolean patient) {
    return new RegionScan(new SingleKeys(), surveyor(unique),
        new RegionScan.Query(KeyRange.ALL, true, closedSince, patient, 0));
  }

  private static List<String> names(RegionScan regionScan) {
    return regionScan.heads().stream().map(head -> TestOperation.text(head.unit())).toList();
  }

  /** Of a transaction that has gone through the region and has nothing to write there. */
  private static Prewrite restingOnAll(long unique, long closedSince, byte[] record) {
    return new Prewrite(surveyor(unique), closedSince, record, TransactionRecord.prepared(NO_PRIMARY, List.of(),
        List.of(), new Effects(List.of(), List.of(), List.of(), 0)).restingOnAll(), List.of());
  }

  @Test
  void aRegionThatIsClosedCanBeReadByAllAndWrittenByNobodyUntilTheTransactionHasEnded() {
    Prewrite other = prewrite(record(5), "b", "other");
    RegionScan regionScan = run(regionScan(1, 0, false));
    assertEquals(List.of("a", "b"), names(regionScan));
    TestOperation write = put("c", "new");
    leader.submit(write);
    replicas.loop.elapse(100);
    assertFalse(write.isDone());
    assertEquals("old", value("a"));
    assertEquals(Verdict.CLOSED, run(other).verdict());
    assertEquals(regionScan.closedSince(), run(regionScan(1, regionScan.closedSince(), false)).closedSince());
    byte[] record = record(2);
    assertEquals(Verdict.PREPARED, run(restingOnAll(1, regionScan.closedSince(), record)).verdict());
    run(lock(Lock.Intent.FREE, surveyor(1), "a"));
    replicas.loop.elapse(100);
    assertFalse(write.isDone());
    assertEquals(Verdict.CLOSED, run(other).verdict());
    decide(Intent.COMMIT, record);
    replicas.loop.until(write::isDone);
    assertNull(write.failure);
  }

  @Test
  void aNewLeaderKeepsClosedWhatIsPreparedAndForgetsWhatWasOnlyClosed() {
    RegionScan regionScan = run(regionScan(1, 0, false));
    byte[] record = record(2);
    run(restingOnAll(1, regionScan.closedSince(), record));
    replicas.cutOff(leader);
    leader = replicas.leader(replicas.others(leader));
    TestOperation write = put("c", "new");
    leader.submit(write);
    replicas.loop.elapse(100);
    assertFalse(write.isDone());
    decide(Intent.ROLLBACK, record);
    replicas.loop.until(write::isDone);
    RegionScan second = run(regionScan(3, 0, false));
    replicas.heal();
    assertTrue(leader.region.reconfiguration().transferLeader(replicas.others(leader).getFirst().store));
    replicas.loop.until(() -> !leader.serves());
    leader = replicas.leader();
    assertEquals(0, run(regionScan(3, second.closedSince(), false)).closedSince());
    assertEquals(Verdict.CONFLICT, run(restingOnAll(3, second.closedSince(), record(4))).verdict());
  }

  /** Of a transaction that empties the region and sets one key. */
  private static Prewrite clearing(long unique, long closedSince, byte[] record) {
    Effects effects = new Effects(List.of(new Effects.Write(bytes("b"), bytes("new"))), List.of(),
        List.of(new Effects.Count(0, 1)), 0,
        new RegionWideChange(List.of(new KeyRange(bytes("a"), bytes("z"))), List.of(0), SharedSettings.NONE));
    return new Prewrite(surveyor(unique), closedSince, record,
        TransactionRecord.prepared(NO_PRIMARY, List.of(bytes("elsewhere")), List.of(), effects).restingOnAll(),
        List.of());
  }

  private static TestOperation count() { return new TestOperation(Mode.READ, null, tx -> tx.region().counter(0)); }

  @Test
  void aRegionThatIsAboutToBeClearedIsReadByNobody() {
    leader.run(new TestOperation(Mode.WRITE, null, tx -> {
      tx.count(0, 7);
      return "OK";
    }));
    RegionScan regionScan = run(regionScan(1, 0, false));
    byte[] record = record(2);
    assertEquals("old", value("a"));
    assertEquals(Verdict.PREPARED, run(clearing(1, regionScan.closedSince(), record)).verdict());
    TestOperation left = get("a");
    TestOperation right = get("b");
    TestOperation none = get("never there");
    TestOperation scan = new TestOperation(Mode.READ, null, tx -> tx.scan(KeyRange.ALL, Direction.FORWARD).next());
    TestOperation count = count();
    TestOperation step = submit(new ReadUnits(locker(5), List.of(ReadUnits.Wanted.first(bytes("a")))));
    List<TestOperation> all = List.of(left, right, none, scan, count, step);
    leader.submit(left, right, none, scan, count);
    replicas.loop.elapse(100);
    assertTrue(all.stream().noneMatch(TestOperation::isDone));
    assertEquals(State.ROLLED_BACK, decide(Intent.ROLLBACK, record(3)), "what others ask of their own does not wait");
    assertEquals(State.COMMITTED, decide(Intent.COMMIT, record));
    replicas.loop.until(() -> all.stream().allMatch(TestOperation::isDone));
    assertNull(left.result);
    assertEquals("new", right.result);
    assertEquals(1L, count.result);
    assertEquals(State.COMMITTED, decide(Intent.CHECK, record), "its own record is not among what is gone");
  }

  @Test
  void aNewLeaderLetsNobodyReadWhatIsAboutToBeCleared() {
    RegionScan regionScan = run(regionScan(1, 0, false));
    byte[] record = record(2);
    run(clearing(1, regionScan.closedSince(), record));
    replicas.cutOff(leader);
    leader = replicas.leader(replicas.others(leader));
    TestOperation read = get("a");
    leader.submit(read);
    replicas.loop.elapse(100);
    assertFalse(read.isDone());
    decide(Intent.ROLLBACK, record);
    replicas.loop.until(read::isDone);
    assertEquals("old", read.result);
    long second = run(regionScan(3, 0, false)).closedSince();
    byte[] again = record(4);
    run(clearing(3, second, again));
    TestOperation behind = get("a");
    leader.submit(behind);
    assertEquals(State.COMMITTED, decide(Intent.COMMIT, again));
    replicas.loop.until(behind::isDone);
    assertNull(behind.result);
    assertEquals("new", value("b"));
  }

  /** Its record says how others end, and would be gone. */
  @Test
  void aRegionIsClosedWhenNothingIsRememberedOfOthers() {
    byte[] other = record(5);
    run(prewrite(other, "b", "other"));
    TestOperation regionScan = submit(regionScan(1, 0, false));
    assertEquals(State.COMMITTED, decide(Intent.COMMIT, other));
    replicas.loop.elapse(100);
    assertFalse(regionScan.isDone());
    decide(Intent.FORGET, other);
    replicas.loop.until(regionScan::isDone);
    assertNull(regionScan.failure);
  }

  @Test
  void aClosureIsNotTheOneBeforeIt() {
    long first = run(regionScan(1, 0, false)).closedSince();
    leader.run(new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      tx.put(bytes("c"), bytes("meanwhile"));
      return "OK";
    }));
    assertEquals(0, run(regionScan(1, first, false)).closedSince());
    long second = run(regionScan(1, 0, false)).closedSince();
    assertTrue(second > first);
    assertEquals(Verdict.CONFLICT, run(restingOnAll(1, first, record(2))).verdict());
    leader.run(put("d", "it is open again"));
  }

  @Test
  void ofTwoWhoCloseTheSecondIsRefusedUnlessItIsPatient() {
    run(regionScan(1, 0, false));
    assertEquals(0, run(regionScan(2, 0, false)).closedSince());
    TestOperation patient = submit(regionScan(3, 0, true));
    replicas.loop.elapse(100);
    assertFalse(patient.isDone());
    run(lock(Lock.Intent.FREE, surveyor(1), "a"));
    replicas.loop.until(patient::isDone);
    assertNull(patient.failure);
  }

  @Test
  void whoHasLetGoClosesNothingAnyMoreHoweverLateItsQuestionComes() {
    run(regionScan(1, 0, false));
    RegionScan late = regionScan(2, 0, true);
    TestOperation waits = submit(late);
    run(lock(Lock.Intent.FREE, surveyor(2), "a"));
    run(lock(Lock.Intent.FREE, surveyor(1), "a"));
    replicas.loop.until(waits::isDone);
    assertEquals(0, late.closedSince());
    leader.run(put("a", "new"));
  }

  @Test
  void whoClosesWaitsForWhatIsPreparedAndNoneBeginsMeanwhile() {
    byte[] record = record(1);
    Prewrite second = prewrite(record(2), "b", "second");
    run(prewrite(record, "a", "new"));
    RegionScan regionScan = regionScan(3, 0, false);
    TestOperation step = submit(regionScan);
    replicas.loop.elapse(100);
    assertFalse(step.isDone());
    assertEquals(Verdict.CLOSED, run(second).verdict());
    decide(Intent.COMMIT, record);
    decide(Intent.FORGET, record);
    replicas.loop.until(step::isDone);
    assertEquals("new", TestOperation.text(regionScan.heads().getFirst().outline()));
    assertEquals(1, regionScan.count());
  }

  @Test
  void aClosureEndsWithTheSilenceOfItsTransaction() {
    RegionScan regionScan = run(regionScan(1, 0, false));
    replicas.loop.elapse(2_000);
    assertTrue(run(heartbeat(surveyor(1), List.of())).known());
    TestOperation write = put("c", "new");
    leader.submit(write);
    replicas.loop.elapse(2_000);
    assertFalse(write.isDone());
    replicas.loop.until(write::isDone);
    assertNull(write.failure);
    assertEquals(0, run(regionScan(1, regionScan.closedSince(), false)).closedSince());
  }

  @Test
  void whatRunsAloneOpensARegion() {
    RegionScan regionScan = run(regionScan(1, 0, false));
    leader.run(new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      tx.put(bytes("c"), bytes("alone"));
      return "OK";
    }));
    assertEquals(0, run(regionScan(1, regionScan.closedSince(), false)).closedSince());
  }

  @Test
  void whatNeedNotBeDoneNowIsNotDoneInAClosedRegion() {
    run(regionScan(1, 0, false));
    TestOperation look = new TestOperation(Mode.READ, null, tx -> LeaderDuties.of(tx).isHeld(bytes("z")));
    leader.run(look);
    assertEquals(true, look.result);
  }

  // ---- decisions

  @Test
  void aRollbackLeavesWhatWasThereAndLetsOthersPass() {
    byte[] record = record(1);
    run(prewrite(record, "a", "new"));
    TestOperation read = get("a");
    leader.submit(read);
    assertEquals(State.ROLLED_BACK, decide(Intent.ROLLBACK, record));
    replicas.loop.until(read::isDone);
    assertEquals("old", read.result);
    assertEquals(State.ROLLED_BACK, decide(Intent.COMMIT, record), "whoever decides first, decides");
    assertEquals("old", value("a"));
  }

  @Test
  void aCommitIsNotTakenBack() {
    byte[] record = record(1);
    run(prewrite(record, "a", "new"));
    decide(Intent.COMMIT, record);
    assertEquals(State.COMMITTED, decide(Intent.ROLLBACK, record));
    assertEquals(State.COMMITTED, decide(Intent.CHECK, record));
    assertEquals("new", value("a"));
    assertNull(decide(Intent.FORGET, record));
  }

  @Test
  void anAppliedRecordShowsItsWritesOnceAndStaysUntilItsCommit() {
    byte[] record = record(1);
    assertNull(decide(Intent.APPLY, record), "to apply what is not known does nothing");
    Effects effects = new Effects(List.of(new Effects.Write(bytes("a"), bytes("new"))), List.of(), List.of(), 0);
    run(new Prewrite(TransactionRecord.idOf(record), record,
        TransactionRecord.prepared(bytes("primary"), List.of(), List.of(new Held(bytes("a"), true)), effects),
        List.of(new Prewrite.Expected(true, read("a").version().commitTs()))));

    assertEquals(State.COMMITTED, decide(Intent.APPLY, record));
    assertEquals("new", value("a"));
    leader.run(put("a", "later"));
    for (Intent each : List.of(Intent.APPLY, Intent.ROLLBACK, Intent.CHECK, Intent.COMMIT))
      assertEquals(State.COMMITTED, decide(each, record), each.name());
    assertEquals("later", value("a"));
    assertNull(decide(Intent.APPLY, record));
  }

  @Test
  void whoAsksForWhatIsNotThereMakesSureThatItNeverWillBe() {
    byte[] record = record(1);
    Prewrite late = prewrite(record, "a", "new");
    assertEquals(State.ROLLED_BACK, decide(Intent.CHECK, record));
    assertEquals(Verdict.CONFLICT, run(late).verdict());
    assertNull(decide(Intent.COMMIT, record(2)), "to commit what is not known does nothing");
  }

  @Test
  void thePrimaryNamesTheOthersToWhoeverAsks() {
    byte[] record = record(1);
    run(prewrite(record, "a", "new"));
    Decision check = run(new Decision(Intent.CHECK, record));
    assertEquals(State.PREPARED, check.state());
    assertEquals("elsewhere", TestOperation.text(check.others().getFirst()));
  }

  @Test
  void rollbacksAreForgottenWhenNobodyCanAskForThem() {
    long reminders = leader.region.remindersApplied();
    decide(Intent.ROLLBACK, record(1));
    replicas.loop.until(() -> leader.region.applied().remembersEndedTransactions());
    assertEquals(reminders, leader.region.remindersApplied(), "a record is no work for expiry or the collection");
    assertTrue(leftovers().old().isEmpty());
    replicas.loop.elapse(2 * MINUTE_MILLIS + 1_000);
    leader = replicas.leader();
    assertEquals(1, leftovers().old().size());
    forgetLeftovers();
    replicas.loop.until(() -> !leader.region.applied().remembersEndedTransactions());
    assertTrue(leftovers().old().isEmpty());
  }

  private EndedRecords leftovers() {
    TestOperation look = new TestOperation(Mode.READ, null, tx -> EndedRecords.find(tx, 10));
    leader.run(look);
    return (EndedRecords) look.result;
  }

  private void forgetLeftovers() {
    EndedRecords old = leftovers();
    leader.run(new TestOperation(Mode.WRITE, null, tx -> {
      old.forget(tx);
      return "done";
    }));
  }

  // ---- beside the rest of a region's life

  @Test
  void aNewLeaderHoldsWhatTheOldOneHeld() {
    byte[] record = record(1);
    run(prewrite(record, "a", "new"));
    replicas.cutOff(leader);
    leader = replicas.leader(replicas.others(leader));
    TestOperation read = get("a");
    leader.submit(read);
    replicas.loop.elapse(100);
    assertFalse(read.isDone());
    decide(Intent.COMMIT, record);
    replicas.loop.until(read::isDone);
    assertEquals("new", read.result);
  }

  @Test
  void aFollowerDoesNotAnswerWhileSomethingMayBeCommitted() {
    run(prewrite(record(1), "a", "new"));
    TestReplica follower = replicas.others(leader).getFirst();
    TestOperation read = get("a");
    follower.region.reads().read(read, Freshness.LINEARIZABLE);
    replicas.loop.until(read::isDone);
    assertInstanceOf(RegionFailure.Unavailable.class, read.failure);
  }

  @Test
  void aScanWaitsForWhatItWouldMeet() {
    byte[] record = record(1);
    run(prewrite(record, "a", "new"));
    TestOperation scan = new TestOperation(Mode.READ, null, tx -> {
      try (Cursor cursor = tx.scan(new KeyRange(bytes("a"), bytes("b")), Direction.FORWARD)) {
        return cursor.next() ? TestOperation.text(cursor.value()) : null;
      }
    });
    leader.submit(scan);
    replicas.loop.elapse(100);
    assertFalse(scan.isDone());
    decide(Intent.COMMIT, record);
    replicas.loop.until(scan::isDone);
    assertEquals("new", scan.result);
  }

  @Test
  void whatRunsAloneWaitsForTransactionsAndNoneBeginsMeanwhile() {
    byte[] record = record(1);
    Prewrite second = prewrite(record(2), "b", "second");
    run(prewrite(record, "a", "new"));
    TestOperation flush = new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      tx.region().deleteRange(new KeyRange(bytes("a"), bytes("z")));
      return "OK";
    });
    leader.submit(flush);
    replicas.loop.elapse(100);
    assertFalse(flush.isDone());
    assertEquals(Verdict.CLOSED, run(second).verdict());
    decide(Intent.COMMIT, record);
    replicas.loop.elapse(100);
    assertFalse(flush.isDone(), "it is still remembered");
    decide(Intent.FORGET, record);
    replicas.loop.until(flush::isDone);
    assertNull(value("a"));
    assertEquals(Verdict.PREPARED, run(prewrite(record(3), "b", "third")).verdict());
  }

  @Test
  void aSplitWaitsForTransactions() {
    byte[] record = record(1);
    run(prewrite(record, "a", "new"));
    SplitOutcome outcome = new SplitOutcome();
    DividedRegion.split(leader, "m", outcome);
    replicas.loop.elapse(100);
    assertNull(outcome.told);
    decide(Intent.COMMIT, record);
    decide(Intent.FORGET, record);
    replicas.loop.until(() -> outcome.told != null);
    assertEquals("split", outcome.told);
  }

  private State decideForAnother(Intent wish, byte[] record) {
    return run(new Decision(wish, true, 0, record)).state();
  }

  private byte[] endedByAnother() {
    byte[] record = record(1);
    run(prewrite(record, "a", "new"));
    decideForAnother(Intent.COMMIT, record);
    decideForAnother(Intent.FORGET, record);
    return record;
  }

  /** Found by the simulator, seed 1417895450: "nothing was done", it said of what was there. */
  @Test
  void aCoordinatorThatWasTakenForDeadIsToldHowItsTransactionHasEnded() {
    byte[] record = endedByAnother();
    assertTrue(leader.region.runner().silentTransactions(0).isEmpty(), "it has ended");
    assertEquals(State.COMMITTED, decide(Intent.ROLLBACK, record));
    decide(Intent.FORGET, record);
    assertNull(decide(Intent.FORGET, record));
  }

  @Test
  void soIsOneWhoseTransactionHasASinglePart() {
    byte[] record = record(1);
    run(onlyRead(record, "a"));
    decideForAnother(Intent.COMMIT, record);
    assertEquals(State.COMMITTED, decide(Intent.ROLLBACK, record));
  }

  @Test
  void nobodyKnowsAfterTwoMinutes() {
    byte[] record = endedByAnother();
    replicas.loop.elapse(2 * MINUTE_MILLIS + 1_000);
    leader = replicas.leader();
    forgetLeftovers();
    assertNull(decide(Intent.ROLLBACK, record));
  }

  /** Found by the simulator, seed 162996973: somebody who came late had made a rollback of it. */
  @Test
  void whoAsksThenMakesNobodyBelieveThatItWasRolledBack() {
    byte[] record = endedByAnother();
    replicas.loop.elapse(2 * MINUTE_MILLIS + 1_000);
    leader = replicas.leader();
    forgetLeftovers();
    assertEquals(State.ROLLED_BACK, decideForAnother(Intent.CHECK, record));
    assertNull(decide(Intent.ROLLBACK, record));
  }

  /** Found by the simulator, seed 19: FLUSHALL took away what was remembered, and SET was done again behind others. */
  @Test
  void whatIsRememberedOutlastsTheDataAroundIt() {
    byte[] first = endedByAnother();
    leader.run(new TestOperation(Mode.EXCLUSIVE, null, tx -> {
      tx.region().deleteRange(new KeyRange(bytes("a"), bytes("z")));
      return "OK";
    }));
    assertNull(value("a"));
    byte[] rolledBack = record(2);
    decide(Intent.ROLLBACK, rolledBack);
    RegionScan regionScan = run(regionScan(3, 0, false));
    byte[] clearing = record(4);
    run(clearing(3, regionScan.closedSince(), clearing));
    assertEquals(State.COMMITTED, decide(Intent.COMMIT, clearing));
    assertNull(value("a"));
    assertEquals(State.COMMITTED, decide(Intent.ROLLBACK, first));
    assertEquals(Verdict.CONFLICT, run(prewrite(rolledBack, "a", "late")).verdict());
  }

  /** Found by the simulator, seed 458897273: leaders changed so fast that nobody ever ended it. */
  @Test
  void anotherLeaderDoesNotMakeASilentTransactionYoung() {
    byte[] record = record(1);
    run(prewrite(record, "a", "new"));
    replicas.loop.elapse(FIVE_SECONDS_NANOS / 1_000_000);
    replicas.cutOff(leader);
    leader = replicas.leader(replicas.others(leader));
    List<byte[]> silent = leader.region.runner().silentTransactions(FIVE_SECONDS_NANOS);
    assertEquals(1, silent.size());
    assertEquals(TransactionRecord.idOf(record), TransactionRecord.idOf(silent.getFirst()));
  }

  /** Found by the simulator, seed 196104514: a leader held what had ended while another led. */
  @Test
  void whatIsReadInAReignThatNeverServesIsForgottenWithIt() {
    byte[] record = record(1);
    run(prewrite(record, "a", "new"));
    replicas.clock.stop();
    replicas.cutOff(leader);
    List<TestReplica> others = replicas.others(leader);
    replicas.loop.until(() -> replicas.clock.waiting() > 0);
    TestReplica waiting = others.stream().filter(each -> each.group.leads()).findFirst().orElseThrow();
    replicas.heal();
    replicas.cutOff(waiting);
    replicas.loop.until(() -> !waiting.group.leads());
    replicas.clock.goOn();
    leader = replicas.leader(replicas.others(waiting));
    decide(Intent.COMMIT, record);
    decide(Intent.FORGET, record);
    replicas.heal();
    replicas.loop.until(() -> waiting.group.appliedIndex() == leader.group.appliedIndex());
    leader.group.transferLeader(waiting.group.peer());
    replicas.loop.until(waiting::serves);
    TestOperation write = put("a", "newest");
    waiting.run(write);
    assertNull(write.failure);
  }

  @Test
  void nobodyWaitsForEverAndTheSilentOneIsNamed() {
    byte[] record = record(1);
    run(prewrite(record, "a", "new"));
    TestOperation read = get("a");
    leader.submit(read);
    replicas.loop.until(read::isDone);
    assertInstanceOf(RegionFailure.Busy.class, read.failure);
    List<byte[]> silent = leader.region.runner().silentTransactions(FIVE_SECONDS_NANOS);
    assertEquals(1, silent.size());
    assertEquals(TransactionRecord.idOf(record), TransactionRecord.idOf(silent.getFirst()));
    assertTrue(leader.region.runner().silentTransactions(FIVE_SECONDS_NANOS).isEmpty(), "once in so long");
  }
}
