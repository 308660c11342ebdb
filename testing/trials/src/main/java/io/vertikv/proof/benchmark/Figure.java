package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.Median;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What one contender reached in one case.
 *
 * @param cpuMicros of all its processes for each request; NaN if not measured
 * @param rounds the value in each round of {@link PairedTurns}; empty if it was measured otherwise
 */
record Figure(String name, double value, double cpuMicros, List<Double> rounds) {
  Figure(String name, double value, double cpuMicros) {
    this(name, value, cpuMicros, List.of());
  }

  static Figure ofRounds(String name, List<Double> rounds, double cpuMicros) {
    return new Figure(name, Median.of(rounds.stream().mapToDouble(value -> value)), cpuMicros, rounds);
  }

  Figure withoutCpu() { return new Figure(name, value, Double.NaN, rounds); }

  /** The median of {@link #ratiosTo}. */
  double ratioTo(Figure other) {
    return Median.of(ratiosTo(other).stream().mapToDouble(ratio -> ratio));
  }

  /** The ratio in each round, the lowest first. Without rounds, that of the values. */
  List<Double> ratiosTo(Figure other) {
    if (rounds.isEmpty() || other.rounds.isEmpty()) return List.of(value / other.value);
    return IntStream.range(0, rounds.size()).mapToObj(i -> rounds.get(i) / other.rounds.get(i)).sorted().toList();
  }
}
