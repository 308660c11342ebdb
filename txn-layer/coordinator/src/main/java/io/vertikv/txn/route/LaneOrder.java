package io.vertikv.txn.route;

import io.vertikv.txn.region.Lane;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Who waits for whom in a lane. Most operations wait for nobody and are not known here. One that <em>stands alone</em> sets out when all before it in
 * its lane have their outcomes, and until it has its own, all behind it wait:
 *
 * <pre>
 *   GET a   SET b 1  │  MSET a 1 b 2  │  GET a   GET b
 *   under way        │  waits         │  wait             all are over: the next one sets out, with all behind it up to one that stands alone
 * </pre>
 *
 * Operations over several regions that follow each other set out together, since their coordinator keeps their order.
 *
 * <p>That one has to stand alone may turn out when it comes back, because its region was split meanwhile. It takes its place by when it was
 * submitted, so those behind it that have come back too wait for it.
 */
final class LaneOrder {
  /** Where those go whose turn has come. */
  interface Sink {
    boolean standsAlone(PendingOperation pending);

    /** True if a coordinator would run it behind those of its lane that are under way. */
    boolean joins(PendingOperation pending);

    /** Follows {@link #standsAlone} or {@link #joins} at once. Never tells an outcome within this call. */
    void open(PendingOperation pending);
  }

  private static final class Queue {
    final Lane lane;
    final PriorityQueue<PendingOperation> waiting = new PriorityQueue<>(
        Comparator.comparingLong(pending -> pending.submission));
    /** Under way: one that stands alone, and those that have joined it. */
    final ArrayDeque<PendingOperation> alone = new ArrayDeque<>(1);

    Queue(Lane lane) { this.lane = lane; }

    boolean isEmpty() { return alone.isEmpty() && waiting.isEmpty(); }
  }

  private final Sink door;
  private final Map<Lane, Queue> queues = new IdentityHashMap<>();

  LaneOrder(Sink door) { this.door = door; }

  /** Nobody waits, and nobody stands alone. */
  boolean isEmpty() { return queues.isEmpty(); }

  /** For one that is new, or has come back. True: it is kept here until its turn comes, which may be within this call. */
  boolean keeps(PendingOperation pending, boolean alone) {
    if (queues.isEmpty() && !alone || pending.lane() == null) return false;
    Queue queue = queues.get(pending.lane());
    if (queue == null && !alone || queue != null && passes(pending, alone, queue)) return false;
    if (queue == null) {
      queue = new Queue(pending.lane());
      queues.put(queue.lane, queue);
    }
    queue.alone.remove(pending);
    queue.waiting.add(pending);
    advance(queue);
    return true;
  }

  /** It has set out before, and those that wait here wait for it. */
  private static boolean passes(PendingOperation pending, boolean alone, Queue queue) {
    boolean first = queue.waiting.isEmpty() || pending.submission < queue.waiting.element().submission;
    if (queue.alone.isEmpty()) return !alone && first;
    return queue.alone.size() == 1 && queue.alone.element() == pending && first;
  }

  /** Whoever was told an outcome has taken it. True: {@link #advance} is to follow, in a task of its own. */
  boolean ended(PendingOperation pending) {
    Queue queue = queues.get(pending.lane());
    if (queue == null) return false;
    queue.alone.remove(pending);
    if (queue.isEmpty()) queues.remove(queue.lane);
    return queue.alone.isEmpty() && !queue.waiting.isEmpty() && queue.lane.underWay() == queue.waiting.size();
  }

  void advance(Lane lane) {
    Queue queue = queues.get(lane);
    if (queue != null) advance(queue);
  }

  private void advance(Queue queue) {
    while (queue.alone.isEmpty() && !queue.waiting.isEmpty()) {
      PendingOperation first = queue.waiting.element();
      boolean alone = door.standsAlone(first);
      if (alone && queue.lane.underWay() > queue.waiting.size()) return;
      queue.waiting.remove();
      if (alone) queue.alone.add(first);
      door.open(first);
    }
    while (!queue.alone.isEmpty() && !queue.waiting.isEmpty() && door.joins(queue.waiting.element())) {
      queue.alone.add(queue.waiting.remove());
      door.open(queue.alone.getLast());
    }
    if (queue.isEmpty()) queues.remove(queue.lane);
  }
}
