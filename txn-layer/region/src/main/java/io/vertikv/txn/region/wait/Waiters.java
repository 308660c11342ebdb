package io.vertikv.txn.region.wait;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RequestId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Operations that wait at a region's leader until somebody writes one of their keys: a line for each key, in the order of arrival. They are no
 * operations under way: the region does nothing for them, and may sleep, split or be handed over meanwhile.
 *
 * <p>When an operation has written, {@link #written} notes which of the awaited keys exist, in the order in which they were written. Then
 * {@link #next} names who is to run before anybody else does: for one key after the other, the first in its line, as long as the key exists and whoever
 * was served before has left something. That is Redis' order (blocked.c, handleClientsBlockedOnKeys). Belongs to the region's loop.
 */
public final class Waiters implements Waiter.Owner {
  /** One more is refused. */
  static final int COUNT_MAX = 1 << 17;
  /** A later time is reached in steps. */
  private static final long TIMER_MILLIS_MAX = TimeUnit.DAYS.toMillis(1);

  private static final class Line {
    final Bytes key;
    final Map<Object, TreeSet<Waiter>> byKind = new HashMap<>(2);
    /** The first of each kind that has not found nothing since the key was written last. */
    final TreeSet<Waiter> hopeful = new TreeSet<>(Waiter.ARRIVAL);
    /** It is among those that were written. */
    boolean written;
    /** So many are to run when the key is deleted. */
    int ending;
    /** For the earliest {@link Waiter#againMillis}; null: there is none. */
    Loop.Cancellable timer;
    long timerNanos;

    Line(Bytes key) { this.key = key; }

    void add(Waiter waiter) {
      if (byKind.computeIfAbsent(waiter.kind, kind -> new TreeSet<>(Waiter.ARRIVAL)).add(waiter) && waiter.endsWithKey)
        ending++;
    }

    void remove(Waiter waiter) {
      TreeSet<Waiter> alike = byKind.get(waiter.kind);
      if (alike == null || !alike.remove(waiter)) return;
      if (waiter.endsWithKey) ending--;
      if (hopeful.remove(waiter) && !alike.isEmpty()) hopeful.add(alike.first());
      if (alike.isEmpty()) byKind.remove(waiter.kind);
    }

    void hope() {
      hopeful.clear();
      for (TreeSet<Waiter> alike : byKind.values()) hopeful.add(alike.first());
    }

    void disappoint(Object kind) {
      TreeSet<Waiter> alike = byKind.get(kind);
      if (alike != null) hopeful.remove(alike.first());
    }
  }

  private final OutcomeNotifier outcomes;
  private final Loop loop;
  private final Runnable flush;
  private final Map<Bytes, Line> lines = new HashMap<>();
  private final ArrayDeque<Line> written = new ArrayDeque<>();
  /** Whom the operation that runs now was taken from. */
  private Line served;
  private final Map<Waiter, RegionOperation> operations = new HashMap<>();
  private final Map<RequestId, Waiter> byName = new HashMap<>();
  private long arrivals;

  /** @param flush asks for a turn of the region */
  public Waiters(OutcomeNotifier outcomes, Loop loop, Runnable flush) {
    this.outcomes = outcomes;
    this.loop = loop;
    this.flush = flush;
  }

  /** Nobody waits: nothing else need be asked. */
  public boolean isEmpty() { return operations.isEmpty(); }

  int count() { return operations.size(); }

  /** Somebody may be served. */
  public boolean hasWork() {
    return !written.isEmpty();
  }

  /** The operation's run has found nothing. False: it does not wait, and is to be told so. */
  public boolean add(Waiter waiter, RegionOperation operation, long nowNanos) {
    if (waiter.isWithdrawn()) return false;
    if (count() >= COUNT_MAX) {
      outcomes.failed(operation, new RegionFailure.Busy("too many clients wait for keys of one region"));
      return true;
    }
    if (served != null) served.disappoint(waiter.kind);
    waiter.comes(this, nowNanos, ++arrivals);
    operations.put(waiter, operation);
    if (nameOf(operation) instanceof RequestId name) byName.put(name, waiter);
    for (Bytes key : waiter.keys) {
      Line line = lines.computeIfAbsent(key, Line::new);
      line.add(waiter);
      if (waiter.againMillis != Long.MAX_VALUE)
        runAgain(line, Math.min(waiter.againMillis, TIMER_MILLIS_MAX), nowNanos);
    }
    return true;
  }

  /** The timer belongs to the line: only the first waiter of a kind has seen the last write, and that one may leave. */
  private void runAgain(Line line, long delayMillis, long nowNanos) {
    long dueNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(delayMillis);
    if (line.timer != null) {
      if (line.timerNanos - dueNanos <= 0) return;
      line.timer.cancel();
    }
    line.timerNanos = dueNanos;
    line.timer = loop.schedule(delayMillis, () -> {
      line.timer = null;
      runAgain(line.key.array());
    });
  }

  /** The key counts as written. */
  public void runAgain(byte[] key) {
    written(key, false);
    flush.run();
  }

  /** An operation has written or deleted the key, and nothing has run since. */
  public void written(byte[] key, boolean deleted) {
    Line line = lines.get(Bytes.of(key));
    if (line == null || deleted && line.ending == 0) return;
    // Who was served from a line has only taken.
    if (line != served) line.hope();
    if (line.written) return;
    line.written = true;
    written.add(line);
  }

  /** An operation has deleted the range. The waiters keep their places, or a later command could take an element before they are back. */
  public void deleted(KeyRange range) {
    for (Bytes key : lines.keySet()) if (range.contains(key.array())) written(key.array(), true);
  }

  public boolean isAwaited(byte[] key) { return !isEmpty() && lines.containsKey(Bytes.of(key)); }

  /** The key for which {@link #next} has just returned an operation. */
  public byte[] servedKey() {
    return served.key.array();
  }

  /**
   * The operation that is to run now, taken out of all lines; null: there is none.
   *
   * @param isReserved the line of such a key is skipped, until {@link #runAgain} is called at the end of the turn
   */
  public RegionOperation next(Predicate<byte[]> mayExist, Predicate<byte[]> isReserved) {
    served = null;
    for (Line line = written.peek(); line != null; line = written.peek()) {
      byte[] key = line.key.array();
      if (!line.hopeful.isEmpty() && !isReserved.test(key) && (line.ending > 0 || mayExist.test(key))) {
        Waiter first = line.hopeful.first();
        served = line;
        return leave(first);
      }
      written.remove();
      line.written = false;
    }
    return null;
  }

  /** What runs now was not taken from here. */
  public void passes() {
    served = null;
  }

  private RegionOperation leave(Waiter waiter) {
    waiter.leaves();
    RegionOperation operation = operations.remove(waiter);
    if (nameOf(operation) instanceof RequestId name) byName.remove(name, waiter);
    for (Bytes key : waiter.keys) {
      Line line = lines.get(key);
      // The same key may be named twice.
      if (line == null) continue;
      line.remove(waiter);
      if (!line.byKind.isEmpty()) continue;
      lines.remove(key);
      if (line.timer != null) line.timer.cancel();
    }
    if (isEmpty()) written.clear();
    return operation;
  }

  /** Null: it has none. */
  private static RequestId nameOf(RegionOperation operation) {
    return operation.context().request() instanceof RequestId request ? request.first() : null;
  }

  /**
   * The request is sent again, so no client listens to its waiter. The region remembers a request only for a while, and a
   * waiter that stayed longer would take an element that no client gets.
   */
  public void sentAgain(RequestId request) {
    if (!isEmpty() && byName.get(request.first()) instanceof Waiter waiter) sendBack(waiter);
  }

  /** It completes with the nothing that it has found. */
  @Override
  public void sendBack(Waiter waiter) {
    outcomes.completed(leave(waiter));
  }

  /** The same for all of whom this is true, in the order of their arrival. */
  public void sendBack(BiPredicate<Waiter, RegionOperation> these) {
    if (isEmpty()) return;
    List<Waiter> sorted = new ArrayList<>();
    operations.forEach((waiter, operation) -> {
      if (these.test(waiter, operation)) sorted.add(waiter);
    });
    sorted.sort(Waiter.ARRIVAL);
    sorted.forEach(this::sendBack);
  }
}
