package io.vertikv.placement.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.cluster.PlacementConfig;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.placement.driver.StoreStatus;
import io.vertikv.placement.host.PlacementRepair.Inspection;
import io.vertikv.placement.host.PlacementRepair.Step;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.RuleBook;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.StoreState;
import io.vertikv.raft.RaftStatus.PeerStatus;
import io.vertikv.raft.RaftStatus;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipChange;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.progress.ProgressState;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.RoleName;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.member.PeerAddresses;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Store n has peer 10 + n. Three vote, peer 11 leads. */
class PlacementRepairTest {
  private final Map<Long, StoreState> states = new TreeMap<>();
  private final Map<Long, String> zones = new TreeMap<>();
  /** Stores that were removed once. */
  private final Set<Long> spent = new HashSet<>();
  private final Set<Long> silent = new HashSet<>();
  private final Set<Long> drained = new HashSet<>();
  /** Regions that each store leads. */
  private int led;
  private PlacementConfig config = PlacementConfig.STANDARD;
  private int held;
  private Set<Long> leaderZone = Set.of();
  private Membership members = Membership.of(PeerSet.of(11, 12, 13));
  private PeerAddresses addresses = PeerAddresses.of(Map.of(11L, 1L, 12L, 2L, 13L, 3L));

  @BeforeEach
  void serve() {
    for (long store = 1; store <= 5; store++) states.put(store, StoreState.SERVING);
  }

  private Optional<Step> next() {
    LongUnaryOperator peerOn = store -> spent.contains(store) ? 0 : 10 + store;
    return look().next(peerOn).or(() -> look().enter(leaderZone, peerOn));
  }

  private Inspection look() {
    List<PeerStatus> peers = new ArrayList<>();
    for (int i = 0; i < members.peers().size(); i++) {
      long peer = members.peers().at(i);
      if (peer != 11) peers.add(new PeerStatus(peer, ProgressState.REPLICATING, 9, 10, 0, !silent.contains(peer)));
    }
    RaftStatus group = new RaftStatus(new SoftState(RoleName.LEADER, 11, 3), members, 9, 9, 9, 9, false, peers);
    return new Inspection(group, addresses, statuses(), config, held);
  }

  private List<StoreStatus> statuses() { return states.keySet().stream().map(this::status).toList(); }

  private StoreStatus status(long store) {
    StoreLabels labels = zones.isEmpty() ? StoreLabels.NONE : StoreLabels.of("zone", zones.get(store));
    return new StoreStatus(
        new StoreRecord(store, "", new StoreAddresses("host" + store, "", ""), labels, StoreLife.SERVING,
            drained.contains(store), false),
        states.get(store), new StoreStatus.Share(led, 1, 0, 0, 0, null), null, 0);
  }

  /** Takes the next step, which must be a change, with the joint phase if there is one. */
  private void change(PeerChange... steps) {
    Step.Change change = (Step.Change) next().orElseThrow();
    assertEquals(List.of(steps), change.steps());
    members = MembershipChange.of(steps).applyTo(members).orElseThrow();
    if (members.isJoint()) {
      assertEquals(Optional.empty(), next(), "one change after the other");
      members = members.leaveJoint();
    }
    addresses = change.after();
  }

  @Test
  void aVoterIsReplacedAndNotDroppedWhileALowerNumberCanBeUndone() {
    config = config.with(PlacementSetting.REPLICAS, 1);
    held = 3;
    states.put(3L, StoreState.REMOVING);
    change(new PeerChange.AddLearner(14));
    held = 0;
    change(new PeerChange.Demote(13));
  }

  @Test
  void ofTwoVotersThatLeaveTheDeadOneGoesFirst() {
    config = config.with(PlacementSetting.REPLICAS, 1);
    states.put(2L, StoreState.REMOVING);
    states.put(3L, StoreState.REMOVING);
    silent.add(13L);
    change(new PeerChange.Demote(13));
    change(new PeerChange.Demote(12));
  }

  @Test
  void aVoterThatLeavesStaysWhileTheMajorityNeedsIt() {
    config = config.with(PlacementSetting.REPLICAS, 2);
    states.put(2L, StoreState.REMOVING);
    states.put(3L, StoreState.DISCONNECTED);
    silent.add(13L);
    assertEquals(Optional.empty(), next());
    silent.clear();
    change(new PeerChange.Demote(12));
  }

  @Test
  void theZoneOfTheLeadersGetsTheVoteThatAddsLeastToTheSpread() {
    zones.putAll(Map.of(1L, "a", 2L, "b", 3L, "a", 4L, "b", 5L, "c"));
    leaderZone = Set.of(5L);
    silent.add(12L);
    assertEquals(Optional.empty(), next(), "not while a voter is missing");
    silent.clear();
    change(new PeerChange.AddLearner(15));
    change(new PeerChange.Promote(15), new PeerChange.Demote(13));
    assertEquals(Optional.empty(), next());
  }

  @Test
  void aLeaderWhoseVoteIsToMoveHandsOverFirst() {
    zones.putAll(Map.of(1L, "a", 2L, "b", 3L, "c", 4L, "a", 5L, "c"));
    leaderZone = Set.of(4L);
    change(new PeerChange.AddLearner(14));
    assertEquals(Optional.of(new Step.HandOver(12)), next());
  }

