package io.vertikv.raft;

import io.vertikv.raft.message.PreVoteReply;
import io.vertikv.raft.message.RaftMessage;
import io.vertikv.raft.message.WakeUp;
import io.vertikv.raft.support.PeerSupports;
import io.vertikv.raft.support.StoreSupport;

/**
 * This replica's promise not to vote or campaign, on which its leader's {@link Lease} rests. Each message from the leader renews it in two ways:
 * for one election timeout, and for as long as this store supports the leader's store in the epoch that is open at that moment.
 *
 * <p>The promise of an epoch outlasts changes of role and term. It ends with the epoch's last extension, with a message from a later leader, or
 * with proof that its leader leads no more.
 */
final class Promise {
  private final NodeClock clock;
  private final Safety safety;
  private final PeerSupports supports;
  private final long timeoutNanos;
  private long untilNanos;

  /** The last leader that was heard, its term, and the support for its store, which is null if the store is not known. */
  private long leader;
  private long term;
  private StoreSupport support;
  private long epoch = StoreSupport.NONE;
  private boolean released;

  Promise(NodeClock clock, Safety safety, PeerSupports supports, long timeoutNanos) {
    this.clock = clock;
    this.safety = safety;
    this.supports = supports;
    this.timeoutNanos = timeoutNanos;
  }

  /** For a new node. Whatever its predecessor promised ends within one election timeout, because its epochs are not extended any more. */
  void waitOutEarlierPromises() {
    if (safety.waitsOutEarlierPromises()) untilNanos = timeoutNanos;
  }

  void renew(long from, long inTerm) {
    untilNanos = clock.now() + timeoutNanos;
    if (inTerm != term) {
      leader = from;
      term = inTerm;
      support = null;
      epoch = StoreSupport.NONE;
      released = false;
    }
    if (released) return;
    if (support == null) support = supports.of(from);
    long open = support == null ? StoreSupport.NONE : support.openEpoch();
    if (open != StoreSupport.NONE) epoch = open;
  }

  /** The epoch that is promised to the leader that was heard last; {@link StoreSupport#NONE} if none is. */
  long epoch() {
    return epoch;
  }

  long leader() { return leader; }

  /**
   * Whether the message proves that the leader with this promise leads no more. A peer that leads a term never sends a wake-up in that term,
   * nor anything of a later term, except for the pre-vote that it may have granted before it was elected.
   */
  boolean isReleasedBy(RaftMessage message) {
    if (epoch == StoreSupport.NONE || message.from() != leader || message instanceof PreVoteReply) return false;
    return message.term() > term || message.term() == term && message instanceof WakeUp;
  }

  /** The leader leads no more, so its epoch binds no longer. A message of it that arrives late does not bind again. */
  void release() {
    released = true;
    epoch = StoreSupport.NONE;
  }

  /** Whether the promise has no end yet, because its epoch is still being extended. */
  boolean isOpen() {
    return epoch != StoreSupport.NONE && epoch == support.openEpoch();
  }

  /** Gives an open promise an end. All other groups with a promise in that epoch lose it too, until their leaders send a message. */
  void endEpoch() {
    support.endEpoch();
  }

  /** For a follower whose leader is silent. If the leader's store is silent too, there is no reason to wait until the host finds that out. */
  void endEpochIfLapsed() {
    if (isOpen() && epochNanosLeft() == 0) support.endEpoch();
  }

  /** The node is closed while its store runs on. */
  void abandon() {
    if (epoch != StoreSupport.NONE && safety.waitsOutEarlierPromises()) support.abandon(epoch);
  }

  boolean isKept() {
    if (isOpen()) return safety.keepsPromiseOfEpoch() || safety.keepsPromise(clock.now(), untilNanos);
    if (epoch != StoreSupport.NONE) {
      // The epoch has ended, so its end is final. Later epochs must not move it.
      untilNanos = clock.now() + nanosLeft();
      epoch = StoreSupport.NONE;
    }
    return safety.keepsPromise(clock.now(), untilNanos);
  }

  /** Of an open promise: how long it would last if its epoch ended now. */
  long nanosLeft() {
    return Math.max(untilNanos - clock.now(), epochNanosLeft());
  }

  private long epochNanosLeft() {
    return epoch == StoreSupport.NONE ? 0 : support.givenNanosLeft(epoch, clock.hostNanos());
  }
}
