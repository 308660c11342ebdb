package io.vertikv.redis.series;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.List;

/**
 * A chunk or a node of a {@link ChunkTree}, as its parent knows it.
 *
 * <pre>
 * first time varint | last time - first time varint | samples varint | chunks varint | bytes varint | number varint
 * </pre>
 *
 * @param level  0: a chunk
 * @param bytes  of all its chunks
 * @param number names its row
 */
record Subtree(int level, long first, long last, long samples, long chunks, long bytes, long number) {
  static Subtree readFrom(ByteReader in, int level) {
    long first = in.varint();
    return new Subtree(level, first, first + in.varint(), in.varint(), in.varint(), in.varint(), in.varint());
  }

  static Subtree above(List<Subtree> children, long number) {
    long samples = 0;
    long chunks = 0;
    long bytes = 0;
    for (Subtree child : children) {
      samples += child.samples;
      chunks += child.chunks;
      bytes += child.bytes;
    }
    Subtree head = children.getFirst();
    return new Subtree(head.level + 1, head.first, children.getLast().last, samples, chunks, bytes, number);
  }

  void writeTo(ByteWriter out) {
    out.varint(first).varint(last - first).varint(samples).varint(chunks).varint(bytes).varint(number);
  }

  boolean isChunk() { return level == 0; }

  boolean overlaps(long from, long to) { return first <= to && last >= from; }
}
