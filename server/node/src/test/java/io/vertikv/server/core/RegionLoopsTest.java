package io.vertikv.server.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RegionLoopsTest {

  private static int[] spread(int more, double[] busyShares, int... replicas) {
    for (int i = 0; i < more; i++) replicas[RegionLoops.leastLoaded(busyShares, replicas)]++;
    return replicas;
  }

  @Test
  void idleLoopsGetEquallyMany() {
    assertArrayEquals(new int[]{4, 4, 4, 4}, spread(15, new double[]{0.02, 0.01, 0, 0.01}, 1, 0, 0, 0));
  }

  @Test
  void aBusyLoopGetsNoneAlthoughItHasFewest() {
    assertArrayEquals(new int[]{1, 7, 7}, spread(4, new double[]{0.9, 0.1, 0.1}, 1, 5, 5));
  }

  @Test
  void theRegionMovesThatEvensTwoLoopsOutBest() {
    assertEquals(1, LoopBalancer.bestMove(0.8, new double[]{0.15, 0.3, 0.55}));
    assertEquals(-1, LoopBalancer.bestMove(0.8, new double[]{0.85, 0.05}),
        "one would only move the load, the other too little");
  }

  @Test
  void storesThatOpenTheirReplicasInDifferentOrdersChooseTheSameLoops() {
    for (int step : new int[]{2, 4, 6}) {
      List<Long> regions = LongStream.range(0, 1_000).map(i -> 101 + step * i).boxed().toList();
      Map<Long, Integer> one = assign(regions, 8);
      Map<Long, Integer> other = assign(regions.reversed(), 8);
      long same = regions.stream().filter(region -> one.get(region).equals(other.get(region))).count();
      assertTrue(same >= 950, same + " of 1,000 with ids in steps of " + step);
    }
  }

  @Test
  void idsThatAllPreferOneLoopAreSpread() {
    // Multiples of a Fibonacci number lie close together on the golden ratio's circle.
    Map<Long, Integer> loops = assign(LongStream.rangeClosed(1, 40).map(i -> 4_181 * i).boxed().toList(), 2);
    int onSecond = loops.values().stream().mapToInt(Integer::intValue).sum();
    assertTrue(onSecond >= 18 && onSecond <= 22, onSecond + " of 40");
  }

  @Test
  void aBusyLoopIsNotPreferred() {
    int preferred = RegionLoops.inCluster(101, new double[2], new int[2]);
    double[] busyShares = new double[2];
    busyShares[preferred] = 0.4;
    assertEquals(1 - preferred, RegionLoops.inCluster(101, busyShares, new int[2]));
  }

  private static Map<Long, Integer> assign(List<Long> regions, int loops) {
    int[] replicas = new int[loops];
    Map<Long, Integer> chosen = new HashMap<>();
    for (long region : regions) {
      chosen.put(region, RegionLoops.inCluster(region, new double[loops], replicas));
      replicas[chosen.get(region)]++;
    }
    return chosen;
  }

  @Test
  void theHomeLoopIsChosenLast() {
    assertArrayEquals(new int[]{0, 1, 1}, spread(2, new double[3], 0, 0, 0));
  }
}
