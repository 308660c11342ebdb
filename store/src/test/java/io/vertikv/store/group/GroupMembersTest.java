package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.group.GroupMembers.Progress;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class GroupMembersTest {
  private final GroupCluster cluster = new GroupCluster();
  private final RaftGroup first = cluster.store(1).group;
  private final GroupMembers members = membersAt(1);

  private GroupMembers membersAt(long store) {
    RaftGroup group = cluster.store(store).group;
    return new GroupMembers(group, new GroupMembers.OnePeerEach(id -> id), group::transferLeader);
  }

  private void repeatUntilDone(Supplier<Progress> request) {
    cluster.until(() -> request.get() instanceof Progress.Done);
    cluster.runSeconds(1);
  }

  @Test
  void aFollowerNamesTheLeadersStore() {
    assertEquals(new Progress.Elsewhere(1), membersAt(2).add(4));
    assertEquals(new Progress.Elsewhere(1), membersAt(2).remove(3));
  }

  @Test
  void aStoreJoinsAsALearnerAndVotesOnceItHasCaughtUp() {
    cluster.write(3);
    assertFalse(members.includes(4));
    assertEquals(new Progress.Working("store 4 becomes learner 4"), members.add(4));
    assertTrue(members.includes(4));
    repeatUntilDone(() -> members.add(4));
    assertEquals(Membership.of(PeerSet.of(1, 2, 3, 4)), cluster.store(4).group.membership());
    assertEquals(cluster.store(1).rows(), cluster.store(4).rows());
  }

  @Test
  void thePeerIdOfARemovedStoreIsNeverUsedAgain() {
    repeatUntilDone(() -> members.remove(3));
    assertInstanceOf(Progress.Refused.class, members.add(3));
    for (long id : List.of(0L, 3L))
      assertEquals(new Progress.Working("an id for the new peer is being fetched"),
          new GroupMembers(first, _ -> id, first::transferLeader).add(3));
    assertEquals(Membership.of(PeerSet.of(1, 2)), first.membership());
  }

  @Test
  void anIdThatAMemberHasIsRefusedForAnotherStore() {
    assertInstanceOf(Progress.Refused.class, new GroupMembers(first, _ -> 2, first::transferLeader).add(4));
    assertEquals(GroupCluster.FOUNDERS, first.membership());
    assertEquals(2, first.addresses().storeOf(2));
  }

  @Test
  void theLastVoterStays() {
    repeatUntilDone(() -> members.remove(3));
    repeatUntilDone(() -> members.remove(2));
    assertEquals(new Progress.Refused("it is the last voter"), members.remove(1));
  }

  @Test
  void aLeaderThatIsToLeaveOffersItsPlaceOnlyToVotersThatAnswer() {
    repeatUntilDone(() -> members.add(4));
    cluster.store(2).connected = false;
    cluster.runSeconds(5);
    List<Long> offered = new ArrayList<>();
    GroupMembers busy = new GroupMembers(first, _ -> 0, peer -> !offered.add(peer));
    assertEquals(new Progress.Working("this store leads, and no other peer can take over yet"), busy.remove(1));
    assertEquals(List.of(3L, 4L), offered);
    assertEquals(new Progress.Working("leadership goes to store 3"), members.remove(1));
    cluster.until(cluster.store(3).group::leads);
    repeatUntilDone(() -> membersAt(3).remove(1));
    assertEquals(Membership.of(PeerSet.of(2, 3, 4)), cluster.store(3).group.membership());
  }

  @Test
  void aLearnerDoesNotTakeOver() {
    members.add(4);
    cluster.runSeconds(2);
    List<Long> offered = new ArrayList<>();
    new GroupMembers(first, _ -> 0, peer -> !offered.add(peer)).remove(1);
    assertEquals(List.of(2L, 3L), offered);
  }

  @Test
  void aVoterOfAJointPhaseIsNotReportedAsAddedBeforeThePhaseEnds() {
    members.add(4);
    cluster.runSeconds(2);
    assertInstanceOf(ProposeOutcome.Proposed.class,
        first.proposeMembership(List.of(new PeerChange.Promote(4), new PeerChange.Remove(3)), first.addresses()));
    assertTrue(first.membership().isJoint());
    assertEquals(new Progress.Working("the last change is being completed"), members.add(4));
    assertFalse(first.reserveLog(), "the leader will append the end of the phase by itself");
    repeatUntilDone(() -> members.add(4));
    assertEquals(Membership.of(PeerSet.of(1, 2, 4)), first.membership());
  }

  @Test
  void theCopiesOfVotersLeaveOutALearnerAndHaveBothSetsOfAJointPhase() {
    members.add(4);
    cluster.runSeconds(2);
    long index = first.commitIndex();
    VoterCopies outgoing = new VoterCopies(3, Set.of(1L, 2L, 3L));
    assertEquals(Set.of(1L, 2L, 3L, 4L), first.storesWith(index));
    assertEquals(List.of(outgoing), first.votersWith(index));
    assertInstanceOf(ProposeOutcome.Proposed.class,
        first.proposeMembership(List.of(new PeerChange.Promote(4), new PeerChange.Remove(1)), first.addresses()));
    assertEquals(List.of(new VoterCopies(3, Set.of(2L, 3L, 4L)), outgoing), first.votersWith(index));
  }

  private ProposeOutcome change(PeerChange step) {
    ProposeOutcome outcome = first.proposeMembership(List.of(step), first.addresses().with(step.peer(), 4));
    cluster.until(() -> first.appliedIndex() == first.status().lastIndex());
    return outcome;
  }

  /** Learners come and go on store 4, which never answers. */
  private void comeAndGo(long firstPeer, long lastPeer) {
    cluster.store(4).connected = false;
    for (long peer = firstPeer; peer <= lastPeer; peer++) {
      assertInstanceOf(ProposeOutcome.Proposed.class, change(new PeerChange.AddLearner(peer)), "peer " + peer);
      assertInstanceOf(ProposeOutcome.Proposed.class, change(new PeerChange.Remove(peer)), "peer " + peer);
    }
    cluster.runSeconds(1);
  }

  @Test
  void aRegionForgetsItsOldestUnconfirmedDeparturesWhenItCanNameNoMore() {
    first.peers().outgrowDeparted();
    comeAndGo(4, 200);
    PeerAddresses recorded = GroupRecord.addresses(cluster.store(2).engine, GroupCluster.GROUP).orElseThrow();
    assertEquals(List.of(1L, 2L, 3L, 12L), List.copyOf(recorded.storeOfPeer().headMap(13L).keySet()));
  }

  @Test
  void aGroupWithFixedIdsForgetsOnlyThePeersOfStoresThatAreGone() {
    repeatUntilDone(() -> members.remove(3));
    comeAndGo(4, 192);
    assertInstanceOf(ProposeOutcome.Dropped.class, change(new PeerChange.AddLearner(193)));
    first.peers().mayForgetOn(store -> store == 4);
    comeAndGo(193, 200);
    PeerAddresses recorded = GroupRecord.addresses(cluster.store(2).engine, GroupCluster.GROUP).orElseThrow();
    assertEquals(List.of(1L, 2L, 3L, 12L), List.copyOf(recorded.storeOfPeer().headMap(13L).keySet()));
  }

  @Test
  void aLeaderThatIsDeposedBeforeItsProposalSendsTheRequestElsewhere() {
    GroupMembers deposed = new GroupMembers(first, store -> {
      first.step(2, new Heartbeat(2, first.term() + 1, 0, 0, 0));
      return store;
    }, first::transferLeader);

    assertEquals(new Progress.Elsewhere(2), deposed.add(4));
    assertEquals(GroupCluster.FOUNDERS, first.membership());
  }
}
