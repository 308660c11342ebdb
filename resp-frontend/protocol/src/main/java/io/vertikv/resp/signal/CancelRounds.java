package io.vertikv.resp.signal;

import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Gathers CancelRequests into rounds. Anybody may send them without a login, and each round goes to all stores, so the rounds have a fixed
 * greatest size and rate. On the home loop.
 */
final class CancelRounds {
  static final long PAUSE_MILLIS = 50;
  static final int ROUND_KEYS_MAX = 2 * SqlProcesses.KEYS_MAX;
  static final int WAITING_MAX = 2_048;

  private record Batch(List<CancelKey> keys, long number, Runnable done) {}

  private final Loop loop;
  private final BiConsumer<List<CancelKey>, Runnable> send;
  /** Short batches come first and are dropped last, so that a few connections with long batches keep nobody out. */
  private final NavigableSet<Batch> waiting = new TreeSet<>(
      Comparator.<Batch>comparingInt(batch -> batch.keys.size()).thenComparingLong(Batch::number));
  private long batches;
  private boolean pauses;

  /** @param send takes the keys of a round, and runs the task when the stores have them */
  CancelRounds(Loop loop, BiConsumer<List<CancelKey>, Runnable> send) {
    this.loop = loop;
    this.send = send;
  }

  /** @param done runs when the keys were sent or dropped */
  void add(List<CancelKey> keys, Runnable done) {
    waiting.add(new Batch(keys, batches++, done));
    if (waiting.size() > WAITING_MAX) waiting.removeLast().done.run();
    if (!pauses) round();
  }

  private void round() {
    pauses = !waiting.isEmpty();
    if (!pauses) return;
    List<CancelKey> keys = new ArrayList<>();
    List<Runnable> done = new ArrayList<>();
    while (!waiting.isEmpty() && keys.size() + waiting.first().keys.size() <= ROUND_KEYS_MAX) {
      Batch batch = waiting.removeFirst();
      keys.addAll(batch.keys);
      done.add(batch.done);
    }
    loop.schedule(PAUSE_MILLIS, this::round);
    send.accept(keys, () -> done.forEach(Runnable::run));
  }
}
