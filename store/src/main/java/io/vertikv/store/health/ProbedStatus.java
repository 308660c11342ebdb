package io.vertikv.store.health;

/**
 * A store's answer to a probe.
 *
 * @param leaders the regions that it leads
 * @param roundTrips to all stores that answer its own probes over a direct link
 */
public record ProbedStatus(Clocks clocks, Pace pace, int leaders, RoundTrips roundTrips) {

  /**
   * Read when the probe was answered. Wall times are milliseconds since 1970.
   *
   * @param systemMillis the machine's wall clock
   * @param clusterMillis the time that the store uses
   * @param confirmed that time was once compared with a majority's
   * @param monotonicMillis a reading of {@link MonotonicClocks}; 0 until the cluster's version lets stores report that
   */
  public record Clocks(long systemMillis, long clusterMillis, boolean confirmed, long monotonicMillis) {
    /** Only the wall times. */
    public Clocks(long systemMillis, long clusterMillis, boolean confirmed) {
      this(systemMillis, clusterMillis, confirmed, 0);
    }

    public Clocks withMonotonic(long reading) { return new Clocks(systemMillis, clusterMillis, confirmed, reading); }
  }

  /**
   * @param stalledSeconds for how long its log or one of its loops has made no progress
   * @param timestampWaitSeconds for how long it has waited for timestamps without getting any
   * @param syncMillis how long syncs of its log have lately taken; 0: there were none
   * @param lagMillis how long a request has lately waited for its slowest loop, on average
   * @param slow it is much slower than the other stores, and should lead nothing
   * @param pressurePercent how much its engine slows writers; 0 also until the cluster's version lets stores report that
   */
  public record Pace(int stalledSeconds, int timestampWaitSeconds, int syncMillis, int lagMillis, boolean slow,
      int pressurePercent) {
    public static final Pace HEALTHY = new Pace(0, 0, 0, 0, false);

    /** Of a store whose engine keeps up. */
    public Pace(int stalledSeconds, int timestampWaitSeconds, int syncMillis, int lagMillis, boolean slow) {
      this(stalledSeconds, timestampWaitSeconds, syncMillis, lagMillis, slow, 0);
    }
  }

  /** Whether it makes progress and is not slow, so that it may be given leaders. */
  public boolean isHealthy() {
    return pace.stalledSeconds() == 0 && !pace.slow();
  }

  /** Whether it has a working direct link to that store. */
  public boolean reaches(long store) {
    return roundTrips.has(store);
  }
}
