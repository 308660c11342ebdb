package io.vertikv.store.health;

import java.util.Arrays;

/** The median of the last five samples, which ignores one or two outliers. It starts with zeros. */
public final class RecentMedian {
  private final int[] samples = new int[5];
  private int next;

  public void add(int sample) {
    samples[next] = sample;
    next = (next + 1) % samples.length;
  }

  public int median() {
    int[] sorted = samples.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }
}
