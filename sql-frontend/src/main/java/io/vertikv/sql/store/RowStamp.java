package io.vertikv.sql.store;

import java.util.random.RandomGenerator;

/**
 * The stamp in a row's first field. Its identity tells an updated row from one that was deleted and inserted again under the same key, and
 * its counts make each update change the stored bytes. A row without a stamp has the stamp 0, so older rows need no rewrite.
 *
 * <p>In a table with a primary key the stamp is the field. In other tables it is the detail of the row id, which is never used again.
 */
final class RowStamp {
  private static final long COUNT_MASK = (1L << 20) - 1;
  private static final long KEY_COUNT_MASK = 0xFFL << 20;
  private static final int IDENTITY_SHIFT = 28;
  private static final long IDENTITIES = 1L << 28;

  private RowStamp() {}

  /** A row id that has stayed in the field after a primary key was added serves as a stamp too. */
  static long of(TableLayout table, Object[] row) {
    Object field = row[TableLayout.ROW_ID];
    if (field instanceof DetailedField detailed) return (Long) detailed.detail();
    return field == null || table.rows().parts().isEmpty() ? 0 : (Long) field;
  }

  static long identityOf(TableLayout table, Object[] row) { return of(table, row) >>> IDENTITY_SHIFT; }

  /** The stamp for rows that take a key. Rows with different keys may share it. */
  static long fresh(RandomGenerator random) {
    return random.nextLong(1, IDENTITIES) << IDENTITY_SHIFT;
  }

  /** Whether no update between the two versions of a row conflicts with FOR KEY SHARE. */
  static boolean haveSameKeys(TableLayout table, Object[] row, Object[] newer) {
    return ((of(table, row) ^ of(table, newer)) & KEY_COUNT_MASK) == 0 && !table.changesKey(new RowChange(row, newer));
  }

  /** Whether the second is a later version of the same row. */
  static boolean precedes(TableLayout table, Object[] row, Object[] other) {
    long updates = (of(table, other) - of(table, row)) & COUNT_MASK;
    return identityOf(table, row) == identityOf(table, other) && updates > 0 && updates <= COUNT_MASK / 2;
  }

  /** @param ofKeys the update changes a unique key, or follows FOR UPDATE, which PostgreSQL takes for the same */
  static long afterUpdate(long stamp, boolean ofKeys) {
    return ofKeys ? counted(counted(stamp, COUNT_MASK), KEY_COUNT_MASK) : counted(stamp, COUNT_MASK);
  }

  private static long counted(long stamp, long mask) {
    return (stamp & ~mask) | ((stamp + Long.lowestOneBit(mask)) & mask);
  }

  static void set(TableLayout table, Object[] row, long stamp) {
    row[TableLayout.ROW_ID] = table.rows().parts().isEmpty()
        ? new DetailedField(DetailedField.keyOf(row[TableLayout.ROW_ID]), stamp)
        : (Object) stamp;
  }
}
