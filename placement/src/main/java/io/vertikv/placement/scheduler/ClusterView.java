package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.PlacementConfig;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.operator.OperatorTable;
import io.vertikv.placement.operator.Reason;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.DemandRole;
import io.vertikv.placement.rule.Isolation;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.RegionTable;
import io.vertikv.placement.topology.StoreEntry;
import io.vertikv.placement.topology.StoreState;
import io.vertikv.placement.topology.StoreTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * All that a decision may look at, at one moment. Figures of stores include what the operators under way will change.
 */
public final class ClusterView {
  private static final int CATCHING_UP_PART = 50;
  /** What a replica costs its store besides its data, so that regions without any are spread too; as in PD. */
  private static final long REPLICA_BYTES = 1 << 20;
  /** As in PD, a store with fewer replicas and more free space is not low on space: other programs may fill most of its disk. */
  private static final int FEW_REPLICAS = 100;
  private static final long AMPLE_FREE_BYTES = 8L << 30;

  private final ClusterState record;
  private final SoftTables beliefs;
  private final LongToDoubleFunction leaderShare;
  private final RandomGenerator random;
  private final long now;
  private final List<Demand> standard;
  private final boolean standardPlacesDiffer;
  private final int replicasAdvised;
  /** By rule. */
  private final Map<String, List<Demand>> attainable = new HashMap<>();

  /** What is soft. */
  public record SoftTables(StoreTable stores, RegionTable regions, OperatorTable operators, LeaderLayout layout) {}

  /** @param leaderShare by store; see {@link SlowStores#leaderShare} and {@link StartedStores#leaderShare} */
  public ClusterView(ClusterState record, SoftTables beliefs, LongToDoubleFunction leaderShare, RandomGenerator random,
      long now) {
    this.record = record;
    this.beliefs = beliefs;
    this.leaderShare = leaderShare;
    this.random = random;
    this.now = now;
    this.standard = List.of(Demand.voters(record.replicas(), record.config().labelLevels()));
    this.standardPlacesDiffer = placesDiffer(standard.getFirst().locationLabels());
    this.replicasAdvised = record.replicasAdvised();
  }

  /** {@link ClusterState#replicasAdvised}, which visits every store. */
  public int replicasAdvised() {
    return replicasAdvised;
  }

  public boolean standardPlacesDiffer() { return standardPlacesDiffer; }

  public ClusterState record() { return record; }

  public PlacementConfig config() { return record.config(); }

  public long get(PlacementSetting setting) { return record.config().get(setting); }

  public RegionTable regions() { return beliefs.regions(); }

  public OperatorTable operators() { return beliefs.operators(); }

  public LeaderLayout layout() { return beliefs.layout(); }

  /** Without the gateways, so that no scheduler can choose one or count it in a mean. */
  public List<StoreEntry> stores() {
    return beliefs.stores().stores();
  }

  /** With the gateways. */
  public List<StoreEntry> members() { return beliefs.stores().members(); }

  /** Null when nobody has spoken of it. */
  public StoreEntry store(long id) {
    return beliefs.stores().get(id);
  }

  public RandomGenerator random() { return random; }

  public long now() { return now; }

  public StoreState state(StoreEntry store) { return store.state(config(), now); }

  /** Silent for so long that its replicas are replaced. */
  public boolean lostLongAgo(StoreEntry store) {
    return now - store.heardMillis() > get(PlacementSetting.DOWN_AFTER_MILLIS);
  }

  /** Whether the store is down, being removed, removed or not on record. */
  public boolean isLost(StoreEntry store) {
    StoreState state = state(store);
    return !state.takesMore() && state != StoreState.DISCONNECTED;
  }

  /** A store that is being removed keeps its leaders until their replicas are replaced, which may have to wait for another store. */
  boolean leadsWhileRemoved(StoreEntry store) {
    return state(store) == StoreState.REMOVING && leaders(store) > 0;
  }

  public boolean slow(StoreEntry store) { return leaderShare.applyAsDouble(store.id()) == 0; }

