package io.vertikv.proof.sim.node;

import io.vertikv.server.core.ReplicaObserver;
import io.vertikv.server.core.StoreLoop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the costs of all stores. Counting draws nothing and schedules nothing, so it does not change a run. */
public final class CostCounter implements ReplicaObserver {
  private final long[] messages = new long[TrafficKind.values().length];
  private final long[] visits = new long[VisitKind.values().length];
  private long bytes;

  void arrived(List<GroupMessage> frame, int sizeBytes) {
    for (GroupMessage message : frame) messages[TrafficKind.of(message).ordinal()]++;
    bytes += sizeBytes;
  }

  void arrived(TrafficKind kind, int sizeBytes) {
    messages[kind.ordinal()]++;
    bytes += sizeBytes;
  }

  void visited(VisitKind kind, long count) { visits[kind.ordinal()] += count; }

  @Override
  public void visit(StoreLoop loop, List<RegionHost.Hosted> replicas) {
    visited(VisitKind.VISITED_REPLICAS, replicas.size());
  }

  @Override
  public void gone(StoreLoop loop, RegionHost.Hosted replica) {}

  /** Returns the counts since the last call, and begins at zero again. */
  public CostCounts take() {
    CostCounts counts = new CostCounts(take(TrafficKind.class, messages), bytes, take(VisitKind.class, visits));
    bytes = 0;
    return counts;
  }

  private static <K extends Enum<K>> Map<K, Long> take(Class<K> kinds, long[] counts) {
    Map<K, Long> taken = new EnumMap<>(kinds);
    for (K kind : kinds.getEnumConstants()) taken.put(kind, counts[kind.ordinal()]);
    Arrays.fill(counts, 0);
    return taken;
  }
}
