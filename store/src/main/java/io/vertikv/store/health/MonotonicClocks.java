package io.vertikv.store.health;

import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/**
 * The monotonic clock of this store's process, and upper bounds for those of the other stores. With them, one store can set a deadline
 * that another one enforces, whatever their wall clocks say. Like Raft's leases, the bounds need only a limited drift.
 *
 * <p>A <i>reading</i> counts milliseconds from a number that the process draws at its start, among 2<sup>60</sup>. So a reading also
 * identifies its clock, a restarted store has a new clock, and a reading plus a few seconds is a deadline on the same clock. The three
 * highest bits of a reading are 010, which no wall time has. Any thread, except where a method says otherwise.
 */
public final class MonotonicClocks {
  /** A deadline belongs to the clock that is at most so far before it. A store's reading is kept as long. */
  public static final long HORIZON_MILLIS = 60_000;

  private static final long FIRST_READING = 1L << 62;
  private static final int READING_BITS = 61;
  private static final int ORIGIN_BITS = 60;
  private static final int PERMILLE = 1_000;
  /** A reading and the time since its probe are both rounded down. */
  private static final int ROUNDING_MILLIS = 3;

  private final LongSupplier nanoTime;
  private final int driftPermille;
  private final long origin;
  private final long startNanos;
  /** The latest reading of each other clock, with the time at which this store sent the probe for it. */
  private final NavigableMap<Long, Long> askedNanos = new ConcurrentSkipListMap<>();

  /**
   * @param random drawn anew by each process
   * @param nanoTime the monotonic clock of the node's loops
   * @param driftPermille by how much the rates of two stores' clocks may differ
   */
  public MonotonicClocks(long random, LongSupplier nanoTime, int driftPermille) {
    this.nanoTime = nanoTime;
    this.driftPermille = driftPermille;
    origin = FIRST_READING + (random >>> (Long.SIZE - ORIGIN_BITS));
    startNanos = nanoTime.getAsLong();
  }

  /** False for a wall time. */
  public static boolean isReading(long millis) {
    return millis >>> READING_BITS == FIRST_READING >>> READING_BITS;
  }

  /** Of this store's clock. */
  public long reading() {
    return readingAt(nanoTime.getAsLong());
  }

  /** Of this store's clock, at that time of its loops. */
  public long readingAt(long nanos) {
    return origin + ClusterClock.toMillis(nanos - startNanos);
  }

  /** True if the deadline's clock has certainly not reached it. False also if this store does not know that clock. */
  public boolean isBefore(long deadline) {
    if (isShortlyBefore(reading(), deadline)) return true;
    Map.Entry<Long, Long> other = askedNanos.floorEntry(deadline);
    if (other == null) return false;
    long passedMillisMax = millisSince(other.getValue()) * PERMILLE / (PERMILLE - driftPermille) + ROUNDING_MILLIS;
    return isShortlyBefore(other.getKey() + passedMillisMax, deadline);
  }

  /** On the home loop. The other store has read its clock after the probe was sent, however long the answer took. */
  public void answered(PeerProbes.Answer answer) {
    long reading = answer.status().clocks().monotonicMillis();
    if (!isReading(reading)) return;
    askedNanos.put(reading, answer.sentNanos());
    askedNanos.subMap(reading - HORIZON_MILLIS, reading).clear();
  }

  /** On the home loop. Forgets the clocks of processes that have ended, or have long been out of reach. */
  public void everySecond() {
    askedNanos.values().removeIf(nanos -> millisSince(nanos) > HORIZON_MILLIS);
  }

  int keptReadings() { return askedNanos.size(); }

  private long millisSince(long nanos) { return ClusterClock.toMillis(nanoTime.getAsLong() - nanos); }

  private static boolean isShortlyBefore(long reading, long deadline) {
    return reading < deadline && deadline - reading <= HORIZON_MILLIS;
  }
}
