package io.vertikv.store.engine;

import io.vertikv.store.bytes.Span;

/**
 * A position in a key range. Every move returns false when there is no such entry inside the range. Moves throw
 * {@link NotInMemory} when the tier forbids what they need. After a move that returned false or threw, only seeks lead
 * anywhere; before the first move, next goes to the first entry. One thread; must be closed.
 */
public interface EngineCursor extends AutoCloseable {
  /** To the first entry with a key at or after this one. */
  boolean seek(byte[] key);

  /** To the last entry with a key at or before this one. */
  boolean seekBack(byte[] key);

  boolean next();

  boolean previous();

  /**
   * From here on a move may throw {@link NotInMemory#TOMBSTONES} once all moves together have stepped over many deleted
   * entries. Without this, a tier limits only each single move. An engine that keeps no deleted entries does nothing.
   */
  default void limitDeleted() {}

  /** How many deleted entries the moves have stepped over since {@link #limitDeleted}. */
  default long deletedPassed() {
    return 0;
  }

  /** The entry's key and value; owned by the caller; valid only after a move that returned true. */
  byte[] key();

  /** A move does not read a large value, so this may read the disk, or throw as a move does. */
  byte[] value();

  /** True if the entry's value lies apart from its key, and {@link #value} would cost a read of its own. */
  default boolean isValueUnread() {
    return false;
  }

  /** The value for a caller that copies only a part of it: the span is valid until the next call of this cursor. */
  default Span value(Span into) {
    byte[] value = value();
    return into.of(value, 0, value.length);
  }

  @Override
  void close();
}
