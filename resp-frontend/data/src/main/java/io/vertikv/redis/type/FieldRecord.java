package io.vertikv.redis.type;

import io.vertikv.txn.Tx;
import java.nio.ByteBuffer;

/**
 * What a large hash stores under a field. One with a time to die has a reminder under the same key.
 *
 * <pre>
 * flags u8 | expireAt ms u64, if flag 1 | value
 * </pre>
 */
public final class FieldRecord {
  private static final int EXPIRES = 1;
  private static final int FLAGS_BYTES = 1;

  private FieldRecord() {}

  /** @param expireAtMillis 0: never */
  static byte[] of(Slice value, long expireAtMillis) {
    int valueAt = expireAtMillis == 0 ? FLAGS_BYTES : FLAGS_BYTES + Long.BYTES;
    byte[] record = new byte[valueAt + value.length()];
    if (expireAtMillis != 0) ByteBuffer.wrap(record).put((byte) EXPIRES).putLong(expireAtMillis);
    System.arraycopy(value.array(), value.offset(), record, valueAt, value.length());
    return record;
  }

  /** 0: never, or there is no record. */
  public static long expireAtMillis(byte[] record) {
    return record == null || record[0] == 0 ? 0 : ByteBuffer.wrap(record).getLong(FLAGS_BYTES);
  }

  public static boolean isAlive(byte[] record, long nowMillis) {
    return record != null && (record[0] == 0 || expireAtMillis(record) >= nowMillis);
  }

  public static Slice value(byte[] record) {
    int valueAt = record[0] == 0 ? FLAGS_BYTES : FLAGS_BYTES + Long.BYTES;
    return new Slice(record, valueAt, record.length - valueAt);
  }

  /** The record lies under another key from here on. */
  static void moved(Tx tx, byte[] record, byte[] from, byte[] to) {
    long dueMillis = expireAtMillis(record);
    if (dueMillis == 0) return;
    ExpiringName.check(to, dueMillis);
    tx.remind(from, dueMillis, 0);
    tx.remind(to, 0, dueMillis);
  }
}
