package io.vertikv.txn.route;

import io.vertikv.txn.region.RegionFailure;
import java.util.function.Consumer;

/**
 * The way to the replica of this process. On its own loop it is a plain call; otherwise it leads over a {@link LoopLink}.
 *
 * <p>Once the region has refused an operation of an attempt, it gets no other one of that attempt: a leader that comes back at
 * once must not run the second before the first.
 */
final class LocalSender {
  private final LocalReplica replica;
  /** Null: the region is on the home loop. */
  private final LoopLink link;
  private final Consumer<PendingOperation> cameBack;
  private long bouncedAttempt = -1;
  private final RedirectedOperations sentBack = new RedirectedOperations();
  private boolean touched;

  /** @param cameBack told at home of each operation that is over */
  LocalSender(ChannelContext home, LocalReplica replica, Consumer<PendingOperation> cameBack) {
    this.replica = replica;
    this.link = home.linkTo(replica.loop());
    this.cameBack = cameBack;
  }

  void submit(PendingOperation pending) {
    touched = true;
    if (link == null) arrive(pending);
    else link.send(this, pending);
  }

  void flush() {
    if (!touched) return;
    touched = false;
    if (link == null) letRun();
    else link.flush();
  }

  /** On the region's loop. */
  void letRun() { replica.gateway().flush(); }

  /** On the region's loop. */
  void arrive(PendingOperation pending) {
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
    if (!pending.here && LeaderChannel.bounces(failure)) bouncedAttempt = pending.attempt;
    if (!pending.here) sentBack.refused(pending, pending.attempt, failure);
    if (link == null) deliver(pending);
    else link.sendBack(this, pending);
  }

  /** On the home loop. */
  void deliver(PendingOperation pending) { cameBack.accept(pending); }
}
