package io.vertikv.store.group;

import io.vertikv.raft.RaftNode;
import io.vertikv.store.raftlog.GroupLog;
import java.util.concurrent.TimeUnit;

/**
 * Decides how much of a group's log is kept for other replicas. The entries that a peer lacks are kept while they are smaller than the
 * group's state, which a snapshot would cost. Beyond that, or if the store's log is too large ({@link LogPressure}), the peer is
 * <em>abandoned</em>: nothing is kept for it until it has had a snapshot.
 *
 * <p>The entries that follow a snapshot under way are kept beyond the state's size, or a busy group would send one snapshot after the other.
 * The store's bound holds for them too, because a transfer may take any time.
 *
 * <p>A leader knows what its peers have, and announces the least of it. A follower keeps the log from there on, in case it comes to lead. A
 * replica that does not know, as after a restart or an election, keeps all that it has. Used only on the group's loop, except where a method says
 * otherwise.
 */
public final class LogRetention {
  /** A follower that cannot go by its leader's word keeps an applied entry for at least this long, and for at most twice as long. */
  static final long FOLLOWER_NANOS = TimeUnit.SECONDS.toNanos(30);

  /**
   * What a snapshot of the group would hold.
   *
   * @param rangeVersion changes with each split and merge
   */
  public record StateSize(long bytes, long rangeVersion) {
    /** Of a group whose state is never large. */
    public static final StateSize SMALL = new StateSize(0, 0);
  }

  /**
   * The entries that are in the log only because a peer may lack them.
   *
   * @param snapshotBytes what it would cost to abandon that peer
   */
  public record Retained(long bytes, long entries, long snapshotBytes, boolean leads) {
    static final Retained NOTHING = new Retained(0, 0, 0, false);
  }

  private final RaftNode node;
  private final GroupLog log;
  private final GroupHost host;
  /** Where the log begins once everything queued for it is written. */
  private long compacted;
  /** The highest index that a leader has announced; 0: none has. */
  private long replicated;
  /** The last term in which this replica has abandoned a peer; -1: none. */
  private long abandonedInTerm = -1;
  private long abandonments;
  /** Null until the first estimate. */
  private StateSize size;
  /**
   * Entries up to this index are not compared with the state's size. They are from before a split, and so also save the snapshots of the regions
   * that have split off, or from before this replica was opened, and so may be from before a split.
   */
  private long comparedAfter;
  private volatile Retained retained = Retained.NOTHING;
  /** What was applied at {@link #markedNanos}, and at the mark before. */
  private long marked;
  private long markedBefore;
  private long markedNanos;

  LogRetention(RaftNode node, GroupLog log, GroupHost host) {
    this.node = node;
    this.log = log;
    this.host = host;
    compacted = log.mark().index();
    comparedAfter = log.lastIndex();
  }

  /** The entries up to this index are cut, or will be. */
  public long compacted() {
    return compacted;
  }

  /** As of the last attempt to cut the log. Any thread. */
  public Retained retained() {
    return retained;
  }

  /** How often this replica has cut entries that a peer may have lacked. */
  public long abandonments() {
    return abandonments;
  }

  /** Whether the next cut may depend on the state's size. Any thread. */
  boolean wantsSize() {
    return retained.bytes > 0 || log.bytes(0, Long.MAX_VALUE) > host.limits().laggardBytesMin();
  }

  void estimated(StateSize now) {
    if (size != null && size.rangeVersion != now.rangeVersion) comparedAfter = log.lastIndex();
    size = now;
  }

  /** A snapshot has replaced the log. */
  void restored(long index) {
    compacted = index;
    retained = Retained.NOTHING;
  }

  /** What this replica tells its followers, if it leads; 0: nothing. */
  long announce() {
    return host.wire().announces() ? heldByAll() : 0;
  }

  void announced(long index) { replicated = Math.max(replicated, index); }

  /** Whether the leader's log does not serve a peer that has accepted this index, or nothing. */
  boolean isAbandoned(long matched) {
    return matched < compacted && (matched > 0 || hasAbandoned());
  }

  /**
   * Moves {@link #compacted} as far as the peers allow; true if it has moved.
   *
   * @param removable this replica itself does not need the entries up to this index
   * @param pinned    a snapshot under way needs the entries above this index
   * @param pressed   neither peers nor snapshots are considered
   */
  boolean cut(long removable, long pinned, long applied, boolean pressed) {
    long upTo = Math.max(compacted, Math.min(Math.min(removable, pinned), unneeded(applied)));
    long limit = pressed ? removable : Math.min(removable, pinned);
    long bytesMax = Math.max(host.limits().laggardBytesMin(), size == null ? 0 : size.bytes);
    if (upTo < limit && (pressed || log.bytes(Math.max(upTo, comparedAfter) + 1, limit + 1) > bytesMax)) {
      abandonedInTerm = node.term();
      // Without announcements a follower keeps its log on a guess, and the leader counts the peers that are behind.
      if (node.isLeader() || host.wire().announces()) abandonments++;
      upTo = limit;
    }
    retained = upTo < removable
        ? new Retained(log.bytes(upTo + 1, removable + 1), removable - upTo, bytesMax, node.isLeader())
        : Retained.NOTHING;
    boolean moves = upTo > compacted;
    compacted = upTo;
    return moves;
  }

  /** The index up to which no peer will ask this replica for the log. */
  private long unneeded(long applied) {
    if (node.membership().peers().size() <= 1) return Long.MAX_VALUE;
    if (node.isLeader()) return heldByAll();
    boolean fitsLog = replicated >= compacted || replicated == 0 && !hasAbandoned();
    return host.wire().announces() && fitsLog ? replicated : Math.max(replicated, appliedLongAgo(applied));
  }

  /** 0 unless this replica leads. The result is remembered for the time when it follows again. */
  private long heldByAll() {
    long index = Math.min(node.commitIndex(), node.leastMatched(compacted, !hasAbandoned()));
    announced(index);
    return index;
  }

  private boolean hasAbandoned() { return abandonedInTerm == node.term(); }

  private long appliedLongAgo(long applied) {
    long nowNanos = host.loop().nanoTime();
    if (marked == 0 || nowNanos - markedNanos >= FOLLOWER_NANOS) {
      markedBefore = marked;
      marked = applied;
      markedNanos = nowNanos;
    }
    return markedBefore;
  }
}
