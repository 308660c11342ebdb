package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Decision.Intent;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.split.SplitChild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads at a timestamp see what was there then, whole, and the same every time. */
class HistoricalReadsTest {
  private static final long RETENTION_MILLIS = 60_000;

  @TempDir
  Path folder;
  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void elect() throws IOException {
    replicas = new TestReplicas(folder, RETENTION_MILLIS);
    leader = replicas.leader();
  }

  /** An operation that reads at a timestamp; it says beforehand what it will read. */
  private static final class Look extends TestOperation {
    private final long asOf;
    private final String key;

    Look(long asOf, String key, Function<Tx, Object> body) {
      super(Mode.READ, null, body);
      this.asOf = asOf;
      this.key = key;
    }

    @Override
    public long asOf() { return asOf; }

    @Override
    public void keys(Consumer<byte[]> each) { each.accept(bytes(key)); }
  }

  private static Look look(long asOf, String key) { return new Look(asOf, key, tx -> text(tx.get(bytes(key)))); }

  private Object at(long asOf, String key) {
    Look look = look(asOf, key);
    leader.run(look);
    assertNull(look.failure);
    return look.result;
  }

  /** A moment behind all that was acknowledged, and before all that comes. */
  private long now() {
    replicas.loop.elapse(1);
    long now = replicas.clock.next();
    replicas.loop.elapse(1);
    return now;
  }

  private static String all(Tx tx, Direction direction) {
    StringBuilder all = new StringBuilder();
    try (Cursor cursor = tx.scan(KeyRange.ALL, direction)) {
      while (cursor.next()) all.append(text(cursor.key())).append('=').append(text(cursor.value())).append(' ');
    }
    return all.toString().strip();
  }

  @Test
  void aKeyIsAsItWas() {
    long before = now();
    leader.run(put("a", "1"), put("b", "1"));
    long first = now();
    leader.run(put("a", "2"), new TestOperation(Mode.WRITE, null, tx -> {
      tx.delete(bytes("b"));
      return "OK";
    }), put("c", "2"));
    long second = now();
    leader.run(put("a", "3"));

    assertNull(at(before, "a"));
    assertEquals("1", at(first, "a"));
    assertEquals("2", at(second, "a"));
    assertEquals("3", at(now(), "a"));
    assertEquals("1", at(first, "b"));
    assertNull(at(second, "b"));
    Look forward = new Look(first, "a", tx -> all(tx, Direction.FORWARD));
    Look backward = new Look(second, "a", tx -> all(tx, Direction.BACKWARD));
    leader.run(forward, backward);
    assertEquals("a=1 b=1", forward.result);
    assertEquals("c=2 a=2", backward.result);
  }

  @Test
  void whatIsWrittenAfterwardsIsLaterEvenWhenItsClockIsNot() {
    leader.run(put("a", "old"));
    long ahead = now() + 1_000_000;
    assertEquals("old", at(ahead, "a"));
    leader.run(put("a", "new"));
    assertEquals("old", at(ahead, "a"));
  }

  @Test
  void itWaitsForWhatHasATimestampAndIsNotCommitted() {
    leader.run(put("a", "old"));
    replicas.holds = message -> true;
    TestOperation write = put("a", "new");
    leader.submit(write);
    replicas.loop.elapse(5);
    Look look = look(now(), "a");
    leader.submit(look);
    replicas.loop.elapse(20);
    assertFalse(look.isDone());
    replicas.release();
    replicas.loop.until(look::isDone);
    assertEquals("new", look.result);
  }

  @Test
  void aLeaderWhoseDiskHangsSendsTheReadOnWhenItStopsLeading() {
    leader.run(put("a", "old"));
    leader.disksPaused = true;
    leader.run(put("a", "new"));
    Look look = look(now(), "a");
    leader.submit(look);
    replicas.loop.elapse(20);
    assertFalse(look.isDone());

    replicas.cutOff(leader);
    replicas.leader(replicas.others(leader));
    replicas.heal();
    replicas.loop.elapse(500);

    assertInstanceOf(RegionFailure.NotLeader.class, look.failure);
  }

  @Test
  void aStateThatIsNoLongerKeptIsRefused() {
    leader.run(put("a", "1"));
    long then = now();
    replicas.loop.elapse(RETENTION_MILLIS + 1000);
    leader = replicas.leader();
    leader.run(put("a", "2"));
    Look look = look(then, "a");
    leader.run(look);
    assertInstanceOf(RegionFailure.TooOld.class, look.failure);
  }

