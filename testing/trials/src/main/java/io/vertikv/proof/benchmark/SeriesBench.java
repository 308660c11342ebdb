package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.ParallelClients;
import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** The rows of {@code trial series-bench} that compare speeds. The two sides of a row take turns. */
final class SeriesBench {
  private static final RatioReport.Bounds BESIDE_REDIS = new RatioReport.Bounds(0.4, 1);
  /** A cost that grew with the series would give 0.1. */
  private static final RatioReport.Bounds BESIDE_A_TENTH = new RatioReport.Bounds(0.7, 0.9);
  private static final int SERIES = 10_000;
  private static final int CLIENTS = 50;
  private static final int PIPELINE = 16;
  private static final int SAMPLES = 1_000_000;
  private static final int BUCKETS = 1_000;
  private static final int SHORT_RANGE = 1_000;

  private interface Turn {
    Figure run(double seconds) throws InterruptedException;
  }

  private final Contender node;
  private final TimedTurns turns;
  private final RatioReport report;

  SeriesBench(Contender node, TimedTurns turns, RatioReport report) {
    this.node = node;
    this.turns = turns;
    this.report = report;
  }

  void compareAppends(Contender redis) throws InterruptedException {
    report.note("TS.ADD: " + CLIENTS + " clients, each with its share of 10,000 series that have two labels");
    judge("TS.ADD to 10,000 series, pipeline 16", BESIDE_REDIS, turns.warmUpSeconds(), appendsToMany(node),
        appendsToMany(redis));
  }

  void compareRanges(Contender redis) throws IOException, InterruptedException {
    report.note("Ranges: one client, the averages of " + RegularSeries.GAUGE.title());
    List<String> range = SearchWire.command("TS.RANGE ranged %d + ALIGN start AGGREGATION avg %d"
        .formatted(RegularSeries.timestamp(0), RegularSeries.INTERVAL_MILLIS * (SAMPLES / BUCKETS)));
    for (Contender server : List.of(node, redis)) RegularSeries.GAUGE.load(server, "ranged", SAMPLES);
    if (!node.ask(range.toArray(String[]::new)).equals(redis.ask(range.toArray(String[]::new))))
      throw new TrialFailed("the two servers have different averages");
    judge("a range of a million samples in 1,000 buckets", BESIDE_REDIS, turns.warmUpSeconds() / 3,
        ranges(node, _ -> range, BUCKETS), ranges(redis, _ -> range, BUCKETS));
  }

  void compareSizes() throws IOException, InterruptedException {
    Contender large = node.as("a million", node.port());
    Contender small = node.as("a tenth", node.port());
    RegularSeries.GAUGE.load(node, "large", SAMPLES);
    RegularSeries.GAUGE.load(node, "small", SAMPLES / 10);
    judge("ranges of 1,000 in a million samples", BESIDE_A_TENTH, turns.warmUpSeconds() / 3,
        shortRanges(large, "large", SAMPLES), shortRanges(small, "small", SAMPLES / 10));
    // Without a pipeline, so that the turns leave the two series about ten times apart.
    judge("appends to a million samples", BESIDE_A_TENTH, turns.seconds(), appendsToOne(large, "large"),
        appendsToOne(small, "small"));
  }

  private void judge(String title, RatioReport.Bounds bounds, double warmUpSeconds, Turn ours, Turn baseline)
      throws InterruptedException {
    ours.run(warmUpSeconds);
    baseline.run(turns.seconds());
    List<Figure> ourTurns = new ArrayList<>();
    List<Figure> baselineTurns = new ArrayList<>();
    for (int round = 0; round < turns.rounds(); round++) {
      ourTurns.add(afterRest(title, ours));
      baselineTurns.add(afterRest(title, baseline));
    }
    report.judge(title, bounds, TimedTurns.median(ourTurns), TimedTurns.median(baselineTurns));
  }

  private Figure afterRest(String title, Turn turn) throws InterruptedException {
    TimedTurns.awaitIdle(node);
    Figure figure = turn.run(turns.seconds());
    report.progress(title, figure);
    return figure;
  }

  /** Each series has one writer, so no sample is late. */
  private static Turn appendsToMany(Contender server) throws InterruptedException {
    ParallelClients clients = new ParallelClients(server.port(), server.login(), CLIENTS);
    clients.send(0, SERIES,
        n -> List.of("TS.CREATE", "sensor:" + n, "LABELS", "sensor", "" + n, "room", "" + n % 100));
    int[] sent = new int[CLIENTS];
    int share = SERIES / CLIENTS;
    return seconds -> {
      AtomicInteger numbers = new AtomicInteger();
      long cpuNanos = server.cpuNanos();
      long beganNanos = System.nanoTime();
      long requests = clients.run(wire -> {
        int client = numbers.getAndIncrement();
        int before = sent[client];
        while (System.nanoTime() - beganNanos < SustainedTurns.nanos(seconds)) {
          for (int n = sent[client]; n < sent[client] + PIPELINE; n++)
            wire.write(append("sensor:" + (client * share + n % share), n / share));
          expectTimestamps(wire, PIPELINE);
          sent[client] += PIPELINE;
        }
        return sent[client] - before;
      });
      return TimedTurns.figure(server, requests, System.nanoTime() - beganNanos, server.cpuNanos() - cpuNanos);
    };
  }

  private static Turn appendsToOne(Contender server, String key) {
    AtomicInteger next = new AtomicInteger(SAMPLES);
    return seconds -> TimedTurns.rate(server, 1, seconds, (wire, _) -> {
      wire.write(append(key, next.getAndIncrement()));
      expectTimestamps(wire, 1);
    });
  }

  private static List<String> append(String key, int sample) {
    return List.of("TS.ADD", key, Long.toString(RegularSeries.timestamp(sample)), Integer.toString(sample * 7 % 100));
  }

  private static void expectTimestamps(RespWire wire, int replies) throws IOException {
    wire.flush();
    for (int i = 0; i < replies; i++)
      if (wire.read() instanceof WireReply.Failure(String message)) throw new TrialFailed("TS.ADD: " + message);
  }

  /** At places all over the series. */
  private static Turn shortRanges(Contender server, String key, int samples) {
    return ranges(server, number -> {
      long first = number * 7_919L % (samples - SHORT_RANGE);
      return List.of("TS.RANGE", key, "" + RegularSeries.timestamp(first),
          "" + RegularSeries.timestamp(first + SHORT_RANGE - 1));
    }, SHORT_RANGE);
  }

  private static Turn ranges(Contender server, IntFunction<List<String>> range, int expected) {
    return seconds -> TimedTurns.rate(server, 1, seconds, (wire, number) -> {
      int found = WireReply.items(SearchWire.ask(wire, range.apply(number))).size();
      if (found != expected) throw new TrialFailed(server.name() + " gives " + found + " samples, not " + expected);
    });
  }
}
