package io.vertikv.proof.soak;

import io.vertikv.proof.run.LeakRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The samples of all nodes, and what a run may claim about their growth. */
final class GrowthVerdict {
  /** A run of this length must judge all long-lived nodes. */
  private static final Duration FULL_RUN = NodeSeries.SPAN_MIN.multipliedBy(2);

  private final List<String> longLived;
  private final Duration run;
  private final Map<String, NodeSeries> series = new LinkedHashMap<>();

  /** @param longLived the nodes that the faults let live for most of the run */
  GrowthVerdict(List<String> longLived, Duration run) {
    this.longLived = List.copyOf(longLived);
    this.run = run;
  }

  void add(String node, NodeSample sample) { series.computeIfAbsent(node, NodeSeries::new).add(sample); }

  List<String> table() { return series.values().stream().flatMap(node -> node.table().stream()).toList(); }

  List<String> problems() {
    List<String> problems = new ArrayList<>();
    for (NodeSeries node : series.values()) problems.addAll(node.problems());
    if (run.compareTo(FULL_RUN) >= 0 && !unjudged().isEmpty()) problems.add(shortfall());
    return problems;
  }

  /** The last line of a run without problems. */
  String passed() {
    return unjudged().isEmpty()
        ? "everything held: the histories, the copies, the service, and the sizes of " + String.join(", ", longLived)
        : "the histories, the copies and the service held, but " + shortfall();
  }

  private String shortfall() {
    return "GROWTH WAS NOT JUDGED for " + String.join(", ", unjudged()) + ": a process must live for "
        + NodeSeries.SPAN_MIN.toMinutes() + " minutes and " + LeakRule.SAMPLES_MIN + " rounds";
  }

  private List<String> unjudged() {
    return longLived.stream().filter(node -> !series.containsKey(node) || !series.get(node).hasJudgedLife()).toList();
  }
}
