package io.vertikv.proof.soak;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Decides whether a measure keeps growing. The first third of the samples is the warm-up. The rest is divided into four parts, and the
 * lowest sample of a part is its floor. The measure keeps growing if each floor exceeds the floor before it by more than a slack.
 *
 * <p>Floors ignore peaks, and a sawtooth whose period is below half of the series. One or two steps cannot raise three floors in a row.
 * A leak raises every floor, also beneath a sawtooth.
 */
final class LeakRule {
  /** A shorter life ends before Java has compiled its code and the caches have filled. */
  static final Duration SPAN_MIN = Duration.ofMinutes(10);
  /** Each part then has two samples, so that a single peak is no floor. */
  static final int SAMPLES_MIN = 12;
  private static final int PARTS = 4;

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
    return IntStream.range(1, PARTS).allMatch(part -> floors.get(part) - floors.get(part - 1) > slack)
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
