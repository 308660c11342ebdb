package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.RaftStatus.PeerStatus;
import io.vertikv.raft.StoreLease;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.store.raftlog.writer.SyncMode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A peer is lost, or its address is forgotten, while its group still has something to do with it. */
class DepartingPeersTest {
  private final GroupCluster cluster = new GroupCluster(SyncMode.ALWAYS, 1);
  private final RaftGroup leader = cluster.store(1).group;

  private static void forgetAddresses(RaftGroup group, long... peers) {
    group.peers().outgrowDeparted();
    for (long peer : peers) group.peers().departureKnown(peer);
  }

  private PeerStatus third() { return leader.status().peers().getLast(); }

  private void thirdMissesEntries() {
    cluster.store(3).connected = false;
    cluster.write(3);
    cluster.store(3).connected = true;
  }

  /** The first catch-up uses up the rate for minutes, so the second one waits. Then the store goes silent. */
  private PeerStatus awaitingItsTurn() {
    thirdMissesEntries();
    cluster.until(() -> third().matched() == leader.commitIndex());
    thirdMissesEntries();
    cluster.runSeconds(1);
    cluster.store(3).connected = false;
    assertTrue(leader.backlogBytes(third()) > 0);
    return third();
  }

  private void assertNothingIsLoadedAtItsTurn(PeerStatus peer) {
    assertTrue(leader.backlogBytes(peer) > 0);
    cluster.loop.advance(3_600_000);
    cluster.loop.run();
    assertEquals(0, leader.backlogBytes(peer));
  }

  @Test
  void noEntriesAreLoadedForAPeerThatWasLostWhileItWaited() {
    PeerStatus peer = awaitingItsTurn();

    cluster.store(1).groups.disconnected(3);

    assertNothingIsLoadedAtItsTurn(peer);
  }

  @Test
  void noEntriesAreLoadedForAPeerThatHasLeftWhileItWaited() {
    PeerStatus peer = awaitingItsTurn();

    leader.proposeMembership(List.of(new PeerChange.Remove(3)), leader.addresses());
    cluster.until(() -> leader.peers().hasLeft(3));
    forgetAddresses(leader, 3);

    assertNothingIsLoadedAtItsTurn(peer);
  }

  @Test
  void aLeaseRestsOnNoPromiseOfAPeerWithoutAnAddress() {
    leader.step(2, new HeartbeatReply(2, leader.term(), 0, cluster.loop.nanoTime(), 7));
    leader.pump();
    assertNotEquals(StoreLease.NONE, leader.storeLease());

    leader.step(2, new HeartbeatReply(2, leader.term(), 0, cluster.loop.nanoTime(), 8));
    forgetAddresses(leader, 2, 3);
    leader.pump();

    assertEquals(StoreLease.NONE, leader.storeLease());
  }

  @Test
  void aLeaderWithoutAnAddressIsNotTakenForLost() {
    RaftGroup follower = cluster.store(2).group;
    forgetAddresses(follower, 1);
    long turns = follower.turns();

    follower.liveness().checkLeader();

    assertEquals(turns, follower.turns());
  }
}
