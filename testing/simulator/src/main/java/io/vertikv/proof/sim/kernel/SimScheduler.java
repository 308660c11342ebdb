package io.vertikv.proof.sim.kernel;

import io.vertikv.store.loop.Loop;
import java.util.PriorityQueue;
import java.util.random.RandomGenerator;

/** Virtual time: events in the order of their time, those of one instant in an order that the seed decides. */
public final class SimScheduler {
  public static final long MICRO = 1_000;
  public static final long MILLI = 1_000_000;

  private record Event(long atNanos, long tie, boolean acts, Runnable task) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return atNanos == other.atNanos ? Long.compare(tie, other.tie) : Long.compare(atNanos, other.atNanos);
    }
  }

  /** Events that are due within this time have a queue of their own, which distant deadlines and timers do not deepen. */
  private static final long SOON_NANOS = 10 * MILLI;

  private final PriorityQueue<Event> soon = new PriorityQueue<>();
  private final PriorityQueue<Event> later = new PriorityQueue<>();
  private final RandomGenerator ties;
  private long nowNanos;
  private Loop running;
  private Loop lastTurn;
  private long steps;

  public SimScheduler(RandomGenerator ties) { this.ties = ties; }

  public long nowNanos() { return nowNanos; }

  public long steps() { return steps; }

  public void after(long nanos, Runnable task) { add(nanos, true, task); }

  /** The same for a task that changes no replica, since it only queues work for a loop or reaches a client: invariants need no look after it. */
  public void handOverAfter(long nanos, Runnable task) {
    add(nanos, false, task);
  }

  private void add(long nanos, boolean acts, Runnable task) {
    (nanos < SOON_NANOS ? soon : later).add(new Event(nowNanos + Math.max(0, nanos), ties.nextLong(), acts, task));
  }

  /** Runs the next event; time jumps to it. False: it has changed no replica. */
  public boolean step() {
    boolean soonIsFirst = later.isEmpty() || (!soon.isEmpty() && soon.peek().compareTo(later.peek()) < 0);
    Event event = (soonIsFirst ? soon : later).remove();
    nowNanos = event.atNanos;
    steps++;
    lastTurn = null;
    event.task.run();
    return event.acts;
  }

  /** The loop whose turn runs at the moment; null between turns, where checks, faults and workers run. */
  public Loop running() {
    return running;
  }

  /** The loop whose turn the last event was; null if it was another event. */
  public Loop lastTurn() {
    return lastTurn;
  }

  public void runAs(Loop loop, Runnable turn) {
    running = loop;
    lastTurn = loop;
    try {
      turn.run();
    } finally {
      running = null;
    }
  }
}
