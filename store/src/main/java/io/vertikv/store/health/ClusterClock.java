package io.vertikv.store.health;

import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.loop.WallClock;
import java.util.function.LongSupplier;

/**
 * A node's wall time. Once {@link ClockComparison} has set an offset, the cluster's time is the monotonic clock plus that offset, and the
 * machine's clock is used only while it is within {@link #TOLERANCE_MILLIS} of it. So a step of the machine's clock has no effect, not even on
 * one reading. Without an offset, as on a single node, it is the machine's clock. Any thread.
 */
public final class ClusterClock implements WallClock {
  /** Clocks that differ by no more than this agree. */
  public static final long TOLERANCE_MILLIS = 500;

  private static final long NONE = Long.MIN_VALUE;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final LongSupplier systemMillis;
  private final LongSupplier nanoTime;
  private volatile long offsetMillis = NONE;
  private volatile TimeTrust trust = TimeTrust.UNCONFIRMED;
  /** Another store has confirmed a much later time, and no majority decides. To fall back from that time would revive keys. */
  private volatile boolean disputed;
  /** The last reading of the machine's clock, if it was within the tolerance. So the monotonic clock is read once a millisecond. */
  private volatile long checkedMillis = NONE;

  /** @param nanoTime the monotonic clock of the node's loops */
  public ClusterClock(LongSupplier systemMillis, LongSupplier nanoTime) {
    this.systemMillis = systemMillis;
    this.nanoTime = nanoTime;
  }

  @Override
  public long millis() {
    long system = systemMillis.getAsLong();
    return system == checkedMillis ? system : checked(system);
  }

  private long checked(long system) {
    long offset = offsetMillis;
    long cluster = offset == NONE ? system : toMillis(nanoTime.getAsLong()) + offset;
    boolean agrees = Math.abs(system - cluster) <= TOLERANCE_MILLIS;
    long checked = agrees ? system : NONE;
    if (checkedMillis != checked) checkedMillis = checked;
    return agrees ? system : cluster;
  }

  @Override
  public TimeTrust trust() { return disputed ? TimeTrust.UNCONFIRMED : trust; }

  /** For the answer to a probe. */
  public ProbedStatus.Clocks readings() {
    return new ProbedStatus.Clocks(systemMillis.getAsLong(), millis(), wasConfirmed());
  }

  /** Also while the time is disputed. */
  boolean wasConfirmed() { return trust == TimeTrust.CONFIRMED; }

  long nanoTime() { return nanoTime.getAsLong(); }

  ClockOffset machineOffset() {
    long beforeNanos = nanoTime();
    return ClockOffset.of(systemMillis.getAsLong(), beforeNanos, nanoTime());
  }

  boolean hasOffset() { return offsetMillis != NONE; }

  long offsetMillis() { return offsetMillis; }

  void setOffset(long millis) {
    offsetMillis = millis;
    checkedMillis = NONE;
  }

  void setTrust(TimeTrust reached) { trust = reached; }

  void setDisputed(boolean present) { disputed = present; }

  static long toMillis(long nanos) { return Math.floorDiv(nanos, NANOS_PER_MILLI); }
}
