package io.vertikv.txn.route;

/** Operations in the order of their submission, each until its outcome. */
final class PendingQueue {
  private PendingOperation first;
  private PendingOperation last;
  private int count;

  PendingOperation first() { return first; }

  PendingOperation last() { return last; }

  int count() { return count; }

  boolean contains(PendingOperation pending) { return pending.queue == this; }

  void add(PendingOperation pending) {
    pending.queue = this;
    pending.before = last;
    if (last == null) first = pending;
    else last.after = pending;
    last = pending;
    count++;
  }

  void remove(PendingOperation pending) {
    if (!contains(pending)) throw new IllegalArgumentException("the operation is not in this queue");
    pending.queue = null;
    if (pending.before == null) first = pending.after;
    else pending.before.after = pending.after;
    if (pending.after == null) last = pending.before;
    else pending.after.before = pending.before;
    pending.before = null;
    pending.after = null;
    count--;
  }

  void clear() {
    while (first != null) remove(first);
  }
}
