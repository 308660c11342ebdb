package io.vertikv.placement.report;

import java.util.List;

/**
 * What went through a region's leader since its last report.
 *
 * @param busyMillis of the interval, the time that the leader's loop spent on this region
 * @param buckets optional: how the load was spread over the range, in key order
 */
public record RegionFlow(Traffic read, Traffic write, long intervalMillis, List<LoadBucket> buckets, long busyMillis) {
  public static final int BUCKETS_MAX = 64;
  public static final RegionFlow NONE = new RegionFlow(Traffic.NONE, Traffic.NONE, 0, List.of());

  /** Without busy time. */
  public RegionFlow(Traffic read, Traffic write, long intervalMillis, List<LoadBucket> buckets) {
    this(read, write, intervalMillis, buckets, 0);
  }

  public boolean isIdle() { return read.equals(Traffic.NONE) && write.equals(Traffic.NONE) && busyMillis == 0; }

  public RegionFlow {
    buckets = List.copyOf(buckets);
    if (intervalMillis < 0 || busyMillis < 0) throw new IllegalArgumentException("negative interval");
    if (buckets.size() > BUCKETS_MAX) throw new IllegalArgumentException("more than " + BUCKETS_MAX + " buckets");
    for (int i = 1; i < buckets.size(); i++) {
      if (buckets.get(i - 1).start().compareTo(buckets.get(i).start()) >= 0) {
        throw new IllegalArgumentException("buckets out of order");
      }
    }
  }
}
