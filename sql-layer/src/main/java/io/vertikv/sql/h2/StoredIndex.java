package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.store.IndexLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.h2.command.query.AllColumnsForPlan;
import org.h2.engine.SessionLocal;
import org.h2.index.Cursor;
import org.h2.index.Index;
import org.h2.index.IndexType;
import org.h2.index.SingleRowCursor;
import org.h2.message.DbException;
import org.h2.result.Row;
import org.h2.result.SearchRow;
import org.h2.result.SortOrder;
import org.h2.table.Column;
import org.h2.table.IndexColumn;
import org.h2.table.TableFilter;
import org.h2.value.DataType;
import org.h2.value.TypeInfo;
import org.h2.value.Value;

/** An index of a {@link StoredTable}, or the scan of all its rows. It only reads: the table writes all entries. */
final class StoredIndex extends Index {
  private final StoredTable owner;
  /** Null for the scan. */
  IndexLayout layout;

  StoredIndex(StoredTable owner, int id, String name, IndexColumn[] indexed, IndexType type, IndexLayout layout) {
    super(owner, id, name, indexed, type.isUnique() ? indexed.length : 0, type);
    this.owner = owner;
    this.layout = layout;
  }

  /** H2 checks its conditions again, so it does no harm to find too much. With {@code reverse}, the first bound is the upper one. */
  @Override
  public Cursor find(SessionLocal session, SearchRow first, SearchRow last, boolean reverse) {
    StatementScope scope = StatementScope.current();
    if (scope.change != null && scope.change.hidesRows()) return SingleRowCursor.EMPTY;
    if (layout == null) return new Rows(owner.reader().all(scope.rowsWanted()));
    List<Object> from = bound(session, reverse ? last : first);
    List<Object> to = first == last ? from : bound(session, reverse ? first : last);
    if (!layout.identifies(from) || !Arrays.deepEquals(from.toArray(), to.toArray()))
      return new Rows(owner.reader().scan(layout, layout.range(from, to), reverse, scope.rowsWanted()));
    if (columns.length == 1 && owner.reader().lookups(layout) == 1) expectListed(session, scope);
    Object[] row = owner.reader().find(layout, from, scope.locks(owner));
    return new SingleRowCursor(row == null ? null : owner.row(row));
  }

  /** H2 looks up the values of a list one by one. */
  private void expectListed(SessionLocal session, StatementScope scope) {
    SearchRow wanted = owner.getTemplateSimpleRow(true);
    for (Value value : scope.listedFor(columns[0].getName())) {
      wanted.setValue(columnIds[0], value);
      List<Object> fields = bound(session, wanted);
      if (layout.identifies(fields)) owner.reader().expect(layout, fields);
    }
  }

  /** The fields of the first columns. A value that had to be rounded is still a bound, but says nothing about the next column. */
  private List<Object> bound(SessionLocal session, SearchRow row) {
    List<Object> fields = new ArrayList<>();
    for (int i = 0; row != null && i < columns.length; i++) {
      Value wanted = row.getValue(columnIds[i]);
      TypeInfo type = columns[i].getType();
      if (wanted == null || !isComparedAs(wanted, type.getValueType())) break;
      try {
        Object field = StoredFields.field(wanted.convertTo(type.getValueType(), session));
        fields.add(field);
        if (field != null && wanted.getValueType() != type.getValueType() && !isExact(session, field, wanted, type))
          break;
      } catch (DbException | SqlError outOfRange) {
        // No row has such a value, so the range stays open on this side.
        break;
      }
    }
    return fields;
  }

  private static boolean isExact(SessionLocal session, Object field, Value wanted, TypeInfo type) {
    boolean isDecimal = type.getValueType() == Value.NUMERIC;
    return session.compare(StoredFields.value(field, isDecimal ? TypeInfo.TYPE_DECFLOAT : type), wanted) == 0;
  }

  /** Whether H2 compares the value with the column in the column's own order. */
  private static boolean isComparedAs(Value value, int columnType) {
    int type = value.getValueType();
    if (type == Value.NULL || type == columnType || DataType.isCharacterStringType(type)) return true;
    if (DataType.isNumericType(type)) return DataType.isNumericType(columnType);
    return (type == Value.DATE || type == Value.TIMESTAMP) && DataType.isDateTimeType(columnType);
  }

  @Override
  public boolean canGetFirstOrLast() { return layout != null; }

  @Override
  public Cursor findFirstOrLast(SessionLocal session, boolean first) {
    Object[] row = owner.reader().scan(layout, layout.rangeOfValues(), !first, 1).get();
    return new SingleRowCursor(row == null ? null : owner.row(row));
  }

  @Override
  public double getCost(SessionLocal session, int[] masks, TableFilter[] filters, int filter, SortOrder order,
      AllColumnsForPlan used, boolean isSelect) {
    // No index answers without the rows, so the columns that are used do not matter.
    long cost = getCostRangeIndex(masks, StoredTable.ROWS_ASSUMED, filters, filter, order, layout == null, null,
        isSelect);
    return layout != null && layout.kind() != IndexLayout.Kind.ROWS ? cost + 1 : cost;
  }

  @Override
  public boolean isFirstColumn(Column column) { return layout != null && super.isFirstColumn(column); }

  @Override
  public String getCreateSQL() { return layout == null ? null : super.getCreateSQL(); }

  @Override
  public long getRowCount(SessionLocal session) { return owner.getRowCount(session); }

  @Override
  public long getRowCountApproximation(SessionLocal session) { return StoredTable.ROWS_ASSUMED; }

  @Override
  public boolean needRebuild() { return false; }

  @Override
  public void add(SessionLocal session, Row row) { throw DbException.getUnsupportedException("add"); }

  @Override
  public void remove(SessionLocal session, Row row) { throw DbException.getUnsupportedException("remove"); }

  @Override
  public void truncate(SessionLocal session) { throw DbException.getUnsupportedException("truncate"); }

  /** Its keys become garbage when the catalog is stored without it. */
  @Override
  public void remove(SessionLocal session) {}

  @Override
  public void close(SessionLocal session) {}

  private final class Rows implements Cursor {
    private final Supplier<Object[]> source;
    private Row row;

    Rows(Supplier<Object[]> source) { this.source = source; }

    @Override
    public boolean next() {
      Object[] fields = source.get();
      row = fields == null ? null : owner.row(fields);
      return row != null;
    }

    @Override
    public Row get() { return row; }

    @Override
    public SearchRow getSearchRow() { return row; }

    @Override
    public boolean previous() { throw DbException.getUnsupportedException("previous"); }
  }
}
