package io.vertikv.proof.sim.sized;

import io.vertikv.proof.sim.node.CostCounts;
import io.vertikv.proof.sim.profile.ClusterSize;
import java.util.List;
import java.util.function.ToLongFunction;

/** The costs of a sized run that has ended all its phases. */
public record SizedCosts(ClusterSize size, List<PhaseCosts> phases) {
  public PhaseCosts of(SizedPhase phase) {
    return phases.stream().filter(each -> each.phase() == phase).findAny().orElseThrow();
  }

  /** The cost of a request, without what the idle cluster would have cost in the same time. */
  public double eachRequest(SizedPhase phase, ToLongFunction<CostCounts> cost) {
    return of(phase).eachRequestAbove(of(SizedPhase.IDLE), cost);
  }

  public double eachStoreAndSecond(SizedPhase phase, ToLongFunction<CostCounts> cost) {
    return of(phase).eachSecond(cost) / size.stores();
  }
}
