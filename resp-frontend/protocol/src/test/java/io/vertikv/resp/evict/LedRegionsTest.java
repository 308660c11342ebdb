package io.vertikv.resp.evict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.txn.region.SharedLease;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each region has ten bytes, and was measured in round 1. */
class LedRegionsTest {
  private static final SizeLimit LIMIT = new SizeLimit(100_000, EvictionPolicy.ALLKEYS_LRU);
  private static final SizeSum FIGURES = new SizeSum(10, 1, 0);

  private final LedRegions regions = new LedRegions(() -> 0);
  private int leaseChecks;
  private final SharedLease held = _ -> ++leaseChecks > 0;

  private void start(int count) {
    for (long id = 1; id <= count; id++) {
      regions.add(id, null);
      measure(id, held);
    }
    regions.answered(1);
  }

  private void measure(long id, SharedLease lease) {
    regions.measured(id);
    regions.becameIdle(id, FIGURES, lease);
  }

  private void assertRound(long number, Map<Long, Integer> orders, int visits, long provenBytes) {
    LedRegions.Round round = regions.round(new RoundRequest(number, LIMIT, null, 1, 0, orders), false);
    assertEquals(visits, round.visits().size());
    assertEquals(provenBytes, round.idleLeastBytes());
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 10_000})
  void aRoundVisitsOnlyWrittenAndOrderedRegionsAndChecksALeaseOnce(int count) {
    start(count);
    regions.becameActive(3);
    assertRound(2, Map.of(5L, 1, count + 1L, 1), 2, 10L * (count - 2));
    assertEquals(1, leaseChecks);
  }

  @Test
  void aRegionThatIsUnsettledOrLacksItsLeaseIsVisited() {
    start(5);
    regions.becameUnsettled(1);
    regions.becameIdle(2, FIGURES, null);
    regions.becameIdle(3, FIGURES, _ -> false);
    assertRound(2, Map.of(), 3, 20);
  }

  @Test
  void aRegionThatWasMeasuredAfterTheLastAnswerProvesNothing() {
    start(5);
    measure(4, held);
    assertRound(2, Map.of(), 1, 40);
  }

  @Test
  void aStoreThatHasMissedTheLastRoundProvesNothing() {
    start(5);
    assertRound(3, Map.of(), 0, 0);
  }
}
