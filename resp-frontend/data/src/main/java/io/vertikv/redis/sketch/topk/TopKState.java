package io.vertikv.redis.sketch.topk;

import io.vertikv.redis.sketch.Grid;
import io.vertikv.redis.sketch.SketchImage;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/**
 * Stored as {@code k varint | width varint | depth varint | decay f64 | draws u32 | item bytes varint}. The array has the buckets,
 * then the heap. Each of their entries is {@code fingerprint u32 | count u32}, little-endian. Text i is the item of the heap's entry i.
 *
 * @param draws     how many random numbers were used, modulo 2^32
 * @param itemBytes of the items in the heap
 */
record TopKState(int k, Grid grid, double decay, int draws, long itemBytes) {
  static final int ENTRY_BYTES = 8;
  /** What Redis' form takes at most for an entry of the heap, without its item. */
  private static final int SAVED_ENTRY_BYTES = 32;

  TopKState {
    SketchImage.require(k > 0 && decay > 0 && decay <= 1 && itemBytes >= 0);
    if (itemBytes > SketchImage.BYTES_MAX - grid.bytes() - (long) k * SAVED_ENTRY_BYTES) throw SketchImage.TOO_LARGE;
  }

  static TopKState empty(long k, long width, long depth, double decay) {
    return new TopKState(Math.clamp(k, 0, Integer.MAX_VALUE), Grid.of(width, depth, ENTRY_BYTES), decay, 0, 0);
  }

  static TopKState decode(byte[] state) {
    ByteReader in = new ByteReader(state);
    TopKState decoded = empty(in.varint(), in.varint(), in.varint(), Double.longBitsToDouble(in.u64()))
        .with(in.u32(), in.varint());
    in.expectEnd();
    return decoded;
  }

  TopKState with(int newDraws, long newItemBytes) { return new TopKState(k, grid, decay, newDraws, newItemBytes); }

  /** The offset of an entry of the heap. */
  int entry(int place) { return grid.bytes() + place * ENTRY_BYTES; }

  int arrayBytes() { return entry(k); }

  byte[] encode() {
    return new ByteWriter().varint(k).varint(grid.width()).varint(grid.depth()).u64(Double.doubleToLongBits(decay))
        .u32(draws).varint(itemBytes).finish();
  }
}
