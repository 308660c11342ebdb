package io.vertikv.search.index;

import io.vertikv.redis.type.Key;
import java.util.List;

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

  /** The earliest deadline of a hash field that a document rests on, or an earlier time; {@link Long#MAX_VALUE}: there is none. Must not block. */
  long fieldDeadlineMillis();

  /** The keys whose documents rest on a hash field that has expired before this time. They are updated before a query runs. */
  List<Key> withExpiredFields(long nowMillis);

  /** Reads all files and compares their checksums. @throws DamagedIndex if one differs */
  void verify();

  @Override
  void close();
}
