package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimClock;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Single faults around a key, for workloads whose leases and grace periods last seconds. {@link SimNemesis} would never let those end. */
public final class RareFaults {
  private static final int ABSENCE_MILLIS_MAX = 6_000;
  /** A region's time follows the clocks back only by more than five seconds. */
  private static final int STEP_MILLIS_MIN = 10_000;
  private static final int STEP_MILLIS_MAX = 180_000;

  private final SimCluster cluster;
  private final RandomGenerator random;

  public RareFaults(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
  }

  private Optional<SimReplica> leaderOf(byte[] key) {
    cluster.look();
    return cluster.replicas().stream()
        .filter(each -> each.group().leads() && each.executor().region().range().contains(key))
        .findFirst();
  }

  public void split(byte[] key) {
    leaderOf(key).ifPresent(leader -> SimNemesis.split(cluster, leader, new TreeSet<>(List.of(Bytes.of(key)))));
  }

  /** Any one fault, which strikes the key's region or the node that leads it. */
  public void strike(byte[] key) {
    SimReplica leader = leaderOf(key).orElse(null);
    if (leader == null) return;
    SimNode node = cluster.node(leader.store().id());
    long nanos = random.nextInt(1 + random.nextInt(ABSENCE_MILLIS_MAX)) * SimScheduler.MILLI;
    switch (random.nextInt(6)) {
      case 0 -> split(key);
      case 1 -> SimNemesis.merge(cluster, leader);
      case 2 -> Leaders.transfer(leader, 0);
      case 3 -> leader.store().pause(nanos);
      case 4 -> isolate(node, nanos);
      default -> crash(node, nanos);
    }
  }

  /** Whether the run's faults include wrong wall clocks. */
  public boolean setsClocks() {
    return cluster.has(SimFeature.CLOCK_JUMPS) || cluster.has(SimFeature.CLOCK_STEPS);
  }

  /** Sets all wall clocks back, so that the cluster's time follows, and corrects them after so long. */
  public void setClocksBack(long nanos) {
    long millis = random.nextInt(STEP_MILLIS_MIN, STEP_MILLIS_MAX);
    // A store that has replaced another one has its clock.
    List<SimClock> clocks = cluster.nodes().stream().map(SimNode::clock).distinct().toList();
    set(clocks, -millis);
    cluster.time().after(nanos, () -> set(clocks, millis));
  }

  private void set(List<SimClock> clocks, long byMillis) {
    cluster.trueTime().majorityIsWrong();
    clocks.forEach(clock -> clock.set(byMillis));
    cluster.trace().note(0, "steps all clocks", byMillis, 0);
  }

  private void isolate(SimNode node, long nanos) {
    for (SimNode other : cluster.nodes()) {
      if (other.id() == node.id()) continue;
      cluster.network().cut(node.id(), other.id());
      cluster.network().cut(other.id(), node.id());
    }
    cluster.time().after(nanos, () -> cluster.network().heal());
  }

  private void crash(SimNode node, long nanos) {
    cluster.crash(node, false);
    cluster.time().after(nanos, () -> {
      if (!node.up() && !node.refuses() && !node.lost()) cluster.restart(node);
    });
  }
}
