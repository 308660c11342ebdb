package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkLoad.Speed;
import io.vertikv.proof.run.Median;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Measures one case: warms the contenders up, lets them take turns, and returns the median of each. */
final class BenchmarkTurns {
  record Side(Contender contender, BenchmarkLoad load) {}

  record Turn(Speed speed, double cpuMicros) {}

  @FunctionalInterface
  private interface Sender {
    Speed send() throws IOException, InterruptedException;
  }

  /** @param requests how many the sender sends */
  private record Runner(Side side, double requests, Sender sender) {}

  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MICRO = 1e3;
  private static final int IDLE_SECONDS_MAX = 5;
  /** A run has at least so many requests for each that is under way. */
  static final int WINDOWS_MIN = 4;

  private final BenchmarkSettings settings;
  private final Optional<Path> redisBenchmark;
  private final JsonArray log = new JsonArray();

  BenchmarkTurns(BenchmarkSettings settings, Optional<Path> redisBenchmark) {
    this.settings = settings;
    this.redisBenchmark = redisBenchmark;
  }

  /** Every turn so far. */
  JsonArray log() { return log; }

  /** @param round from 0 */
  void log(String title, Contender contender, int round, Turn turn) {
    log.add(new JsonObject().put("case", title).put("side", contender.name()).put("round", round + 1)
        .put("perSecond", turn.speed().perSecond()).put("serverCpuMicros", turn.cpuMicros())
        .put("p99Millis", turn.speed().p99Millis()).put("errors", 0));
  }

  Speed send(Side side, long requests) throws IOException, InterruptedException {
    return side.load().send(side.contender(), requests, redisBenchmark);
  }

  /** Sends the loads in turn, each for about a turn's time. */
  void warmUp(Contender contender, List<BenchmarkLoad> loads, double seconds) throws IOException, InterruptedException {
    long[] requests = new long[loads.size()];
    double left = seconds;
    for (int i = 0; left > 0; i = (i + 1) % loads.size()) {
      requests[i] = Math.max(requests[i], (long) WINDOWS_MIN * loads.get(i).window());
      double took = time(new Side(contender, loads.get(i)), requests[i]);
      requests[i] = (long) (requests[i] * settings.turnSeconds() / took);
      left -= took;
    }
  }

  /** Requests per second. All sides get the same number of requests, in the warm-up too, so that they hold the same amount of data. */
  List<Figure> throughput(String title, List<Side> sides) throws IOException, InterruptedException {
    Side first = sides.getFirst();
    long windows = (long) WINDOWS_MIN * first.load().window();
    long warmUpRequests = 0;
    double secondsPerRequest = 0;
    double secondsLeft = settings.warmUpSeconds();
    do {
      long requests = secondsPerRequest == 0
          ? windows
          : Math.max(windows, (long) (Math.min(1, secondsLeft) / secondsPerRequest));
      double seconds = time(first, requests);
      warmUpRequests += requests;
      secondsPerRequest = seconds / requests;
      secondsLeft -= seconds;
    } while (secondsLeft > 0);
    cleanUp(first);
    for (Side side : sides.subList(1, sides.size())) {
      secondsPerRequest += time(side, warmUpRequests) / warmUpRequests;
      cleanUp(side);
    }
    long requests = Math.max(windows, (long) (settings.turnSeconds() * sides.size() / secondsPerRequest));
    return alternate(title, Speed::perSecond, sides.stream()
        .map(side -> new Runner(side, requests, () -> send(side, requests)))
        .toList());
  }

  /** The 99th percentile in milliseconds, with each side at a fixed rate of half its own peak. */
  List<Figure> latency(String title, List<Side> sides) throws IOException, InterruptedException {
    double warmUpSeconds = settings.turnSeconds() / 4;
    // A percentile needs longer turns than a mean, to include the pauses of a garbage collector.
    double seconds = 2 * settings.turnSeconds();
    List<Runner> runners = new ArrayList<>();
    for (Side side : sides) {
      double peak = side.load().run(side.contender(), "--warm-up=" + settings.turnSeconds(),
          "--seconds=" + settings.turnSeconds()).perSecond();
      long rate = (long) Math.ceil(peak / 2);
      cleanUp(side);
      runners.add(new Runner(side, rate * (warmUpSeconds + seconds),
          () -> side.load().run(side.contender(), "--rate=" + rate, "--warm-up=" + warmUpSeconds,
              "--seconds=" + seconds)));
    }
    return alternate(title, Speed::p99Millis, runners);
  }

  private double time(Side side, long requests) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    send(side, requests);
    return (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
  }

  private List<Figure> alternate(String title, ToDoubleFunction<Speed> value, List<Runner> runners)
      throws IOException, InterruptedException {
    List<List<Turn>> turns = runners.stream().<List<Turn>>map(_ -> new ArrayList<>()).toList();
    for (int round = 0; round < settings.rounds(); round++) {
      for (int i = 0; i < runners.size(); i++) {
        int next = (round + i) % runners.size(); // each round starts with another side
        Turn turn = take(runners.get(next));
        turns.get(next).add(turn);
        log(title, runners.get(next).side().contender(), round, turn);
      }
    }
    List<Figure> figures = new ArrayList<>();
    for (List<Turn> own : turns)
      figures.add(new Figure(runners.get(figures.size()).side().contender().name(),
          Median.of(own.stream().map(Turn::speed).mapToDouble(value)),
          Median.of(own.stream().mapToDouble(Turn::cpuMicros))));
    return figures;
  }

  /** The CPU time includes the background work that the turn leaves behind. */
  private static Turn take(Runner runner) throws IOException, InterruptedException {
    Contender contender = runner.side().contender();
    long cpuNanos = contender.cpuNanos();
    Speed speed = runner.sender().send();
    contender.awaitIdle(IDLE_SECONDS_MAX);
    Turn turn = new Turn(speed, (contender.cpuNanos() - cpuNanos) / NANOS_PER_MICRO / runner.requests());
    if (runner.side().load().growingKey().isPresent()) cleanUp(runner.side());
    return turn;
  }

  private static void cleanUp(Side side) throws IOException, InterruptedException {
    if (side.load().growingKey().isPresent()) side.contender().ask("UNLINK", side.load().growingKey().get());
    side.contender().awaitIdle(IDLE_SECONDS_MAX);
  }
}
