package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.proof.sim.fault.ReplicaLowering;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.store.group.RaftGroup;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The check of a lower number of replicas, in a cluster one of whose founders has died before it could register. */
class LateFounderTest {
  private static final int STORES = 4;
  private static final long ABSENCE_NANOS = 1_000_000_000;

  @AutoClose
  private final DrawnCluster drawn = new DrawnCluster(EnumSet.of(SimFeature.PLACEMENT, SimFeature.REPLICA_LOWERING),
      profile -> profile.stores == STORES && profile.placement().alone());
  private final SimCluster cluster = drawn.cluster();

  @Test
  void fourVotersAreGuardedOnceTheFounderHasRegistered() {
    SimNode founder = cluster.node(1);
    cluster.crash(founder, false);
    // The spare store would replace the founder, unless it has a learner and the setting asks for it.
    SimNode spare = cluster.node(STORES);
    cluster.crash(spare, false);
    drawn.repeatUntil(() -> cluster.store(2).replicas().oracle().oracle().cluster().replicas() == STORES,
        this::askForAllStores);
    addLearner(spare);
    cluster.restart(spare);
    drawn.repeatUntil(() -> voters() == STORES, () -> {});

    ReplicaLowering lowering = new ReplicaLowering(cluster, new SplittableRandom(1));
    long endNanos = cluster.time().nowNanos() + ABSENCE_NANOS;
    drawn.repeatUntil(() -> cluster.time().nowNanos() > endNanos, lowering::check);
    assertFalse(isLowered());

    cluster.restart(founder);
    drawn.repeatUntil(this::isLowered, lowering::check);
    lowering.leave();
    drawn.repeatUntil(() -> voters() < STORES, lowering::check);
    lowering.check();
  }

  private void askForAllStores() {
    ClusterCommand change = new ClusterCommand.Configure(0, Map.of(PlacementSetting.REPLICAS, (long) STORES));
    cluster.nodes().stream().filter(SimNode::up).forEach(node -> node.store().placement().propose(change));
  }

  private void addLearner(SimNode spare) {
    long peer = cluster.nextId();
    for (SimReplica replica : cluster.replicas()) {
      RaftGroup group = replica.group();
      if (group.leads())
        group.proposeMembership(List.of(new PeerChange.AddLearner(peer)), group.addresses().with(peer, spare.id()));
    }
  }

  private int voters() {
    return cluster.ledger().all().stream()
        .mapToInt(each -> cluster.ledger().reference().membership(each.region()).voters().size()).min().orElseThrow();
  }

  private boolean isLowered() { return cluster.trace().counts().containsKey("lowers the replicas"); }
}
