package io.vertikv.store.background;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The share of their configured rates that all kinds of a store's background work may use. The share is the lower of what clients leave and what
 * engines leave, and never below a floor, so that the work ends.
 *
 * <p>The store learns how long commits usually take without background work. A commit is <em>late</em> if it takes clearly longer than the usual
 * 99th percentile. Each second the share rises by a step, and falls by a step for each half percent of late commits. At the floor the store goes
 * on learning, so a load that has changed by itself does not keep the work slow. While clients queue, the share falls whatever commits take.
 *
 * <p>Any thread, except {@link #secondPassed}.
 */
public final class BackgroundShare {
  /** The limit of {@code snapshot.slowdown-max}. It is a constant, because the time limits of other nodes rest on it. */
  public static final int SLOWDOWN_MAX = 8;
  /** The time limits of transfers assume this lowest rate: the floor of the 8 MB/s that one snapshot gets with the default settings. */
  public static final long BYTES_PER_MILLI_MIN = (8 << 10) / SLOWDOWN_MAX;

  private static final double SLOWEST_SHARE = 0.01;
  private static final double LATE_SHARE_PER_STEP = 0.005;
  /** Among few commits, a single late one is no reason for many steps. */
  private static final double LATE_COMMITS_PER_STEP_MIN = 0.5;
  private static final double STEP = 1.25;
  private static final int STEPS_DOWN_MAX = 4;
  /** The usual 99th percentile is the median of so many seconds, so a single pause or a load that has ended does not count. */
  private static final int USUAL_SECONDS = 9;
  /** With fewer commits the store has next to no writers. */
  private static final int COMMITS_PER_SECOND_MIN = 10;
  /** A commit is counted in a later bucket. */
  private static final int NO_CLIENTS = 0;
  /** An ingestion, and the compactions after an erasure, follow the last bytes of a transfer. */
  private static final int SECONDS_AFTER_WORK = 5;
  /** From this mean wait for a loop on, its clients count as queueing. */
  private static final int LAG_MILLIS_QUEUEING = 25;
  /** The background is at its floor while the engine still allows clients a sixteenth of the highest rate. */
  private static final double PRESSURE_AT_FLOOR = 0.5;

  /**
   * What a store has measured in the last second.
   *
   * @param clientsWait whether connections wait for admission
   * @param lagMillis how long a request waits for the slowest loop
   * @param pressure of the store's engine, from 0 to 1
   * @param otherPressures by store
   */
  public record Signals(boolean clientsWait, int lagMillis, double pressure, Map<Long, Double> otherPressures) {
    private static final Signals NONE = new Signals(false, 0, 0, Map.of());
  }

  private final double floor;
  private final List<CommitHistogram> loops = new CopyOnWriteArrayList<>();
  /** For each of the last seconds in which the store has learned. */
  private final int[] slowBuckets = new int[USUAL_SECONDS];
  private int nextSecond;
  private int secondsSinceWork = SECONDS_AFTER_WORK;
  private volatile boolean claimed;
  private volatile double leftByClients = 1;
  /** Work begins slowly beside clients, because its first second would otherwise delay them before anything is measured. */
  private volatile double atFirst = 1;
  private volatile Signals signals = Signals.NONE;

  /** @param slowdownMax the rates are divided by this number at most; 1: they never fall */
  public BackgroundShare(int slowdownMax) {
    floor = 1.0 / slowdownMax;
  }

  /** For one loop, which reports its commits there. */
  public CommitHistogram newCommitHistogram() {
    CommitHistogram times = new CommitHistogram();
    loops.add(times);
    return times;
  }

  /** The share for light work that never ends, such as checks. Commits beside such work count as the usual ones. */
  public double current() {
    return Math.min(leftByClients, leftByEngine(signals.pressure));
  }

  /** The share for work that the caller does now, and that may make commits late. */
  public double claim() {
    claimed = true;
    return Math.min(atFirst, current());
  }

  /** As {@link #claim}, for work that another store must write. */
  public double claimFor(long store) {
    return Math.min(claim(), leftByEngine(signals.otherPressures.getOrDefault(store, 0.0)));
  }

  /** The share for work that all stores write while no client may, such as a restore. The commits and the lag are then the work's own. */
  public double ofSlowestEngine() {
    Signals now = signals;
    return leftByEngine(now.otherPressures.values().stream().reduce(now.pressure, Math::max));
  }

  private double leftByEngine(double pressure) { return Math.pow(floor, Math.min(1, pressure / PRESSURE_AT_FLOOR)); }

  /** One thread at a time. */
  public void secondPassed(Signals measured) {
    signals = measured;
    int[] second = new int[CommitHistogram.BUCKETS];
    for (CommitHistogram loop : loops) loop.drainTo(second);
    secondsSinceWork = claimed ? 0 : Math.min(SECONDS_AFTER_WORK, secondsSinceWork + 1);
    claimed = false;
    boolean works = secondsSinceWork < SECONDS_AFTER_WORK;
    int slow = slowBucket(second);
    // Without clients, a lag comes from the background work itself and delays no request.
    boolean queueing = measured.clientsWait || slow != NO_CLIENTS && measured.lagMillis >= LAG_MILLIS_QUEUEING;
    if (!queueing && (!works || leftByClients == floor)) {
      slowBuckets[nextSecond] = slow;
      nextSecond = (nextSecond + 1) % USUAL_SECONDS;
    }
    int usual = Arrays.stream(slowBuckets).sorted().toArray()[USUAL_SECONDS / 2];
    if (queueing) step(-STEPS_DOWN_MAX);
    else if (!works) leftByClients = 1;
    // Clients that have come during the work have no usual times yet, and those are learned only at the floor.
    else if (usual == NO_CLIENTS) leftByClients = slow == NO_CLIENTS ? 1 : floor;
    else step(steps(second, usual + 1));
    atFirst = works || usual == NO_CLIENTS ? 1 : 2 * floor;
  }

  private void step(double steps) {
    leftByClients = Math.clamp(Math.min(atFirst, leftByClients) * Math.pow(STEP, steps), floor, 1);
  }

  /** The bucket of the 99th percentile. */
  private static int slowBucket(int[] second) {
    int all = sumFrom(second, 0);
    if (all < COMMITS_PER_SECOND_MIN) return NO_CLIENTS;
    int bucket = second.length - 1;
    while (sumFrom(second, bucket) <= all * SLOWEST_SHARE) bucket--;
    return bucket;
  }

  /** Negative: the share falls. */
  private static double steps(int[] second, int lastBucketInTime) {
    double latePerStep = Math.max(LATE_COMMITS_PER_STEP_MIN, sumFrom(second, 0) * LATE_SHARE_PER_STEP);
    return Math.max(-STEPS_DOWN_MAX, 1 - sumFrom(second, lastBucketInTime + 1) / latePerStep);
  }

  private static int sumFrom(int[] second, int firstBucket) {
    return Arrays.stream(second).skip(firstBucket).sum();
  }
}
