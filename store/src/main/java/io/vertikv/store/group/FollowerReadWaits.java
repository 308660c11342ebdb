package io.vertikv.store.group;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * The read indexes that a leader has given its followers. If such an index is that of a {@linkplain ProvisionalEntries provisional entry}, the follower's
 * read waits until a next entry is committed and the follower knows that. On the group's loop.
 */
final class FollowerReadWaits {
  private static final class Read {
    final long index;
    boolean followerHasNextEntry;

    Read(long index) { this.index = index; }
  }

  /** The latest read of each peer. */
  private final Map<Long, Read> byPeer = new HashMap<>(0);

  void asked(long peer, long commitIndex) {
    Read known = byPeer.get(peer);
    if (known == null || known.index != commitIndex) byPeer.put(peer, new Read(commitIndex));
  }

  void accepted(long peer, long matched) {
    Read read = byPeer.isEmpty() ? null : byPeer.get(peer);
    if (read != null && matched > read.index) read.followerHasNextEntry = true;
  }

  boolean anyWaitsAt(long index) {
    for (Read read : byPeer.values()) if (read.index == index) return true;
    return false;
  }

  /** Forgets the reads that can go on. True if one of them has waited at a provisional entry, so that its follower needs the commit index now. */
  boolean takeReady(long commitIndex, LongPredicate isProvisional) {
    if (byPeer.isEmpty()) return false;
    boolean waited = false;
    for (Iterator<Read> reads = byPeer.values().iterator(); reads.hasNext();) {
      Read read = reads.next();
      if (commitIndex <= read.index || !read.followerHasNextEntry) continue;
      waited |= isProvisional.test(read.index);
      reads.remove();
    }
    return waited;
  }

  void clear() { byPeer.clear(); }
}
