package io.vertikv.store.admission;

/**
 * The bounds of an {@link AdmissionWindow}.
 *
 * @param queueMillis how long commands may wait for each other inside the cluster; 0: all commands are admitted at once
 * @param bytesMin added to each window, or less if commands are short, so that the loops of a cluster get equal shares
 * @param bytesAtRest the window while nothing has shown that the cluster is at its limit. Distance and slow disks enlarge it
 */
public record AdmissionLimits(long queueMillis, long bytesMin, long bytesAtRest) {
  public static final int QUEUE_MILLIS = 20;
  public static final AdmissionLimits DEFAULT = new AdmissionLimits(QUEUE_MILLIS, 32 << 10, 128 << 10);
  /** What a query of an index or a statement of SQL counts as, because its length says little about its cost. */
  public static final int COSTLY_WORK_BYTES = 4 << 10;
  private static final int COSTLY_REST_DIVISOR = 4;

  public AdmissionLimits {
    if (queueMillis < 0 || bytesMin < 1 || bytesAtRest < bytesMin)
      throw new IllegalArgumentException(
          "a queue of " + queueMillis + " ms with a window from " + bytesMin + " to " + bytesAtRest + " bytes");
  }

  /** The window at rest is smaller, because a sudden crowd fills it before anything is known about the cost of its work. */
  public AdmissionLimits forCostlyWork() {
    return new AdmissionLimits(queueMillis, bytesMin, Math.max(bytesMin, bytesAtRest / COSTLY_REST_DIVISOR));
  }

  public AdmissionLimits withQueueMillis(long millis) {
    return new AdmissionLimits(millis, bytesMin, bytesAtRest);
  }
}
