package io.vertikv.redis.sketch.topk;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.sketch.StoredSketch;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.sketch.MurmurHash;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;

/**
 * A Top-K list, for one command. A bucket counts one item. Each occurrence of another item lowers the count with probability
 * decay^count, and that item takes the bucket when the count reaches 0.
 */
final class HeavyKeeper {
  private static final int FINGERPRINT_SEED = 1919;
  /** What a power and two logarithms cost, in accesses to the array. */
  private static final int STEPS_PER_DRAW = 16;
  private static final int FRACTION_BITS = 53;

  private final StoredSketch sketch;
  private final SparseBytes array;
  private final TopKState state;
  private final TopKHeap heap;
  private int draws;

  HeavyKeeper(StoredSketch sketch) {
    this.sketch = sketch;
    array = sketch.array();
    state = TopKState.decode(sketch.state());
    heap = new TopKHeap(sketch, state);
    draws = state.draws();
  }

  /** See {@link Grid#items}. */
  Iterable<Integer> items(Args args, int step) {
    return state.grid().items(array, args, step);
  }

  /** Returns the item that has left the list, or null. */
  byte[] add(Slice item, long increment) {
    long fingerprint = fingerprint(item);
    long estimate = 0;
    for (int line = 0; line < state.grid().depth(); line++)
      estimate = Math.max(estimate, addTo(state.grid().cell(array, item, line), fingerprint, increment));
    return heap.offer(item, fingerprint, estimate);
  }

  /** Returns the item's count in the bucket; 0 if the bucket stays with another item. */
  private long addTo(long bucket, long fingerprint, long increment) {
    long count = array.getU32(bucket + Integer.BYTES);
    long left = increment;
    if (count > 0 && array.getU32(bucket) != fingerprint) {
      while (count > 0) {
        double misses = missesBeforeDecay(count, fingerprint);
        if (misses >= (double) left) return 0;
        array.setU32(bucket + Integer.BYTES, --count);
        // The occurrence that empties the bucket counts for the new item.
        left -= (long) misses + (count > 0 ? 1 : 0);
      }
    }
    array.setU32(bucket, fingerprint);
    array.setU32(bucket + Integer.BYTES, count + left);
    return array.getU32(bucket + Integer.BYTES);
  }

  /** One draw from the geometric distribution stands for a draw at each occurrence. StrictMath is equal on all machines. */
  private double missesBeforeDecay(long count, long fingerprint) {
    if (state.decay() == 1) return 0;
    array.spend(STEPS_PER_DRAW);
    double probability = StrictMath.pow(state.decay(), (double) count);
    if (probability == 0) return Double.POSITIVE_INFINITY;
    byte[] seed = ByteBuffer.allocate(Long.BYTES).putInt(draws++).putInt((int) fingerprint).array();
    long bits = MurmurHash.of(seed, 0, seed.length, count) >>> (Long.SIZE - FRACTION_BITS);
    double uniform = Math.scalb((double) (bits + 1), -FRACTION_BITS);
    return Math.floor(StrictMath.log(uniform) / StrictMath.log1p(-probability));
  }

  boolean isListed(Slice item) { return heap.find(item, fingerprint(item)) != TopKHeap.ABSENT; }

  /** As in Redis, a listed item ignores its buckets that are below the list's lowest count. */
  long count(Slice item) {
    long fingerprint = fingerprint(item);
    long estimate = 0;
    for (int line = 0; line < state.grid().depth(); line++) {
      long bucket = state.grid().cell(array, item, line);
      if (array.getU32(bucket) == fingerprint) estimate = Math.max(estimate, array.getU32(bucket + Integer.BYTES));
    }
    return estimate < heap.count(0) && isListed(item) ? 0 : estimate;
  }

  record Listed(byte[] item, long count) {}

  /** The items whose count is not 0, the highest first. */
  List<Listed> list() {
    return sketch.texts().entrySet().stream().map(text -> new Listed(text.getValue(), heap.count(text.getKey())))
        .filter(each -> each.count() > 0).sorted(Comparator.comparingLong(Listed::count).reversed()).toList();
  }

  void save(Args command) { sketch.save(state.with(draws, heap.itemBytes()).encode(), command); }

  private static long fingerprint(Slice item) {
    return MurmurHash.of32(item.array(), item.offset(), item.length(), FINGERPRINT_SEED);
  }
}
