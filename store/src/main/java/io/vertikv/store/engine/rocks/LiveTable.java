package io.vertikv.store.engine.rocks;

import java.util.Arrays;
import java.util.List;

/**
 * A table file that the database has at a moment. Its keys lie from {@code smallestKey} to {@code largestKey}, inclusive;
 * the bounds are wider than that if {@link LiveTables} has shortened them.
 *
 * @param size in bytes
 */
record LiveTable(String fileName, int level, long size, byte[] smallestKey, byte[] largestKey, long largestSeqno,
    long numEntries, long numDeletions) {
  static final int LAST_LEVEL = 6;

  static long size(List<LiveTable> tables) { return tables.stream().mapToLong(LiveTable::size).sum(); }

  static boolean meets(LiveTable one, LiveTable other) {
    return Arrays.compareUnsigned(one.largestKey, other.smallestKey) >= 0
        && Arrays.compareUnsigned(one.smallestKey, other.largestKey) <= 0;
  }
}
