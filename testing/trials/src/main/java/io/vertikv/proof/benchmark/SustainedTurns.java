package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkLoad.Speed;
import io.vertikv.proof.benchmark.BenchmarkTurns.Side;
import io.vertikv.proof.benchmark.BenchmarkTurns.Turn;
import io.vertikv.proof.run.Median;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The turns of one contender, without pauses between them, so that its compactions run while it is measured. All methods block. */
final class SustainedTurns {
  record Sent(long requests, double seconds, Turn turn) {}

  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MICRO = 1e3;

  private final BenchmarkSettings settings;
  private final BenchmarkTurns turns;
  private final Contender contender;
  /** redis-benchmark takes a number of requests and not a time, so each load's last rate sets the size of its next turn. */
  private final Map<BenchmarkLoad, Double> lastPerSecond = new IdentityHashMap<>();

  SustainedTurns(BenchmarkSettings settings, BenchmarkTurns turns, Contender contender) {
    this.settings = settings;
    this.turns = turns;
    this.contender = contender;
  }

  static long nanos(double seconds) { return (long) (seconds * NANOS_PER_SECOND); }

  static double secondsSince(long startNanos) { return (System.nanoTime() - startNanos) / NANOS_PER_SECOND; }

  /**
   * Sends at least one turn, and returns the mean rate. The loads alternate, because Java's compiler discards code when a load takes a
   * new path through it.
   */
  Figure sendUntil(long endNanos, List<BenchmarkLoad> loads) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    long cpuNanos = contender.cpuNanos();
    long requests = 0;
    for (int i = 0; requests == 0 || secondsSince(endNanos) < 0; i++)
      requests += send(loads.get(i % loads.size()), Math.min(settings.turnSeconds(), -secondsSince(endNanos))).requests;
    return new Figure(contender.name(), requests / secondsSince(startNanos), cpuMicrosSince(cpuNanos) / requests);
  }

  /** The median of requests per second. */
  Figure throughput(String title, BenchmarkLoad load) throws IOException, InterruptedException {
    List<Turn> taken = new ArrayList<>();
    while (taken.size() < settings.rounds()) {
      Sent sent = send(load, settings.turnSeconds());
      // A short turn only finds the rate. The next one has at least twice as many requests.
      if (sent.seconds >= settings.turnSeconds() / 2) taken.add(sent.turn);
    }
    return median(title, taken, Speed::perSecond);
  }

  /** The median of the 99th percentile in milliseconds, at a fixed rate of half the peak that the same load generator finds. */
  Figure latency(String title, BenchmarkLoad load) {
    double warmUpSeconds = settings.turnSeconds() / 6;
    // A percentile needs longer turns than a mean, to include the pauses of a garbage collector.
    double seconds = 1.5 * settings.turnSeconds();
    double peak = load.run(contender, "--warm-up=" + settings.turnSeconds() / 2, "--seconds=" + settings.turnSeconds())
        .perSecond();
    long rate = Math.max(1, (long) (peak / 2));
    List<Turn> taken = new ArrayList<>();
    while (taken.size() < settings.rounds()) {
      long cpuNanos = contender.cpuNanos();
      Speed speed = load.run(contender, "--rate=" + rate, "--warm-up=" + warmUpSeconds, "--seconds=" + seconds);
      taken.add(new Turn(speed, cpuMicrosSince(cpuNanos) / (rate * (warmUpSeconds + seconds))));
    }
    return median(title, taken, Speed::p99Millis);
  }

  /** One run of about this length, if the load is as fast as in its last run. */
  Sent send(BenchmarkLoad load, double wantedSeconds) throws IOException, InterruptedException {
    long requests = Math.max((long) BenchmarkTurns.WINDOWS_MIN * load.window(),
        (long) (lastPerSecond.getOrDefault(load, 0.0) * wantedSeconds));
    long cpuNanos = contender.cpuNanos();
    long startNanos = System.nanoTime();
    Speed speed = turns.send(new Side(contender, load), requests);
    double seconds = secondsSince(startNanos);
    lastPerSecond.put(load, requests / seconds);
    return new Sent(requests, seconds, new Turn(speed, cpuMicrosSince(cpuNanos) / requests));
  }

  private double cpuMicrosSince(long cpuNanos) { return (contender.cpuNanos() - cpuNanos) / NANOS_PER_MICRO; }

  private Figure median(String title, List<Turn> taken, ToDoubleFunction<Speed> value) {
    for (int round = 0; round < taken.size(); round++) turns.log(title, contender, round, taken.get(round));
    return new Figure(contender.name(), Median.of(taken.stream().map(Turn::speed).mapToDouble(value)),
        Median.of(taken.stream().mapToDouble(Turn::cpuMicros)));
  }
}
