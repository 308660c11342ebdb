package io.vertikv.redis.series;

import io.vertikv.redis.type.GarbageCollection;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Execution;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows of one series, under its generation. All are read by their exact keys, because retention leaves tombstones that a scan would step over.
 *
 * <pre>
 * 00 | mark u64    {@link Label}s, if there are any
 * 01 | number u64  a {@link Chunk}
 * 02 | number u64  a node:  version u8 = 1 | {@link Subtree}*
 * </pre>
 */
final class SeriesRows {
  private static final int LABELS = 0;
  /** "labels", 00, F5: the index of labels knows the row by the end of its key. */
  private static final long LABELS_MARK = 0x6C61_6265_6C73_00F5L;
  private static final int CHUNK = 1;
  private static final int NODE = 2;
  private static final int NODE_VERSION = 1;
  /** A longer run of chunks is deleted in the background. */
  private static final int DELETED_AT_ONCE_MAX = 16;
  /** For {@link Execution#spend}: so many samples are decoded and aggregated in the time of one row. */
  static final int SAMPLES_PER_ROW = 256;

  private record Node(long number, List<Subtree> children) {}

  private final Tx tx;
  private final Key key;
  private final long generation;
  /** By level, the node that was last used. Null: none yet. */
  private Map<Integer, Node> recent;

  SeriesRows(Tx tx, Key key, long generation) {
    this.tx = tx;
    this.key = key;
    this.generation = generation;
  }

  static byte[] labelsKey(Key key, long generation) { return row(key, generation, LABELS, LABELS_MARK); }

  static boolean isLabelsKey(byte[] bytes, int at, int length) {
    // The last byte alone decides for nearly all rows.
    return length >= Long.BYTES && bytes[at + length - 1] == (byte) LABELS_MARK
        && new ByteReader(bytes, at + length - Long.BYTES, Long.BYTES).u64() == LABELS_MARK;
  }

  byte[] keyOf(Subtree subtree) { return row(subtree.isChunk() ? CHUNK : NODE, subtree.number()); }

  private byte[] row(int kind, long number) { return row(key, generation, kind, number); }

  private static byte[] row(Key key, long generation, int kind, long number) {
    return new ByteWriter().raw(RedisKeys.elements(key, generation).start()).u8(kind).u64(number).finish();
  }

  byte[] stored(Subtree subtree) {
    byte[] bytes = tx.get(keyOf(subtree));
    if (bytes == null) throw new IllegalStateException("the time series " + key + " lacks " + subtree);
    return bytes;
  }

  Samples read(Subtree chunk, Samples into) {
    tx.execution().spend(chunk.samples() / SAMPLES_PER_ROW);
    return Chunk.decode(stored(chunk), into);
  }

  List<Subtree> children(Subtree node) {
    Node known = recent == null ? null : recent.get(node.level());
    if (known != null && known.number == node.number()) return known.children;
    ByteReader in = new ByteReader(stored(node));
    in.expectVersion(NODE_VERSION, "node of a time series");
    List<Subtree> children = new ArrayList<>();
    while (in.remaining() > 0) children.add(Subtree.readFrom(in, node.level() - 1));
    return remember(node, children);
  }

  private List<Subtree> remember(Subtree node, List<Subtree> children) {
    if (recent == null) recent = new HashMap<>();
    Node known = new Node(node.number(), List.copyOf(children));
    recent.put(node.level(), known);
    return known.children;
  }

  void prefetch(List<Subtree> subtrees) { tx.prefetch(() -> subtrees.stream().map(this::keyOf).iterator()); }

  Subtree putChunk(long number, Samples samples, int from, int until) {
    tx.execution().spend(1 + (until - from) / SAMPLES_PER_ROW);
    byte[] bytes = Chunk.encode(samples, from, until);
    tx.put(row(CHUNK, number), bytes);
    return new Subtree(0, samples.times[from], samples.times[until - 1], until - from, 1, bytes.length, number);
  }

  Subtree putNode(long number, List<Subtree> children) {
    ByteWriter out = new ByteWriter().u8(NODE_VERSION);
    for (Subtree child : children) child.writeTo(out);
    tx.put(row(NODE, number), out.finish());
    Subtree node = Subtree.above(children, number);
    remember(node, children);
    return node;
  }

  void delete(Subtree subtree) { tx.delete(keyOf(subtree)); }

  /** Deletes the chunks from one number to before another. No number is given twice, so the background may take its time. */
  void deleteChunks(long from, long until) {
    if (abandonChunks(from, until)) return;
    tx.execution().spend(until - from);
    for (long number = from; number < until; number++) tx.delete(row(CHUNK, number));
  }

  /** Leaves a run of chunks to the background. False: the run is too short for that. */
  boolean abandonChunks(long from, long until) {
    boolean isLong = until - from > DELETED_AT_ONCE_MAX;
    if (isLong) GarbageCollection.leave(tx, new KeyRange(row(CHUNK, from), row(CHUNK, until)));
    return isLong;
  }
}
