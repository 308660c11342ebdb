package io.vertikv.placement.host;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The times at which one loop of a stopping store begins to hand over its busy regions. A transfer pauses its region, and the pause is long if
 * the target has just started. A client with many keys waits for all regions that pause together, so the busy regions go one after the other.
 */
public final class HandOverPace {
  /** Between two transfers of one store. A target that has just started needs about so long for one. */
  static final long GAP_NANOS_MAX = 500_000_000L;

  private final long beginNanos;
  /** By region. */
  private final Map<Long, Long> delayNanos = new HashMap<>();

  /** All groups are due from this time on. */
  public HandOverPace(long beginNanos) { this.beginNanos = beginNanos; }

  /**
   * @param busy the regions that take turns; all other groups are due at the beginning
   * @param spreadNanos all regions are due within this time
   * @param loops each has an equal part of that time at most
   * @param claimedNanos shared by the store's loops, from 0. Each loop takes its turns after those that are claimed, so no loop waits for a message
   */
  public HandOverPace(long beginNanos, long spreadNanos, List<Long> busy, int loops, AtomicLong claimedNanos) {
    this(beginNanos);
    if (busy.isEmpty()) return;
    long gapNanos = Math.min(GAP_NANOS_MAX, spreadNanos / busy.size() / loops);
    long firstNanos = claimedNanos.getAndAdd(busy.size() * gapNanos);
    for (int i = 0; i < busy.size(); i++) delayNanos.put(busy.get(i), firstNanos + i * gapNanos);
  }

  /** When the group's hand-over may begin. */
  public long dueNanos(long group) {
    return beginNanos + delayNanos.getOrDefault(group, 0L);
  }
}
