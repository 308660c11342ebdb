package io.vertikv.txn.region.execute;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.ApplyGate;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.apply.CheckEntry;
import io.vertikv.txn.region.apply.DueDivision;
import io.vertikv.txn.region.apply.RegionChange;
import io.vertikv.txn.region.merge.MergeEntry;
import io.vertikv.txn.region.once.RequestMemory;
import io.vertikv.txn.region.split.SplitChild;
import io.vertikv.txn.region.split.SplitListener;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Changes of a region's leader, range or peers: it begins one only when no other is in its way, and drives it to its end. Consistency checks are
 * proposed here too, because they must not meet a change. On the region's loop.
 */
public final class Reconfiguration implements ApplyGate {
  private final Loop loop;
  private final RegionConfig config;
  private final RegionBounds bounds;
  private final OperationRunner runner;
  private final LeaderRole role;
  private final AppliedReplica replica;
  private final TransferFence handover;
  private final SplitFence splitting;
  private final ReminderGathering gathering;
  private final ReplicaMerges merges;
  private SplitHandler splitHandler = SplitHandler.NONE;
  private LongConsumer beforeCheck = index -> {};
  private RaftGroup group;
  /**
   * It does not split before. Each child remembers what its parent does of requests; if it could hand that on at once, a thousand would have
   * more than there is memory for.
   */
  private long splitsFromNanos;

  Reconfiguration(RegionExecutor.Parts parts, RegionConfig config, RegionBounds bounds, OperationRunner runner,
      LeaderRole role, AppliedReplica replica, Runnable loseLeadership) {
    this.loop = parts.loop();
    this.config = config;
    this.bounds = bounds;
    this.runner = runner;
    this.role = role;
    this.replica = replica;
    this.handover = new TransferFence(loop, runner);
    this.splitting = new SplitFence(parts, runner, bounds, replica, this::remindersPerEntry);
    this.gathering = new ReminderGathering(loop, this::remindersToGather, this::gatherReminders);
    this.merges = new ReplicaMerges(parts, bounds, runner, role, replica, this::mergeRefusal, loseLeadership);
  }

  void bind(RaftGroup raft) {
    group = raft;
    handover.bind(raft);
    splitting.bind(raft);
    gathering.bind(raft);
    merges.bind(raft);
    raft.gate(this);
    // Both regions of a merge must stay on the same stores, and a new leader does not know yet whether it is in one.
    raft.changeMembersOnly(() -> role.hasOpened(raft.term()) && !merges.isMerging());
  }

  /** The replica has taken up a state with these requests. */
  void inherit(RequestMemory requests) {
    splitsFromNanos = loop.nanoTime() + (requests.isLarge() ? requests.keptNanos() : 0);
  }

  ReplicaMerges merges() { return merges; }

  boolean busy() { return splitting.busy() || handover.busy() || merges.isMerging(); }

  /** The intake is stopped, or about to be. */
  boolean isClosing() {
    return splitting.isClosing() || handover.busy() || merges.isMerging();
  }

  boolean wantsTicks() { return splitting.busy() || handover.busy() || role.leading() && merges.isMerging(); }

  /**
   * Hands leadership to a voter: the intake stops until it has gone there or Raft has given up, at most for {@link RegionConfig#HANDOVER_NANOS_MAX}.
   * False when this replica does not serve, the peer cannot lead or another transfer is under way.
   */
  public boolean transferLeader(long peer) {
    return role.serving() && !splitting.isClosing() && !merges.isMerging() && handover.begin(peer);
  }

  /**
   * The same for placement, which asks again. A closure is lost with its leader, and a transaction over thousands of regions would never
   * commit while placement balances the leaders.
   */
  public boolean transferUnlessClosed(long peer) { return !runner.isClosed() && transferLeader(peer); }

  /**
   * Stops the intake, so that the replica can be closed without leaving any outcome unknown. Nothing happens if this replica does not serve,
   * is being split or transferred, or is not quiet soon.
   *
   * @param close runs on the loop once it is quiet, and calls {@link RegionExecutor#end}
   */
  public void closeWhenQuiet(Runnable close) {
    if (role.serving() && !busy() && !runner.isClosed()) handover.beginMove(close);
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
    if (!role.serving()) return "it is not served here";
    if (merges.isMerging()) return "it is being merged";
    if (loop.nanoTime() - splitsFromNanos < 0)
      return "the region has inherited many request ids, which its children would inherit too";
    return handover.busy() ? "its leadership is being handed over" : null;
  }

