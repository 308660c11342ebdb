package io.vertikv.store.rpc;

import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.message.Quiesce;
import io.vertikv.raft.message.RaftMessage;

/**
 * A Raft message on its way between two stores.
 *
 * @param group the Raft group that it belongs to; for a region, the region's id
 * @param toPeer the replica that it is for; the sender stands in the message
 * @param replicatedIndex by the leader's word, no peer needs the log up to this index; 0: it does not say. Only with a heartbeat or a notice of
 *        idleness
 */
public record GroupMessage(long group, long toPeer, RaftMessage message, long replicatedIndex) {
  public GroupMessage(long group, long toPeer, RaftMessage message) { this(group, toPeer, message, 0); }

  /** Whether a message of this kind can carry a replicated index. */
  public static boolean carriesIndex(RaftMessage message) {
    return message instanceof Heartbeat || message instanceof Quiesce;
  }
}
