package io.vertikv.transfer.job;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures the ages of a {@link ScheduleRun}'s marks on this node's monotonic clock, from when the node first saw each. So neither a
 * step of a wall clock nor a difference between the nodes' clocks makes a backup early or late. Only the marks that a node finds at its
 * start are compared with its wall clock. Any thread.
 */
final class MarkAges {
  private final LongSupplier nanoTime;
  private final LongSupplier wallMillis;
  /** When each mark had the age 0, in milliseconds of the monotonic clock. */
  private final Map<Long, Long> origins = new HashMap<>();
  private boolean hasSeenBoard;

  MarkAges(LongSupplier nanoTime, LongSupplier wallMillis) {
    this.nanoTime = nanoTime;
    this.wallMillis = wallMillis;
  }

  /** For each board that comes into force at this node. */
  synchronized void see(JobBoard board) {
    Set<Long> marks = board.schedule().run() == null ? Set.of() : board.schedule().run().marks();
    origins.keySet().retainAll(marks);
    // A mark in the future is of a wrong clock. It counts as that far in the past, or the schedule would wait for the wrong time.
    for (long mark : marks)
      origins.putIfAbsent(mark, nowMillis() - (hasSeenBoard ? 0 : Math.abs(wallMillis.getAsLong() - mark)));
    hasSeenBoard = true;
  }

  /** 0 for a mark that was not seen yet. */
  synchronized long ageMillis(long mark) {
    return origins.containsKey(mark) ? nowMillis() - origins.get(mark) : 0;
  }

  private long nowMillis() { return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong()); }
}
