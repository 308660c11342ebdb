package io.vertikv.search.store;

import io.vertikv.search.index.IndexStorage;
import java.util.concurrent.Executor;

/**
 * What search needs beside the store. Both pools may block, and their queues are bounded by their users.
 *
 * @param indexers      run one task of each index at a time
 * @param timeoutMillis the longest time of a query, its waits included
 * @param commitSeconds how often a changed index is committed. A restart indexes the keys of so many seconds again.
 * @param backlogMax    so many keys may wait for an index before their writers are delayed, however cheap they are
 * @param indexesMax    of all databases; FT.CREATE is refused beyond it
 */
public record SearchPorts(IndexStorage storage, Executor indexers, Executor queries, long timeoutMillis,
    int commitSeconds, long backlogMax, long indexesMax) {
  /**
   * The most indexes that a store opens. More than {@link #indexesMax} reach it by a restore, from a primary, from an
   * older release or from a node with a larger heap.
   */
  public long openIndexesMax() { return indexesMax + indexesMax / 2; }
}
