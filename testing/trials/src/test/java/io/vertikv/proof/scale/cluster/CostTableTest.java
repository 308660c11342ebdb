package io.vertikv.proof.scale.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class CostTableTest {
  @Test
  void theTableShowsBothSizesAndTheirRatioBesideTheLimits() {
    CostTable table = new CostTable(List.of(ScaleCost.GET, ScaleCost.GAP, ScaleCost.READY, ScaleCost.ERRORS),
        "16 regions", "10,000 regions");
    table.small().put(ScaleCost.GET, 113);
    table.large().put(ScaleCost.GET, 3_861);
    table.small().put(ScaleCost.GAP, 2);
    table.large().put(ScaleCost.GAP, 7);
    table.small().put(ScaleCost.READY, 5.5);
    table.small().add(ScaleCost.ERRORS, 0);
    table.large().add(ScaleCost.ERRORS, 3);
    table.large().add(ScaleCost.ERRORS, 4);
    assertEquals("""
        | cost | 16 regions | 10,000 regions | ratio | floor | goal | verdict |
        | --- | --: | --: | --: | --: | --: | --- |
        | CPU for a GET | 113.0 µs | 3,861.0 µs | 34.17 | 1.5 | 1.1 | MISSED |
        | longest gap in service after kill -9 | 2.0 s | 7.0 s | 3.50 | 10 s | 5 s | floor met |
        | time until the killed node is ready | 5.5 s | | | 3 | 1.5 | not measured |
        | errors while all nodes run | 0 | 7 | | | | |""", String.join("\n", table.lines()).replaceAll(" +", " "));
  }

  @Test
  void aRatioAtALimitMeetsIt() {
    assertEquals("goal met", verdict(ScaleCost.SET, 100, 150));
    assertEquals("floor met", verdict(ScaleCost.SET, 100, 151));
    assertEquals("floor met", verdict(ScaleCost.SET, 100, 300));
    assertEquals("MISSED", verdict(ScaleCost.SET, 100, 301));
  }

  @Test
  void aCostWithoutAGoalCanOnlyMeetItsFloor() {
    assertEquals("floor met", verdict(ScaleCost.MAPPED_GET, 100, 50));
    assertEquals("MISSED", verdict(ScaleCost.MAPPED_GET, 100, 121));
  }

  @Test
  void theGapIsJudgedByItsSecondsAtTheLargerSize() {
    assertEquals("goal met", verdict(ScaleCost.GAP, 0.1, 5));
    assertEquals("MISSED", verdict(ScaleCost.GAP, 11, 11));
  }

  @Test
  void figuresThatCannotBeComparedNeverMeetALimit() {
    assertEquals("MISSED", verdict(ScaleCost.INFO, 100, Double.POSITIVE_INFINITY));
    assertEquals("not measured", verdict(ScaleCost.INFO, Double.POSITIVE_INFINITY, 100));
    assertEquals("not measured", verdict(ScaleCost.IDLE, 0, 0));
    assertEquals("not measured", verdict(ScaleCost.PLAIN_GET, 100, -1));
    assertEquals("not measured", verdict(ScaleCost.PLAIN_GET, -1, 100));
  }

  private static String verdict(ScaleCost cost, double small, double large) {
    CostTable table = new CostTable(List.of(cost), "small", "large");
    table.small().put(cost, small);
    table.large().put(cost, large);
    return List.of(table.lines().getLast().split("\\|")).getLast().strip();
  }
}
