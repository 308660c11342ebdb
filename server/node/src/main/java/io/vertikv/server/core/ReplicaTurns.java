package io.vertikv.server.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.SequencedMap;

/**
 * Chooses the replicas of one loop that get the background work of a second: those that have changed, and a few others in turn. So a
 * loop with thousands of idle replicas does as little as one with a few. Used only on that loop.
 *
 * @param <R> a replica
 */
final class ReplicaTurns<R> {
  /** A flag keeps the mark cheap, because each Raft message and each batch of writes sets it. */
  private final class Mark implements Runnable {
    private final R replica;
    private boolean queued;
    private boolean removed;

    Mark(R replica) { this.replica = replica; }

    @Override
    public void run() {
      if (queued || removed) return;
      queued = true;
      changed.add(this);
    }
  }

  private final SequencedMap<R, Mark> all = new LinkedHashMap<>();
  private final Queue<Mark> changed = new ArrayDeque<>();

  /** Adds a replica, which counts as changed. Returns the task that marks it as changed again. */
  Runnable add(R replica) {
    Mark mark = new Mark(replica);
    all.put(replica, mark);
    mark.run();
    return mark;
  }

  void remove(R replica) {
    Mark mark = all.remove(replica);
    if (mark != null) mark.removed = true;
  }

  /** Lets the replica count as changed again, unless it is removed. */
  void repeat(R replica) {
    Mark mark = all.get(replica);
    if (mark != null) mark.run();
  }

  /** Returns changed replicas, the one that has waited longest first, and clears their marks. */
  List<R> takeChanged(int max) {
    List<R> taken = new ArrayList<>();
    while (taken.size() < max && !changed.isEmpty()) {
      Mark mark = changed.remove();
      mark.queued = false;
      if (!mark.removed) taken.add(mark.replica);
    }
    return taken;
  }

  /** Returns the next replicas in turn, changed or not. */
  List<R> rotate(int max) {
    List<R> next = new ArrayList<>();
    for (int left = Math.min(max, all.size()); left > 0; left--) {
      Mark mark = all.pollFirstEntry().getValue();
      all.putLast(mark.replica, mark);
      next.add(mark.replica);
    }
    return next;
  }
}
