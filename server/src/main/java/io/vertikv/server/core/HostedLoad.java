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

/** A region's load as its executor sees it; its buckets begin where the region could be split. */
public record HostedLoad(RegionHost.Hosted region, KeyUnits units) implements RegionLoad {
  private RegionTraffic traffic() { return region.executor().traffic(); }

  @Override
  public long reads() { return traffic().reads(); }

  @Override
  public long writes() { return traffic().writes(); }

  @Override
  public long writtenBytes() { return traffic().writtenBytes(); }

  @Override
  public List<LoadBucket> takeBuckets() { return buckets(traffic().takeSample(), region.region().range(), units); }

  /** Each of about as many of the keys, and at most as many as a report holds. */
  static List<LoadBucket> buckets(List<byte[]> keys, KeyRange range, KeyUnits units) {
    TreeMap<byte[], Integer> byUnit = new TreeMap<>(Arrays::compareUnsigned);
    int sampled = 0;
    for (byte[] key : keys) {
      if (!range.contains(key)) continue;
      byUnit.merge(units.startOf(key), 1, Integer::sum);
      sampled++;
    }
    List<LoadBucket> buckets = new ArrayList<>();
    int enough = Math.ceilDiv(sampled, RegionFlow.BUCKETS_MAX);
    byte[] start = null;
    byte[] before = null;
    int load = 0;
    for (var each : byUnit.entrySet()) {
      if (load >= enough) {
        buckets.add(new LoadBucket(Bytes.of(start), load));
        load = 0;
      }
      if (load == 0) start = border(before, each.getKey(), units);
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
