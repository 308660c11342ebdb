package io.vertikv.proof.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How the leaders have moved in some time. Two leaders that change places between two readings are not counted.
 *
 * @param readings at least one; each differs from the one before
 */
record LeaderMoves(List<LeaderCounts> readings) {
  /** The scheduler of hot regions keeps exchanging a few of the spread leaders. */
  private static final int EXCHANGED_MAX = 3;

  LeaderCounts last() { return readings.getLast(); }

  long total() {
    return IntStream.range(1, readings.size()).mapToLong(i -> readings.get(i).movesFrom(readings.get(i - 1))).sum();
  }

  /** Whether more than a few leaders have moved, and as many have returned. */
  boolean goBackAndForth() {
    List<LeaderCounts> distinct = new ArrayList<>(List.of(readings.getFirst()));
    for (LeaderCounts reading : readings)
      if (reading.movesFrom(distinct.getLast()) > EXCHANGED_MAX) distinct.add(reading);
    return new LeaderMoves(distinct).total() - distinct.getLast().movesFrom(distinct.getFirst()) > 2 * EXCHANGED_MAX;
  }

  @Override
  public String toString() {
    return readings.stream().map(LeaderCounts::toString).collect(Collectors.joining(", then "));
  }
}