  /** Whether balancing may give the store one more leader. One that was slow, or has just started, gets them gradually. */
  public boolean hasRoomForLeader(StoreEntry store) {
    double share = leaderShare.applyAsDouble(store.id());
    return wantsLeaders(store) && !isCatchingUp(store)
        && (share == 1 || leaders(store) < share * regions().size() / stores().size());
  }

  /** A good part of the store's voters is behind, as after a restart. The store is busy with them, so its clients would wait. */
  static boolean isCatchingUp(StoreEntry store) {
    return (long) CATCHING_UP_PART * store.laggingVoters().size() > replicas(store);
  }

  public boolean busy(RegionEntry region) { return operators().busy(region.id()); }

  /** Such a region is not moved for balance: the move would end by removing a replica that the region needs. */
  public boolean lacksReplicas(RegionEntry region) {
    return region.peers().size() < replicasDemanded(region);
  }

  /** How many replicas the region shall have, by its rule or the settings, with those that are held. */
  public int replicasDemanded(RegionEntry region) {
    int replicas = 0;
    for (Demand demand : demands(region)) replicas += demand.count();
    return replicas;
  }

  /** What the region's rule demands, or the settings, and the voters that it keeps while a lower number can be undone. */
  public List<Demand> demands(RegionEntry region) {
    List<Demand> asked = asked(region);
    int held = held(region, asked);
    if (held == 0) return asked;
    if (asked.equals(standard)) return List.of(Demand.voters(record.replicas() + held, config().labelLevels()));
    return Stream.concat(asked.stream(), Stream.of(Demand.voters(held, config().labelLevels()))).toList();
  }

  /** Whether the region has voters that go when the record's hold ends. */
  public boolean holdsReplicas(RegionEntry region) {
    return held(region, asked(region)) > 0;
  }

  /** Voters beyond those that are asked for. A hold adds none that the region did not have. */
  private int held(RegionEntry region, List<Demand> asked) {
    int kept = record.hold().voters(region.region().start(), region.region().end());
    if (kept == 0) return 0;
    int voters = asked.stream().filter(demand -> demand.role().votes()).mapToInt(Demand::count).sum();
    return Math.max(0, Math.min(kept, region.peers().voters()) - voters);
  }

  private List<Demand> asked(RegionEntry region) {
    PlacementRule rule = record.rules().covering(region.region().start(), region.region().end());
    return rule == null ? standard : attainable.computeIfAbsent(rule.id(), id -> attainable(rule));
  }

  /** While all stores for its leader are lost, another voter takes that replica's place, so that the region is not one short. */
  private List<Demand> attainable(PlacementRule rule) {
    Demand leader = rule.leader();
    if (leader == null) return rule.demands();
    for (StoreEntry store : stores())
      if (store.record().keepsData() && !lostLongAgo(store) && leader.allows(store.labels())) return rule.demands();
    return rule.withLeaderAnywhere();
  }

  /** A rule begins or ends within the region, so its parts may be under different rules. */
  public boolean spansRules(RegionEntry region) {
    return hasRules() && record.rules().edgeWithin(region.region().start(), region.region().end()) != null;
  }

  /** Some stores on record stand elsewhere than others: only then is it worth asking how far apart replicas are. */
  public boolean placesDiffer(List<String> levels) {
    List<StoreEntry> all = stores();
    if (levels.isEmpty()) return false;
    for (int i = 1; i < all.size(); i++) {
      if (Isolation.between(all.getFirst().place(levels), all.get(i).place(levels)) > 0) return true;
    }
    return false;
  }

  public boolean hasRules() { return !record.rules().byId().isEmpty(); }

  public boolean acceptsLeaders(StoreEntry store) { return againstLeaders(store) == null; }

  /** Why the store accepts no leaders, or null. */
  ObstacleCause againstLeaders(StoreEntry store) {
    StoreState state = state(store);
    if (!state.takesMore())
      return state == StoreState.REMOVING ? ObstacleCause.STORE_DRAINED : ObstacleCause.STORE_DOWN;
    if (store.draining() || store.stopping()) return ObstacleCause.STORE_DRAINED;
    return slow(store) ? ObstacleCause.STORE_SLOW : null;
  }

