package io.vertikv.txn.region.cache;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.region.batch.KeyState;
import java.util.Arrays;

/**
 * The pending rows of a range over those of the engine, for an operation that writes nothing. It looks at no row beyond
 * the one that it returns, so a short scan neither pays nor waits for the writes in the rest of its range.
 */
public final class ReadingCursor implements Cursor {
  /** Hears what the scan depends on. Both methods may throw to stop the operation. */
  public interface Dependencies {
    /** A pending row was returned, or skipped because it is deleted. */
    void on(KeyState pending);

    /** True if {@link #on(KeyRange)} is wanted. */
    boolean wantsRanges();

    /** The scan has passed over this part of its range. */
    void on(KeyRange passed);
  }

  private final PendingIndex index;
  private final KeyRange range;
  private final boolean forward;
  private final Direction direction;
  private final Cursor below;
  private final Dependencies dependencies;
  /** The next pending row; null: there is none left. */
  private KeyState ahead;
  private boolean belowUsed = true;
  /** Where the engine's cursor stands; null: at its end. */
  private byte[] belowKey;
  private byte[] key;
  /** Null: the row is the engine's. */
  private byte[] pendingValue;
  private long deleted;

  /** @param index {@linkplain PendingIndex#sort sorted} for the range */
  public ReadingCursor(PendingIndex index, KeyRange range, Direction direction, Cursor below,
      Dependencies dependencies) {
    this.index = index;
    this.range = range;
    this.direction = direction;
    this.forward = direction == Direction.FORWARD;
    this.below = below;
    this.dependencies = dependencies;
    ahead = index.first(range, direction);
  }

  @Override
  public boolean next() {
    byte[] before = key;
    boolean found = step();
    if (dependencies.wantsRanges()) dependencies.on(passed(beyond(before), found ? key : null));
    return found;
  }

  private boolean step() {
    while (true) {
      if (belowUsed) belowKey = below.next() ? below.key() : null;
      int order = ahead == null ? 1 : belowKey == null ? -1 : compare(ahead.key, belowKey);
      belowUsed = belowKey != null && order >= 0;
      if (order > 0) {
        pendingValue = null;
        if (belowKey != null) key = belowKey;
        return belowKey != null;
      }
      KeyState row = ahead;
      dependencies.on(row);
      ahead = index.first(beyond(row.key), direction);
      if (row.value == null) {
        deleted++;
        continue;
      }
      key = row.key;
      pendingValue = row.value;
      return true;
    }
  }

  private int compare(byte[] a, byte[] b) {
    return forward ? Arrays.compareUnsigned(a, b) : Arrays.compareUnsigned(b, a);
  }

  /** What is left of the range after this key; null: all of it. */
  private KeyRange beyond(byte[] last) {
    if (last == null) return range;
    return forward ? new KeyRange(after(last), range.end()) : new KeyRange(range.start(), last);
  }

  /** The part of the rest up to and including this key; null: all of it. */
  private KeyRange passed(KeyRange rest, byte[] last) {
    if (last == null) return rest;
    return forward ? new KeyRange(rest.start(), after(last)) : new KeyRange(last, rest.end());
  }

  private static byte[] after(byte[] key) { return Arrays.copyOf(key, key.length + 1); }

  @Override
  public byte[] key() { return key; }

  @Override
  public byte[] value() { return pendingValue == null ? below.value() : pendingValue; }

  @Override
  public boolean isValueUnread() { return pendingValue == null && below.isValueUnread(); }

  @Override
  public long deletedPassed() { return deleted + below.deletedPassed(); }

  @Override
  public void close() { below.close(); }
}
