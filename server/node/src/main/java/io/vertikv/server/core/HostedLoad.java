package io.vertikv.server.core;

import io.vertikv.placement.host.RegionLoad;
import io.vertikv.placement.report.LoadBucket;
import io.vertikv.placement.report.RegionFlow;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.RegionTraffic;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;

/** A region's load as its executor sees it; its buckets begin where the region could be split. */
final class HostedLoad implements RegionLoad {
  /** A transaction over regions costs several commands, so at most one operation in so many may have keys on both sides of a split. */
  private static final int SPANNING_PART = 16;

  private final RegionHost.Hosted region;
  private final KeyUnits units;
  private final LongUnaryOperator busyNanosOfRun;
  private long runNanos;
  private long busyNanos;

  /** @param busyNanosOfRun see {@link BusyTime#dueTo} */
  HostedLoad(RegionHost.Hosted region, KeyUnits units, LongUnaryOperator busyNanosOfRun) {
    this.region = region;
    this.units = units;
    this.busyNanosOfRun = busyNanosOfRun;
  }

  private RegionTraffic traffic() { return region.executor().runner().traffic(); }

  @Override
  public long reads() { return traffic().reads(); }

  @Override
  public long writes() { return traffic().writes(); }

  @Override
  public long writtenBytes() { return traffic().writtenBytes(); }

  @Override
  public long busyMillis() {
    busyNanos += busyNanosOfRun.applyAsLong(traffic().runNanos() - runNanos);
    runNanos = traffic().runNanos();
    return TimeUnit.NANOSECONDS.toMillis(busyNanos);
  }

  @Override
  public List<LoadBucket> takeBuckets() { return buckets(traffic().takeSample(), region.region().range(), units); }

  /** About equally loaded, and at most as many as a report holds. None begins between keys that are often used together. */
  static List<LoadBucket> buckets(List<RegionTraffic.Sample> samples, KeyRange range, KeyUnits units) {
    TreeMap<byte[], Integer> byUnit = new TreeMap<>(Arrays::compareUnsigned);
    int sampled = 0;
    for (RegionTraffic.Sample sample : samples) {
      // A scan may be routed by any position, and a region must not begin there.
      if (!range.contains(sample.lowest()) || !units.isInUnit(sample.lowest())) continue;
      byUnit.merge(units.startOf(sample.lowest()), 1, Integer::sum);
      sampled++;
    }
    List<LoadBucket> buckets = new ArrayList<>();
    int enough = Math.ceilDiv(sampled, RegionFlow.BUCKETS_MAX);
    byte[] start = null;
    byte[] before = null;
    int load = 0;
    for (var each : byUnit.entrySet()) {
      byte[] border = border(before, each.getKey(), units);
      // Commands without keys are routed to a place before the least key.
      if (load >= enough && units.mayBeginRegion(border)
          && samples.stream().filter(sample -> sample.spans(border)).count() * SPANNING_PART <= sampled) {
        buckets.add(new LoadBucket(Bytes.of(start), load));
        load = 0;
      }
      if (load == 0) start = border;
      load += each.getValue();
      before = each.getKey();
    }
    if (load > 0) buckets.add(new LoadBucket(Bytes.of(start), load));
    return buckets;
  }

  private static byte[] border(byte[] before, byte[] start, KeyUnits units) {
    byte[] border = before == null ? null : units.borderBetween(before, start);
    return border == null ? start : border;
  }
}
