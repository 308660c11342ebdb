package io.vertikv.placement.tso;

import io.vertikv.placement.cluster.ClusterLog;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.ClusterWatcher;
import io.vertikv.placement.cluster.PendingCommands;
import io.vertikv.placement.ids.IdSource;
import io.vertikv.placement.ids.PendingIds;
import io.vertikv.placement.lease.LeaseLog;
import io.vertikv.placement.timeline.FeedReport;
import io.vertikv.placement.timeline.Timeline;
import io.vertikv.placement.timeline.TimelineKeeper;
import io.vertikv.placement.timeline.Timelines;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.Payload;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.raft.ready.RoleName;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.ApplyTarget;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.GroupListener;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The timestamp oracle as a replicated state machine, which also gives out ids and keeps the cluster's record and timeline. Only the
 * leader gives out anything.
 *
 * <p>Why no timestamp is ever at or below one that anybody has given out before:
 *
 * <ul>
 * <li>A leader stays below a limit that is committed in the group's log. Every limit that an earlier leader could have
 * relied on lies before the first entry of the present leader's term; once that entry is applied here, the limit that
 * the log holds bounds them all, and this leader starts above it. No clock takes part in this.
 * <li>An earlier leader that does not know of its end, paused for a minute say, would still give out low ones. So it
 * looks at its lease (R9) after the allocation: if nobody else can have led at that instant, nobody has given out
 * a higher one. Without the lease it gives out nothing, and takes up again when the lease is back: in the same term
 * nobody has led in between.
 * <li>What a leader may do ends with its term, not with its role: of leader, follower, leader in quick succession it may
 * hear only the last. It serves for the one term whose first entry it has applied.
 * </ul>
 *
 * <p>Lives on the group's loop, but for the methods that say otherwise. Any thread takes timestamps without that loop, which only has to raise
 * the limit before it is reached, and to keep the lease.
 */
public final class PlacementGroup implements GroupListener, ApplyTarget, TimestampSource, GroupClock.Ticked {
  private static final long NOT_LEADING = 0;

  private final Loop loop;
  private final BiConsumer<PlacementGroup, List<LogEntry>> applier;
  private final Set<Runnable> waiting = new LinkedHashSet<>();
  private final TimestampOracle oracle;
  private final PendingIds ids;
  private final PendingCommands commands;
  private final TimelineKeeper timeline;
  private final LeaseLog leases;
  private ClusterWatcher watcher = ClusterWatcher.NOBODY;
  private PlacementReplica replica;
  private PlacementState applied;
  /** The apply thread's, which is ahead of {@link #applied}. */
  private PlacementState written;
  /** What a worker has read for {@link #restored}. */
  private volatile PlacementState reloaded;
  private volatile long leaderTerm = NOT_LEADING;
  private volatile boolean serving;
  private final LongAdder given = new LongAdder();
  /** Somebody has asked for a timestamp since the limit was last proposed. */
  private volatile boolean wanted;
  private final AtomicBoolean upkeepDue = new AtomicBoolean();
  private boolean confirming;

  /** @param applier hands entries to the apply thread with this object as their target */
  public PlacementGroup(Loop loop, PlacementState found, BiConsumer<PlacementGroup, List<LogEntry>> applier) {
    this.loop = loop;
    this.applied = found;
    this.written = found;
    this.applier = applier;
    this.oracle = new TimestampOracle(found.limitMillis());
    this.ids = new PendingIds(key -> replica.propose(payload(new PlacementEntry.NewId(key))), this::leaderStore,
        found.ids());
    this.commands = new PendingCommands(command -> replica.propose(payload(new PlacementEntry.Cluster(command))),
        this::leaderStore);
    this.timeline = new TimelineKeeper(found.timeline(), reached -> proposes(new PlacementEntry.Reached(reached)));
    this.leases = new LeaseLog(found.leases(), next -> proposes(new PlacementEntry.Leases(next)));
  }

  /** Before the start; see {@link TimelineKeeper#enable}. */
  public void keepTimeline(BooleanSupplier understood, LongSupplier randomIds) {
    timeline.enable(understood, randomIds);
  }

  /** Checks a consumer's position and records its next ones. Only where the group is led. */
  public void confirm(FeedReport report, Consumer<Timelines.Outcome> done) {
    // A timestamp proves the lease.
    if (next() != 0 && beginsBranch()) timeline.confirm(report, done);
    else done.accept(new Timelines.Unconfirmed("the placement leader issues no timestamps at present"));
  }

