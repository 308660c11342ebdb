package io.vertikv.store.background;

import java.util.concurrent.atomic.AtomicIntegerArray;

/** A histogram of how long one loop's commits take. Only that loop writes, so a commit costs no atomic instruction. */
public final class CommitHistogram {
  /** Two for each doubling of the time, up to a minute. */
  static final int BUCKETS = 52;
  /** Shorter commits all count as this long, because clients hardly notice the difference. */
  private static final long MICROS_MIN = 512;

  private final AtomicIntegerArray counts = new AtomicIntegerArray(BUCKETS);
  /** The counts at the last {@link #drainTo}. Both may overflow, since only their difference is used. */
  private final int[] drained = new int[BUCKETS];

  CommitHistogram() {}

  /** A batch of writes was committed this long after it was proposed. */
  public void committed(long nanos) {
    long micros = Math.max(MICROS_MIN, nanos / 1000);
    int doublings = Long.SIZE - 1 - Long.numberOfLeadingZeros(micros);
    int bucket = Math.min(BUCKETS - 1, 2 * doublings + (int) ((micros >>> (doublings - 1)) & 1));
    counts.setOpaque(bucket, counts.getPlain(bucket) + 1);
  }

  /** Adds the commits since the last call. One thread at a time. */
  void drainTo(int[] histogram) {
    for (int bucket = 0; bucket < BUCKETS; bucket++) {
      int count = counts.getOpaque(bucket);
      histogram[bucket] += count - drained[bucket];
      drained[bucket] = count;
    }
  }
}
