package io.vertikv.proof.sim.service;

import static io.vertikv.proof.sim.kernel.SimViolation.check;
import static io.vertikv.proof.sim.profile.FaultProfile.ROUND_NANOS;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.proof.sim.fault.Sickness;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.health.SlowScore;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A store that is stalled, slower than the others or far from them loses its leaders and gets some back later; among equally slow stores none does. */
final class SlowStoreChecks {
  private static final int ELECTIONS_TO_EVACUATE = 4;
  /** A server's 30 seconds, twice: a round of a starved store lasts up to two here. */
  private static final int ROUNDS_TO_RELIEVE = 60;
  /** The limit of 30 rounds for a stopped store, whose own rounds last up to three. */
  private static final int ROUNDS_TO_RELIEVE_STOPPED = 90;
  /** The score falls in five minutes, and leaders return within one more. */
  private static final int ROUNDS_TO_RECOVER = 400;
  /** More than a store needs to become slow. */
  private static final int ROUNDS_OF_OVERLOAD = 24;
  /** Twice what a move needs, since a probe that is lost starts its count anew. */
  private static final int ROUNDS_TO_MOVE_PLACEMENT = 20;
  /** Twice the least gain for which the placement leader moves. */
  private static final long FAR_NANOS = 60 * SimScheduler.MILLI;
  private static final int FAR_TIMES_USUAL = 8;

  private final SimCluster cluster;
  private final ServiceWatch watch;
  private final ServiceRegions regions;
  private final Majorities majorities;
  /** Null: no store has lost its leaders. */
  private SimNode relieved;

  SlowStoreChecks(SimCluster cluster, ServiceWatch watch) {
    this.cluster = cluster;
    this.watch = watch;
    regions = new ServiceRegions(cluster);
    majorities = new Majorities(cluster);
  }

  /** Call it {@link ServiceWatch#ROUNDS_TO_SERVE} after the beginning of the sickness. */
  void expectRelief(Sickness sickness) {
    switch (sickness.kind()) {
      case HANGING_DISKS, BLOCKED_LOOP -> expectEvacuation(sickness);
      case DEGRADED_DISKS, STARVED_NODES, STOPPED_NODES -> expectEviction(sickness);
      case LONG_DELAYS -> expectNearerPlacementLeader(sickness);
      default -> {}
    }
  }

  /** The clients may not notice at once: a leader commits without its own log, until too much is unapplied. */
  private void expectEvacuation(Sickness sickness) {
    SimNode node = sickness.node();
    long endNanos = watch.now() + ELECTIONS_TO_EVACUATE * cluster.profile().electionMillis * SimScheduler.MILLI;
    watch.until(() -> {
      if (!node.up() || !node.store().leadsOnRunningLoop()) return true;
      if (!majorities.existWithout(node) || !regions.haveVoterOn(node)) return true;
      check(watch.now() < endNanos, "during %s, it still leads %s regions%s", sickness, led(node),
          node.leadsPlacement() ? " and placement" : "");
      return false;
    });
  }

  /** A disk that is not written is not measured. */
  void expectExit(SimNode node) {
    int incarnation = node.incarnation();
    watch.until(() -> {
      if (!node.up() || node.incarnation() != incarnation) return true;
      int rounds = node.store().health().pace().stalledSeconds();
      check(rounds <= SimStore.DISK_STALL_SECONDS_MAX, "store %s runs on after a stall of %s rounds", node.id(),
          rounds);
      return rounds == 0;
    });
  }

  private void expectNearerPlacementLeader(Sickness sickness) {
    SimNode node = sickness.node();
    long endNanos = watch.now() + ROUNDS_TO_MOVE_PLACEMENT * ROUND_NANOS;
    watch.until(() -> {
      if (!node.leadsPlacement() || !isClearlyFar(sickness)) return true;
      check(watch.now() < endNanos, "during %s, it still leads placement, and %s regions", sickness, led(node));
      return false;
    });
  }

  /** Most regions are led elsewhere, the delay far exceeds that of other links, and no rule, drain or other sickness keeps the group there. */
  private boolean isClearlyFar(Sickness sickness) {
    long usualNanos = cluster.profile().healedDelayMicros() * SimScheduler.MICRO;
    return 2 * led(sickness.node()) <= cluster.ledger().all().size() && canBeRelieved(sickness)
        && hasSuccessor(sickness.node().store().replicas().oracle().group())
        && sickness.delayNanos() >= Math.max(FAR_NANOS, FAR_TIMES_USUAL * usualNanos);
  }

