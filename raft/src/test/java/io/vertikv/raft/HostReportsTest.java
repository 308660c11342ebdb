package io.vertikv.raft;

import static io.vertikv.raft.Bench.entry;
import static io.vertikv.raft.Bench.mark;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.invariant.InvariantBroken;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.HardState;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.membership.Attachment;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipChange;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.message.AppendAccepted;
import io.vertikv.raft.message.AppendRejected;
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.message.Envelope;
import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.message.PreVoteReply;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.message.TimeoutNow;
import io.vertikv.raft.message.VoteReply;
import io.vertikv.raft.message.WakeUp;
import io.vertikv.raft.progress.ProgressState;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.DropReason;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.raft.ready.ReadContext;
import io.vertikv.raft.ready.ReadOutcome;
import io.vertikv.raft.ready.RoleName;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.raft.support.StoreSupport;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What a replica makes of its host's reports and requests, also of those that come late. */
class HostReportsTest {
  private static final SnapshotMark SNAPSHOT = new SnapshotMark(mark(8, 2), Membership.of(PeerSet.of(1, 2, 3)));

  private static Bench leader() {
    Bench bench = new Bench(3, 1);
    bench.lead(1);
    bench.step(new AppendAccepted(2, 2, 1, 0));
    return bench;
  }

  @Test
  void aFollowerCommitsAReportedEntryOnlyIfItsLogHasThatEntry() {
    RaftNode node = new Bench(3, 2, 1, 1).node();
    assertFalse(node.reportCommitted(mark(2, 2)));
    assertFalse(node.reportCommitted(mark(3, 1)));
    assertEquals(0, node.commitIndex());
    assertTrue(node.reportCommitted(mark(2, 1)));
    assertEquals(2, node.commitIndex());
  }

  @Test
  void aReportedEntryIsNotCommittedByALeaderOrInALogThatIsBeingReplaced() {
    Bench leader = new Bench(3, 1, 1);
    leader.lead(1);
    assertTrue(leader.node().reportCommitted(mark(1, 1)));
    assertEquals(0, leader.node().commitIndex());
    Bench restoring = new Bench(3, 2, 1, 1);
    restoring.step(new InstallSnapshot(2, 2, SNAPSHOT));
    assertTrue(restoring.node().reportCommitted(mark(2, 1)));
    assertEquals(0, restoring.node().commitIndex());
  }

  @Test
  void theFailureOfAnotherSnapshotDoesNotEndARestore() {
    Bench bench = new Bench(3, 2, 1, 1);
    bench.step(new InstallSnapshot(2, 2, SNAPSHOT));
    AppendRequest append = new AppendRequest(2, 2, mark(2, 1), List.of(entry(3, 2)), 0, 0);
    bench.node().onSnapshotFailed(new SnapshotMark(mark(5, 2), SNAPSHOT.membership()));
    bench.step(append);
    assertEquals(2, bench.node().lastIndex());
    bench.node().onSnapshotFailed(SNAPSHOT);
    bench.step(append);
    assertEquals(3, bench.node().lastIndex());
  }

  @Test
  void aReplicaWithHalfASnapshotTakesNoLeadership() {
    Bench bench = new Bench(3, 2, 1, 1);
    bench.step(new InstallSnapshot(2, 2, SNAPSHOT));
    bench.node().resumeLeadership(2);
    assertEquals(List.of(), bench.step(new TimeoutNow(2, 2, 2)));
    bench.pass(400);
    assertEquals(List.of(new WakeUp(1, 2)), bench.settle().stream().distinct().toList(),
        "at its election timeout it only looks for a leader");
    assertEquals(2, bench.node().term());
  }

  @Test
  void reportsForALeaderChangeNothingOnceItIsDeposed() {
    Bench bench = leader();
    RaftNode node = bench.node();
    node.reportUnreachable(3);
    bench.step(new Heartbeat(2, 3, 0, 0, 0));
    node.reportReachable(3);
    node.onEntriesLoaded();
    node.resign();
    node.resumeLeadership(2);
    assertEquals(List.of(), bench.settle());
    assertEquals(new SoftState(RoleName.FOLLOWER, 2, 3), node.status().soft());
    assertFalse(node.misses(3));
    assertFalse(node.waitsForLaggards());
    assertEquals(0, node.copies(1));
  }

