package io.vertikv.txn.region.execute;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.ready.RoleName;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.group.ApplyTarget;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.Postponement;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.WriteBehind.Urgency;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.store.region.Region;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.CountedReplica;
import io.vertikv.txn.region.JointPart;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.RegionWatcher;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.apply.LoadedRegion;
import io.vertikv.txn.region.apply.RegionChange;
import io.vertikv.txn.region.apply.RegionMachine;
import io.vertikv.txn.region.apply.RowObservers;
import io.vertikv.txn.region.cache.CacheBudget;
import io.vertikv.txn.region.cache.RowHandovers;
import io.vertikv.txn.region.execute.tx.DetachedTx;
import io.vertikv.txn.region.execute.tx.OpenRun;
import io.vertikv.txn.region.execute.tx.WorkBudget;
import io.vertikv.txn.region.lock.LockTable;
import io.vertikv.txn.region.once.RequestMemory;
import io.vertikv.txn.split.KeyCounting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A region's leader: a single-threaded machine on an event loop. Everything that waits in the inbox is run in one go against
 * the pending layer, and what all of it wrote becomes one batch: one Raft entry, one commit timestamp, one engine write. The
 * next run does not wait for the last one's commit; only replies do, at the gate of the youngest batch that they touched.
 *
 * <pre>
 *   submit → inbox → run ─┬─ reads only committed state ─► lease, or one round to the voters ─► completed
 *                         └─ touches a pending batch ────► gated ─► batch committed ──────────► completed
 *   run's writes → batch → timestamp → propose → committed → apply thread → clean
 * </pre>
 *
 * The rules that hold it together (docs/internals/internals.md, "Rules of the region"):
 * <ul>
 * <li>R1: batches are proposed in the order of their runs, and their timestamps rise.
 * <li>R2: {@link OpenRun} notes the youngest uncommitted batch that an operation read or wrote; it completes with it.
 * <li>R3: when leadership is lost, the pending layer is dropped as a whole. What was not proposed gets
 * {@link RegionFailure.NotLeader}, as do reads; what was gets {@link RegionFailure.Unknown}.
 * <li>R4: a new leader serves only after its opening entry is applied and max_ts is raised to a fresh timestamp.
 * <li>R6: an operation that meets what a transaction over several regions holds waits until that has ended ({@link LockTable}).
 * <li>R8: exclusive operations, and writing ones that had to leave the loop, stop the intake, wait until everything
 * before them is applied, and hold back what follows until their effects are there ({@link ExclusiveRun}). Only clients who read go on, and
 * see what was before. A transfer of leadership stops the intake as well ({@link TransferFence}).
 * <li>R9: what was read is only told when it is proven that this replica still led afterwards ({@link ReadConfirmation}).
 * <li>R10: unapplied bytes are bounded: above the bound only clients who read go on, and the sockets of the others feel it.
 * </ul>
 *
 * This class takes operations, ticks and the group's events, and passes them to its parts in the right order: {@link LeaderRole},
 * {@link AppliedReplica}, {@link Reconfiguration} and {@link OperationRunner}, which runs the inbox; batches live in {@link BatchQueue}.
 * What is not in memory: the operation is parked ({@link ParkedOperations}), its keys are read by workers, and it is
 * run again from the start; after too many rounds, or when a scan is what misses or goes on for long, it runs on a worker over a snapshot
 * ({@link DetachedTx}).
 */
public final class RegionExecutor implements RegionMachine, RegionGateway, JointRegion, GroupClock.Ticked {
  private static final Logger LOG = LoggerFactory.getLogger(RegionExecutor.class);

