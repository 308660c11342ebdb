package io.vertikv.raft.support;

/**
 * The support that this store gives to one other store, and the support that it gets from that store. Any thread; all times are those of
 * this store's monotonic clock.
 *
 * <p>Support is given in <em>epochs</em>. While an epoch is open, each heartbeat of the other store extends it. An epoch that was ended never
 * opens again, and its number is not used again. A follower that answers its leader with an epoch promises not to vote or campaign until
 * that epoch has ended and its last extension has passed.
 */
public final class StoreSupport {
  /** Stands for no epoch. */
  public static final long NONE = 0;

  private record Extension(long epoch, long untilNanos) {}

  private long lastEpoch;
  private volatile long openEpoch = NONE;
  /** The last extension of the open epoch, and of the epoch that ended last; null: none. */
  private Extension given;
  private Extension ended;
  private volatile Extension received;
  private boolean abandoned;

  /** @param firstEpoch positive and random, so that a restarted store does not repeat an epoch */
  public StoreSupport(long firstEpoch) {
    lastEpoch = firstEpoch - 1;
  }

  // ---- the support that this store gives

  /** Extends the open epoch, or opens a new one, and returns its number. The time must not be earlier than that of the last call. */
  public synchronized long extend(long untilNanos) {
    long epoch = openEpoch == NONE ? ++lastEpoch : openEpoch;
    given = new Extension(epoch, untilNanos);
    openEpoch = epoch;
    return epoch;
  }

  /** Ends the open epoch, if there is one. Its last extension stays valid. */
  public synchronized void endEpoch() {
    ended = given;
    openEpoch = NONE;
    abandoned = false;
  }

  /** {@link #NONE} if no epoch is open. */
  public long openEpoch() {
    return openEpoch;
  }

  /** How long the last extension of an epoch that this store has opened is still valid. It may be more than is true, never less. */
  public synchronized long givenNanosLeft(long epoch, long nowNanos) {
    Extension last = epoch == openEpoch ? given : ended;
    return Math.max(0, last.untilNanos - nowNanos);
  }

  /** A replica that has promised this epoch to its leader is closed, and forgets the promise. */
  public synchronized void abandon(long epoch) {
    if (epoch == openEpoch) abandoned = true;
  }

  /** Call it before such a replica is opened again. */
  public synchronized void endIfAbandoned() {
    if (abandoned) endEpoch();
  }

  // ---- the support that this store gets

  /** The other store has answered a heartbeat. Call it from one thread. An answer that was overtaken changes nothing. */
  public void received(long epoch, long untilNanos) {
    Extension last = received;
    if (last == null || untilNanos - last.untilNanos > 0) received = new Extension(epoch, untilNanos);
  }

  /** Whether the other store supports this store in that epoch at that time. */
  public boolean isReceived(long epoch, long nowNanos) {
    Extension last = received;
    return last != null && last.epoch == epoch && nowNanos - last.untilNanos < 0;
  }
}
