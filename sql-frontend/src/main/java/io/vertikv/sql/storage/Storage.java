package io.vertikv.sql.storage;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.Reply;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * What one SQL connection needs of the cluster: raw keys, transactions on them, and named locks. Any thread may call, and no call blocks.
 *
 * <p>Each call on keys is linearizable, and is done as a whole or not at all. Calls on ranges go through the regions one after the other.
 * Futures fail with a {@link io.vertikv.client.VertikvException}, whose code says whether anything was done.
 */
public interface Storage extends StorageReader {
  /** As {@link #getAll}, but a replica at the connection's node may answer. So each value may be outdated, by any time. */
  Future<List<Buffer>> guessAll(List<Buffer> keys);

  Future<Void> put(Buffer key, Buffer value);

  Future<Void> put(Buffer key, Buffer value, long ttlMillis);

  Future<Void> putAll(List<KeyValue> entries);

  Future<Void> deleteAll(List<Buffer> keys);

  /** After a failure, a part of the range may be gone. */
  Future<Void> deleteRange(RawRange range);

  /** The result is true if the key was set. @param expected null: the key is absent */
  Future<Boolean> compareAndSet(Buffer key, Buffer expected, Buffer value);

  /** The transaction starts with its first read, and the caller ends it. */
  StorageTransaction begin(RawMode mode);

  /** A request for named locks, which may wait. @param arguments of SQL.LOGIN */
  Future<Reply> lockRequest(List<String> arguments);

  /** Fails with the code ERROR at a node that is too old to tell the cluster's version. */
  Future<Integer> clusterVersion();
}
