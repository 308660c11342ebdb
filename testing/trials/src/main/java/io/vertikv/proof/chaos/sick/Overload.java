package io.vertikv.proof.chaos.sick;

import io.vertikv.proof.chaos.cluster.ChaosNode;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** All nodes get more writes than they can handle. None is sick, so none may report a condition or end. */
final class Overload {
  private static final int CONNECTIONS_PER_NODE = 64;
  private static final int PIPELINE = 128;
  private static final Duration POLL = Duration.ofMillis(500);

  private Overload() {}

  static void run(SickRun run) throws IOException, InterruptedException {
    List<ChaosNode> nodes = run.cluster.nodes();
    long termsBefore = terms(run, false);
    long placementTermBefore = terms(run, true);
    List<Long> begunBefore = new ArrayList<>();
    for (ChaosNode node : nodes) begunBefore.add(run.reports.conditionsBegun(node));
    run.allMustServe(CONNECTIONS_PER_NODE + " connections to each node send pipelines of " + PIPELINE + " writes");
    try (Writers writers = new Writers()) {
      for (int i = 0; i < CONNECTIONS_PER_NODE * nodes.size(); i++) {
        String prefix = "overload:" + i + ":";
        writers.add(nodes.get(i % nodes.size()), IntStream.range(0, PIPELINE).mapToObj(key -> prefix + key).toList());
      }
      Map<String, Integer> seen = watch(run, writers);
      // Regions' leaders move for sickness only off a store that has a condition.
      run.outcomes.require(seen.isEmpty(),
          "no node is unready or silent, and writes go on in each minute" + (seen.isEmpty() ? "" : ": " + seen));
      run.outcomes.note(writers.acknowledged() + " of these writes were acknowledged");
    }
    for (ChaosNode node : nodes) {
      long begun = run.reports.conditionsBegun(node) - begunBefore.get(node.index());
      run.outcomes.require(begun == 0, node.name() + " has had " + begun + " conditions");
    }
    long elections = terms(run, true) - placementTermBefore;
    run.outcomes.require(elections == 0, "the placement group has had " + elections + " elections");
    run.outcomes
        .note((terms(run, false) - termsBefore) + " elections of regions, including transfers that balance the load");
  }

  /** Each alarm, and at how many polls it was seen. */
  private static Map<String, Integer> watch(SickRun run, Writers writers) throws IOException, InterruptedException {
    Map<String, Integer> seen = new TreeMap<>();
    long beganNanos = System.nanoTime();
    long writtenNanos = beganNanos;
    for (long written = 0; System.nanoTime() - beganNanos < run.limits.overload().toNanos(); Thread.sleep(POLL)) {
      run.requireNodesRunning();
      for (ChaosNode node : run.cluster.nodes()) {
        try {
          if (!run.reports.failedChecks(node).isEmpty()) seen.merge(node.name() + " unready", 1, Integer::sum);
        } catch (HttpTimeoutException late) {
          seen.merge(node.name() + " silent", 1, Integer::sum);
        }
      }
      if (writers.acknowledged() > written) writtenNanos = System.nanoTime();
      written = writers.acknowledged();
      if (System.nanoTime() - writtenNanos > TimeUnit.MINUTES.toNanos(1)) seen.merge("no writes", 1, Integer::sum);
    }
    return seen;
  }

  private static long terms(SickRun run, boolean ofPlacement) throws IOException, InterruptedException {
    return run.reports.groups(run.cluster.nodes()).stream().filter(group -> group.placement() == ofPlacement)
        .mapToLong(ClusterReports.Group::term).sum();
  }
}
