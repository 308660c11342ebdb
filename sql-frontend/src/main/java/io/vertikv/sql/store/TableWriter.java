package io.vertikv.sql.store;

import java.util.function.UnaryOperator;
import io.vertikv.client.KeyValue;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.ReadGate;
import io.vertikv.sql.type.RowLock;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/** Changes the rows of one table together with their index entries. */
public final class TableWriter {
  private static final int ROW_BYTES_MAX = 16 << 20;
  private static final int BATCH_KEYS = 1_000;
  private static final int BATCH_BYTES = 1 << 20;

  /** An entry whose key must be free. */
  record NewKey(IndexLayout index, Object[] row, KeyValue entry) {}

  private final StoreTransaction transaction;
  private final TableLayout layout;
  private final List<IndexLayout> indexes;
  private final BiFunction<IndexLayout, Object[], RuntimeException> duplicate;
  /** For the rows that take a key in one {@link #write}; 0 until a row needs it. */
  private long freshStamp;

  /** @param duplicate makes the error for a row that a unique index refuses */
  public TableWriter(StoreTransaction transaction, TableLayout layout,
      BiFunction<IndexLayout, Object[], RuntimeException> duplicate) {
    this.transaction = transaction.serving(layout);
    this.layout = layout;
    this.transaction.use(layout);
    this.indexes = layout.all();
    this.duplicate = duplicate;
  }

  /** All old keys go before any new one comes, so that rows may swap unique values. */
  public void write(List<RowChange> changes) {
    if (!layout.isTemporary() && transaction.hasStamps()) stamp(changes);
    for (Iterator<RowChange> rest = changes.iterator(); rest.hasNext();) removeSome(rest);
    for (Iterator<RowChange> rest = changes.iterator(); rest.hasNext();) addSome(rest);
  }

  /** Only a server with all isolation levels stamps every row. Any server keeps stamps up to date, and records moves. */
  private void stamp(List<RowChange> changes) {
    boolean stampsAll = transaction.locks.levelsCount();
    freshStamp = 0;

    for (RowChange change : changes) {
      if (change.after() == null) continue;
      if (change.before() == null) {
        if (stampsAll && !layout.rows().parts().isEmpty()) RowStamp.set(layout, change.after(), freshStamp());
      } else if (layout.rows().keepsValues(change)) {
        long stamp = RowStamp.of(layout, change.before());
        if (stampsAll || stamp != 0)
          RowStamp.set(layout, change.after(), RowStamp.afterUpdate(stamp, isOfKeys(change)));
      } else {
        RowStamp.set(layout, change.after(), freshStamp());
        transaction.put(transaction.movedKey(rowKey(change.before()), RowStamp.identityOf(layout, change.before())),
            Tuple.of(rowKey(change.after()), RowStamp.identityOf(layout, change.after())).pack());
      }
    }
  }

  private long freshStamp() {
    if (freshStamp == 0) freshStamp = RowStamp.fresh(transaction.locks.random());
    return freshStamp;
  }

  private boolean isOfKeys(RowChange change) {
    return layout.changesKey(change)
        || (transaction.hasLockedForUpdate
            && transaction.tables.holds(rowKey(change.before()), RowLock.Strength.UPDATE));
  }

  private void removeSome(Iterator<RowChange> rest) {
    List<KeyValue> keepingKeys = new ArrayList<>();
    List<KeyValue> losingKeys = new ArrayList<>();
    List<Buffer> unique = new ArrayList<>();
    List<Buffer> removed = new ArrayList<>();
    for (int bytes = 0; rest.hasNext() && bytes < BATCH_BYTES && keepingKeys.size() + losingKeys.size() < BATCH_KEYS;) {
      RowChange change = rest.next();
      if (change.before() == null) continue;
      boolean losesKey = false;
      for (IndexLayout index : indexes) {
        Buffer key = removedKey(index, change);
        if (key == null) continue;
        removed.add(key);
        losesKey |= index.kind() != IndexLayout.Kind.PLAIN;
        if (!index.equals(layout.rows()) && index.identifies(index.valuesOf(change.before()))) unique.add(key);
      }
      KeyValue row = entry(layout.rows(), change.before());
      (losesKey ? losingKeys : keepingKeys).add(row);
      bytes += row.value().length();
    }
    lockUnchanged(keepingKeys, RowLock.Strength.NO_KEY_UPDATE);
    lockUnchanged(losingKeys, RowLock.Strength.UPDATE);
    if (!unique.isEmpty()) transaction.lockForWrite(unique, RowLock.Strength.UPDATE);
    for (Buffer key : removed) put(key, null);
  }

  /** Null if the row keeps its key in the index, or has none. */
  private Buffer removedKey(IndexLayout index, RowChange change) {
    // A refused row is older than an unfinished primary key, whose build it will fail.
    if (keepsKey(index, change) || index.refuses(index.valuesOf(change.before()))) return null;
    Buffer key = index.key(change.before(), rowKey(change.before()));
    return !isShared(index) || isOf(index, transaction.get(key), change.before()) ? key : null;
  }

