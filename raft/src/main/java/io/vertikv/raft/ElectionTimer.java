package io.vertikv.raft;

import java.util.random.RandomGenerator;

/** How long this replica waits for a leader: one to two election timeouts, drawn anew each time (paper §5.2). */
final class ElectionTimer {
  private final long minNanos;
  private final RandomGenerator random;
  private long elapsed;
  private long deadline;
  private ElectionTurn turn = ElectionTurn.ANY;

  ElectionTimer(long minNanos, RandomGenerator random) {
    this.minNanos = minNanos;
    this.random = random;
    reset();
  }

  void reset() {
    elapsed = 0;
    deadline = minNanos + (turn == ElectionTurn.ANY ? random.nextLong(minNanos) : delay(turn == ElectionTurn.FIRST));
  }

  ElectionTurn turn() { return turn; }

  /** Counts from the next deadline on. */
  void turn(ElectionTurn next) { turn = next; }

  void advance(long patienceNanos) { elapsed += patienceNanos; }

  /** After the given time, and at most half a timeout later: who hurry for the same reason must not do so at once. */
  void hurry(long leastNanos) {
    long soon = leastNanos + random.nextLong(minNanos / 2);
    deadline = Math.min(deadline, elapsed + soon);
  }

  /**
   * Of several who miss the same leader one comes first, and the others give it time: of thousands of groups that lose their leaders
   * at one moment few would else be spared a second election.
   */
  void succeed(long leastNanos, boolean first) {
    deadline = elapsed + leastNanos + delay(first);
  }

  private long delay(boolean first) {
    return first ? random.nextLong(minNanos / 4) : minNanos / 2 + random.nextLong(minNanos / 2);
  }

  /** Beyond the longest timeout that another replica may have drawn. */
  void letOthersGoFirst() {
    deadline += 2 * minNanos;
  }

  void expire() { elapsed = deadline; }

  boolean isExpired() { return elapsed >= deadline; }

  long overdueNanos() { return elapsed - deadline; }
}