  private final Loop loop;
  private final RegionConfig config;
  private final Engine engine;
  private final RegionBounds bounds;
  private final OperationRunner runner;
  private final RoundMember round;
  private final AppliedReads appliedReads;
  private final AppliedReplica replica;
  private final LeaderRole role;
  private final Reconfiguration reconfiguration;
  private final ReplicaMerges merges;
  private RegionWatcher watcher = RegionWatcher.NONE;
  private Runnable onChange = () -> {};
  private RaftGroup group;
  private SettledWatch settledWatch;
  private boolean drainScheduled;
  private long directReadsSeen;
  private long cachedBytes;
  /** Null while no barrier waits for the engine. */
  private List<Runnable> afterApply;

  /**
   * What an executor is made of.
   *
   * @param version to be asked before anything is written that older programs do not know
   */
  public record Parts(Region region, Loop loop, Engine engine, TimestampSource timestamps, Executor workers,
      Executor splitWorkers, ColdReader coldReader, Rounds rounds, Executor commandWorkers,
      Executor scriptWorkers, RegionTimings timings, RandomGenerator random, CacheBudget cache, RowHandovers handovers,
      WorkBudget work,
      HistoryHolds holds,
      ClusterVersion version, MonotonicClocks clocks, CommittedChanges changes, RowObservers observers,
      ChangeFormat format,
      Optional<KeyCounting> counting) {
    OutcomeNotifier outcomes() { return new OutcomeNotifier(loop); }
  }

  /**
   * Reads the replica's applied state: blocks.
   *
   * @param records has that state, as the engine does
   * @param applies hands entries to the apply thread with their target: this object, or what it is watched by
   */
  public RegionExecutor(Parts parts, RegionConfig config, EngineReader records,
      BiConsumer<ApplyTarget, List<LogEntry>> applies) {
    this.loop = parts.loop();
    this.config = config;
    this.engine = parts.engine();
    this.bounds = new RegionBounds(parts.region());
    this.runner = new OperationRunner(parts, bounds, config, this::scheduleTurn, this::loseLeadership);
    this.round = new RoundMember(parts.rounds(), this::scheduleTurn);
    this.appliedReads = runner.appliedReads();
    this.replica = new AppliedReplica(parts, config, bounds, appliedReads, applies, this);
    this.role = new LeaderRole(parts, runner, replica, this::activate);
    this.reconfiguration = new Reconfiguration(parts, config, bounds, runner, role, replica, this::loseLeadership);
    this.merges = reconfiguration.merges();
    take(LoadedRegion.read(records, parts.region(), config.requests()));
  }

  private void take(LoadedRegion memory) {
    replica.take(memory);
    merges.take(memory);
    RequestMemory requests = new RequestMemory(memory.loops());
    runner.remember(requests);
    reconfiguration.inherit(requests);
  }

  public void bind(RaftGroup raft) {
    group = raft;
    bounds.bind(raft);
    raft.writeBehind(this::urgency);
    runner.bind(raft);
    settledWatch = new SettledWatch(runner, raft);
    reconfiguration.bind(raft);
  }

  /** Before the group starts. */
  public void watch(RegionWatcher told) {
    watcher = told;
    role.watch(told);
  }

  /** Before the group starts. The task runs on the loop whenever entries are applied, the cached rows change, or the role changes. */
  public void onChange(Runnable task) {
    onChange = task;
  }

  public AppliedReplica applied() { return replica; }

  public Reconfiguration reconfiguration() { return reconfiguration; }

  public ReplicaMerges merges() { return merges; }

  public SettledWatch settledWatch() { return settledWatch; }

  /** A view of the counters, which is to be replaced whenever the replica begins to serve. On the loop. */
  public CountedReplica newCounters() {
    return new ReplicaCounters(this, group, engine);
  }

  /**
   * A view of the change logs, which is to be replaced whenever the replica begins to serve. On the loop.
   *
   * @param committed gets the timestamp of the region's last write, and then that of each batch that this leader commits
   */
  public LeaderLogs newLogs(LongConsumer committed) {
    runner.batches().onCommit(committed);
    committed.accept(replica.appliedTs());
    return new ChangeResolver(this, group, loop);
  }

