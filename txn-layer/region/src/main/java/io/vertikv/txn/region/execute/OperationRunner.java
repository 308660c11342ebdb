package io.vertikv.txn.region.execute;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.KeyOutsideRegion;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.RegionTraffic;
import io.vertikv.txn.region.RequestContext;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.apply.WrittenVersions;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.cache.KeyTable;
import io.vertikv.txn.region.cache.LookAhead;
import io.vertikv.txn.region.cache.PendingIndex;
import io.vertikv.txn.region.cache.RowHandovers;
import io.vertikv.txn.region.cache.SharedRows;
import io.vertikv.txn.region.cache.UnappliedBatches;
import io.vertikv.txn.region.execute.tx.RegionTx;
import io.vertikv.txn.region.execute.tx.WorkMemory;
import io.vertikv.txn.region.lock.EndedTransactions;
import io.vertikv.txn.region.lock.LockTable;
import io.vertikv.txn.region.lock.Turns;
import io.vertikv.txn.region.lock.UnitLocked;
import io.vertikv.txn.region.merge.MergeIntake;
import io.vertikv.txn.region.merge.MergeQuestion;
import io.vertikv.txn.region.once.RequestMemory;
import io.vertikv.txn.region.once.RequestWindow;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.wait.ParkedOperation;
import io.vertikv.txn.region.wait.ReplicationWaiters;
import io.vertikv.txn.region.wait.Waiters;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The inbox of a region and what becomes of it at the leader: {@link #turn} runs what waits against the pending layer, ends
 * the batch, and completes what rests on nothing pending. Active from {@link #begin} to {@link #drop}: one reign.
 */
public final class OperationRunner implements MergeIntake {
  private static final Logger LOG = LoggerFactory.getLogger(OperationRunner.class);

  /** What an operation writes may take so many times its entry's bytes: short keys and values do. */
  private static final int MEMORY_OF_ENTRY = 2;
  /** Multiples of the wait for a leader. A large entry may take long to commit. */
  private static final int TIMESTAMP_WAITS = 2;
  private static final int COMMIT_WAITS = 6;
  /** A turn ends with the operation that brings it to so many rows: some milliseconds. */
  private static final int ROWS_PER_TURN = 4096;

  private final Loop loop;
  private final ClusterVersion version;
  private final RegionBounds bounds;
  private final RegionConfig config;
  private final RegionTimings timings;
  private final Runnable flush;
  private final Runnable lost;
  private final KeyTable table;
  private final PendingIndex index = new PendingIndex(this::closeDrafts, WrittenVersions::read);
  private final UnappliedBatches unapplied = new UnappliedBatches();
  private final LookAhead lookAhead;
  private final RegionPreload preload;
  private final FollowerCache followerCache;
  private final WorkMemory memory;
  private final RegionTx tx;
  private final DetachedRuns detached;
  private final OutcomeNotifier outcomes;
  private final ReadConfirmation reads;
  private final BatchQueue batches;
  private final AfterCommitQueue afterCommit;
  private final ParkedOperations parking;
  private final LockWaiters lockWaiters;
  private final ExclusiveRun exclusive;
  private final JointIntake joint;
  private final DeferredOperations deferred = new DeferredOperations();
  private final AppliedReads appliedReads;
  private final HistoricalReads past;
  private final RegionTraffic traffic;
  private final Waiters waiters;
  private final Turns turns;
  private final ReplicationWaiters replicationWaiters;
  private final CommittedChanges changes;
  private final RegionJournal journal;
  private final ArrayDeque<RegionOperation> inbox = new ArrayDeque<>();
  private final Deduplicator once;

  private RaftGroup group;
  private boolean active;
  private boolean turning;
  /** Leadership is being handed over: nothing is taken from the inbox. */
  private boolean fenced;
  /** Tells what a worker brings back from an earlier reign. */
  private long reign;
  private long clockMillis;
  /** What direct reads were last told of the region; null: nothing. */
  private SharedRows.Region shown;
  private long inboxSinceNanos;
  private long turnBeganAtRows;
  private long stalls;

  /**
   * @param flush lets the region run again
   * @param lost  leadership turned out to be lost: {@link #drop} follows
   */
  OperationRunner(RegionExecutor.Parts parts, RegionBounds bounds, RegionConfig config, Runnable flush, Runnable lost) {
    this.loop = parts.loop();
    this.version = parts.version();
    this.bounds = bounds;
    this.config = config;
    this.timings = parts.timings();
    this.flush = flush;
    this.lost = lost;
    this.outcomes = parts.outcomes();
    this.reads = new ReadConfirmation(outcomes);
    this.table = new KeyTable(parts.cache(), parts.handovers().seed(parts.random()), unapplied);
    this.lookAhead = new LookAhead(table);
    this.memory = new WorkMemory(parts.work());
    this.waiters = new Waiters(outcomes, loop, flush);
    this.turns = new Turns(loop, this::wake, waiters::runAgain);
    this.preload = new RegionPreload(parts, bounds, table, config.versionCacheBytesMax(), this::openRows);
    this.followerCache = new FollowerCache(loop, table, preload);
    this.tx = new RegionTx(new RegionTx.Layers(bounds, table, index, unapplied, parts.engine(), preload::missed),
        config, memory, version, parts.random(), parts.holds(), turns, this::isNew, waiters::isAwaited);
    this.detached = new DetachedRuns(parts, bounds, index);
    this.batches = new BatchQueue(parts, bounds, config, reads, unapplied, index, flush, this::proposed,
        tx.state()::noticeFor);
    this.afterCommit = new AfterCommitQueue(loop, batches, outcomes, this::flushIfFenced);
    this.once = new Deduplicator(batches, outcomes);
    this.parking = new ParkedOperations(tx, loop, parts.coldReader(), config.loadRoundsMax(), outcomes, flush);
    this.lockWaiters = new LockWaiters(loop, tx, parking);
    this.traffic = new RegionTraffic(parts.random());
    this.replicationWaiters = new ReplicationWaiters(outcomes, flush);
    this.changes = parts.changes();
    this.journal = new RegionJournal(parts.engine(), bounds, tx, index, unapplied, batches);
    this.exclusive = new ExclusiveRun(this, parking, tx, detached);
    this.joint = new JointIntake(this, tx, batches, parts.timestamps());
    this.appliedReads = new AppliedReads(loop, detached);
    this.past = new HistoricalReads(tx, batches, appliedReads);
  }

  void bind(RaftGroup raft) {
    group = raft;
    batches.bind(raft);
    reads.bind(raft);
    exclusive.bind(raft);
    appliedReads.bind(raft);
    replicationWaiters.bind(raft);
  }

  /** Before anything else, and again when the replica's state has been replaced. */
  void remember(RequestMemory memory) {
    once.remember(memory);
  }

  AppliedReads appliedReads() { return appliedReads; }

  BatchQueue batches() { return batches; }

  FollowerCache followerCache() { return followerCache; }

  boolean hasManyRows() { return preload.hasManyRows(); }

  /** R5: batches that have no timestamp yet, and transactions that prepare from here on, get greater ones. */
  void writeAbove(long ts) {
    batches.raiseMaxTs(ts);
    tx.locks().readAllAt(ts);
  }

  /** After {@link #writeAbove}: whether a write that is in no batch yet may still get this timestamp or an earlier one. */
  boolean mayBeginWriteUpTo(long ts) {
    return fenced || exclusive.busy() || joint.isPrepared() || tx.locks().hasPreparedBefore(ts);
  }

  BooleanSupplier preparedHaveEnded() { return tx.locks().preparedHaveEnded(); }

  OutcomeNotifier outcomes() { return outcomes; }

  AfterCommitQueue afterCommit() { return afterCommit; }

  public RegionJournal journal() { return journal; }

  public RegionTraffic traffic() { return traffic; }

  void trim() { table.trim(); }

  long cachedBytes() { return table.sizeBytes(); }

  // ---- a reign

  /**
   * R4.
   *
   * @param freshTs greater than every timestamp given out before
   * @param ended   as far as it is applied, always
   */
  void begin(AppliedState state, long freshTs, EndedTransactions ended) {
    table.shared().inherited(loop.nanoTime());
    batches.raiseMaxTs(Math.max(freshTs, state.commitTs));
    tx.duties().deletes().forget(batches.maxTs());
    clockMillis = Math.max(table.shared().advanceClock(ExpiryTime.of(loop)), state.clockMillis);
    table.shared().raiseClock(clockMillis);
    tx.state().restore(state, ended);
    noteIssued(freshTs);
    long byClock = Timestamps.of(state.clockMillis + 1, 0);
    tx.raiseUniqueId(Math.max(Math.max(batches.maxTs(), byClock), state.lastUniqueId));
    reign++;
    active = true;
    followerCache.end();
  }

  /** Between {@link #begin} and the first operation: what transactions over several regions hold. */
  void restore(List<LockTable.Found> found, long term) {
    tx.locks().restore(found, term, loop.nanoTime(), ExpiryTime.of(loop).after(clockMillis));
  }

  /** R3: leadership is lost, and with it everything that is not known to be committed. */
  void drop(RegionFailure elsewhere) {
    table.shared().close();
    active = false;
    fenced = false;
    joint.drop(elsewhere);
    waiters.sendBack((_, _) -> true);
    turns.endAll();
    replicationWaiters.refuse(all -> true, elsewhere);
    for (ParkedOperation waiting : tx.locks().drop()) parking.refuse(waiting.operation, elsewhere);
    batches.drop(new RegionFailure.Unknown("leadership was lost before the write was known to be committed"),
        elsewhere);
    once.drop();
    reads.drop(elsewhere);
    exclusive.drop(elsewhere);
    deferred.giveBack(inbox, parking);
    forgetRows();
    refuseAll(elsewhere);
  }

  @Override
  public void fence(boolean closed) {
    if (closed) table.shared().close();
    fenced = closed;
  }

  /** No transaction over several regions begins here any more, or may again. True when none is under way. */
  @Override
  public boolean admitTransactions(boolean admitted) {
    tx.locks().close(!admitted);
    return tx.locks().isEmpty() && !joint.isPrepared();
  }

  @Override
  public Optional<SortedMap<Bytes, Bytes>> locks() { return tx.locks().locked(MergeQuestion.LOCK_BYTES_MAX); }

  @Override
  public void adopt(SortedMap<Bytes, Bytes> locks) { tx.locks().adopt(locks, loop.nanoTime()); }

  @Override
  public boolean isClosed() { return tx.locks().isClosed(); }

  /** The region has taken over another one, whose rows are not in memory and were not committed in this era. */
  void grown() {
    table.shared().inherited(loop.nanoTime());
    table.grown();
    journal.stop();
    tx.locks().endEra();
    tx.duties().deletes().forget(batches.maxTs());
  }

  // ---- intake

  void submit(RegionOperation operation) {
    if (inbox.isEmpty()) inboxSinceNanos = loop.nanoTime();
    inbox.add(operation);
  }

  @Override
  public void flush() { flush.run(); }

  private void flushIfFenced() { if (fenced) flush(); }

  /** Something could be done if it were not for what is pending. */
  boolean hasWork() {
    return !inbox.isEmpty() || !deferred.isEmpty() || !parking.isEmpty() || batches.blocked()
        || tx.locks().anybodyWaits()
        || waiters.hasWork() || replicationWaiters.hasWork();
  }

  /** Whether an operation waits for its turn, or a batch for its commit. */
  public boolean hasWaitingWork() {
    return hasWork() || !quiet();
  }

  /** A transaction has locked something here, or prepared it: should nothing more be heard of it, time must pass here. */
  boolean isHeld() {
    return !tx.locks().isIdle() || tx.locks().hasSqlRows();
  }

  boolean remembersManyRequests() { return once.hasMany(); }

  /** What writes take away as they come has to be taken away where none come. */
  void forgetOldRequests() {
    if (!once.hasManyOld(loop.wallMillis()) || !settled() || stalled() || exclusive.busy()) return;
    beginRun();
    batches.open().tellsTime = true;
    endRun();
  }

  /** Records of transactions over several regions of which nothing was heard for so long. */
  public List<byte[]> silentTransactions(long nanosMax) {
    long now = loop.nanoTime();
    return tx.locks().silentSince(now - nanosMax, now);
  }

  /** Refuses those that have waited too long for transactions over several regions to end; see {@link LockWaiters#refuse}. */
  void refuseHeld(long leaderWaitNanos) {
    lockWaiters.refuse(leaderWaitNanos);
  }

  /** How long the first one in the inbox has waited; 0 when it is empty. */
  long waitedNanos() {
    return inbox.isEmpty() ? 0 : loop.nanoTime() - inboxSinceNanos;
  }

  /** Those that wait now; whoever is refused may submit again at once, and waits anew. */
  void refuseAll(RegionFailure why) {
    deferred.giveBack(inbox, parking);
    for (int waiting = inbox.size(); waiting > 0; waiting--) outcomes.failed(inbox.remove(), why);
    parking.refuse(why);
    inboxSinceNanos = loop.nanoTime();
  }

  /** Ends all waits if no batch has got its timestamp, or has been committed, for several times the wait for a leader. */
  void refuseStuck() {
    boolean lacksTimestamp = batches.lacksTimestamp();
    // A short region.leader-wait must not turn an election of the placement group into unknown outcomes.
    long waitNanos = Math.max(config.leaderWaitNanos(), 2 * group.electionTimeoutNanos());
    if (batches.stuckNanos() < waitNanos * (lacksTimestamp ? TIMESTAMP_WAITS : COMMIT_WAITS)) return;
    String reason = lacksTimestamp ? "the leader gets no timestamps" : "the region's log is not written by a majority";
    RegionFailure unavailable = new RegionFailure.Unavailable(reason);
    batches.giveUpWaiting(new RegionFailure.Unknown(reason), unavailable);
    exclusive.refuseWaiting(unavailable);
    refuseAll(unavailable);
  }

  /** While an operation that takes too long runs alone. Steps of transactions over several regions wait: others wait for them. */
  void refuseBusy() {
    String reason = exclusive.letsNobodyWait();
    if (reason == null) return;
    deferred.refusePostponed(parking, new RegionFailure.Busy(reason));
    deferred.giveBack(inbox, parking);
    for (int waiting = inbox.size(); waiting > 0; waiting--) {
      RegionOperation operation = inbox.remove();
      if (operation.is(OperationTrait.OF_CLIENT) && !exclusive.isBehind(operation))
        outcomes.failed(operation, new RegionFailure.Busy(reason));
      else inbox.add(operation);
    }
  }

  /** Nothing at all is run. */
  private boolean stalled() {
    if (joint.isPrepared()) return true;
    // Nobody may see an element before the client that waits for it has taken it.
    return fenced || exclusive.busy() && !exclusive.isRunning() || (isFull() || batches.blocked()) && waiters.hasWork();
  }

  /** R10. */
  private boolean isFull() { return batches.unappliedBytes() > config.unappliedBytesMax(); }

  /** Clients read on; all else waits in {@link #deferred}. */
  private boolean readsOnly() {
    return exclusive.isRunning() || isFull() || batches.blocked();
  }

  // ---- a turn

  void turn() {
    turning = true;
    try {
      runTurn();
    } finally {
      turning = false;
    }
  }

  /** See {@link JointRegion#prepare}. */
  JointRegion.Vote prepareJointly(RegionOperation check) {
    return turning || stalled() || readsOnly() || waiters.hasWork() ? null : joint.prepare(check);
  }

  /** See {@link JointRegion#commit}. */
  void commitJointly(RegionOperation writes, long commitTs, JointAppend append) {
    turning = true;
    try {
      joint.commit(writes, commitTs, append);
    } finally {
      turning = false;
    }
  }

  void abortJointly() {
    table.shared().close();
    joint.abort();
  }

  /** For direct reads. Any thread. */
  public SharedRows sharedRows() { return table.shared(); }

  /** At the end of a task: lets direct reads in, unless something keeps all reads waiting. */
  void openRows() {
    if (!active || turning || fenced || exclusive.busy() || waiters.hasWork() || tx.locks().isAboutToBeCleared()
        || tx.state().settingsAreUncommitted())
      return;
    if (shown == null || shown.range() != bounds.range() || shown.settings() != tx.state().agreed()
        || shown.usage() != tx.tally().usage())
      shown = new SharedRows.Region(bounds.range(), tx.state().agreed(), tx.tally().usage(), traffic,
          group::leaseHolds);
    table.shared().open(shown, joint.isPrepared(), !waiters.isEmpty(), tx.lastUniqueId());
  }

  /** Between tasks: the counters, if all that they count is committed and no transaction is about to change them; else null. */
  long[] settledCounters() {
    openRows();
    boolean settled = table.shared().openSequence() != SharedRows.CLOSED && quiet() && batches.open().isEmpty()
        && tx.locks().isIdle();
    return settled ? tx.state().counters() : null;
  }

  /** Between tasks: raises {@link io.vertikv.txn.LeaderDuties#issuedTs} and the newest read to a timestamp of the oracle. */
  public void noteIssued(long ts) {
    tx.duties().noteIssued(ts);
  }

  /** Between tasks: true if this replica certainly leads now, and an operation would read nothing but committed rows. */
  public boolean isSettledUnderLease() {
    return settledCounters() != null && group.leaseHolds(loop.nanoTime());
  }

  SharedSettings agreedSettings() { return tx.state().agreed(); }

  private void runTurn() {
    if (batches.blocked()) {
      if (batches.propose(clockMillis)) releaseRows();
      else lost.run();
    }
    refuseBusy();
    runInbox();
    endRun();
    parking.load();
    exclusive.advance();
    if (isFull()) stalls++;
    boolean more = !inbox.isEmpty() || !parking.isEmpty() || anybodyIsServed();
    if (more && !stalled()) flush();
  }

  /** Others of the loop come before the next one. */
  boolean turnWasLong() {
    return tx.meter().rows() - turnBeganAtRows >= ROWS_PER_TURN;
  }

  /** Who has waited for something that is there. */
  private boolean anybodyIsServed() {
    return !readsOnly() && (waiters.hasWork() || replicationWaiters.hasWork());
  }

  private void runInbox() {
    long startedNanos = loop.nanoTime();
    long queuedNanos = inbox.isEmpty() ? 0 : startedNanos - inboxSinceNanos;
    inboxSinceNanos = startedNanos;
    beginRun(startedNanos);
    if (!readsOnly()) deferred.giveBack(inbox, parking);
    turnBeganAtRows = tx.meter().rows();
    lookAhead.beginTurn();
    int ran = 0;
    for (; ran < config.runOperationsMax() && active && !turnWasLong() && !stalled(); ran++) {
      if (!runNext()) break;
      if (batches.full() || tx.run().cutAfter()) {
        if (!batches.open().deletedRanges.isEmpty()) exclusive.clear();
        cut();
        beginRun(startedNanos);
      }
    }
    if (ran == 0) return;
    long runNanos = loop.nanoTime() - startedNanos;
    traffic.ranFor(runNanos);
    timings.ran(ran, queuedNanos, runNanos);
  }

  void beginRun() { beginRun(loop.nanoTime()); }

  private void beginRun(long nowNanos) {
    table.shared().close();
    clockMillis = table.shared().advanceClock(ExpiryTime.of(loop));
    batches.open().startedNanos = nowNanos;
    tx.run().begin(batches.open(), batches.youngestUncommitted(), clockMillis);
    tx.locks().beginRun(nowNanos, batches.committedSince(nowNanos));
  }

  /** Proposes what was written, proves what was read, and sends both. */
  void endRun() {
    tx.undo().forget();
    cut();
    reads.settle();
    group.pump();
  }

  private void proposed(Batch batch) {
    noteDeletes(batch);
    tx.state().proposed(batch);
  }

  private void noteDeletes(Batch proposed) {
    if (tx.duties().keepsHistory()) tx.duties().deletes().note(proposed);
    else tx.duties().deletes().forget(proposed.commitTs);
  }

  private void closeDrafts() { tx.rows().closeDrafts(); }

  private void cut() {
    closeDrafts();
    if (!batches.blocked()) {
      batches.open().lastUniqueId = tx.lastUniqueId();
      if (!batches.cut(clockMillis)) lost.run();
      else if (batches.blocked()) table.holdBatch();
    }
    releaseRows();
  }

  void releaseRows() {
    if (batches.blocked()) table.endReads();
    else table.endBatch();
  }

  /** False when there is nothing to run. */
  private boolean runNext() {
    if (!readsOnly() && waiters.hasWork()) {
      RegionOperation fed = waiters.next(tx.rows()::mayExist, turns::isTaken);
      if (fed != null) {
        byte[] key = waiters.servedKey();
        if (!attempt(fed, null) && tx.rows().mayHave(key) && !exclusive.busy()) turns.keepFor(fed, tx.rows().row(key));
        waiters.passes();
        return true;
      }
    }
    if (!waiters.hasWork()) turns.linesServed();
    if (!readsOnly() && replicationWaiters.hasWork()) {
      attempt(replicationWaiters.next(), null);
      return true;
    }
    ParkedOperation parked = parking.poll();
    if (parked != null) {
      if (readsOnly() && deferred.takes(parked)) return true;
      if (!attempt(parked.operation, parked)) return true;
      turns.ended(parked.operation);
      parking.resume(parked.operation);
      return true;
    }
    lookAhead.before(inbox);
    for (RegionOperation operation = inbox.poll(); operation != null; operation = inbox.poll()) {
      if (parking.waitsInLane(operation)) return true;
      if (readsOnly() && deferred.takes(operation)) continue;
      attempt(operation, null);
      return true;
    }
    return false;
  }

  /** Runs the operation; false when it has to wait. Before: what it was the last time, or null. */
  private boolean attempt(RegionOperation operation, ParkedOperation before) {
    RequestContext context = operation.context();
    if (context.wouldOvertake()) {
      outcomes.failed(operation, new RegionFailure.NotLeader(0));
      return true;
    }
    table.evictIfGrown();
    boolean ofClient = operation.is(OperationTrait.OF_CLIENT);
    tx.beginOperation(ofClient);
    tx.locks().turns().runs(operation, before == null ? 0 : before.turnsUntilNanos);
    if (ofClient) tx.countGets(operation.mode() != RegionOperation.Mode.READ);
    try {
      RequestId request = context.request();
      if (request != null && request.again()) waiters.sentAgain(request);
      if (request != null && once.isKnown(request, operation)) return true;
      if (operation.asOf() != 0) {
        past.read(operation);
        return true;
      }
      if (operation.mode() == RegionOperation.Mode.EXCLUSIVE) {
        // Otherwise the operation first waits for the prepared transactions, and comes here again.
        if (tx.locks().isEmpty()) tx.locks().turns().pass(KeyRange.ALL);
        standAlone(before == null ? new ParkedOperation(operation) : before);
        return false;
      }
      memory.run(operation, tx);
      if (tx.sawExpiry() && exclusive.isRunning()) {
        tx.rollbackOperation();
        parking.hold(operation);
        deferred.postpone(before == null ? new ParkedOperation(operation) : before);
        return false;
      }
      if (endsWithoutCommit(operation)) return true;
    } catch (NotInMemory cold) {
      // A step of a transaction may not wait until no transaction is under way.
      boolean stays = tx.locks().acts();
      tx.rollbackOperation();
      ParkedOperation parked = before == null ? new ParkedOperation(operation) : before;
      if (stays) parked.rounds = 0;
      if (!parking.park(parked)) leaveLoop(parked);
      return false;
    } catch (UnitLocked held) {
      tx.rollbackOperation();
      parking.hold(operation);
      tx.locks().await(before == null ? new ParkedOperation(operation) : before, loop.nanoTime());
      return false;
    } catch (KeyOutsideRegion outside) {
      tx.rollbackOperation();
      outcomes.failed(operation, withoutUncommitted(bounds.elsewhere(tx.state().agreed())));
      return true;
    } catch (SharedSettings.Differ differ) {
      tx.rollbackOperation();
      outcomes.failed(operation, withoutUncommitted(new RegionFailure.OtherSettings(differ.there())));
      return true;
    } catch (WorkMemory.Lacking lacking) {
      tx.rollbackOperation();
      outcomes.failed(operation, lacking.failure());
      return true;
    } catch (EngineFailure damage) {
      tx.rollbackOperation();
      // The replica is to fail of it, once this turn is over, and not the operation, which may do better elsewhere.
      OutcomeNotifier.throwLater(loop, damage);
      outcomes.failed(operation, new RegionFailure.NotLeader(0));
      return true;
    } catch (RuntimeException defect) {
      broken(operation, defect);
      return true;
    }
    finish(operation);
    return true;
  }

  /**
   * R2 for refusals: a node keeps the settings that a refusal names, so they must be committed. The refusal cannot wait for that, since
   * later operations of its lane would overtake it. The router retries instead.
   */
  private RegionFailure withoutUncommitted(RegionFailure failure) {
    boolean namesSettings = failure instanceof RegionFailure.OtherSettings
        || failure instanceof RegionFailure.EpochNotMatch;
    return namesSettings && tx.state().settingsAreUncommitted() ? new RegionFailure.NotLeader(0) : failure;
  }

  /** True if the operation waits for a write, or has taken a turn. Its client hears of a turn at once, because other operations wait meanwhile. */
  private boolean endsWithoutCommit(RegionOperation operation) {
    if (tx.duties().waiter() != null) return waits(tx.duties().waiter(), operation);
    if (!tx.locks().turns().grant()) return false;
    outcomes.completed(operation);
    return true;
  }

  private void wake(ParkedOperation parked) { parking.wake(parked); }

  private boolean waits(Waiter waiter, RegionOperation operation) {
    return waiter.copies > 0
        ? replicationWaiters.add(waiter, operation, loop.nanoTime())
        : waiters.add(waiter, operation, loop.nanoTime());
  }

  /** One command's defect must not take the region with it: its effects are undone, and it is told. */
  private void broken(RegionOperation operation, RuntimeException defect) {
    tx.rollbackOperation();
    LOG.error("an operation failed: {}", operation, defect);
    outcomes.failed(operation, new RegionFailure.Defect(String.valueOf(defect.getMessage())));
  }

  /** It has run on the region's transaction: it is refused, or waits for what it rests on. */
  void finish(RegionOperation operation) {
    long written = tx.undo().writtenBytes();
    RegionFailure refused = written == 0 ? null : refusalOf(operation, written);
    if (refused != null) {
      tx.rollbackOperation();
      outcomes.failed(operation, refused);
      return;
    }
    accept(operation, written);
  }

  void accept(RegionOperation operation, long written) {
    RequestId request = operation.context().request();
    boolean remembered = request != null && (tx.undo().wrote() || request.again());
    if (request != null && !note(request, operation, remembered)) return;
    traffic.ran(operation, written);
    batches.wrote(written);
    journal.ran();
    // One that was sent again is remembered even when it wrote nothing: the earlier copy may yet come, and would write.
    Batch gate = remembered ? batches.open() : tx.run().gate();
    if (request != null && !remembered) gate = batches.gateOfNoOp(gate);
    if (tx.following() != null) afterCommit.gate(gate, operation, tx.following(), tx.undo().wrote());
    else if (afterCommit.arePending() && isWritingStep(operation)) afterCommit.gate(gate, operation, List.of(), false);
    else batches.gate(gate, operation);
    CommittedChanges.Listener told = changes.listener();
    if (told != null && tx.undo().wrote())
      batches.gate(gate, new AfterCommitTask(List.of(tx.changes(operation.context().origin(), told))));
    if (tx.locks().acts()) {
      tx.duties().remembered().forEach(once::noteDone);
      tx.locks().settle(loop.nanoTime()).forEach(parking::wake);
    }
    if (!waiters.isEmpty()) feed();
  }

  private boolean isWritingStep(RegionOperation operation) {
    return tx.locks().acts() && operation.mode() != RegionOperation.Mode.READ;
  }

  private boolean isNew(RequestId request) { return once.isNew(request); }

  private RegionFailure refusalOf(RegionOperation operation, long writtenBytes) {
    long most = config.entryBytesMax();
    if (writtenBytes > MEMORY_OF_ENTRY * most) return new RegionFailure.TooLarge(writtenBytes, MEMORY_OF_ENTRY * most);
    // A commit must never be refused, although another node with more memory may have prepared it.
    if (operation.is(OperationTrait.OF_CLIENT)) most = Math.min(most, memory.writeBytesMax());
    if (writtenBytes > most && tx.undo().loggedBytes() > most)
      return new RegionFailure.TooLarge(tx.undo().loggedBytes(), most);
    return group.diskFull() ? new RegionFailure.DiskFull("no space left on device") : null;
  }

  /** Who waits for what the operation has written runs next. */
  private void feed() {
    Batch open = batches.open();
    // Names may stand for other keys from here on.
    if (tx.settled()) {
      waiters.sendBack((_, _) -> true);
      return;
    }
    open.deletedRanges.forEach(waiters::deleted);
    tx.undo().eachWritten(row -> waiters.written(row.key, row.value == null));
    // Bulk values have no rows in the table. Nothing runs until the engine has them, and then the waiters run first.
    if (!open.bulk.isEmpty()) open.bulk.forEachKey(key -> waiters.written(key, false));
  }

  /** Those whose keys do not lie in the region any more look for them elsewhere. */
  void parted() {
    waiters.sendBack((waiter, _) -> isOutside(waiter));
    replicationWaiters.refuse(this::isOutside, withoutUncommitted(bounds.elsewhere(tx.state().agreed())));
  }

  /** A child has taken these counters. A replica that does not serve reads the applied ones when it begins to. */
  void giveUpCounters(Map<Integer, Long> ofChild) {
    if (active) ofChild.forEach(tx.state()::giveUp);
  }

  private boolean isOutside(Waiter waiter) {
    return waiter.keys.stream().anyMatch(key -> !bounds.contains(key.array()));
  }

  /** @param now by the open batch; else by the next one that is written. False: the operation cannot tell what came of it. */
  private boolean note(RequestId request, RegionOperation operation, boolean now) {
    byte[] outcome;
    try {
      outcome = operation.codec().outcome();
    } catch (RuntimeException defect) {
      broken(operation, defect);
      return false;
    }
    once.note(request, operation, outcome, now);
    return true;
  }

  // ---- what leaves the loop

  private void leaveLoop(ParkedOperation parked) {
    if (parked.operation.mode() != RegionOperation.Mode.READ) {
      standAlone(parked);
      return;
    }
    long left = reign;
    boolean beside = exclusive.isRunning();
    tx.run().needEngine();
    detached.read(parked, tx, new DetachedRuns.Read() {
      @Override
      public void done(Batch seen, List<Runnable> following, boolean sawExpiry, RegionFailure failure) {
        if (beside && sawExpiry && active && left == reign) {
          deferred.postpone(parked);
          flush();
        } else {
          readDone(left, parked.operation, following, seen, failure);
        }
      }

      @Override
      public void held(byte[] unit) { readHeld(left, parked, unit); }
    });
  }

  private void readHeld(long left, ParkedOperation parked, byte[] unit) {
    if (!active || left != reign) {
      parking.refuse(parked.operation, new RegionFailure.NotLeader(group.leaderStore()));
      return;
    }
    if (!tx.locks().await(parked, unit, loop.nanoTime())) parking.wake(parked);
    flush();
  }

  /** A read that ran on a worker; its gate is the youngest batch that was uncommitted when it left. */
  private void readDone(long left, RegionOperation operation, List<Runnable> following, Batch seen,
      RegionFailure failure) {
    if (!active || left != reign) {
      parking.refuse(operation, new RegionFailure.NotLeader(group.leaderStore()));
      return;
    }
    if (failure != null) {
      outcomes.failed(operation, withoutUncommitted(failure));
    } else {
      Batch gate = batches.gateOf(seen);
      if (following.isEmpty()) batches.gate(gate, operation);
      else afterCommit.gate(gate, operation, following, false);
    }
    resume(operation);
  }

  /**
   * What transactions over several regions have prepared here ends first: it cannot while something stands alone. What they have only locked or closed
   * keeps off those that write single keys, not those that run alone by their nature, such as FLUSHALL.
   */
  private void standAlone(ParkedOperation parked) {
    parking.hold(parked.operation);
    if (parked.operation.mode() == RegionOperation.Mode.WRITE && lockWaiters.awaitsLock(parked)) return;
    if (!tx.locks().isEmpty()) {
      tx.locks().awaitEmpty(parked, loop.nanoTime());
      return;
    }
    lockWaiters.reopen();
    exclusive.stand(parked);
  }

  /** What waits in its lane may run. */
  void resume(RegionOperation done) {
    turns.ended(done);
    parking.resume(done);
    flush();
  }

  /**
   * Before the rows are forgotten, leaves them to these regions' leaders on this store.
   *
   * @param appliedTs of the last write that is applied, or {@link RowHandovers#MERGED}
   */
  void leaveRows(List<RegionRoute> successors, long appliedTs) {
    if (!active || !quiet()) return;
    preload.leaveRows(successors, unapplied.isEmpty() ? appliedTs : unapplied.youngest().commitTs);
  }

  void takeRows(long appliedTs) {
    if (active) preload.takeRows(appliedTs);
  }

  /** All rows are clean, or void: they are read again when somebody asks. */
  void forgetRows() {
    closeDrafts();
    lockWaiters.forgetLocks();
    turns.endAll();
    parking.forgetRows();
    table.clear();
    followerCache.end();
    index.clear();
    journal.stop();
  }

  // ---- what the group tells

  void committed(long commitIndex) {
    batches.committed(commitIndex, table.shared());
    if (!tx.run().hasScannedLately()) index.releaseCommitted(table::released);
  }

  /** What these entries did of requests. */
  void requestsApplied(RequestWindow.Entry entry) {
    if (once.applied(entry) && !waiters.isEmpty()) waiters.sendBack((_, operation) -> isNamedTooLongAgo(operation));
  }

  /** Of its name nobody could tell any more whether it was done: it comes again with another one. */
  private boolean isNamedTooLongAgo(RegionOperation operation) {
    RequestId name = operation.context().request();
    return name != null && once.isForgotten(name);
  }

  void applied(long appliedIndex) {
    unapplied.applied(appliedIndex, table::applied);
    index.applied(batches.settled() && batches.open().states.isEmpty());
    table.evict();
    exclusive.advance();
  }

  /** True when the engine has everything that was written. */
  boolean settled() { return batches.settled(); }

  long remindersApplied() { return batches.remindersApplied(); }

  /** True while something waits for unapplied batches, or is about to. */
  boolean needsEngine() {
    return fenced || exclusive.busy() || tx.run().needsEngine() || batches.isAwaited()
        || batches.unappliedBytes() > config.unappliedBytesMax() / 2;
  }

  /** True while a long wait for the engine would make operations slower or less exact. */
  boolean needsEngineSoon() {
    return tx.run().needsEngineSoon() || index.hasManyReleased();
  }

  /** True when all that was run is proposed, and its announcements are delivered. */
  @Override
  public boolean nothingRuns() {
    return batches.open().isEmpty() && !batches.blocked() && !exclusive.busy() && !joint.isPrepared()
        && afterCommit.isEmpty();
  }

  /** True when nothing waits for its commit or for the delivery of its announcements, and nothing is about to be written. */
  boolean quiet() {
    return batches.youngestUncommitted() == null && !exclusive.busy() && !joint.isPrepared() && afterCommit.isEmpty();
  }

  public RegionStats stats() {
    return new RegionStats(table.count(), table.sizeBytes(), table.evictions(), batches.unappliedBytes(),
        inbox.size() + deferred.count(), stalls);
  }
}
