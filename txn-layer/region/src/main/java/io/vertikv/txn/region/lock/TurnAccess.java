package io.vertikv.txn.region.lock;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.lock.Turns.Turn;
import io.vertikv.txn.region.wait.ParkedOperation;
import java.util.function.Function;

/** Decides which {@link Turns} the running operation waits for, and notes the turn that it takes. Belongs to the region's loop. */
public final class TurnAccess {
  private final Turns turns;
  private final Function<byte[], LockableKey> rows;
  private final LockTable locks;
  /** Null while the region runs something else than an operation of its inbox, such as a joint commit. */
  private RegionOperation operation;
  private long turnsUntilNanos;
  private boolean stoppedInRange;
  private boolean ignoresTurns;
  /** Null: the operation takes no turn. */
  private LockableKey wanted;
  private TransactionId wantedBy;

  TurnAccess(Turns turns, Function<byte[], LockableKey> rows, LockTable locks) {
    this.turns = turns;
    this.rows = rows;
    this.locks = locks;
  }

  void beginOperation() {
    operation = null;
    ignoresTurns = false;
    stoppedInRange = false;
    wanted = null;
  }

  /** Names the operation that has just begun. @param untilNanos its {@link ParkedOperation#turnsUntilNanos} */
  public void runs(RegionOperation running, long untilNanos) {
    operation = running;
    turnsUntilNanos = untilNanos;
  }

  /** Waits while the row is reserved for another client. */
  void pass(LockableKey row) {
    if (stops(row.turn)) locks.stopAt(row.turn.queue, row.key);
  }

  /**
   * Waits for the turns in a range that had begun when the operation first met one. If later turns counted too, busy queues would starve a scan.
   * Call this after waiting for prepared transactions, because their clients may have their replies, and their commits begin turns.
   */
  public void pass(KeyRange range) {
    Turn turn = turns.isEmpty() || operation == null ? null : turns.firstIn(range, turnsUntilNanos);
    // No client can use its turn while the region is closed.
    if (!stops(turn) || locks.actsForCloser()) return;
    stoppedInRange = true;
    locks.stopAt(turn.queue, null);
  }

  /** The running operation has been stopped, and is about to wait. */
  void parks(ParkedOperation parked, long nowNanos) {
    if (stoppedInRange && parked.turnsUntilNanos == 0) parked.turnsUntilNanos = nowNanos;
  }

  private boolean stops(Turn turn) {
    return turn != null && !ignoresTurns && !locks.actsInTurn()
        && (turn.operation == null || turn.operation != operation);
  }

  /** See {@link io.vertikv.txn.LeaderDuties#isTurnOfAnother}. */
  public boolean isOfAnother(byte[] key) {
    return stops(rows.apply(key).turn);
  }

  /** See {@link io.vertikv.txn.LeaderDuties#enterTurn}. */
  public boolean enter(byte[] key, TransactionId ticket) {
    LockableKey row = rows.apply(key);
    Turn turn = row.turn;
    if (turn != null && (turn.ticket == null || turn.ticket.compareTo(ticket) < 0)) pass(row);
    ignoresTurns = true;
    return turn != null && ticket.equals(turn.ticket);
  }

  /** See {@link io.vertikv.txn.LeaderDuties#takeTurn}. */
  public void take(byte[] key, TransactionId ticket) {
    LockableKey row = rows.apply(key);
    if (row.turn != null && row.turn.ticket != null && !row.turn.ticket.equals(ticket)) return;
    // The owner of a lock would wait for the turn, and the client for that lock.
    locks.pass(row, true);
    wanted = row;
    wantedBy = ticket;
  }

  /** See {@link io.vertikv.txn.LeaderDuties#passTurn}. */
  public void passOn(byte[] key, TransactionId ticket) {
    turns.pass(key, ticket);
  }

  /** Call this when the operation has run to its end. Returns whether it has asked for a turn. */
  public boolean grant() {
    if (wanted == null) return false;
    Origin origin = operation.context().origin();
    turns.give(wanted, wantedBy, origin == null ? 0 : origin.store());
    return true;
  }
}
