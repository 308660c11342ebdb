package io.vertikv.placement.report;

/**
 * About how much a region holds.
 *
 * @param keys   each element of a collection counts
 * @param oneKey the leader has looked for a split, and found that all rows belong to one key
 */
public record RegionSize(long bytes, long keys, boolean oneKey) {
  /** What a leader reports until it has measured its region. A measured region has at least a byte. */
  public static final RegionSize EMPTY = new RegionSize(0, 0);

  /** A sum stands for so many regions if at most one in so many is missing from it. In a large cluster some split is always recent. */
  private static final int REGIONS_PER_UNMEASURED = 100;

  /** Whether the sum of the sizes of some regions may be shown as their size. */
  public static boolean isSumKnown(long regions, long unmeasured) {
    return unmeasured * REGIONS_PER_UNMEASURED <= regions;
  }

  public RegionSize {
    if (bytes < 0 || keys < 0) throw new IllegalArgumentException("negative size");
  }

  public RegionSize(long bytes, long keys) { this(bytes, keys, false); }
}