  /** Null unless this replica serves. On the loop. */
  public EngineBarrier newBarrier(EngineBarrier.Prepared prepared, Runnable progressed) {
    return serving() ? new EngineBarrier(this, group, loop, prepared, progressed) : null;
  }

  void afterNextApply(Runnable task) {
    if (afterApply == null) afterApply = new ArrayList<>();
    afterApply.add(task);
  }

  public AppliedReads reads() { return appliedReads; }

  /** On the loop. */
  public OperationRunner runner() { return runner; }

  /** What was applied last of its range and epoch; any thread. */
  public Region region() { return bounds.region(); }

  /** Where the region is, as far as this replica knows; on the loop. */
  public RegionRoute route() {
    return bounds.route();
  }

  /** True when operations are run: this replica leads and knows everything that was committed before it did. */
  public boolean serving() {
    return role.serving();
  }

  public boolean leading() { return role.leading(); }

  /** Runs the task, once, as soon as operations are run; on the loop. */
  public void whenServing(Runnable task) {
    role.whenServing(task);
  }

  // ---- a planned transfer

  /** Whether this replica serves a region that is in use from many cached rows, which its successor should load first. On the loop. */
  public boolean dependsOnCache() {
    noteDirectReads();
    return role.serving() && !group.isUnused() && runner.hasManyRows();
  }

  /**
   * Loads the region's rows at a follower that is about to be given the leadership; see {@link FollowerCache}. On the loop.
   *
   * @param done runs when no further rows will be loaded
   */
  public void preload(Runnable done) {
    if (role.leading() || appliedReads.isSuspended()) done.run();
    else runner.followerCache().load(done);
  }

  // ---- intake

  /**
   * On the region's loop; {@link #flush} lets it run. A replica that does not lead refuses it as soon as it knows who does;
   * otherwise it waits for a leader that serves, but not for long.
   */
  @Override
  public void submit(RegionOperation operation) {
    round.submitted(operation);
    runner.submit(operation);
  }

  /** Runs what was submitted, once everything else that this turn of the loop brings has been submitted too, or with the next of the {@link Rounds}. */
  @Override
  public void flush() {
    if (!drainScheduled && !(role.serving() && round.waitsForRound())) scheduleTurn();
  }

  private void scheduleTurn() {
    if (drainScheduled) return;
    drainScheduled = true;
    if (runner.turnWasLong()) loop.executeAfterIo(this::drain);
    else loop.execute(this::drain);
  }

  private void drain() {
    drainScheduled = false;
    if (role.serving()) {
      runner.turn();
      reconfiguration.advance();
      runner.openRows();
    } else if (merges.successor().isPresent()) {
      runner.refuseAll(merges.successor().get());
    } else if (group.isRetired()) {
      runner.refuseAll(new RegionFailure.NotLeader(0));
    } else if (!role.leading() && group.leader() != 0) {
      runner.refuseAll(new RegionFailure.NotLeader(group.leaderStore()));
    }
    round.ran(group.membership().voters().size() > 1, runner.batches().youngestUncommitted() != null);
    if (runner.hasWork() || role.serving() && runner.isHeld()) group.stir();
    noteCache();
  }

  /** A read of rows that are in memory changes nothing, and must not cause background work: random reads reach all regions. */
  private void noteCache() {
    if (runner.cachedBytes() == cachedBytes) return;
    cachedBytes = runner.cachedBytes();
    onChange.run();
  }

  // ---- joint commits

  @Override
  public Vote prepare(RegionOperation check, LongSupplier bytes, boolean isReplicated) {
    // Commits that follow each other would keep the inbox waiting.
    if (role.serving() && runner.hasWork()) drain();
    boolean steady = role.serving() && !reconfiguration.isClosing();
    boolean fits = bytes.getAsLong() <= config.batchBytesMax();
    Vote vote = steady && fits ? runner.prepareJointly(check, isReplicated) : null;
    if (vote == null || bytes.getAsLong() <= config.batchBytesMax()) return vote;
    abort();
    return null;
  }

