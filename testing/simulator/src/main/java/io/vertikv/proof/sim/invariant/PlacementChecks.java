package io.vertikv.proof.sim.invariant;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.operator.Operator;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.PlacementProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.group.RaftGroup;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What placement promises while it works; see also {@code TimestampLedger} and {@link ReplicaCount}. */
public final class PlacementChecks {
  private PlacementChecks() {}

  public static List<Check> all(PlacementProfile profile) {
    if (!profile.present()) return List.of();
    return profile.alone()
        ? List.of(new OneOperatorPerRegion(), new VotersAreReplacedByTheirLike(), new GatewaysHoldNothing())
        : List.of(new OneOperatorPerRegion());
  }

  /** Neither a replica of a region, nor one of the placement group. */
  static final class GatewaysHoldNothing implements Check {
    @Override
    public void look(SimCluster cluster) {
      for (SimNode node : cluster.scope().nodes()) {
        if (!node.up() || !cluster.isGateway(node.id())) continue;
        RaftGroup placing = node.store().replicas().oracle().group();
        check(node.store().replicas().all().isEmpty() && !placing.membership().contains(placing.peer()),
            "gateway %s has a replica", node.id());
      }
    }
  }

  /** Of one driver. Two that both believe to lead are told apart by the epochs that their orders carry. */
  static final class OneOperatorPerRegion implements Check {
    private static final int EVERY = 64;
    private int looks;

    @Override
    public void look(SimCluster cluster) {
      if (!cluster.scope().isDue(++looks, EVERY)) return;
      for (SimNode node : cluster.scope().nodes()) {
        if (node.up()) node.store().placement().overview().ifPresent(OneOperatorPerRegion::look);
      }
    }

    private static void look(PlacementQueries overview) {
      Set<Long> busy = new HashSet<>();
      for (Operator each : overview.operators())
        check(each.done() < each.steps().size() && busy.add(each.region()), "%s is not the only one of its region",
            each);
    }
  }

  /**
   * Where nobody else changes who takes part, whoever becomes a voter holds the region's data: otherwise the next store that dies could
   * take a majority with it. For the same reason there are never fewer voters than there shall be.
   */
  static final class VotersAreReplacedByTheirLike implements Check {
    private final Map<Long, Membership> seen = new HashMap<>();
    private long entries = -1;

    @Override
    public void look(SimCluster cluster) {
      if (entries == cluster.ledger().reference().appliedEntries()) return;
      entries = cluster.ledger().reference().appliedEntries();
      for (RegionLedger each : cluster.scope().regions()) {
        Membership now = cluster.ledger().reference().membership(each.region());
        Membership before = seen.put(each.region(), now);
        if (before == null || before.equals(now)) continue;
        // The regions of a single node begin with one voter, and must not lose any on their way to three.
        int least = cluster.has(SimFeature.GROWTH)
            ? Math.min(before.voters().size(), ReplicaCount.REPLICAS)
            : ReplicaCount.REPLICAS;
        check(now.voters().size() + cluster.quarantines(each.region()) >= least,
            "region %s has only the voters %s",
            each.region(), now);
        PeerSet voters = now.voters();
        for (int i = 0; i < voters.size(); i++)
          if (!before.voters().contains(voters.at(i))) mustHoldData(cluster, each.region(), voters.at(i));
      }
    }

    private static void mustHoldData(SimCluster cluster, long region, long peer) {
      long store = cluster.ledger().reference().addresses(region).storeOf(peer);
      check(cluster.node(store).holdsState(region),
          "peer %s votes in region %s, and store %s holds nothing of it", peer, region, store);
    }
  }
}
