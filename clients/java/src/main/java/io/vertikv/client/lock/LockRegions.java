package io.vertikv.client.lock;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The ranges of the regions in which the sessions of a process have locked rows. An outdated one is refused by its region. Any thread. */
public final class LockRegions {
  /** Regions of dropped tables are not noticed, so all are forgotten at this number. */
  private static final int REGIONS_MAX = 100_000;

  /** A region's range of raw keys at one version. */
  static final class Region {
    final byte[] start;
    final byte[] end;
    final long version;

    Region(byte[] start, byte[] end, long version) {
      this.start = start;
      this.end = end;
      this.version = version;
    }

    /** For a key whose region is not known. No region has that version, so the answer tells the range. */
    static Region unknownAt(byte[] key) {
      return new Region(key, Arrays.copyOf(key, key.length + 1), -1);
    }

    boolean contains(byte[] key) {
      return Arrays.compareUnsigned(start, key) <= 0 && Arrays.compareUnsigned(key, end) < 0;
    }
  }

  private final NavigableMap<byte[], Region> byStart = new TreeMap<>(Arrays::compareUnsigned);

  /** Null if it is not known. */
  synchronized Region of(byte[] key) {
    Map.Entry<byte[], Region> floor = byStart.floorEntry(key);
    return floor != null && floor.getValue().contains(key) ? floor.getValue() : null;
  }

  /** Returns the object that stands for the region. */
  synchronized Region learn(Region region) {
    Region before = of(region.start);
    if (before != null && before.version == region.version && Arrays.equals(before.end, region.end)) return before;
    if (before != null) byStart.remove(before.start);
    if (byStart.size() >= REGIONS_MAX) byStart.clear();
    byStart.subMap(region.start, region.end).clear();
    byStart.put(region.start, region);
    return region;
  }
}
