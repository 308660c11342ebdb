package io.vertikv.store.background;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.background.BackgroundShare.Signals;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackgroundShareTest {
  private static final int COMMITS = 1000;
  private static final long USUAL = TimeUnit.MILLISECONDS.toNanos(2);
  private static final long LATE = TimeUnit.MILLISECONDS.toNanos(5);

  private final BackgroundShare share = new BackgroundShare(8);
  private final CommitHistogram times = share.newCommitHistogram();
  private Signals signals = new Signals(false, 0, 0, Map.of());

  private void seconds(int count, boolean transferring, int lateCommits) {
    for (int second = 0; second < count; second++) {
      for (int i = 0; i < COMMITS; i++) times.committed(i < lateCommits ? LATE : USUAL);
      if (transferring) share.claim();
      share.secondPassed(signals);
    }
  }

  @Test
  void aStoreWithoutClientsTransfersAtItsFullRate() {
    for (int second = 0; second < 100; second++) {
      times.committed(second < 50 ? USUAL : 100 * LATE);
      if (second >= 50) share.claim();
      share.secondPassed(signals);
      assertEquals(1, share.current());
    }
  }

  @Test
  void aTransferThatDelaysNoWriteBeginsSlowlyAndReachesItsFullRate() {
    seconds(10, false, 0);
    assertEquals(0.25, share.claim());
    seconds(10, true, 1);
    assertEquals(1, share.current());
  }

  @Test
  void lateCommitsLowerTheRateToItsFloorAndItRisesWhenTheyEnd() {
    seconds(10, false, 0);
    seconds(10, true, 0);
    seconds(3, true, 50);
    assertEquals(0.125, share.current());
    seconds(10, true, 0);
    assertEquals(1, share.current());
  }

  @Test
  void commitsThatAreLateAtTheLowestRateBecomeTheUsualOnes() {
    seconds(10, false, 0);
    seconds(30, true, COMMITS);
    assertEquals(1, share.current());
  }

  @Test
  void clientsThatComeDuringATransferAreProtectedToo() {
    seconds(5, true, 0);
    assertEquals(0.125, share.current());
    seconds(15, true, 0);
    assertEquals(1, share.current());
    seconds(3, true, 50);
    assertEquals(0.125, share.current());
  }

  @Test
  void aSlowLoadThatHasEndedIsNotTheUsualOne() {
    seconds(100, false, COMMITS);
    seconds(5, false, 0);
    seconds(1, true, 50);
    assertEquals(0.125, share.current());
  }

  @Test
  void theRateFindsTheShareFromWhichWritesSuffer() {
    seconds(10, false, 0);
    for (int second = 0; second < 100; second++) {
      seconds(1, true, share.current() > 0.5 ? 15 : 0);
      if (second > 10) assertTrue(share.current() > 0.3 && share.current() < 0.65, "share " + share.current());
    }
  }

  @Test
  void aRateFollowsTheShareAndCountsAsWork() {
    seconds(10, false, 0);
    BackgroundRate rate = new BackgroundRate(1000, share::claim);
    assertEquals(0, rate.takeNanos(1025, 0));
    assertEquals(4_000, TimeUnit.NANOSECONDS.toMillis(rate.takeNanos(0, 0) + 1000));
    seconds(1, false, 0);
    assertEquals(0.3125, share.claim());
  }

  @Test
  void lightWorkHasItsFullRateBesideClientsAndDoesNotEndTheSlowStartOfOtherWork() {
    for (int second = 0; second < 20; second++) {
      seconds(1, false, 0);
      assertEquals(1, share.current());
    }
    assertEquals(0.25, share.claim());
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 100"})
  void aCrowdKeepsTheShareAtItsFloorAndItsCommitsDoNotBecomeTheUsualOnes(boolean clientsWait, int lagMillis) {
    seconds(10, false, 0);
    signals = new Signals(clientsWait, lagMillis, 0, Map.of());
    seconds(3, false, COMMITS);
    for (int second = 0; second < 100; second++) {
      assertEquals(0.125, share.current());
      seconds(1, true, COMMITS);
    }
    signals = new Signals(false, 0, 0, Map.of());
    seconds(10, true, 0);
    assertEquals(1, share.current());
    seconds(3, true, 50);
    assertEquals(0.125, share.current());
  }

  @Test
  void loopsThatLagWithoutClientsSlowNoWork() {
    for (int second = 0; second < 10; second++) {
      assertEquals(1, share.claim());
      share.secondPassed(new Signals(false, 1_000, 0, Map.of()));
    }
  }

  @Test
  void anEngineUnderPressureSlowsOnlyTheWorkThatItGets() {
    share.secondPassed(new Signals(false, 0, 0, Map.of(2L, 1.0, 3L, 0.25)));
    assertEquals(List.of(1.0, 0.125, 1.0, 0.125),
        List.of(share.claim(), share.claimFor(2), share.claimFor(4), share.ofSlowestEngine()));
    assertEquals(Math.sqrt(0.125), share.claimFor(3), 1e-9);
    share.secondPassed(new Signals(false, 0, 1, Map.of()));
    assertEquals(List.of(0.125, 0.125, 0.125), List.of(share.current(), share.claimFor(4), share.ofSlowestEngine()));
  }

  @Test
  void allCausesTogetherLeaveTheFloor() {
    signals = new Signals(true, 1_000, 1, Map.of(2L, 1.0));
    seconds(100, true, COMMITS);
    assertEquals(0.125, share.claimFor(2));
  }

  @Test
  void aRestoreIsNotSlowedByItsOwnCommitsAndLag() {
    signals = new Signals(false, 1_000, 0, Map.of());
    seconds(10, false, COMMITS);
    assertEquals(1, share.ofSlowestEngine());
  }

  @Test
  void anyTimeOfACommitIsCounted() {
    for (int second = 0; second < 5; second++) {
      for (long nanos : new long[]{-1, 0, 1, 1, 1, 1, 1, 1, 1, Long.MAX_VALUE}) times.committed(nanos);
      share.secondPassed(signals);
    }
    assertEquals(0.25, share.claim());
  }
}
