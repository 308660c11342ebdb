package io.vertikv.store.group;

import io.vertikv.raft.RaftNode;
import io.vertikv.raft.quorum.PeerSet;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/** Turns news of lost and found stores into news of peers for one group's node. On the group's loop. */
final class PeerLiveness {
  private final RaftGroup group;
  private final RaftNode node;
  private final GroupPeers peers;
  /** The store of the last leader, while it is lost; 0: none. */
  private long leaderLostWith;

  PeerLiveness(RaftGroup group, RaftNode node, GroupPeers peers) {
    this.group = group;
    this.node = node;
    this.peers = peers;
  }

  /** Or the new leader would wait for the dead one's answer, and thousands would stay awake for that. */
  void elected() {
    if (leaderLostWith != 0) peersAt(leaderLostWith, node::reportUnreachable);
  }

  /**
   * The connection to a store broke, or its heartbeat was missed: do not wait for a timeout to find out more. Where a majority is left
   * with the leader there is nothing to be done, and who sleeps sleeps on.
   */
  void storeLost(long store) {
    boolean led = node.leader() != 0 && group.leaderStore() == store;
    if (!node.isLeader() && !led) return;
    group.stir();
    peersAt(store, node::reportUnreachable);
    if (led) {
      leaderLostWith = store;
      node.campaign();
    }
    group.pump();
  }

  private void peersAt(long store, LongConsumer action) {
    peers.addresses().storeOfPeer().forEach((peer, at) -> {
      if (at == store) action.accept(peer);
    });
  }

  /** There is a connection to the store again. */
  void storeFound(long store) {
    if (store == leaderLostWith) leaderLostWith = 0;
    if (!node.isLeader()) return;
    group.stir();
    peersAt(store, node::reportReachable);
    group.pump();
  }

  /**
   * A sleeping group relies on the stores of its leader and peers, and is told when one is lost or found. This look, now and then, finds
   * what a group missed that fell asleep, or heard the last word of a peer, at that very moment.
   */
  void look(LongPredicate reached) {
    PeerSet members = node.membership().peers();
    for (int i = 0; i < members.size(); i++) {
      long peer = members.at(i);
      long store = peers.storeOf(peer);
      if (peer == group.peer() || store == 0) continue;
      boolean missed = node.misses(peer);
      boolean relied = !missed && (node.isLeader() || node.isQuiesced() && peer == node.leader());
      if (!(missed || relied) || relied == reached.test(store)) continue;
      if (relied) storeLost(store);
      else storeFound(store);
      return;
    }
  }

}
