package io.vertikv.resp.session.stats;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Which slots and keys the commands of one loop use. A command costs one decrement; when the countdown ends, the command's keys are counted
 * for all commands since the last sample. An idle loop samples every command, and a busy one about {@value #SAMPLES_PER_SECOND} keys a second.
 * Only its loop writes. Other threads may read figures that lag.
 */
public final class KeySampler {
  /** Slots are counted in so many equal bands. */
  public static final int BANDS = 128;
  public static final int SLOTS_PER_BAND = KeyHash.SLOTS / BANDS;
  static final int SAMPLES_PER_SECOND = 2_000;
  private static final int STRIDE_MAX = 1 << 20;
  /** Of a command with more keys, evenly spaced ones stand for all. */
  private static final int KEYS_PER_COMMAND_MAX = 16;
  /** 2^32 divided by the golden ratio. Its multiples have no period with which a client's pattern of commands could coincide. */
  private static final int GOLDEN_STEP = 0x9E3779B9;

  private final long[] reads = new long[BANDS];
  private final long[] writes = new long[BANDS];
  private final HotKeySketch sketch = new HotKeySketch();
  private final SampledCommand sampled = new SampledCommand();
  private volatile List<HotKey> hotKeys = List.of();
  private volatile long accesses;
  private int countdown = 1;
  /** Where the countdown began. */
  private int gap = 1;
  /** The mean gap. */
  private int stride = 1;
  private int phase;
  private int samples;
  private long keysThisSecond;

  public void ran(BoundCommand route, Args args) {
    if (--countdown == 0) sample(route, args);
  }

  private void sample(BoundCommand route, Args args) {
    // Only Redis keys lie in slots.
    boolean inSlots = route.handler != null && route.space == KeySpaces.REDIS;
    int cost = inSlots ? Math.max(1, sampled.count(route, args)) : 1;
    keysThisSecond += (long) gap * cost;
    samples += cost;
    // A sudden load must not be sampled at the idle rate until the second ends.
    if (samples > 2 * SAMPLES_PER_SECOND) {
      stride = Math.min(STRIDE_MAX, stride * 8);
      samples = SAMPLES_PER_SECOND;
    }
    restart();
  }

  private void restart() {
    phase += GOLDEN_STEP;
    gap = 1 + (int) (Integer.toUnsignedLong(phase) * (2L * stride - 1) >>> Integer.SIZE);
    countdown = gap;
  }

  /** Call it once a second, on the loop. */
  public void secondPassed() {
    hotKeys = sketch.secondPassed();
    accesses = sketch.accesses();
    stride = Math.clamp(keysThisSecond / SAMPLES_PER_SECOND, 1, STRIDE_MAX);
    keysThisSecond = 0;
    samples = 0;
    if (gap >= 2 * stride) restart();
  }

  /** The estimated reads of keys in a band since the start. */
  public long reads(int band) { return reads[band]; }

  public long writes(int band) { return writes[band]; }

  /** As of the end of the last second, the hottest first. */
  public List<HotKey> hotKeys() { return hotKeys; }

  /** Per second, of all keys, over the same time as the rates of {@link #hotKeys}. */
  public long accesses() {
    return accesses;
  }

  /** One object for all samples, since a lambda that captures the arguments would be allocated for each. */
  private final class SampledCommand implements IntConsumer {
    private int keys;
    /** Null during the first pass, which only counts the keys. */
    private Args args;
    private boolean write;
    private int every;
    private int skipped;

    /** Returns about how many keys it has counted. */
    int count(BoundCommand route, Args of) {
      keys = 0;
      route.command.keys().each(of, this);
      every = Math.max(1, Math.ceilDiv(keys, KEYS_PER_COMMAND_MAX));
      int counted = keys / every;
      skipped = Math.floorMod(phase >>> 8, every);
      write = route.mode != Mode.READ;
      args = of;
      route.command.keys().each(of, this);
      args = null;
      return counted;
    }

    @Override
    public void accept(int position) {
      keys++;
      if (args == null || ++skipped < every) return;
      skipped = 0;
      long weight = (long) gap * every;
      int slot = KeyHash.slot(args.buffer(), args.offset(position), args.length(position));
      long[] bands = write ? writes : reads;
      bands[slot / SLOTS_PER_BAND] += weight;
      sketch.add(args.db(), args.buffer(), args.offset(position), args.length(position), slot, write, weight);
    }
  }
}
