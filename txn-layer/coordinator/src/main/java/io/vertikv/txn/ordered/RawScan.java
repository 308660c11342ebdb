package io.vertikv.txn.ordered;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.Arrays;

/**
 * Goes through the raw keys of a range, as far as they are in this region. It ends early among many expired keys, and
 * before a long run of deleted ones, unless that is where it begins or it is {@link #exhaustive}. Close it.
 */
public final class RawScan implements AutoCloseable {
  /** A scan ends after so many keys that wait for the sweep. */
  private static final int EXPIRED_MAX = 2_000;

  private final Tx tx;
  private final byte[] from;
  private final byte[] to;
  private final Direction direction;
  private KeyRange range;
  private boolean skipsSql;
  private boolean exhaustive;
  /** Null: not open. */
  private Cursor cursor;
  /** Where the last key is stored that was passed, living or expired; null: none was. */
  private byte[] place;
  private RawValue value;
  private int expired;
  /** The cursor steps over any number of deleted keys, so it serves for one key only. */
  private boolean patient;
  private boolean endedEarly;

  private RawScan(Tx tx, byte[] from, byte[] to, Direction direction) {
    this.tx = tx;
    this.from = from;
    this.to = to;
    this.range = OrderedKeys.RAW.range(from, to);
    this.direction = direction;
  }

  /** From one key to before another, which is empty for all that is behind; backwards begins at the end. */
  public static RawScan of(Tx tx, byte[] from, byte[] to, Direction direction) {
    Tx.requireInRegion(tx,
        direction == Direction.FORWARD ? OrderedKeys.RAW.place(from) : OrderedKeys.RAW.placeBefore(to));
    return new RawScan(tx, from, to, direction);
  }

  /** Before the first step: the scan shows no key of SQL, also not as the place to go on from. */
  public RawScan withoutSql() {
    skipsSql = true;
    return this;
  }

  /** Before the first step: the scan never ends early. It leaves the event loop instead, and keeps one cursor on the worker. */
  public RawScan exhaustive() {
    exhaustive = true;
    return this;
  }

  /** Removes what is in this region of such a range. Only where the operation runs alone. @return as {@link #beyond} */
  public static byte[] clear(Tx tx, byte[] from, byte[] to) {
    Tx.requireInRegion(tx, OrderedKeys.RAW.place(from));
    KeyRange range = OrderedKeys.RAW.range(from, to);
    if (!range.isEmpty()) tx.region().deleteRange(range);
    return beyond(tx, range, Direction.FORWARD);
  }

  /** To the next living key; false when there is none left here, or the scan has ended early. */
  public boolean next() {
    while (step()) {
      byte[] stored = cursor.key();
      if (!OrderedKeys.RAW.isValue(stored)) continue;
      if (skipsSql && SqlRange.STORED.contains(stored)) return skipSql() && next();
      place = stored;
      value = RawValue.decode(cursor.value());
      if (patient) reopen(false);
      if (!value.expiredAt(tx.nowMillis())) return true;
      tx.execution().seesExpiry();
      if (++expired != EXPIRED_MAX) continue;
      if (exhaustive) tx.execution().takeTime();
      else endedEarly = true;
    }
    return false;
  }

  /** Narrows the range to what follows SQL's keys. False: this region has none of that. */
  private boolean skipSql() {
    range = direction == Direction.FORWARD
        ? new KeyRange(SqlRange.STORED.end(), range.end())
        : new KeyRange(range.start(), SqlRange.STORED.start());
    place = null;
    reopen(false);
    return range.overlaps(tx.region().range());
  }

  private boolean step() {
    if (endedEarly) return false;
    try {
      if (cursor == null) cursor = open();
      return cursor.next();
    } catch (NotInMemory slow) {
      if (slow != NotInMemory.TOMBSTONES || exhaustive) throw slow;
      if (place == null && (patient || !tx.execution().hasTime())) throw slow;
      // The engine cannot say where it gave up, so a scan that has no key to go on from must get through.
      endedEarly = place != null;
      reopen(true);
      return step();
    }
  }

  private void reopen(boolean patiently) {
    close();
    patient = patiently;
  }

  private Cursor open() {
    KeyRange rest = place == null
        ? range
        : direction == Direction.FORWARD ? new KeyRange(after(place), range.end()) : new KeyRange(range.start(), place);
    boolean unbounded = patient || direction == Direction.BACKWARD || (exhaustive && tx.execution().hasTime());
    return unbounded ? tx.scan(rest, direction) : tx.region().scanBounded(rest);
  }

  private static byte[] after(byte[] key) { return Arrays.copyOf(key, key.length + 1); }

  public byte[] key() { return OrderedKeys.RAW.keyOf(place); }

  /** About the bytes of the key and its value, without decoding either. */
  public int storedBytes() {
    return place.length + value.length();
  }

  public RawValue value() { return value; }

  Direction direction() { return direction; }

  /** Where the range goes on once {@link #next} has said false: its next part begins there, or backwards ends before; null: it does not. */
  public byte[] beyond() {
    if (!skipsSql) return nextPart();
    return direction == Direction.FORWARD
        ? SqlRange.skipForward(nextPart(), to)
        : SqlRange.skipBackward(nextPart(), from);
  }

  private byte[] nextPart() {
    if (!endedEarly) return beyond(tx, range, direction);
    if (direction == Direction.FORWARD) return after(key());
    // The empty key, which is the first, would stand for the end of all keys.
    return key().length == 0 ? null : key();
  }

  private static byte[] beyond(Tx tx, KeyRange range, Direction direction) {
    if (range.isEmpty()) return null;
    KeyRange here = tx.region().range();
    boolean more = direction == Direction.FORWARD
        ? !here.unbounded() && Arrays.compareUnsigned(here.end(), range.end()) < 0
        : Arrays.compareUnsigned(here.start(), range.start()) > 0;
    return more ? OrderedKeys.RAW.keyOf(direction == Direction.FORWARD ? here.end() : here.start()) : null;
  }

  @Override
  public void close() {
    if (cursor != null) cursor.close();
    cursor = null;
  }
}
