package io.vertikv.resp.type;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Tx;
import java.util.Arrays;

/** An entry of the index of due times, which may have outlived what it was made for. */
public record Reminder(byte[] headerKey, long dueMillis) {
  /** Reminders of keys whose time has come, earliest first; see {@link GarbageCollection} for the others. */
  static Cursor expiring(Tx tx) {
    return tx.due(Tx.DUE_MILLIS_MIN, tx.nowMillis() - 1);
  }

  /** Those of {@link #expiring} that come behind this one. */
  Cursor expiringBehind(Tx tx) {
    return tx.due(dueMillis, Arrays.copyOf(headerKey, headerKey.length + 1), tx.nowMillis() - 1);
  }

  /** Reminders of keys whose time is yet to come, earliest first. */
  static Cursor toExpire(Tx tx) {
    return tx.due(tx.nowMillis(), Long.MAX_VALUE);
  }

  static Reminder of(Cursor due) { return new Reminder(due.key(), new ByteReader(due.value()).u64()); }

  /** True when the key is gone or dies at another time, for which it has another reminder. */
  boolean isStale(Tx tx) {
    byte[] stored = tx.get(headerKey);
    return stored == null || Header.decode(stored).expireAtMillis() != dueMillis;
  }

  /** True when it stands for a key that is still stored and has expired. */
  boolean isOfExpired(Tx tx) {
    return dueMillis < tx.nowMillis() && !isStale(tx);
  }
}
