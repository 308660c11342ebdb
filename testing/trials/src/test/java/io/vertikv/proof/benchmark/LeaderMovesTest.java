package io.vertikv.proof.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.admin.PlacementQuestion;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderMovesTest {
  /** The stores are numbered from 1, and store 2 leads placement. */
  private static JsonObject page(long... leaders) {
    JsonArray stores = new JsonArray();
    for (long count : leaders) stores.add(JsonObject.of("store", stores.size() + 1, "leaders", count));
    return JsonObject.of("stores", stores, "placementLeader", 2);
  }

  private static LeaderCounts counts(long... leaders) { return LeaderCounts.of(page(leaders)).orElseThrow(); }

  @Test
  void leadersOnTheirWayAreNeitherGatheredNorSpread() {
    assertTrue(counts(0, 0, 16).isGathered());
    assertTrue(counts(6, 4, 6).isSpread());
    for (LeaderCounts between : List.of(counts(15, 1, 0), counts(8, 8, 0), counts(12, 2, 2)))
      assertFalse(between.isGathered() || between.isSpread(), between::toString);
  }

  @Test
  void aFourthStoreWithTwoOfSixteenLeadersLacksItsShare() {
    assertFalse(counts(5, 5, 4, 2).isEven());
    assertTrue(counts(5, 4, 4, 3).isEven());
  }

  @Test
  void theCentralStoreOfSpreadLeadersIssuesTheTimestamps() {
    assertEquals(3, counts(0, 0, 16).centralStore());
    assertEquals(2, counts(6, 5, 5).centralStore());
    assertEquals("6 + 5* + 5", counts(6, 5, 5).toString());
  }

  @Test
  void anIncompletePageGivesNoCounts() {
    assertTrue(LeaderCounts.of(JsonObject.of("error", "no leader")).isEmpty());
    assertTrue(LeaderCounts.of(page(0, 0, 0)).isEmpty());
    assertTrue(LeaderCounts.of(page(3, 0, 0).put(PlacementQuestion.Answer.AWAITS_REPORTS, true)).isEmpty());
  }

  @Test
  void leadersThatSpreadOnceDoNotGoBackAndForth() {
    LeaderMoves moves = new LeaderMoves(List.of(counts(16, 0, 0), counts(10, 3, 3), counts(6, 5, 5)));
    assertEquals(10, moves.total());
    assertFalse(moves.goBackAndForth());
  }

  @Test
  void oneLeaderThatIsPassedRoundGoesBackAndForth() {
    assertTrue(new LeaderMoves(List.of(counts(6, 5, 5), counts(5, 6, 5), counts(5, 5, 6))).goBackAndForth());
  }

  @Test
  void leadersThatReturnGoBackAndForthEvenIfTheyTurnHalfWay() {
    assertTrue(new LeaderMoves(List.of(counts(16, 0, 0), counts(6, 5, 5), counts(16, 0, 0))).goBackAndForth());
    assertTrue(new LeaderMoves(List.of(counts(6, 5, 5), counts(10, 3, 3), counts(6, 5, 5))).goBackAndForth());
  }
}