  @Override
  public void commit(RegionOperation writes, long commitTs, JointAppend append) {
    runner.commitJointly(writes, commitTs, append);
    reopen();
  }

  @Override
  public void propose(RegionOperation writes, long commitTs, JointPart part) {
    runner.proposeJointly(writes, commitTs, part);
    reopen();
  }

  @Override
  public void confirm(JointPart part) {
    if (!runner.jointParts().confirm(part)) return;
    committed(group.commitIndex());
    group.pump();
    reopen();
  }

  @Override
  public void doubt(JointPart part) { runner.jointParts().doubt(part); }

  @Override
  public void hurryParts() { runner.jointParts().scheduleIfHurried(); }

  @Override
  public void abort() {
    runner.abortJointly();
    reopen();
  }

  private void reopen() {
    runner.openRows();
    if (runner.hasWork() || reconfiguration.busy()) scheduleTurn();
  }

  // ---- what the group tells

  @Override
  public void committed(long commitIndex) {
    runner.committed(commitIndex);
    reconfiguration.committed(commitIndex);
    if (runner.batches().youngestUncommitted() == null) round.committed(runner.batches().lastCommitNanos());
  }

  @Override
  public void apply(List<LogEntry> entries) { replica.apply(entries); }

  private Urgency urgency() {
    if (group.appliedIndex() < replica.neededIndex() || runner.needsEngine() || reconfiguration.isSplitting())
      return Urgency.NOW;
    return appliedReads.hasRunLately() || (role.serving() && runner.needsEngineSoon()) ? Urgency.SOON : Urgency.NONE;
  }

  @Override
  public void apply(List<LogEntry> entries, EngineBatch to) { replica.applier().apply(entries, to); }

  @Override
  public Postponement applyOrPostpone(List<LogEntry> entries, EngineBatch to) {
    return replica.applier().applyOrPostpone(entries, to);
  }

  @Override
  public void applied(List<LogEntry> entries) {
    if (entries.isEmpty()) {
      replica.garbage().collected();
      if (replica.applier().hasDueGarbage()) replica.collectGarbage();
      return;
    }
    long appliedIndex = entries.getLast().index();
    runner.followerCache().applied(entries, replica.applier().takeDerivedWrites(appliedIndex));
    onChange.run();
    group.applied(appliedIndex);
    replica.applier().takeRequests(appliedIndex, runner::requestsApplied);
    watcher.refusesHandovers(runner.refusesHandovers());
    runner.applied(appliedIndex);
    replica.applier().takeChanges(appliedIndex, this::changed);
    for (LogEntry entry : entries) if (entry.kind() == EntryKind.NO_OP) role.opened(entry.term());
    activate();
    reconfiguration.applied(appliedIndex);
    if (!role.leading() && !appliedReads.isSuspended() && group.isSuccessor())
      runner.followerCache().keep(entries.size());
    runner.openRows();
    if (runner.hasWork()) scheduleTurn();
    if (afterApply != null) afterApply.forEach(loop::execute);
    afterApply = null;
  }

  private void changed(RegionChange change) {
    reconfiguration.changed(change);
    watcher.changed();
  }

  @Override
  public void roleChanged(SoftState state) {
    onChange.run();
    boolean leads = state.role() == RoleName.LEADER;
    if (role.leading() && !(leads && state.term() == role.term())) loseLeadership();
    role.become(leads, state.term());
    if (!leads && state.leader() != 0) scheduleTurn();
    watcher.leader(group.addresses().storeOf(state.leader()));
  }

  private void activate() {
    if (!role.leading() || role.serving() || merges.mergeState().isFrozen() || merges.successor().isPresent()) return;
    if (!role.tryBegin(group.term())) return;
    LOG.debug("region leader of term {} serves, applied index {}", group.term(), replica.appliedIndex());
    scheduleTurn();
  }

  /** R3. */
  private void loseLeadership() {
    role.lost();
    runner.drop(reconfiguration.drop());
    appliedReads.leadershipEnded();
    round.settled();
  }

