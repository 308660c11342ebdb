package io.vertikv.store.group;

import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the end of a leader's log for one {@linkplain ProvisionalEntries provisional entry}, from before its proposal until its verdict. All other
 * proposals are refused meanwhile. On the group's loop.
 */
final class LogReservation {
  /** Reservations may follow each other without a gap. After a refusal there is none for this time, in which the proposer tries again. */
  static final long PAUSE_NANOS = 3_000_000_000L;

  private final Loop loop;
  private final List<Runnable> waiting = new ArrayList<>(0);
  private boolean reserved;
  private long pauseEndNanos;

  LogReservation(Loop loop) {
    this.loop = loop;
    pauseEndNanos = loop.nanoTime();
  }

  /** False: the log is reserved already, or another proposal should have its turn. */
  boolean reserve() {
    if (reserved || !waiting.isEmpty() || loop.nanoTime() - pauseEndNanos < 0) return false;
    reserved = true;
    return true;
  }

  /** True if a proposal of anyone but the holder must be refused now. */
  boolean refuses() {
    if (reserved) pauseEndNanos = loop.nanoTime() + PAUSE_NANOS;
    return reserved;
  }

  /** Runs the task at once, or between this reservation and the next one. */
  void whenFree(Runnable task) {
    if (reserved) waiting.add(task);
    else task.run();
  }

  void release() {
    if (reserved && !waiting.isEmpty()) loop.execute(this::runWaiting);
    reserved = false;
  }

  private void runWaiting() {
    List<Runnable> due = List.copyOf(waiting);
    waiting.clear();
    due.forEach(Runnable::run);
  }
}