  private void expectEviction(Sickness sickness) {
    SimNode node = sickness.node();
    int rounds = sickness.kind() == SimFeature.STOPPED_NODES ? ROUNDS_TO_RELIEVE_STOPPED : ROUNDS_TO_RELIEVE;
    long endNanos = watch.now() + (rounds - ServiceWatch.ROUNDS_TO_SERVE) * ROUND_NANOS;
    watch.until(() -> {
      if (!canBeRelieved(sickness) || !ledGroups(node).allMatch(this::hasSuccessor)) return true;
      if (isSlow(node) && !node.leadsAnything()) relieved = node;
      check(watch.now() < endNanos, "after %s rounds of %s, it has the slow score %s and leads %s regions%s",
          rounds, sickness, node.store().health().slowScore(), led(node),
          node.leadsPlacement() ? " and placement" : "");
      return relieved != null;
    });
    if (relieved != null) cluster.trace().note(node.id(), "is relieved during " + sickness.kind().option(), 0, 0);
  }

  /** Earlier faults may have left another store slow, a rule may tie leaders to a zone, and a disk that is not written is not measured. */
  private boolean canBeRelieved(Sickness sickness) {
    return majorities.existWithout(sickness.node()) && cluster.rule().filter(rule -> rule.leader() != null).isEmpty()
        && cluster.living().stream().noneMatch(other -> other != sickness.node() && isSlow(other))
        && (sickness.kind() != SimFeature.DEGRADED_DISKS || regions.haveVoterOn(sickness.node()));
  }

  /**
   * Whether another voter of this leader's group is on a store that placement may give leaders. While {@code replica-repair} is paused, all
   * others may stay on stores that are drained or leaving.
   */
  private boolean hasSuccessor(RaftGroup leader) {
    ClusterState record = cluster.living().stream().filter(SimNode::leadsPlacement)
        .map(node -> node.store().replicas().oracle().oracle().cluster()).findFirst().orElse(null);
    if (record == null) return true;
    PeerSet others = leader.membership().voters().minus(leader.peer());
    return IntStream.range(0, others.size())
        .mapToObj(i -> record.stores().get(leader.addresses().storeOf(others.at(i))))
        .anyMatch(store -> store == null || store.life().stays() && !store.draining());
  }

  /** It takes minutes of placement's time, so few runs wait for it. */
  void expectRecovery() {
    if (relieved == null || !cluster.has(SimFeature.RECOVERY)) return;
    long endNanos = watch.now() + ROUNDS_TO_RECOVER * ROUND_NANOS;
    watch.until(() -> {
      check(watch.now() < endNanos, "%s rounds after its cure, store %s has the slow score %s and leads %s regions",
          ROUNDS_TO_RECOVER, relieved.id(), relieved.store().health().slowScore(), led(relieved));
      return !isSlow(relieved) && (led(relieved) > 0 || !LayoutTrial.isOwedLeaders(cluster, relieved));
    });
    cluster.acts(SimFeature.RECOVERY);
    cluster.trace().note(relieved.id(), led(relieved) > 0 ? "leads again" : "is no longer slow", 0, 0);
  }

  /** A store that hands over its regions reports the highest score, so this covers that too. */
  void expectNoneSlow() {
    // Earlier faults may have left a score that one more second would raise to the threshold.
    List<SimNode> quick = cluster.living().stream().filter(node -> node.store().health().slowScore() == 1).toList();
    long endNanos = watch.now() + ROUNDS_OF_OVERLOAD * ROUND_NANOS;
    watch.until(() -> {
      for (SimNode node : quick) {
        check(!isSlow(node) && node.store().health().slowScore() < SlowScore.MAX,
            "store %s counts as slow, though all stores are equally slow", node.id());
      }
      return watch.now() >= endNanos;
    });
    cluster.trace().note(0, "calls no store slow during an overload", quick.size(), 0);
  }

  private static boolean isSlow(SimNode node) { return node.store().health().pace().slow(); }

  private static long led(SimNode node) {
    return ledGroups(node).count();
  }

  private static Stream<RaftGroup> ledGroups(SimNode node) {
    return node.store().replicas().all().stream().map(SimReplica::group).filter(RaftGroup::leads);
  }
}
