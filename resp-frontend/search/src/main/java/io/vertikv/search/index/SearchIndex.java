package io.vertikv.search.index;

import io.vertikv.redis.type.Key;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;

/**
 * One index over the keys of all replicas of a store. It holds no values: queries read those from the rows. One thread at a time; all
 * methods block. After an exception the index is only closed, and then opened as of its last commit.
 */
public interface SearchIndex extends AutoCloseable {
  /**
   * Makes the key's document what the rows say. A key that is absent, of another type or filtered out has none. A key whose values cannot be
   * indexed has none either, and counts as a failure; that must not throw, since it would meet every replica.
   *
   * @param key  has one of the index's prefixes
   * @param rows with an {@link Tx#expiryMillis} of 0, so that expired keys and fields are indexed with their deadlines; or with the present
   *             time, for a key of {@link SearchView#withExpiredFields}. Their exceptions pass, and leave the index unchanged.
   */
  void update(Key key, Tx rows);

  /** Deletes the documents whose headers lie in the range, which is a part of one database. */
  void delete(KeyRange range);

  /** A view of all earlier changes, which later ones leave alone. The caller closes it, perhaps after the index. */
  SearchView view();

  /** Makes all earlier changes survive a crash, together with the caller's record. */
  void commit(byte[] record);

  /** Whether a commit is worthwhile even without changes, since a restart would otherwise repeat a merge. */
  default boolean hasMergedSinceCommit() {
    return false;
  }

  /** The record of the commit at which the index was opened; null: there was none. */
  byte[] committedRecord();

  /** Drops what was not committed. */
  @Override
  void close();
}
