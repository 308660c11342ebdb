package io.vertikv.proof.benchmark;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.benchmark.BenchmarkLoad.Speed;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterWritesTest {
  private static final List<Speed> SPEEDS = List.of(new Speed(2_000, 1), new Speed(1_000, 3), new Speed(1_000, 2));

  private final BenchmarkLoad load = new BenchmarkLoad(ProductionRun.SET, 1).clients(ClusterWrites.CLIENTS);

  @Test
  void aFasterNodeGetsMoreRequestsSoThatAllEndTogether() {
    long[] shares = load.shares(8_000, SPEEDS);
    assertArrayEquals(new long[]{4_000, 2_000, 2_000}, shares);
    assertEquals(new Speed(4_000, 3), BenchmarkLoad.together(shares, SPEEDS));
  }

  @Test
  void theRateCountsTheTimeUntilTheLastNodeHasEnded() {
    assertEquals(3_000, BenchmarkLoad.together(new long[]{2_000, 2_000, 2_000}, SPEEDS).perSecond());
  }

  @Test
  void aSlowNodeStillGetsARequestForEachClient() {
    assertArrayEquals(new long[]{20, 17, 17}, load.shares(40, SPEEDS));
  }

  @Test
  void theBusiestNodeIsTheOneThatUsedMostInTheTurns() {
    assertEquals(0.6, ClusterWrites.largestShare(new long[]{900, 0, 100}, new long[]{920, 60, 120}));
  }
}
