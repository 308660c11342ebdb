package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.scheduler.LayoutStatus;
import io.vertikv.proof.sim.fault.SimNemesis;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.PlacementProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.service.LayoutTrial;
import io.vertikv.store.bytes.Bytes;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The check of the leaders' layout, when placement is about to spread the leaders for a load from before that check. */
class EarlierOverloadTest {
  /** By placement's clock, which runs faster than virtual time. */
  private static final long ROUND_MILLIS = 1_000;

  @AutoClose
  private final DrawnCluster drawn = new DrawnCluster(EnumSet.of(SimFeature.PLACEMENT), EarlierOverloadTest::gathers);
  private final SimCluster cluster = drawn.cluster();

  private static boolean gathers(FaultProfile profile) {
    PlacementProfile placement = profile.placement();
    return profile.stores == 3 && placement.gathersLeaders() && placement.balancesLeaders() && placement.repairs()
        && !placement.merges();
  }

  @Test
  void theCheckWaitsUntilThatLoadHasStoppedCounting() {
    cluster.heal();
    cluster.usage().fix(0);
    drawn.repeatUntil(() -> cluster.ledger().all().size() > 1, this::split);
    drawn.repeatUntil(() -> layout().filter(status -> status.plan().isGathered() && status.ledElsewhere() == 0
        && cluster.node(status.plan().leading()).leadsPlacement()).isPresent(), () -> {});
    cluster.usage().fix(StoreUsage.FULL);
    drawn.repeatUntil(() -> layout().filter(EarlierOverloadTest::spreadsNextRound).isPresent(), () -> {});

    new LayoutTrial(cluster, drawn::step).run();

    assertTrue(cluster.trace().counts().containsKey("has spread the leaders of an overloaded store"));
  }

  private static boolean spreadsNextRound(LayoutStatus status) {
    return status.plan().isGathered() && status.leftMillis().orElse(Long.MAX_VALUE) <= ROUND_MILLIS;
  }

  private void split() {
    TreeSet<Bytes> cuts = new TreeSet<>(List.of(Bytes.utf8("k")));
    cluster.replicas().stream().filter(replica -> replica.executor().serving()).toList()
        .forEach(leader -> SimNemesis.split(cluster, leader, cuts));
  }

  private Optional<LayoutStatus> layout() {
    return cluster.living().stream().filter(SimNode::leadsPlacement)
        .flatMap(node -> node.store().placement().overview().stream()).filter(overview -> !overview.collecting())
        .map(PlacementQueries::layout).findFirst();
  }
}
