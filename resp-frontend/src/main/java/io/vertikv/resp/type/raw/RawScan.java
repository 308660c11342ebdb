package io.vertikv.resp.type.raw;

import io.vertikv.resp.type.Header;
import io.vertikv.resp.type.RawKeys;
import io.vertikv.resp.type.Slice;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.Arrays;

/** Goes through the raw keys of a range, as far as they are in this region. Close it. */
public final class RawScan implements AutoCloseable {
  /** A scan ends after so many keys that wait for the sweep. */
  private static final int EXPIRED_MAX = 2_000;

  private final Tx tx;
  private final KeyRange range;
  private final Direction direction;
  private final Cursor cursor;
  private Header header;
  private int expired;

  private RawScan(Tx tx, KeyRange range, Direction direction) {
    this.tx = tx;
    this.range = range;
    this.direction = direction;
    this.cursor = tx.scan(range, direction);
  }

  /** From one key to before another, which is empty for all that is behind; backwards begins at the end. */
  public static RawScan of(Tx tx, byte[] from, byte[] to, Direction direction) {
    requireHere(tx, direction == Direction.FORWARD ? RawKeys.place(from) : RawKeys.placeBefore(to));
    return new RawScan(tx, RawKeys.range(from, to), direction);
  }

  /** Removes what is in this region of such a range. Only where the operation runs alone. @return as {@link #beyond} */
  public static byte[] clear(Tx tx, byte[] from, byte[] to) {
    requireHere(tx, RawKeys.place(from));
    KeyRange range = RawKeys.range(from, to);
    if (!range.isEmpty()) tx.region().deleteRange(range);
    return beyond(tx, range, Direction.FORWARD);
  }

  /** Met outside of the region, it sends the operation to where it is. */
  private static void requireHere(Tx tx, byte[] place) {
    if (!tx.region().range().contains(place)) tx.get(place);
  }

  /** To the next living key; false when there is none left here, or many expired ones were passed. */
  public boolean next() {
    while (cursor.next()) {
      if (!RawKeys.isValue(cursor.key())) continue;
      header = Header.decode(cursor.value());
      if (!header.expiredAt(tx.nowMillis())) return true;
      if (++expired == EXPIRED_MAX) return false;
    }
    return false;
  }

  public byte[] key() { return RawKeys.keyOf(cursor.key()); }

  public Slice value() { return RawEntry.valueOf(header); }

  /** Where the range goes on once {@link #next} has said false: its next part begins there, or backwards ends before; null: it does not. */
  public byte[] beyond() {
    // The empty key, which is the first, would stand for the end of all keys.
    if (expired == EXPIRED_MAX) return key().length == 0 ? null : key();
    return beyond(tx, range, direction);
  }

  private static byte[] beyond(Tx tx, KeyRange range, Direction direction) {
    if (range.isEmpty()) return null;
    KeyRange here = tx.region().range();
    boolean more = direction == Direction.FORWARD
        ? !here.unbounded() && Arrays.compareUnsigned(here.end(), range.end()) < 0
        : Arrays.compareUnsigned(here.start(), range.start()) > 0;
    return more ? RawKeys.keyOf(direction == Direction.FORWARD ? here.end() : here.start()) : null;
  }

  @Override
  public void close() { cursor.close(); }
}
