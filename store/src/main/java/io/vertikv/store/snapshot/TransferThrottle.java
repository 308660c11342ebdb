package io.vertikv.store.snapshot;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Lowers the rates of a store's snapshots and of its catching up of other stores while they delay the writes of clients.
 *
 * <p>The throttle learns how long commits usually take while nothing is transferred. A commit is <em>late</em> if it takes clearly longer
 * than the usual 99th percentile. Each second the rates rise by a step, and fall by a step for each half percent of late commits. At the
 * lowest rates the throttle goes on learning, so a load that has changed by itself does not keep transfers slow.
 *
 * <p>Any thread, except {@link #secondPassed}.
 */
public final class TransferThrottle {
  /** The limit of {@code snapshot.slowdown-max}. It is a constant, because the time limits of other nodes rest on it. */
  public static final int SLOWDOWN_MAX = 8;
  /** The time limits of transfers assume this lowest rate: 8 MB/s, which one snapshot gets with the default settings, fully throttled. */
  public static final long BYTES_PER_MILLI_MIN = (8 << 10) / SLOWDOWN_MAX;
  /** Two for each doubling of the time, from a microsecond to a minute. */
  private static final int BUCKETS = 52;
  private static final double SLOWEST_SHARE = 0.01;
  private static final double LATE_SHARE_PER_STEP = 0.005;
  /** Among few commits, a single late one is no reason for many steps. */
  private static final double LATE_COMMITS_PER_STEP_MIN = 0.5;
  private static final double STEP = 1.25;
  private static final int STEPS_DOWN_MAX = 4;
  /** The usual 99th percentile is the median of so many seconds, so a single pause or a load that has ended does not count. */
  private static final int USUAL_SECONDS = 9;
  /** With fewer commits the store has next to no clients, and transfers have their full rates. */
  private static final int COMMITS_PER_SECOND_MIN = 10;
  /** A commit is counted in a later bucket. */
  private static final int NO_CLIENTS = 0;
  /** An ingestion, and the compactions after an erasure, follow the last bytes of a transfer. */
  private static final int SECONDS_AFTER_TRANSFER = 5;

  private final double shareMin;
  private final AtomicIntegerArray commits = new AtomicIntegerArray(BUCKETS);
  /** For each of the last seconds in which the throttle has learned. */
  private final int[] slowBuckets = new int[USUAL_SECONDS];
  private int nextSecond;
  private volatile boolean transferred;
  private volatile double share = 1;
  private int secondsSinceTransfer = SECONDS_AFTER_TRANSFER;

  /** @param slowdownMax the rates are divided by this number at most; 1: they never fall */
  public TransferThrottle(int slowdownMax) {
    shareMin = 1.0 / slowdownMax;
  }

  /** The share of their configured rates that transfers may use. */
  public double share() {
    return share;
  }

  /** A batch of writes was committed this long after it was proposed. */
  public void committed(long nanos) {
    long micros = Math.max(2, nanos / 1000);
    int doublings = Long.SIZE - 1 - Long.numberOfLeadingZeros(micros);
    commits.incrementAndGet(Math.min(BUCKETS - 1, 2 * doublings + (int) ((micros >>> (doublings - 1)) & 1)));
  }

  void transferred() { transferred = true; }

  /** One thread at a time. */
  public void secondPassed() {
    int[] second = new int[BUCKETS];
    for (int bucket = 0; bucket < BUCKETS; bucket++) second[bucket] = commits.getAndSet(bucket, 0);
    secondsSinceTransfer = transferred ? 0 : Math.min(SECONDS_AFTER_TRANSFER, secondsSinceTransfer + 1);
    transferred = false;
    boolean transferring = secondsSinceTransfer < SECONDS_AFTER_TRANSFER;
    if (!transferring || share == shareMin) {
      slowBuckets[nextSecond] = slowBucket(second);
      nextSecond = (nextSecond + 1) % USUAL_SECONDS;
    }
    int usual = Arrays.stream(slowBuckets).sorted().toArray()[USUAL_SECONDS / 2];
    // Clients that have come during a transfer have no usual times yet, and those are learned only at the lowest rates.
    if (usual == NO_CLIENTS) share = transferring && slowBucket(second) != NO_CLIENTS ? shareMin : 1;
    else if (transferring) share = Math.clamp(share * Math.pow(STEP, steps(second, usual + 1)), shareMin, 1);
    // The next transfer begins slowly, because its first second would otherwise delay clients before anything is measured.
    else
      share = Math.min(1, 2 * shareMin);
  }

  /** The bucket of the 99th percentile. */
  private static int slowBucket(int[] second) {
    int all = sumFrom(second, 0);
    if (all < COMMITS_PER_SECOND_MIN) return NO_CLIENTS;
    int bucket = BUCKETS - 1;
    while (sumFrom(second, bucket) <= all * SLOWEST_SHARE) bucket--;
    return bucket;
  }

  /** Negative: the rates fall. */
  private static double steps(int[] second, int lastBucketInTime) {
    double latePerStep = Math.max(LATE_COMMITS_PER_STEP_MIN, sumFrom(second, 0) * LATE_SHARE_PER_STEP);
    return Math.max(-STEPS_DOWN_MAX, 1 - sumFrom(second, lastBucketInTime + 1) / latePerStep);
  }

  private static int sumFrom(int[] second, int firstBucket) {
    return Arrays.stream(second).skip(firstBucket).sum();
  }
}
