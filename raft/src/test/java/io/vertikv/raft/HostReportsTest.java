package io.vertikv.raft;

import static io.vertikv.raft.Bench.entry;
import static io.vertikv.raft.Bench.mark;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.message.AppendAccepted;
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.message.TimeoutNow;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.ReadContext;
import io.vertikv.raft.ready.ReadOutcome;
import io.vertikv.raft.ready.RoleName;
import io.vertikv.raft.ready.SoftState;
import java.util.List;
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
}
