package io.vertikv.placement.host;

import io.vertikv.placement.report.RegionFlow;
import io.vertikv.placement.report.Traffic;
import java.util.List;

/**
 * Measures what has gone through a region since its last report, and says when that is worth a report. A busy region is reported every ten
 * seconds, one with a light load every minute, and one with less counts as idle and is reported only to take an earlier load back.
 *
 * <p>The meter starts anew when the region is led here anew, or has another range: time as a follower would count as time without
 * load, and the load of what was split off as that of the rest.
 */
public final class FlowMeter {
  static final long BUSY_MILLIS = 10_000;
  static final long LIGHT_MILLIS = 60_000;
  private static final long BUSY_PER_SECOND = 100;
  /** Or this part of its loop's time, for a few slow commands. */
  private static final long BUSY_PART = 10;
  /** A light load is at least this part of a busy one, or writes so many bytes a second. */
  private static final long LIGHT_PART = 10;
  private static final long LIGHT_BYTES_PER_SECOND = 8 << 10;
  private static final long MILLIS = 1_000;

  private final RegionLoad load;
  private long reads;
  private long writes;
  private long writtenBytes;
  private long busyMillis;
  private long sinceMillis;
  private long term;
  private long version;
  /** Placement may assume a load, from a report of this leader, of an earlier one, or of the region before a split. */
  private boolean loadAssumed;
  /** The last minute had no load, and nothing has happened since. */
  private boolean resting;

  /** @param nowMillis may be a little ahead of the time by which it is asked first: one turn reads the clock more than once */
  public FlowMeter(RegionLoad load, long nowMillis) {
    this.load = load;
    restart(nowMillis);
  }

  /** Takes the region as it is led now. Call it before the other methods, whenever something may have happened in the region. */
  void of(long leaderTerm, long rangeVersion, long nowMillis) {
    // The hours in which a region rested must not dilute its new load.
    if (resting) sinceMillis = Math.max(sinceMillis, nowMillis - LIGHT_MILLIS);
    if (leaderTerm == term && rangeVersion == version) return;
    term = leaderTerm;
    version = rangeVersion;
    restart(nowMillis);
    loadAssumed = true;
    resting = false;
  }

  /** Whether the load alone is a reason for a report. */
  boolean isDue(long nowMillis) {
    long millis = nowMillis - sinceMillis;
    return millis >= BUSY_MILLIS && reaches(1, millis) || millis >= LIGHT_MILLIS && (loadAssumed || isLight(millis));
  }

  /** Whether the load is at least this part of a busy region's. */
  private boolean reaches(long part, long millis) {
    long queries = load.reads() - reads + load.writes() - writes;
    return queries * MILLIS * part >= BUSY_PER_SECOND * millis
        || (load.busyMillis() - busyMillis) * BUSY_PART * part >= millis;
  }

  private boolean isLight(long millis) {
    return reaches(LIGHT_PART, millis)
        || (load.writtenBytes() - writtenBytes) * MILLIS >= LIGHT_BYTES_PER_SECOND * millis;
  }

  /** Call it when no report is due. Returns whether one may become due by time alone, so that the meter must be asked again. */
  boolean keepsMeasuring(long nowMillis) {
    if (nowMillis - sinceMillis >= LIGHT_MILLIS) {
      restart(nowMillis);
      resting = true;
    } else if (resting && isLight(Math.max(BUSY_MILLIS, nowMillis - sinceMillis))) {
      resting = false;
    }
    return !resting;
  }

  /** The load for a report. A load that is lost on its way is not sent again: it is a rate, and the next one is as good. */
  RegionFlow take(long nowMillis) {
    long millis = Math.max(0, nowMillis - sinceMillis);
    boolean idle = millis >= LIGHT_MILLIS && !isLight(millis);
    RegionFlow measured = restart(nowMillis);
    loadAssumed = !idle && (loadAssumed || !measured.isIdle());
    resting = !loadAssumed;
    return idle ? new RegionFlow(Traffic.NONE, Traffic.NONE, millis, List.of()) : measured;
  }

  /** The last report may not have arrived, so placement may still assume the load before it. */
  void reportLost() {
    loadAssumed = true;
    resting = false;
  }

  private RegionFlow restart(long nowMillis) {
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
