package io.vertikv.redis.series;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The chunks of a series, in a B+ tree by time. A change rewrites the path from its chunk to the root, so a subtree whose row a commit has not written
 * is unchanged. Chunks and nodes that run low are not merged.
 *
 * <pre>
 * in the header:  levels varint | the root as a {@link Subtree}, unless there are no levels | next chunk number varint | next node number varint
 * </pre>
 */
final class ChunkTree {
  private static final int CHILDREN_MAX = 64;
  /** The last chunk takes further samples until it has so many bytes. */
  private static final int CHUNK_BYTES_TARGET = 4096;

  private final SeriesRows rows;
  private long nextChunk;
  private long nextNode;
  /** A chunk was begun or split since the header was read. */
  private boolean hasGrown;
  /** Null: there are no chunks. */
  private Subtree root;

  ChunkTree(SeriesRows rows) { this.rows = rows; }

  ChunkTree(SeriesRows rows, ByteReader in) {
    this.rows = rows;
    root = readRoot(in);
    nextChunk = in.varint();
    nextNode = in.varint();
  }

  /** Null: there are no chunks. */
  static Subtree readRoot(ByteReader in) {
    int levels = (int) in.varint();
    return levels == 0 ? null : Subtree.readFrom(in, levels - 1);
  }

  void writeTo(ByteWriter out) {
    out.varint(root == null ? 0 : root.level() + 1);
    if (root != null) root.writeTo(out);
    out.varint(nextChunk).varint(nextNode);
  }

  /** Null: there are no chunks. */
  Subtree root() { return root; }

  long samples() { return root == null ? 0 : root.samples(); }

  long chunks() { return root == null ? 0 : root.chunks(); }

  long bytes() { return root == null ? 0 : root.bytes(); }

  /** The chunk with the first sample from the time on; null: there is none. */
  Subtree chunkFrom(long time) {
    if (root == null || time > root.last()) return null;
    Subtree at = root;
    while (!at.isChunk()) {
      List<Subtree> children = rows.children(at);
      at = children.get(indexFrom(children, time));
    }
    return at;
  }

  /** The chunk with the last sample up to the time; null: there is none. */
  Subtree chunkUpTo(long time) {
    if (root == null || time < root.first()) return null;
    Subtree at = root;
    while (!at.isChunk()) {
      List<Subtree> children = rows.children(at);
      int index = indexFrom(children, time);
      at = children.get(children.get(index).first() > time ? index - 1 : index);
    }
    return at;
  }

  /** Of the first child that does not end before the time, or else of the last. */
  private static int indexFrom(List<Subtree> children, long time) {
    int index = 0;
    while (index < children.size() - 1 && time > children.get(index).last()) index++;
    return index;
  }

  /** Announces the reads of the chunks in the range that have the same parent as this chunk, and returns their number. */
  int prefetchAround(Subtree chunk, long from, long to) {
    List<Subtree> siblings = List.of(root);
    while (!siblings.getFirst().isChunk()) siblings = rows.children(siblings.get(indexFrom(siblings, chunk.first())));
    List<Subtree> wanted = siblings.stream().filter(each -> each.overlaps(from, to)).toList();
    rows.prefetch(wanted);
    return wanted.size();
  }

  long countBefore(long time) {
    long count = 0;
    for (Subtree at = root; at != null && time > at.first();) {
      if (time > at.last()) return count + at.samples();
      if (at.isChunk()) return count + rows.read(at, new Samples()).countBefore(time);
      List<Subtree> children = rows.children(at);
      int index = indexFrom(children, time);
      for (int i = 0; i < index; i++) count += children.get(i).samples();
      at = children.get(index);
    }
    return count;
  }

  /** Adds the first samples of the buffer, which follow all others. */
  void append(Samples samples, int count) {
    if (count == 0) return;
    Subtree last = chunkUpTo(Long.MAX_VALUE);
    if (last != null && last.bytes() < CHUNK_BYTES_TARGET && last.samples() + count <= Chunk.SAMPLES_MAX) {
      Samples all = rows.read(last, new Samples());
      all.addAll(samples, 0, count);
      rewrite(last, all);
      return;
    }
    for (int from = 0; from < count; from += Chunk.SAMPLES_MAX) {
      Subtree next = newChunk(samples, from, Math.min(count, from + Chunk.SAMPLES_MAX));
      plant(root == null ? List.of(next) : replace(root, last.first(), List.of(last, next)));
      last = next;
    }
  }

