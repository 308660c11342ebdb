package io.vertikv.txn.ordered;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;

/** The raw keys that hold SQL's tables and catalog: the tuples that begin with {@code "sql"}. Any thread. */
public final class SqlRange {
  public static final KeyRange KEYS = beginningWith("sql");
  /** Where they are stored. */
  public static final KeyRange STORED = OrderedKeys.RAW.range(KEYS.start(), KEYS.end());
  private static final byte[] VERSION = Tuple.of("sql", "version").toByteArray();
  private static final byte[] CHANGING = Tuple.of("sql", "changing").toByteArray();
  private static final byte[] ID_COUNTER = Tuple.of("sql", "counter", 0L).toByteArray();
  private static final KeyRange CATALOG = KeyRange.prefix(Tuple.of("sql", "catalog").toByteArray());
  private static final KeyRange GARBAGE = KeyRange.prefix(Tuple.of("sql", "garbage").toByteArray());

  private SqlRange() {}

  /** From {@link Tuple#pack} to {@link Tuple#packEnd}, without a Buffer: making one would start logging before it is configured. */
  public static KeyRange beginningWith(Object... fields) {
    byte[] start = Tuple.of(fields).toByteArray();
    byte[] end = Arrays.copyOf(start, start.length + 1);
    end[start.length] = (byte) 0xff;
    return new KeyRange(start, end);
  }

  /** The key with the catalog's version, which every user of SQL must be able to read. */
  public static byte[] versionKey() {
    return VERSION.clone();
  }

  /** True for the keys that DROP and TRUNCATE must set before they can delete rows. */
  public static boolean isOfSchema(byte[] key) {
    return Arrays.equals(key, VERSION) || Arrays.equals(key, CHANGING) || Arrays.equals(key, ID_COUNTER)
        || CATALOG.contains(key)
        || GARBAGE.contains(key);
  }

  /** The part of these keys that lies in a range of stored keys. The range has at least one of them. */
  public static KeyRange keysOf(KeyRange stored) {
    return new KeyRange(STORED.contains(stored.start()) ? OrderedKeys.RAW.keyAt(stored.start()) : KEYS.start(),
        STORED.contains(stored.end()) ? OrderedKeys.RAW.keyAt(stored.end()) : KEYS.end());
  }

  public static boolean contains(byte[] key) { return KEYS.contains(key); }

  /** True if the range has no room for other keys. An empty {@code to} is beyond the last key. */
  public static boolean contains(byte[] from, byte[] to) {
    return contains(from) && endsWithin(to);
  }

  /**
   * Where a scan goes on if it skips these keys.
   *
   * @param next where it would go on; null: nowhere
   * @return null: the range, which ends before {@code to}, has nothing left
   */
  static byte[] skipForward(byte[] next, byte[] to) {
    if (next == null || !contains(next)) return next;
    return endsWithin(to) ? null : KEYS.end();
  }

  /** As {@link #skipForward}, for a scan that goes on before {@code next} and ends with {@code from}. */
  static byte[] skipBackward(byte[] next, byte[] from) {
    if (next == null || !endsWithin(next)) return next;
    return Arrays.compareUnsigned(from, KEYS.start()) < 0 ? KEYS.start() : null;
  }

  private static boolean endsWithin(byte[] to) { return contains(to) || Arrays.equals(to, KEYS.end()); }
}