  /** Before the group starts: who opens what split off. */
  public void onSplit(SplitHandler opens) {
    splitHandler = opens;
  }

  private String mergeRefusal() {
    if (!role.serving()) return "it is not served here";
    if (merges.isMerging()) return "it is being merged";
    if (splitting.busy()) return "it is being split";
    if (handover.busy()) return "its leadership is being handed over";
    return group.membership().isJoint() ? "its peers are being changed" : null;
  }

  /** Now and then: goes on with moving the reminders of regions that this one has taken over. */
  public void gatherReminders() {
    if (role.serving()) gathering.advance();
  }

  /** A split that has failed leaves partitions too, but will be tried again. */
  private DueDivision remindersToGather() {
    NavigableSet<Bytes> whole = Collections.emptyNavigableSet();
    boolean due = replica.applier().tracksMerges() && !splitting.busy() && !merges.isMerging()
        && !replica.applier().partitions().beginAt(whole);
    return due ? new DueDivision(bounds.region().epoch().version(), remindersPerEntry(), whole) : null;
  }

  private DueDivision.Portion remindersPerEntry() {
    return new DueDivision.Portion(config.remindersPerEntry(), config.batchBytesMax());
  }

  /** Proposes a {@link CheckEntry} and returns its index; 0: this replica does not serve, or the region is changing. */
  public long proposeCheck() {
    if (!role.serving() || busy() || group.membership().isJoint()) return 0;
    ProposeOutcome outcome = group.propose(CheckEntry.payload());
    group.pump();
    return outcome instanceof ProposeOutcome.Proposed proposed ? proposed.index() : 0;
  }

  /**
   * Before the group starts. The task gets the index of each {@link CheckEntry}, on the loop, while the engine has
   * exactly the entries before it.
   */
  public void beforeCheck(LongConsumer task) { beforeCheck = task; }

  @Override
  public boolean stopsAt(LogEntry entry) {
    return switch (RegionLogEntry.of(entry)) {
      case RegionLogEntry.Write write -> write.isTable();
      case RegionLogEntry.Merge merge -> merge.isTakeOver();
      case RegionLogEntry.Check _ -> true;
      case RegionLogEntry.Part _, RegionLogEntry.Closing _, RegionLogEntry.CopyingWrite _ -> false;
      case RegionLogEntry.Split _, RegionLogEntry.Division _, RegionLogEntry.PeerChange _ -> false;
      case RegionLogEntry.NoOp _, RegionLogEntry.Unknown _ -> false;
    };
  }

  @Override
  public void prepare(LogEntry entry, Runnable ready) {
    if (RegionLogEntry.of(entry) instanceof RegionLogEntry.Check) beforeCheck.accept(entry.index());
    MergeEntry.TakeOver takeOver = MergeEntry.takeOverIn(entry);
    if (takeOver == null) ready.run();
    else merges.prepare(takeOver, ready);
  }

  /** One after the other: both stop the intake. */
  void advance() {
    handover.advance();
    if (!handover.busy()) splitting.advance();
    merges.advance();
  }

  void committed(long commitIndex) {
    splitting.committed(commitIndex);
    merges.committed(commitIndex);
    handover.advance();
  }

  void applied(long appliedIndex) {
    splitting.applied(appliedIndex);
    gathering.applied(appliedIndex);
    advance();
  }

  void changed(RegionChange change) {
    boolean otherEpoch = !change.now().epoch().equals(bounds.region().epoch());
    bounds.become(change.now());
    merges.changed(change, otherEpoch);
    if (!change.children().isEmpty()) {
      List<RegionRoute> children = splitHandler.born(change, role.leading());
      bounds.parted(children);
      runner.leaveRows(Stream.concat(Stream.of(bounds.route()), children.stream()).toList(),
          replica.appliedTs());
      runner.forgetRows();
      runner.takeRows(replica.appliedTs());
      runner.parted();
      for (RegionChange.NewRegion born : change.children()) runner.giveUpCounters(born.child().counters());
    }
    splitting.applied(change);
  }

  /** Leadership is lost. Returns the answer to the operations that wait. */
  RegionFailure drop() {
    splitting.drop();
    merges.drop();
    gathering.drop();
    // Another leader may find a difference, which a comparison of only the written keys would report as gone.
    replica.uncompared().forget();
    if (handover.isMove()) runner.leaveRows(List.of(bounds.route()), replica.appliedTs());
    RegionFailure elsewhere = new RegionFailure.NotLeader(handover.leaderStore());
    return merges.successor().orElse(elsewhere);
  }
}
