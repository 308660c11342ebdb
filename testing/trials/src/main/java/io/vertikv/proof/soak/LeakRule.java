package io.vertikv.proof.soak;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;

/**
 * Decides whether a measure keeps growing. The first third of the samples is the warm-up. The rest is divided into four parts, and the
 * lowest sample of a part is its floor. The measure keeps growing if each floor exceeds the floor before it by more than a slack,
 * or if the floors rise by several slacks in all, apart from their greatest step.
 *
 * <p>Floors ignore peaks, one step, and a sawtooth whose period is below half of the series. A sawtooth that is longer than a part can
 * hide a leak, so a run must be long beside the cycles of compactions.
 */
final class LeakRule {
  /** A shorter life ends before Java has compiled its code and the caches have filled. */
  static final Duration SPAN_MIN = Duration.ofMinutes(10);
  /** Each part then has two samples, so that a single peak is no floor. */
  static final int SAMPLES_MIN = 12;
  private static final int PARTS = 4;
  private static final int SLACKS_BESIDE_ONE_STEP = 4;

  enum Trend {
    TOO_SHORT("too short to judge"), LEVEL("level"), GROWING("KEEPS GROWING");

    private final String words;

    Trend(String words) { this.words = words; }

    String words() { return words; }
  }

  private LeakRule() {}

  /**
   * Judges samples that were taken at roughly even intervals.
   *
   * @param span from the first sample to the last
   * @param slack by how much a floor may rise without a leak
   */
  static Trend judge(List<Long> samples, Duration span, long slack) {
    if (samples.size() < SAMPLES_MIN || span.compareTo(SPAN_MIN) < 0) return Trend.TOO_SHORT;
    List<Long> floors = floors(samples);
    LongSummaryStatistics rises = IntStream.range(1, PARTS).mapToLong(part -> floors.get(part) - floors.get(part - 1))
        .summaryStatistics();
    return rises.getMin() > slack || rises.getSum() - Math.max(0, rises.getMax()) > SLACKS_BESIDE_ONE_STEP * slack
        ? Trend.GROWING
        : Trend.LEVEL;
  }

  /** Empty if a part would have no sample. */
  static List<Long> floors(List<Long> samples) {
    List<Long> warm = samples.subList(samples.size() / 3, samples.size());
    if (warm.size() < PARTS) return List.of();
    return IntStream.range(0, PARTS)
        .mapToObj(part -> Collections.min(warm.subList(part * warm.size() / PARTS, (part + 1) * warm.size() / PARTS)))
        .toList();
  }
}
