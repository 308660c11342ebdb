package io.vertikv.txn.region.check;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.region.RegionEpoch;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state in which each of the store's regions was last found equal on all replicas. The leader tells every replica's store, so a new
 * leader knows it too. Used only on the home loop.
 *
 * <pre>
 * META k | r | region u64    version u8 = 1 | version u64 | conf version u64 | commit_ts u64 | ms u64, when compared whole
 * </pre>
 */
final class ComparedRegions {
  private static final byte[] PREFIX = {'k', 'r'};
  private static final int VERSION = 1;

  /** Why a region should be compared. */
  enum Need {
    NONE,
    /** The region's rows, range or members have changed. */
    CHANGED,
    /** The region has not been compared whole for {@link CheckConfig#unchangedMillis}. */
    AGED
  }

  private record Compared(RegionEpoch epoch, long commitTs, long millis) {}

  private final CheckRecords records;
  private final long unchangedMillis;
  private final Map<Long, Compared> byRegion = new TreeMap<>();

  /** Blocks. */
  ComparedRegions(CheckRecords records, long unchangedMillis) {
    this.records = records;
    this.unchangedMillis = unchangedMillis;
    try (EngineCursor all = records.engine().cursor(Family.META, KeyRange.prefix(PREFIX), ReadTier.DISK)) {
      while (all.next()) {
        ByteReader in = new ByteReader(all.value());
        in.expectVersion(VERSION, "record of a comparison");
        byRegion.put(new ByteReader(all.key(), PREFIX.length, Long.BYTES).u64(),
            new Compared(new RegionEpoch(in.u64(), in.u64()), in.u64(), in.u64()));
        in.expectEnd();
      }
    }
  }

  /** @param rowsTs no row of the region was written after this timestamp */
  Need need(long region, RegionEpoch epoch, long rowsTs, long nowMillis) {
    Compared last = byRegion.get(region);
    if (last == null || !last.epoch.equals(epoch) || rowsTs > last.commitTs) return Need.CHANGED;
    return needsWhole(region, epoch, nowMillis) ? Need.AGED : Need.NONE;
  }

  /** False: a comparison of the keys that were written since the last one is enough. */
  boolean needsWhole(long region, RegionEpoch epoch, long nowMillis) {
    Compared last = byRegion.get(region);
    // The clock may have been ahead.
    return last == null || !last.epoch.equals(epoch) || Math.abs(nowMillis - last.millis) >= unchangedMillis;
  }

  /** As {@link #wasEqual}, but the time of the next whole comparison stays. Ignored without a record of the epoch. */
  void partWasEqual(long region, RegionEpoch epoch, long commitTs) {
    Compared last = byRegion.get(region);
    if (last != null && last.epoch.equals(epoch)) wasEqual(region, epoch, commitTs, last.millis);
  }

  /** The replicas were equal with all writes up to the timestamp. */
  void wasEqual(long region, RegionEpoch epoch, long commitTs, long nowMillis) {
    byRegion.put(region, new Compared(epoch, commitTs, nowMillis));
    records.write(new EngineBatch().put(Family.META, key(region), new ByteWriter().u8(VERSION).u64(epoch.version())
        .u64(epoch.confVersion()).u64(commitTs).u64(nowMillis).toByteArray()));
  }

  /** Forgets the regions that have left the store. */
  void keepOnly(Set<Long> regions) {
    EngineBatch left = new EngineBatch();
    for (long region : byRegion.keySet()) if (!regions.contains(region)) left.delete(Family.META, key(region));
    if (byRegion.keySet().retainAll(regions)) records.write(left);
  }

  private static byte[] key(long region) { return new ByteWriter().raw(PREFIX).u64(region).toByteArray(); }
}
