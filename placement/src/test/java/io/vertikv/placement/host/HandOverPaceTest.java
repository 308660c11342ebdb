package io.vertikv.placement.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HandOverPaceTest {
  private static final long BEGIN = -7;
  private static final long SPREAD = 5_000_000_000L;

  /** After the beginning, of all regions of two loops, in rising order. */
  private static List<Long> delays(int regionsPerLoop, long spreadNanos) {
    List<Long> busy = LongStream.rangeClosed(1, regionsPerLoop).boxed().toList();
    AtomicLong claimedNanos = new AtomicLong();
    return IntStream.range(0, 2).mapToObj(_ -> new HandOverPace(BEGIN, spreadNanos, busy, 2, claimedNanos))
        .flatMap(pace -> busy.stream().map(region -> pace.dueNanos(region) - BEGIN)).sorted().toList();
  }

  private static List<Long> multiples(int count, long gapNanos) {
    return LongStream.range(0, count).map(i -> i * gapNanos).boxed().toList();
  }

  @Test
  void theLoopsTakeTurnsAndFewRegionsDoNotUseAllTheTime() {
    assertEquals(multiples(4, HandOverPace.GAP_NANOS_MAX), delays(2, SPREAD));
  }

  @Test
  void loopsWithoutBusyRegionsDelayNoOtherLoop() {
    AtomicLong claimedNanos = new AtomicLong();
    for (int i = 0; i < 7; i++)
      assertEquals(BEGIN, new HandOverPace(BEGIN, SPREAD, List.of(), 8, claimedNanos).dueNanos(1));
    assertEquals(BEGIN, new HandOverPace(BEGIN, SPREAD, List.of(1L), 8, claimedNanos).dueNanos(1));
  }

  @Test
  void manyRegionsShareTheTimeEvenly() {
    assertEquals(multiples(5_000, SPREAD / 5_000), delays(2_500, SPREAD));
  }

  @Test
  void withoutTimeAllRegionsAreDueAtOnce() {
    assertEquals(multiples(6, 0), delays(3, 0));
  }

  @Test
  void aGroupThatIsNotBusyIsDueAtOnce() {
    assertEquals(BEGIN, new HandOverPace(BEGIN, SPREAD, List.of(1L, 2L), 2, new AtomicLong(1)).dueNanos(3));
  }
}