  /** The same for one that is given leaders without need: a store whose disk is full hands them over again. */
  public boolean wantsLeaders(StoreEntry store) {
    return acceptsLeaders(store) && (store.report() == null || !store.report().disk().isFull());
  }

  /** The region's rule does not forbid that its peer there leads. If no peer can lead where the rule wants it, others may. */
  public boolean mayLead(RegionEntry region, StoreEntry store) {
    if (!hasRules()) return true;
    List<Demand> demands = demands(region);
    for (Demand demand : demands)
      if (demand.role() == DemandRole.LEADER && canLead(region, demand)) return demand.allows(store.labels());
    return demands.stream().anyMatch(demand -> demand.role().mayLead() && demand.allows(store.labels()));
  }

  private boolean canLead(RegionEntry region, Demand leader) {
    for (RegionPeer peer : region.peers().list()) {
      StoreEntry store = store(peer.store());
      boolean fit = peer.role() == PeerRole.VOTER && region.health().good(peer.id());
      if (fit && leader.allows(store.labels()) && wantsLeaders(store)) return true;
    }
    return false;
  }

  /** Why the store gets no new replica of so many bytes, or null. */
  public Reason refusesReplica(StoreEntry store, long bytes) {
    return againstReplica(store, bytes) != null ? Reason.NO_TARGET : operators().takesNone(store, config(), now);
  }

  /** Why the store gets no such replica whatever the limits on operators allow, or null. */
  ObstacleCause againstReplica(StoreEntry store, long bytes) {
    if (!state(store).takesMore() || store.report() == null) return ObstacleCause.STORE_DOWN;
    if (isLowOnSpace(store, bytes)) return ObstacleCause.LOW_SPACE;
    if (slow(store)) return ObstacleCause.STORE_SLOW;
    return store.pendingPeers() >= get(PlacementSetting.STORE_PENDING_PEERS_MAX) ? ObstacleCause.STORE_LAGS : null;
  }

  public long leaders(StoreEntry store) { return store.leaders().size() + store.inFlight().leaders(); }

  public long leaderLoad(StoreEntry store) { return store.leaderLoad() + store.inFlight().leaderLoad(); }

  public long peerWriteLoad(StoreEntry store) { return store.peerWriteLoad() + store.inFlight().peerWriteLoad(); }

  public long bytes(StoreEntry store) { return store.bytes() + store.inFlight().bytes(); }

  /** Of a replica, as balance sees it. */
  public long weight(RegionEntry region) {
    return region.bytes() + REPLICA_BYTES;
  }

  /** Of all replicas there. */
  public long weight(StoreEntry store) {
    return bytes(store) + replicas(store) * REPLICA_BYTES;
  }

  private static long replicas(StoreEntry store) { return store.peers() + store.inFlight().peers(); }

  /** As if it bore so much more, or less. */
  public double regionScore(StoreEntry store, long more) {
    StoreReport report = store.report();
    if (report == null) return weight(store) + more;
    return RegionScore.of(weight(store) + more, available(store, more), report.disk().capacity(), reserve(store));
  }

  /** Its last report is older than some of what it holds by now. */
  private double available(StoreEntry store, long more) {
    return store.report().disk().available() - (double) (bytes(store) + more - store.bytesWhenHeard());
  }

  private boolean isLowOnSpace(StoreEntry store, long moreBytes) {
    return isBelowReserve(store, moreBytes)
        && (replicas(store) >= FEW_REPLICAS || available(store, moreBytes) <= AMPLE_FREE_BYTES);
  }

  /** Only for a store that has reported. */
  boolean isBelowReserve(StoreEntry store, long moreBytes) {
    return available(store, moreBytes) < reserve(store);
  }

  private double reserve(StoreEntry store) {
    return store.report().disk().capacity() * (get(PlacementSetting.LOW_SPACE_PERMILLE) / 1000.0);
  }
}
