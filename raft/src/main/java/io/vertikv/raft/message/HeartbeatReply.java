package io.vertikv.raft.message;

import io.vertikv.raft.support.StoreSupport;

/**
 * Echoes the round and the leader's own clock.
 *
 * @param epoch as in {@link AppendAccepted}
 */
public record HeartbeatReply(long from, long term, long readRound, long sentNanos, long epoch) implements RaftMessage {
  public HeartbeatReply(long from, long term, long readRound, long sentNanos) {
    this(from, term, readRound, sentNanos, StoreSupport.NONE);
  }
}
