package io.vertikv.placement.topology;

import io.vertikv.placement.report.LoadBucket;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionFlow;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.store.region.RegionEpoch;
import java.util.List;

/**
 * A region as its leader last described it. There is one of these for each of maybe a million regions, so it is flat, and
 * keeps the descriptor that it has for as long as reports say the same. Changed by {@link RegionTable} alone.
 */
public final class RegionEntry {
  /** Loads forget half of what they were in about 42 s. */
  static final int LOAD_MEMORY_MILLIS = 60_000;
  /** A load that was watched for less may have been a moment's: nothing is split or moved for it. */
  static final int LOAD_KNOWN_MILLIS = 10_000;

  RegionDescriptor region;
  int leaderPosition;
  long term;
  long bytes;
  long keys;
  private boolean oneKey;
  private boolean sizeIsOld;
  long readLoad;
  long writeLoad;
  int busyPermille;
  /** For how long the load of this range has been watched, up to {@link #LOAD_MEMORY_MILLIS}. */
  int watchedMillis;
  PeerHealth health;
  List<LoadBucket> buckets = List.of();
  long heardMillis;
  long rangeSinceMillis;
  long logPosition;
  /** For each peer, where it lies in its store's bag. */
  int[] slots;

  RegionEntry(RegionReport first, long now) {
    region = first.region();
    slots = new int[region.peers().size()];
    heardMillis = now;
    rangeSinceMillis = now;
    take(first, now);
  }

  void take(RegionReport report, long now) {
    leaderPosition = region.peers().positionOf(report.leader().peer());
    term = report.leader().term();
    // A new leader reports before it has measured the region.
    sizeIsOld = report.size().equals(RegionSize.EMPTY);
    if (!sizeIsOld) {
      bytes = report.size().bytes();
      keys = report.size().keys();
      oneKey = report.size().oneKey();
    }
    health = report.health().good() ? PeerHealth.GOOD : report.health();
    buckets = report.flow().buckets();
    heardMillis = now;
  }

  /**
   * What the load of the new range is has to be measured anew: a half may have all of it, or nothing. Until then it is taken to
   * bear all that is known of the ranges that it was made of, so that splits and merges do not change what their store seems to bear.
   */
  void wasSplit(long now) {
    rangeSinceMillis = now;
    watchedMillis = 0;
  }

  /** The size was that of another range. */
  void forgetSize() {
    bytes = 0;
    keys = 0;
  }

  /** A merge does not count as a change of the range, or each of many merges in a row would have to wait. */
  void inherit(RegionEntry replaced) {
    rangeSinceMillis = Math.max(rangeSinceMillis, replaced.rangeSinceMillis);
    readLoad += replaced.readLoad;
    writeLoad += replaced.writeLoad;
  }

  /** Each report counts for the time that it covers: at first as a plain mean, later forgetting what is long ago. */
  void takeLoad(RegionFlow flow, long queryCostBytes) {
    long millis = flow.intervalMillis();
    if (millis == 0) return;
    // A leader stops reporting after a whole minute without load, so nothing of the earlier load may remain.
    double weight = millis >= LOAD_MEMORY_MILLIS && flow.isIdle() ? 1 : (double) millis / (watchedMillis + millis);
    readLoad += (long) ((flow.read().loadPerSecond(queryCostBytes, millis) - readLoad) * weight);
    writeLoad += (long) ((flow.write().loadPerSecond(queryCostBytes, millis) - writeLoad) * weight);
    busyPermille += (int) ((Math.min(1, (double) flow.busyMillis() / millis) * 1000 - busyPermille) * weight);
    watchedMillis = (int) Math.min(LOAD_MEMORY_MILLIS, watchedMillis + millis);
  }

  public long id() { return region.id(); }

  public RegionDescriptor region() { return region; }

  public RegionPeers peers() { return region.peers(); }

  public RegionEpoch epoch() { return region.epoch(); }

  public RegionPeer leader() { return region.peers().at(leaderPosition); }

  public long term() { return term; }

  /** Of the region's last change in the {@link RouteLog}. */
  public long logPosition() { return logPosition; }

  public long bytes() { return bytes; }

  public long keys() { return keys; }

  /** False: no leader has reported a size for this range, so the region may be large. */
  public boolean isMeasured() {
    return bytes > 0;
  }

  /** The size comes from the last report, and not from an earlier leader. */
  public boolean hasFreshSize() {
    return isMeasured() && !sizeIsOld;
  }

  /** Whether the region's leader has found that all rows belong to one key, which no split divides. */
  public boolean holdsOneKey() {
    return oneKey && isMeasured();
  }

  /** Bytes a second, a command counting as some; smoothed. */
  public long readLoad() {
    return readLoad;
  }

  /** Bytes a second, a command counting as some; smoothed. */
  public long writeLoad() {
    return writeLoad;
  }

  /** Of reads and writes. */
  public long load() {
    return readLoad + writeLoad;
  }

  /** The share of one loop's time that the region takes at its leader; smoothed. */
  public int busyPermille() {
    return busyPermille;
  }

  /** Of this very range, and for more than a moment. */
  public boolean loadKnown() {
    return watchedMillis >= LOAD_KNOWN_MILLIS;
  }

  public PeerHealth health() { return health; }

  public List<LoadBucket> buckets() { return buckets; }

  public long heardMillis() { return heardMillis; }

  /** When a part of this range last came from a split, or this leader first heard of it. */
  public long rangeSinceMillis() {
    return rangeSinceMillis;
  }
}
