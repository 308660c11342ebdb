package io.vertikv.store.group;

import io.vertikv.raft.RaftNode;
import io.vertikv.raft.quorum.PeerSet;
import java.util.Map;
import java.util.function.LongConsumer;

/** Turns news of lost and found stores into news of peers for one group's node. On the group's loop. */
final class PeerLiveness {
  private final RaftGroup group;
  private final RaftNode node;
  private final GroupPeers peers;
  private final OtherStores stores;
  /** A peer that the leader missed has become reachable, and the group has not been idle since. */
  private boolean isPeerReturning;

  PeerLiveness(RaftGroup group, RaftNode node, GroupPeers peers, OtherStores stores) {
    this.stores = stores;
    this.group = group;
    this.node = node;
    this.peers = peers;
  }

  /**
   * The connection to a store broke, or its heartbeat was missed: do not wait for a timeout to find out more. Where a majority is left
   * with the leader there is nothing to be done, and an idle group stays idle.
   */
  void storeLost(long store) {
    if (!node.isLeader()) {
      leadersLost(store);
    } else if (hasPeerAt(store)) {
      group.stir();
      peersAt(store, node::reportUnreachable);
      group.pump();
    }
  }

  void leadersLost(long store) {
    if (node.isLeader() || node.leader() == 0 || group.leaderStore() != store) return;
    group.stir();
    group.campaign();
  }

  private boolean hasPeerAt(long store) { return peers.addresses().storeOfPeer().containsValue(store); }

  private void peersAt(long store, LongConsumer action) {
    peers.addresses().storeOfPeer().forEach((peer, at) -> {
      if (at == store) action.accept(peer);
    });
  }

  /** There is a connection to the store again. A leader that {@link #awaitsWakeFor} the store stays idle. */
  void storeFound(long store) {
    if (!node.isLeader() || !hasPeerAt(store)) return;
    isPeerReturning |= missesPeerAt(store);
    if (!awaitsWakeFor(store)) wakeFor(store);
  }

  /** Whether this replica is an idle leader that misses a peer at the store. */
  boolean awaitsWakeFor(long store) {
    return group.leads() && node.isQuiesced() && missesPeerAt(store);
  }

  private boolean missesPeerAt(long store) {
    for (Map.Entry<Long, Long> home : peers.addresses().storeOfPeer().entrySet())
      if (home.getValue() == store && node.misses(home.getKey())) return true;
    return false;
  }

  void wakeFor(long store) {
    group.stir();
    peersAt(store, node::reportReachable);
    group.pump();
  }

  /** The leader has become idle, so each peer that it does not miss has the whole log. True if that ends the return of a peer. */
  boolean endsReturn() {
    boolean ends = isPeerReturning;
    isPeerReturning = false;
    return ends;
  }

  /**
   * A leader, before it becomes idle, takes note of peers whose stores were lost before it led or had those peers.
   *
   * @return false while it misses a peer whose store has a link. No event would announce that peer's return, so heartbeats must go on
   */
  boolean checkPeers() {
    boolean settled = true;
    PeerSet members = node.membership().peers();
    for (int i = 0; i < members.size(); i++) {
      long peer = members.at(i);
      long store = peers.storeOf(peer);
      if (peer == group.peer() || store == 0) continue;
      if (!stores.reaches(store)) node.reportUnreachable(peer);
      else if (node.misses(peer) && !group.brokenPeers().contains(peer)) settled = false;
    }
    return settled;
  }

  /** An idle follower may have got its leader's last message after that leader's store was lost. */
  void checkLeader() {
    long store = group.leaderStore();
    if (store != 0 && !stores.reaches(store)) storeLost(store);
  }
}
