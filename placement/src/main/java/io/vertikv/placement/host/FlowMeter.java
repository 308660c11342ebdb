package io.vertikv.placement.host;

import io.vertikv.placement.report.RegionFlow;
import io.vertikv.placement.report.Traffic;

/**
 * What has gone through a region since placement was last told of it. It begins anew when the region is led here anew, or has another
 * range: time as a follower would count as time without load, and the load of what was split off as that of the rest.
 */
public final class FlowMeter {
  /** A region that has something to do is told of so often, others once a minute. */
  static final long BUSY_MILLIS = 10_000;
  private static final long BUSY_PER_SECOND = 100;
  /** Or this part of its loop's time, for a few slow commands. */
  private static final long BUSY_PART = 10;
  private static final long MILLIS = 1_000;

  private final RegionLoad load;
  private long reads;
  private long writes;
  private long writtenBytes;
  private long busyMillis;
  private long sinceMillis;
  private long term;
  private long version;

  /** @param nowMillis may be a little ahead of the time by which it is asked first: one turn reads the clock more than once */
  public FlowMeter(RegionLoad load, long nowMillis) {
    this.load = load;
    take(nowMillis);
  }

  /** The region as it is led now; called before anything is asked. */
  void of(long leaderTerm, long rangeVersion, long nowMillis) {
    if (leaderTerm == term && rangeVersion == version) return;
    term = leaderTerm;
    version = rangeVersion;
    take(nowMillis);
  }

  boolean isBusy(long nowMillis) {
    long millis = nowMillis - sinceMillis;
    long queries = load.reads() - reads + load.writes() - writes;
    return millis >= BUSY_MILLIS
        && (queries * MILLIS >= BUSY_PER_SECOND * millis || (load.busyMillis() - busyMillis) * BUSY_PART >= millis);
  }

  /** What is lost on its way is not told again: a load is a rate, and the next one is as good. */
  RegionFlow take(long nowMillis) {
    RegionFlow flow = new RegionFlow(new Traffic(load.reads() - reads, 0),
        new Traffic(load.writes() - writes, load.writtenBytes() - writtenBytes), Math.max(0, nowMillis - sinceMillis),
        load.takeBuckets(), load.busyMillis() - busyMillis);
    busyMillis = load.busyMillis();
    reads = load.reads();
    writes = load.writes();
    writtenBytes = load.writtenBytes();
    sinceMillis = nowMillis;
    return flow;
  }
}
