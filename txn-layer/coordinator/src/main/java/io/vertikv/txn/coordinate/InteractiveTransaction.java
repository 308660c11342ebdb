package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.SpansUnits;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.route.WalkingOperation;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * A transaction whose operations are answered at once. It reads from the leaders and writes to itself; that all is as it
 * was read is checked when it is committed, as for every operation over several regions ({@link TransactionBatch}). So it is strictly serializable, and
 * whoever loses has to begin anew. As soon as it comes upon a change it fails.
 *
 * <p>One that locks first ({@link #lockFirst}) keeps others off what its writing operations name, before it reads that. As long as its {@link AcquiredLocks}
 * are not lost, nobody can change it, and the comparison at the end finds nothing.
 *
 * <p>One that reads the past ({@link #readAsOf}) sees what does not change any more: there is nothing to compare. One that also
 * writes ({@link #isolateOnSnapshot}) compares only what it has written or locked.
 */
final class InteractiveTransaction implements OpenTransaction {
  /** Of the operations and units that one reading looks ahead. */
  private static final int AHEAD_MAX = 64;

  private final Coordinator home;
  private final GatheredTx tx;
  private final TransactionId id;
  private final AcquiredLocks locks;
  private final ArrayDeque<RegionOperation> waiting = new ArrayDeque<>();
  private long submitted;
  private long begun;
  /** From this operation on it locks first: those before it may still wait to be run. */
  private long locksFrom = Long.MAX_VALUE;
  private Predicate<byte[]> lockable = _ -> true;
  private RegionOperation running;
  /** What is done when all are answered; null: it stays open. */
  private Runnable end;
  /** Why it cannot be committed; null: it may be. */
  private RegionFailure spoiled;
  private Loop.Cancellable idle;
  /** Null: it reads the newest state. */
  private ReadTimestamps.Snapshot snapshot;
  /** Of the running operation, on the loop. */
  private int runs;
  /** What {@link #bytes} answers while a worker has the transaction; -1: none has. */
  private long bytesBeforeWorker = -1;

  InteractiveTransaction(Coordinator home) {
    this.home = home;
    this.tx = home.gather(0);
    this.id = new TransactionId(tx.nowMillis(), home.random().nextLong());
    this.locks = new AcquiredLocks(home, id, tx.place()::busy, Lock.Intent.TAKE, () -> {});
    tx.readRanges();
    if (home.work() != null) tx.stageIn(null, home.work().bytesAtOnceMax());
    tx.begin();
  }

  @Override
  public void lockFirst() { locksFrom = Math.min(locksFrom, submitted + 1); }

  @Override
  public void lockOnly(Predicate<byte[]> units) { lockable = units; }

  @Override
  public void readAsOf(HistoryScope scope, long moment, LongConsumer told, Consumer<RegionFailure> failed) {
    read(SnapshotKeys.of(scope), moment, told, failed);
  }

  @Override
  public void readRange(KeyRange range, LongConsumer told, Consumer<RegionFailure> failed) {
    read(home.supports(Feature.HISTORY_OF_RANGES) ? SnapshotKeys.within(range) : SnapshotKeys.ALL, 0, told, failed);
  }

  private void read(SnapshotKeys keys, long moment, LongConsumer told, Consumer<RegionFailure> failed) {
    home.snapshot(keys, moment, taken -> {
      snapshot = taken;
      if (taken != null) tx.readAsOf(taken.ts(), ExpiryTime.of(home.loop()).ofSnapshot(taken.ts()));
      told.accept(taken == null ? 0 : taken.ts());
    }, failed);
  }

  @Override
  public boolean onlyRawKeys() { return snapshot != null && snapshot.scope() == HistoryScope.RAW; }

  @Override
  public void isolateOnSnapshot(HistoryScope scope, LongConsumer told, Consumer<RegionFailure> failed) {
    tx.writeOnSnapshot();
    readAsOf(scope, 0, told, failed);
  }

  @Override
  public Savepoint savepoint() { return new QueuedSavepoint(this, tx); }

  @Override
  public long asOf() { return tx.clock().asOf(); }

  @Override
  public boolean onlyReads() { return tx.clock().asOf() != 0 && !tx.writesOnSnapshot(); }

  @Override
  public long bytes() { return bytesBeforeWorker >= 0 ? bytesBeforeWorker : tx.bytes(); }

  @Override
  public void submit(RegionOperation operation) {
    submitted++;
    waiting.add(operation);
  }

  @Override
  public void flush() {
    if (running == null) home.loop().execute(this::next);
  }

  private void next() {
    if (running != null) return;
    if (idle != null) idle.cancel();
    idle = null;
    running = waiting.poll();
    if (running != null) begun++;
    runs = 0;
    if (running == null) rest();
    else if (spoiled != null) answer(spoiled);
    // Without writes to merge or reads to check, it can ask the regions by itself.
    else if (onlyReads() && running instanceof WalkingOperation walking && walking.walks())
      walking.walk(() -> answer(null));
    else start();
  }

  private void rest() {
    Runnable last = end;
    end = null;
    if (last != null) last.run();
    else if (!locks.isEmpty())
      idle = home.loop().schedule(IDLE_MILLIS_MAX, () -> spoil(new RegionFailure.IdleTimeout()));
  }

  @Override
  public void spoil(RegionFailure failure) {
    spoiled = failure;
    locks.release();
  }

  // ---- one operation

  private void start() {
    tx.ranges().expect(running.hints().expectedRows());
    SharedSettings current = home.settings();
    boolean isCurrent = current.number() == tx.settingsNumber() || tx.known().adopt(current);
    // Else it says where its keys lie by now, and not where they were when the transaction began: the run will tell.
    if (isCurrent) running.routingKeys(key -> {
      // What was read before it is locked may have changed since.
      if (locksNow() && !locks.has(home.units().startOf(key))) tx.access().wantAgain(key);
      else tx.access().want(key);
    });
    if (isCurrent && tx.access().wantedCount() > 0) readAhead();
    fetch(tx.access().wanted());
  }

  /** The keys of a pipeline come in one round. Locks keep their order, and a snapshot keeps nothing between operations. */
  private void readAhead() {
    if (locksFrom <= submitted || onlyReads()) return;
    Iterator<RegionOperation> later = waiting.iterator();
    for (int i = 0; i < AHEAD_MAX && later.hasNext(); i++) {
      later.next().routingKeys(key -> {
        if (tx.access().wantedCount() < AHEAD_MAX) tx.access().want(key);
      });
    }
  }

  private boolean locksNow() { return begun >= locksFrom && running.mode() != Mode.READ; }

  private void fetch(List<ReadUnits.Wanted> wanted) {
    lock(wanted, failure -> {
      if (failure == null) read(wanted);
      else answer(failure);
    });
  }

  private void lock(List<ReadUnits.Wanted> wanted, Consumer<RegionFailure> then) {
    if (locksNow()) locks.take(wanted.stream().map(ReadUnits.Wanted::unit).filter(lockable).toList(), then);
    else then.accept(null);
  }

  private void read(List<ReadUnits.Wanted> wanted) {
    gather(wanted, failure -> {
      if (failure == null) run();
      else refused(failure);
    });
  }

  private void refused(RegionFailure failure) {
    if (failure instanceof RegionFailure.OtherSettings(SharedSettings current) && tx.known().adopt(current)) start();
    else answer(outcome(failure));
  }

  /** What it has read so far was found by settings that have changed since. */
  private RegionFailure outcome(RegionFailure failure) {
    if (!(failure instanceof RegionFailure.OtherSettings)) return failure;
    return onlyReads() ? new RegionFailure.TooOld() : home.conflict();
  }

  /** Reads the units, and the page that the last run has missed. @param then null: all is there, and nothing that was known has changed */
  private void gather(List<ReadUnits.Wanted> wanted, Consumer<RegionFailure> then) {
    ReadPhase.patiently(home, tx, told -> ReadPhase.of(home, tx, id, wanted, told), failure -> {
      if (failure == null) new RangePhase(home, tx).fetch(then);
      else then.accept(failure);
    });
  }

  private void run() {
    int savepoint = tx.savepoint();
    int following = tx.following().size();
    RegionFailure failure = null;
    tx.place().runOnLoop(home.mayLeaveLoop(running), runs++, tx.spentRows());
    try {
      running.run(tx);
    } catch (NotInMemory missing) {
      tx.rollbackTo(savepoint);
      tx.dropFollowing(following);
      tx.ranges().undoRun();
      if (tx.leavesLoop()) runOffLoop();
      else fetch(tx.access().wanted());
      return;
    } catch (SpansUnits impossible) {
      failure = new RegionFailure.SeveralRegions();
    } catch (RuntimeException defect) {
      Coordinator.LOG.error("an operation in an open transaction failed: {}", running, defect);
      failure = new RegionFailure.Defect(String.valueOf(defect.getMessage()));
    }
    if (failure != null) tx.rollbackTo(savepoint);
    answer(failure);
  }

  private void runOffLoop() {
    bytesBeforeWorker = tx.bytes();
    new OffLoopRun(home, tx, running, this::fetchOffLoop).start(() -> true, failure -> {
      bytesBeforeWorker = -1;
      answer(outcome(failure));
    });
  }

  private void fetchOffLoop(Consumer<RegionFailure> then) {
    List<ReadUnits.Wanted> wanted = tx.access().wanted();
    lock(wanted, failure -> {
      if (failure != null) then.accept(failure);
      else gather(wanted, then);
    });
  }

  /** One that could not be run spoils all: who has sent a commit behind it means everything or nothing. */
  private void answer(RegionFailure failure) {
    if (failure != null) spoil(failure);
    tx.ranges().endOperation();
    if (onlyReads()) tx.known().forgetReads();
    RegionOperation answered = running;
    running = null;
    if (failure == null) answered.completed();
    else answered.failed(failure);
    // Not within this call: there may be thousands behind it.
    home.loop().execute(this::next);
  }

  // ---- the end

  @Override
  public void rollBack() {
    end = this::release;
    flush();
  }

  @Override
  public void commitBefore(long millis) { tx.clock().commitBefore(millis); }

  @Override
  public boolean assume(List<UnitCondition> conditions) {
    if (submitted > 0 || asOf() != 0 || tx.known().hasConditions()) return false;
    conditions.forEach(tx.known()::assume);
    return true;
  }

  @Override
  public void attributeTo(Origin client) { tx.attributeTo(client); }

  @Override
  public void commit(Consumer<RegionFailure> told) {
    end = () -> finish(failure -> {
      release();
      if (failure == null) tx.following().forEach(Runnable::run);
      told.accept(failure);
    });
    flush();
  }

  /** A commit needs the snapshot to its end: regions remember deletes only while they keep history. */
  private void release() {
    locks.release();
    if (snapshot != null) snapshot.release();
  }

  private void finish(Consumer<RegionFailure> told) {
    if (spoiled != null || onlyReads()) told.accept(spoiled);
    else new InteractiveCommit(home, tx, id, locks, failure -> told.accept(outcome(failure))).start();
  }
}
