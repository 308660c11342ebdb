package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderTrackerTest {
  private static final RegionRoute LED_BY_ONE = new RegionRoute(2, KeyRange.ALL, RegionEpoch.FIRST, 1,
      List.of(1L, 2L, 3L, 4L));

  private final LeaderTracker tracker = new LeaderTracker();

  @Test
  void theRoutesLeaderIsNotGuessedAgainBeforeAllOthersHaveRefused() {
    assertEquals(List.of(1L, 2L, 3L, 4L, 1L), refusedGuesses(5));
  }

  @Test
  void aHintLeadsBackToIt() {
    refusedGuesses(2);
    tracker.hint(1);
    assertEquals(List.of(1L), refusedGuesses(1));
  }

  @Test
  void restsBetweenGuessesSkipNoStore() {
    RegionRoute route = new RegionRoute(2, KeyRange.ALL, RegionEpoch.FIRST, 1, List.of(1L, 2L, 3L));
    List<Long> targets = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      tracker.despairs(route);
      assertTrue(tracker.set(false, null, route) || tracker.set(true, null, route));
      targets.add(tracker.target());
      tracker.refused();
      tracker.attemptEnds();
    }
    assertEquals(List.of(1L, 2L, 3L, 1L, 2L, 3L, 1L, 2L, 3L), targets);
  }

  private List<Long> refusedGuesses(int count) {
    List<Long> targets = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      tracker.despairs(LED_BY_ONE);
      assertTrue(tracker.set(true, null, LED_BY_ONE));
      targets.add(tracker.target());
      tracker.refused();
      tracker.attemptEnds();
    }
    return targets;
  }

  @Test
  void aRouteWithoutStoresGivesNoTargetAndNobodyRefusesThen() {
    RegionRoute empty = new RegionRoute(2, KeyRange.ALL, RegionEpoch.FIRST, 0, List.of());
    assertFalse(tracker.set(true, null, empty));
    tracker.refused();
    assertFalse(tracker.despairs(empty));
  }
}
