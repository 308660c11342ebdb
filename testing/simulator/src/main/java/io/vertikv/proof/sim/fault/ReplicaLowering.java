package io.vertikv.proof.sim.fault;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.PlacementLoop;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.ready.RoleName;
import io.vertikv.store.version.Feature;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Acts only in runs in which placement alone moves replicas, without a rule or an upgrade:
 * an operator who raises the setting {@code replicas} to four, lowers it to three, and sometimes undoes that in time.
 * A region that had four voters must keep them until the delay has passed in true time, also if the placement leader changes. That it
 * has three in the end is checked by {@code ReplicaCount}.
 */
public final class ReplicaLowering {
  private static final int HIGH = 4;
  private static final int LOW = 3;
  private static final int LOOK_MILLIS_MAX = 40;
  private static final int LOOKS_BEFORE_UNDO = 8;
  /** The stores' clocks may run fast, though by far less than this allows. */
  private static final double DELAY_SHARE_MIN = 0.8;
  private static final long NEVER = Long.MAX_VALUE;

  private final SimCluster cluster;
  private final RandomGenerator random;
  /** Of placement's clock. */
  private final long delayMillis;
  private final long delayNanos;
  /** The regions that had four voters, and no operator that could take one, when the number was lowered. */
  private final Set<Long> guarded = new HashSet<>();
  private long newestVersion;
  /** When the lowering that is not undone was first proposed. */
  private long loweredNanos = NEVER;
  /** The version of the settings that it was proposed for. */
  private long loweredVersion;
  private boolean faultsEnded;

  public ReplicaLowering(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    delayMillis = 4_000 + random.nextInt(20_000);
    delayNanos = (long) (DELAY_SHARE_MIN * delayMillis * SimScheduler.MILLI / PlacementLoop.SPEED);
    boolean possible = cluster.profile().placement().alone() && cluster.rule().isEmpty()
        && !cluster.programs().present();
    if (possible && cluster.has(SimFeature.REPLICA_LOWERING)) later();
  }

  /** From here on the operator only lowers the number. */
  public void leave() { faultsEnded = true; }

  /** After each step. */
  public void check() {
    if (guarded.isEmpty() || !isWithinDelay()) return;
    for (RegionLedger each : cluster.ledger().all()) {
      Membership members = cluster.ledger().reference().membership(each.region());
      SimViolation.check(
          !guarded.contains(each.region()) || members.voters().size() + cluster.quarantines(each.region()) >= HIGH,
          "region %s has only the voters %s, while the lower number of replicas can be undone", each.region(), members);
    }
  }

  private boolean isWithinDelay() {
    return loweredNanos == NEVER || cluster.time().nowNanos() < loweredNanos + delayNanos;
  }

  private void later() {
    cluster.time().after(random.nextLong(LOOK_MILLIS_MAX * SimScheduler.MILLI), () -> {
      for (SimNode node : cluster.nodes())
        if (node.up()) node.store().placement().overview().ifPresent(overview -> act(node, overview));
      later();
    });
  }

  private void act(SimNode leader, PlacementQueries overview) {
    ClusterState record = overview.record();
    if (record.config().version() < newestVersion) return;
    newestVersion = record.config().version();
    if (!record.holdsReplicas()) {
      // Without an upgrade, the simulated stores have the newest version from the start, and none puts it on record.
      leader.store().placement()
          .propose(new ClusterCommand.RaiseVersion(Feature.NEWEST, new TreeSet<>(record.stores().keySet())));
    } else if (record.replicas() == HIGH) {
      lower(leader, overview);
    } else if (!faultsEnded && isWithinDelay() && hasStoresForMore(record)) {
      // An undo that is proposed within the delay comes before the end of the hold in the log, or is lost.
      if (loweredNanos == NEVER || random.nextInt(LOOKS_BEFORE_UNDO) == 0) set(leader, HIGH);
    }
  }

  private boolean hasStoresForMore(ClusterState record) {
    return record.staying() >= HIGH + (cluster.profile().placement().losesAStore() ? 1 : 0);
  }

  private void lower(SimNode leader, PlacementQueries overview) {
    for (RegionLedger each : cluster.ledger().all()) {
      Membership members = cluster.ledger().reference().membership(each.region());
      boolean whole = members.voters().size() == HIGH && !members.isJoint() && !isLosingAVoter(each.region())
          && hasRegisteredStores(overview.record(), each.region(), members);
      if (whole && loweredNanos == NEVER && overview.operatorOf(each.region()).isEmpty()) guarded.add(each.region());
    }
    if (guarded.isEmpty() && !faultsEnded) return;
    if (loweredNanos == NEVER || isWithinDelay() && newestVersion != loweredVersion) {
      cluster.trace().note(leader.id(), loweredNanos == NEVER ? "lowers the replicas" : "lowers the replicas again",
          guarded.size(), 0);
      cluster.acts(SimFeature.REPLICA_LOWERING);
      loweredNanos = cluster.time().nowNanos();
      loweredVersion = newestVersion;
    }
    set(leader, LOW);
  }

  /** Placement holds no more copies than there are registered stores, and a founder may have a voter before it registers. */
  private boolean hasRegisteredStores(ClusterState record, long region, Membership members) {
    return record.staying() >= HIGH
        || record.stores().keySet().containsAll(cluster.ledger().reference().addresses(region).stores(members));
  }

  /** A removal that is in the leader's log, but not yet in the ledger, was ordered before the lowering. Its operator may have ended. */
  private boolean isLosingAVoter(long region) {
    return cluster.nodes().stream().filter(SimNode::up).flatMap(node -> node.store().replicas().all().stream())
        .filter(replica -> replica.region() == region && !replica.isEmpty()).map(SimReplica::group)
        .anyMatch(
            group -> group.status().soft().role() == RoleName.LEADER && group.membership().voters().size() < HIGH);
  }

  private void set(SimNode leader, long replicas) {
    leader.store().placement().propose(new ClusterCommand.Configure(newestVersion, Map.of(PlacementSetting.REPLICAS,
        replicas, PlacementSetting.REPLICA_REMOVAL_DELAY_MILLIS, cluster.mutation().removalDelayMillis(delayMillis))));
  }
}
