package io.vertikv.sql.store;

import io.vertikv.sql.store.TableLocks.Purpose;
import io.vertikv.sql.type.RowLock.Strength;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Decides when a transaction waits for a unique key. As in PostgreSQL, an INSERT waits for a transaction that writes the row with that key,
 * and not for one that has only locked the row. So a writer takes a second lock for each row, its write mark.
 */
final class KeyLocks {
  /** Beyond these sizes, a writer takes one mark for the whole table. An INSERT of an existing key then waits for any lock on the row. */
  private static final int MARKS_AT_ONCE_MAX = 100;
  private static final int LOCKS_WITH_MARKS_MAX = 2_000;

  private final StoreTransaction transaction;
  private final TableLocks tables;
  /** The ids under which tables have their rows. */
  private final Set<Long> rowIds = new HashSet<>();
  /** The ids of unfinished primary keys whose values are copies of rows. Every writer locks such a key, so it needs no mark. */
  private final Set<Long> copyIds = new HashSet<>();
  private long waits;

  KeyLocks(StoreTransaction transaction) {
    this.transaction = transaction;
    tables = transaction.tables;
  }

  void use(TableLayout table) {
    rowIds.add(table.rows().id());
    for (IndexLayout index : table.building()) if (index.kind() == IndexLayout.Kind.ROWS) copyIds.add(index.id());
  }

  /** The locks are spare. False, and none is taken, if another transaction has one of them. */
  boolean tryTake(List<Buffer> keys, Strength strength, Purpose purpose) {
    return tables.takeKeys(keys, strength, purpose, false);
  }

  /** The statement first gives up its spare locks, which PostgreSQL would not hold and which could close a cycle. */
  void waitFor(List<Buffer> keys, Strength strength, Purpose purpose) {
    transaction.beforeWait();
    waits++;
    transaction.locks.releaseSpare();
    tables.takeKeys(keys, strength, purpose, true);
  }

  /** Rises whenever spare locks are given up for a wait. */
  long waits() { return waits; }

  void take(List<Buffer> keys, Strength strength, Purpose purpose) {
    if (!tryTake(keys, strength, purpose)) waitFor(keys, strength, purpose);
  }

  /** No row has this key, because a row's key does not end in a null. */
  private static Buffer markOf(Buffer rowKey) {
    return rowKey.copy().appendByte((byte) 0);
  }

  private static List<Buffer> tableMarkOf(Buffer rowKey) {
    return List.of(SqlKeys.entry(SqlKeys.idOf(rowKey), List.of()));
  }

  private boolean marksTable(List<Buffer> rowKeys) {
    return rowKeys.size() > MARKS_AT_ONCE_MAX || transaction.locks.count() > LOCKS_WITH_MARKS_MAX;
  }

  /** Adds the write marks to the keys of rows, so that one request takes both. */
  List<Buffer> withMarks(List<Buffer> rowKeys) {
    if (marksTable(rowKeys)) return rowKeys;
    List<Buffer> all = new ArrayList<>(rowKeys);
    for (Buffer key : rowKeys) all.add(markOf(key));
    return all;
  }

  /** For rows of one table that the transaction has locked, and is about to write. */
  void markWritten(List<Buffer> rowKeys, Strength strength) {
    if (rowKeys.isEmpty() || !transaction.locks.levelsCount()) return;
    boolean marksTable = marksTable(rowKeys);
    List<Buffer> marks = marksTable ? tableMarkOf(rowKeys.getFirst()) : rowKeys.stream().map(KeyLocks::markOf).toList();
    tables.takeKeys(marks, marksTable ? Strength.KEY_SHARE : strength, Purpose.WRITE, true);
    tables.keepKeys(marks, marksTable ? Strength.KEY_SHARE : strength);
  }

  /**
   * Returns the values of unique keys once no other transaction is writing them. The absent keys are locked.
   *
   * @param reader reads the newest values of keys that are locked
   * @param inserts the locks are kept, and the result may end after the first key that is present. Otherwise the locks are spare
   */
  List<Buffer> lockAbsent(List<Buffer> keys, UnaryOperator<List<Buffer>> reader, boolean inserts) {
    List<Buffer> values = tryTake(keys, Strength.NO_KEY_UPDATE, Purpose.INSERT) ? reader.apply(keys) : null;
    if (values == null || !tryTake(marksOfEntries(keys, values), Strength.SHARE, Purpose.INSERT)) {
      transaction.beforeWait();
      if (keys.size() > 1) return inHalves(keys, reader, inserts);
      values = awaitWriter(keys.getFirst(), reader);
    }
    List<Buffer> absent = new ArrayList<>();
    for (int i = 0; inserts && i < keys.size(); i++) if (values.get(i) == null) absent.add(keys.get(i));
    if (!absent.isEmpty()) tables.keepKeys(absent, Strength.NO_KEY_UPDATE);
    return values;
  }

  /** The marks of the rows to which entries of unique indexes point. An update of other columns does not lock such an entry. */
  private List<Buffer> marksOfEntries(List<Buffer> keys, List<Buffer> values) {
    List<Buffer> marks = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++)
      if (values.get(i) != null && !isRow(keys.get(i)) && !isCopy(keys.get(i))) marks.add(markOf(values.get(i)));
    return marks;
  }

  private boolean isRow(Buffer key) { return rowIds.contains(SqlKeys.idOf(key)); }

  private boolean isCopy(Buffer key) { return !isRow(key) && copyIds.contains(SqlKeys.idOf(key)); }

  private List<Buffer> inHalves(List<Buffer> keys, UnaryOperator<List<Buffer>> reader, boolean inserts) {
    int half = keys.size() / 2;
    List<Buffer> values = new ArrayList<>(lockAbsent(keys.subList(0, half), reader, inserts));
    if (!inserts || values.stream().allMatch(Objects::isNull))
      values.addAll(lockAbsent(keys.subList(half, keys.size()), reader, inserts));
    return values;
  }

  private List<Buffer> awaitWriter(Buffer key, UnaryOperator<List<Buffer>> reader) {
    List<Buffer> keys = List.of(key);
    List<Buffer> values = transaction.peek(keys);
    while (!isCopy(key) && values.getFirst() instanceof Buffer before) {
      Buffer rowKey = isRow(key) ? key : before;
      if (!tryTake(tableMarkOf(rowKey), Strength.UPDATE, Purpose.INSERT)) break;
      waitFor(List.of(markOf(rowKey)), Strength.SHARE, Purpose.INSERT);
      values = transaction.peek(keys);
      if (values.getFirst() != null && (isRow(key) || before.equals(values.getFirst()))) return values;
    }
    waitFor(keys, Strength.NO_KEY_UPDATE, Purpose.INSERT);
    return reader.apply(keys);
  }
}