  private boolean keepsKey(IndexLayout index, RowChange change) {
    if (change.before() == null || change.after() == null || isShared(index) || !index.keepsValues(change))
      return false;
    return index.identifies(index.valuesOf(change.before())) || layout.rows().keepsValues(change);
  }

  private void lockUnchanged(List<KeyValue> rows, RowLock.Strength strength) {
    if (rows.isEmpty()) return;
    List<Buffer> keys = rows.stream().map(KeyValue::key).toList();
    List<Buffer> newest = transaction.lockForWrite(keys, strength);
    for (int i = 0; i < rows.size(); i++)
      if (!layout.isSame(newest.get(i), rows.get(i).value())) throw transaction.changed();
    if (!layout.isTemporary()) transaction.markWritten(keys, strength);
  }

  private void addSome(Iterator<RowChange> rest) {
    List<NewKey> unique = new ArrayList<>();
    List<NewKey> rowIds = new ArrayList<>();
    List<KeyValue> entries = new ArrayList<>();
    for (int bytes = 0; rest.hasNext() && bytes < BATCH_BYTES && entries.size() < BATCH_KEYS;) {
      RowChange change = rest.next();
      if (change.after() == null) continue;
      for (IndexLayout index : indexes) {
        boolean keepsKey = keepsKey(index, change);
        if (keepsKey && index.kind() != IndexLayout.Kind.ROWS && layout.rows().keepsValues(change)) continue;
        KeyValue entry = entry(index, change.after());
        entries.add(entry);
        bytes += entry.key().length() + entry.value().length();
        if (!keepsKey && index.identifies(index.valuesOf(change.after())))
          (index.parts().isEmpty() ? rowIds : unique).add(new NewKey(index, change.after(), entry));
      }
    }
    requireFree(rowIds, keys -> transaction.claimRowIds(layout, keys));
    requireFree(unique, transaction::lockNew);
    for (KeyValue entry : entries) {
      if (entry.value().length() > ReadGate.FREE_BYTES)
        transaction.gate().saw(SqlKeys.idOf(entry.key()), entry.value().length());
      put(entry.key(), entry.value());
    }
  }

  private void put(Buffer key, Buffer value) {
    if (SqlKeys.idOf(key) == layout.rows().id()) transaction.putRow(key, value);
    else transaction.put(key, value);
  }

  private void requireFree(List<NewKey> keys, UnaryOperator<List<Buffer>> claim) {
    if (keys.isEmpty()) return;
    Iterator<Buffer> present = claim.apply(keys.stream().map(each -> each.entry.key()).toList()).iterator();
    Set<Buffer> seen = new HashSet<>();
    for (NewKey each : keys)
      if (present.next() != null || !seen.add(each.entry.key())) throw duplicate.apply(each.index, each.row);
  }

  /** Gives rows their entries in an index that has none yet, or only those that writers have made. */
  void fill(IndexLayout index, List<Object[]> rows) {
    List<KeyValue> entries = rows.stream().map(row -> entry(index, row)).toList();
    List<Buffer> present = index.kind() == IndexLayout.Kind.PLAIN
        ? null
        : transaction.getAll(entries.stream().map(KeyValue::key).toList());
    Set<Buffer> filled = new HashSet<>();
    for (int i = 0; i < rows.size(); i++) {
      Buffer other = present == null ? null : present.get(i);
      if (!filled.add(entries.get(i).key()) || other != null && !isOf(index, other, rows.get(i)))
        throw duplicate.apply(index, rows.get(i));
      if (other == null) transaction.put(entries.get(i).key(), entries.get(i).value());
    }
  }

  /** In an unfinished unique index, a row's entry may be missing, or be that of a duplicate. */
  private boolean isShared(IndexLayout index) {
    return index.kind() != IndexLayout.Kind.PLAIN && layout.building().contains(index);
  }

  private boolean isOf(IndexLayout index, Buffer value, Object[] row) {
    if (value == null) return false;
    return rowKey(row).equals(index.kind() == IndexLayout.Kind.ROWS ? rowKey(layout.decode(value)) : value);
  }

  private Buffer rowKey(Object[] row) { return layout.rows().key(row, null); }

  KeyValue entry(IndexLayout index, Object[] row) {
    if (index.kind() != IndexLayout.Kind.ROWS) {
      Buffer rowKey = rowKey(row);
      return new KeyValue(index.key(row, rowKey), rowKey);
    }
    Buffer value = DetailedField.pack(row);
    if (value.length() > ROW_BYTES_MAX)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED
          .error("row is too big: size " + value.length() + ", maximum size " + ROW_BYTES_MAX);
    return new KeyValue(index.key(row, null), value);
  }
}
