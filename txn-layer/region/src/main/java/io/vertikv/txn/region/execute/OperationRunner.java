package io.vertikv.txn.region.execute;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.Participant;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.JointPart;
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
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.apply.WrittenVersions;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.EntryLimit;
import io.vertikv.txn.region.cache.AbsentVersions;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Runs the operations of a region at its leader. A {@link #turn} takes them from the {@link Inbox}, runs them one after the other on the rows in memory,
 * and proposes their writes as one batch. The runner is active from {@link #begin} to {@link #drop}, which is one <em>reign</em>.
 *
 * <pre>
 *   inbox ─► run ─┬─ ends ────────────────► {@link OperationFinisher} ─► {@link BatchQueue}
 *              ▲  ├─ needs a row from disk ─► {@link ParkedOperations} ─┐ after too many loads: a worker ({@link DetachedRuns})
 *              │  ├─ meets a locked unit ───► {@link LockTable} ────────┤
 *              │  ├─ blocks on a key ───────► {@link Waiters} ──────────┤
 *              │  └─ must run alone ────────► {@link ExclusiveRun}      │
 *              └────────────────────────────────────────────────────────┘
 * </pre>
 *
 * R1 to R10 are the rules of the region in docs/internals/internals.md.
 */
public final class OperationRunner implements MergeIntake {
  /** Multiples of the wait for a leader. A large entry may take long to commit. */
  private static final int TIMESTAMP_WAITS = 2;
  private static final int COMMIT_WAITS = 6;
  /** A turn ends with the operation that brings it to so many rows: some milliseconds. */
  private static final int ROWS_PER_TURN = 4096;

  private final Loop loop;
  private final RegionBounds bounds;
  private final RegionConfig config;
  private final RegionTimings timings;
  private final Runnable flush;
  private final Runnable lost;
  private final KeyTable table;
  private final AbsentVersions absent;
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
  private final ProvisionalParts jointParts;
  private final AppliedReads appliedReads;
  private final HistoricalReads past;
  private final RegionTraffic traffic;
  private final Waiters waiters;
  private final Turns turns;
  private final ReplicationWaiters replicationWaiters;
  private final RegionJournal journal;
  private final Inbox inbox;
  private final Deduplicator once;
  private final OperationFinisher finisher;

  private RaftGroup group;
  private boolean active;
  private boolean turning;
  /** No operation runs, because the leadership or the range is about to change. */
  private boolean fenced;
  /** Rises with each {@link #begin}, so that a worker's result of an earlier reign is recognized. */
  private long reign;
  private long clockMillis;
  /** What direct reads know of the region; null: nothing yet. */
  private SharedRows.Region shown;
  private long turnBeganAtRows;
  private long stalls;

  /**
   * @param flush schedules a turn
   * @param lost  is called when a proposal finds that the replica does not lead; it must call {@link #drop}
   */
  OperationRunner(RegionExecutor.Parts parts, RegionBounds bounds, RegionConfig config, Runnable flush, Runnable lost) {
    this.loop = parts.loop();
    this.bounds = bounds;
    this.config = config;
    this.timings = parts.timings();
    this.flush = flush;
    this.lost = lost;
    this.outcomes = parts.outcomes();
    this.reads = new ReadConfirmation(outcomes);
    this.table = new KeyTable(parts.cache(), parts.handovers().seed(parts.random()), unapplied);
    this.absent = new AbsentVersions(parts.cache(), parts.random());
    this.lookAhead = new LookAhead(table);
    this.memory = new WorkMemory(parts.work());
    this.waiters = new Waiters(outcomes, loop, flush);
    this.turns = new Turns(loop, this::wake, waiters::runAgain);
    this.preload = new RegionPreload(parts, bounds, table, config.versionCacheBytesMax(), this::openRows);
    this.followerCache = new FollowerCache(loop, table, preload);
    this.tx = new RegionTx(
        new RegionTx.Layers(bounds, table, index, unapplied, parts.engine(), absent, preload::missed),
        config, memory, parts.version(), parts.clocks(), parts.random(), parts.holds(), turns, this::isNew,
        waiters::isAwaited);
    this.detached = new DetachedRuns(parts, bounds, index);
    this.jointParts = new ProvisionalParts(loop, this);
    tx.locks().count(jointParts);
    this.batches = new BatchQueue(parts, bounds, config, reads, unapplied, index, flush, this::noteProposed,
        tx.state()::noticeFor, jointParts);
    this.afterCommit = new AfterCommitQueue(loop, batches, outcomes, this::flushIfFenced);
    this.once = new Deduplicator(batches, outcomes);
    this.parking = new ParkedOperations(tx, loop, parts.coldReader(), config.loadRoundsMax(), outcomes, flush);
    this.lockWaiters = new LockWaiters(loop, tx, parking);
    this.traffic = new RegionTraffic(parts.random());
    this.replicationWaiters = new ReplicationWaiters(outcomes, flush);
    this.journal = new RegionJournal(parts.engine(), bounds, tx, index, unapplied, batches);
    this.inbox = new Inbox(loop, new DeferredOperations(this::unitsAreReadable), parking, outcomes);
    this.finisher = new OperationFinisher(parts, new EntryLimit(config.entryBytesMax()), memory, tx, batches,
        new OperationFinisher.Listeners(once, afterCommit, traffic, journal, waiters, parking));
    this.exclusive = new ExclusiveRun(this, finisher, parking, tx, detached);
    this.joint = new JointIntake(this, finisher, tx, batches, parts.timestamps());
    this.appliedReads = new AppliedReads(loop, detached, outcomes);
    this.past = new HistoricalReads(tx, batches, appliedReads);
  }

  void bind(RaftGroup raft) {
    group = raft;
    batches.bind(raft);
    reads.bind(raft);
    finisher.bind(raft);
    exclusive.bind(raft);
    joint.bind(raft);
    jointParts.bind(raft);
    appliedReads.bind(raft);
    replicationWaiters.bind(raft);
  }

  /** Call it before the first turn, and when a snapshot has replaced the replica's state. */
  void remember(RequestMemory memory) {
    once.remember(memory);
  }

  AppliedReads appliedReads() { return appliedReads; }

  BatchQueue batches() { return batches; }

  ProvisionalParts jointParts() { return jointParts; }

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

  void trim() {
    table.trim();
    absent.trim();
  }

  long cachedBytes() { return table.sizeBytes(); }

  // ---- a reign

  /**
   * Begins a reign, once the leader has applied all entries of earlier leaders (R4).
   *
   * @param freshTs greater than every timestamp given out before
   * @param ended   the records of ended transactions that the engine has
   */
  void begin(AppliedState state, long freshTs, EndedTransactions ended) {
    table.shared().inherited(loop.nanoTime());
    batches.raiseMaxTs(Math.max(freshTs, state.commitTs));
    batches.early().drop();
    tx.duties().deletes().forget(batches.maxTs());
    absent.clear();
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

  /** Restores the locks of prepared transactions. Call it between {@link #begin} and the first turn. */
  void restore(List<LockTable.Found> found, long term) {
    tx.locks().restore(found, term, loop.nanoTime(), ExpiryTime.of(loop).after(clockMillis));
  }

  /** Ends the reign. Fails all operations, and forgets all writes that are not known to be committed (R3). */
  void drop(RegionFailure elsewhere) {
    table.shared().close();
    active = false;
    fenced = false;
    joint.drop(elsewhere);
    jointParts.drop();
    waiters.sendBack((_, _) -> true);
    turns.endAll();
    replicationWaiters.refuse(all -> true, elsewhere);
    for (ParkedOperation waiting : tx.locks().drop()) parking.refuse(waiting.operation, elsewhere);
    batches.drop(new RegionFailure.Unknown("leadership was lost before the write was known to be committed"),
        elsewhere);
    once.drop();
    reads.drop(elsewhere);
    exclusive.drop(elsewhere);
    inbox.resumeDeferred();
    forgetRows();
    absent.clear();
    refuseAll(elsewhere);
  }

  @Override
  public void fence(boolean closed) {
    if (closed) table.shared().close();
    fenced = closed;
  }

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
    absent.clear();
    batches.early().drop();
    journal.stop();
    tx.locks().endEra();
    tx.duties().deletes().forget(batches.maxTs());
  }

  // ---- intake

  void submit(RegionOperation operation) {
    inbox.add(operation);
  }

  @Override
  public void flush() { flush.run(); }

  private void flushIfFenced() { if (fenced) flush(); }

  /** True if an operation waits for anything but the commit of its batch. */
  boolean hasWork() {
    return !inbox.isEmpty() || !parking.isEmpty() || batches.blocked()
        || tx.locks().anybodyWaits()
        || waiters.hasWork() || replicationWaiters.hasWork();
  }

  /** Whether an operation waits for its turn, or a batch for its commit. */
  public boolean hasWaitingWork() {
    return hasWork() || !quiet();
  }

  /** True while a transaction has locks here. The region must not sleep then, or the locks of a dead coordinator would never expire. */
  boolean isHeld() {
    return !tx.locks().isIdle() || tx.locks().hasSqlRows() || jointParts.isOverdue();
  }

  boolean refusesHandovers() { return once.refusesHandovers(); }

  boolean remembersManyRequests() { return once.hasMany(); }

  /** Replicas forget old request ids when they apply a write. An idle region proposes an empty write for that. */
  void forgetOldRequests() {
    if (!once.hasManyOld(loop.wallMillis()) || !settled() || stalled() || exclusive.busy()) return;
    beginRun();
    batches.open().tellsTime = true;
    endRun();
  }

  /** True between the vote for a joint commit and its writes. */
  boolean hasVoted() { return joint.isPrepared(); }

  /** The region has forgotten its last part of a joint commit. A split, a transfer or an operation may have waited for that. */
  void partsEnded() {
    List<ParkedOperation> woken = tx.locks().unwrittenRecordsEnded();
    woken.forEach(parking::wake);
    if (!woken.isEmpty() || tx.locks().isClosedToTransactions()) flush();
  }

  /** The records of the transactions whose coordinators have been silent for longer than this. */
  public List<byte[]> silentTransactions(long nanosMax) {
    long now = loop.nanoTime();
    List<byte[]> records = tx.locks().silentSince(now - nanosMax, now);
    return jointParts.isEmpty()
        ? records
        : Stream.concat(records.stream(), jointParts.olderThan(nanosMax).stream()).toList();
  }

  /** Refuses the operations that have waited too long for a lock; see {@link LockWaiters#refuse}. */
  void refuseHeld(long leaderWaitNanos) {
    lockWaiters.refuse(leaderWaitNanos);
  }

  long waitedNanos() { return inbox.waitedNanos(loop.nanoTime()); }

  void refuseAll(RegionFailure why) { inbox.refuseAll(why); }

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

  /** Refuses other clients while a script that has exceeded its time runs alone. Steps of transactions stay, because other regions wait for them. */
  void refuseBusy() {
    String reason = exclusive.letsNobodyWait();
    if (reason == null) return;
    RegionFailure busy = new RegionFailure.Busy(reason);
    inbox.deferred.refusePostponed(parking, busy);
    inbox.refuseQueued(operation -> operation.is(OperationTrait.OF_CLIENT) && !exclusive.isBehind(operation), busy);
  }

  /** True while no operation may run. */
  private boolean stalled() {
    if (joint.isPrepared()) return true;
    // A read must not see an element before the blocked client that gets it has taken it.
    return fenced || exclusive.busy() && !exclusive.isRunning() || (isFull() || batches.blocked()) && waiters.hasWork();
  }

  /** True while the engine is too far behind the proposed batches (R10). */
  private boolean isFull() {
    return batches.unappliedBytes() > config.unappliedBytesMax();
  }

  /** True while only the reads of clients may run. All other operations are deferred. */
  private boolean readsOnly() {
    return exclusive.isRunning() || isFull() || batches.blocked();
  }

  /** A batch that waits to be proposed stops no transaction's read: a read of its rows waits for its commit (R2). */
  private boolean unitsAreReadable() {
    return !exclusive.isRunning() && !isFull();
  }

  // ---- a turn

  void turn() { asTurn(this::runTurn); }

  /** See {@link JointRegion#prepare}. */
  JointRegion.Vote prepareJointly(RegionOperation check, boolean isReplicated) {
    return turning || stalled() || readsOnly() || waiters.hasWork() ? null : joint.prepare(check, isReplicated);
  }

  /** See {@link JointRegion#commit}. */
  void commitJointly(RegionOperation writes, long commitTs, JointAppend append) {
    asTurn(() -> joint.commit(writes, commitTs, append));
  }

  /** See {@link JointRegion#propose}. */
  void proposeJointly(RegionOperation writes, long commitTs, JointPart part) {
    asTurn(() -> joint.propose(writes, commitTs, part));
  }

  private void asTurn(Runnable work) {
    turning = true;
    try {
      work.run();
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

  /** Lets other loops read the rows directly, unless reads must wait. Call it at the end of a task. */
  void openRows() {
    if (!active || turning || fenced || exclusive.busy() || waiters.hasWork() || tx.locks().isAboutToBeCleared()
        || tx.state().settingsAreUncommitted() || batches.early().isKept())
      return;
    if (shown == null || shown.range() != bounds.range() || shown.settings() != tx.state().agreed()
        || shown.usage() != tx.tally().usage())
      shown = new SharedRows.Region(bounds.range(), tx.state().agreed(), tx.tally().usage(), traffic,
          group::leaseHolds);
    table.shared().open(shown, joint.isPrepared(), !waiters.isEmpty(), tx.lastUniqueId());
  }

  /** The counters, if all counted writes are committed and no transaction is about to change them; otherwise null. Call it between tasks. */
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
    boolean more = !inbox.queue.isEmpty() || !parking.isEmpty() || hasWokenWaiters();
    if (more && !stalled()) flush();
  }

  /** If true, the loop should serve its sockets before the next turn. */
  boolean turnWasLong() {
    return tx.meter().rows() - turnBeganAtRows >= ROWS_PER_TURN;
  }

  private boolean hasWokenWaiters() {
    return !readsOnly() && (waiters.hasWork() || replicationWaiters.hasWork());
  }

  private void runInbox() {
    long startedNanos = loop.nanoTime();
    long queuedNanos = inbox.waitedNanos(startedNanos);
    inbox.turnBegins(startedNanos);
    beginRun(startedNanos);
    if (!readsOnly()) inbox.resumeDeferred();
    turnBeganAtRows = tx.meter().rows();
    lookAhead.beginTurn();
    int ran = 0;
    for (; ran < config.runOperationsMax() && active && !turnWasLong() && !stalled(); ran++) {
      if (!runNext()) break;
      if (batches.full() || tx.run().cutAfter() || tx.run().hasFixedVersions() && !nextOnlyPrepares()) {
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

  /**
   * True if the next operation is a prewrite that may share a batch with fixed versions, since it overwrites no row. Its transaction may commit at the
   * batch's timestamp, so the batch must not have written its units. A backdated write counts too: the successor of that commit accepts the batch's timestamp.
   */
  private boolean nextOnlyPrepares() {
    if (inbox.queue.isEmpty() || !parking.isEmpty() || hasWokenWaiters()) return false;
    List<byte[]> units = inbox.queue.element().unitsToPrepare();
    if (units == null) return false;
    for (byte[] unit : units) if (tx.rows().isWrittenInOpenBatch(unit)) return false;
    return true;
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

  private void noteProposed(Batch batch) {
    if (tx.duties().keepsHistory()) tx.duties().deletes().note(batch);
    else tx.duties().deletes().forget(batch.commitTs);
    tx.state().proposed(batch);
  }

  private void closeDrafts() { tx.rows().closeDrafts(); }

  /** Ends the open batch and proposes it, unless an earlier batch still waits for that. */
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

  /** Runs or defers one operation: a woken client, else a parked operation, else a new one. Returns false if there is none. */
  private boolean runNext() {
    if (!readsOnly() && waiters.hasWork() && serveBlockedClient()) return true;
    if (!waiters.hasWork()) turns.linesServed();
    if (!readsOnly() && replicationWaiters.hasWork()) {
      attempt(replicationWaiters.next(), null);
      return true;
    }
    return runParked() || runQueued();
  }

  private boolean serveBlockedClient() {
    RegionOperation woken = waiters.next(tx.rows()::mayExist, turns::isTaken);
    if (woken == null) return false;
    byte[] key = waiters.servedKey();
    // While the command waits for the disk or a lock, no other command may take its element.
    if (!attempt(woken, null) && tx.rows().mayHave(key) && !exclusive.busy()) turns.keepFor(woken, tx.rows().row(key));
    waiters.passes();
    return true;
  }

  private boolean runParked() {
    ParkedOperation parked = parking.poll();
    if (parked == null) return false;
    if (readsOnly() && inbox.deferred.takes(parked)) return true;
    if (attempt(parked.operation, parked)) {
      turns.ended(parked.operation);
      parking.resume(parked.operation);
    }
    return true;
  }

  private boolean runQueued() {
    lookAhead.before(inbox.queue);
    for (RegionOperation operation = inbox.queue.poll(); operation != null; operation = inbox.queue.poll()) {
      if (parking.waitsInLane(operation)) return true;
      if (readsOnly() && inbox.deferred.takes(operation)) continue;
      attempt(operation, null);
      return true;
    }
    return false;
  }

  /**
   * Runs the operation once. Returns false if it waits and will run again; later operations of its lane then wait too.
   *
   * @param parked the state of its earlier attempts; null: this is the first
   */
  private boolean attempt(RegionOperation operation, ParkedOperation parked) {
    if (operation.context().wouldOvertake()) {
      outcomes.failed(operation, new RegionFailure.NotLeader(0));
      return true;
    }
    beginOperation(operation, parked);
    try {
      if (isAnsweredWithoutRun(operation)) return true;
      if (operation.mode() == RegionOperation.Mode.EXCLUSIVE) {
        // With prepared transactions, the operation first waits for them and comes here again.
        if (tx.locks().isEmpty()) tx.locks().turns().pass(KeyRange.ALL);
        runAlone(parkedOf(operation, parked));
        return false;
      }
      memory.run(operation, tx);
      if (tx.sawExpiry() && exclusive.isRunning()) {
        undoAndHoldLane(operation);
        inbox.deferred.postpone(parkedOf(operation, parked));
        return false;
      }
      if (endsWithoutCommit(operation)) return true;
    } catch (NotInMemory _) {
      awaitRows(parkedOf(operation, parked));
      return false;
    } catch (UnitLocked _) {
      undoAndHoldLane(operation);
      tx.locks().await(parkedOf(operation, parked), loop.nanoTime());
      return false;
    } catch (RuntimeException thrown) {
      refuse(operation, thrown);
      return true;
    }
    if (finisher.finish(operation)) return true;
    runFirstInNextBatch(parkedOf(operation, parked));
    return false;
  }

  private void runFirstInNextBatch(ParkedOperation parked) {
    undoAndHoldLane(parked.operation);
    batches.endEarly();
    parking.wakeFirst(parked);
  }

  private void beginOperation(RegionOperation operation, ParkedOperation parked) {
    table.evictIfGrown();
    boolean ofClient = operation.is(OperationTrait.OF_CLIENT);
    if (!ofClient || batches.early().isKept()) batches.early().beforeRun(operation.timestampNeed(), batches.open());
    tx.beginOperation(ofClient);
    tx.locks().turns().runs(operation, parked == null ? 0 : parked.turnsUntilNanos);
    if (ofClient) tx.countGets(operation.mode() != RegionOperation.Mode.READ);
  }

  /** True for a request whose outcome the region remembers, and for a read of the past. */
  private boolean isAnsweredWithoutRun(RegionOperation operation) {
    RequestId request = operation.context().request();
    if (request != null && request.again()) waiters.sentAgain(request);
    if (request != null && once.isKnown(request, operation)) return true;
    if (operation.asOf() == 0) return false;
    past.read(operation);
    return true;
  }

  private static ParkedOperation parkedOf(RegionOperation operation, ParkedOperation earlier) {
    return earlier == null ? new ParkedOperation(operation) : earlier;
  }

  private void undoAndHoldLane(RegionOperation operation) {
    tx.rollbackOperation();
    parking.hold(operation);
  }

  private void awaitRows(ParkedOperation parked) {
    // A step of a transaction stays on the loop: to run alone, it would wait for the end of its own transaction.
    if (tx.locks().acts()) parked.rounds = 0;
    tx.rollbackOperation();
    if (parking.park(parked)) return;
    if (parked.operation.mode() != RegionOperation.Mode.READ) {
      runAlone(parked);
      return;
    }
    try {
      readOnWorker(parked);
    } catch (RuntimeException damage) {
      // No worker will report. The replica fails, and the end of its leadership refuses what is parked.
      parking.wakeFirst(parked);
      throw damage;
    }
  }

  private void refuse(RegionOperation operation, RuntimeException thrown) {
    // The failure must not name settings that the operation itself has written.
    tx.rollbackOperation();
    switch (thrown) {
      case KeyOutsideRegion _ -> outcomes.failed(operation, withoutUncommitted(bounds.elsewhere(tx.state().agreed())));
      case SharedSettings.Differ differ ->
        outcomes.failed(operation, withoutUncommitted(new RegionFailure.OtherSettings(differ.there())));
      case WorkMemory.Lacking lacking -> outcomes.failed(operation, lacking.failure());
      case EngineFailure damage -> {
        // The replica fails after this turn. The operation may succeed at the next leader.
        OutcomeNotifier.throwLater(loop, damage);
        outcomes.failed(operation, new RegionFailure.NotLeader(0));
      }
      default -> outcomes.failed(operation, OperationFinisher.reportDefect(operation, thrown));
    }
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

  private boolean isNew(Participant.Request request) { return once.isNew(request); }

  /** After a split, sends the waiting clients back whose keys are in another region. */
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

  // ---- operations that leave the loop

  private void readOnWorker(ParkedOperation parked) {
    long startReign = reign;
    boolean besideExclusive = exclusive.isRunning();
    tx.run().needEngine();
    detached.read(parked, tx, new DetachedRuns.Read() {
      @Override
      public void done(Batch seen, List<Runnable> following, boolean sawExpiry, RegionFailure failure) {
        if (refuseIfReignEnded(startReign, parked)) return;
        if (besideExclusive && sawExpiry) {
          inbox.deferred.postpone(parked);
          flush();
        } else {
          finishRead(parked.operation, following, seen, failure);
        }
      }

      @Override
      public void held(byte[] unit) {
        if (refuseIfReignEnded(startReign, parked)) return;
        if (!tx.locks().await(parked, unit, loop.nanoTime())) parking.wake(parked);
        flush();
      }
    });
  }

  private boolean refuseIfReignEnded(long startReign, ParkedOperation parked) {
    if (active && startReign == reign) return false;
    parking.refuse(parked.operation, new RegionFailure.NotLeader(group.leaderStore()));
    return true;
  }

  /** @param seen the youngest batch that was uncommitted when the read left the loop */
  private void finishRead(RegionOperation operation, List<Runnable> following, Batch seen, RegionFailure failure) {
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
   * Makes the operation the {@link ExclusiveRun}. It first waits for all prepared transactions, which could not commit beside it. An ordinary write also
   * waits for pessimistic locks and closed regions; an exclusive operation, such as FLUSHALL, does not.
   */
  private void runAlone(ParkedOperation parked) {
    parking.hold(parked.operation);
    if (parked.operation.mode() == RegionOperation.Mode.WRITE && lockWaiters.awaitsLock(parked)) return;
    if (!tx.locks().isEmpty()) {
      tx.locks().awaitEmpty(parked, loop.nanoTime());
      return;
    }
    lockWaiters.reopen();
    exclusive.stand(parked);
  }

  /** The operation has ended, so the next one of its lane may run. */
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
    // The next term makes rows of the remembered parts, without a new timestamp.
    if (!active || !quiet() || !jointParts.isEmpty()) return;
    preload.leaveRows(successors, unapplied.isEmpty() ? appliedTs : unapplied.youngest().commitTs);
  }

  void takeRows(long appliedTs) {
    if (active) preload.takeRows(appliedTs);
  }

  /** Empties the cache. Call it only when the engine has all rows, or when the pending rows are void. */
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

  // ---- events of the Raft group

  void committed(long commitIndex) {
    batches.committed(jointParts.committedUpTo(commitIndex), table.shared());
    jointParts.committed(commitIndex);
    if (!tx.run().hasScannedLately()) index.releaseCommitted(table::released);
  }

  /** The replica has applied these request ids, and may have forgotten older ones. */
  void requestsApplied(RequestWindow.Entry entry) {
    if (once.applied(entry) && !waiters.isEmpty()) waiters.sendBack((_, operation) -> hasForgottenId(operation));
  }

  /** The region could not tell whether such a request is a repetition, so the sender must use a new id. */
  private boolean hasForgottenId(RegionOperation operation) {
    RequestId request = operation.context().request();
    return request != null && once.isForgotten(request);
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
        && !jointParts.hasUndecided() && afterCommit.isEmpty();
  }

  /** True when nothing waits for its commit or for the delivery of its announcements, and nothing is about to be written. */
  boolean quiet() {
    return batches.youngestUncommitted() == null && !exclusive.busy() && !joint.isPrepared() && afterCommit.isEmpty();
  }

  public RegionStats stats() {
    return new RegionStats(table.count(), table.sizeBytes(), table.evictions(), batches.unappliedBytes(),
        inbox.count(), stalls);
  }
}
