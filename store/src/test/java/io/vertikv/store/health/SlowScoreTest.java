package io.vertikv.store.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.health.ProbedStatus.Pace;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowScoreTest {
  private static final Pace QUICK = pace(2, 1);
  private static final Pace SLOW_DISK = pace(300, 1);
  private static final Pace STARVED = pace(2, 70);

  private static Pace pace(int syncMillis, int lagMillis) { return new Pace(0, 0, syncMillis, lagMillis, false); }

  private static void pass(SlowScore score, int seconds, Pace own, int starvedMillis, Pace... others) {
    for (int second = 0; second < seconds; second++) score.everySecond(own, starvedMillis, List.of(others));
  }

  private static int afterAMinute(Pace own, int starvedMillis, Pace... others) {
    SlowScore score = new SlowScore();
    pass(score, 60, own, starvedMillis, others);
    return score.score();
  }

  @Test
  void aSlowDiskIsKnownAfterSevenSecondsAndTrustedAgainAfterFiveMinutes() {
    SlowScore score = new SlowScore();
    pass(score, 6, SLOW_DISK, 0, QUICK, QUICK);
    assertEquals(64, score.score());
    pass(score, 1, SLOW_DISK, 0, QUICK, QUICK);
    assertEquals(100, score.score());
    assertEquals("syncs of its log took 300 ms", score.cause());
    Pace recovering = new Pace(0, 0, 2, 1, true);
    pass(score, 240, recovering, 0, QUICK, QUICK);
    assertTrue(score.score() > 10, "too early: " + score.score());
    pass(score, 60, recovering, 0, QUICK, QUICK);
    assertEquals(1, score.score());
  }

  @Test
  void hiccupsDoNotAddUp() {
    SlowScore score = new SlowScore();
    for (int i = 0; i < 100; i++) {
      pass(score, 6, SLOW_DISK, 0, QUICK, QUICK);
      assertEquals(64, score.score());
      pass(score, 6, QUICK, 0, QUICK, QUICK);
    }
    assertEquals(1, score.score());
  }

  @Test
  void aStarvedStoreIsSlowButABusyOneIsNot() {
    assertEquals(100, afterAMinute(STARVED, 65, QUICK, QUICK));
    assertEquals(1, afterAMinute(STARVED, 0, QUICK, QUICK));
  }

  @Test
  void syncsThatWaitForAProcessorAsAllStoresDoAreNoSlowDisk() {
    assertEquals(1, afterAMinute(pace(100, 24), 24, pace(15, 26), pace(10, 28)));
    assertEquals(100, afterAMinute(pace(300, 24), 24, pace(15, 26), pace(10, 28)));
  }

  @Test
  void theStoreThatWaitsLongestForProcessorsInAnOverloadIsNotSlow() {
    assertEquals(1, afterAMinute(pace(2, 93), 77, pace(2, 10), pace(2, 14)));
    assertEquals(100, afterAMinute(pace(2, 685), 668, pace(2, 10), pace(2, 14)));
  }

  @Test
  void onlyAMinorityCanBeSlow() {
    assertEquals(1, afterAMinute(SLOW_DISK, 0, SLOW_DISK, QUICK));
    assertEquals(1, afterAMinute(STARVED, 65, STARVED, QUICK));
    assertEquals(1, afterAMinute(STARVED, 65, STARVED, STARVED, QUICK, QUICK));
    assertEquals(100, afterAMinute(STARVED, 65, STARVED, QUICK, QUICK, QUICK));
  }

  @Test
  void storesThatWriteNothingAreNoProofOfQuickDisks() {
    Pace idle = pace(0, 1);
    assertEquals(1, afterAMinute(SLOW_DISK, 0, SLOW_DISK, SLOW_DISK, idle, idle, idle, idle));
  }

  @Test
  void aStoreWithoutOthersIsJudgedByItsDiskAlone() {
    assertEquals(100, afterAMinute(SLOW_DISK, 0));
    assertEquals(1, afterAMinute(pace(200, 70), 65));
  }
}
