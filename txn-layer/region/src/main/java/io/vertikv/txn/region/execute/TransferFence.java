package io.vertikv.txn.region.execute;

import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionConfig;

/**
 * A transfer of leadership as a fence (R8): the intake stops, what is pending commits, then the group is asked to change its
 * leader. What waits meanwhile is told where to go when leadership is lost, or runs here when that does not happen in time.
 *
 * <pre>
 *   begin ─► fenced ── nothing pending ─► asked ─┬─ leadership lost ─► over
 *      └──────────── too late, or refused ───────┴───────────────────► fence open again
 * </pre>
 *
 * A move to another loop is a transfer to the same peer. It also waits for transactions to end, because the move is not worth aborting them.
 */
final class TransferFence {
  private static final long MOVE_NANOS_MAX = 200_000_000;
  private static final long PARTS_NANOS_MAX = 100_000_000;

  private final Loop loop;
  private final OperationRunner runner;
  private RaftGroup group;
  /** The peer that shall lead; 0: nobody else. */
  private long target;
  /** Of a move; null for a transfer. */
  private Runnable close;
  private boolean asked;
  private long sinceNanos;

  TransferFence(Loop loop, OperationRunner runner) {
    this.loop = loop;
    this.runner = runner;
  }

  void bind(RaftGroup raft) { group = raft; }

  boolean busy() { return target != 0; }

  boolean isMove() { return busy() && close != null; }

  /** False when one is under way, or the peer cannot lead. */
  boolean begin(long peer) {
    boolean eligible = peer != group.peer() && group.membership().voters().contains(peer);
    if (target != 0 || !eligible) return false;
    start(peer, null);
    return true;
  }

  /** @param whenQuiet ends the leadership; it does not run if the region is not quiet in time */
  void beginMove(Runnable whenQuiet) {
    group.stir();
    start(group.peer(), whenQuiet);
  }

  private void start(long peer, Runnable whenQuiet) {
    target = peer;
    close = whenQuiet;
    asked = false;
    sinceNanos = loop.nanoTime();
    advance();
  }

  void advance() {
    if (target == 0) return;
    boolean abandoned = asked && close == null && group.leads() && !group.isTransferring();
    if (abandoned
        || loop.nanoTime() - sinceNanos >= (close == null ? RegionConfig.HANDOVER_NANOS_MAX : MOVE_NANOS_MAX)) {
      giveUp();
      return;
    }
    if (asked || (close == null ? awaitsParts() : !runner.admitTransactions(false))) return;
    runner.fence(true);
    if (!runner.quiet()) return;
    asked = true;
    // The group may be calling, and must not be retired meanwhile.
    if (close != null) loop.execute(this::closeIfQuiet);
    else if (!group.transferLeader(target)) giveUp();
  }

  /** The next leader would find the parts of joint commits as records, whose keys may stay locked for seconds. */
  private boolean awaitsParts() {
    if (runner.jointParts().isEmpty() || loop.nanoTime() - sinceNanos >= PARTS_NANOS_MAX) return false;
    runner.jointParts().hurry();
    group.stir();
    return true;
  }

  private void closeIfQuiet() {
    if (target == 0 || close == null || !asked) return;
    asked = false;
    if (runner.quiet()) close.run();
  }

  private void giveUp() {
    target = 0;
    runner.fence(false);
    if (close != null) runner.admitTransactions(true);
    runner.flush();
  }

  /** Leadership is lost: the store where those who wait had better try. */
  long leaderStore() {
    long next = group.leaderStore() != 0 || target == 0 ? group.leaderStore() : group.addresses().storeOf(target);
    target = 0;
    return next;
  }
}
