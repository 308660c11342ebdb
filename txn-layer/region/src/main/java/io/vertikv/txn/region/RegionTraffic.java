package io.vertikv.txn.region;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;

/**
 * What the leader of a region has run, since this replica was opened: how many operations read and wrote, how much, and a
 * sample of where. Only for the region's loop. Reads that followers answer, and those that leave the loop, are not in it.
 */
public final class RegionTraffic {
  /** The lowest and the highest key of one operation. */
  public record Sample(byte[] lowest, byte[] highest) {
    /** Whether a split at this key would make the operation a transaction over two regions. */
    public boolean spans(byte[] border) {
      return Arrays.compareUnsigned(lowest, border) < 0 && Arrays.compareUnsigned(highest, border) >= 0;
    }
  }

  private static final int SAMPLE_MAX = 128;
  /** One of half as many operations, on average, is taken into the sample. */
  private static final int GAP_MAX = 64;
  /** The listener for load runs once for so many samples, which stand for about 250 operations, and for so much time on the loop. */
  private static final int SAMPLES_PER_NOTICE = 8;
  private static final long RUN_NANOS_PER_NOTICE = 50_000_000;

  private final RandomGenerator random;
  /** The latest; a ring. Null entries, or no array at all: not so many yet. */
  private Sample[] sample;
  private int next;
  private int untilSampled;
  private final LongAdder directReads = new LongAdder();
  private long reads;
  private long writes;
  private long writtenBytes;
  private long runNanos;
  private volatile Runnable loadListener = () -> {};

  public RegionTraffic(RandomGenerator random) { this.random = random; }

  public long reads() { return reads + directReads(); }

  public long directReads() { return directReads.sum(); }

  public long writes() { return writes; }

  public long writtenBytes() { return writtenBytes; }

  /** How long its operations have run on the loop. */
  public long runNanos() { return runNanos; }

  public void ranFor(long nanos) {
    if ((runNanos + nanos) / RUN_NANOS_PER_NOTICE != runNanos / RUN_NANOS_PER_NOTICE) loadListener.run();
    runNanos += nanos;
  }

  /** The listener runs now and then while the region has load, on any thread. A few operations do not run it. */
  public void onLoad(Runnable listener) {
    loadListener = listener;
  }

  public void ran(RegionOperation operation, long written) {
    if (operation instanceof CanaryWrite) return;
    if (operation.mode() == RegionOperation.Mode.READ) reads++;
    else writes++;
    writtenBytes += written;
    if (!isSampled()) return;
    List<byte[]> keys = new ArrayList<>();
    operation.routingKeys(keys::add);
    if (!keys.isEmpty()) sample(keys);
  }

  /** A {@link DirectRead} has read a key. Any thread. It takes no time of the region's loop, so a split would not speed it up. */
  public void readDirectly() {
    directReads.increment();
  }

  /** After how many operations the next one is sampled. */
  public static int nextGap(RandomGenerator random) {
    return 1 + random.nextInt(GAP_MAX);
  }

  private boolean isSampled() {
    if (--untilSampled > 0) return false;
    untilSampled = nextGap(random);
    return true;
  }

  /** The keys of one operation in this region; at least one. Any thread. */
  public synchronized void sample(List<byte[]> keys) {
    if (sample == null) sample = new Sample[SAMPLE_MAX];
    sample[next] = new Sample(Collections.min(keys, Arrays::compareUnsigned),
        Collections.max(keys, Arrays::compareUnsigned));
    next = (next + 1) % SAMPLE_MAX;
    if (next % SAMPLES_PER_NOTICE == 0) loadListener.run();
  }

  /** Some recent operations, in no order; they are not kept. */
  public synchronized List<Sample> takeSample() {
    if (sample == null) return List.of();
    List<Sample> taken = Arrays.stream(sample).filter(Objects::nonNull).toList();
    sample = null;
    next = 0;
    return taken;
  }
}
