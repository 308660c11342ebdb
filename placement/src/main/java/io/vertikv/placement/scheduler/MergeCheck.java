package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.topology.RegionEntry;
import java.util.Optional;

/**
 * Merges a small, cold region with the smaller of its neighbours, as PD's merge checker does. The result must be far from every
 * reason for a split, and neither region may come from a recent split, so that the two schedulers do not undo each other's work.
 */
public final class MergeCheck implements RegionCheck {
  @Override
  public SchedulerName name() {
    return SchedulerName.MERGE;
  }

  @Override
  public Proposal check(RegionEntry region, ClusterView view, SchedulerCounts tally) {
    if (!isSmall(region, view)) return null;
    if (!isReady(region, view)) return tally.none(name(), Reason.NOT_MERGEABLE);
    RegionEntry before = view.regions().before(region);
    RegionEntry after = view.regions().after(region);
    boolean pinnedBefore = before != null && view.record().pins().contains(region.region().start());
    boolean pinnedAfter = after != null && view.record().pins().contains(region.region().end());
    if (before != null && (pinnedBefore || !fit(before, region, view))) before = null;
    if (after != null && (pinnedAfter || !fit(region, after, view))) after = null;
    RegionEntry target = before == null || (after != null && after.bytes() < before.bytes()) ? after : before;
    if (target == null) return tally.none(name(), pinnedBefore || pinnedAfter ? Reason.PINNED : Reason.NOT_MERGEABLE);
    if (view.operators().full(OperatorKind.MERGE, view.config())) return tally.none(name(), Reason.OPERATOR_LIMIT);
    for (RegionPeer peer : target.peers().list()) {
      if (region.peers().onStore(peer.store()) != null) continue;
      Reason refused = view.refusesReplica(view.store(peer.store()), region.bytes());
      if (refused != null) return tally.none(name(), refused);
    }
    return new Proposal(region.id(), OperatorKind.MERGE, new OperatorGoal.MergeInto(target.id()),
        "it holds " + (region.bytes() >> 20) + " MiB in " + region.keys() + " keys");
  }

  /** Why these neighbours must not be merged, even on request. */
  public static Optional<String> objection(RegionEntry left, RegionEntry right, ClusterView view) {
    if (view.record().rules().edgeWithin(left.region().start(), right.region().end()) != null)
      return Optional.of("a placement rule begins or ends within them; see `vertikv ctl rules`");
    if (view.config().runs(SchedulerName.SPLIT) && exceeds(left, right, 1, view))
      return Optional.of("together they exceed split-region-bytes or split-region-keys, and would be split again");
    return Optional.empty();
  }

  private static boolean isSmall(RegionEntry region, ClusterView view) {
    return region.bytes() < view.get(PlacementSetting.MERGE_REGION_BYTES)
        && region.keys() < view.get(PlacementSetting.MERGE_REGION_KEYS);
  }

  /**
   * The time from which the region may merge with a neighbour, once both are healthy and have no operator. {@code
   * Long.MAX_VALUE}: not before one of them, or the record, has changed.
   */
  static long dueMillis(RegionEntry region, ClusterView view) {
    if (!view.config().runs(SchedulerName.MERGE) || !isSmall(region, view)) return Long.MAX_VALUE;
    return Math.min(dueMillis(view.regions().before(region), region, view),
        dueMillis(region, view.regions().after(region), view));
  }

  private static long dueMillis(RegionEntry left, RegionEntry right, ClusterView view) {
    if (left == null || right == null || view.record().pins().contains(right.region().start())) return Long.MAX_VALUE;
    if (!isCold(left, view) || !isCold(right, view) || !match(left, right, view)) return Long.MAX_VALUE;
    return Math.max(left.rangeSinceMillis(), right.rangeSinceMillis()) + view.get(PlacementSetting.MERGE_AFTER_MILLIS);
  }

  private static boolean isCold(RegionEntry region, ClusterView view) {
    return region.hasFreshSize() && region.load() < view.get(PlacementSetting.HOT_LOAD_MIN);
  }

  private static boolean isReady(RegionEntry region, ClusterView view) {
    boolean settled = view.now() - region.rangeSinceMillis() >= view.get(PlacementSetting.MERGE_AFTER_MILLIS);
    boolean well = region.health().good() && region.peers().list().stream()
        .allMatch(peer -> peer.role() == PeerRole.VOTER && view.state(view.store(peer.store())).takesMore());
    return isCold(region, view) && settled && well && !view.busy(region);
  }

  private static boolean fit(RegionEntry left, RegionEntry right, ClusterView view) {
    return match(left, right, view) && isReady(left, view) && isReady(right, view);
  }

  private static boolean match(RegionEntry left, RegionEntry right, ClusterView view) {
    boolean staysWhole = !exceeds(left, right, 2, view)
        && 2 * (left.load() + right.load()) <= view.get(PlacementSetting.SPLIT_LOAD)
        && 2 * (left.busyPermille() + right.busyPermille()) <= SplitCheck.BUSY_PERMILLE;
    return staysWhole && left.peers().size() == right.peers().size() && objection(left, right, view).isEmpty();
  }

  /** Whether a region of so many times their joint size would be split. */
  private static boolean exceeds(RegionEntry left, RegionEntry right, int times, ClusterView view) {
    return times * (left.bytes() + right.bytes()) > view.get(PlacementSetting.SPLIT_REGION_BYTES)
        || times * (left.keys() + right.keys()) > view.get(PlacementSetting.SPLIT_REGION_KEYS);
  }
}
