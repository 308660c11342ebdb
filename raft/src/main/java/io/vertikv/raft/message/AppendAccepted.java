package io.vertikv.raft.message;

import io.vertikv.raft.support.StoreSupport;

/**
 * The sender's log is durable and equal to the leader's up to {@code matched}.
 *
 * @param epoch of the sender's store, for as long as which the sender will not vote or campaign; {@link StoreSupport#NONE} if there is none
 */
public record AppendAccepted(long from, long term, long matched, long sentNanos, long epoch) implements RaftMessage {
  public AppendAccepted(long from, long term, long matched, long sentNanos) {
    this(from, term, matched, sentNanos, StoreSupport.NONE);
  }
}
