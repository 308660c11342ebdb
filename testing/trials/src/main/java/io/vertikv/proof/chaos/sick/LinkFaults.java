package io.vertikv.proof.chaos.sick;

import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.fault.FaultKind;
import io.vertikv.store.health.StoreCondition;
import java.util.List;

/** The cases in which all nodes are well, and a link is cut or long. */
final class LinkFaults {
  private LinkFaults() {}

  /** @param bothWays false: what the victim sends is lost, and what it is sent arrives */
  static void cutLink(SickRun run, boolean bothWays) throws InterruptedException {
    ChaosNode victim = run.victim();
    ChaosNode other = run.after(victim);
    run.allMustServe("the link from %s to %s is cut%s".formatted(victim.name(), other.name(),
        bothWays ? " both ways" : ""));
    if (bothWays) run.cluster.links().cutBetween(victim.index(), other.index());
    else run.cluster.links().cut(victim.index(), other.index());
    run.expectReported(StoreCondition.LINK_DOWN, List.of(victim, other));
    run.hold();
    run.cluster.links().heal();
  }

  static void farNode(SickRun run) throws InterruptedException {
    run.allMustServe("a round trip to " + run.victim().name() + " takes " + FaultKind.LONG_ROUND_TRIP_MILLIS + " ms");
    run.cluster.links().latency(run.victim().index(), FaultKind.LONG_ROUND_TRIP_MILLIS / 2);
    // Only a node that leads regions reports its distance, and gathered leaders avoid a distant node.
    if (run.isGathered()) run.expectLeadersMove();
    else if (run.isAtLeader()) run.expectPlacementMoves();
    else run.expectReported(StoreCondition.FAR_FROM_PLACEMENT, List.of(run.victim()));
    run.hold();
    run.cluster.links().heal();
  }
}