  private Subtree newChunk(Samples samples, int from, int until) {
    hasGrown = true;
    return rows.putChunk(nextChunk++, samples, from, until);
  }

  /** Applies retention, but only after a new chunk, so that the oldest rows are seldom read. */
  void trimIfGrown(long keptFrom) {
    if (hasGrown) remove(0, keptFrom - 1);
  }

  /** Gives a chunk other samples, which lie between those of its neighbours. */
  void rewrite(Subtree chunk, Samples samples) {
    int cut = samples.size <= Chunk.SAMPLES_MAX ? samples.size : samples.size / 2;
    Subtree head = rows.putChunk(chunk.number(), samples, 0, cut);
    plant(replace(root, chunk.first(),
        cut == samples.size ? List.of(head) : List.of(head, newChunk(samples, cut, samples.size))));
  }

  /** Puts chunks in the place of the one that has the time. Returns what takes the place of the subtree. */
  private List<Subtree> replace(Subtree subtree, long time, List<Subtree> chunks) {
    if (subtree.isChunk()) return chunks;
    List<Subtree> children = new ArrayList<>(rows.children(subtree));
    int index = indexFrom(children, time);
    children.addAll(index, replace(children.remove(index), time, chunks));
    if (children.size() <= CHILDREN_MAX) return List.of(rows.putNode(subtree.number(), children));
    // A series that grows at its end leaves full nodes behind.
    int cut = index == CHILDREN_MAX - 1 ? CHILDREN_MAX : CHILDREN_MAX / 2;
    return List.of(rows.putNode(subtree.number(), children.subList(0, cut)),
        rows.putNode(nextNode++, children.subList(cut, children.size())));
  }

  private void plant(List<Subtree> top) { root = top.size() == 1 ? top.getFirst() : rows.putNode(nextNode++, top); }

  /** Removes the samples of a range. Of the chunks, only the two at its ends are read. */
  void remove(long from, long to) {
    if (root == null || !root.overlaps(from, to)) return;
    Cut cut = new Cut(from, to);
    root = cut.rest(root);
    cut.endRun();
    while (root != null && !root.isChunk() && rows.children(root).size() == 1) {
      Subtree child = rows.children(root).getFirst();
      rows.delete(root);
      root = child;
    }
  }

  /** Gives the background all runs of chunks that a removal may have left to it. Reads the nodes. */
  void abandonRemoved() {
    if (chunks() == nextChunk) return;
    LongStream.Builder numbers = LongStream.builder().add(nextChunk);
    if (root != null) addChunkNumbers(root, numbers);
    long from = 0;
    for (long number : numbers.build().sorted().toArray()) {
      rows.abandonChunks(from, number);
      from = number + 1;
    }
  }

  private void addChunkNumbers(Subtree subtree, LongStream.Builder numbers) {
    if (subtree.isChunk()) {
      numbers.add(subtree.number());
      return;
    }
    List<Subtree> children = rows.children(subtree);
    if (subtree.level() > 1) rows.prefetch(children);
    for (Subtree child : children) addChunkNumbers(child, numbers);
  }

  /** One removal. Chunks that were appended in order have consecutive numbers, and such a run is deleted as a whole. */
  private final class Cut {
    private final long from;
    private final long to;
    private long runFrom;
    private long runUntil;

    Cut(long from, long to) {
      this.from = from;
      this.to = to;
    }

    /** What is left of the subtree; null: nothing. */
    Subtree rest(Subtree subtree) {
      if (!subtree.overlaps(from, to)) return subtree;
      if (subtree.isChunk()) return restOfChunk(subtree);
      List<Subtree> children = rows.children(subtree);
      if (subtree.level() > 1) rows.prefetch(children.stream().filter(each -> each.overlaps(from, to)).toList());
      List<Subtree> kept = new ArrayList<>();
      for (Subtree child : children) {
        Subtree rest = rest(child);
        if (rest != null) kept.add(rest);
      }
      if (!kept.isEmpty()) return rows.putNode(subtree.number(), kept);
      rows.delete(subtree);
      return null;
    }

    private Subtree restOfChunk(Subtree chunk) {
      if (chunk.first() < from || chunk.last() > to) {
        Samples samples = rows.read(chunk, new Samples());
        samples.removeBetween(from, to);
        return rows.putChunk(chunk.number(), samples, 0, samples.size);
      }
      if (chunk.number() != runUntil) {
        endRun();
        runFrom = chunk.number();
      }
      runUntil = chunk.number() + 1;
      return null;
    }

    void endRun() { rows.deleteChunks(runFrom, runUntil); }
  }
}
