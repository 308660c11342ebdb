package io.vertikv.txn.route;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The way to the replica of this process. On its own loop it is a plain call; otherwise what sets out between two flushes
 * crosses in one task, and so does what comes back in one turn of the region's loop.
 *
 * <p>Once the region has refused an operation of an attempt, it gets no other one of that attempt: a leader that comes back at
 * once must not run the second before the first.
 */
final class LocalSender {
  private final Loop home;
  private final RoutedGateway.Replica replica;
  private final boolean sameLoop;
  private final Consumer<PendingOperation> cameBack;
  /** On the home loop. */
  private List<PendingOperation> outbound = new ArrayList<>();
  /** On the region's loop. */
  private List<PendingOperation> inbound = new ArrayList<>();
  private long bouncedAttempt = -1;
  private final RedirectedOperations sentBack = new RedirectedOperations();
  private boolean touched;

  /** @param cameBack told at home of each operation that is over */
  LocalSender(Loop home, RoutedGateway.Replica replica, Consumer<PendingOperation> cameBack) {
    this.home = home;
    this.replica = replica;
    this.sameLoop = home.equals(replica.loop());
    this.cameBack = cameBack;
  }

  void submit(PendingOperation pending) {
    touched = true;
    if (sameLoop) arrive(pending);
    else outbound.add(pending);
  }

  void flush() {
    if (!touched) return;
    touched = false;
    if (sameLoop) {
      replica.gateway().flush();
      return;
    }
    List<PendingOperation> together = outbound;
    outbound = new ArrayList<>();
    replica.loop().execute(() -> {
      together.forEach(this::arrive);
      replica.gateway().flush();
    });
  }

  private void arrive(PendingOperation pending) {
    if (pending.here) replica.reads().readHere(pending, pending.staleNanosMax());
    else if (pending.attempt == bouncedAttempt) pending.failed(new RegionFailure.NotLeader(0));
    else replica.gateway().submit(pending);
  }

  /** On the region's loop. */
  boolean wouldOvertake(PendingOperation pending) {
    return sentBack.has(pending.lane(), pending.attempt);
  }

  /** On the region's loop. */
  void comeBack(PendingOperation pending, RegionFailure failure) {
    pending.failure = failure;
    if (!pending.here && RoutedGateway.bounces(failure)) bouncedAttempt = pending.attempt;
    if (!pending.here) sentBack.refused(pending, pending.attempt, failure);
    if (sameLoop) {
      cameBack.accept(pending);
      return;
    }
    if (inbound.isEmpty()) replica.loop().execute(this::deliver);
    inbound.add(pending);
  }

  private void deliver() {
    List<PendingOperation> together = inbound;
    inbound = new ArrayList<>();
    home.execute(() -> together.forEach(cameBack));
  }
}
