package io.vertikv.txn.region.wait;

import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Operations that wait at a region's leader until so many stores have all up to an index of its log. Like those that wait for keys ({@link Waiters})
 * they are no operations under way. Belongs to the region's loop.
 *
 * <p>There is a line for each number of copies. Indexes rise along it, so only its first one has to be looked at when the group has heard of its peers.
 */
public final class ReplicationWaiters implements Waiter.Owner {
  private final OutcomeNotifier outcomes;
  private final Runnable flush;
  /** By the number of copies. */
  private final TreeMap<Integer, SequencedSet<Waiter>> lines = new TreeMap<>();
  /** They are to be run again. */
  private final ArrayDeque<Waiter> ready = new ArrayDeque<>();
  private RaftGroup group;
  private final Map<Waiter, RegionOperation> operations = new HashMap<>();

  /** @param flush lets the region run */
  public ReplicationWaiters(OutcomeNotifier outcomes, Runnable flush) {
    this.outcomes = outcomes;
    this.flush = flush;
  }

  public void bind(RaftGroup raft) { group = raft; }

  /** The operation's run has found too few. False: it does not wait, and is to be told how many there are. */
  public boolean add(Waiter waiter, RegionOperation operation, long nowNanos) {
    if (waiter.isWithdrawn()) return false;
    if (operations.size() >= Waiters.COUNT_MAX) {
      outcomes.failed(operation, new RegionFailure.Busy("too many clients wait for the replication of one region"));
      return true;
    }
    if (operations.isEmpty()) group.onCopies(this::look);
    waiter.comes(this, nowNanos, 0);
    operations.put(waiter, operation);
    lines.computeIfAbsent(waiter.copies, copies -> new LinkedHashSet<>()).add(waiter);
    return true;
  }

  private void look() {
    boolean any = false;
    for (Map.Entry<Integer, SequencedSet<Waiter>> line : lines.entrySet()) {
      // Who wants more copies of anything than there are stores, waits with all behind him.
      if (!group.hasCopies(0, line.getKey())) break;
      SequencedSet<Waiter> waiting = line.getValue();
      while (!waiting.isEmpty() && group.hasCopies(waiting.getFirst().index, line.getKey())) {
        ready.add(waiting.removeFirst());
        any = true;
      }
    }
    if (any) flush.run();
  }

  public boolean hasWork() { return !ready.isEmpty(); }

  /** Who is to run now; only while it {@link #hasWork}. */
  public RegionOperation next() {
    return left(ready.remove());
  }

  private RegionOperation left(Waiter waiter) {
    waiter.leaves();
    RegionOperation operation = operations.remove(waiter);
    if (operations.isEmpty()) group.onCopies(null);
    return operation;
  }

  /** It is run once more, to tell how many there are. */
  @Override
  public void sendBack(Waiter waiter) {
    SequencedSet<Waiter> line = lines.get(waiter.copies);
    if (line == null || !line.remove(waiter)) return;
    if (line.isEmpty()) lines.remove(waiter.copies);
    ready.add(waiter);
    flush.run();
  }

  /** What this leader knows of their copies is not to be told: it leads no more, or their keys have gone elsewhere. */
  public void refuse(Predicate<Waiter> these, RegionFailure why) {
    if (operations.isEmpty()) return;
    List<Waiter> all = new ArrayList<>(ready);
    lines.values().forEach(all::addAll);
    all.removeIf(these.negate());
    List<RegionOperation> refused = new ArrayList<>();
    for (Waiter each : all) {
      if (!ready.remove(each)) lines.get(each.copies).remove(each);
      refused.add(left(each));
    }
    lines.values().removeIf(SequencedSet::isEmpty);
    for (RegionOperation each : refused) outcomes.failed(each, why);
  }
}
