package io.vertikv.proof.sim.sized;

import static io.vertikv.proof.sim.sized.CostRow.figure;
import static io.vertikv.proof.sim.sized.CostRow.label;

import io.vertikv.proof.sim.node.CostCounts;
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
      lines.add(NAME.formatted("") + FIGURES.formatted("a second", "a request", "above idle"));
      for (CostRow row : CostRow.all()) lines.add(NAME.formatted(row.name()) + figures(phase, row.cost()));
      lines.add("");
    }
    return lines;
  }

  private String figures(PhaseCosts phase, ToLongFunction<CostCounts> cost) {
    double aboveIdle = idle.map(base -> phase.eachRequestAbove(base, cost)).orElse(Double.NaN);
    return FIGURES.formatted(figure("%,.0f", phase.eachSecond(cost)), figure("%,.2f", phase.eachRequest(cost)),
        figure("%,.2f", aboveIdle));
  }
}