  @Test
  void aStateThatAScanForGarbageHasTakenApartIsRefused() {
    leader.run(put("a", "1"));
    long then = now();
    leader.run(put("a", "2"));
    replicas.loop.elapse(RETENTION_MILLIS + 1000);
    leader = replicas.leader();
    AtomicBoolean done = new AtomicBoolean();
    leader.region.applied().scanForGarbage(() -> done.set(true));
    replicas.loop.until(done::get);
    Look look = look(then, "a");
    leader.run(look);
    assertInstanceOf(RegionFailure.TooOld.class, look.failure, "it read " + look.result);
  }

  // ---- transactions over several regions

  private byte[] record() {
    byte[] id = new TransactionId(replicas.loop.wallMillis(), 1).toByteArray();
    byte[] key = new byte[2 + id.length];
    key[0] = 'a';
    key[1] = 1;
    System.arraycopy(id, 0, key, 2, id.length);
    return key;
  }

  private <A extends Action> A run(A action) {
    TestOperation step = new TestOperation(Mode.WRITE, null, tx -> {
      action.run(tx);
      return "ran";
    });
    leader.run(step);
    assertNull(step.failure);
    return action;
  }

  @Test
  void aTransactionIsSeenFromTheTimestampThatItsRegionsAgreedOn() {
    byte[] record = record();
    Effects effects = new Effects(List.of(new Effects.Write(bytes("a"), bytes("new"))), List.of(), List.of(), 0);
    run(new Prewrite(TransactionRecord.idOf(record), record,
        TransactionRecord.prepared(new byte[0], List.of(bytes("elsewhere")),
            List.of(new Held(bytes("a"), true)), effects),
        List.of(new Prewrite.Expected(false, 0))));
    long told = now();
    Look waits = look(told, "a");
    leader.submit(waits);

    Decision refused = run(new Decision(Intent.COMMIT, record));
    assertEquals(State.PREPARED, refused.state(), "nobody has told it the timestamp");
    long agreed = refused.ts() + 7;
    assertFalse(waits.isDone());
    replicas.loop.elapse(10);
    assertEquals(State.COMMITTED, run(new Decision(Intent.COMMIT, false, agreed, record)).state());
    replicas.loop.until(waits::isDone);

    assertEquals("new", waits.result, "its client may have been told before");
    assertNull(at(agreed - 1, "a"));
    assertEquals("new", at(agreed, "a"));
    assertEquals(agreed, run(new Decision(Intent.CHECK, record)).ts(), "for those who commit the others");
  }

  @Test
  void aCommitAtAnEarlierTimestampDoesNotPassForCommittedBeforeAMark() {
    byte[] record = record();
    Effects effects = new Effects(List.of(new Effects.Write(bytes("a"), bytes("new"))), List.of(), List.of(), 0);
    run(new Prewrite(TransactionRecord.idOf(record), record,
        TransactionRecord.prepared(new byte[0], List.of(), List.of(new Held(bytes("a"), true)), effects),
        List.of(new Prewrite.Expected(false, 0))));
    long agreed = run(new Decision(Intent.CHECK, record)).ts();
    leader.run(TestOperation.put("z", "later"));
    Participant.ReadMark mark = readMarked("z", Participant.ReadMark.NONE).newMark();
    assertTrue(readMarked("z", mark).stable());

    run(new Decision(Intent.COMMIT, false, agreed, record));

    ReadUnits reading = readMarked("a", mark);
    assertTrue(reading.newMark().commitTs() < mark.commitTs());
    assertFalse(reading.stable());
  }

  @Test
  void aRegionIsQuietOnlySinceItsLastCommit() {
    leader.run(TestOperation.put("a", "old"));
    replicas.loop.elapse(100);
    assertTrue(run(timed("a")).wasQuietSince(40_000_000));
    assertFalse(run(timed("a")).wasQuietSince(100_000_000));

    leader.run(TestOperation.put("z", "other"));

    assertFalse(run(timed("a")).wasQuietSince(40_000_000));
  }

  @Test
  void aRegionIsNotQuietForAReadOfAWriteInTheSameRun() {
    leader.run(TestOperation.put("a", "old"));
    replicas.loop.elapse(100);

    leader.region.submit(TestOperation.put("a", "new"));
    ReadUnits reading = run(timed("a"));

    assertEquals("new", text(reading.seen().getFirst().value()));
    assertFalse(reading.wasQuietSince(0));
  }

