package io.vertikv.proof.volume;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;

/** Sets small keys at a fixed rate. A SET's time counts from when it was due, so a pause counts for each SET that it has delayed. */
public final class SteadySets implements AutoCloseable {
  public static final int PER_SECOND = 100;
  /** A connection falls behind for good if its SETs take longer than its period. */
  private static final int CONNECTIONS = 32;
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(CONNECTIONS) / PER_SECOND;
  private static final SeededKeys KEYS = new SeededKeys(1, "steady:", false);
  private static final int KEY_COUNT = 10_000;
  private static final int SLOW_SECONDS_MAX = 30;

  /** Guarded by this object's lock. */
  private final List<Long> tookNanos = new ArrayList<>();
  /** By the second of the wall clock, as in the nodes' logs, in which a SET was due: the longest time. Guarded by this object's lock. */
  private final SortedMap<Long, Long> longestNanos = new TreeMap<>();
  private final AtomicReference<Exception> failure = new AtomicReference<>();
  private volatile boolean stopped;

  private SteadySets() {}

  public static SteadySets start(List<Integer> ports, Credentials login) {
    SteadySets sets = new SteadySets();
    for (int i = 0; i < CONNECTIONS; i++) {
      int connection = i;
      Thread.ofPlatform().daemon().name("steady client " + i)
          .start(() -> sets.work(connection, ports.get(connection % ports.size()), login));
    }
    return sets;
  }

  private void work(int connection, int port, Credentials login) {
    try (KeyPipeline pipeline = KeyPipeline.connect(port, login, KeyPipeline.Verb.SET, KEYS, 1)) {
      long dueNanos = System.nanoTime() + PERIOD_NANOS * connection / CONNECTIONS;
      for (long key = connection; !stopped; key += CONNECTIONS, dueNanos += PERIOD_NANOS) {
        while (System.nanoTime() - dueNanos < 0) LockSupport.parkNanos(dueNanos - System.nanoTime());
        while (!stopped && pipeline.exchange(LongUnaryOperator.identity(), key % KEY_COUNT, 1).isPresent())
          LockSupport.parkNanos(PERIOD_NANOS);
        record(System.nanoTime() - dueNanos);
      }
    } catch (IOException | RuntimeException failed) {
      failure.compareAndSet(null, failed);
    }
  }

  private synchronized void record(long nanos) {
    tookNanos.add(nanos);
    longestNanos.merge(Instant.now().minusNanos(nanos).getEpochSecond(), nanos, Math::max);
  }

  /** For finding the cause in the nodes' logs: the first seconds since the last {@link #restart} with a SET that took longer. */
  synchronized String secondsSlowerThan(double millis) {
    return longestNanos.entrySet().stream().filter(second -> second.getValue() > millis * 1e6).limit(SLOW_SECONDS_MAX)
        .map(second -> LocalTime.ofInstant(Instant.ofEpochSecond(second.getKey()), ZoneOffset.UTC) + " ("
            + second.getValue() / 1_000_000 + " ms)")
        .collect(Collectors.joining(", "));
  }

  /** Forgets the SETs so far. */
  public synchronized void restart() {
    tookNanos.clear();
    longestNanos.clear();
  }

  /** Of the SETs since the last call or {@link #restart}. */
  public synchronized double takeP99Millis() {
    if (failure.get() instanceof Exception failed) throw new TrialFailed("a steady client has failed", failed);
    if (tookNanos.isEmpty()) throw new TrialFailed("no SET was answered");
    tookNanos.sort(null);
    double millis = tookNanos.get(tookNanos.size() * 99 / 100) / 1e6;
    tookNanos.clear();
    return millis;
  }

  @Override
  public void close() { stopped = true; }
}
