package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.host.HandOverPace;
import io.vertikv.placement.host.LeaderHandOver;
import io.vertikv.placement.host.RaftRegion;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.group.GroupMembers;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders of placement that come late or twice. Peer n is on store n. */
class RaftRegionTest {
  private static final long NEW_PEER = 104;
  private static final long NEW_STORE = 4;
  private static final long COMMIT_MILLIS = 150;

  @TempDir
  Path folder;
  private TestReplicas replicas;
  private TestReplica leader;
  private TestReplica follower;

  @BeforeEach
  void elect() throws IOException {
    replicas = new TestReplicas(folder);
    leader = replicas.leader();
    follower = replicas.others(leader).getFirst();
    replicas.loop.elapse(COMMIT_MILLIS);
  }

  private String obey(Step step) {
    GroupMembers.HandOver handOver = leader.region.reconfiguration()::transferLeader;
    GroupMembers members = new GroupMembers(leader.group, new GroupMembers.OnePeerEach(store -> store), handOver);
    return new RaftRegion(leader.region::region, leader.group, members, handOver, _ -> true, null, null, null, null)
        .obey(step);
  }

  private void assertIgnored(String answer, Step step) {
    Membership before = leader.group.membership();
    assertEquals(answer, obey(step));
    replicas.loop.elapse(COMMIT_MILLIS);
    assertEquals(before, leader.group.membership());
    assertTrue(leader.serves());
  }

  @Test
  void aStoreGetsNoSecondPeerAndARemovedPeerDoesNotReturn() {
    assertIgnored("refused: the peer was removed once, or the store has another",
        new Step.AddLearner(NEW_PEER, follower.store));
    obey(new Step.RemovePeer(follower.store));
    replicas.loop.elapse(COMMIT_MILLIS);
    assertFalse(leader.group.membership().contains(follower.store));
    assertIgnored("refused: the peer was removed once, or the store has another",
        new Step.AddLearner(follower.store, follower.store));
  }

  @Test
  void theLeaderIsNotRemovedAndNoVoterThatTheMajorityNeeds() {
    assertIgnored("refused: it leads", new Step.RemovePeer(leader.store));
    replicas.others(leader).getLast().crash();
    replicas.loop.elapse(5_000);
    assertIgnored("refused: only 1 of the 2 voters that would remain answer: bring one back or add one first",
        new Step.RemovePeer(follower.store));
  }

  @Test
  void aPeerThatAHandOverHasNotBroughtUpToDateIsPendingUntilItHasCaughtUp() {
    int[] tries = {0};
    RaftRegion region = new RaftRegion(leader.region::region, leader.group, null, _ -> ++tries[0] > 0, _ -> true,
        () -> new RegionSize(0, 0), null, null, null);
    Step transfer = new Step.TransferLeader(follower.store);
    replicas.holds = message -> message.toPeer() == follower.store || message.toPeer() == NEW_PEER;
    obey(new Step.AddLearner(NEW_PEER, NEW_STORE));
    replicas.loop.elapse(COMMIT_MILLIS);

    assertEquals("leadership is handed over", region.obey(transfer));
    assertTrue(region.report().orElseThrow().health().good(follower.store));
    assertEquals("not now: it has not caught up since the last order", region.obey(transfer));
    assertEquals(1, tries[0]);
    assertFalse(region.report().orElseThrow().health().good(follower.store));

    replicas.holds = message -> message.toPeer() == NEW_PEER;
    replicas.loop.elapse(1_000);
    assertTrue(region.report().orElseThrow().health().good(follower.store));
    assertEquals("leadership is handed over", region.obey(transfer));
  }

  @Test
  void anOrderForPeersInOtherRolesChangesNothing() {
    replicas.holds = message -> message.toPeer() == NEW_PEER;
    assertEquals("proposed", obey(new Step.AddLearner(NEW_PEER, NEW_STORE)));
    replicas.loop.elapse(COMMIT_MILLIS);
    assertIgnored("refused: it leads", new Step.EnterJoint(NEW_PEER, leader.store));
    assertIgnored("refused: the peers are others", new Step.EnterJoint(follower.store, leader.store));
    assertIgnored("refused: the peers are others", new Step.EnterJoint(NEW_PEER, NEW_PEER + 1));
    assertIgnored("refused: it does not vote", new Step.TransferLeader(NEW_PEER));
    assertIgnored("it leads already", new Step.TransferLeader(leader.store));
  }

