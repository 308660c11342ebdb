package io.vertikv.store.admission;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Bounds the work that one loop has in flight by the time that it takes. Work is measured in the bytes of commands.
 *
 * <p>By Little's law, commands take the <em>target</em> time if as much work is in flight as the cluster finishes in that time. So the window is set to that
 * amount after each period in which commands were slow and more work was waiting. After any other period it returns towards its size at rest.
 *
 * <p>A command that has not ended within its period or the next one leaves the window. It probably waits for a lock or a leader, and must not keep out
 * the commands on other keys. But while most commands that end are so old, the queue inside is simply long, and they all count.
 */
final class AdmissionWindow {
  private static final long PERIOD_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
  /** A period spans several batches, whose commands end together. */
  private static final int TARGETS_PER_PERIOD = 2;
  /** The window doubles in each period without a queue, and is back at its size at rest after so many. */
  private static final int DOUBLINGS_MAX = 16;
  /** In each period, connections that have used little may exceed the window by this part of it. */
  private static final int RESERVE_DIVISOR = 4;
  /** What is added to each window is at most so many commands, since short commands can be as slow as long ones. */
  private static final int ADDED_COMMANDS_MAX = 128;

  private final Supplier<AdmissionLimits> limits;
  private final LongSupplier replicationMillis;
  private long bytesMax;
  private boolean overloaded;
  private long targetNanos;
  private long periodNanos;
  private long periodStartNanos;
  private long previousStartNanos;
  /** In flight, of the commands that were admitted in this period, and in the previous one. */
  private long bytes;
  private long previousBytes;
  /** In flight since earlier periods. */
  private long oldBytes;
  private boolean countsOld;
  private long previousFinishedBytes;
  // Of this period.
  private long finishedBytes;
  private long finishedCommands;
  private long finishedOldCommands;
  private long finishedNanos;
  private long reserveBytes;
  private boolean hasRefused;

  /** @param replicationMillis how long a command may take by distance and disks alone */
  AdmissionWindow(Supplier<AdmissionLimits> limits, LongSupplier replicationMillis, long nowNanos) {
    this.limits = limits;
    this.replicationMillis = replicationMillis;
    periodStartNanos = nowNanos;
    beginPeriod(nowNanos);
    bytesMax = bytesAtRest();
  }

  boolean hasRoom() { return bytes + previousBytes + (countsOld ? oldBytes : 0) < bytesMax; }

  /** A long queue inside would never shrink if the reserve let in more than has ended. */
  boolean hasReserve() {
    return reserveBytes < (countsOld ? Math.min(bytesMax, previousFinishedBytes) : bytesMax) / RESERVE_DIVISOR;
  }

  void useReserve(long commandBytes) { reserveBytes += commandBytes; }

  /** True if commands were slow in the last period, and more work was waiting. */
  boolean isOverloaded() {
    return overloaded;
  }

  long periodMillis() { return TimeUnit.NANOSECONDS.toMillis(periodNanos); }

  /** Notes that a command has to wait. */
  void refused() {
    hasRefused = true;
  }

  void admitted(int commandBytes, long nowNanos) {
    advance(nowNanos);
    bytes += commandBytes;
  }

  /** The command has its outcome. */
  void finished(int commandBytes, long admittedNanos, long tookNanos, long nowNanos) {
    withdrawn(commandBytes, admittedNanos);
    finishedBytes += commandBytes;
    finishedCommands++;
    if (admittedNanos - previousStartNanos < 0) finishedOldCommands++;
    // A few commands that have waited long for a lock must not make all seem slow.
    finishedNanos += Math.min(tookNanos, periodNanos);
    advance(nowNanos);
  }

  /** The command waits for other clients, so its time says nothing about the load. */
  void withdrawn(int commandBytes, long admittedNanos) {
    if (admittedNanos - periodStartNanos >= 0) bytes -= commandBytes;
    else if (admittedNanos - previousStartNanos >= 0) previousBytes -= commandBytes;
    else oldBytes -= commandBytes;
  }

  /** Ends the period if its time is over. */
  void advance(long nowNanos) {
    long elapsedNanos = nowNanos - periodStartNanos;
    if (elapsedNanos < periodNanos) return;
    // Commands that are stuck say nothing about the cluster's speed.
    if (finishedCommands > 0 || !hasRefused) resize(elapsedNanos);
    countsOld = 2 * finishedOldCommands > finishedCommands;
    beginPeriod(nowNanos);
  }

  private void resize(long elapsedNanos) {
    long inTargetTime = addedBytes() + (long) ((double) finishedBytes * targetNanos / elapsedNanos);
    boolean wereSlow = 2 * finishedNanos > finishedCommands * targetNanos;
    overloaded = wereSlow && (hasRefused || bytes + previousBytes > inTargetTime);
    long doubled = bytesMax << Math.min(elapsedNanos / periodNanos, DOUBLINGS_MAX);
    bytesMax = overloaded ? inTargetTime : Math.max(inTargetTime, Math.min(doubled, bytesAtRest()));
  }

  private long addedBytes() {
    long bytesMin = limits.get().bytesMin();
    return finishedCommands == 0 ? bytesMin : Math.min(bytesMin, ADDED_COMMANDS_MAX * finishedBytes / finishedCommands);
  }

  /** The size grows with the target, so that a long pipeline to distant replicas needs no further round trips. */
  private long bytesAtRest() {
    AdmissionLimits now = limits.get();
    return now.bytesAtRest() * Math.max(1, TimeUnit.NANOSECONDS.toMillis(targetNanos)) / Math.max(1, now.queueMillis());
  }

  private void beginPeriod(long nowNanos) {
    targetNanos = TimeUnit.MILLISECONDS.toNanos(limits.get().queueMillis() + replicationMillis.getAsLong());
    periodNanos = Math.max(PERIOD_NANOS_MIN, TARGETS_PER_PERIOD * targetNanos);
    previousStartNanos = periodStartNanos;
    periodStartNanos = nowNanos;
    oldBytes += previousBytes;
    previousBytes = bytes;
    bytes = 0;
    previousFinishedBytes = finishedBytes;
    finishedBytes = 0;
    finishedCommands = 0;
    finishedOldCommands = 0;
    finishedNanos = 0;
    reserveBytes = 0;
    hasRefused = false;
  }
}
