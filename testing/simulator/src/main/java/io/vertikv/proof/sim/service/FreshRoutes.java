package io.vertikv.proof.sim.service;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.Members;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.txn.region.RegionRoute;
import java.util.Comparator;
import java.util.List;

/**
 * Checks that every node of a healed cluster learns each region's range and leader without a client's request, also a node that has no
 * replica of the region. Leaders may go on moving, so a later route than the one awaited passes too.
 */
public final class FreshRoutes {
  /** Long enough for an election of the placement group, and for all regions to report to the new leader. */
  private static final long PATIENCE_NANOS = 10_000 * SimScheduler.MILLI;
  private static final Comparator<RegionRoute> AGE = Comparator
      .comparingLong((RegionRoute route) -> route.epoch().version())
      .thenComparingLong(route -> route.epoch().confVersion()).thenComparingLong(RegionRoute::term);

  private final SimCluster cluster;
  private final Runnable step;

  public FreshRoutes(SimCluster cluster, Runnable step) {
    this.cluster = cluster;
    this.step = step;
  }

  public static boolean applies(SimCluster cluster) {
    return cluster.profile().front() && cluster.profile().placement().present() && cluster.mutation() == Mutation.NONE
        && cluster.programs().isUpgraded();
  }

  /** Throws {@code SimViolation}. */
  public void await() {
    long until = cluster.time().nowNanos() + PATIENCE_NANOS;
    List<RegionRoute> led = cluster.replicas().stream().filter(replica -> replica.group().leads())
        .map(FreshRoutes::route).toList();
    for (SimNode node : Members.notRemoved(cluster)) {
      for (RegionRoute route : led) {
        while (node.up() && !knows(node, route)) {
          SimViolation.check(cluster.time().nowNanos() < until, "store %s does not learn %s, and still has %s",
              node.id(), route,
              known(node, route));
          step.run();
        }
      }
    }
  }

  private static RegionRoute route(SimReplica leader) {
    return leader.executor().route().inTerm(leader.group().term());
  }

  private static RegionRoute known(SimNode node, RegionRoute route) {
    return node.store().routes().find(route.range().start());
  }

  private static boolean knows(SimNode node, RegionRoute route) {
    RegionRoute known = known(node, route);
    if (known == null) return false;
    int order = AGE.compare(known, route);
    return order > 0 || order == 0 && known.region() == route.region() && known.leaderStore() == route.leaderStore();
  }
}
