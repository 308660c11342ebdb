package io.vertikv.store.group;

import io.vertikv.raft.RaftStatus;
import java.util.concurrent.TimeUnit;

/**
 * What of a group's log other replicas may still ask for. A leader knows what its peers have. A follower does not, so it keeps recent
 * entries in case it comes to lead, but only for a while: otherwise an idle group would hold on to its log for ever.
 */
final class LogRetention {
  /** A follower keeps an applied entry for at least this long, and for at most twice as long. */
  static final long FOLLOWER_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** What was applied at {@link #markedNanos}, and at the mark before. */
  private long marked;
  private long markedBefore;
  private long markedNanos;

  /** The index up to which no peer that is alive and not hopelessly behind needs the log any more. */
  long until(RaftStatus status, boolean leads, long applied, GroupLimits limits, long nowNanos) {
    if (status.membership().peers().size() <= 1) return Long.MAX_VALUE;
    long patience = status.lastIndex() - limits.laggardEntriesMax();
    if (!leads) return Math.max(patience, appliedLongAgo(applied, nowNanos));
    long least = status.lastIndex();
    for (RaftStatus.PeerStatus peer : status.peers()) least = Math.min(least, Math.max(peer.matched(), patience));
    return least;
  }

  private long appliedLongAgo(long applied, long nowNanos) {
    if (marked == 0 || nowNanos - markedNanos >= FOLLOWER_NANOS) {
      markedBefore = marked;
      marked = applied;
      markedNanos = nowNanos;
    }
    return markedBefore;
  }
}
