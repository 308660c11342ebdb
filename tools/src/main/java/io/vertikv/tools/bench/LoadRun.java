package io.vertikv.tools.bench;

import io.netty.channel.EventLoop;
import io.vertikv.tools.bench.keys.KeyGenerator;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * One test from connecting to figures. The calling thread only samples: replies and the CPU time of both processes are
 * read at the beginning and the end of the measured time and subtracted, so what counts is between two instants,
 * whenever single requests began.
 */
final class LoadRun {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long READY_NANOS = TimeUnit.SECONDS.toNanos(60);
  /** A server that answers nothing for this long is given up. */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long OWN_PROCESS = 0;

  private final Target target;
  private final BenchPlan plan;
  private final BenchProtocol speech;
  private final List<Long> serverPids;
  private final ProgressLine progress;
  private final RunEvents events;
  private final List<BenchClient> clients = new ArrayList<>();
  private final Map<EventLoop, LoopCounts> tallies = new IdentityHashMap<>();

  private LoadRun(Target target, BenchPlan plan, BenchProtocol speech, List<Long> serverPids, ProgressLine progress) {
    this.target = target;
    this.plan = plan;
    this.speech = speech;
    this.serverPids = serverPids;
    this.progress = progress;
    this.events = new RunEvents(plan.clients());
  }

  /** {@code serverPids} empty: not known. Throws {@link BenchFailed}. */
  static BenchResult run(Target target, BenchPlan plan, BenchProtocol speech, List<Long> serverPids,
      ProgressLine progress)
      throws InterruptedException {
    LoadRun run = new LoadRun(target, plan, speech, serverPids, progress);
    try (Loops loops = new Loops(plan.threads())) {
      run.connect(loops);
      return run.measure();
    }
  }

  private void connect(Loops loops) throws InterruptedException {
    List<SplittableRandom> chances = KeyGenerator.chances(plan.seed(), plan.clients());
    for (int lane = 0; lane < plan.clients(); lane++) {
      SplittableRandom random = chances.get(lane);
      KeyGenerator keys = KeyGenerator.of(plan.distribution(), plan.space(), random, lane, plan.clients());
      clients.add(plan.open()
          ? new OpenLoop(events, plan.ratePerSecond(), lane, plan.clients())
          : new ClosedLoop(events, plan.pipeline(), plan.requestsOf(lane)));
      speech.connect(loops, target, clients.getLast(), keys, random, plan.open() ? 1 : plan.pipeline());
    }
    if (!events.awaitReady(READY_NANOS)) throw new BenchFailed("the server accepts connections but does not answer");
  }

  private BenchResult measure() throws InterruptedException {
    RunWindow window = RunWindow.of(plan, System.nanoTime());
    for (BenchClient client : clients)
      tallies.computeIfAbsent(client.loop(), loop -> new LoopCounts(window.fromNanos(), window.toNanos()));
    Sample atStart = plan.warmUpNanos() == 0 ? sample() : null;
    for (BenchClient client : clients) {
      LoopCounts tally = tallies.get(client.loop());
      client.loop().execute(() -> client.start(tally, window));
    }
    if (plan.open()) pumpAll();
    boolean over = follow(window.fromNanos());
    Sample from = atStart == null ? sample() : atStart;
    if (!over) over = follow(window.toNanos());
    Sample to = sample();
    if (!over && !follow(System.nanoTime() + SILENCE_NANOS))
      throw new BenchFailed("replies are missing " + TimeUnit.NANOSECONDS.toSeconds(SILENCE_NANOS)
          + " seconds after the last request");
    return result(from, to);
  }

  private void pumpAll() {
    Map<EventLoop, List<OpenLoop>> byLoop = new IdentityHashMap<>();
    for (BenchClient client : clients)
      byLoop.computeIfAbsent(client.loop(), loop -> new ArrayList<>()).add((OpenLoop) client);
    byLoop.forEach((loop, ofLoop) -> loop.scheduleWithFixedDelay(() -> {
      for (OpenLoop connection : ofLoop) connection.pump(System.nanoTime());
    }, 0, OpenLoop.TICK_NANOS, TimeUnit.NANOSECONDS).addListener(over -> {
      if (!over.isCancelled()) events.failed(new BenchFailed("requests could not be sent", over.cause()));
    }));
  }

  /** Shows progress until then; true when the test ended before. */
  private boolean follow(long untilNanos) throws InterruptedException {
    long silentSince = System.nanoTime();
    Sample last = sample();
    while (true) {
      long now = System.nanoTime();
      if (events.awaitEnded(Math.min(SECOND_NANOS, untilNanos - now))) return true;
      if (untilNanos - System.nanoTime() <= 0) return false;
      Sample next = sample();
      progress.show(speech.name(), next.replies(), next.errors(),
          (next.replies() - last.replies()) * 1e9 / (next.nanos() - last.nanos()));
      if (next.replies() > last.replies()) silentSince = next.nanos();
      if (next.nanos() - silentSince > SILENCE_NANOS)
        throw new BenchFailed("the server has not answered for " + TimeUnit.NANOSECONDS.toSeconds(SILENCE_NANOS)
            + " seconds");
      last = next;
    }
  }

  private record Sample(long nanos, long replies, long errors, ProcessUsage server, ProcessUsage client) {}

  private Sample sample() {
    long replies = tallies.values().stream().mapToLong(LoopCounts::replies).sum();
    long errors = tallies.values().stream().mapToLong(LoopCounts::errors).sum();
    return new Sample(System.nanoTime(), replies, errors, ProcessUsage.of(serverPids), ProcessUsage.of(OWN_PROCESS));
  }

  private BenchResult result(Sample from, Sample to) {
    Histogram latencies = LoopCounts.newHistogram();
    tallies.values().forEach(tally -> latencies.add(tally.latencies()));
    progress.clear();
    return new BenchResult(speech.name(), plan, to.replies() - from.replies(), to.errors() - from.errors(),
        events.firstError(), (to.nanos() - from.nanos()) / 1e9, latencies,
        to.server().cpuNanos() - from.server().cpuNanos(), to.client().cpuNanos() - from.client().cpuNanos(),
        to.server().residentBytes());
  }
}
