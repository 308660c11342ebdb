package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.profile.Swarm;
import java.util.random.RandomGenerator;

/**
 * What happens to machines rather than to stores: somebody sets the wall clock, the disk of the log has no room
 * or fails a write, a bit of a
 * store that is down is not what was written.
 */
public final class MachineFaults {
  private static final int LOOK_MILLIS_MAX = 40;
  /** More than any lease, patience or skew that somebody might tolerate. */
  private static final long FAR_MILLIS = 600_000;
  private static final long NEAR_MILLIS = 50;

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final double clocksSet;
  private final double logsFull;
  private final double roomAgain;
  private final double writesFailing;
  private final double bitsFlipped;
  private final double repaired;
  private final ClockSteps steps;
  private boolean gone;

  public MachineFaults(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    Swarm swarm = cluster.profile().swarm();
    clocksSet = swarm.rate(SimFeature.CLOCK_JUMPS, 0.1);
    logsFull = swarm.rate(SimFeature.FULL_LOGS, 0.05);
    roomAgain = 0.02 + random.nextDouble() * 0.3;
    writesFailing = swarm.rate(SimFeature.WRITE_FAILURES, 0.01);
    bitsFlipped = swarm.rate(SimFeature.BIT_FLIPS, 0.5);
    repaired = 0.01 + random.nextDouble() * 0.2;
    steps = new ClockSteps(cluster);
    later();
  }

  /** None any more. */
  public void leave() {
    gone = true;
    steps.end();
  }

  /**
   * After the faults. Few logs have a sealed segment by the time their store is down, so a run in which no flipped bit has acted gets one.
   *
   * @return whether a store has been restarted
   */
  public boolean startWithFlippedBit() {
    Swarm swarm = cluster.profile().swarm();
    if (!swarm.has(SimFeature.BIT_FLIPS) || swarm.acted().contains(SimFeature.BIT_FLIPS)) return false;
    SimNode node = cluster.living().stream().filter(each -> each.up() && each.sealedSegments() > 0).findFirst()
        .orElse(null);
    if (node == null) return false;
    cluster.crash(node, false);
    node.damage(random);
    cluster.restart(node);
    node.repair();
    if (!node.up()) cluster.restart(node);
    return true;
  }

  private void later() {
    cluster.time().after(random.nextLong(LOOK_MILLIS_MAX * SimScheduler.MILLI), () -> {
      if (gone) return;
      for (SimNode node : cluster.nodes()) look(node);
      later();
    });
  }

  private void look(SimNode node) {
    if (chance(clocksSet)) setClock(node);
    if (chance(logsFull)) {
      cluster.trace().note(node.id(), "has no room for its log", 0, 0);
      cluster.acts(SimFeature.FULL_LOGS);
      node.device().full(true);
    } else if (chance(roomAgain)) {
      node.device().full(false);
    }
    if (node.up() && chance(writesFailing)) {
      cluster.trace().note(node.id(), "is going to fail a write", 0, 0);
      cluster.acts(SimFeature.WRITE_FAILURES);
      node.device().failNextWrite();
    }
    if (node.damaged() && chance(repaired)) node.repair();
    if (!node.up() && !node.hasOlderCopy() && noneDamaged() && chance(bitsFlipped)) node.damage(random);
  }

  private void setClock(SimNode node) {
    long most = chance(0.5) ? NEAR_MILLIS : FAR_MILLIS;
    long byMillis = random.nextLong(2 * most + 1) - most;
    node.clock().set(byMillis);
    cluster.trueTime().allAreWrong();
    cluster.acts(SimFeature.CLOCK_JUMPS);
    cluster.trace().note(node.id(), byMillis < 0 ? "has its clock set back" : "has its clock set forward", byMillis, 0);
  }

  /** What one replica has lost must be known to others. */
  private boolean noneDamaged() {
    return cluster.nodes().stream().noneMatch(SimNode::damaged);
  }

  private boolean chance(double probability) { return random.nextDouble() < probability; }
}