  @Test
  void ofSeveralZonesTheOneWithClearlyMostLeadersCounts() {
    zones.putAll(Map.of(1L, "a", 2L, "b", 3L, "b", 4L, "b", 5L, "c"));
    RuleBook rules = RuleBook.EMPTY;
    for (String zone : List.of("a", "b"))
      rules = rules.with(new PlacementRule(zone, Bytes.EMPTY, Bytes.EMPTY, 0,
          PlacementRule.demands(3, List.of(), List.of(LabelConstraint.in("zone", zone)), List.of())));
    assertEquals(Set.of(), LeaderZone.of(rules, statuses(), 1));
    led = 2;
    assertEquals(Set.of(2L, 3L, 4L), LeaderZone.of(rules, statuses(), 1));
    zones.put(5L, "a");
    assertEquals(Set.of(1L, 5L), LeaderZone.of(rules, statuses(), 1));
    assertEquals(Set.of(2L, 3L, 4L), LeaderZone.of(rules, statuses(), 2));
  }

  @Test
  void nothingIsDoneWhileAllIsWell() {
    assertEquals(Optional.empty(), next());
    states.put(3L, StoreState.DISCONNECTED);
    assertEquals(Optional.empty(), next(), "it is given time");
  }

  @Test
  void aDrainedStoreHandsTheGroupOverWhenItLeadsNoRegionAnyMore() {
    assertEquals(Optional.empty(), look().evict());
    drained.add(1L);
    led = 2;
    assertEquals(Optional.empty(), look().evict(), "somebody has to move the leaders of the regions");
    led = 0;
    assertEquals(Optional.of(new Step.HandOver(12)), look().evict());
    drained.add(2L);
    assertEquals(Optional.of(new Step.HandOver(13)), look().evict());
    silent.add(13L);
    assertEquals(Optional.empty(), look().evict(), "it could not lead");
    silent.clear();
    drained.add(3L);
    assertEquals(Optional.empty(), look().evict(), "somebody has to lead");
  }

  @Test
  void aStoreThatIsDownIsReplacedAndIsTheFirstToTakeOverWhenItIsBack() {
    states.put(3L, StoreState.DOWN);
    change(new PeerChange.AddLearner(14));
    silent.add(14L);
    assertEquals(Optional.empty(), next(), "it does not keep up yet");
    silent.clear();
    change(new PeerChange.Promote(14), new PeerChange.Demote(13));
    assertEquals(Optional.empty(), next());
    states.put(3L, StoreState.SERVING);
    assertEquals(Optional.empty(), next());
    states.put(2L, StoreState.DOWN);
    change(new PeerChange.Promote(13), new PeerChange.Demote(12));
  }

  @Test
  void aFounderThatDiedBeforeItCouldRegisterIsReplacedAndOneThatIsAboutToIsNot() {
    states.remove(3L);
    assertEquals(Optional.empty(), next());
    silent.add(13L);
    change(new PeerChange.AddLearner(14));
    change(new PeerChange.Promote(14), new PeerChange.Demote(13));
  }

  @Test
  void aLearnerWhoseStoreDiesToo() {
    states.put(3L, StoreState.DOWN);
    change(new PeerChange.AddLearner(14));
    states.put(4L, StoreState.DISCONNECTED);
    silent.add(14L);
    change(new PeerChange.AddLearner(15));
    change(new PeerChange.Promote(15), new PeerChange.Demote(13));
  }

  @Test
  void aLeaderWhoseStoreIsToGoHandsOverOnceTheOthersAreWhole() {
    states.put(1L, StoreState.REMOVING);
    change(new PeerChange.AddLearner(14));
    change(new PeerChange.Promote(14));
    assertEquals(Optional.of(new Step.HandOver(12)), next());
  }

  @Test
  void whoseStoreIsRemovedForGoodLeaves() {
    states.put(3L, StoreState.REMOVING);
    change(new PeerChange.AddLearner(14));
    change(new PeerChange.Promote(14), new PeerChange.Demote(13));
    assertEquals(Optional.empty(), next(), "it may be kept after all");
    states.put(3L, StoreState.REMOVED);
    change(new PeerChange.Remove(13));
    assertEquals(Optional.empty(), next());
  }

  @Test
  void theFarthestStoreIsChosenAndNoneThatWasRemovedOnce() {
    zones.putAll(Map.of(1L, "a", 2L, "b", 3L, "c", 4L, "a", 5L, "c"));
    states.put(3L, StoreState.DOWN);
    Optional<Step> farthest = next();
    spent.add(5L);
    Optional<Step> other = next();
    spent.add(4L);
    assertEquals(List.of(new PeerChange.AddLearner(15)), ((Step.Change) farthest.orElseThrow()).steps());
    assertEquals(List.of(new PeerChange.AddLearner(14)), ((Step.Change) other.orElseThrow()).steps());
    assertEquals(Optional.empty(), next());
  }

  @Test
  void whatIsLeftOfAGroupGrowsAgain() {
    members = Membership.of(PeerSet.of(11));
    change(new PeerChange.AddLearner(12));
    change(new PeerChange.Promote(12));
    change(new PeerChange.AddLearner(13));
    change(new PeerChange.Promote(13));
    assertEquals(Optional.empty(), next());
  }

  @Test
  void aFounderThatHasNotRegisteredKeepsItsVoteWhenTheZoneOfTheLeadersGetsOne() {
    states.remove(3L);
    leaderZone = Set.of(5L);
    change(new PeerChange.AddLearner(15));
    change(new PeerChange.Promote(15), new PeerChange.Demote(12));
  }
}
