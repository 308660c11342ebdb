package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.operator.Proposal;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.operator.SplitBy;
import io.vertikv.placement.report.LoadBucket;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.bytes.Bytes;
import java.util.List;

/** Splits a region where a placement rule begins or ends, or when it is too big, has too many keys or too much to do. */
public final class SplitCheck implements RegionCheck {
  /** The share of a loop's time above which a region is split; its apply thread needs about as much again. It rises in proportion if split-load is raised. */
  static final int BUSY_PERMILLE = 333;

  @Override
  public SchedulerName name() { return SchedulerName.SPLIT; }

  @Override
  public Proposal check(RegionEntry region, ClusterView view, SchedulerCounts tally) {
    Bytes edge = view.hasRules()
        ? view.record().rules().edgeWithin(region.region().start(), region.region().end())
        : null;
    OperatorGoal.SplitRegion wish = edge != null
        ? OperatorGoal.SplitRegion.at(SplitBy.RULE, List.of(edge))
        : bySize(region, view);
    if (wish == null && region.loadKnown() && (keepsALoopBusy(region, view) || hasMuchTraffic(region, view)))
      wish = byLoad(region, view, tally);
    if (wish == null) return null;
    if (region.holdsOneKey() && wish.keys().isEmpty()) return tally.none(name(), Reason.ONE_KEY);
    if (view.busy(region)) return tally.none(name(), Reason.REGION_BUSY);
    if (!region.health().good() || region.peers().isJoint()) return tally.none(name(), Reason.REGION_UNHEALTHY);
    return new Proposal(region.id(), OperatorKind.SPLIT, wish, reason(region, edge));
  }

  /** Whether {@link #check} finds a reason for a split, which may not be possible at the moment. */
  static boolean isWanted(RegionEntry region, ClusterView view) {
    return view.spansRules(region) || !region.holdsOneKey() && bySize(region, view) != null
        || region.loadKnown() && (keepsALoopBusy(region, view) || hasMuchTraffic(region, view));
  }

  private static String reason(RegionEntry region, Bytes edge) {
    if (edge != null) return "a placement rule begins or ends at " + edge;
    return "it holds " + (region.bytes() >> 20) + " MiB in " + region.keys() + " keys and has a load of "
        + (region.load() >> 10)
        + " KiB/s and " + region.busyPermille() / 10 + " % of a loop";
  }

  private static boolean hasMuchTraffic(RegionEntry region, ClusterView view) {
    return region.load() >= view.get(PlacementSetting.SPLIT_LOAD);
  }

  private static boolean keepsALoopBusy(RegionEntry region, ClusterView view) {
    double raised = (double) view.get(PlacementSetting.SPLIT_LOAD) / PlacementSetting.SPLIT_LOAD.standard();
    return region.busyPermille() >= BUSY_PERMILLE * Math.max(1, raised);
  }

  /** A split makes commands on several keys slower, so it must relieve a loop: another store or another loop must take a part. */
  private static boolean splitHelps(RegionEntry region, ClusterView view) {
    // A region may be reported before its store is on record.
    if (view.stores().size() != 1) return !view.stores().isEmpty();
    StoreReport only = view.stores().getFirst().report();
    return only != null && only.condition().loops() > 1 && keepsALoopBusy(region, view);
  }

  /** Pieces are of half the size that a region may have, so that they have room to grow. */
  private static OperatorGoal.SplitRegion bySize(RegionEntry region, ClusterView view) {
    long bytesMax = view.get(PlacementSetting.SPLIT_REGION_BYTES);
    long keysMax = view.get(PlacementSetting.SPLIT_REGION_KEYS);
    if (region.bytes() > bytesMax)
      return new OperatorGoal.SplitRegion(SplitBy.SIZE, List.of(), pieces(region.bytes(), bytesMax));
    if (region.keys() > keysMax)
      return new OperatorGoal.SplitRegion(SplitBy.KEYS, List.of(), pieces(region.keys(), keysMax));
    return null;
  }

  private static int pieces(long size, long most) {
    return Math.clamp(size / Math.max(1, most / 2), 2, OperatorGoal.SplitRegion.PIECES_MAX);
  }

  private static OperatorGoal.SplitRegion byLoad(RegionEntry region, ClusterView view, SchedulerCounts tally) {
    if (!splitHelps(region, view)) {
      tally.count(SchedulerName.SPLIT, Reason.NO_GAIN);
      return null;
    }
    List<LoadBucket> buckets = region.buckets();
    // Commands without keys can keep a region busy too, and no split divides them.
    if (buckets.isEmpty() && hasMuchTraffic(region, view))
      return new OperatorGoal.SplitRegion(SplitBy.LOAD, List.of(), 2);
    long total = buckets.stream().mapToLong(LoadBucket::load).sum();
    long left = 0;
    long bestBigger = Long.MAX_VALUE;
    Bytes key = null;
    for (int i = 1; i < buckets.size(); i++) {
      left += buckets.get(i - 1).load();
      long bigger = Math.max(left, total - left);
      boolean within = buckets.get(i).start().compareTo(region.region().start()) > 0
          && region.region().contains(buckets.get(i).start());
      if (!within || bigger >= bestBigger) continue;
      bestBigger = bigger;
      key = buckets.get(i).start();
    }
    if (key == null || bestBigger > total * view.get(PlacementSetting.SPLIT_LOAD_BALANCE_PERMILLE) / 1000) {
      tally.count(SchedulerName.SPLIT, Reason.ONE_HOT_KEY);
      return null;
    }
    return OperatorGoal.SplitRegion.at(SplitBy.LOAD, List.of(key));
  }
}
