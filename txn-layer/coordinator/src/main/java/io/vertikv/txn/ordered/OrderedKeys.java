package io.vertikv.txn.ordered;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.OrderedBytes;
import io.vertikv.txn.split.NamedUnits;
import java.util.Arrays;

/**
 * The layout of a key space whose keys lie in the order of their bytes, outside of all databases and slots. Any thread.
 *
 * <pre>
 * tag | esc(key) | 00      the value; for further rows see {@link NamedUnits}
 * tag + 1                  nothing: it is behind all of these keys
 * </pre>
 */
public final class OrderedKeys extends NamedUnits {
  public static final OrderedKeys RAW = new OrderedKeys('r');
  private static final int TAG_BYTES = 1;

  private final byte[] behind;
  private final KeyRange all;

  public OrderedKeys(char tag) {
    super((byte) tag, TAG_BYTES);
    behind = new byte[]{(byte) (tag + 1)};
    all = new KeyRange(new byte[]{tag()}, new byte[]{behind[0], 0});
  }

  /** All keys, and the place behind them at which a backward scan begins. */
  public KeyRange all() {
    return all;
  }

  /** Where the key's value is stored. */
  public byte[] place(byte[] key) {
    byte[] place = new byte[TAG_BYTES + OrderedBytes.escapedLength(key, 0, key.length) + 1];
    place[0] = tag();
    OrderedBytes.escape(key, 0, key.length, place, TAG_BYTES);
    place[place.length - 1] = FIRST_ROW;
    return place;
  }

  /** Between the key and all keys before it, and in the region of those; nothing is stored there. An empty key: behind all keys. */
  public byte[] placeBefore(byte[] key) {
    byte[] place = place(key);
    return key.length == 0 ? behind : Arrays.copyOf(place, place.length - 1);
  }

  /** From one key to before another; an empty one is the end of all. */
  public KeyRange range(byte[] from, byte[] to) {
    return new KeyRange(place(from), to.length == 0 ? behind : place(to));
  }

  /** Not a transaction's record. */
  public boolean isValue(byte[] stored) {
    return OrderedBytes.endOf(stored, TAG_BYTES) == stored.length - 1;
  }

  /** The key at which a range of stored keys begins or ends; empty if that bound lies outside of these keys. */
  public byte[] keyAt(byte[] bound) {
    return contains(bound) ? keyOf(bound) : new byte[0];
  }

  /** The values of other key spaces have forms of their own. */
  @Override
  public long expireAtMillis(byte[] start, byte[] first, byte[] key, byte[] value) {
    return this == RAW && contains(start) ? RawValue.decode(first).expireAtMillis() : 0;
  }

  @Override
  public byte[] borderBetween(byte[] before, byte[] start) { return null; }
}
