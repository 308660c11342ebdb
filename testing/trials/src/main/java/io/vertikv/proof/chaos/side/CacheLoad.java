package io.vertikv.proof.chaos.side;

import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.load.RespSession;
import io.vertikv.proof.chaos.load.SuccessCounts;
import io.vertikv.proof.check.tally.HiddenWrites;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.proof.workload.RequestOutcome;
import io.vertikv.resp.tracking.ClusterTracking;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Clients that cache what they read, with CLIENT TRACKING, and others that count up what they may have cached, at any nodes. A write that was acknowledged may
 * be hidden for as long as {@link ClusterTracking} promises, while the reader's node does not stand still. There are so many keys that each is seldom written:
 * the next count would tell what got lost of the last one.
 */
public final class CacheLoad implements SideLoad {
  static final String PREFIX = "cached:";
  private static final int READERS = TrackedConnection.Way.values().length;
  /** In a partition most of them soon wait for a leader. */
  private static final int WRITERS = 6;
  private static final int KEYS_OF_READER = 100;
  private static final int REST_MILLIS_MAX = 500;
  private static final int ANSWER_MILLIS = 15_000;
  private static final int PROBLEMS_MAX = 20;
  private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Endpoints endpoints;
  private final HiddenWrites writes = new HiddenWrites(
      TimeUnit.MILLISECONDS.toNanos(ClusterTracking.HIDDEN_MILLIS_MAX));
  private final SuccessCounts written = new SuccessCounts(WRITERS, writer -> "writer " + writer);
  private final long[] told = new long[READERS];
  private final Queue<String> problems = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean over;

  private CacheLoad(Endpoints endpoints) { this.endpoints = endpoints; }

  static CacheLoad start(Endpoints endpoints, LoadPlan plan) {
    CacheLoad load = new CacheLoad(endpoints);
    SplittableRandom seeds = new SplittableRandom(plan.seed());
    for (int i = 0; i < READERS; i++) load.begin("cache " + i, new CacheReader(load, i, seeds.split()));
    for (int i = 0; i < WRITERS; i++) {
      RoamingSession session = new RoamingSession(endpoints, RespSession.within(ANSWER_MILLIS, Credentials.APP), i + 1);
      SplittableRandom random = seeds.split();
      int writer = i;
      load.begin("cached writer " + i, () -> load.write(writer, session, random));
    }
    return load;
  }

  private void begin(String name, Runnable client) {
    threads.add(Thread.ofPlatform().daemon().name(name)
        .uncaughtExceptionHandler((thread, defect) -> problem(name + ": " + defect)).start(client));
  }

  static String key(int reader, RandomGenerator random) {
    return PREFIX + reader + ":" + random.nextInt(KEYS_OF_READER);
  }

  private void write(int writer, RoamingSession session, RandomGenerator random) {
    try (session) {
      while (!over) {
        if (session.connected()) count(writer, session, key(random.nextInt(READERS), random));
        Thread.sleep(random.nextInt(REST_MILLIS_MAX));
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void count(int writer, RoamingSession session, String key) {
    try {
      WireReply reply = session.ask(List.of("INCR", key));
      if (reply instanceof WireReply.Number(long count)) {
        writes.acknowledged(key, count, System.nanoTime());
        written.count(writer);
      } else if (!(reply instanceof WireReply.Failure(String why))
          || RequestOutcome.ofError(why) instanceof RequestOutcome.Strange) {
        problem("INCR " + key + " was answered " + reply);
      }
    } catch (IOException unknown) {
      // Whether it was counted does not matter: only what is acknowledged must be seen.
    }
  }

  Endpoints endpoints() { return endpoints; }

  HiddenWrites writes() { return writes; }

  boolean over() { return over; }

  /** A client had to forget something. */
  synchronized void told(TrackedConnection.Way way) {
    told[way.ordinal()]++;
    notifyAll();
  }

  synchronized void awaitTold(TrackedConnection.Way way, int times) throws InterruptedException {
    while (told[way.ordinal()] < times) wait();
  }

  private synchronized long told() { return LongStream.of(told).sum(); }

  void problem(String what) {
    if (problems.size() < PROBLEMS_MAX) problems.add("caches: " + what);
  }

  @Override
  public synchronized Map<String, Long> successes() {
    Map<String, Long> all = written.byName();
    for (TrackedConnection.Way way : TrackedConnection.Way.values()) all.put("reader by " + way, told[way.ordinal()]);
    return all;
  }

  @Override
  public List<String> problems() { return new ArrayList<>(problems); }

  @Override
  public String finish() throws InterruptedException {
    over = true;
    for (Thread each : threads) each.join();
    if (told() == 0) problem("nobody was ever told of a change");
    return "caches: %,d writes, clients were told %,d times; a write was hidden for %.2f s at most"
        .formatted(written.sum(), told(), writes.longestNanos() / NANOS);
  }

  @Override
  public void abandon() {
    over = true;
    threads.forEach(Thread::interrupt);
  }
}
