package io.vertikv.store.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TransferThrottleTest {
  private static final int COMMITS = 1000;
  private static final long USUAL = TimeUnit.MILLISECONDS.toNanos(2);
  private static final long LATE = TimeUnit.MILLISECONDS.toNanos(5);

  private final TransferThrottle throttle = new TransferThrottle(8);

  private void seconds(int count, boolean transferring, int lateCommits) {
    for (int second = 0; second < count; second++) {
      for (int i = 0; i < COMMITS; i++) throttle.committed(i < lateCommits ? LATE : USUAL);
      if (transferring) throttle.transferred();
      throttle.secondPassed();
    }
  }

  @Test
  void aStoreWithoutClientsTransfersAtItsFullRate() {
    for (int second = 0; second < 100; second++) {
      throttle.committed(second < 50 ? USUAL : 100 * LATE);
      if (second >= 50) throttle.transferred();
      throttle.secondPassed();
      assertEquals(1, throttle.share());
    }
  }

  @Test
  void aTransferThatDelaysNoWriteBeginsSlowlyAndReachesItsFullRate() {
    seconds(10, false, 0);
    assertEquals(0.25, throttle.share());
    seconds(10, true, 1);
    assertEquals(1, throttle.share());
  }

  @Test
  void lateCommitsLowerTheRateToItsFloorAndItRisesWhenTheyEnd() {
    seconds(10, false, 0);
    seconds(10, true, 0);
    seconds(3, true, 50);
    assertEquals(0.125, throttle.share());
    seconds(10, true, 0);
    assertEquals(1, throttle.share());
  }

  @Test
  void commitsThatAreLateAtTheLowestRateBecomeTheUsualOnes() {
    seconds(10, false, 0);
    seconds(30, true, COMMITS);
    assertEquals(1, throttle.share());
  }

  @Test
  void clientsThatComeDuringATransferAreProtectedToo() {
    seconds(5, true, 0);
    assertEquals(0.125, throttle.share());
    seconds(15, true, 0);
    assertEquals(1, throttle.share());
    seconds(3, true, 50);
    assertEquals(0.125, throttle.share());
  }

  @Test
  void aSlowLoadThatHasEndedIsNotTheUsualOne() {
    seconds(100, false, COMMITS);
    seconds(5, false, 0);
    seconds(1, true, 50);
    assertEquals(0.125, throttle.share());
  }

  @Test
  void theRateFindsTheShareFromWhichWritesSuffer() {
    seconds(10, false, 0);
    for (int second = 0; second < 100; second++) {
      seconds(1, true, throttle.share() > 0.5 ? 15 : 0);
      if (second > 10) assertTrue(throttle.share() > 0.3 && throttle.share() < 0.65, "share " + throttle.share());
    }
  }

  @Test
  void aByteRateFollowsTheThrottleAndTellsItOfTheTransfer() {
    seconds(10, false, 0);
    ByteRate rate = new ByteRate(1000, throttle);
    rate.takeNanos(1025, 0);
    assertEquals(4_000, TimeUnit.NANOSECONDS.toMillis(rate.takeNanos(0, 0) + 1000));
    seconds(1, false, 0);
    assertTrue(throttle.share() > 0.25);
  }

  @Test
  void anyTimeOfACommitIsCounted() {
    for (int second = 0; second < 5; second++) {
      for (long nanos : new long[]{-1, 0, 1, 1, 1, 1, 1, 1, 1, Long.MAX_VALUE}) throttle.committed(nanos);
      throttle.secondPassed();
    }
    assertEquals(0.25, throttle.share());
  }
}