  private static ReadUnits timed(String key) {
    return ReadUnits.timed(new TransactionId(1, 1), List.of(ReadUnits.Wanted.first(bytes(key))),
        Participant.ReadMark.NONE);
  }

  private ReadUnits readMarked(String key, Participant.ReadMark mark) {
    return run(ReadUnits.marked(new TransactionId(1, 1), List.of(ReadUnits.Wanted.first(bytes(key))), mark));
  }

  @Test
  void whereNoHistoryIsKeptATransactionThatEndsUnderAWaitingReadIsNotMissed() throws IOException {
    replicas = new TestReplicas(folder.resolve("no-history"), 0);
    leader = replicas.leader();
    byte[] record = record();
    Effects effects = new Effects(List.of(new Effects.Write(bytes("a"), bytes("new"))), List.of(), List.of(), 0);
    run(new Prewrite(TransactionRecord.idOf(record), record,
        TransactionRecord.prepared(new byte[0], List.of(bytes("elsewhere")),
            List.of(new Held(bytes("a"), true)), effects),
        List.of(new Prewrite.Expected(false, 0))));
    Look waits = look(now(), "a");
    leader.submit(waits);
    replicas.loop.elapse(10);
    assertFalse(waits.isDone());

    assertEquals(State.COMMITTED, run(new Decision(Intent.COMMIT, record)).state());
    replicas.loop.until(waits::isDone);

    assertInstanceOf(RegionFailure.TooOld.class, waits.failure, "it read " + waits.result);
  }

  @Test
  void aLeaseDoesNotLetAReadIgnoreDeletionsFromBeforeItsChangesBegin() {
    long before = now();
    leader.run(put("a", "1"));
    Bytes name = Bytes.utf8("backup");
    leader.run(new TestOperation(Mode.WRITE, null, tx -> {
      LeaderDuties.of(tx).retain(RetentionLeases.NONE.with(new RetentionLease(name,
          Set.of(RetentionLease.Kind.CHANGES, RetentionLease.Kind.SNAPSHOT), before, 0, Long.MAX_VALUE)));
      return "OK";
    }));
    Look early = new Look(before, "a", tx -> tx.region().ignoreDeletions(name));
    Look covered = new Look(now(), "a", tx -> tx.region().ignoreDeletions(name));
    leader.run(early, covered);
    assertInstanceOf(RegionFailure.TooOld.class, early.failure);
    assertEquals(false, covered.result);
  }

  @Test
  void aScanForGarbageThatASplitInterruptsIsDueAgain() {
    leader.run(put("a", "1"), put("z", "1"));
    leader.run(put("a", "2"), put("z", "2"));
    replicas.loop.elapse(100);
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    AtomicBoolean done = new AtomicBoolean();
    leader.region.applied().scanForGarbage(() -> done.set(true));
    leader.releaseWorkers();
    SplitOutcome outcome = new SplitOutcome();
    leader.region.reconfiguration().split(leader.region.region().epoch(),
        List.of(new SplitChild(10, bytes("m"), Map.of(1L, 11L, 2L, 12L, 3L, 13L))), outcome);
    replicas.loop.until(() -> outcome.told != null);
    long afterSplit = leader.region.applied().garbage().forgotten();
    jobs.forEach(Runnable::run);
    replicas.loop.until(done::get);
    assertTrue(leader.region.applied().garbage().forgotten() > afterSplit);
  }

  @Test
  void aScanForGarbageReadsNothingOfASuspendedReplica() {
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    long before = leader.region.applied().garbage().forgotten();
    leader.region.suspend(() -> {});
    AtomicBoolean done = new AtomicBoolean();
    leader.region.applied().scanForGarbage(() -> done.set(true));
    assertTrue(done.get());
    assertEquals(List.of(), jobs);
    assertTrue(leader.region.applied().garbage().forgotten() > before, "another scan is due");
  }

  @Test
  void aRegionIsNotQuietForAUnitWithoutAVersion() {
    ByteWriter record = new ByteWriter();
    CommitRecord.head(0, record);
    leader.engine.write(new EngineBatch().put(Family.WRITE, bytes("a"), record.raw(bytes("old")).toByteArray()));
    replicas.loop.elapse(100);
    ReadUnits reading = run(timed("a"));
    assertEquals("old", text(reading.seen().getFirst().value()));
    assertFalse(reading.wasQuietSince(0));
  }
}
