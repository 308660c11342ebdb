package io.vertikv.proof.sim.invariant;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.host.StoreStanding;
import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.group.RaftGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What names, readiness and a graceful stop promise. */
public final class StoreLives implements Check {
  private static final int EVERY = 16;

  /**
   * A voter by the entries that were applied when its successor became ready. Its removal may have been committed then.
   *
   * @param committed the region's commit index at that moment
   */
  private record Voter(RegionLedger region, long committed, long peer, long store, long successor) {
    /** False: no replica has applied that far. */
    boolean checkRemoved() {
      if (!region.hasBeenApplied(committed)) return false;
      Membership members = region.membershipAt(committed);
      check(members != null && !members.voters().contains(peer),
          "store %s is ready, but store %s still votes in region %s", successor, store, region.region());
      return true;
    }
  }

  private final List<Voter> doubted = new ArrayList<>();
  private int looks;
  /** The store that a new one was seen to replace, until the new one is ready; 0: none. */
  private long replaced;
  private boolean replacementWasReady;

  /** Where no operator removes stores, only a wiped one leaves. Its successor is not ready while a majority could depend on it. */
  @Override
  public void look(SimCluster cluster) {
    if (++looks % EVERY != 0 || !cluster.profile().placement().losesAStore()) return;
    doubted.removeIf(Voter::checkRemoved);
    SimNode last = successor(cluster);
    for (StoreRecord store : records(cluster)) {
      if (store.life().stays()) continue;
      check(store.id() == last.predecessor(), "store %s is %s, though no store has taken its name", store.id(),
          store.life());
      if (!replacementWasReady) replaced = store.id();
    }
    if (replaced == 0 || !isReady(last)) return;
    ReferenceStore reference = cluster.ledger().reference();
    for (RegionLedger each : cluster.ledger().all()) {
      Membership members = reference.membership(each.region());
      long peer = reference.addresses(each.region()).peerOn(replaced, members);
      if (members.voters().contains(peer)) doubted.add(new Voter(each, each.highest(), peer, replaced, last.id()));
    }
    last.store().trace("is ready in place of", replaced, 0);
    replaced = 0;
    replacementWasReady = true;
  }

  /** The store that has returned empty under the name of another; any store if there is none. */
  private static SimNode successor(SimCluster cluster) {
    return cluster.nodes().stream().filter(node -> node.predecessor() != 0).findAny().orElse(cluster.node(1));
  }

  /** Empty when every living member is ready, and a replaced store is removed. */
  public static String unfinished(SimCluster cluster) {
    cluster.nodes().stream().filter(SimNode::up).forEach(node -> node.store().checkLeaderCounts());
    if (!cluster.profile().placement().present()) return "";
    for (StoreRecord store : records(cluster)) {
      SimNode node = cluster.node(store.id());
      if (store.life().stays() && !node.lost() && !isReady(node))
        return "store " + node.id() + " is not ready: " + (node.up() ? node.store().placement().standing() : "down");
      if (store.life() == StoreLife.REMOVING && store.id() == successor(cluster).predecessor())
        return "store " + node.id() + " was replaced and is not removed";
    }
    return "";
  }

  /** For a healthy cluster. The returned check holds once the store has handed over each group that it leads now. */
  public static Runnable handsOver(SimNode node) {
    Map<Long, Long> terms = new HashMap<>();
    led(node).forEach(group -> terms.put(group.id(), group.term()));
    return () -> led(node).forEach(group -> check(group.term() != terms.getOrDefault(group.id(), 0L),
        "store %s stops as the leader of group %s", node.id(), group.id()));
  }

  private static List<RaftGroup> led(SimNode node) {
    List<RaftGroup> groups = new ArrayList<>(node.store().replicas().all().stream().map(SimReplica::group).toList());
    groups.add(node.store().replicas().oracle().group());
    return groups.stream().filter(group -> group.leads() && group.membership().voters().size() > 1).toList();
  }

  public static boolean isReady(SimNode node) {
    return node.up() && node.store().placement().standing() instanceof StoreStanding.Ready;
  }

  /** As the placement leaders have them; a deposed one may be behind. */
  private static List<StoreRecord> records(SimCluster cluster) {
    return cluster.nodes().stream().filter(SimNode::up).flatMap(node -> node.store().placement().overview().stream())
        .map(PlacementQueries::record).flatMap(record -> record.stores().values().stream()).toList();
  }
}
