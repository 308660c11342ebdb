package io.vertikv.search.index;

import io.vertikv.redis.index.IndexSpec;
import java.io.UncheckedIOException;
import java.util.List;

/** Where a store keeps its indexes. Any thread; all methods block. A failure of the disk is an {@link UncheckedIOException}. */
public interface IndexStorage {
  /** Opens the index as of its last commit, or empty. @throws DamagedIndex if its files cannot be used */
  SearchIndex open(IndexSpec definition);

  /** Deletes the files of an index that is not open, if there are any. Views of it that are still in use may fail afterwards. */
  void discard(long id);

  /** The indexes that have files. Called at each start, so it must be cheap while there are none. */
  List<Long> ids();
}
