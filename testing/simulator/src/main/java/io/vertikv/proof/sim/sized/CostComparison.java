package io.vertikv.proof.sim.sized;

import static io.vertikv.proof.sim.sized.CostRow.figure;
import static io.vertikv.proof.sim.sized.CostRow.label;

import io.vertikv.proof.sim.node.CostCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * The costs of a sized run beside those of a baseline with the same load on each store. A request is judged without the messages of
 * the idle cluster, whose share in a request depends only on how many requests the clients send. Heartbeats and probes are left out
 * instead of subtracted: the clocks' drift changes their number in a phase by as much as all requests cost. The tables show all of these.
 */
public record CostComparison(SizedCosts baseline, SizedCosts run) {
  /** A request may cost so many times the messages of the baseline. */
  private static final int GROWTH_MAX = 2;
  /** In these phases all stores run, so the idle phase tells what their background work costs. */
  private static final List<SizedPhase> STEADY = List.of(SizedPhase.READS_ALONE, SizedPhase.READS_AND_WRITES);
  private static final List<SizedPhase> SHOWN = List.of(SizedPhase.IDLE, SizedPhase.READS_ALONE,
      SizedPhase.READS_AND_WRITES, SizedPhase.ZONE_FAILS, SizedPhase.ZONE_RETURNS);
  /** A smaller cost is printed as 0.00, and gets no growth. */
  private static final double SHOWN_MIN = 0.005;
  private static final String NAME = "  %-20s";
  private static final String FIGURES = "%14s%12s%8s";
  private static final String TITLE = "%34s";

  public boolean holds() { return STEADY.stream().allMatch(this::holds); }

  /** False also if a run has served no request. */
  private boolean holds(SizedPhase phase) {
    double messages = messages(run, phase);
    double allowed = GROWTH_MAX * messages(baseline, phase);
    return Double.isFinite(messages) && Double.isFinite(allowed) && messages <= allowed;
  }

  private static double messages(SizedCosts costs, SizedPhase phase) {
    return costs.eachRequest(phase, CostCounts::workMessages);
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (SizedPhase phase : SHOWN) addTable(phase, lines);
    for (SizedPhase phase : STEADY) {
      lines.add(String.format(Locale.ROOT,
          "%s: a request costs %s messages with %d stores, and %s with %d: %s %d times as many",
          label(phase), figure("%.2f", messages(run, phase)), run.size().stores(),
          figure("%.2f", messages(baseline, phase)),
          baseline.size().stores(), holds(phase) ? "at most" : "VIOLATION: more than", GROWTH_MAX));
    }
    return lines;
  }

  private void addTable(SizedPhase phase, List<String> lines) {
    boolean steady = STEADY.contains(phase);
    lines.add(String.format(Locale.ROOT, "%s: %,d requests in %.1f virtual seconds, and %,d in %.1f", label(phase),
        baseline.of(phase).requests(), baseline.of(phase).seconds(), run.of(phase).requests(),
        run.of(phase).seconds()));
    String sizes = FIGURES.formatted(baseline.size().stores() + " stores", run.size().stores() + " stores", "growth");
    lines.add(NAME.formatted("") + TITLE.formatted("for each store and second")
        + (steady ? TITLE.formatted("for each request, above idle") : ""));
    lines.add(NAME.formatted("") + sizes + (steady ? sizes : ""));
    for (CostRow row : CostRow.all()) {
      lines.add(NAME.formatted(row.name()) + figures(costs -> costs.eachStoreAndSecond(phase, row.cost()))
          + (steady ? figures(costs -> costs.eachRequest(phase, row.cost())) : ""));
    }
    lines.add("");
  }

  private String figures(ToDoubleFunction<SizedCosts> cost) {
    double small = cost.applyAsDouble(baseline);
    double large = cost.applyAsDouble(run);
    String growth = small >= SHOWN_MIN && large >= 0 ? figure("%.2f", large / small) : "-";
    return FIGURES.formatted(figure("%,.2f", small), figure("%,.2f", large), growth);
  }
}
