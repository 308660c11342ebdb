package io.vertikv.txn.region.execute;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.ArrayDeque;
import java.util.function.Predicate;

/** The operations of a region that wait for their first run, and those that were deferred while only reads could run. Belongs to the region's loop. */
final class Inbox {
  /** In the order of their submission. */
  final ArrayDeque<RegionOperation> queue = new ArrayDeque<>();
  final DeferredOperations deferred;
  private final Loop loop;
  private final ParkedOperations parking;
  private final OutcomeNotifier outcomes;
  private long sinceNanos;

  Inbox(Loop loop, DeferredOperations deferred, ParkedOperations parking, OutcomeNotifier outcomes) {
    this.loop = loop;
    this.deferred = deferred;
    this.parking = parking;
    this.outcomes = outcomes;
  }

  void add(RegionOperation operation) {
    if (queue.isEmpty()) sinceNanos = loop.nanoTime();
    queue.add(operation);
  }

  boolean isEmpty() { return queue.isEmpty() && deferred.isEmpty(); }

  int count() { return queue.size() + deferred.count(); }

  /** How long the first queued operation has waited since it came, or since the last turn; 0: the queue is empty. */
  long waitedNanos(long nowNanos) {
    return queue.isEmpty() ? 0 : nowNanos - sinceNanos;
  }

  void turnBegins(long nowNanos) { sinceNanos = nowNanos; }

  /** Puts the deferred operations in front of those that came later. */
  void resumeDeferred() {
    deferred.giveBack(queue, parking);
  }

  /** Refuses the operations that wait now. A refused operation may be submitted again within this call, and then stays. */
  void refuseAll(RegionFailure why) {
    refuseQueued(_ -> true, why);
    parking.refuse(why);
    sinceNanos = loop.nanoTime();
  }

  /** Refuses the deferred and the queued operations that match, and keeps the order of the others. */
  void refuseQueued(Predicate<RegionOperation> matches, RegionFailure why) {
    resumeDeferred();
    for (int waiting = queue.size(); waiting > 0; waiting--) {
      RegionOperation operation = queue.remove();
      if (matches.test(operation)) outcomes.failed(operation, why);
      else queue.add(operation);
    }
  }
}