  /** Before the start. */
  public void bind(PlacementReplica its) { replica = its; }

  /** Before the start. */
  public void watch(ClusterWatcher told) {
    watcher = told;
  }

  /** False: the next timestamp that somebody wants wakes the group. */
  @Override
  public boolean wantsTicks() {
    return replica.wantsTicks() || !waiting.isEmpty();
  }

  /** A few times per heartbeat interval, for as long as it {@link #wantsTicks}. */
  @Override
  public void tick() {
    extendWhenUsed();
    replica.tick();
    if (!waiting.isEmpty() && serving && replica.leaseValid()) wakeWaiting();
  }

  /** Any thread. */
  @Override
  public long next() { return next(1).first(); }

  /** As many as may be given out right now. Any thread. */
  TimestampRun next(int countMax) {
    long term = leaderTerm;
    if (!serving || !knowsTime()) return TimestampRun.NONE;
    if (!wanted) wanted = true;
    long wallMillis = loop.wallMillis();
    TimestampRun run = oracle.next(wallMillis, countMax);
    // Only now: between a look at the lease and a later allocation another leader could have begun. The lease of a later term proves nothing.
    if (run.count() == 0 || !replica.leaseValid() || leaderTerm != term) {
      if (loop.inLoop()) upkeep();
      else upkeepSoon();
      return TimestampRun.NONE;
    }
    given.add(run.count());
    if (oracle.isNearLimit(wallMillis)) upkeepSoon();
    return run;
  }

  /** Any thread. */
  private void upkeepSoon() {
    if (upkeepDue.getAndSet(true)) return;
    loop.execute(() -> {
      upkeepDue.set(false);
      upkeep();
    });
  }

  private void upkeep() {
    extend();
    if (serving && !replica.leaseValid()) confirm();
  }

  /** {@link #next} for any thread, only on a single node: no other replica can ever lead, so no lease is needed. */
  public long nextOnSingleNode() {
    if (!serving) return 0;
    long wallMillis = loop.wallMillis();
    long ts = oracle.next(wallMillis);
    if (ts == 0) return 0;
    given.increment();
    if (oracle.isNearLimit(wallMillis)) upkeepSoon();
    return ts;
  }

  /** The task runs when there are timestamps here, or when this replica no longer leads and others must be asked. */
  @Override
  public void whenAvailable(Runnable task) { waiting.add(task); }

  /** As {@link #whenAvailable(Runnable)}, for a task of any loop. Call it on that loop. */
  void whenAvailable(Loop caller, Runnable task) {
    if (caller.equals(loop)) {
      whenAvailable(task);
      return;
    }
    Runnable wake = () -> caller.execute(task);
    loop.execute(() -> {
      // The event for which the task waits may have passed while it crossed over.
      if (!leads() || next() != 0) wake.run();
      else whenAvailable(wake);
    });
  }

  boolean hasWaiting() { return !waiting.isEmpty(); }

  /** Gives out ids while this replica leads. */
  public IdSource ids() {
    return ids;
  }

  /** Takes commands about the cluster while this replica leads. */
  public ClusterLog commands() {
    return commands;
  }

  /** The record of retention leases. Any thread. */
  public LeaseLog leases() {
    return leases;
  }

  /** The cluster's record as this replica has it, which may be behind. */
  public ClusterState cluster() {
    return applied.cluster();
  }

  /** The timeline as this replica has it, which may be behind. */
  public Timeline timeline() {
    return applied.timeline();
  }

  /** True when it is this replica's turn to give out timestamps, though there may be none at the moment. Any thread. */
  public boolean leads() {
    return leaderTerm != NOT_LEADING;
  }

  /** Where the leader is; 0 when it is not known. Any thread. */
  public long leaderStore() {
    return replica.leaderStore();
  }

  /** How many timestamps this replica has given out. */
  public long given() {
    return given.sum();
  }

  /** Nobody wanted timestamps since: let the limit pass, and the group sleep. */
  private void extendWhenUsed() {
    if (wanted || !waiting.isEmpty()) extend();
  }

  /** An idle group has no lease if its stores' support has ended; one round brings it back. */
  private void confirm() {
    if (confirming) return;
    confirming = true;
    replica.confirm(this::confirmed);
  }

  private void confirmed() {
    confirming = false;
    if (serving && !waiting.isEmpty() && replica.leaseValid()) wakeWaiting();
  }