  @Test
  void aLeaderThatResignsAsksNoUnreachablePeerToCampaign() {
    Bench bench = leader();
    bench.node().reportUnreachable(2);
    bench.node().resign();
    assertEquals(List.of(), bench.settle().stream().filter(TimeoutNow.class::isInstance).toList());
  }

  @Test
  void readsAboveTheLimitFailAtOnceOnALeaderAndOnAFollower() {
    Bench follower = new Bench(3, 2);
    follower.step(new Heartbeat(2, 2, 0, 0, 0));
    ReadContext read = new ReadContext() {
    };
    for (Bench bench : List.of(leader(), follower)) {
      for (int i = 0; i < Bench.config().waitingReadsMax(); i++) bench.node().readIndex(read);
      bench.settle();
      assertEquals(List.of(), bench.reads());
      bench.node().readIndex(read);
      bench.settle();
      assertEquals(List.of(new ReadOutcome.ReadFailed(read)), bench.reads());
    }
  }

  @Test
  void aLeaderDropsProposalsWhileTooManyBytesAreUncommitted() {
    Bench bench = leader();
    assertInstanceOf(ProposeOutcome.Proposed.class, bench.node().propose(new TestPayload("x".repeat(1 << 20))));
    assertEquals(new ProposeOutcome.Dropped(DropReason.BACKLOG_FULL), bench.node().propose(new TestPayload("y")));
    bench.settle();
    bench.step(new AppendAccepted(2, 2, 2, 0));
    assertInstanceOf(ProposeOutcome.Proposed.class, bench.node().propose(new TestPayload("y")));
  }

  @Test
  void aLeaderThatInheritsACommittedJointPhaseLeavesItBeforeAnotherChange() {
    Bench bench = new Bench(3, 1);
    Membership joint = new Membership(PeerSet.of(1, 2, 4), PeerSet.of(1, 2, 3), PeerSet.NONE, PeerSet.NONE);
    LogEntry change = new LogEntry(1, 1, EntryKind.MEMBERSHIP, new MembershipPayload(joint, Attachment.NONE));
    bench.step(new AppendRequest(2, 1, LogMark.ZERO, List.of(change), 1, 0));
    bench.pass(400);
    bench.lead(1);
    assertEquals(new ProposeOutcome.Dropped(DropReason.CHANGE_IN_PROGRESS),
        bench.node().proposeMembership(MembershipChange.of(new PeerChange.AddLearner(5))));
    // Only peer 2 has to have the whole log before the group is idle.
    bench.node().reportUnreachable(3);
    bench.node().reportUnreachable(4);
    assertFalse(bench.node().quiesce(), "it is joint");
    bench.step(new AppendAccepted(2, 2, 2, bench.now()));
    assertFalse(bench.node().quiesce(), "the end of the joint phase is not committed");
    assertEquals(Membership.of(PeerSet.of(1, 2, 4)), bench.node().membership());
    bench.step(new AppendAccepted(2, 2, 3, bench.now()));
    assertTrue(bench.node().quiesce());
  }

  private static ProgressState stateOf(Bench bench, long peer) {
    return bench.node().status().peers().stream().filter(each -> each.peer() == peer).findAny().orElseThrow().state();
  }

  /** Peer 3 has a full window of requests that it never got. */
  @Test
  void aPeerWhoseLostEntriesAreCompactedGetsASnapshotAtItsNextSignOfLife() {
    Bench bench = leader();
    bench.step(new AppendAccepted(3, 2, 1, 0));
    for (long index = 2; index <= 20; index++) {
      bench.node().propose(new TestPayload("x"));
      bench.settle();
      bench.step(new AppendAccepted(2, 2, index, 0));
    }
    bench.host().flush();
    bench.host().compact(20);
    bench.step(new HeartbeatReply(3, 2, 0, 0));
    bench.step(new AppendRejected(3, 2, 17, mark(1, 2), 0));
    assertEquals(ProgressState.SNAPSHOTTING, stateOf(bench, 3));
    bench.step(new AppendAccepted(3, 2, 5, 0));
    assertEquals(ProgressState.SNAPSHOTTING, stateOf(bench, 3), "the log does not go on from there");
    bench.step(new AppendAccepted(3, 2, 20, 0));
    assertEquals(ProgressState.REPLICATING, stateOf(bench, 3));
  }

