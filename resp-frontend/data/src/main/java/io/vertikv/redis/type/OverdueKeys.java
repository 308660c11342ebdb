package io.vertikv.redis.type;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Tx;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells that a stored key is alive without reading its value. A key or field with a TTL has a reminder at or before its deadline, written
 * together with its row. So a key of the engine that has no overdue reminder has not expired, and neither have its fields.
 */
final class OverdueKeys {
  /** With more overdue reminders the sweep is behind, and reading them for each page of a scan would cost more than the values. */
  static final int REMINDERS_MAX = 256;

  /** Null: any key may be overdue. */
  private final Set<Bytes> headers;

  OverdueKeys(Tx tx) {
    headers = tx.region().overdue(tx.expiryMillis(), REMINDERS_MAX).map(OverdueKeys::headersOf).orElse(null);
  }

  private static Set<Bytes> headersOf(List<byte[]> reminded) {
    Set<Bytes> headers = new HashSet<>();
    for (byte[] key : reminded) headers.add(Bytes.of(new Reminder(key, 0).header()));
    return headers;
  }

  /** @param header the key of a row that comes from the engine: a pending row's reminder is not in the index yet */
  boolean provesAlive(byte[] header) {
    return headers != null && !headers.contains(Bytes.of(header));
  }
}
