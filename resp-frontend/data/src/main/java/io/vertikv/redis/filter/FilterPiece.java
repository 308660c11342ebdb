package io.vertikv.redis.filter;

import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.ArrayList;
import java.util.List;

/**
 * {@link #BYTES} of a filter in a backup or on their way to another server. Those that no chunk has are zeros.
 *
 * <pre>
 * version u8 = 1 | shape | number varint | (offset varint | bytes sized)*
 * </pre>
 *
 * @param chunks in ascending order, each within one layer
 */
record FilterPiece<S extends FilterShape>(S shape, long number, List<Chunk> chunks) {
  static final int BYTES = 1 << 20;
  private static final int VERSION = 1;
  private static final int CHUNKS_MAX = BYTES / SparseBytes.ROW_BYTES + FilterShape.LAYERS_MAX;

  record Chunk(long offset, byte[] bytes) {
    long end() { return offset + bytes.length; }
  }

  static <S extends FilterShape> FilterPiece<S> decode(byte[] bytes, FilterType<S> type) {
    ByteReader in = new ByteReader(bytes);
    if (in.u8() != VERSION) throw new MalformedBytes("a part of a filter of an unknown version");
    S shape = type.shape(in);
    long number = readNumber(in, shape);
    List<Chunk> chunks = new ArrayList<>();
    for (long from = number * BYTES; in.remaining() > 0; from = chunks.getLast().end()) {
      if (chunks.size() == CHUNKS_MAX) throw new MalformedBytes("too many chunks in a part of a filter");
      Chunk chunk = new Chunk(in.varint(), in.sized());
      boolean inLayer = chunk.bytes().length > 0 && chunk.bytes().length <= shape.restOfLayer(chunk.offset());
      if (!inLayer || chunk.offset() < from || chunk.end() > (number + 1) * BYTES)
        throw new MalformedBytes("a chunk outside of its part of a filter");
      chunks.add(chunk);
    }
    return new FilterPiece<>(shape, number, chunks);
  }

  static long count(FilterShape shape) { return Math.ceilDiv(shape.sizeBytes(), BYTES); }

  static long readNumber(ByteReader in, FilterShape shape) {
    long number = in.varint();
    if (number < 0 || number >= count(shape)) throw new MalformedBytes("a part outside of its filter");
    return number;
  }

  long end() { return Math.min((number + 1) * BYTES, shape.sizeBytes()); }

  /** Encodes a piece from blocks of bytes in ascending order. It joins neighbours, and leaves out blocks of zeros. */
  static final class Builder {
    private final FilterShape shape;
    private final ByteWriter out = new ByteWriter().u8(VERSION);
    private final ByteWriter chunk = new ByteWriter();
    private long chunkEnd;

    Builder(FilterShape shape, long number) {
      this.shape = shape;
      shape.writeTo(out);
      out.varint(number);
    }

    /** Ignores bytes beyond the end of the filter. */
    void add(long offset, byte[] block) {
      for (int done = 0; done < block.length && shape.contains(offset + done);) {
        long rest = shape.restOfLayer(offset + done);
        int count = (int) Math.min(block.length - done, rest);
        if (!isZero(block, done, done + count)) {
          if (offset + done != chunkEnd) endChunk();
          chunk.raw(block, done, count);
          chunkEnd = offset + done + count;
          if (count == rest) endChunk();
        }
        done += count;
      }
    }

    byte[] build() {
      endChunk();
      return out.finish();
    }

    private void endChunk() {
      if (chunk.length() > 0) out.varint(chunkEnd - chunk.length()).sized(chunk.finish());
      chunk.clear();
    }

    private static boolean isZero(byte[] bytes, int from, int to) {
      for (int i = from; i < to; i++) if (bytes[i] != 0) return false;
      return true;
    }
  }
}
