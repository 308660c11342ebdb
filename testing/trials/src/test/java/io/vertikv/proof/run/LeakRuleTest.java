package io.vertikv.proof.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeakRuleTest {
  private static final int SAMPLES = 90;
  private static final long SLACK = 100;

  private static List<Long> series(int samples, IntToLongFunction value) {
    return IntStream.range(0, samples).mapToLong(value).boxed().toList();
  }

  private static boolean grows(IntToLongFunction value) {
    return LeakRule.judge(series(SAMPLES, value), SLACK).keepsGrowing();
  }

  @Test
  void aPlateauAfterTheWarmUpIsLevel() {
    assertFalse(grows(at -> 1_000L * Math.min(at, SAMPLES / 3)));
    assertFalse(grows(at -> 1_000L * Math.min(at, SAMPLES / 2)));
  }

  @Test
  void aSawtoothIsLevelAtEveryPhaseAndEveryPeriodBelowHalfOfTheSeries() {
    IntStream.range(2, SAMPLES / 2).forEach(period -> IntStream.range(0, period)
        .forEach(phase -> assertFalse(grows(at -> 1_000L * ((at + phase) % period)), period + " from " + phase)));
  }

  @Test
  void oneStepIsLevelWhereverItIs() {
    IntStream.range(0, SAMPLES)
        .forEach(step -> assertFalse(grows(at -> at < step ? 0 : 1_000_000), "at " + step));
  }

  @Test
  void aSteadyLeakGrowsOnceItExceedsTheSlack() {
    // A part has 15 samples.
    assertFalse(grows(at -> 6L * at));
    assertTrue(grows(at -> 7L * at));
  }

  @Test
  void aLeakIsFoundBeneathASawtoothOrPeaksAndInSteps() {
    assertTrue(grows(at -> 1_000L * at + 10_000L * (at % 7)));
    assertTrue(grows(at -> 20L * at + (at == 40 ? 1_000_000 : 0)));
    assertTrue(grows(at -> 200L * (at / 12)));
  }

  @Test
  void aLeakIsFoundThoughItPausesForOnePart() {
    assertTrue(grows(at -> 1_000L * (Math.min(at, 45) + Math.max(0, at - 60))));
  }

  /** Judges a thousand series with normal noise of fifty slacks, and returns how many of them grow. */
  private static long growingAmongNoisy(double deviationsPerPart) {
    SplittableRandom random = new SplittableRandom(1);
    return IntStream.range(0, 1_000)
        .filter(_ -> grows(at -> (long) (50 * SLACK * (random.nextGaussian() + deviationsPerPart * at / 15)))).count();
  }

  @Test
  void noiseFarAboveTheSlackIsLevelAndALeakBeneathItIsFound() {
    assertEquals(0, growingAmongNoisy(0));
    assertTrue(growingAmongNoisy(4) >= 995);
  }

  @Test
  void twelveSamplesAreNeededAndEnough() {
    List<Long> leak = series(LeakRule.SAMPLES_MIN, at -> 1_000L * at);
    assertTrue(LeakRule.judge(leak, SLACK).keepsGrowing());
    assertThrows(IllegalArgumentException.class, () -> LeakRule.judge(leak.subList(1, leak.size()), SLACK));
  }
}
