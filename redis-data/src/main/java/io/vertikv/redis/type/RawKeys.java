package io.vertikv.redis.type;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.OrderedBytes;
import java.util.Arrays;

/**
 * The raw key space: keys in the order of their bytes, outside of all databases and slots.
 *
 * <pre>
 * r | esc(key) | 00            value, a {@code Header} of a plain string
 * r | esc(key) | 05 | name     record of a transaction over several regions, as with Redis keys
 * s                            nothing: it is behind all raw keys
 * </pre>
 */
public final class RawKeys {
  private static final byte RAW = 'r';
  private static final byte[] FIRST = {RAW};
  private static final byte[] BEHIND = {RAW + 1};
  /** All raw keys, and the place behind them at which a backward scan begins. */
  public static final KeyRange ALL = new KeyRange(FIRST, new byte[]{RAW + 1, 0});
  /** So many bytes are before the escaped key. */
  public static final int TAG_BYTES = 1;

  private RawKeys() {}

  /** Before all raw keys, and among them. */
  public static byte[] first() {
    return FIRST;
  }

  /** Where the key's value is stored. */
  public static byte[] place(byte[] key) {
    byte[] place = new byte[TAG_BYTES + OrderedBytes.escapedLength(key, 0, key.length) + 1];
    place[0] = RAW;
    OrderedBytes.escape(key, 0, key.length, place, TAG_BYTES);
    place[place.length - 1] = RedisKeys.HEADER;
    return place;
  }

  /** Between the key and all keys before it, and in the region of those; nothing is stored there. An empty key: behind all keys. */
  public static byte[] placeBefore(byte[] key) {
    byte[] place = place(key);
    return key.length == 0 ? BEHIND : Arrays.copyOf(place, place.length - 1);
  }

  /** From one key to before another; an empty one is the end of all. */
  public static KeyRange range(byte[] from, byte[] to) {
    return new KeyRange(place(from), to.length == 0 ? BEHIND : place(to));
  }

  public static boolean isRaw(byte[] stored) { return stored.length > TAG_BYTES && stored[0] == RAW; }

  /** Not a transaction's record. */
  public static boolean isValue(byte[] stored) {
    return OrderedBytes.endOf(stored, TAG_BYTES) == stored.length - 1;
  }

  public static byte[] keyOf(byte[] stored) { return OrderedBytes.unescape(stored, TAG_BYTES); }
}
