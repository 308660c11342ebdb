package io.vertikv.proof.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.benchmark.BenchmarkTable.Column;
import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.run.Median;
import io.vertikv.redis.type.KeyHash;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class BenchmarkTableTest {
  private static final BenchmarkTable.Place PLACE = BenchmarkTable.Place.WHOLE;

  private static final List<Figure> FIGURES = List.of(new Figure("VertiKV", 3_000, 2.5), new Figure("Redis", 2_000, 1),
      new Figure("Valkey", 4_000, Double.NaN));

  private final BenchmarkTable table = new BenchmarkTable(new PrintWriter(Writer.nullWriter()), "How.");

  @Test
  void theBestPeerIsTheBaselineAndOnlyTheMarkedPartOfThePageChanges() {
    table.section("One");
    table.add("GET", Unit.PER_SECOND, FIGURES);
    table.section("One");
    table.add("import", Unit.SECONDS, FIGURES);
    table.add("alone", Unit.PER_SECOND, FIGURES.subList(0, 1));
    String page = table.into("before\n" + PLACE.begin() + "\nold\n" + PLACE.end() + "\nafter\n", PLACE);
    assertEquals("""
        before
        <!-- trial compare: begin -->

        How.

        | case | VertiKV | baseline | ratio | our µs | baseline's µs | baseline is |
        | --- | --: | --: | --: | --: | --: | --- |
        | **One** | | | | | | |
        | GET | 3,000 | 4,000 | 0.75 | 2.5 | | Valkey |
        | import | 3000.0 s | 2000.0 s | 1.50 | 2.5 | 1.0 | Redis |
        | alone | 3,000 | | | 2.5 | | |

        <!-- trial compare: end -->
        after
        """, page);
    assertEquals(page, table.into(page, PLACE));
  }

  @Test
  void aCompetitorWithAColumnIsNoBaselineAndAnotherBuildStaysOffThePage() {
    StringWriter printed = new StringWriter();
    BenchmarkTable wide = new BenchmarkTable(new PrintWriter(printed), "How.",
        List.of(new Column("other build", false), new Column("Kvrocks", true)));
    wide.add("GET", Unit.PER_SECOND, List.of(FIGURES.get(0), new Figure("other build", 5_000, 1), FIGURES.get(1),
        new Figure("Kvrocks", 6_000, 1)));
    String start = "| GET | 3,000 | 2,000 | 1.50 | 2.5 | 1.0 | Redis |";
    assertEquals(start + " 5,000 (0.60) | 6,000 (0.50) |",
        printed.toString().lines().toList().getLast().replaceAll(" +", " "));
    String page = wide.into(PLACE.begin() + PLACE.end(), PLACE);
    assertTrue(page.contains("| baseline is | Kvrocks |\n") && page.contains(start + " 6,000 (0.50) |\n"), page);
  }

  @Test
  void theChartHasABarAndARatioForEachRow() {
    table.add("a < b", Unit.PER_SECOND, FIGURES);
    table.add("twice", Unit.PER_SECOND, List.of(FIGURES.get(2), FIGURES.get(1)));
    String svg = BenchmarkChart.of(table.rows());
    for (String part : List.of(">a &lt; b<", ">0.75<", "width='138.8'", ">2.00<", "width='370.0'"))
      assertTrue(svg.contains(part), part + " in " + svg);
  }

  @Test
  void theManualHasTheMarkers() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/performance.md"));
    assertTrue(PLACE.isIn(page) && BenchmarkTable.Place.PRODUCTION.isIn(page));
  }

  @Test
  void theMedianIgnoresAnOutlier() {
    assertEquals(2, Median.of(DoubleStream.of(90, 1, 2)));
    assertEquals(2.5, Median.of(DoubleStream.of(3, 90, 1, 2)));
  }

  @Test
  void theTagOfTheFirstRegionIsInSlotZero() {
    assertEquals(0, KeyHash.slot((Contenders.FIRST_REGION + "key").getBytes(StandardCharsets.US_ASCII)));
  }
}
