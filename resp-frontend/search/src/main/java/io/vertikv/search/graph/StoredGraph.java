package io.vertikv.search.graph;

import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.search.index.DamagedIndex;
import java.util.PrimitiveIterator;

/**
 * The ids and directions of a value's vectors. One thread at a time changes it, while any thread may search. A change is
 * seen, and survives a crash, as a whole. Methods block, and throw {@link DamagedIndex} if files cannot be read or written.
 */
public interface StoredGraph {
  /**
   * @param generation of the value; 0: nothing was published
   * @param lastId     the graph has every vector up to this id, unless that was removed from the value
   * @param prunedAt   the value's last id when the graph last lost or skipped vectors, which an older state may have
   */
  record Coverage(long generation, long lastId, long prunedAt) {
    public static final Coverage NONE = new Coverage(0, 0, 0);
  }

  /** @param ids the nearest first */
  record Hits(long[] ids, Coverage coverage) {}

  /** Closing it drops what was not published. */
  interface Change extends AutoCloseable {
    /** How many vectors may be added. */
    long room();

    /** Ids must rise. */
    void add(long id, float[] direction);

    void remove(long[] ids);

    void publish(Coverage coverage);

    @Override
    void close();
  }

  Coverage coverage();

  long size();

  /** In rising order, as of the last change. Valid until the next one is published. */
  PrimitiveIterator.OfLong ids();

  /** Null: there is no memory at present. @param additions the most that the caller will add */
  Change change(GraphedValue value, long additions);

  enum Compaction {
    /** A part was reorganized, and another may be due. */
    ADVANCED,
    /** There is no memory at present, or compacting was stopped. */
    POSTPONED,
    NEEDLESS
  }

  /**
   * Reorganizes a part of the graph, if that pays.
   *
   * @param thorough the value is not being written, so it pays sooner
   */
  Compaction compact(GraphedValue value, boolean thorough);

  /** Any thread. Null: it is closed, or cannot tell the nearest vectors from very many others. */
  Hits nearest(float[] direction, int count);

  /** Any thread: a running {@link #compact} ends soon, and later ones do nothing. Does not block. */
  void stopCompacting();

  /** Running searches end as usual. */
  void close();
}
