package io.vertikv.proof.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProcessCountsTest {
  private static List<String> growing(IntFunction<ProcessCounts> sample) {
    return ProcessCounts.growing(IntStream.range(0, 60).mapToObj(sample).toList());
  }

  @Test
  void steadyGrowthIsFoundButNotAWarmUpOrAPeak() {
    assertEquals(List.of("mappings keep growing: floors 9000 12000 15000 18000, slack 300",
        "threads keep growing: floors 70 80 90 100, slack 5"),
        growing(at -> new ProcessCounts(3000 + 300 * at, 180, 50 + at, 90_000)));
    assertEquals(List.of(),
        growing(at -> new ProcessCounts(300 * Math.min(at, 15), at == 59 ? 900 : 180, 50, 90_000 + at % 3 * 20_000)));
  }
}
