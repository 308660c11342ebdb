package io.vertikv.redis.sketch.tdigest;

import java.util.List;
import java.util.function.IntPredicate;

/**
 * The estimates of a digest. A centroid stands at the middle of its ranks, and values between two centroids are interpolated.
 * A single observation is exact: it fills the half rank on each side. The order of operations is that of Redis, so that the last digits agree.
 */
final class Estimates {
  private static final double HALF = 0.5;
  private static final long RANK_IF_EMPTY = -2;

  private final List<Centroid> centroids;
  private final double min;
  private final double max;
  private final double total;
  /** At i, the weight of the centroids before centroid i. */
  private final double[] before;
  private final int last;

  Estimates(TDigest digest) {
    digest.compress();
    centroids = digest.centroids();
    min = digest.state().min();
    max = digest.state().max();
    total = (double) digest.state().weight();
    last = centroids.size() - 1;
    before = new double[centroids.size() + 1];
    for (int i = 0; i <= last; i++) before[i + 1] = before[i] + weight(i);
  }

  double quantile(double fraction) {
    if (last <= 0) return last < 0 ? Double.NaN : mean(0);
    double rank = fraction * total;
    if (rank < 1) return min;
    if (rank < middle(0)) return min + (rank - 1) / (weight(0) / 2 - 1) * (mean(0) - min);
    if (rank > total - 1) return max;
    if (rank >= middle(last))
      return weight(last) <= 2 ? max : max - (total - rank - 1) / (weight(last) / 2 - 1) * (max - mean(last));
    int right = first(i -> middle(i) > rank);
    int left = right - 1;
    if (centroids.get(left).isSingle() && rank - middle(left) < HALF) return mean(left);
    if (centroids.get(right).isSingle() && middle(right) - rank <= HALF) return mean(right);
    double fromLeft = rank - middle(left) - exactPart(left);
    double toRight = middle(right) - rank - exactPart(right);
    double value = (mean(left) * toRight + mean(right) * fromLeft) / (toRight + fromLeft);
    return Double.isNaN(value) ? mean(left) : Math.max(mean(left), Math.min(value, mean(right)));
  }

  /** The fraction of the observations below the value, with half of the equal ones. */
  double fractionBelow(double value) {
    if (last < 0) return Double.NaN;
    if (value < min || value > max) return value < min ? 0 : 1;
    if (last == 0) return HALF;
    if (value < mean(0)) return tail(value - min, mean(0) - min, 0);
    if (value > mean(last)) return 1 - tail(max - value, max - mean(last), last);
    int right = first(i -> mean(i) >= value);
    if (mean(right) == value) {
      if (right == last) return 1 - HALF / total;
      int end = mean(last) == value ? last + 1 : first(i -> mean(i) > value);
      return (before[right] + (before[end] - before[right]) / 2) / total;
    }
    int left = right - 1;
    double ranks = middle(right) - middle(left) - exactPart(left) - exactPart(right);
    double passed = ranks == 0 ? 0 : ranks * (value - mean(left)) / (mean(right) - mean(left));
    return (middle(left) + exactPart(left) + passed) / total;
  }

  /** Between an extreme, which is one observation, and the outermost centroid. */
  private double tail(double distance, double width, int centroid) {
    return distance == 0 ? HALF / total : (1 + distance / width * (weight(centroid) / 2 - 1)) / total;
  }

  long rank(double value, boolean reverse) {
    if (last < 0) return RANK_IF_EMPTY;
    if (value < min || value > max) return (value < min) == reverse ? (long) total : -1;
    double below = fractionBelow(value) * total;
    // A half is rounded towards the end from which the rank counts.
    return (long) (reverse ? total - (double) Math.round(below) : Math.ceil(below - HALF));
  }

  double byRank(long rank, boolean reverse) {
    if (last < 0) return Double.NaN;
    if (rank == 0) return reverse ? max : min;
    if ((double) rank >= total) return reverse ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    return quantile((reverse ? total - (double) rank - 1 : (double) rank) / total);
  }

  /** The mean of the observations between two quantiles. */
  double trimmedMean(double low, double high) {
    if (last <= 0) return last < 0 ? Double.NaN : mean(0);
    double from = Math.floor(total * low);
    double to = Math.ceil(total * high);
    double sum = 0;
    double count = 0;
    for (int i = 0; i <= last && before[i] < to; i++) {
      double taken = Math.min(to - before[i], weight(i) - Math.clamp(from - before[i], 0, weight(i)));
      sum += mean(i) * taken;
      count += taken;
    }
    return sum / count;
  }

  /** The first centroid that passes a test which the last one passes, by bisection. */
  private int first(IntPredicate test) {
    int low = 0;
    int high = last;
    while (low < high) {
      int between = (low + high) >>> 1;
      if (test.test(between)) high = between;
      else low = between + 1;
    }
    return low;
  }

  private double mean(int i) { return centroids.get(i).mean(); }

  private double weight(int i) { return (double) centroids.get(i).weight(); }

  private double middle(int i) { return before[i] + weight(i) / 2; }

  private double exactPart(int i) { return centroids.get(i).isSingle() ? HALF : 0; }
}