  /** One timestamp or limit from a clock that is ahead would keep all later ones ahead. */
  private boolean knowsTime() {
    return loop.timeTrust() != TimeTrust.UNKNOWN;
  }

  private void extend() {
    // The branch is in the log before the first limit of its term, and so before the term's first timestamp.
    if (!serving || !knowsTime() || !beginsBranch()) return;
    long limit = oracle.limitToRequest(loop.wallMillis());
    if (limit == 0) return;
    if (proposes(new PlacementEntry.Limit(limit))) wanted = false;
    else oracle.requestFailed();
  }

  private boolean beginsBranch() {
    return timeline.begin(id -> proposes(new PlacementEntry.NewBranch(id, oracle.boundary(loop.wallMillis()))));
  }

  private boolean proposes(PlacementEntry entry) {
    return replica.propose(payload(entry)) instanceof ProposeOutcome.Proposed;
  }

  private static Payload payload(PlacementEntry entry) {
    return new EntryBytes(Bytes.of(PlacementEntry.encode(entry)));
  }

  /** Whoever waits hears of it a turn later: the group is at work here and must not be called. */
  @Override
  public void roleChanged(SoftState state) {
    long term = state.role() == RoleName.LEADER ? state.term() : NOT_LEADING;
    if (term != leaderTerm) {
      serving = false;
      timeline.termEnds();
      loop.execute(this::termOver);
    }
    leaderTerm = term;
    if (term == NOT_LEADING && !waiting.isEmpty()) loop.execute(this::wakeWaiting);
  }

  private void termOver() {
    ids.leadershipLost();
    commands.leadershipLost();
    timeline.leadershipLost();
    leases.leadershipLost();
    if (!serving) watcher.ended();
  }

  @Override
  public void committed(long index) {}

  @Override
  public void apply(List<LogEntry> entries) { applier.accept(this, entries); }

  @Override
  public void apply(List<LogEntry> entries, EngineBatch batch) {
    if (entries.isEmpty()) return;
    written = written.after(entries, PlacementState.Results.UNHEARD);
    batch.put(Family.META, PlacementState.KEY, PlacementState.encode(written));
  }

  @Override
  public void applied(List<LogEntry> entries) {
    if (entries.isEmpty()) return;
    ClusterState before = applied.cluster();
    List<Runnable> decided = new ArrayList<>();
    applied = applied.after(entries,
        (index, term, result) -> decided.add(() -> commands.decided(index, term, result)));
    replica.applied(applied.index());
    boolean begins = !serving && opensMyTerm(entries);
    // Before the first timestamp of the term.
    leases.applied(applied.leases(), serving || begins);
    if (begins) {
      oracle.restart(applied.limitMillis());
      serving = true;
    }
    ids.applied(applied.ids());
    timeline.applied(applied.timeline());
    tell(begins, before);
    decided.forEach(Runnable::run);
    leases.answerApplied();
    if (!serving) return;
    oracle.limitDurable(applied.limitMillis());
    if (begins) extend();
    else extendWhenUsed();
    wakeWaiting();
  }

  private void tell(boolean begins, ClusterState before) {
    if (begins) watcher.leads(leaderTerm, applied.cluster());
    else if (serving && applied.cluster() != before) watcher.recorded(applied.cluster());
  }

  /** Everything before this term is applied: whoever led before was bound by the limit. */
  private boolean opensMyTerm(List<LogEntry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i).kind() == EntryKind.NO_OP && entries.get(i).term() == leaderTerm) return true;
    }
    return false;
  }

  /**
   * Reads the state that a snapshot has brought: whoever restores it calls this on a worker, after it is in the engine and
   * before the group is told so, since {@link #restored} must not wait for the disk. Blocks.
   */
  public void reload(EngineReader engine) { reloaded = PlacementState.read(engine, ReadTier.DISK); }

  @Override
  public void restored(SnapshotMark snapshot) {
    PlacementState found = reloaded;
    if (found == null || found.index() != snapshot.last().index()) {
      throw new IllegalStateException("the placement group's state of " + snapshot.last() + " was not read: " + found);
    }
    reloaded = null;
    applied = found;
    written = found;
    ids.applied(found.ids());
    timeline.applied(found.timeline());
    leases.applied(found.leases(), false);
  }

  private void wakeWaiting() {
    List<Runnable> now = List.copyOf(waiting);
    waiting.clear();
    now.forEach(Runnable::run);
  }
}
