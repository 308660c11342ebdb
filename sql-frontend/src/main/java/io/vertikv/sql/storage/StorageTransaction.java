package io.vertikv.sql.storage;

import io.vertikv.client.Expectation;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * An open transaction of a {@link Storage}. Calls take effect in their order, even if the caller does not wait for each, and reads see
 * the transaction's own writes. Writes and savepoints may be held back until the next read or the commit. Any failure discards the whole
 * transaction, and all later calls fail with it.
 */
public interface StorageTransaction extends StorageReader {
  /** As {@link #getAll}; other writers of the keys then wait until this transaction ends. */
  Future<List<Buffer>> lockAll(List<Buffer> keys);

  default Future<Buffer> lock(Buffer key) { return lockAll(List.of(key)).map(List::getFirst); }

  Future<Void> put(Buffer key, Buffer value);

  Future<Void> put(Buffer key, Buffer value, long ttlMillis);

  Future<Void> delete(Buffer key);

  Future<Void> savepoint(String name);

  /** Undoes the writes since the savepoint, which stays. */
  Future<Void> rollbackTo(String name);

  /** Forgets the savepoint and all later ones, and keeps the writes. */
  Future<Void> release(String name);

  /** Takes the snapshot of a read-only transaction, unless a read has done that. */
  Future<Void> start();

  /**
   * The first call of a serializable transaction that writes. The commit fails with a conflict unless all expectations hold, and the nodes
   * do not read their keys before it. The caller must not read those keys either. Needs cluster version 32.
   */
  Future<Void> expect(List<Expectation> expectations);

  /** Before the commit of writes, which then fails with a conflict from this time of the cluster on. Needs cluster version 28. */
  Future<Void> commitBefore(long millis);

  /** After a failure with any code but UNKNOWN, nothing was written. */
  Future<Void> commit();

  /** A rollback never fails, and does nothing once the transaction has ended. */
  Future<Void> rollback();
}
