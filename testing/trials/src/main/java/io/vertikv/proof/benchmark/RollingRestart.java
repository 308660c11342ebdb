package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What clients saw of a rolling restart.
 *
 * @param shares the served rate over the offered rate, for each second from the first stop on
 * @param events what happened in some of those seconds
 * @param seconds from the first stop until the last node was ready
 */
record RollingRestart(List<Double> shares, Map<Integer, String> events, long errors, double seconds) {
  /** The clients connect, and their code is compiled, before the first stop. */
  private static final int LEAD_SECONDS = 2;

  /**
   * Restarts each node as the manual says, under SETs at a fixed rate.
   *
   * @param settleSeconds so long the load goes on after the last node is ready, while that node gets its leaders back
   */
  static RollingRestart of(Contenders servers, Contender started, int keys, double perSecond, double settleSeconds)
      throws IOException, InterruptedException {
    try (BalancedSets load = new BalancedSets(started, keys, perSecond)) {
      TimeUnit.SECONDS.sleep(LEAD_SECONDS);
      int first = load.second();
      long startNanos = System.nanoTime();
      Map<Integer, String> events = new HashMap<>();
      Contender cluster = started;
      for (int node = 0; node < started.pids().size(); node++) {
        events.merge(load.second() - first, "[stop " + (node + 1) + "] ", String::concat);
        load.avoid(node);
        int exitCode = servers.process(cluster, node).terminate();
        if (exitCode != 0) throw new TrialFailed("node " + (node + 1) + " has stopped with exit code " + exitCode);
        cluster = servers.startAgain(cluster, node);
        servers.awaitReady(cluster, node);
        load.useAllNodes();
        events.merge(load.second() - first, "[ready " + (node + 1) + "] ", String::concat);
      }
      double seconds = SustainedTurns.secondsSince(startNanos);
      TimeUnit.SECONDS.sleep(Math.max(1, Math.round(settleSeconds)));
      load.requireRunning();
      return new RollingRestart(
          IntStream.range(first, load.second()).mapToObj(second -> load.servedIn(second) / perSecond).toList(), events,
          load.errors(), seconds);
    }
  }

  double lowest() { return shares.stream().mapToDouble(share -> share).min().orElseThrow(); }

  String timeline() {
    return IntStream.range(0, shares.size())
        .mapToObj(second -> events.getOrDefault(second, "") + BenchmarkTable.text("%.2f", shares.get(second)))
        .collect(Collectors.joining(" "));
  }
}
