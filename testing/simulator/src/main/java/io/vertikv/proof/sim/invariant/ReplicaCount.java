package io.vertikv.proof.sim.invariant;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.RuleBook;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.proof.sim.ledger.ReferenceStore;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.region.RegionRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * In the end, where replicas are repaired, every region has as many voters as it shall have, each on a store of its own that lives and
 * stays, and its leader where a rule wants it; so has the placement group, at least. Placement knows each region's leader,
 * although idle regions are not reported.
 */
public record ReplicaCount(SimCluster cluster) {
  public static final int REPLICAS = 3;

  public boolean restored() {
    if (cluster.nodes().size() < cluster.profile().stores) return false;
    if (!cluster.profile().placement().repairs()) return true;
    Set<Long> staying = staying();
    return lackingPlacement(staying).isEmpty()
        && cluster.ledger().all().stream().allMatch(region -> lacking(region.region(), staying).isEmpty());
  }

  /** Empty: nothing. */
  private String lacking(long region, Set<Long> staying) {
    ReferenceStore reference = cluster.ledger().reference();
    Membership members = reference.membership(region);
    Set<Long> stores = stores(members.voters(), reference.addresses(region));
    KeyRange range = RegionRecord.read(reference.engine(), region).orElseThrow().range();
    RuleBook rules = record().rules();
    if (rules.edgeWithin(Bytes.of(range.start()), Bytes.of(range.end())) != null)
      return " region " + region + " is not split at a rule's boundary";
    PlacementRule rule = rules.covering(Bytes.of(range.start()), Bytes.of(range.end()));
    int wanted = rule == null ? REPLICAS : rule.replicas();
    if (rule != null && !isLedAsWanted(region, rule, stores, staying))
      return " region " + region + " on stores " + stores + " is not led where its rule demands";
    Set<Long> holders = stores(members.peers(), reference.addresses(region));
    boolean placed = rule != null && removalMustWait(wanted, staying)
        ? stores.containsAll(staying) && holders.size() <= wanted
        : members.voters().size() == wanted && stores.size() == wanted && holders.equals(stores)
            && staying.containsAll(stores);
    return placed && holders.size() == members.peers().size() && !members.isJoint()
        ? unreported(region, holders)
        : " region " + region + " has " + members + " on stores " + stores;
  }

  /**
   * The operator does not see a removal that is in the log but not yet applied, and may set a rule that needs that store. Then every other
   * store must have a voter, and no store is left for the replicas of the one that is being removed.
   */
  private boolean removalMustWait(int wanted, Set<Long> staying) {
    long removing = record().stores().values().stream()
        .filter(store -> store.life() == StoreLife.REMOVING && !cluster.node(store.id()).lost()).count();
    return staying.size() < wanted && staying.size() + removing >= wanted;
  }

  /** Empty if placement knows the region's stores, its leader and its epoch, and so its range. */
  private String unreported(long region, Set<Long> stores) {
    RegionEntry known = placement().flatMap(overview -> overview.region(region)).orElse(null);
    if (known == null) return " placement does not know region " + region;
    SimReplica leader = cluster.replica(known.leader().store(), region);
    boolean right = leader != null && leader.group().leads() && known.peers().size() == stores.size()
        && stores.stream().allMatch(store -> known.peers().onStore(store) != null)
        && known.epoch().equals(leader.executor().region().epoch());
    return right ? "" : " placement takes region " + region + " for " + known.region() + ", led by " + known.leader();
  }

  /** If its zone has a store, a replica is there, and leads unless it is drained. */
  private boolean isLedAsWanted(long region, PlacementRule rule, Set<Long> stores, Set<Long> staying) {
    if (rule.leader() == null) return true;
    List<StoreRecord> zone = record().stores().values().stream()
        .filter(store -> staying.contains(store.id()) && rule.leader().allows(store.labels())).toList();
    List<StoreRecord> holders = zone.stream().filter(store -> stores.contains(store.id())).toList();
    if (holders.isEmpty()) return zone.isEmpty();
    return holders.stream().allMatch(StoreRecord::draining) || holders.stream()
        .map(store -> cluster.replica(store.id(), region)).anyMatch(each -> each != null && each.group().leads());
  }

  private ClusterState record() { return placement().map(PlacementQueries::record).orElse(ClusterState.EMPTY); }

  private Optional<PlacementQueries> placement() {
    return cluster.living().stream().filter(SimNode::up).flatMap(node -> node.store().placement().overview().stream())
        .findFirst();
  }

  /** Operators may have given it more. */
  private String lackingPlacement(Set<Long> staying) {
    for (SimNode node : cluster.living()) {
      RaftGroup group = node.up() ? node.store().replicas().oracle().group() : null;
      if (group == null || !group.leads()) continue;
      Set<Long> stores = stores(group.membership().voters(), group.addresses());
      boolean right = !group.membership().isJoint() && stores.size() >= REPLICAS && staying.containsAll(stores);
      if (right && !leadsWhereWanted(node.id(), staying))
        return " the placement group is led outside the leaders' zone";
      return right ? "" : " the placement group has " + group.membership() + " on stores " + stores;
    }
    return " nobody leads the placement group";
  }

  /** A drained store in the zone may hold the zone's vote, or its replicas. */
  private boolean leadsWhereWanted(long leader, Set<Long> staying) {
    ClusterState record = record();
    for (PlacementRule rule : record.rules().rules()) {
      List<StoreRecord> zone = record.stores().values().stream().filter(store -> rule.leader() != null
          && staying.contains(store.id()) && rule.leader().allows(store.labels())).toList();
      if (!zone.isEmpty() && zone.stream().noneMatch(store -> store.draining() || store.id() == leader)) return false;
    }
    return true;
  }

  private static Set<Long> stores(PeerSet peers, PeerAddresses addresses) {
    Set<Long> stores = new TreeSet<>();
    for (int i = 0; i < peers.size(); i++) stores.add(addresses.storeOf(peers.at(i)));
    return stores;
  }

  /** Those that live and that nobody wants to be removed, by the record of who places regions. */
  private Set<Long> staying() {
    Set<Long> staying = new TreeSet<>();
    for (SimNode node : cluster.living()) {
      if (node.up())
        node.store().placement().overview().ifPresent(driver -> driver.record().stores().values()
            .stream().filter(StoreRecord::keepsData).forEach(store -> staying.add(store.id())));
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
