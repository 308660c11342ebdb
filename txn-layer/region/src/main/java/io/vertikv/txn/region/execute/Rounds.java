package io.vertikv.txn.region.execute;

import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets the replicated regions of one loop propose their clients' writes together. While the writes of several clients wait for their
 * commit, further writes stay in the regions' inboxes, and then all those regions run. Such a <em>round</em> takes one request for
 * timestamps, one entry in a region, one frame for a follower and one sync at each store.
 *
 * <p>Rounds only delay the turn of a region, and never for long, so no guarantee rests on them. Belongs to the loop.
 */
public final class Rounds {
  /** So many waiting writes start a further round: a larger round would save nothing, and leave the loop idle. */
  static final int WRITES_ENOUGH = 256;

  private final Loop loop;
  private final RoundOrder order;
  /** The tasks that schedule the turns of the regions in the next round. */
  private List<Runnable> next = new ArrayList<>();
  private int waitingWrites;
  private Loop.Cancellable timer;

  /** @param order one for the store */
  public Rounds(Loop loop, RoundOrder order) {
    this.loop = loop;
    this.order = order;
  }

  RoundOrder order() { return order; }

  /** Whether a region that has got writes should {@link #join} the next round, instead of running at once. */
  boolean delays() {
    return order.isCrowded() || !next.isEmpty();
  }

  /** @param scheduleTurn runs once, when the next round begins */
  void join(Runnable scheduleTurn) {
    next.add(scheduleTurn);
    if (next.size() > 1) return;
    timer = loop.schedule(order.waitMillisMax(), () -> {
      order.giveUp();
      begin();
    });
    order.await(this);
  }

  /** So many further writes wait in a region that has joined. */
  void addWaiting(int writes) {
    waitingWrites += writes;
    order.addWaiting(writes);
    if (waitingWrites >= WRITES_ENOUGH) begin();
  }

  /** A batch of clients' writes was committed this long after its run. */
  void took(long nanos) {
    order.took(nanos, loop.nanoTime());
  }

  /** A region with writes of this era has nothing uncommitted any more. */
  void settled(long era) {
    RoundOrder.Gathering gathering = order.settled(era);
    if (gathering != null) loop.schedule(gathering.millisMax(), () -> order.end(gathering));
  }

  /** Any thread. */
  void hasTurn() { loop.execute(this::begin); }

  private void begin() {
    if (next.isEmpty()) return;
    timer.cancel();
    order.leave(this, waitingWrites);
    waitingWrites = 0;
    List<Runnable> members = next;
    next = new ArrayList<>();
    members.forEach(Runnable::run);
    // This task follows the regions' turns. If those have proposed too little to be waited for, the next loop goes on.
    loop.execute(order::advance);
  }
}
