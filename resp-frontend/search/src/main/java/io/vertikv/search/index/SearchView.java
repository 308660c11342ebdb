package io.vertikv.search.index;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Key;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.Bytes;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One state of a {@link SearchIndex}. Many threads read it at once; all methods block, and may throw {@link DamagedIndex}. */
public interface SearchView extends AutoCloseable {
  /**
   * What FT.INFO sums up over the stores.
   *
   * @param documents exact, and only those in the scope that have not expired
   * @param failures  the keys in the scope that could not be indexed
   * @param lastError why one of those could not; null: there is none
   * @param terms     like {@code records} and {@code diskBytes} an estimate, for the store's whole index
   */
  record Figures(long documents, long failures, String lastError, byte[] lastErrorKey, long terms, long records,
      long diskBytes) {}

  Figures figures(QueryScope scope);

  /** Exact, and of the documents in the scope's ranges alone. */
  WordCounts count(QueryScope scope, SearchQuery query);

  /**
   * Visits each hit in the scope once, in any order. With KNN those are the nearest of this scope. {@code search.match.BestHits} keeps the
   * first in an order. Scores rest on the counts of the scope's round, or else on {@link #count}.
   */
  void search(QueryScope scope, SearchQuery query, Consumer<SearchMatch> visitor);

  /** Visits the tags of the documents in the scope, perhaps several times each. @param field a position in {@link IndexSpec#fields} */
  void tags(QueryScope scope, int field, Consumer<Bytes> visitor);

  /** The earliest deadline of a hash field that a document rests on, or an earlier time; {@link Long#MAX_VALUE}: there is none. Must not block. */
  long fieldDeadlineMillis();

  /** Visits the keys whose documents rest on a hash field that has expired before this time. They are updated before a query runs. Only for the newest view. */
  void withExpiredFields(long nowMillis, Consumer<Key> visitor);

  /** True: the index has rearranged its files since, so a new view would be faster and would let old files go. Must not block. */
  default boolean isSuperseded() {
    return false;
  }

  /** Reads the files and compares their checksums, until it is cancelled. @throws DamagedIndex if one differs */
  void verify(BooleanSupplier isCancelled);

  @Override
  void close();
}
