package io.vertikv.sql.store;

import io.vertikv.client.tuple.Tuple;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * How a table lies in keys. A row is a tuple: field 0 has its {@link RowStamp}, and its row id if the table has no primary key. Each
 * column has a field that no other column has ever had. So adding or dropping a column changes no row.
 *
 * @param building indexes that writers keep up to date and that readers do not use yet
 * @param fields of the columns, in their order
 * @param missing for each field, its value in a row that was written before the column was added
 */
public record TableLayout(IndexLayout rows, List<IndexLayout> indexes, List<IndexLayout> building, List<Integer> fields,
    List<Object> missing) {
  public static final int ROW_ID = 0;

  public static TableLayout empty(long id) {
    return new TableLayout(new IndexLayout(id, IndexLayout.Kind.ROWS, List.of()), List.of(), List.of(), List.of(),
        Collections.singletonList(null));
  }

  public TableLayout withIndexes(IndexLayout newRows, List<IndexLayout> newIndexes) {
    // An unfinished index holds keys of rows.
    return new TableLayout(newRows, List.copyOf(newIndexes), newRows.equals(rows) ? building : List.of(), fields,
        missing);
  }

  public TableLayout withBuilding(List<IndexLayout> unfinished) {
    return new TableLayout(rows, indexes, List.copyOf(unfinished), fields, missing);
  }

  public TableLayout withColumns(List<Integer> newFields, List<Object> newMissing) {
    return new TableLayout(rows, indexes, List.of(), List.copyOf(newFields), newMissing);
  }

  public boolean isTemporary() { return TemporaryCounters.isTemporary(rows.id()); }

  /** The rows first. */
  public List<IndexLayout> all() {
    List<IndexLayout> all = new ArrayList<>(List.of(rows));
    all.addAll(indexes);
    all.addAll(building);
    return all;
  }

  public Buffer keyOf(Object[] row) { return rows.key(row, null); }

  /** Whether the change of an existing row takes a unique key from it, and so conflicts with FOR KEY SHARE. */
  public boolean changesKey(RowChange change) {
    if (change.after() == null || !rows.keepsValues(change)) return true;
    for (IndexLayout index : indexes)
      if (index.kind() != IndexLayout.Kind.PLAIN && !index.keepsValues(change)) return true;
    return false;
  }

  /** @param stored may be null, or lack the fields of later columns @param row packed */
  boolean isSame(Buffer stored, Buffer row) {
    return stored != null && (stored.equals(row) || DetailedField.pack(decode(stored)).equals(row));
  }

  Object[] decode(Buffer value) {
    List<Object> stored = DetailedField.unpack(value);
    Object[] row = new Object[missing.size()];
    for (int i = 0; i < row.length; i++) row[i] = i < stored.size() ? stored.get(i) : missing.get(i);
    return row;
  }

  /** Lists are nested tuples, as bytes. */
  Buffer pack() {
    return Tuple.of(pack(rows), packAll(indexes), packAll(building), Tuple.of(fields.toArray()).pack(),
        DetailedField.pack(missing.toArray())).pack();
  }

  private static Buffer packAll(List<IndexLayout> indexes) {
    return Tuple.of(indexes.stream().map(TableLayout::pack).toArray()).pack();
  }

  private static Buffer pack(IndexLayout index) {
    Tuple packed = Tuple.of(index.id(), index.kind().name());
    for (IndexLayout.Part part : index.parts()) packed = packed.with(part.field(), part.descending(), part.nullsLast());
    return packed.pack();
  }

  static TableLayout unpack(Buffer packed) {
    Tuple layout = Tuple.unpack(packed);
    return new TableLayout(index(layout.getBytes(0)), indexes(layout.getBytes(1)), indexes(layout.getBytes(2)),
        SqlKeys.fields(layout.getBytes(3)).stream().map(field -> ((Long) field).intValue()).toList(),
        DetailedField.unpack(layout.getBytes(4)));
  }

  private static List<IndexLayout> indexes(Buffer packed) {
    return SqlKeys.fields(packed).stream().map(each -> index(Buffer.buffer((byte[]) each))).toList();
  }

  private static IndexLayout index(Buffer packed) {
    Tuple index = Tuple.unpack(packed);
    List<IndexLayout.Part> parts = new ArrayList<>();
    for (int i = 2; i < index.size(); i += 3)
      parts.add(new IndexLayout.Part((int) index.getLong(i), index.getBoolean(i + 1), index.getBoolean(i + 2)));
    return new IndexLayout(index.getLong(0), IndexLayout.Kind.valueOf(index.getString(1)), List.copyOf(parts));
  }
}
