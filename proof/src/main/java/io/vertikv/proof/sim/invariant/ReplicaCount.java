package io.vertikv.proof.sim.invariant;

import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.PeerAddresses;
import java.util.Set;
import java.util.TreeSet;

/**
 * In the end, where replicas are repaired, every region has as many voters as it shall have, each on a store of its own that lives and
 * stays; so has the placement group, at least.
 */
public record ReplicaCount(SimCluster cluster) {
  public static final int REPLICAS = 3;

  public boolean restored() {
    if (!cluster.profile().placement().repairs()) return true;
    Set<Long> staying = staying();
    return lackingPlacement(staying).isEmpty()
        && cluster.ledger().all().stream().allMatch(region -> lacking(region.region(), staying).isEmpty());
  }

  /** Empty: nothing. */
  private String lacking(long region, Set<Long> staying) {
    ReferenceStore reference = cluster.ledger().reference();
    Membership members = reference.membership(region);
    Set<Long> stores = stores(members, reference.addresses(region));
    boolean right = members.voters().size() == REPLICAS && members.peers().size() == REPLICAS && !members.isJoint()
        && stores.size() == REPLICAS && staying.containsAll(stores);
    return right ? "" : " region " + region + " has " + members + " on stores " + stores;
  }

  /** Operators may have given it more. */
  private String lackingPlacement(Set<Long> staying) {
    for (SimNode node : cluster.living()) {
      RaftGroup group = node.up() ? node.store().replicas().oracle().group() : null;
      if (group == null || !group.leads()) continue;
      Set<Long> stores = stores(group.membership(), group.addresses());
      boolean right = !group.membership().isJoint() && stores.size() >= REPLICAS && staying.containsAll(stores);
      return right ? "" : " the placement group has " + group.membership() + " on stores " + stores;
    }
    return " nobody leads the placement group";
  }

  private static Set<Long> stores(Membership members, PeerAddresses addresses) {
    Set<Long> stores = new TreeSet<>();
    PeerSet voters = members.voters();
    for (int i = 0; i < voters.size(); i++) stores.add(addresses.storeOf(voters.at(i)));
    return stores;
  }

  /** Those that live and that nobody wants to be removed, by the record of who places regions. */
  private Set<Long> staying() {
    Set<Long> staying = new TreeSet<>();
    for (SimNode node : cluster.living()) {
      if (node.up())
        node.store().placement().overview().ifPresent(driver -> driver.record().stores().values()
            .stream().filter(store -> store.life().stays()).forEach(store -> staying.add(store.id())));
    }
    staying.removeIf(store -> cluster.node(store).lost());
    return staying;
  }

  public String complaint() {
    Set<Long> staying = staying();
    StringBuilder all = new StringBuilder("replicas are not restored:").append(lackingPlacement(staying));
    for (RegionLedger region : cluster.ledger().all()) all.append(lacking(region.region(), staying));
    return all.toString();
  }
}
