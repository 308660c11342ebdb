package io.vertikv.store.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MonotonicClocksTest {
  private static final int DRIFT_PERMILLE = 100;
  private static final long MILLI = 1_000_000;
  private static final long LEASE_MILLIS = 3_500;

  private final SplittableRandom random = new SplittableRandom(1);
  private long nowNanos;
  private final MonotonicClocks own = process(1);

  private MonotonicClocks process(double rate) {
    return new MonotonicClocks(random.nextLong(), () -> (long) (nowNanos * rate), DRIFT_PERMILLE);
  }

  private void probe(MonotonicClocks other, long answerMillis) {
    long sentNanos = nowNanos;
    ProbedStatus.Clocks clocks = new ProbedStatus.Clocks(0, 0, true, other.reading());
    nowNanos += answerMillis * MILLI;
    own.answered(new PeerProbes.Answer(new ProbedStatus(clocks, null, 0, null), sentNanos, nowNanos, 0, 0));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, -1, Long.MAX_VALUE, Long.MIN_VALUE})
  void aReadingIsNoWallTimeAfterACentury(long drawn) {
    MonotonicClocks clocks = new MonotonicClocks(drawn, () -> nowNanos, DRIFT_PERMILLE);
    assertTrue(MonotonicClocks.isReading(clocks.reading()));
    nowNanos += 100 * 366 * 86_400_000L * MILLI;
    assertTrue(MonotonicClocks.isReading(clocks.reading() + LEASE_MILLIS));
    assertFalse(MonotonicClocks.isReading(drawn));
    assertFalse(MonotonicClocks.isReading(1_800_000_000_000L));
  }

  @Test
  void aDeadlineOnTheOwnClockIsExact() {
    long deadline = own.reading() + LEASE_MILLIS;
    nowNanos += LEASE_MILLIS * MILLI - 1;
    assertTrue(own.isBefore(deadline));
    nowNanos++;
    assertFalse(own.isBefore(deadline));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.9, 1, 1 / 0.9})
  void aPassedDeadlineIsNeverAcceptedHoweverOldOrSlowTheProbe(double rate) {
    for (int i = 0; i < 10_000; i++) {
      MonotonicClocks other = process(rate);
      nowNanos += random.nextLong(1_000 * MILLI);
      probe(other, random.nextInt(1 + random.nextInt(3_000)));
      nowNanos += random.nextLong(1 + random.nextLong(50_000 * MILLI));
      assertFalse(own.isBefore(other.reading()));
      own.everySecond();
    }
  }

  @Test
  void aFreshDeadlineIsAcceptedLongAfterTheLastProbe() {
    MonotonicClocks other = process(1);
    for (int i = 0; i < 100; i++) probe(process(1), 0);
    probe(other, 1);
    nowNanos += 20_000 * MILLI;
    assertTrue(own.isBefore(other.reading() + LEASE_MILLIS));
  }

  @Test
  void aDeadlineOnAnUnknownClockIsRefused() {
    probe(process(1), 1);
    for (int i = 0; i < 100; i++) assertFalse(own.isBefore(process(1).reading() + LEASE_MILLIS));
  }

  @Test
  void aRestartDoesNotRenewTheDeadlinesOfTheEarlierProcess() {
    MonotonicClocks earlier = process(1);
    nowNanos += 10_000 * MILLI;
    probe(earlier, 1);
    long deadline = earlier.reading() + LEASE_MILLIS;
    MonotonicClocks restarted = process(1);
    probe(restarted, 1);
    assertTrue(own.isBefore(deadline));
    assertFalse(restarted.isBefore(deadline));
    nowNanos += LEASE_MILLIS * MILLI;
    probe(restarted, 1);
    assertFalse(own.isBefore(deadline));
    assertTrue(own.isBefore(restarted.reading() + LEASE_MILLIS));
  }

  @Test
  void oneReadingIsKeptOfEachClockThatStillAnswers() {
    MonotonicClocks other = process(1);
    probe(process(1), 1);
    for (long millis = 0; millis <= MonotonicClocks.HORIZON_MILLIS; millis += 1_000) {
      probe(other, 1_000);
      own.everySecond();
    }
    assertEquals(1, own.keptReadings());
  }
}
