package io.vertikv.server.core;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.fanout.CounterServer;
import io.vertikv.txn.fanout.LeaderTotals;
import io.vertikv.txn.region.CountedReplica;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.List;

/** The counters of one loop's replicas. Used only on that loop. */
final class LoopCounters implements CounterServer.LoopReplicas {
  private final StoreLoop owner;
  private final LeaderTotals leaders = new LeaderTotals();

  LoopCounters(StoreLoop owner) { this.owner = owner; }

  void begins(RegionHost.Hosted region) { leaders.add(region.id(), region.executor().newCounters()); }

  void ends(RegionHost.Hosted region) { leaders.remove(region.id()); }

  @Override
  public Loop loop() { return owner.loop(); }

  @Override
  public LeaderTotals leaders() { return leaders; }

  @Override
  public List<CountedReplica> all() {
    return owner.regions().stream().map(region -> region.executor().newCounters()).toList();
  }
}
