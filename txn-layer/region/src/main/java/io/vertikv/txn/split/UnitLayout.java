package io.vertikv.txn.split;

import io.vertikv.store.bytes.KeyRange;

/** What must stay together when a region is cut, although it is many keys: the <em>units</em> of one key space. Any thread. */
public interface UnitLayout {
  /** The least key of the unit that this key is part of: cut there, and the unit stays whole. */
  byte[] startOf(byte[] key);

  /** False for a position between units, such as the bound of a range. It has no {@linkplain #startOf start}. */
  default boolean isInUnit(byte[] key) {
    return true;
  }

  /** The least key behind all of the unit that begins with this key. */
  byte[] endOf(byte[] start);

  /**
   * A key of the unit that begins with this key, and that its owner never uses: where a region remembers a transaction, whose
   * name it ends with.
   */
  byte[] record(byte[] start, byte[] name);

  /** The first key of a unit that could be in the region, whether it is or not; null: none can be. */
  byte[] possibleIn(KeyRange region);

  /**
   * A better place than the start of a unit: the last border up to that start, if it lies behind an earlier unit. Null: there is none.
   *
   * @param before any key of the earlier unit
   * @param start  of the unit
   */
  byte[] borderBetween(byte[] before, byte[] start);

  /** True for a unit that unrelated transactions read and almost none changes. Locking it would make them run one at a time. */
  default boolean isReadMostly(byte[] start) {
    return false;
  }

  /** True if this value under a unit's first key is all of the unit: it has no other rows and no reminders, and only {@link #counterOf} counts it. */
  default boolean isPlain(byte[] start, byte[] value) {
    return false;
  }

  /** The region's counter that grows by one when this unit is created with a {@linkplain #isPlain plain} value. */
  default int counterOf(byte[] start) {
    throw new IllegalStateException("no unit is plain");
  }

  /** True if no part of the unit with this value under its first key has expired at this time, in milliseconds since 1970. */
  default boolean isUnexpired(byte[] start, byte[] value, long nowMillis) {
    return false;
  }

  /**
   * The last moment at which a stored row of a unit is alive by its own TTL, in milliseconds since 1970; 0: it has no TTL.
   *
   * @param first the value under the unit's first key
   */
  default long expireAtMillis(byte[] start, byte[] first, byte[] key, byte[] value) {
    return 0;
  }

  /** True if the unit is a collection that is at least as large with the second value under its first key as with the first. */
  default boolean hasNotShrunk(byte[] start, byte[] before, byte[] after) {
    return false;
  }

  /** False if the unit with this value under its first key certainly has no other rows. */
  default boolean hasRows(byte[] start, byte[] value) {
    return false;
  }

  /** True if no row that can be seen with this value under the first key changes without a write of that key. */
  default boolean changesOnlyWithVersion(byte[] start, byte[] value) {
    return false;
  }

  /** The {@linkplain io.vertikv.txn.Tx#newGeneration generation} that this key of the unit lies under; 0: none. */
  default long uniqueIdOf(byte[] start, byte[] key) {
    return 0;
  }

  /** A range around a key that has a {@link #uniqueIdOf}, in which all keys have the same. */
  default KeyRange rowsOfSameId(byte[] start, byte[] key) {
    throw new IllegalStateException("no row lies under a unique id");
  }

  /** The unit that begins with this key, for people: see {@link KeyUnits#printable}. */
  default String nameOf(byte[] start) {
    return KeyUnits.printable(start);
  }
}
