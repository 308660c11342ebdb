package io.vertikv.txn.region;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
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

  private final RandomGenerator random;
  /** The latest; a ring. Null entries, or no array at all: not so many yet. */
  private Sample[] sample;
  private int next;
  private int untilSampled;
  private long reads;
  private long writes;
  private long writtenBytes;
  private long runNanos;

  public RegionTraffic(RandomGenerator random) { this.random = random; }

  public long reads() { return reads; }

  public long writes() { return writes; }

  public long writtenBytes() { return writtenBytes; }

  /** How long its operations have run on the loop. */
  public long runNanos() { return runNanos; }

  public void ranFor(long nanos) { runNanos += nanos; }

  public void ran(RegionOperation operation, long written) {
    if (operation instanceof CanaryWrite) return;
    if (operation.mode() == RegionOperation.Mode.READ) reads++;
    else writes++;
    writtenBytes += written;
    if (!isSampled()) return;
    List<byte[]> keys = new ArrayList<>();
    operation.routingKeys(keys::add);
    if (!keys.isEmpty())
      add(new Sample(Collections.min(keys, Arrays::compareUnsigned), Collections.max(keys, Arrays::compareUnsigned)));
  }

  /** A {@link DirectRead} has run. */
  public void read(byte[] key, long nanos) {
    reads++;
    runNanos += nanos;
    if (isSampled()) add(new Sample(key, key));
  }

  private boolean isSampled() {
    if (--untilSampled > 0) return false;
    untilSampled = 1 + random.nextInt(GAP_MAX);
    return true;
  }

  private void add(Sample taken) {
    if (sample == null) sample = new Sample[SAMPLE_MAX];
    sample[next] = taken;
    next = (next + 1) % SAMPLE_MAX;
  }

  /** Some recent operations, in no order; they are not kept. */
  public List<Sample> takeSample() {
    if (sample == null) return List.of();
    List<Sample> taken = Arrays.stream(sample).filter(Objects::nonNull).toList();
    sample = null;
    next = 0;
    return taken;
  }
}
