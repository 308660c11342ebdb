package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The scope of a cluster of a few stores and regions: all of it, at every step. */
final class WholeScope implements CheckScope {
  private final SimCluster cluster;
  private final List<SimReplica> replicas = new ArrayList<>();
  private final List<SimReplica> touched = new ArrayList<>();

  WholeScope(SimCluster cluster) { this.cluster = cluster; }

  /** A loop's turn changes only the replicas of that loop. */
  @Override
  public void look() {
    replicas.clear();
    for (SimNode node : cluster.nodes()) if (node.up()) replicas.addAll(node.store().replicas().all());
    touched.clear();
    Loop turn = cluster.time().lastTurn();
    for (SimReplica each : replicas) if (turn == null || turn == each.loop()) touched.add(each);
  }

  @Override
  public boolean isWhole() { return true; }

  @Override
  public boolean isDue(int looks, int every) { return looks % every == 0; }

  @Override
  public List<SimReplica> touched() { return touched; }

  @Override
  public Collection<RegionLedger> regions() { return cluster.ledger().all(); }

  @Override
  public List<SimReplica> related() { return replicas; }

  @Override
  public List<SimReplica> replicasOf(long region) {
    return replicas.stream().filter(each -> each.region() == region).toList();
  }

  @Override
  public List<SimReplica> all() { return replicas; }

  @Override
  public Collection<SimNode> nodes() { return cluster.nodes(); }

  @Override
  public Collection<SimNode> nodesWithNewRanges() { return cluster.nodes(); }
}
