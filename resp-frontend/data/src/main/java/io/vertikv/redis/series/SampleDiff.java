package io.vertikv.redis.series;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Compares two states of one series, in the order of time. A subtree that both share is skipped, and one that only the earlier state has is reported as
 * a range. So neither an append nor a large removal reads old chunks.
 */
final class SampleDiff {
  interface Listener {
    /** No sample in the range stays, unless it is added afterwards. */
    void removed(long from, long to);

    void added(long time, double value);

    void replaced(long time, double old, double value);
  }

  /** The samples of one state that are still to be compared: first the decoded ones, then the subtrees, then the tail. */
  private static final class Side {
    private final SampleStore store;
    private final long from;
    private final long to;
    private final Deque<Subtree> subtrees = new ArrayDeque<>();
    private final Samples decoded = new Samples();
    private int at;
    private boolean hasTail;

    /** @param store null: there are no samples */
    Side(SampleStore store, long from, long to) {
      this.store = store;
      this.from = from;
      this.to = to;
      hasTail = store != null;
      if (store != null && store.tree().root() != null) push(store.tree().root());
    }

    private void push(Subtree subtree) {
      if (subtree.overlaps(from, to)) subtrees.push(subtree);
    }

    boolean hasMore() {
      if (at == decoded.size && subtrees.isEmpty() && hasTail) {
        hasTail = false;
        store.tail().decode(decoded).keepBetween(from, to);
        at = 0;
      }
      return at < decoded.size || !subtrees.isEmpty();
    }

    /** What comes next; null: a single sample. */
    Subtree subtree() {
      return at < decoded.size ? null : subtrees.peek();
    }

    int level() { return subtree() == null ? -1 : subtree().level(); }

    long first() { return subtree() == null ? decoded.times[at] : Math.max(from, subtree().first()); }

    long last() { return subtree() == null ? decoded.times[at] : Math.min(to, subtree().last()); }

    double value() { return decoded.values[at]; }

    void skip() {
      if (subtree() == null) at++;
      else subtrees.pop();
    }

    void expand() {
      Subtree next = subtrees.pop();
      if (next.isChunk()) {
        store.rows().read(next, decoded).keepBetween(from, to);
        at = 0;
      } else {
        store.rows().children(next).reversed().forEach(this::push);
      }
    }
  }

  /** A copy appends at least so many samples in the time that it inserts one. */
  private static final int APPENDS_PER_INSERT = 16;

  private final Listener listener;
  /** The removed samples since the last that was not removed; -1: there are none. */
  private long removedFrom = -1;
  private long removedTo;

  private SampleDiff(Listener listener) { this.listener = listener; }

  /**
   * Reports what a copy must do whose visible samples are those of the earlier state. Each copy drops hidden samples at its own times, so those that
   * become visible again are removed and added anew.
   *
   * @param before      null: the copy is empty
   * @param isRewritten whether the row with this key differs between the states
   */
  static void run(Series before, Series after, Predicate<byte[]> isRewritten, Listener listener) {
    long lastTime = after.samples.isEmpty() ? -1 : after.samples.lastTime();
    long knownFrom = Math.max(after.keptFrom(), before == null ? 0 : before.keptFrom());
    if (after.keptFrom() < knownFrom && revealsMany(after, knownFrom)) {
      listener.removed(0, Long.MAX_VALUE);
      run(null, after, isRewritten, listener);
      return;
    }
    // First of all, or the copy's retention would refuse samples that are added below.
    if (before != null && !before.samples.isEmpty() && before.samples.lastTime() > lastTime)
      listener.removed(before.after(lastTime, 1, false).times[0], before.samples.lastTime());
    if (after.keptFrom() < knownFrom) listener.removed(after.keptFrom(), knownFrom - 1);
    new SampleDiff(listener).compare(new Side(before == null ? null : before.samples, knownFrom, lastTime),
        new Side(after.samples, after.keptFrom(), lastTime), isRewritten);
  }

  /** True if a copy appends all samples faster than it inserts those that become visible before the time. */
  private static boolean revealsMany(Series after, long knownFrom) {
    long hidden = after.samples.countBefore(after.keptFrom());
    long revealed = after.samples.countBefore(knownFrom) - hidden;
    return revealed > Chunk.SAMPLES_MAX && revealed * APPENDS_PER_INSERT > after.samples.size() - hidden;
  }

  private void compare(Side old, Side now, Predicate<byte[]> isRewritten) {
    while (now.hasMore()) {
      boolean hasOld = old.hasMore();
      if (hasOld && old.last() < now.first()) {
        if (removedFrom < 0) removedFrom = old.first();
        removedTo = old.last();
        old.skip();
      } else if (!hasOld || now.last() < old.first()) {
        add(now);
      } else if (old.subtree() == null && now.subtree() == null) {
        endRemoval();
        if (Double.compare(old.value(), now.value()) != 0) listener.replaced(now.first(), old.value(), now.value());
        old.skip();
        now.skip();
      } else if (Objects.equals(old.subtree(), now.subtree()) && old.first() == now.first()
          && !isRewritten.test(now.store.rows().keyOf(now.subtree()))) {
        endRemoval();
        old.skip();
        now.skip();
      } else {
        (old.level() >= now.level() ? old : now).expand();
      }
    }
    endRemoval();
  }

  private void add(Side now) {
    if (now.subtree() != null) {
      now.expand();
      return;
    }
    endRemoval();
    listener.added(now.first(), now.value());
    now.skip();
  }

  private void endRemoval() {
    if (removedFrom >= 0) listener.removed(removedFrom, removedTo);
    removedFrom = -1;
  }
}
