package io.vertikv.txn.split;

import io.vertikv.store.bytes.KeyRange;

/**
 * What stored rows add to their region's {@linkplain io.vertikv.txn.RegionAccess#counter counters}. A split divides the counters by it, so
 * it must agree with what commands count. Any thread.
 */
public interface KeyCounting {
  /** Takes the shares of rows. */
  @FunctionalInterface
  interface Counters {
    void add(int counter, long share);
  }

  /** All counted rows lie in it. */
  KeyRange range();

  /** All rows that add to the counter lie in it. */
  KeyRange rowsOf(int counter);

  /** Whether no counter has rows on both sides of this bound within the {@link #range}. */
  boolean separatesCounters(byte[] bound);

  /** @param row any stored key */
  boolean isCounted(byte[] row);

  /** No row between this stored one of the {@link #range} and the result is counted. */
  byte[] endOfUnit(byte[] row);

  /** @param value may be null if the row has no reminder, because the shares of such a row do not depend on its value */
  void count(byte[] row, byte[] value, Counters counters);
}
