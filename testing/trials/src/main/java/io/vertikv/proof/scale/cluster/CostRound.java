package io.vertikv.proof.scale.cluster;

import io.vertikv.proof.run.Median;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * What has passed in one round of a measurement: time, the CPU time of all nodes, and requests with a right reply. A reading of the
 * clock and the counters has the same form, and a round is the difference of two readings.
 */
record CostRound(long nanos, long cpuNanos, long served) {
  CostRound since(CostRound earlier) {
    return new CostRound(nanos - earlier.nanos, cpuNanos - earlier.cpuNanos, served - earlier.served);
  }

  double perSecond() { return served * 1e9 / nanos; }

  /** The number of processors that the nodes kept busy. */
  double processors() { return (double) cpuNanos / nanos; }

  /** The CPU time for a request; infinite if none was served. */
  double cpuMicros() { return cpuMicrosAbove(0); }

  /** The CPU time of a request, less what the nodes use when they are idle. */
  double cpuMicrosAbove(double idleProcessors) {
    return served == 0 ? Double.POSITIVE_INFINITY : (cpuNanos - idleProcessors * nanos) / 1e3 / served;
  }

  static double median(List<CostRound> rounds, ToDoubleFunction<CostRound> figure) {
    return Median.of(rounds.stream().mapToDouble(figure));
  }
}
