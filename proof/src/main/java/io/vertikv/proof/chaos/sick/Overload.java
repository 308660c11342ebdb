package io.vertikv.proof.chaos.sick;

import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** All nodes get more writes than they can handle. None is sick, so none may report a condition or end. */
final class Overload {
  private static final int CONNECTIONS_PER_NODE = 64;
  private static final int PIPELINE = 128;
  private static final Duration POLL = Duration.ofMillis(500);

  private Overload() {}

  static void run(SickRun run) throws IOException, InterruptedException {
    List<ChaosNode> nodes = run.cluster.nodes();
    long termsBefore = terms(run);
    run.allMustServe(CONNECTIONS_PER_NODE + " connections to each node send pipelines of " + PIPELINE + " writes");
    try (Writers writers = new Writers()) {
      for (int i = 0; i < CONNECTIONS_PER_NODE * nodes.size(); i++) {
        String prefix = "overload:" + i + ":";
        writers.add(nodes.get(i % nodes.size()), IntStream.range(0, PIPELINE).mapToObj(key -> prefix + key).toList());
      }
      Map<String, Integer> seen = watch(run);
      // Leaders move for sickness only off a store that has a condition.
      run.outcomes.require(seen.isEmpty(),
          "no node has a condition or is unready" + (seen.isEmpty() ? "" : ": " + seen));
      run.outcomes.require(writers.acknowledged() > 0, writers.acknowledged() + " of these writes were acknowledged");
    }
    run.outcomes.note((terms(run) - termsBefore) + " elections, including transfers that balance the load");
  }

  /** Each alarm, and at how many polls it was seen. */
  private static Map<String, Integer> watch(SickRun run) throws IOException, InterruptedException {
    Map<String, Integer> seen = new TreeMap<>();
    long beganNanos = System.nanoTime();
    while (System.nanoTime() - beganNanos < run.limits.overload().toNanos()) {
      for (ChaosNode node : run.cluster.nodes()) {
        if (node.hasEndedByItself()) throw new ChaosFailed(node.name() + " has ended, see " + node.output());
        try {
          for (String label : run.reports.conditions(node)) seen.merge(node.name() + " " + label, 1, Integer::sum);
          if (!run.reports.failedChecks(node).isEmpty()) seen.merge(node.name() + " unready", 1, Integer::sum);
        } catch (HttpTimeoutException late) {
          run.outcomes.note("the admin port of " + node.name() + " did not answer in time");
        }
      }
      Thread.sleep(POLL);
    }
    return seen;
  }

  private static long terms(SickRun run) throws IOException, InterruptedException {
    return run.reports.groups(run.cluster.nodes()).stream().mapToLong(ClusterReports.Group::term).sum();
  }
}
