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
 * the commands on other keys. But if most commands that end are so old, the queue inside is simply long. Then all commands count, and count as slow, for as
 * long as those have taken, since the next large batch may end only then. Before any old command has ended, the two cases look alike. So when
 * much work grows old, the window is small for a while.
 */
final class AdmissionWindow {
  private static final long PERIOD_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
  /** A period spans several batches, whose commands end together. */
  private static final int TARGETS_PER_PERIOD = 2;
  /** Commands that take longer have probably waited for a lock or a leader. */
  private static final long LONG_QUEUE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1_500);
  /** The window doubles in each period without a queue, and is back at its size at rest after so many. */
  private static final int DOUBLINGS_MAX = 16;
  /** In each period, connections that have used little may exceed the window by this part of it. */
  private static final int RESERVE_DIVISOR = 4;
  /** What is added to each window is at most so many commands, since short commands can be as slow as long ones. */
  private static final int ADDED_COMMANDS_MAX = 128;
  /** Nor is more added than ends in so many target times, or costly commands would wait inside until their deadlines. */
  private static final int ADDED_TARGETS_MAX = 10;
  /** With fewer commands, batches would be small, and the throughput would fall further. */
  private static final int ADDED_COMMANDS_MIN = 16;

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
  private long countsOldUntilNanos;
  /** The last end of a period at which little work was old. */
  private long fewOldNanos;
  private long previousFinishedBytes;
  // Of this period.
  private long finishedBytes;
  private long finishedCommands;
  private long finishedOldCommands;
  private long finishedOldNanos;
  private long finishedNanos;
  private long reserveBytes;
  private boolean hasRefused;

  /** @param replicationMillis how long a command may take by distance and disks alone */
  AdmissionWindow(Supplier<AdmissionLimits> limits, LongSupplier replicationMillis, long nowNanos) {
    this.limits = limits;
    this.replicationMillis = replicationMillis;
    periodStartNanos = nowNanos;
    countsOldUntilNanos = nowNanos;
    fewOldNanos = nowNanos;
    beginPeriod(nowNanos);
    bytesMax = bytesAtRest();
  }

  boolean hasRoom() { return bytes + previousBytes + (countsOld ? oldBytes : 0) < bytesMax; }

  /** A long queue inside would never shrink if the reserve let in more than has ended, apart from one command in each period. */
  boolean hasReserve() {
    return reserveBytes < bytesMax / RESERVE_DIVISOR
        && (!countsOld || reserveBytes <= previousFinishedBytes / RESERVE_DIVISOR);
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
    if (admittedNanos - previousStartNanos < 0) {
      finishedOldCommands++;
      finishedOldNanos += Math.min(tookNanos, LONG_QUEUE_NANOS_MAX);
    }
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
    if (2 * finishedOldCommands > finishedCommands)
      countsOldUntilNanos = periodStartNanos + periodNanos + finishedOldNanos / finishedOldCommands;
    countsOld = countsOldUntilNanos - nowNanos > 0;
    if (!hasRefused || 2 * (oldBytes + previousBytes) <= bytesMax) fewOldNanos = nowNanos;
    boolean mayBeLongQueue = fewOldNanos != nowNanos && nowNanos - fewOldNanos < LONG_QUEUE_NANOS_MAX;
    // Commands that are stuck say nothing about the cluster's speed.
    if (finishedCommands > 0 || !hasRefused || mayBeLongQueue) resize(elapsedNanos, countsOld || mayBeLongQueue);
    beginPeriod(nowNanos);
  }

  private void resize(long elapsedNanos, boolean hasLongQueue) {
    double targetShare = (double) targetNanos / elapsedNanos;
    long inTargetTime = addedBytes(finishedCommands * targetShare) + (long) (finishedBytes * targetShare);
    boolean wereSlow = hasLongQueue || 2 * finishedNanos > finishedCommands * targetNanos;
    overloaded = wereSlow && (hasRefused || bytes + previousBytes > inTargetTime);
    long doubled = bytesMax << Math.min(elapsedNanos / periodNanos, DOUBLINGS_MAX);
    bytesMax = overloaded ? inTargetTime : Math.max(inTargetTime, Math.min(doubled, bytesAtRest()));
  }

  private long addedBytes(double commandsInTargetTime) {
    long bytesMin = limits.get().bytesMin();
    if (finishedCommands == 0) return bytesMin;
    long commands = Math.clamp((long) (ADDED_TARGETS_MAX * commandsInTargetTime), ADDED_COMMANDS_MIN,
        ADDED_COMMANDS_MAX);
    return Math.min(bytesMin, commands * finishedBytes / finishedCommands);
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
    finishedOldNanos = 0;
    finishedNanos = 0;
    reserveBytes = 0;
    hasRefused = false;
  }
}