  /** Among five voters, placement would otherwise choose two that lag in turn, and never a third. */
  @Test
  void aSuccessorThatLagsStaysPendingWhileAnotherIsTried() {
    RaftRegion region = new RaftRegion(leader.region::region, leader.group, null, _ -> true, _ -> true,
        () -> new RegionSize(0, 0), null, null, null);
    Step transfer = new Step.TransferLeader(follower.store);
    replicas.holds = message -> message.toPeer() == follower.store || message.toPeer() == NEW_PEER;
    obey(new Step.AddLearner(NEW_PEER, NEW_STORE));
    replicas.loop.elapse(COMMIT_MILLIS);
    region.obey(transfer);
    region.obey(transfer);

    long other = replicas.others(leader).getLast().store;
    assertEquals("leadership is handed over", region.obey(new Step.TransferLeader(other)));
    PeerHealth health = region.report().orElseThrow().health();
    assertFalse(health.good(follower.store));
    assertTrue(health.good(other));
    assertEquals("not now: it has not caught up since the last order", region.obey(transfer));
  }

  @Test
  void aChangeOfPeersIsNotProposedBeforeTheLastOneIsCommitted() {
    replicas.holds = _ -> true;
    assertEquals("proposed", obey(new Step.AddLearner(NEW_PEER, NEW_STORE)));
    assertEquals("not now: CHANGE_IN_PROGRESS", obey(new Step.AddLearner(NEW_PEER + 1, NEW_STORE + 1)));
    assertEquals("not yet: CHANGE_IN_PROGRESS", obey(new Step.RemovePeer(follower.store)));
  }

  private Optional<RegionReport> report() {
    return new RaftRegion(leader.region::region, leader.group, null, _ -> true, _ -> true, () -> RegionSize.EMPTY, null,
        null, null).report();
  }

  private void propose(PeerChange... steps) {
    replicas.holds = _ -> true;
    assertInstanceOf(ProposeOutcome.Proposed.class,
        leader.group.proposeMembership(List.of(steps), leader.group.addresses()));
  }

  @Test
  void aLeaderThatLeavesReportsAsLongAsItVotes() {
    propose(new PeerChange.Remove(leader.store), new PeerChange.Demote(follower.store));
    assertEquals(PeerRole.OUTGOING, report().orElseThrow().region().peers().onStore(leader.store).role());
    assertEquals(0, leader.region.reconfiguration().proposeCheck(), "replicas are not compared in a joint phase");
  }

  @Test
  void aLeaderThatDoesNotVoteReportsNothing() {
    propose(new PeerChange.Remove(leader.store));
    assertTrue(leader.group.leads());
    assertEquals(Optional.empty(), report());
  }

  @Test
  void aRegionIsNotReportedWhileTheStoreOfAPeerIsUnknown() {
    propose(new PeerChange.AddLearner(NEW_PEER));
    assertEquals(Optional.empty(), report());
  }

  @Test
  void aPeerThatAnswersButIsFarBehindIsPendingAndNoSuccessor() {
    follower.disksPaused = true;
    for (int i = 0; i < 600; i++) leader.run(put("k", "v"));
    assertEquals(List.of(follower.store), report().orElseThrow().health().pending());
    List<Long> targets = new ArrayList<>();
    new LeaderHandOver(_ -> true, List.of(), () -> follower.store, new HandOverPace(0))
        .advance(List.of(new LeaderHandOver.Led(leader.group, targets::add)), 0);
    assertEquals(List.of(replicas.others(leader).getLast().store), targets);
  }

  @Test
  void theLeftRegionOfAMergeHasNothingToDo() {
    assertIgnored("the right region asks by itself", new Step.AcceptMerge(10));
  }
}
