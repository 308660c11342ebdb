package io.vertikv.proof.benchmark;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.benchmark.BenchmarkLoad.Speed;
import java.io.PrintWriter;
import java.io.StringWriter;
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
    assertEquals(new PairedTurns.Turn(SPEEDS.getFirst(), 10, 6), PairedTurns.turn(SPEEDS.getFirst(), 10,
        new long[]{900_000, 0, 100_000}, new long[]{920_000, 60_000, 120_000}));
  }

  @Test
  void thePeerComesFirstAndTheBuildsChangePlaces() {
    assertEquals(List.of("peer", "other", "ours"), PairedTurns.order(List.of("ours", "other", "peer"), 0));
    assertEquals(List.of("peer", "ours", "other"), PairedTurns.order(List.of("ours", "other", "peer"), 1));
    assertEquals(List.of("other", "ours"), PairedTurns.order(List.of("ours", "other"), 2));
    assertEquals(List.of("ours", "other"), PairedTurns.order(List.of("ours", "other"), 3));
    assertEquals(List.of("ours"), PairedTurns.order(List.of("ours"), 0));
  }

  @Test
  void aRowShowsTheMedianAndTheRangeOfThePairsAndNotTheRatioOfTheMedians() {
    StringWriter text = new StringWriter();
    BenchmarkTable table = new BenchmarkTable(new PrintWriter(text), "",
        List.of(new BenchmarkTable.Column("other", false)));
    table.add("SET", BenchmarkTable.Unit.PER_SECOND, List.of(Figure.ofRounds("ours", List.of(20.0, 40.0, 50.0), 1),
        Figure.ofRounds("other", List.of(10.0, 10.0, 25.0), 1), Figure.ofRounds("peer", List.of(40.0, 80.0, 50.0), 1)));
    assertEquals("| SET | 40 | 50 | 0.50 [0.50 to 1.00] | 1.0 | 1.0 | peer | 10 (2.00 [2.00 to 4.00]) |",
        text.toString().lines().toList().getLast().replaceAll(" +", " "));
  }
}
