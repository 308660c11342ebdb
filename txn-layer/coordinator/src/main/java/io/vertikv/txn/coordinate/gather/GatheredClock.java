package io.vertikv.txn.coordinate.gather;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.region.direct.CopiedRow;
import io.vertikv.txn.split.KeyUnits;

/** The time and the unique ids of a {@link GatheredTx}, which it keeps ahead of those of the regions that it has read. */
public final class GatheredClock {
  /** Regions count their ids from their timestamps, which stay below this for five centuries. */
  private static final long GENERATIONS_MIN = 1L << 62;
  /** No time reaches this one, and the next is not yet a reading of a monotonic clock. */
  static final long NEVER = 1L << 61;

  /**
   * Random, because a region reserves no ids for a transaction. A key that was read as absent may be created and deleted before the commit, and the
   * garbage collection would take the transaction's rows for those of the deleted value.
   */
  private final long generationsFrom;
  private long nowMillis;
  private boolean clockMayBeWrong;
  /** The latest of the regions' clocks; {@link #nowMillis} stands still in a snapshot. */
  private long clockMillis;
  /** Of the state that is read; 0: the newest. */
  private long asOf;
  /** 0: the transaction may commit at any time. */
  private long deadlineMillis;
  /** The last moment at which all rows are alive on whose TTLs the commit rests. */
  private long aliveUntilMillis = NEVER;
  /** When it last read a unit for the first time, or scanned a region. */
  private long lastFirstReadMillis;
  private boolean frozen;
  /** What {@link #nowMillis} was when the run off the loop started: it must not change within a run. */
  private long frozenMillis;
  private long uniqueIdsFrom;
  private long uniqueIds;
  private long regionsUniqueId;
  /** As they were in the last pass over the members. */
  private long passMillis;
  private long passIdsFrom;

  GatheredClock(long nowMillis, long random) {
    this.nowMillis = nowMillis;
    generationsFrom = GENERATIONS_MIN + (random >>> 3);
  }

  long nowMillis() { return frozen ? frozenMillis : nowMillis; }

  /** Names its records: regions refuse a prewrite that is old by their clocks. */
  public long clockMillis() {
    return Math.max(clockMillis, nowMillis());
  }

  public long asOf() { return asOf; }

  /** From this time on, regions refuse its prewrite; 0: never. Only SQL calls {@link #commitBefore}, and its rows have no TTLs. */
  public long deadlineMillis() {
    return deadlineMillis != 0 || aliveUntilMillis == NEVER ? deadlineMillis : aliveUntilMillis + 1;
  }

  /** @param millis {@link #NEVER}: the commit rests on no TTL */
  void commitWhileAlive(long millis) {
    aliveUntilMillis = millis;
  }

  /** See {@link io.vertikv.txn.region.OpenTransaction#commitBefore}. */
  public void commitBefore(long millis) {
    deadlineMillis = millis;
  }

  void readAsOf(long ts, long millis) {
    asOf = ts;
    nowMillis = millis;
  }

  void freeze(boolean offLoop) {
    frozen = offLoop;
    frozenMillis = nowMillis;
  }

  /** Its node has not compared its clock yet, so the first time that it learns replaces the one that it began with. */
  public void distrust() {
    clockMayBeWrong = true;
  }

  /** To the time of its node, if that is known. */
  public void advance(Loop loop) {
    if (loop.timeTrust() != TimeTrust.UNKNOWN) advance(loop.wallMillis());
  }

  public void advance(long millis) {
    if (asOf == 0) nowMillis = clockMayBeWrong ? millis : Math.max(nowMillis, millis);
    else clockMillis = Math.max(clockMillis, millis);
    clockMayBeWrong = false;
  }

  /** Takes up only the region's clock and unique ids. */
  public void learn(ReadUnits reading) {
    advance(reading.clockMillis());
    learnUniqueId(reading.uniqueId());
  }

  /** After it has taken up the time of a reading or scan that has brought something new. */
  public void noteFirstRead() {
    lastFirstReadMillis = nowMillis;
  }

  long lastFirstReadMillis() { return lastFirstReadMillis; }

  /** @param id the greatest that a region has given out */
  void learnUniqueId(long id) {
    uniqueIdsFrom = Math.max(uniqueIdsFrom, id);
    regionsUniqueId = Math.max(regionsUniqueId, id);
  }

  /** False: the row's region is at a later time than the runs so far, or may have given out the same ids. */
  boolean admits(CopiedRow row) {
    return row.clockMillis() <= nowMillis && (uniqueIds == 0 || row.uniqueId() <= uniqueIdsFrom);
  }

  boolean isUnexpired(KeyUnits units, GatheredUnit unit) {
    return units.isUnexpired(unit.start, unit.value, nowMillis);
  }

  void beginPass() {
    passMillis = nowMillis;
    passIdsFrom = uniqueIdsFrom;
  }

  /** Since {@link #beginPass}, a region has turned out to have used ids that were given out here, or the time was set back. */
  boolean contradictsPass() {
    return uniqueIds > 0 && uniqueIdsFrom != passIdsFrom || nowMillis < passMillis;
  }

  boolean stoodStill() { return nowMillis == passMillis; }

  void beginIdsAfter(long id) { uniqueIdsFrom = id; }

  long uniqueId() { return uniqueIdsFrom + ++uniqueIds; }

  /** Counts as an id that was given out. */
  long newGeneration() {
    return generationsFrom + ++uniqueIds;
  }

  long idsGiven() { return uniqueIds; }

  /** Only the first so many stay given out. */
  void keepIds(long count) { uniqueIds = count; }

  boolean hasGiven(long generation) {
    return generation > generationsFrom && generation <= generationsFrom + uniqueIds;
  }

  /** The greatest that was given out; 0: none was. */
  public long lastUniqueId() {
    return uniqueIds == 0 ? 0 : uniqueIdsFrom + uniqueIds;
  }

  /** The greatest that it has given out, or has learned from a region. */
  public long greatestUniqueId() {
    return Math.max(regionsUniqueId, lastUniqueId());
  }
}
