package io.vertikv.txn.region.execute;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.apply.LoadedRegion;
import io.vertikv.txn.region.apply.RegionChange;
import io.vertikv.txn.region.cache.RowHandovers;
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
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replica's part in merges, as the left region or the right one, and where its keys went once it is merged. On the region's loop. */
public final class ReplicaMerges implements MergingReplica {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaMerges.class);

  private final RegionExecutor.Parts parts;
  private final RegionBounds bounds;
  private final OperationRunner runner;
  private final LeaderRole role;
  private final AppliedReplica replica;
  private final Supplier<String> obstacle;
  private final Runnable loseLeadership;
  private RaftGroup group;
  private MergeHost host;
  private Freezer freezer;
  private MergeDecider decider;
  /** Removes or reopens the right replica, which is closed for the entry that is being applied; null: none is. */
  private Runnable releaseRight;
  private volatile MergeState mergeState;
  /** The answer to all operations once the region is known to be merged; null before. */
  private volatile RegionFailure successor;

  /** @param obstacle why a merge cannot begin now; null: it can */
  ReplicaMerges(RegionExecutor.Parts parts, RegionBounds bounds, OperationRunner runner, LeaderRole role,
      AppliedReplica replica, Supplier<String> obstacle, Runnable loseLeadership) {
    this.parts = parts;
    this.bounds = bounds;
    this.runner = runner;
    this.role = role;
    this.replica = replica;
    this.obstacle = obstacle;
    this.loseLeadership = loseLeadership;
    mergeThrough(MergeHost.NONE, new MergeCounters());
  }

  void bind(RaftGroup raft) { group = raft; }

  /** Before the group starts. */
  public void mergeThrough(MergeHost through, MergeCounters counters) {
    host = through;
    freezer = new Freezer(this, counters);
    decider = new MergeDecider(this, counters);
    if (replica.applier() != null) decider.epochSince(replica.appliedIndex());
  }

  void take(LoadedRegion memory) {
    mergeState = memory.merge().orElse(MergeState.NONE);
    runner.appliedReads().freeze(mergeState.isFrozen());
    decider.epochSince(memory.appliedIndex());
  }

  /**
   * Begins to merge this region into its left neighbour. The outcome is logged, and shows in the regions' ranges.
   *
   * @return null: it has begun; or why not
   */
  public String mergeInto(long left) { return freezer.begin(left); }

  /** For the region that has, or ends at, the first key of the one that asks. The answer is given on the loop, now or later. */
  public void asked(MergeQuestion question, Consumer<MergeAnswer> answer) {
    decider.asked(question, answer);
  }

  /** As applied; any thread. */
  @Override
  public MergeState mergeState() { return mergeState; }

  /** This replica is frozen, or leads one side of a merge. */
  public boolean isMerging() {
    return mergeState.isFrozen() || freezer.busy() || decider.busy();
  }

  /** The region has ended: operations that wait here or come later are sent on to this one. */
  @Override
  public void mergedInto(RegionRoute route) {
    successor = new RegionFailure.EpochNotMatch(List.of(route));
    if (role.serving()) loseLeadership.run();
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

  @Override
  public Loop loop() { return parts.loop(); }

  @Override
  public RaftGroup group() { return group; }

  @Override
  public Region region() { return bounds.region(); }

  @Override
  public MergeIntake intake() { return runner; }

  @Override
  public MergeHost host() { return host; }

  @Override
  public String obstacle() { return obstacle.get(); }

  @Override
  public boolean wouldLoseHistory(long right) {
    KeyRange behind = host.rangeOf(right).orElseGet(() -> new KeyRange(bounds.range().end(), KeyRange.ALL.end()));
    return parts.holds().holdsRangeIn(bounds.range()) || parts.holds().holdsRangeIn(behind);
  }

  @Override
  public void serveGrown(Runnable then) { role.serveGrown(then); }

  /** Closes the right replica before the entry is applied, unless the entry will have no effect. */
  void prepare(MergeEntry.TakeOver over, Runnable ready) {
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
    runner.appliedReads().freeze(mergeState.isFrozen());
    if (otherEpoch) decider.epochSince(change.index());
    if (change.isMerge()) {
      runner.remember(new RequestMemory(change.requests()));
      runner.grown();
      runner.takeRows(RowHandovers.MERGED);
      replica.garbage().inherited();
      release();
    }
    decider.applied(change.index(), change.isMerge());
  }

  void committed(long commitIndex) { decider.committed(commitIndex); }

  /** A frozen region's leader does not serve, and still has to end the merge. */
  void advance() {
    if (!role.leading() || successor != null || !role.hasOpened(role.term())) return;
    freezer.advance();
    decider.advance();
  }

  void drop() {
    freezer.drop();
    decider.drop();
  }
}
