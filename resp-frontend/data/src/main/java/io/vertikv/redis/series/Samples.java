package io.vertikv.redis.series;

import java.util.Arrays;

/** A buffer of decoded samples. Searches need ascending times. */
final class Samples {
  private static final int CAPACITY_MIN = 4;

  long[] times = new long[CAPACITY_MIN];
  double[] values = new double[CAPACITY_MIN];
  int size;
  private long[] scratch;

  void reserve(int capacity) {
    if (capacity <= times.length) return;
    times = Arrays.copyOf(times, Math.max(capacity, 2 * times.length));
    values = Arrays.copyOf(values, times.length);
  }

  /** Room for one number per sample, which a decoder reuses for chunk after chunk. */
  long[] scratch() {
    if (scratch == null || scratch.length < times.length) scratch = new long[times.length];
    return scratch;
  }

  long lastTime() { return times[size - 1]; }

  void add(long time, double value) {
    reserve(size + 1);
    times[size] = time;
    values[size++] = value;
  }

  void addAll(Samples other, int from, int until) {
    reserve(size + until - from);
    System.arraycopy(other.times, from, times, size, until - from);
    System.arraycopy(other.values, from, values, size, until - from);
    size += until - from;
  }

  void insert(int at, long time, double value) {
    reserve(size + 1);
    move(at, at + 1);
    times[at] = time;
    values[at] = value;
  }

  /** The number of samples before the time. */
  int countBefore(long time) {
    int at = Arrays.binarySearch(times, 0, size, time);
    return at < 0 ? -at - 1 : at;
  }

  int countUpTo(long time) { return time == Long.MAX_VALUE ? size : countBefore(time + 1); }

  void removeBetween(long from, long to) { move(countUpTo(to), countBefore(from)); }

  void keepBetween(long from, long to) {
    size = countUpTo(to);
    move(countBefore(from), 0);
  }

  /** NaN is never kept. */
  void keepValues(double min, double max) {
    int kept = 0;
    for (int i = 0; i < size; i++) {
      times[kept] = times[i];
      values[kept] = values[i];
      if (values[i] >= min && values[i] <= max) kept++;
    }
    size = kept;
  }

  /** Shifts all samples from one index on to another index. */
  private void move(int from, int to) {
    if (from == to) return;
    System.arraycopy(times, from, times, to, size - from);
    System.arraycopy(values, from, values, to, size - from);
    size += to - from;
  }

  void reverse() {
    for (int low = 0, high = size - 1; low < high; low++, high--) {
      long time = times[low];
      times[low] = times[high];
      times[high] = time;
      double value = values[low];
      values[low] = values[high];
      values[high] = value;
    }
  }
}
