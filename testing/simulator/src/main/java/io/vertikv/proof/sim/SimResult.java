package io.vertikv.proof.sim;

import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.sized.PhaseCosts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a run ended.
 *
 * @param violation empty: everything held
 * @param happened  how often, by what the trace calls it
 * @param acted     the features that had an effect; {@code actedUnderFaults}: before the cluster was healed
 * @param commands  those that have succeeded, as {@code CommandLines} names them
 * @param phases    the costs of a sized run; empty in other runs
 * @param trace     the last lines, when the plan asked for them
 */
public record SimResult(long traceHash, long steps, long virtualNanos, long committed, long acknowledged, long reads,
    long unknown, String violation, Map<String, Long> happened, Set<SimFeature> acted,
    Set<SimFeature> actedUnderFaults, Set<String> commands, List<PhaseCosts> phases, List<String> trace) {
  public boolean held() { return violation.isEmpty(); }

  /** Adds the run with a second copy that the same seed has played before. Its other features have not met those of this run. */
  SimResult after(SimResult copies) {
    Map<String, Long> both = new TreeMap<>(happened);
    copies.happened.forEach((what, count) -> both.merge(what, count, Long::sum));
    return new SimResult(31 * copies.traceHash + traceHash, copies.steps + steps, copies.virtualNanos + virtualNanos,
        copies.committed + committed, copies.acknowledged + acknowledged, copies.reads + reads,
        copies.unknown + unknown,
        violation, both, withThoseOfCopies(acted, copies.acted),
        withThoseOfCopies(actedUnderFaults, copies.actedUnderFaults), commands, phases, trace);
  }

  private static Set<SimFeature> withThoseOfCopies(Set<SimFeature> own, Set<SimFeature> others) {
    return Stream.concat(own.stream(), others.stream().filter(SimFeature::isOfCopies)).collect(Collectors.toSet());
  }
}
