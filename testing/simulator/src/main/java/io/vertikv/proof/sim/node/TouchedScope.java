package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.group.RaftGroup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The scope of a sized run: the replicas that a step has touched, and the other replicas of their regions. So the cost of a step's checks does
 * not grow with the cluster, and no check is skipped at any step. At intervals the scope is the whole cluster, for what goes
 * wrong because nothing happens, such as a follower that sleeps without a leader.
 *
 * <p>A replica is touched when it opens, sends or receives a Raft message, changes its role, commits, applies, or has its applied state
 * written to the engine. If the product learns to change a replica in another way, the next whole look fails the run.
 */
final class TouchedScope implements CheckScope {
  private static final long WHOLE_LOOK_NANOS_MIN = 500 * SimScheduler.MILLI;
  private static final long WHOLE_LOOK_NANOS_MAX = 2_000 * SimScheduler.MILLI;
  /** The interval grows with the regions, or the whole looks would take most of a large run. */
  private static final long WHOLE_LOOK_NANOS_PER_REGION = 100 * SimScheduler.MICRO;

  /** What must not change in a replica that is not touched. */
  private record Seen(long term, boolean leads, long commitIndex, KeyRange range) {
    static Seen of(SimReplica replica) {
      RaftGroup group = replica.group();
      return new Seen(group.term(), group.leads(), group.commitIndex(), replica.executor().region().range());
    }
  }

  private final SimCluster cluster;
  /** Closed replicas are removed when their region is next in the scope. */
  private final Map<Long, List<SimReplica>> byRegion = new HashMap<>();
  private final Map<SimReplica, Seen> seen = new HashMap<>();
  private Set<SimReplica> reportedReplicas = new LinkedHashSet<>();
  private Set<SimNode> reportedNodes = new LinkedHashSet<>();
  private List<SimReplica> touched = List.of();
  private List<SimReplica> related = List.of();
  private Collection<RegionLedger> regions = List.of();
  private Collection<SimNode> nodes = List.of();
  private Collection<SimNode> nodesWithNewRanges = List.of();
  private long nextWholeNanos;
  private boolean whole;

  TouchedScope(SimCluster cluster) { this.cluster = cluster; }

  @Override
  public void look() {
    takeReports();
    whole = cluster.time().nowNanos() >= nextWholeNanos;
    if (whole) widenToAll();
    else widenToRegions();
  }

  /** The sets are replaced, because clearing a set costs as much as its greatest size. */
  private void takeReports() {
    nodes = reportedNodes;
    reportedNodes = new LinkedHashSet<>();
    touched = List.of();
    nodesWithNewRanges = List.of();
    // Most steps of a large run are heartbeats and probes between stores.
    if (reportedReplicas.isEmpty()) return;
    touched = new ArrayList<>();
    nodesWithNewRanges = new LinkedHashSet<>();
    for (SimReplica replica : reportedReplicas) {
      if (!isRunning(replica)) continue;
      touched.add(replica);
      Seen now = Seen.of(replica);
      Seen before = seen.put(replica, now);
      if (before == null || !before.range.equals(now.range)) nodesWithNewRanges.add(cluster.node(replica.store().id()));
    }
    cluster.costs().visited(VisitKind.TOUCHED_REPLICAS, touched.size());
    reportedReplicas = new LinkedHashSet<>();
  }

  private boolean isRunning(SimReplica replica) {
    return cluster.replica(replica.store().id(), replica.region()) == replica;
  }

  private void widenToRegions() {
    related = new ArrayList<>();
    regions = new ArrayList<>();
    Set<Long> found = new HashSet<>();
    for (SimReplica replica : touched) {
      long region = replica.region();
      if (!found.add(region)) continue;
      related.addAll(replicasOf(region));
      if (!cluster.ledger().isMerged(region)) regions.add(cluster.ledger().of(region));
    }
  }

  private void widenToAll() {
    touched = all();
    related = touched;
    regions = cluster.ledger().all();
    nextWholeNanos = cluster.time().nowNanos()
        + Math.clamp(regions.size() * WHOLE_LOOK_NANOS_PER_REGION, WHOLE_LOOK_NANOS_MIN, WHOLE_LOOK_NANOS_MAX);
    nodes = cluster.nodes();
    nodesWithNewRanges = nodes;
    for (SimReplica replica : touched) {
      Seen now = Seen.of(replica);
      SimViolation.check(now.equals(seen.get(replica)),
          "the checks have missed a step: the replica of region %s on store %s went from %s to %s, and no port reported it",
          replica.region(), replica.store().id(), seen.get(replica), now);
    }
  }

  @Override
  public boolean isWhole() { return whole; }

  @Override
  public boolean isDue(int looks, int every) { return true; }

  @Override
  public List<SimReplica> touched() { return touched; }

  @Override
  public Collection<RegionLedger> regions() { return regions; }

  @Override
  public List<SimReplica> related() { return related; }

  @Override
  public List<SimReplica> replicasOf(long region) {
    List<SimReplica> replicas = byRegion.get(region);
    replicas.removeIf(each -> !isRunning(each));
    return replicas;
  }

  @Override
  public List<SimReplica> all() {
    List<SimReplica> replicas = new ArrayList<>();
    for (SimNode node : cluster.nodes()) if (node.up()) replicas.addAll(node.store().replicas().all());
    return replicas;
  }

  @Override
  public Collection<SimNode> nodes() { return nodes; }

  @Override
  public Collection<SimNode> nodesWithNewRanges() { return nodesWithNewRanges; }

  @Override
  public void turned(SimNode node) { reportedNodes.add(node); }

  @Override
  public void opened(SimReplica replica) {
    byRegion.computeIfAbsent(replica.region(), _ -> new ArrayList<>()).add(replica);
    reportedReplicas.add(replica);
  }

  @Override
  public void touch(SimStore store, long group) {
    SimReplica replica = store.replicas().find(group);
    if (replica != null) reportedReplicas.add(replica);
  }

  /** The checks compare an engine with the log when a region's applied state has changed. */
  @Override
  public void written(SimStore store, EngineBatch batch) {
    batch.forEach(new EngineBatch.Visitor() {
      @Override
      public void put(Family family, byte[] key, byte[] value) {
        if (ForgottenRecords.isAppliedState(family, key)) touch(store, new ByteReader(key, 1, Long.BYTES).u64());
      }

      @Override
      public void delete(Family family, byte[] key) {}

      @Override
      public void deleteOnce(Family family, byte[] key) {}

      @Override
      public void deleteRange(Family family, KeyRange range) {}
    });
  }
}
