package io.vertikv.txn.region.check;

/**
 * The settings of the consistency check.
 *
 * @param intervalMillis  between two background comparisons of a region that changes; 0: nothing is checked in the background
 * @param unchangedMillis between two comparisons of all keys of a region, changed or not
 * @param scrubMillis     between two reads of each file
 * @param bytesPerSecond  what a store reads for checks; 0: as much as these periods need
 */
public record CheckConfig(long intervalMillis, long unchangedMillis, long scrubMillis, long bytesPerSecond) {
  private static final int UNCHANGED_INTERVALS = 28;
  private static final int SCRUB_INTERVALS = 7;

  public static CheckConfig of(long intervalMillis, long bytesPerSecond) {
    return new CheckConfig(intervalMillis, UNCHANGED_INTERVALS * intervalMillis, SCRUB_INTERVALS * intervalMillis,
        bytesPerSecond);
  }
}
