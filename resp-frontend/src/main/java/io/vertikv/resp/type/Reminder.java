package io.vertikv.resp.type;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Tx;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * An entry of the index of due times, which may have outlived what it was made for.
 *
 * @param key of a header, a raw key or a hash's field
 */
public record Reminder(byte[] key, long dueMillis) {
  /** Reminders of keys whose time has come, earliest first; see {@link GarbageCollection} for the others. */
  public static Cursor expiring(Tx tx) {
    return tx.region().due(Tx.DUE_MILLIS_MIN, new byte[0], tx.nowMillis() - 1);
  }

  /** Those of {@link #expiring} that come behind this one. */
  public Cursor expiringBehind(Tx tx) {
    return tx.region().due(dueMillis, Arrays.copyOf(key, key.length + 1), tx.nowMillis() - 1);
  }

  /** Reminders of keys whose time is yet to come, earliest first. */
  public static Cursor toExpire(Tx tx) {
    return tx.region().due(tx.nowMillis(), new byte[0], Long.MAX_VALUE);
  }

  public static Reminder of(Cursor due) { return new Reminder(due.key(), new ByteReader(due.value()).u64()); }

  public boolean isOfField() { return !RawKeys.isRaw(key) && !RedisKeys.isHeader(key); }

  /** Of the Redis key or raw key that it belongs to. */
  public byte[] header() {
    return isOfField() ? RedisUnits.INSTANCE.startOf(key) : key;
  }

  /** All that is read to settle it. */
  public void keys(Consumer<byte[]> each) {
    each.accept(key);
    if (isOfField()) each.accept(header());
  }

  /** True when what it stands for is gone or dies at another time, for which it has another reminder. */
  public boolean isStale(Tx tx) {
    byte[] stored = tx.get(header());
    if (stored == null) return true;
    Header header = Header.decode(stored);
    if (!isOfField()) return header.expireAtMillis() != dueMillis;
    return header.expiredAt(tx.nowMillis()) || !header.encoding().hasParts()
        || header.generation() != RedisKeys.generationOf(key)
        || FieldRecord.expireAtMillis(tx.get(key)) != dueMillis;
  }

  /** True when it stands for something that is still stored and has expired. */
  public boolean isOfExpired(Tx tx) {
    return dueMillis < tx.nowMillis() && !isStale(tx);
  }
}