  @Test
  void leasesAreEqualOnlyIfTheyRestOnTheSamePromises() {
    Bench bench = leader();
    List<StoreLease> leases = new ArrayList<>();
    for (long epoch : List.of(7L, 8L, 7L)) {
      bench.step(new HeartbeatReply(2, 2, 0, 0, epoch));
      leases.add(bench.node().storeLease());
    }
    assertNotEquals(leases.get(0), leases.get(1));
    assertEquals(leases.get(0), leases.get(2));
    assertNotEquals(leases.get(0), null);
    bench.node().proposeMembership(MembershipChange.of(new PeerChange.Demote(2), new PeerChange.Demote(3)));
    StoreLease joint = bench.node().storeLease();
    bench.step(new HeartbeatReply(2, 2, 0, 0, 9));
    assertNotEquals(joint, bench.node().storeLease(), "only the outgoing voters differ");
  }

  @Test
  void aFollowerPromisesNoEpochToALeaderWhoseStoreIsNotKnown() {
    RestoredState restored = new RestoredState(new HardState(2, 0, 0), SNAPSHOT.membership(), 0, new StableLog());
    RaftNode node = new RaftNode(Bench.config(), 1, restored, new SplittableRandom(1), 0, _ -> null);
    node.step(new Heartbeat(2, 2, 0, 0, 5), 0);
    assertEquals(List.of(new Envelope(2, new HeartbeatReply(1, 2, 0, 5, StoreSupport.NONE))), node.ready().sendNow());
  }

  @Test
  void aSecondLeaderOfATermIsABrokenInvariant() {
    assertThrows(InvariantBroken.class, () -> leader().step(new Heartbeat(2, 2, 0, 0, 0)));
  }

  @Test
  void aLeaseDoesNotRestOnAPromiseOfAStoreThatIsNotKnown() {
    RestoredState restored = new RestoredState(new HardState(2, 0, 0), Membership.of(PeerSet.of(1, 2, 3)), 0,
        new StableLog());
    RaftNode node = new RaftNode(Bench.config(), 1, restored, new SplittableRandom(1), 0, _ -> null);
    long now = 1_000 * Bench.MILLI;
    node.tick(now);
    node.campaign();
    for (long peer = 2; peer <= 3; peer++) node.step(new PreVoteReply(peer, 3, true), now);
    node.ready().append().ifPresent(append -> node.onAppended(append.ack()));
    for (long peer = 2; peer <= 3; peer++) node.step(new VoteReply(peer, 3, true), now);
    assertTrue(node.isLeader());
    for (long peer = 2; peer <= 3; peer++) node.step(new AppendAccepted(peer, 3, 1, now, 7), now);
    assertFalse(node.storeLease().holds(now));
  }

  @Test
  void aPeerThatWasReportedEmptyAndFollowsTheWholeLogNeedsNoSnapshot() {
    Bench bench = leader();
    bench.node().reportEmpty(3);
    bench.step(new AppendAccepted(3, 2, 0, 0));
    assertEquals(ProgressState.REPLICATING, bench.node().status().peers().getLast().state());
  }

  @Test
  void aRestoreThatEndsWithoutALeaderIsReportedToNobody() {
    Bench bench = new Bench(3, 2, 1, 1);
    bench.step(new InstallSnapshot(2, 2, SNAPSHOT));
    bench.step(new VoteReply(3, 3, false));

    bench.host().restore(SNAPSHOT, mark -> TestState.initial(mark.membership()));

    assertEquals(List.of(), bench.settle());
    assertEquals(8, bench.node().commitIndex());
  }
}
