package io.vertikv.placement.host;

import io.vertikv.placement.driver.PlacementQueries;
import io.vertikv.raft.RaftStatus;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.progress.ProgressState;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.health.PeerProbes;
import io.vertikv.store.health.StoreCondition;
import io.vertikv.store.health.StoreConditions;
import io.vertikv.store.health.ProbedStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a {@link LeaderChoice} that has lasted, and reports a store whose regions are far from the placement leader. Each method is
 * called once a second, on the home loop.
 */
public final class PlacementLeadership {
  private static final Logger LOG = LoggerFactory.getLogger(PlacementLeadership.class);
  private static final int FAR_MILLIS = 100;
  /** Longer than the leadership needs to move. */
  private static final int FAR_SECONDS = 15;

  private final long self;
  private final RaftGroup group;
  private final PeerProbes probes;
  private final StoreConditions conditions;
  private int moveSeconds;
  private int farSeconds;

  public PlacementLeadership(long self, RaftGroup group, PeerProbes probes,
      StoreConditions conditions) {
    this.self = self;
    this.group = group;
    this.probes = probes;
    this.conditions = conditions;
  }

  /**
   * @param cluster empty where the group is not led
   * @param firstRegionLeader the store that leads this store's only region; 0: it has more, or knows no leader
   */
  public void choose(Optional<PlacementQueries> cluster, long firstRegionLeader) {
    Optional<LeaderChoice.Move> move = cluster.filter(_ -> group.leads() && !group.membership().isJoint())
        .flatMap(overview -> choice(overview, firstRegionLeader).move());
    moveSeconds = move.isPresent() ? moveSeconds + 1 : 0;
    if (move.isEmpty() || moveSeconds < move.get().cause().seconds) return;
    moveSeconds = 0;
    long store = move.get().store();
    if (group.transferLeader(group.addresses().peerOn(store, group.membership())))
      LOG.info("placement group: transferring leadership to store {}, {}", store, move.get().cause().text);
  }

  private LeaderChoice choice(PlacementQueries cluster, long firstRegionLeader) {
    PeerSet peers = group.membership().voters();
    List<Long> candidates = group.status().peers().stream()
        .filter(peer -> peers.contains(peer.peer()) && keepsUp(peer))
        .map(peer -> group.addresses().storeOf(peer.peer())).filter(cluster::acceptsLeaders).toList();
    // Until all regions have reported, the zone is not known, and a move might have to be undone.
    if (cluster.collecting()) candidates = List.of();
    return new LeaderChoice(self, voters(), candidates, cluster.regionCount() == 1 ? firstRegionLeader : 0,
        cluster.gathersOn(), LeaderZone.of(cluster.record().rules(), cluster.stores(), self), probed());
  }

  /** The voters' stores from which a majority is clearly further away than from another one. */
  public Set<Long> distantStores() {
    return LeaderChoice.distant(voters(), probed());
  }

  private Set<Long> voters() {
    PeerSet peers = group.membership().voters();
    Set<Long> voters = new TreeSet<>();
    for (int i = 0; i < peers.size(); i++) voters.add(group.addresses().storeOf(peers.at(i)));
    return voters;
  }

  private static boolean keepsUp(RaftStatus.PeerStatus peer) {
    return peer.active() && peer.state() == ProgressState.REPLICATING;
  }

  private Map<Long, ProbedStatus> probed() {
    Map<Long, ProbedStatus> all = new TreeMap<>(Map.of(self, probes.own()));
    probes.answers().forEach((store, answer) -> all.put(store, answer.status()));
    return all;
  }

  /** @param leader the store of the placement leader; 0: not known */
  public void measureDistance(long leader) {
    Map<Long, ProbedStatus> probed = probed();
    double millis = LeaderChoice.roundTripMillis(probed, self, leader);
    boolean far = Double.isFinite(millis) && millis > FAR_MILLIS && probed.get(self).leaders() > 0;
    farSeconds = far ? farSeconds + 1 : 0;
    conditions.set(StoreCondition.FAR_FROM_PLACEMENT, farSeconds < FAR_SECONDS
        ? Optional.empty()
        : Optional.of("its writes wait " + Math.round(millis) + " ms for timestamps from store " + leader));
  }
}
