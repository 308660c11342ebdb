package io.vertikv.resp.server;

import io.vertikv.store.loop.Loop;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Bounds the rounds of {@link Housekeeping} that are under way on one loop. When keys expire in thousands of regions at once, their rounds
 * would else queue millions of reads before those of clients, and hold all of these keys in memory. Regions take turns in the order in
 * which they ask. The bound rises with the number of those that wait. Used only on that loop.
 */
public final class SweepTurns {
  /** One round can read while another one commits. */
  static final int ROUNDS_MIN = 2;
  static final int ROUNDS_MAX = 8;
  private static final int WAITING_PER_ROUND = 16;
  /** A round counts as so many parts, or as fewer once it has found less than it may. */
  private static final int PARTS = 1000;
  /** A turn counts for so long at most, so that a region without a majority does not hold up the others. */
  static final long TURN_MILLIS_MAX = 5_000;

  private final Loop loop;
  private final Queue<Consumer<Turn>> waiting = new ArrayDeque<>();
  /** The oldest first. */
  private final SequencedSet<Turn> running = new LinkedHashSet<>();
  private int parts;
  private boolean watching;

  /** The leave to run one round. */
  final class Turn {
    private final long beganNanos = loop.nanoTime();
    private int share = PARTS;

    /** The round has found so many things of the most that it may find. */
    void found(int count, int most) {
      if (!running.contains(this)) return;
      int needed = (int) ((long) PARTS * Math.min(count, most) / most);
      parts -= share - needed;
      share = needed;
      admit();
    }

    /** May be called more than once. */
    void end() {
      if (!running.remove(this)) return;
      parts -= share;
      admit();
    }
  }

  public SweepTurns(Loop loop) { this.loop = loop; }

  /** Runs the round at once, or later in a task of its own. The round must end its turn. */
  void take(Consumer<Turn> round) {
    if (waiting.isEmpty() && hasRoom()) {
      round.accept(begin());
    } else {
      waiting.add(round);
      admit();
    }
  }

  private boolean hasRoom() {
    return parts + PARTS <= PARTS * Math.min(ROUNDS_MAX, ROUNDS_MIN + waiting.size() / WAITING_PER_ROUND);
  }

  private Turn begin() {
    Turn turn = new Turn();
    running.add(turn);
    parts += PARTS;
    return turn;
  }

  private void admit() {
    while (!waiting.isEmpty() && hasRoom()) {
      Consumer<Turn> round = waiting.remove();
      Turn turn = begin();
      loop.executeAfterIo(() -> round.accept(turn));
    }
    if (waiting.isEmpty() || watching) return;
    watching = true;
    loop.schedule(Math.max(1, TURN_MILLIS_MAX - ageMillis(running.getFirst())), this::endOldTurns);
  }

  private void endOldTurns() {
    watching = false;
    while (!running.isEmpty() && ageMillis(running.getFirst()) >= TURN_MILLIS_MAX) parts -= running.removeFirst().share;
    admit();
  }

  private long ageMillis(Turn turn) { return TimeUnit.NANOSECONDS.toMillis(loop.nanoTime() - turn.beganNanos); }
}
