package io.vertikv.txn;

import io.vertikv.store.bytes.Span;

/** A walk over a range; before the first entry at the start. Close it. */
public interface Cursor extends AutoCloseable {
  boolean next();

  byte[] key();

  byte[] value();

  /** Points the span at the value, perhaps without a copy. It is valid until the next call of this cursor. */
  default Span value(Span into) {
    byte[] value = value();
    return into.of(value, 0, value.length);
  }

  /** True if the row comes from the engine, and {@link #value} would cost a read of its own. False is always allowed. */
  default boolean isValueUnread() {
    return false;
  }

  /** Of a {@linkplain RegionAccess#scanBounded bounded scan}: about how many deleted rows it has stepped over. Ask before closing it. */
  default long deletedPassed() {
    return 0;
  }

  @Override
  void close();
}
