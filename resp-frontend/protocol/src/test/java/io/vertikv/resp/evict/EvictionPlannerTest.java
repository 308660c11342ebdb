package io.vertikv.resp.evict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.evict.RoundAnswer.Candidate;
import io.vertikv.resp.evict.RoundAnswer.Measured;
import io.vertikv.store.bytes.KeyRange;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EvictionPlannerTest {
  private static final SizeLimit LIMIT = new SizeLimit(100_000, EvictionPolicy.ALLKEYS_LRU);
  private static final KeyRange LEFT = new KeyRange(new byte[0], new byte[]{9});
  private static final KeyRange RIGHT = new KeyRange(new byte[]{9}, new byte[0]);
  private static final OptionalLong NO_PROOF = OptionalLong.empty();

  private final EvictionPlanner planner = new EvictionPlanner(LIMIT, 1, 0);
  private long nowMillis;

  private static Measured region(long id, KeyRange range, long bytes, long leastBytes, long... ranks) {
    return new Measured(id, range, bytes, leastBytes, 50, 50,
        LongStream.of(ranks).mapToObj(rank -> new Candidate(rank, 1_000)).toList());
  }

  private static Measured lasting(long id, KeyRange range, long bytes, long leastBytes) {
    return new Measured(id, range, bytes, leastBytes, 0, 0, List.of());
  }

  private RoundRequest round(Measured... regions) { return round(SizeSum.NONE, regions); }

  private RoundRequest round(SizeSum idle, Measured... regions) {
    planner.plan(Map.of(1L, new RoundAnswer(LIMIT, 0, 0, List.of(regions), idle, NO_PROOF)), 5, nowMillis);
    return planner.request();
  }

  @Test
  void theExcessIsTakenFromTheBestCandidatesOfAllRegions() {
    round(region(1, LEFT, 50_000, 0), region(2, RIGHT, 52_500, 0));
    assertEquals(Map.of(1L, 1, 2L, 2),
        round(region(1, LEFT, 50_000, 50_000, 8, 2, 1), region(2, RIGHT, 52_500, 52_500, 9, 7, 6)).orders());
  }

  @Test
  void aValueThatMovesBetweenRegionsCausesNoEviction() {
    round(region(1, LEFT, 70_000, 0), region(2, RIGHT, 70_000, 0));
    assertEquals(Map.of(), round(region(1, LEFT, 70_000, 20_000, 1), region(2, RIGHT, 70_000, 20_000, 1)).orders());
  }

  @Test
  void withNothingToEvictOnlyAProvenExcessRefusesWriters() {
    RoundRequest doubted = round(lasting(1, LEFT, 60_000, 0), lasting(2, RIGHT, 40_500, 0));
    assertEquals(new RoundRequest.Grant(100_500, 0, false), doubted.grant());
    assertTrue(doubted.samples());
    assertFalse(round(lasting(1, LEFT, 70_000, 20_000), lasting(2, RIGHT, 70_000, 20_000)).grant().full());
    assertTrue(round(lasting(1, LEFT, 70_000, 70_000), lasting(2, RIGHT, 70_000, 70_000)).grant().full());

    assertNull(round(lasting(1, LEFT, 70_000, 0)).grant());
    RoundRequest later = round(lasting(1, LEFT, 70_000, 0), lasting(2, RIGHT, 70_000, 0));
    assertTrue(later.grant().full());
    assertFalse(later.samples(), "a sample would keep all regions awake");

    assertFalse(round(lasting(1, LEFT, 70_000, 0), lasting(2, RIGHT, 20_000, 0)).grant().full());
    assertFalse(round(lasting(1, LEFT, 70_000, 0), lasting(2, RIGHT, 70_000, 0)).grant().full());
  }

  @Test
  void writersDoNotWaitForeverForAProof() {
    round(lasting(1, KeyRange.ALL, 100_001, 0));
    nowMillis += EvictionPlanner.PATIENCE_MILLIS + 1;
    assertTrue(round(lasting(1, KeyRange.ALL, 100_001, 0)).grant().full());
  }

  @Test
  void aRegionThatHasMissedTheLastRoundCountsAsEmpty() {
    assertNull(round(region(1, LEFT, 110_000, 0)).grant());
    assertEquals(Map.of(), round(region(1, LEFT, 90_000, 90_000, 1), region(2, RIGHT, 50_000, 50_000, 1)).orders());
  }

  @Test
  void regionsThatOverlapAreNotAddedUp() {
    for (int i = 0; i < 3; i++)
      assertEquals(Map.of(),
          round(region(1, KeyRange.ALL, 90_000, 90_000, 1), region(2, RIGHT, 50_000, 50_000, 1)).orders());
  }

  @Test
  void idleRegionsWithoutAProofCountForTheSizeButForNoExcess() {
    SizeSum idle = SizeSum.of(region(2, RIGHT, 60_000, 60_000));
    for (int i = 0; i < 3; i++) {
      RoundRequest next = round(idle, region(1, LEFT, 50_000, 50_000, 1));
      assertEquals(110_000, next.grant().storedBytes());
      assertTrue(next.samples());
      assertEquals(Map.of(), next.orders());
    }
  }

  @Test
  void aStoreProvesRegionsThatItHasNotListedBeforeUnlessItHasMissedTheLastRound() {
    SizeSum idle = SizeSum.of(region(2, RIGHT, 60_000, 0));
    RoundAnswer proof = new RoundAnswer(LIMIT, 0, 0, List.of(region(1, LEFT, 41_000, 41_000, 1)), idle,
        OptionalLong.of(60_000));
    round(idle.plus(SizeSum.of(region(1, LEFT, 41_000, 0))));
    planner.plan(Map.of(2L, proof), 5, 0);
    assertEquals(Map.of(), planner.request().orders());

    round(idle.plus(SizeSum.of(region(1, LEFT, 41_000, 0))));
    planner.plan(Map.of(1L, proof), 5, 0);
    assertEquals(Map.of(1L, 1), planner.request().orders());
  }

  @Test
  void manyRegionsDoNotLengthenThePauseOfWritersWhoHaveUsedTheMargin() {
    List<Long> pauses = IntStream.of(10, 4_000).mapToObj(count -> {
      planner.plan(Map.of(1L, new RoundAnswer(LIMIT, 6_000, 0, List.of(regionsOf(count, 1)), SizeSum.NONE, NO_PROOF)),
          5,
          0);
      return planner.pauseMillis();
    }).toList();
    assertEquals(pauses.getFirst(), pauses.getLast());
  }

  @Test
  void aSumWithAGapOrAnOverlapGivesNoGrant() {
    SizeSum left = SizeSum.of(region(1, LEFT, 10, 0));
    SizeSum right = SizeSum.of(region(2, RIGHT, 10, 0));
    assertEquals(20, round(left.plus(right)).grant().storedBytes());
    for (SizeSum wrong : List.of(SizeSum.NONE, left, right, left.plus(left), left.plus(right).plus(right)))
      assertNull(round(wrong).grant());
    assertNull(round(left.plus(right), region(3, KeyRange.ALL, 20, 0)).grant());
  }

  @Test
  void writersWaitAboveTheMarginAndAreRefusedIfNothingIsEvicted() {
    assertEquals(4_000, round(region(1, KeyRange.ALL, 102_000, 0)).grant().creditBytes());
    assertEquals(new RoundRequest.Grant(110_000, 0, false), round(region(1, KeyRange.ALL, 110_000, 0)).grant());
    nowMillis += EvictionPlanner.PATIENCE_MILLIS + 1;
    assertTrue(round(region(1, KeyRange.ALL, 110_000, 0)).grant().full());
    assertFalse(round(region(1, KeyRange.ALL, 100_000, 0)).grant().full());
  }

  @Test
  void farAboveTheLimitWritersGetCreditOnlyWhileTheSizeFalls() {
    List<Long> credits = LongStream.of(200_000, 220_000, 210_000, 190_000).mapToObj(bytes -> {
      planner.plan(
          Map.of(1L,
              new RoundAnswer(LIMIT, 0, 1_000, List.of(region(1, KeyRange.ALL, bytes, 0)), SizeSum.NONE, NO_PROOF)),
          5, 0);
      return planner.request().grant().creditBytes();
    }).toList();
    assertEquals(List.of(500L, 0L, 0L, 500L), credits);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 64_000})
  void roundsComeSoonEnoughForOrdersAndGrantsAmongAnyNumberOfRegions(int count) {
    round(regionsOf(count, 1));
    assertTrue(planner.pauseMillis() < StoreEviction.SILENCE_MILLIS_MAX / 2);
    Measured[] tooLarge = regionsOf(count, 200);
    round(tooLarge);
    assertFalse(round(tooLarge).orders().isEmpty());
    assertTrue(TimeUnit.MILLISECONDS.toNanos(planner.pauseMillis()) < RegionEviction.VIEW_NANOS_MAX / 2);
  }

  private static Measured[] regionsOf(int count, long bytes) {
    IntFunction<byte[]> edge = i -> i % count == 0 ? new byte[0] : new byte[]{(byte) (i >> 8), (byte) i};
    return IntStream.range(0, count)
        .mapToObj(i -> new Measured(i + 1, new KeyRange(edge.apply(i), edge.apply(i + 1)), bytes, bytes, 1, 1,
            List.of(new Candidate(i, 1_000))))
        .toArray(Measured[]::new);
  }

  @Test
  void theMessagesKeepTheirBytes() {
    RoundRequest request = new RoundRequest(7, LIMIT, new RoundRequest.Grant(2, 3, true), 4, 0.5, Map.of(5L, 6));
    assertEquals("18010000000000000007a08d060501020301043fe0000000000000010506",
        HexFormat.of().formatHex(request.encode()));
    assertEquals(request, RoundRequest.decode(request.encode()));
    RoundAnswer answer = new RoundAnswer(LIMIT, 1, 2, List.of(region(3, LEFT, 5, 4, 6)), SizeSum.NONE, NO_PROOF);
    assertEquals("01a08d06050102010300010905043232010000000000000006e807", HexFormat.of().formatHex(answer.encode()));
    assertEquals(answer, RoundAnswer.decode(answer.encode()));
    RoundAnswer summed = new RoundAnswer(LIMIT, 1, 2, List.of(), SizeSum.of(region(3, LEFT, 5, 0)), NO_PROOF);
    assertEquals("02a08d06050102000532a62e9012e6d7417d", HexFormat.of().formatHex(summed.encode()));
    assertEquals(summed, RoundAnswer.decode(summed.encode()));
    RoundAnswer proven = new RoundAnswer(LIMIT, 1, 2, List.of(), summed.idle(), OptionalLong.of(4));
    assertEquals("03a08d06050102000532a62e9012e6d7417d04", HexFormat.of().formatHex(proven.encode()));
    assertEquals(proven, RoundAnswer.decode(proven.encode()));
  }
}
