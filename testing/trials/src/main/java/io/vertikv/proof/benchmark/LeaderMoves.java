package io.vertikv.proof.benchmark;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How the leaders have moved in some time. Two leaders that change places between two readings are not counted.
 *
 * @param readings at least one; each differs from the one before
 */
record LeaderMoves(List<LeaderCounts> readings) {
  LeaderCounts last() { return readings.getLast(); }

  long total() {
    return IntStream.range(1, readings.size()).mapToLong(i -> readings.get(i).movesFrom(readings.get(i - 1))).sum();
  }

  /** Whether any store has both gained and lost leaders. */
  boolean goBackAndForth() {
    return total() > last().movesFrom(readings.getFirst());
  }

  @Override
  public String toString() {
    return readings.stream().map(LeaderCounts::toString).collect(Collectors.joining(", then "));
  }
}
