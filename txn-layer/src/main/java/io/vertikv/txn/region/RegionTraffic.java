package io.vertikv.txn.region;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * What the leader of a region has run, since this replica was opened: how many operations read and wrote, how much, and a
 * sample of where. Only for the region's loop. Reads that followers answer, and those that leave the loop, are not in it.
 */
public final class RegionTraffic {
  private static final int SAMPLE_MAX = 128;
  /** One of half as many operations, on average, is taken into the sample. */
  private static final int GAP_MAX = 64;

  private final RandomGenerator random;
  /** The latest; a ring. Null entries, or no array at all: not so many yet. */
  private byte[][] sample;
  private int next;
  private int untilSampled;
  private long reads;
  private long writes;
  private long writtenBytes;
  private boolean taken;
  private final Consumer<byte[]> first = this::takeFirst;

  public RegionTraffic(RandomGenerator random) { this.random = random; }

  public long reads() { return reads; }

  public long writes() { return writes; }

  public long writtenBytes() { return writtenBytes; }

  public void ran(RegionOperation operation, long written) {
    if (operation.mode() == RegionOperation.Mode.READ) reads++;
    else writes++;
    writtenBytes += written;
    if (--untilSampled > 0) return;
    untilSampled = 1 + random.nextInt(GAP_MAX);
    taken = false;
    operation.routingKeys(first);
  }

  private void takeFirst(byte[] key) {
    if (taken) return;
    taken = true;
    if (sample == null) sample = new byte[SAMPLE_MAX][];
    sample[next] = key;
    next = (next + 1) % SAMPLE_MAX;
  }

  /** Keys of operations that were run of late, in no order; they are not kept. */
  public List<byte[]> takeSample() {
    if (sample == null) return List.of();
    List<byte[]> keys = new ArrayList<>(SAMPLE_MAX);
    for (byte[] key : sample) if (key != null) keys.add(key);
    sample = null;
    next = 0;
    return keys;
  }
}
