package io.vertikv.txn.region.execute;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.raft.ready.RoleName;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.ApplyGate;
import io.vertikv.store.group.ApplyTarget;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.RegionTraffic;
import io.vertikv.txn.region.RegionWatcher;
import io.vertikv.txn.region.apply.CheckEntry;
import io.vertikv.txn.region.apply.DueDivision;
import io.vertikv.txn.region.apply.LoadedRegion;
import io.vertikv.txn.region.apply.RegionApplier;
import io.vertikv.txn.region.apply.RegionChange;
import io.vertikv.txn.region.apply.RegionMachine;
import io.vertikv.txn.region.apply.SafePoint;
import io.vertikv.txn.region.cache.CacheBudget;
import io.vertikv.txn.region.cache.RowHandovers;
import io.vertikv.txn.region.cache.SharedRows;
import io.vertikv.txn.region.lock.LockTable;
import io.vertikv.txn.region.merge.Freezer;
import io.vertikv.txn.region.merge.MergeAnswer;
import io.vertikv.txn.region.merge.MergeCounters;
import io.vertikv.txn.region.merge.MergeDecider;
import io.vertikv.txn.region.merge.MergeEntry;
import io.vertikv.txn.region.merge.MergeHost;
import io.vertikv.txn.region.merge.MergeIntake;
import io.vertikv.txn.region.merge.MergeQuestion;
import io.vertikv.txn.region.merge.MergeState;
import io.vertikv.txn.region.merge.MergingReplica;
import io.vertikv.txn.region.once.RequestMemory;
import io.vertikv.txn.region.split.SplitChild;
import io.vertikv.txn.region.split.SplitListener;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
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
 * The rules that hold it together (docs/internals.md, "Rules of the region"):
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
 * This class is the replica's outside: roles, service, housekeeping. {@link OperationRunner} runs the inbox; batches live in
 * {@link BatchQueue}. What is not in memory: the operation is parked ({@link ParkedOperations}), its keys are read by workers, and it is
 * run again from the start; after too many rounds, or when a scan is what misses or goes on for long, it runs on a worker over a snapshot
 * ({@link DetachedTx}).
 *
 * <p><b>A snapshot in place of the state.</b> Whoever restores one (the group's {@code SnapshotPort}) calls {@link #suspend}
 * first, replaces the region's data in the engine once told that nothing here uses it, then calls {@link #reread} on a
 * worker and hands it to {@link #replaced} before it reports success to the group; or {@link #resume} when nothing has changed.
 */
public final class RegionExecutor implements RegionMachine, RegionGateway, JointRegion, GroupClock.Ticked {
  private static final Logger LOG = LoggerFactory.getLogger(RegionExecutor.class);

  private final Parts parts;
  private final Loop loop;
  private final RegionConfig config;
  private final BiConsumer<ApplyTarget, List<LogEntry>> applies;
  private final RegionBounds bounds;
  private final OperationRunner runner;
  private final TransferFence handover;
  private final SplitFence splitting;
  private final AppliedReads appliedReads;
  private final LeaderActivation activation;
  private final VersionCollector garbage;
  private final ReminderGathering gathering;
  private final Merging merging = new Merging();
  private final List<Runnable> awaitingService = new ArrayList<>();
  /** Of the apply thread; another one after a snapshot, while nothing is being applied. */
  private volatile RegionApplier applier;
  private ApplyTarget machine = this;
  private SplitHandler splitHandler = SplitHandler.NONE;
  private RegionWatcher watcher = RegionWatcher.NONE;
  private LongConsumer beforeCheck = index -> {};
  private RaftGroup group;
  private volatile MergeState mergeState;
  /** The answer to all operations once the region is known to be merged; null before. */
  private volatile RegionFailure successor;
  /**
   * It does not split before. Each child remembers what its parent does of requests; if it could hand that on at once, a thousand would have
   * more than there is memory for.
   */
  private long splitsFromNanos;
  private boolean drainScheduled;
  private boolean leading;
  private boolean serving;
  private long leadingTerm;
  /** At the last tick. */
  private long directReadsSeen;
  /** The last entry that must not be written behind. */
  private long neededIndex;

  /** Read from the engine and not yet taken. */
  private LoadedRegion replacement;

  /**
   * What an executor is made of.
   *
   * @param version to be asked before anything is written that older programs do not know
   */
  public record Parts(Region region, Loop loop, Engine engine, TimestampSource timestamps, Executor workers,
      Executor scriptWorkers, RegionTimings timings, RandomGenerator random, CacheBudget cache, RowHandovers handovers,
      WorkBudget work,
      SafePoint safePoint,
      ClusterVersion version, CommittedChanges changes, ChangeFormat format) {
    OutcomeNotifier outcomes() { return new OutcomeNotifier(loop); }
  }

  /**
   * Reads the replica's applied state: blocks.
   *
   * @param applies hands entries to the apply thread with their target: this object, or what it is watched by
   */
  public RegionExecutor(Parts parts, RegionConfig config, BiConsumer<ApplyTarget, List<LogEntry>> applies) {
    this.parts = parts;
    this.loop = parts.loop();
    this.config = config;
    this.applies = applies;
    this.bounds = new RegionBounds(parts.region());
    this.runner = new OperationRunner(parts, bounds, config, this::flush, this::loseLeadership);
    this.handover = new TransferFence(loop, runner);
    this.splitting = new SplitFence(loop, runner, bounds, () -> applier.partitions(), this::remindersPerEntry);
    this.appliedReads = runner.appliedReads();
    this.activation = new LeaderActivation(parts, () -> leadingTerm, this::activate);
    this.garbage = new VersionCollector(parts, () -> applier, target -> applies.accept(target, List.of()));
    this.gathering = new ReminderGathering(loop, this::remindersToGather, this::gatherReminders);
    take(reread());
  }

  private DueDivision.Portion remindersPerEntry() {
    return parts.version().supports(Feature.WEIGHED_REMINDERS)
        ? new DueDivision.Portion(config.remindersPerEntry(), config.batchBytesMax())
        : DueDivision.Portion.counted(config.remindersPerEntry());
  }

  /** A split that has failed leaves partitions too, but will be tried again. */
  private DueDivision remindersToGather() {
    NavigableSet<Bytes> whole = Collections.emptyNavigableSet();
    boolean due = applier.tracksMerges() && !splitting.busy() && !isMerging() && !applier.partitions().beginAt(whole);
    return due ? new DueDivision(region().epoch().version(), remindersPerEntry(), whole) : null;
  }

  /** Now and then: goes on with moving the reminders of regions that this one has taken over. */
  public void gatherReminders() {
    if (serving) gathering.advance();
  }

  private void take(LoadedRegion memory) {
    applier = new RegionApplier(parts.region().id(), parts.engine(), memory, config, parts.safePoint(), parts.format());
    bounds.become(memory.record());
    mergeState = memory.merge().orElse(MergeState.NONE);
    appliedReads.freeze(mergeState.isFrozen());
    merging.decider.epochSince(memory.appliedIndex());
    RequestMemory requests = new RequestMemory(memory.loops());
    runner.remember(requests);
    splitsFromNanos = loop.nanoTime() + (requests.isLarge() ? requests.keptNanos() : 0);
  }

  public void bind(RaftGroup raft) {
    group = raft;
    bounds.bind(raft);
    raft.writeBehind(this::needsEngine);
    runner.bind(raft);
    handover.bind(raft);
    splitting.bind(raft);
    gathering.bind(raft);
    raft.gate(new Gates());
    // Both regions of a merge must stay on the same stores, and a new leader does not know yet whether it is in one.
    raft.changeMembersOnly(() -> activation.hasOpened(raft.term()) && !isMerging());
  }

  /** Before the group starts. */
  public void watch(RegionWatcher told) {
    watcher = told;
  }

  /** What was applied last of its range and epoch; any thread. */
  public Region region() { return bounds.region(); }

  /** Where the region is, as far as this replica knows; on the loop. */
  public RegionRoute route() {
    return bounds.route();
  }

  /** What this replica had applied when it was opened. */
  public long appliedIndex() { return applier.state().index; }

  /** True when operations are run: this replica leads and knows everything that was committed before it did. */
  public boolean serving() {
    return serving;
  }

  public boolean leading() { return leading; }

  /** Whether an operation waits for its turn, or a batch for its commit; on the loop. */
  public boolean hasWaitingWork() {
    return runner.hasWork() || !runner.quiet();
  }

  /** Runs the task, once, as soon as operations are run; on the loop. */
  public void whenServing(Runnable task) {
    if (serving) task.run();
    else awaitingService.add(task);
  }

  // ---- intake

  /**
   * On the region's loop; {@link #flush} lets it run. A replica that does not lead refuses it as soon as it knows who does;
   * otherwise it waits for a leader that serves, but not for long.
   */
  @Override
  public void submit(RegionOperation operation) { runner.submit(operation); }

  /** For direct reads. Any thread. */
  public SharedRows sharedRows() {
    return runner.sharedRows();
  }

  /** Runs what was submitted, once everything else that this turn of the loop brings has been submitted too. */
  @Override
  public void flush() {
    if (drainScheduled) return;
    drainScheduled = true;
    if (runner.turnWasLong()) loop.executeAfterIo(this::drain);
    else loop.execute(this::drain);
  }

  private void drain() {
    drainScheduled = false;
    if (serving) {
      runner.turn();
      advance();
      runner.openRows();
    } else if (successor != null) {
      runner.refuseAll(successor);
    } else if (group.isRetired()) {
      runner.refuseAll(new RegionFailure.NotLeader(0));
    } else if (!leading && group.leader() != 0) {
      runner.refuseAll(new RegionFailure.NotLeader(group.leaderStore()));
    }
    if (runner.hasWork() || serving && runner.isHeld()) group.stir();
  }

  /**
   * A read of what this replica has applied; leader or not, on the region's loop. Fails with {@link RegionFailure.NotLeader}
   * when no leader could be asked: try again, or elsewhere.
   */
  public void readHere(RegionOperation operation, Freshness freshness) { appliedReads.read(operation, freshness); }

  /** The same for an answer that may be so old; 0: not at all, Long.MAX_VALUE: however old, and then nobody is asked. */
  public void readHere(RegionOperation operation, long staleNanosMax) {
    appliedReads.read(operation, staleNanosMax);
  }

  /**
   * Hands leadership to a voter: the intake stops until it has gone there or Raft has given up, at most for {@link RegionConfig#HANDOVER_NANOS_MAX}.
   * False when this replica does not serve, the peer cannot lead or another transfer is under way.
   */
  public boolean transferLeader(long peer) {
    return serving && !splitting.isClosing() && !isMerging() && handover.begin(peer);
  }

  /**
   * Stops the intake, so that the replica can be closed without leaving any outcome unknown. Nothing happens if this replica does not serve,
   * is being split or transferred, or is not quiet soon.
   *
   * @param close runs on the loop once it is quiet, and calls {@link #end}
   */
  public void closeWhenQuiet(Runnable close) {
    if (serving && !splitting.busy() && !handover.busy() && !isMerging()) handover.beginMove(close);
  }

  /**
   * Splits these off at the right. Where many keys expire that takes seconds; the intake stops at its end only, for no longer than
   * a transfer may take.
   *
   * @param epoch of the region that the children were thought of for. Whoever asks twice, since he did not hear, may be heard after the
   *     region has split: their ids belong to others then.
   */
  public void split(RegionEpoch epoch, List<SplitChild> children, SplitListener told) {
    String refusal = splitRefusal();
    if (refusal == null) refusal = splitting.begin(epoch, children, told);
    if (refusal != null) told.notSplit(refusal);
  }

  /** One was begun and is not over. */
  public boolean isSplitting() { return splitting.busy(); }

  private String splitRefusal() {
    if (!serving) return "it is not served here";
    if (isMerging()) return "it is being merged";
    if (loop.nanoTime() - splitsFromNanos < 0)
      return "the region has inherited many request ids, which its children would inherit too";
    return handover.busy() ? "its leadership is being handed over" : null;
  }

  // ---- joint commits

  @Override
  public Vote prepare(RegionOperation check, long bytes) {
    // Commits that follow each other would keep the inbox waiting.
    if (serving && runner.hasWork()) drain();
    boolean steady = serving && !isMerging() && !splitting.isClosing() && !handover.busy() && group.mayJoin();
    return steady && bytes <= config.batchBytesMax() ? runner.prepareJointly(check) : null;
  }

  @Override
  public void commit(RegionOperation writes, long commitTs, JointAppend append) {
    runner.commitJointly(writes, commitTs, append);
    reopen();
  }

  @Override
  public void abort() {
    runner.abortJointly();
    reopen();
  }

  private void reopen() {
    runner.openRows();
    if (runner.hasWork() || splitting.busy() || handover.busy() || isMerging()) flush();
  }

  // ---- consistency checks

  /** Proposes a {@link CheckEntry} and returns its index; 0: this replica does not serve, or the region is changing. */
  public long proposeCheck() {
    if (!serving || isMerging() || splitting.busy() || handover.busy() || group.membership().isJoint()) return 0;
    ProposeOutcome outcome = group.propose(CheckEntry.payload());
    group.pump();
    return outcome instanceof ProposeOutcome.Proposed proposed ? proposed.index() : 0;
  }

  /**
   * Before the group starts. The task gets the index of each {@link CheckEntry}, on the loop, while the engine has
   * exactly the entries before it.
   */
  public void beforeCheck(LongConsumer task) { beforeCheck = task; }

  private final class Gates implements ApplyGate {
    @Override
    public boolean stopsAt(LogEntry entry) { return CheckEntry.isOne(entry) || merging.stopsAt(entry); }

    @Override
    public void prepare(LogEntry entry, Runnable ready) {
      if (CheckEntry.isOne(entry)) {
        beforeCheck.accept(entry.index());
        ready.run();
      } else {
        merging.prepare(entry, ready);
      }
    }
  }

  // ---- merges

  /** Before the group starts. */
  public void mergeThrough(MergeHost host, MergeCounters counters) {
    merging.serve(host, counters);
  }

  /**
   * Begins to merge this region into its left neighbour. The outcome is logged, and shows in the regions' ranges.
   *
   * @return null: it has begun; or why not
   */
  public String mergeInto(long left) { return merging.freezer.begin(left); }

  /** For the region that has, or ends at, the first key of the one that asks. The answer is given on the loop, now or later. */
  public void asked(MergeQuestion question, Consumer<MergeAnswer> answer) {
    merging.decider.asked(question, answer);
  }

  /** As applied; any thread. */
  public MergeState mergeState() { return mergeState; }

  /** This replica is frozen, or leads one side of a merge. */
  public boolean isMerging() {
    return mergeState.isFrozen() || merging.freezer.busy() || merging.decider.busy();
  }

  /** The region has ended: operations that wait here or come later are sent on to this one. */
  public void mergedInto(RegionRoute route) {
    successor = new RegionFailure.EpochNotMatch(List.of(route));
    if (serving) loseLeadership();
    else runner.refuseAll(successor);
  }

  /** The same for a replica that has applied the freeze of this very merge, so that its rows are final. */
  public void absorbedBy(RegionRoute route) {
    runner.leaveRows(List.of(route), RowHandovers.MERGED);
    mergedInto(route);
  }

  /** Empty unless the region is known to be merged. Any thread. */
  public Optional<RegionFailure> successor() {
    return Optional.ofNullable(successor);
  }

  /** The keys at which the region's change logs lie. Any thread. */
  public List<byte[]> changeLogs() {
    return applier.inheritedLogs().starts(region().range());
  }

  /** This replica's part in merges. */
  private final class Merging implements MergingReplica, ApplyGate {
    private MergeHost host;
    private Freezer freezer;
    private MergeDecider decider;
    /** Removes or reopens the right replica, which is closed for the entry that is being applied; null: none is. */
    private Runnable releaseRight;

    Merging() { serve(MergeHost.NONE, new MergeCounters()); }

    void serve(MergeHost through, MergeCounters counters) {
      host = through;
      freezer = new Freezer(this, counters);
      decider = new MergeDecider(this, counters);
      if (applier != null) decider.epochSince(appliedIndex());
    }

    @Override
    public Loop loop() { return loop; }

    @Override
    public RaftGroup group() { return group; }

    @Override
    public Region region() { return bounds.region(); }

    @Override
    public MergeState mergeState() { return mergeState; }

    @Override
    public MergeIntake intake() { return runner; }

    @Override
    public MergeHost host() { return host; }

    @Override
    public String obstacle() {
      if (!parts.version().supports(Feature.MERGES)) return "the cluster's version does not know merges";
      if (!serving) return "it is not served here";
      if (isMerging()) return "it is being merged";
      if (splitting.busy()) return "it is being split";
      if (handover.busy()) return "its leadership is being handed over";
      return group.membership().isJoint() ? "its peers are being changed" : null;
    }

    @Override
    public void mergedInto(RegionRoute route) { RegionExecutor.this.mergedInto(route); }

    /** R4, R5: the right region may have been read at any timestamp that was given out before it froze. */
    @Override
    public void serveGrown(Runnable then) {
      long term = leadingTerm;
      Runnable attempt = () -> {
        if (serving && leadingTerm == term) serveGrown(then);
      };
      long fresh = parts.timestamps().next();
      if (fresh == 0) {
        parts.timestamps().whenAvailable(attempt);
        return;
      }
      runner.begin(applier.state(), fresh, applier.ended());
      watcher.begins();
      // The right leader may have died before it told of its last writes, and a frozen region's next leader never serves.
      parts.changes().unsure();
      then.run();
    }

    @Override
    public boolean stopsAt(LogEntry entry) { return MergeEntry.takeOverIn(entry) != null; }

    @Override
    public void prepare(LogEntry entry, Runnable ready) {
      MergeEntry.TakeOver over = MergeEntry.takeOverIn(entry);
      if (!over.fits(region().epoch(), mergeState)) {
        ready.run();
        return;
      }
      host.closeRight(over, release -> {
        releaseRight = release;
        if (group.isRetired()) release();
        else ready.run();
      });
    }

    void release() {
      Runnable release = releaseRight;
      releaseRight = null;
      if (release != null) release.run();
    }

    void changed(RegionChange change, boolean otherEpoch) {
      if (change.merge().isFrozen() && !mergeState.isFrozen())
        LOG.info("region {} is frozen here for its merge into region {}", group.id(), change.merge().frozen().left());
      mergeState = change.merge();
      appliedReads.freeze(mergeState.isFrozen());
      if (otherEpoch) decider.epochSince(change.index());
      if (change.isMerge()) {
        runner.remember(new RequestMemory(change.requests()));
        runner.grown();
        runner.takeRows(RowHandovers.MERGED);
        garbage.inherited();
        release();
      }
      decider.applied(change.index(), change.isMerge());
    }

    /** A frozen region's leader does not serve, and still has to end the merge. */
    void advance() {
      if (!leading || successor != null || !activation.hasOpened(leadingTerm)) return;
      freezer.advance();
      decider.advance();
    }

    void drop() {
      freezer.drop();
      decider.drop();
    }
  }

  /** Before the group starts: what is applied comes here by way of this. */
  public void through(ApplyTarget watched) {
    machine = watched;
  }

  /** Before the group starts: who opens what split off. */
  public void onSplit(SplitHandler opens) {
    splitHandler = opens;
  }

  // ---- what the group tells

  @Override
  public void committed(long commitIndex) {
    runner.committed(commitIndex);
    splitting.committed(commitIndex);
    merging.decider.committed(commitIndex);
    handover.advance();
  }

  /** One after the other: both stop the intake. */
  private void advance() {
    handover.advance();
    if (!handover.busy()) splitting.advance();
    merging.advance();
  }

  @Override
  public void apply(List<LogEntry> entries) {
    for (int i = 0; i < entries.size(); i++)
      if (!RegionApplier.isWrite(entries.get(i))) neededIndex = entries.get(i).index();
    applies.accept(machine, entries);
  }

  private boolean needsEngine() {
    return group.appliedIndex() < neededIndex || runner.needsEngine() || splitting.busy();
  }

  @Override
  public void apply(List<LogEntry> entries, EngineBatch to) { applier.apply(entries, to); }

  @Override
  public void applied(List<LogEntry> entries) {
    if (entries.isEmpty()) {
      garbage.collected();
      if (applier.hasDueGarbage()) collectGarbage();
      return;
    }
    long appliedIndex = entries.getLast().index();
    group.applied(appliedIndex);
    applier.takeRequests(appliedIndex, runner::requestsApplied);
    runner.applied(appliedIndex);
    applier.takeChanges(appliedIndex, this::changed);
    for (LogEntry entry : entries) if (entry.kind() == EntryKind.NO_OP) activation.opened(entry.term());
    activate();
    splitting.applied(appliedIndex);
    gathering.applied(appliedIndex);
    advance();
    runner.openRows();
    if (runner.hasWork()) flush();
  }

  private void changed(RegionChange change) {
    boolean otherEpoch = !change.now().epoch().equals(region().epoch());
    bounds.become(change.now());
    merging.changed(change, otherEpoch);
    if (!change.children().isEmpty()) {
      List<RegionRoute> children = splitHandler.born(change, leading);
      bounds.parted(children);
      runner.leaveRows(Stream.concat(Stream.of(route()), children.stream()).toList(), appliedTs());
      runner.forgetRows();
      runner.takeRows(appliedTs());
      runner.parted();
    }
    splitting.applied(change);
    watcher.changed();
  }

  @Override
  public void roleChanged(SoftState state) {
    boolean leads = state.role() == RoleName.LEADER;
    if (leading && !(leads && state.term() == leadingTerm)) loseLeadership();
    leading = leads;
    if (leads) leadingTerm = state.term();
    else if (state.leader() != 0) flush();
    watcher.leader(group.addresses().storeOf(state.leader()));
  }

  private void activate() {
    if (!leading || serving || mergeState.isFrozen() || successor != null) return;
    if (!activation.tryBegin(group.term(), applier, runner)) return;
    runner.takeRows(appliedTs());
    watcher.begins();
    parts.changes().unsure();
    serving = true;
    List<Runnable> awaiting = List.copyOf(awaitingService);
    awaitingService.clear();
    awaiting.forEach(Runnable::run);
    LOG.debug("region leader of term {} serves, applied index {}", group.term(), appliedIndex());
    flush();
  }

  /** R3. */
  private void loseLeadership() {
    serving = false;
    activation.lost();
    watcher.ends();
    parts.changes().unsure();
    splitting.drop();
    merging.drop();
    gathering.drop();
    if (handover.isMove()) runner.leaveRows(List.of(route()), appliedTs());
    RegionFailure elsewhere = new RegionFailure.NotLeader(handover.leaderStore());
    runner.drop(successor == null ? elsewhere : successor);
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
    if (leading) loseLeadership();
    else runner.refuseAll(new RegionFailure.NotLeader(0));
    leading = false;
    watcher.leader(0);
  }

  /**
   * The region's state in the engine is about to be replaced: it is neither read nor written here from now on.
   *
   * @param quiet runs on the loop once nothing from before is under way either
   */
  public void suspend(Runnable quiet) {
    merging.release();
    appliedReads.suspend(true);
    garbage.suspend(quiet);
  }

  /** Nothing has been replaced after all. */
  public void resume() {
    garbage.resume();
    appliedReads.suspend(false);
  }

  /** What {@link #replaced} takes: the state as the engine has it now. On a worker; blocks. */
  public LoadedRegion reread() {
    return LoadedRegion.read(parts.engine(), parts.region(), config.requests());
  }

  /** The engine holds another state, durably, and this is what it says; the group's {@link #restored} takes it up. */
  public void replaced(LoadedRegion memory) {
    replacement = memory;
  }

  @Override
  public void restored(SnapshotMark snapshot) {
    LoadedRegion memory = replacement;
    if (memory == null || memory.appliedIndex() != snapshot.last().index()) {
      throw new IllegalStateException("the engine's state is not that of " + snapshot);
    }
    replacement = null;
    garbage.replacing();
    take(memory);
    resume();
  }

  // ---- housekeeping

  /** False: everything that happens here begins with the group, or with an operation, and both wake. */
  @Override
  public boolean wantsTicks() {
    boolean fenced = splitting.busy() || handover.busy() || leading && isMerging();
    return group.wantsTicks() || runner.hasWork() || fenced || leading && !serving || serving && runner.isHeld();
  }

  /** A few times per heartbeat interval, for as long as it {@link #wantsTicks}. */
  @Override
  public void tick() {
    long directReads = traffic().directReads();
    if (mergeState.isFrozen() || directReads != directReadsSeen) group.used();
    directReadsSeen = directReads;
    group.tick();
    if (serving) {
      advance();
      runner.refuseHeld(config.leaderWaitNanos());
      runner.refuseBusy();
      runner.refuseStuck();
      if (isMerging() && runner.waitedNanos() >= config.leaderWaitNanos())
        runner.refuseAll(new RegionFailure.Unavailable("the region is being merged"));
      if (runner.hasWork()) flush();
      return;
    }
    activate();
    merging.advance();
    // Nobody leads, or the leader does not know yet what it may answer: nothing has been done for those who wait.
    if (!serving && runner.waitedNanos() >= leaderWaitNanos()) {
      runner.refuseAll(new RegionFailure.Unavailable("no leader serves the region"));
    }
  }

  /** After an election's time, the others may have a leader that this replica does not hear. The router then needs time to find it. */
  private long leaderWaitNanos() {
    return leading ? config.leaderWaitNanos() : Math.min(config.leaderWaitNanos(), 2 * group.electionTimeoutNanos());
  }

  /** About once a second: where nobody writes any more, requests that nobody asks for any more are forgotten too. */
  public void forgetOldRequests() {
    if (serving) runner.forgetOldRequests();
  }

  /** About once a second: a region that is no longer written gets rid of replaced versions too. */
  public void collectGarbage() {
    garbage.collect(machine);
  }

  /**
   * Goes through this replica for replaced versions that it has forgotten ({@link #garbageForgotten}; a restart forgets all).
   *
   * @param done runs on the loop when that is over, whether it came to the end or not
   */
  public void scanForGarbage(Runnable done) {
    garbage.scan(region().range(), done);
  }

  /** About once a second, while memory is tight: a region that nobody uses gives back what it remembers of keys. */
  public void trim() {
    if (group.sleeps()) runner.trim();
  }

  /** As this replica has applied them, those that have lapsed since included. */
  public RetentionLeases leases() {
    return applier.leases();
  }

  /** The timestamp of the last write that this replica has applied. */
  public long appliedTs() {
    return applier.appliedTs();
  }

  /** Versions that were replaced up to this timestamp may go. */
  public long safePointTs() {
    return garbage.safePointTs();
  }

  /** How many replaced versions were forgotten so far, and so are left to a scan. Any thread, a moment's view. */
  public long garbageForgotten() {
    return garbage.forgotten();
  }

  /** Figures for metrics; a copy. */
  public record Stats(long rows, long rowBytes, long evictions, long unappliedBytes, long inbox, long stalls) {
    public static final Stats NONE = new Stats(0, 0, 0, 0, 0, 0);

    /** Of both together. */
    public Stats plus(Stats more) {
      return new Stats(rows + more.rows, rowBytes + more.rowBytes, evictions + more.evictions,
          unappliedBytes + more.unappliedBytes, inbox + more.inbox, stalls + more.stalls);
    }
  }

  public RegionJournal journal() { return runner.journal(); }

  public Stats stats() { return runner.stats(); }

  /** Of transactions over several regions that have come here so far; a new reign counts as one. For its loop. */
  public long steps() {
    return runner.steps();
  }

  /**
   * Records of transactions over several regions that are under way here and of which nothing was heard for so long: their
   * coordinator may be gone. For its loop.
   */
  public List<byte[]> silentTransactions(long nanosMax) {
    return runner.silentTransactions(nanosMax);
  }

  /** Rises when reminders are written or moved; negative while the engine lacks some of that. For its loop. */
  public long remindersApplied() {
    long ofWrites = runner.remindersApplied();
    return ofWrites < 0 || group.appliedIndex() < neededIndex ? -1 : ofWrites + neededIndex;
  }

  /** For its loop. */
  public RegionTraffic traffic() {
    return runner.traffic();
  }
}
