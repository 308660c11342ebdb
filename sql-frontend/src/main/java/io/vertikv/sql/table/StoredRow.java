package io.vertikv.sql.table;

import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.type.Sized;
import io.vertikv.sql.type.SqlValues;
import java.util.ArrayList;
import java.util.List;

/** A row of a table. @param values of the columns @param fields as they are stored */
public record StoredRow(Object[] values, Object[] fields) implements Sized {
  @Override
  public long heapBytes() { return SqlValues.bytes(fields) + (long) Long.BYTES * values.length; }

  /** Null for null. */
  static StoredRow of(TableDefinition table, Object[] fields) {
    if (fields == null) return null;
    Object[] values = new Object[table.columns().size()];
    for (int i = 0; i < values.length; i++)
      values[i] = StoredFields.value(table.columns().get(i).type(), fields[table.layout().fields().get(i)]);
    return new StoredRow(values, fields);
  }

  /** Whether a lock has found the row that was read unchanged. */
  public boolean isVersion(StoredRow read) {
    return fields == read.fields;
  }

  List<Object> at(List<Integer> positions) {
    List<Object> some = new ArrayList<>(positions.size());
    for (int position : positions) some.add(values[position]);
    return some;
  }
}
