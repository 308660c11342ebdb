package io.vertikv.proof.sim.sized;

import io.vertikv.proof.sim.node.CostCounts;
import java.util.function.ToLongFunction;

/**
 * What one phase has cost all stores together.
 *
 * @param reads   the clients' reads that were answered
 * @param writes  their writes that were acknowledged
 * @param unknown their writes of unknown outcome
 */
public record PhaseCosts(SizedPhase phase, long nanos, long reads, long writes, long unknown, CostCounts counts) {
  private static final double NANOS_PER_SECOND = 1e9;

  public double seconds() { return nanos / NANOS_PER_SECOND; }

  /** The requests that were served. */
  public long requests() { return reads + writes; }

  public double eachSecond(ToLongFunction<CostCounts> cost) { return cost.applyAsLong(counts) / seconds(); }

  /** Not finite if no request was served. */
  public double eachRequest(ToLongFunction<CostCounts> cost) {
    return (double) cost.applyAsLong(counts) / requests();
  }

  /** The cost of a request, less what the idle cluster would have cost in the time of this phase. */
  public double eachRequestAbove(PhaseCosts idle, ToLongFunction<CostCounts> cost) {
    return (eachSecond(cost) - idle.eachSecond(cost)) * seconds() / requests();
  }
}
