package io.vertikv.txn.route;

import io.vertikv.txn.region.Lane;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The reads of a line that this store's replica answers while another store leads. Of each lane there is one at a time, and
 * what comes after it in its lane waits, since it might run at the leader before the read ran here. A read of which it is not
 * known that nothing of its lane is on its way to the leader waits for everything that was submitted before it.
 */
final class ReplicaReads {
  private record Waiting(PendingOperation pending, long after) {}

  /** The operations of a lane that wait. They stay here until each is resumed, so that later ones queue behind them. */
  private static final class Held {
    final ArrayDeque<PendingOperation> operations = new ArrayDeque<>();
    boolean reading;
  }

  private final Map<Lane, Held> behind = new IdentityHashMap<>(0);
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>(0);
  private int underWay;

  /** Reads that set out and are not released. */
  int underWay() {
    return underWay;
  }

  boolean isEmpty() { return underWay == 0 && waiting.isEmpty() && behind.isEmpty(); }

  /** True when the operation has to wait for a read of its lane, and does. */
  boolean holds(PendingOperation pending) {
    if (behind.isEmpty()) return false;
    Held held = behind.get(pending.lane());
    if (held == null) return false;
    held.operations.add(pending);
    return true;
  }

  /** @param after the last operation that it has to wait for; 0: none */
  void add(PendingOperation pending, long after, PendingOperation first, LocalSender sender) {
    if (pending.lane() != null) behind.computeIfAbsent(pending.lane(), lane -> new Held()).reading = true;
    if (after == 0 || pending.lane() == null) setOut(pending, sender);
    else waiting.add(new Waiting(pending, after));
    settled(first, sender);
  }

  /** @param first in the line, or null */
  void settled(PendingOperation first, LocalSender sender) {
    while (!waiting.isEmpty() && (first == null || first.number > waiting.peek().after())) {
      setOut(waiting.poll().pending(), sender);
    }
  }

  private void setOut(PendingOperation pending, LocalSender sender) {
    underWay++;
    pending.reads(sender);
    sender.submit(pending);
  }

  /** A read that set out is over, or goes elsewhere. {@link #resume} must follow. */
  void release(PendingOperation pending) {
    underWay--;
    Held held = behind.get(pending.lane());
    if (held != null) held.reading = false;
  }

  /** Passes on what waits in the lane, in order, until one of them is a read of this replica. {@code admit} may reenter. */
  void resume(Lane lane, Consumer<PendingOperation> admit) {
    for (Held held = behind.get(lane); held != null && !held.reading; held = behind.get(lane)) {
      if (held.operations.isEmpty()) behind.remove(lane);
      else admit.accept(held.operations.poll());
    }
  }

  /** Those of the line, and between them those that wait here, in the order in which they are to be taken up elsewhere. */
  List<PendingOperation> leaveWith(PendingQueue line) {
    List<PendingOperation> all = new ArrayList<>(line.count() + waiting.size());
    for (PendingOperation each = line.first(); each != null; each = each.after) {
      while (!waiting.isEmpty() && waiting.peek().after() < each.number) leaveNext(all);
      all.add(each);
    }
    while (!waiting.isEmpty()) leaveNext(all);
    return all;
  }

  /** Those that wait here, in their order: there is no replica any more that they could be for. */
  List<PendingOperation> strand() {
    List<PendingOperation> all = new ArrayList<>();
    while (!waiting.isEmpty()) leaveNext(all);
    return all;
  }

  private void leaveNext(List<PendingOperation> all) {
    PendingOperation pending = waiting.poll().pending();
    all.add(pending);
    Held held = behind.remove(pending.lane());
    if (held != null) all.addAll(held.operations);
  }
}
