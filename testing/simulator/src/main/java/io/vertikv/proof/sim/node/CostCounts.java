package io.vertikv.proof.sim.node;

import java.util.Map;

/** The messages that have arrived at stores, their bytes, and the visited objects of all stores. */
public record CostCounts(Map<TrafficKind, Long> messages, Map<TrafficKind, Long> bytes, Map<VisitKind, Long> visits) {
  public long allMessages() { return sum(messages); }

  public long allBytes() { return sum(bytes); }

  private static long sum(Map<TrafficKind, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }
}
