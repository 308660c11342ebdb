package io.vertikv.proof.run;

import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides whether a measure of a process keeps growing. The first third of the samples is the warm-up. The rest is divided into four
 * parts, and the lowest sample of a part is its floor. The measure keeps growing if each floor exceeds the floor before it by more than a
 * slack, or if the floors rise by several slacks in all, apart from their greatest step.
 *
 * <p>Floors ignore peaks, one step, and a sawtooth whose period is below half of the series. A sawtooth that is longer than a part can
 * hide a leak, so a run must be long beside the cycles of compactions. The floors of a noisy measure rise by chance too, so the slack is
 * at least the median difference between neighbouring samples. A steady leak cannot hide in that, because a part has several samples.
 */
public final class LeakRule {
  /** Each part then has two samples, so that a single peak is no floor. */
  public static final int SAMPLES_MIN = 12;
  private static final int PARTS = 4;
  private static final int SLACKS_BESIDE_ONE_STEP = 4;

  /** @param slack the caller's slack, or the noise of the samples if that is greater */
  public record Trend(List<Long> floors, long slack) {
    public boolean keepsGrowing() {
      LongSummaryStatistics rises = IntStream.range(1, PARTS)
          .mapToLong(part -> floors.get(part) - floors.get(part - 1)).summaryStatistics();
      return rises.getMin() > slack || rises.getSum() - Math.max(0, rises.getMax()) > SLACKS_BESIDE_ONE_STEP * slack;
    }

    @Override
    public String toString() {
      return floors.stream().map(Object::toString).collect(Collectors.joining(" ", "floors ", ", slack " + slack));
    }
  }

  private LeakRule() {}

  /**
   * Judges samples that were taken at roughly even intervals.
   *
   * @param samples at least {@link #SAMPLES_MIN}
   * @param slack by how much a floor may rise without a leak
   */
  public static Trend judge(List<Long> samples, long slack) {
    if (samples.size() < SAMPLES_MIN) throw new IllegalArgumentException(samples.size() + " samples are too few");
    List<Long> warm = samples.subList(samples.size() / 3, samples.size());
    List<Long> floors = IntStream.range(0, PARTS)
        .mapToObj(part -> Collections.min(warm.subList(part * warm.size() / PARTS, (part + 1) * warm.size() / PARTS)))
        .toList();
    return new Trend(floors, Math.max(slack, noise(warm)));
  }

  private static long noise(List<Long> samples) {
    long[] differences = IntStream.range(1, samples.size())
        .mapToLong(at -> Math.abs(samples.get(at) - samples.get(at - 1))).sorted().toArray();
    return differences[differences.length / 2];
  }
}
