package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The scope of a cluster of a few stores and regions: all of it, at every step. */
final class WholeScope implements CheckScope {
  private final SimCluster cluster;
  private final List<SimReplica> replicas = new ArrayList<>();
  /** The replicas of each node. */
  private final List<List<SimReplica>> snapshots = new ArrayList<>();
  private final Map<Loop, List<SimReplica>> byLoop = new HashMap<>();
  private List<SimReplica> touched = List.of();

  WholeScope(SimCluster cluster) { this.cluster = cluster; }

  /** A loop's turn changes only the replicas of that loop. */
  @Override
  public void look() {
    if (takeSnapshots()) {
      replicas.clear();
      snapshots.forEach(replicas::addAll);
      byLoop.clear();
      for (SimReplica each : replicas) byLoop.computeIfAbsent(each.loop(), _ -> new ArrayList<>()).add(each);
    }
    Loop turn = cluster.time().lastTurn();
    touched = turn == null ? replicas : byLoop.getOrDefault(turn, List.of());
  }

  /** Returns whether a replica has come or gone. One that moves to another loop does both. */
  private boolean takeSnapshots() {
    boolean changed = false;
    List<SimNode> nodes = cluster.nodes();
    while (snapshots.size() < nodes.size()) snapshots.add(List.of());
    for (int i = 0; i < nodes.size(); i++) {
      List<SimReplica> now = nodes.get(i).up() ? nodes.get(i).store().replicas().snapshot() : List.of();
      if (now == snapshots.get(i)) continue;
      snapshots.set(i, now);
      changed = true;
    }
    return changed;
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
