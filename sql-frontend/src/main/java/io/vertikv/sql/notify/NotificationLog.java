package io.vertikv.sql.notify;

import io.vertikv.client.KeyValue;
import io.vertx.core.Future;
import java.util.List;

/**
 * The cluster's notifications, as one user reaches them. A transaction writes its notifications to the outbox without reading anything, so
 * they cause no conflict. A second transaction moves them to the log, which has one order. Any thread may call it, and it never blocks.
 */
public interface NotificationLog {
  /** Writes entries of the outbox atomically, for a transaction that has no other writes. */
  Future<Void> submit(List<KeyValue> entries);

  /** Moves all that was in the outbox at the call to the log, each entry once, and those of a sender in the order of their keys. */
  Future<Void> publish();

  /** The first entry of the outbox; null if there is none. */
  Future<KeyValue> firstUnpublished();

  /** The number that the next batch of the log will get. */
  Future<Long> end();

  /** Some batches with consecutive numbers, beginning with {@code from}. None if that one has expired. */
  Future<List<NotificationBatch>> read(long from, long end);
}
