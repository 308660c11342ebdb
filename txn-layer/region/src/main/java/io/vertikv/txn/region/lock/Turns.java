package io.vertikv.txn.region.lock;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.wait.ParkedOperation;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keys that a region's leader reserves for a blocked client, from the write that wakes the client until the client has been served. A reservation is a
 * <em>turn</em>. Other operations on the key wait for its end, so they see the key as Redis would show it: after the blocked client has taken its share.
 *
 * <p>Turns only give an order. They exist in memory, and an element is safe without them. Belongs to the region's loop.
 */
public final class Turns {
  /** A turn ends after this time, because the client's node may be dead or slow. */
  static final long TURN_MILLIS_MAX = 500;
  /** A node that has let a turn expire gets no other for this long, or until it ends that turn. Otherwise each of its clients would block the key. */
  private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The reservation of one key. */
  static final class Turn {
    final LockableKey row;
    /** Holds the operations that wait for the turn's end. */
    final LockHolder queue;
    /** Names a client that takes its element in a later operation, and orders such clients by age; null if {@link #operation} has the turn. */
    TransactionId ticket;
    /** A woken operation that waits at this leader for the disk or for another key. */
    RegionOperation operation;
    long store;
    /** When the first of the turns began that have followed each other on the key, with no other operation between them. */
    final long sinceNanos;
    Loop.Cancellable timer;

    private Turn(LockableKey row, long sinceNanos) {
      this.row = row;
      this.sinceNanos = sinceNanos;
      this.queue = new LockHolder(null, null, sinceNanos);
    }
  }

  private record LateNode(TransactionId ticket, long untilNanos) {}

  private final Loop loop;
  private final Consumer<ParkedOperation> wake;
  private final Consumer<byte[]> serveNext;
  private final NavigableMap<byte[], Turn> byKey = new TreeMap<>(Arrays::compareUnsigned);
  private final Map<RegionOperation, Turn> byOperation = new HashMap<>();
  /** The {@link Turn#sinceNanos} of turns that have ended, by their keys, until {@link #linesServed}. */
  private final Map<byte[], Long> justEnded = new TreeMap<>(Arrays::compareUnsigned);
  private final Map<Long, LateNode> lateByStore = new HashMap<>();

  /**
   * @param wake      lets an operation run again
   * @param serveNext lets the blocked clients of a key run, before any other operation, and schedules a run of the region
   */
  public Turns(Loop loop, Consumer<ParkedOperation> wake, Consumer<byte[]> serveNext) {
    this.loop = loop;
    this.wake = wake;
    this.serveNext = serveNext;
  }

  public boolean isEmpty() { return byKey.isEmpty(); }

  public boolean isTaken(byte[] key) { return byKey.containsKey(key); }

  /** Gives the key to the client with this ticket. A turn that the key has must be of the same client. @param store where the client is connected */
  void give(LockableKey row, TransactionId ticket, long store) {
    LateNode late = lateByStore.get(store);
    if (late != null && late.untilNanos - loop.nanoTime() > 0) return;
    lateByStore.remove(store);
    Turn turn = begin(row);
    turn.ticket = ticket;
    turn.store = store;
  }

  /** Keeps the key for a woken operation that cannot run yet. A key with a pessimistic lock is left to that lock's transaction, which has still to write it. */
  public void keepFor(RegionOperation operation, LockableKey row) {
    if (row.turn != null || row.lock != null && row.lock.mode() == UnitLock.Mode.LOCKED) return;
    Turn turn = begin(row);
    turn.operation = operation;
    byOperation.put(operation, turn);
  }

  private Turn begin(LockableKey row) {
    if (row.turn == null) row.turn = new Turn(row, justEnded.getOrDefault(row.key, loop.nanoTime()));
    else release(row.turn);
    Turn turn = row.turn;
    byKey.put(row.key, turn);
    turn.timer = loop.schedule(TURN_MILLIS_MAX, () -> expire(turn));
    return turn;
  }

  private void release(Turn turn) {
    turn.timer.cancel();
    byOperation.remove(turn.operation);
    turn.operation = null;
    turn.ticket = null;
  }

  /** Ends the turn of the client with this ticket, if that client has one. */
  void pass(byte[] key, TransactionId ticket) {
    lateByStore.values().removeIf(late -> late.ticket.equals(ticket));
    Turn turn = byKey.get(key);
    if (turn != null && ticket.equals(turn.ticket)) end(turn);
  }

  /** Ends the turn that was {@linkplain #keepFor kept for} the operation, if there is one. */
  public void ended(RegionOperation operation) {
    Turn turn = byOperation.isEmpty() ? null : byOperation.get(operation);
    if (turn != null) end(turn);
  }

  /** Call this when no blocked client is left to run. A turn that begins afterwards is that of a new write. */
  public void linesServed() {
    if (!justEnded.isEmpty()) justEnded.clear();
  }

  /** Call this before the region forgets its rows. */
  public void endAll() {
    List.copyOf(byKey.values()).forEach(this::end);
    justEnded.clear();
  }

  private void expire(Turn turn) {
    if (turn.ticket != null) lateByStore.put(turn.store, new LateNode(turn.ticket, loop.nanoTime() + LATE_NANOS));
    end(turn);
  }

  private void end(Turn turn) {
    release(turn);
    byKey.remove(turn.row.key);
    justEnded.put(turn.row.key, turn.sinceNanos);
    turn.row.turn = null;
    turn.queue.waiters.forEach(wake);
    serveNext.accept(turn.row.key);
  }

  /** A turn in the range that has begun by the given time, or at any time if that is 0; null if there is none. */
  Turn firstIn(KeyRange range, long untilNanos) {
    for (Turn turn : byKey.tailMap(range.start(), true).values()) {
      if (!range.contains(turn.row.key)) break;
      if (untilNanos == 0 || turn.sinceNanos - untilNanos <= 0) return turn;
    }
    return null;
  }
}
