package io.vertikv.proof.sim.node;

import java.util.Map;

/** The messages that have arrived at stores, their bytes, and the visited objects of all stores. */
public record CostCounts(Map<TrafficKind, Long> messages, long allBytes, Map<VisitKind, Long> visits) {
  public long allMessages() { return messages.values().stream().mapToLong(Long::longValue).sum(); }

  /** All messages but the heartbeats and probes, which each store sends to each other store by its clock alone. */
  public long workMessages() {
    return allMessages() - messages.get(TrafficKind.HEARTBEATS) - messages.get(TrafficKind.PROBES);
  }
}
