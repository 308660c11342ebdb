package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.Shape;
import java.util.List;

/**
 * The sizes of a run; {@link BenchmarkCommand} explains each.
 *
 * @param pairs the rounds of {@link PairedTurns}
 * @param connections 0: none
 * @param only the names that select parts
 * @param clusterShape of the parts that {@value BenchmarkParts#WRITES} and {@value BenchmarkParts#LEADERS} select
 */
record BenchmarkSettings(int rounds, int pairs, double turnSeconds, double warmUpSeconds, double prepareSeconds,
    int keys, int largeKeys, int importKeys, int connections, List<Integer> clients, List<String> tests,
    List<Integer> pipelines, String sync, int steps, List<String> only, Shape clusterShape) {
  static final int KEY_BYTES = 16;
  static final int VALUE_BYTES = 128;

  /** The whole warm-up of a build in the production shape. */
  double productionWarmUpSeconds() {
    return 2 * prepareSeconds;
  }

  /** Whether this piece of the part production is measured. */
  boolean wants(String piece) {
    return only.contains(BenchmarkParts.PRODUCTION) || only.contains(piece);
  }
}
