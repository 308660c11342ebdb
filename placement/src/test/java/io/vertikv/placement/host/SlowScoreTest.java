package io.vertikv.placement.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.PlacementConfig;
import io.vertikv.placement.cluster.PlacementSetting;
import org.junit.jupiter.api.Test;

class SlowScoreTest {
  private static final long QUICK_NANOS = 1_000_000;
  private static final long SLOW_STORE = PlacementConfig.STANDARD.get(PlacementSetting.SLOW_STORE_SCORE);
  private static final long RECOVERED = PlacementConfig.STANDARD.get(PlacementSetting.SLOW_STORE_RECOVERED_SCORE);

  private final SlowScore score = new SlowScore();

  /** A hundred syncs a second, so many of them slow. */
  private void pass(int seconds, int slowOfHundred) {
    for (int second = 0; second < seconds; second++) {
      for (int i = 0; i < 100; i++) score.synced(i < slowOfHundred ? SlowScore.SLOW_NANOS : QUICK_NANOS);
      score.everySecond(false);
    }
  }

  @Test
  void aQuickDiskIsQuickAndAHiccupMeansLittle() {
    pass(600, 0);
    assertEquals(1, score.score());
    pass(10, 100);
    assertEquals(2, score.score());
    pass(10, 0);
    assertEquals(1, score.score());
  }

  @Test
  void aSickDiskIsKnownAfterAMinuteAndTrustedAgainAfterFive() {
    pass(60, 10);
    assertTrue(score.score() < SLOW_STORE, "too early: " + score.score());
    pass(10, 10);
    assertEquals(100, score.score());
    pass(240, 0);
    assertTrue(score.score() > RECOVERED, "too early: " + score.score());
    pass(60, 0);
    assertEquals(1, score.score());
  }

  @Test
  void aDiskThatAnswersNothingIsSick() {
    for (int second = 0; second < 70; second++) score.everySecond(true);
    assertEquals(100, score.score());
  }

  @Test
  void whoWritesNothingIsTakenForQuickInTheEnd() {
    pass(70, 100);
    for (int second = 0; second < 300; second++) score.everySecond(false);
    assertEquals(1, score.score());
  }
}
