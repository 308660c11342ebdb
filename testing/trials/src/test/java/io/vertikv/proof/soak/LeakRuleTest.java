package io.vertikv.proof.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeakRuleTest {
  private static final int SAMPLES = 90;
  private static final long SLACK = 100;

  private static List<Long> series(int samples, IntToLongFunction value) {
    return IntStream.range(0, samples).mapToLong(value).boxed().toList();
  }

  private static LeakRule.Trend judge(IntToLongFunction value) {
    return LeakRule.judge(series(SAMPLES, value), Duration.ofHours(1), SLACK);
  }

  @Test
  void aPlateauAfterTheWarmUpIsLevel() {
    assertEquals(LeakRule.Trend.LEVEL, judge(at -> 1_000L * Math.min(at, SAMPLES / 3)));
    assertEquals(LeakRule.Trend.LEVEL, judge(at -> 1_000L * Math.min(at, SAMPLES / 2)));
  }

  @Test
  void aSawtoothIsLevelAtEveryPhaseAndEveryPeriodBelowHalfOfTheSeries() {
    IntStream.range(2, SAMPLES / 2).forEach(period -> IntStream.range(0, period).forEach(phase -> assertEquals(
        LeakRule.Trend.LEVEL, judge(at -> 1_000L * ((at + phase) % period)), period + " from " + phase)));
  }

  @Test
  void oneStepIsLevelWhereverItIs() {
    IntStream.range(0, SAMPLES)
        .forEach(step -> assertEquals(LeakRule.Trend.LEVEL, judge(at -> at < step ? 0 : 1_000_000), "at " + step));
  }

  @Test
  void aSteadyLeakGrowsOnceItExceedsTheSlack() {
    // A part has 15 samples.
    assertEquals(LeakRule.Trend.LEVEL, judge(at -> 6L * at));
    assertEquals(LeakRule.Trend.GROWING, judge(at -> 7L * at));
  }

  @Test
  void aLeakIsFoundBeneathASawtoothOrPeaksAndInSteps() {
    assertEquals(LeakRule.Trend.GROWING, judge(at -> 20L * at + 10_000L * (at % 7)));
    assertEquals(LeakRule.Trend.GROWING, judge(at -> 20L * at + (at == 40 ? 1_000_000 : 0)));
    assertEquals(LeakRule.Trend.GROWING, judge(at -> 200L * (at / 12)));
  }

  @Test
  void aLeakIsFoundThoughItPausesForOnePart() {
    assertEquals(LeakRule.Trend.GROWING, judge(at -> 1_000L * (Math.min(at, 45) + Math.max(0, at - 60))));
  }

  @Test
  void fewSamplesOrAShortSpanGetNoVerdict() {
    List<Long> leak = series(LeakRule.SAMPLES_MIN, at -> 1_000L * at);
    assertEquals(LeakRule.Trend.GROWING, LeakRule.judge(leak, LeakRule.SPAN_MIN, SLACK));
    assertEquals(LeakRule.Trend.TOO_SHORT, LeakRule.judge(leak, LeakRule.SPAN_MIN.minusSeconds(1), SLACK));
    assertEquals(LeakRule.Trend.TOO_SHORT, LeakRule.judge(leak.subList(1, leak.size()), Duration.ofHours(1), SLACK));
    assertEquals(LeakRule.Trend.TOO_SHORT, LeakRule.judge(List.of(), Duration.ZERO, SLACK));
  }
}
