package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/** Changes the rows of one table together with their index entries. */
public final class TableWriter {
  private static final int ROW_BYTES_MAX = 16 << 20;

  private final StoreTransaction transaction;
  private final TableLayout layout;
  private final List<IndexLayout> indexes;
  private final BiFunction<IndexLayout, Object[], RuntimeException> duplicate;

  /** @param duplicate makes the error for a row that a unique index refuses */
  public TableWriter(StoreTransaction transaction, TableLayout layout,
      BiFunction<IndexLayout, Object[], RuntimeException> duplicate) {
    this.transaction = transaction;
    this.layout = layout;
    transaction.use(layout);
    this.indexes = layout.all();
    this.duplicate = duplicate;
  }

  /**
   * The first half of a change. A statement does it for all rows before it {@linkplain #add adds} any, so that they may swap unique values.
   *
   * @param after null if the row is deleted
   */
  public void remove(Object[] before, Object[] after) {
    for (IndexLayout index : indexes) {
      // The row is older than an unfinished primary key, whose build it will fail.
      if (index.refuses(index.valuesOf(before))) continue;
      KeyValue entry = entry(index, before);
      boolean stays = !isShared(index) && after != null && entry.key().equals(entry(index, after).key());
      if (!stays && (!isShared(index) || isOf(index, transaction.get(entry.key()), before)))
        transaction.put(entry.key(), null);
    }
  }

  /** @param before null if the row is new */
  public void add(Object[] before, Object[] after) {
    for (IndexLayout index : indexes) {
      KeyValue entry = entry(index, after);
      KeyValue old = before == null || isShared(index) ? null : entry(index, before);
      if (old == null || !old.key().equals(entry.key())) add(index, after, entry);
      else if (!old.value().equals(entry.value())) transaction.put(entry.key(), entry.value());
    }
  }

  private void add(IndexLayout index, Object[] row, KeyValue entry) {
    if (!index.identifies(index.valuesOf(row))) transaction.put(entry.key(), entry.value());
    else transaction.insert(entry.key(), entry.value(), () -> duplicate.apply(index, row));
  }

  /** Gives rows their entries in an index that has none yet, or only those that writers have made. */
  public void fill(IndexLayout index, List<Object[]> rows) {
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

  private KeyValue entry(IndexLayout index, Object[] row) {
    if (index.kind() != IndexLayout.Kind.ROWS) {
      Buffer rowKey = rowKey(row);
      return new KeyValue(index.key(row, rowKey), rowKey);
    }
    Buffer value = Tuple.of(row).pack();
    if (value.length() > ROW_BYTES_MAX)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED
          .error("row is too big: size " + value.length() + ", maximum size " + ROW_BYTES_MAX);
    return new KeyValue(index.key(row, null), value);
  }
}