  // ---- a snapshot in place of the state

  /** Before the start, of a replica that holds nothing yet. */
  public void awaitSnapshot() {
    appliedReads.suspend(true);
    group.awaitSnapshot();
  }

  /** This replica takes no part any more, and its group is retired: who waits for something here is told to look elsewhere. */
  public void end() {
    appliedReads.suspend(true);
    runner.followerCache().discard();
    if (role.leading()) loseLeadership();
    else runner.refuseAll(new RegionFailure.NotLeader(0));
    role.become(false, 0);
    watcher.leader(0);
  }

  /**
   * The region's state in the engine is about to be replaced: it is neither read nor written here from now on.
   *
   * @param quiet runs on the loop once nothing from before is under way either
   */
  public void suspend(Runnable quiet) {
    merges.release();
    runner.followerCache().discard();
    replica.suspend(quiet);
  }

  @Override
  public void restored(SnapshotMark snapshot) {
    take(replica.replacementFor(snapshot));
    replica.resume();
    onChange.run();
  }

  // ---- housekeeping

  /** False: everything that happens here begins with the group, or with an operation, and both wake. */
  @Override
  public boolean wantsTicks() {
    return group.wantsTicks() || runner.hasWork() || reconfiguration.wantsTicks() || role.leading() && !role.serving()
        || role.serving() && runner.isHeld();
  }

  /** A few times per heartbeat interval, for as long as it {@link #wantsTicks}. */
  @Override
  public void tick() {
    noteDirectReads();
    if (merges.mergeState().isFrozen()) group.keepActive();
    group.tick();
    if (role.serving()) {
      reconfiguration.advance();
      runner.refuseHeld(config.leaderWaitNanos());
      runner.refuseBusy();
      runner.refuseStuck();
      if (merges.isMerging() && runner.waitedNanos() >= config.leaderWaitNanos())
        runner.refuseAll(new RegionFailure.Unavailable("the region is being merged"));
      if (runner.hasWork()) scheduleTurn();
      return;
    }
    activate();
    merges.advance();
    // Nobody leads, or the leader does not know yet what it may answer: nothing has been done for those who wait.
    if (!role.serving() && runner.waitedNanos() >= leaderWaitNanos()) {
      runner.refuseAll(new RegionFailure.Unavailable("no leader serves the region"));
    }
  }

  /** After an election's time, the others may have a leader that this replica does not hear. The router then needs time to find it. */
  private long leaderWaitNanos() {
    return role.leading()
        ? config.leaderWaitNanos()
        : Math.min(config.leaderWaitNanos(), 2 * group.electionTimeoutNanos());
  }

  /** Whether {@link #forgetOldRequests} or {@link AppliedReplica#collectGarbage} has work, now or once time has passed. */
  public boolean hasGarbage() {
    return role.serving() && runner.remembersManyRequests() || replica.applier().hasGarbage(loop.wallMillis());
  }

  /** About once a second: where nobody writes any more, requests that nobody asks for any more are forgotten too. */
  public void forgetOldRequests() {
    if (role.serving()) runner.forgetOldRequests();
  }

  /** About once a second, while memory is tight: a region that nobody uses gives back what it remembers of keys. */
  public void trim() {
    noteDirectReads();
    if (group.isUnused()) runner.trim();
  }

  /** Direct reads run on other loops, and leave only a count. */
  private void noteDirectReads() {
    long directReads = runner.traffic().directReads();
    if (directReads != directReadsSeen) group.used();
    directReadsSeen = directReads;
  }

  /** Rises when reminders are written or moved, except those of transactions' records; negative while the engine lacks some of that. For its loop. */
  public long remindersApplied() {
    long ofWrites = runner.remindersApplied();
    return ofWrites < 0 || group.appliedIndex() < replica.neededIndex() ? -1 : ofWrites + replica.neededIndex();
  }
}
