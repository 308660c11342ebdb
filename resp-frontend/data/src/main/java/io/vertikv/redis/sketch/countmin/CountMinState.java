package io.vertikv.redis.sketch.countmin;

import io.vertikv.redis.sketch.Grid;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/**
 * Stored as {@code width varint | depth varint | count u64}. A cell is an unsigned counter of 32 bits.
 *
 * @param count the sum of all increments, modulo 2^64
 */
record CountMinState(Grid grid, long count) {
  static CountMinState of(long width, long depth, long count) {
    return new CountMinState(Grid.of(width, depth, Integer.BYTES), count);
  }

  static CountMinState decode(byte[] state) {
    ByteReader in = new ByteReader(state);
    CountMinState decoded = of(in.varint(), in.varint(), in.u64());
    in.expectEnd();
    return decoded;
  }

  byte[] encode() { return new ByteWriter().varint(grid.width()).varint(grid.depth()).u64(count).finish(); }
}
