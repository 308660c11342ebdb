package io.vertikv.server.core;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.fanout.CounterServer;
import io.vertikv.txn.region.CountedReplica;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The counters of one loop's replicas. Used only on that loop. */
final class LoopCounters implements CounterServer.LoopReplicas {
  private final StoreLoop owner;
  private final Map<Long, CountedReplica> serving = new LinkedHashMap<>();
  /** A copy of the values; null after a change. */
  private List<CountedReplica> leaders;

  LoopCounters(StoreLoop owner) { this.owner = owner; }

  void begins(RegionHost.Hosted region) {
    serving.put(region.id(), region.executor().newCounters());
    leaders = null;
  }

  void ends(RegionHost.Hosted region) {
    if (serving.remove(region.id()) != null) leaders = null;
  }

  @Override
  public Loop loop() { return owner.loop(); }

  @Override
  public List<CountedReplica> leaders() {
    if (leaders == null) leaders = List.copyOf(serving.values());
    return leaders;
  }

  @Override
  public List<CountedReplica> all() {
    return owner.regions().stream().map(region -> region.executor().newCounters()).toList();
  }
}
