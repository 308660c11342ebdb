package io.vertikv.placement.report;

/**
 * How much a store has used, in the last seconds, of the resources that leaders need. Shares are from 0 to {@link #FULL}.
 *
 * @param loopsPermille   the mean busy share of the event loops
 * @param workersPermille the share of the other processors that clients' work on worker threads has taken
 * @param cachePermille   how full the row cache is
 * @param misses          in a second: the rows that were read from the engine, because the cache had no room for them
 */
public record StoreUsage(int loopsPermille, int workersPermille, int cachePermille, Traffic misses) {
  public static final int FULL = 1000;
  /** Loops or workers are overloaded from this share on. */
  public static final int OVERLOAD_PERMILLE = 700;
  /** Also of a cluster version without gathered leaders. */
  public static final StoreUsage NONE = new StoreUsage(0, 0, 0, Traffic.NONE);

  private static final int REPORTED_PERMILLE_MIN = 100;
  private static final int REPORTED_MISSES_MIN = 100;

  public StoreUsage {
    for (int share : new int[]{loopsPermille, workersPermille, cachePermille})
      if (share < 0 || share > FULL) throw new IllegalArgumentException("a share of " + share + " permille");
  }

  /** Whether the change is worth a report ahead of time. */
  public boolean differsFrom(StoreUsage reported) {
    // A few misses of large rows spread the leaders, so their end counts although the change is small.
    if (misses.equals(Traffic.NONE) && !reported.misses.equals(Traffic.NONE)) return true;
    long fewerMisses = Math.min(misses.queries(), reported.misses.queries());
    return differs(loopsPermille, reported.loopsPermille) || differs(workersPermille, reported.workersPermille)
        || Math.abs(misses.queries() - reported.misses.queries()) >= Math.max(REPORTED_MISSES_MIN, fewerMisses);
  }

  /** A smoothed share rises in ever smaller steps, so the step that begins an overload is often a small one. */
  private static boolean differs(int permille, int reported) {
    return Math.abs(permille - reported) >= REPORTED_PERMILLE_MIN
        || permille >= OVERLOAD_PERMILLE && reported < OVERLOAD_PERMILLE;
  }
}
