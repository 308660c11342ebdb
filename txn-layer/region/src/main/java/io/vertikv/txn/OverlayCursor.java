package io.vertikv.txn;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * Entries laid over a cursor: where both have a key the overlay's holds, and its null values hide the cursor's entries. The
 * overlay must not change during the scan, so a transaction passes a copy of its own writes.
 */
public final class OverlayCursor implements Cursor {
  /** Null value: deleted. */
  public record Entry(byte[] key, byte[] value) {}

  private final Iterator<Entry> entries;
  private final Cursor below;
  private final int sign;
  /** Taken from the overlay, and not yet passed; null: none is. */
  private Entry ahead;
  /** The cursor below moves only when its next row is needed, so that its value can be read on demand. */
  private boolean belowUsed = true;
  /** Where the cursor below stands; null: at its end. */
  private byte[] belowKey;
  private byte[] key;
  /** Null: the row is that of the cursor below. */
  private byte[] value;
  private long deleted;

  /** @param entries in the order of the direction */
  public OverlayCursor(List<Entry> entries, Cursor below, Direction direction) {
    this(entries.iterator(), below, direction);
  }

  /** @param entries in the order of the direction; they are taken only as far as the scan goes */
  public OverlayCursor(Iterator<Entry> entries, Cursor below, Direction direction) {
    this.entries = entries;
    this.below = below;
    this.sign = direction == Direction.FORWARD ? 1 : -1;
  }

  @Override
  public boolean next() {
    while (true) {
      if (belowUsed) belowKey = below.next() ? below.key() : null;
      if (ahead == null && entries.hasNext()) ahead = entries.next();
      int order = ahead == null ? 1 : belowKey == null ? -1 : sign * Arrays.compareUnsigned(ahead.key(), belowKey);
      belowUsed = belowKey != null && order >= 0;
      if (order > 0) {
        key = belowKey;
        value = null;
        return belowKey != null;
      }
      Entry entry = ahead;
      ahead = null;
      if (entry.value() != null) {
        key = entry.key();
        value = entry.value();
        return true;
      }
      deleted++;
    }
  }

  @Override
  public byte[] key() { return key; }

  @Override
  public byte[] value() { return value == null ? below.value() : value; }

  @Override
  public boolean isValueUnread() { return value == null && below.isValueUnread(); }

  @Override
  public long deletedPassed() { return deleted + below.deletedPassed(); }

  @Override
  public void close() { below.close(); }
}
