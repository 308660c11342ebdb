package io.vertikv.proof.sim.sized;

import io.vertikv.proof.sim.node.CostCounts;
import io.vertikv.proof.sim.node.TrafficKind;
import io.vertikv.proof.sim.node.VisitKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The costs of a sized run as text, with one table for each phase. */
public final class CostReport {
  private static final String NAME = "  %-20s";
  private static final String FIGURES = "%13s%11s%12s";

  private final List<PhaseCosts> phases;
  /** Empty if the run has failed before the end of that phase. */
  private final Optional<PhaseCosts> idle;

  public CostReport(List<PhaseCosts> phases) {
    this.phases = phases;
    idle = phases.stream().filter(each -> each.phase() == SizedPhase.IDLE).findAny();
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (PhaseCosts phase : phases) {
      lines.add(String.format(Locale.ROOT, "%s: %.1f virtual seconds, %,d reads, %,d writes, %,d of unknown outcome",
          label(phase.phase()), phase.seconds(), phase.reads(), phase.writes(), phase.unknown()));
      lines.add(NAME.formatted("") + FIGURES.formatted("a second", "a request", "above idle")
          + FIGURES.formatted("bytes/second", "/request", "above idle"));
      for (TrafficKind kind : TrafficKind.values()) {
        lines.add(NAME.formatted(label(kind)) + figures(phase, counts -> counts.messages().get(kind))
            + figures(phase, counts -> counts.bytes().get(kind)));
      }
      lines.add(NAME.formatted("all messages") + figures(phase, CostCounts::allMessages)
          + figures(phase, CostCounts::allBytes));
      for (VisitKind kind : VisitKind.values())
        lines.add(NAME.formatted(label(kind)) + figures(phase, counts -> counts.visits().get(kind)));
      lines.add("");
    }
    return lines;
  }

  private String figures(PhaseCosts phase, ToLongFunction<CostCounts> cost) {
    double aboveIdle = idle.map(base -> phase.eachRequestAbove(base, cost)).orElse(Double.NaN);
    return FIGURES.formatted(figure("%,.0f", phase.eachSecond(cost)), figure("%,.2f", phase.eachRequest(cost)),
        figure("%,.2f", aboveIdle));
  }

  private static String figure(String format, double value) {
    return Double.isFinite(value) ? String.format(Locale.ROOT, format, value) : "-";
  }

  private static String label(Enum<?> constant) { return constant.name().toLowerCase(Locale.ROOT).replace('_', ' '); }
}
