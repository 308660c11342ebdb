package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Reads the rows of one table, for one statement. */
public final class TableReader {
  /** After so many look-ups, the statement probably joins with this table. */
  private static final int LOOKUPS_BEFORE_LOAD = 16;
  private static final int LOAD_MAX = 1_200;

  private final StoreTransaction transaction;
  private final TableLayout layout;
  private final Map<Long, Integer> lookups = new HashMap<>();

  public TableReader(StoreTransaction transaction, TableLayout layout) {
    this.transaction = transaction;
    this.layout = layout;
    transaction.use(layout);
  }

  /**
   * The row with these values, or null.
   *
   * @param values they {@linkplain IndexLayout#identifies identify} it
   */
  public Object[] find(IndexLayout index, List<Object> values, boolean locks) {
    countLookup(index);
    Buffer rowKey = index.prefix(values);
    if (index.kind() != IndexLayout.Kind.ROWS) {
      transaction.open();
      rowKey = transaction.get(rowKey);
      if (rowKey == null) return null;
      countLookup(layout.rows());
    }
    Buffer row = locks ? transaction.lock(rowKey) : transaction.get(rowKey);
    return row == null && index.kind() == IndexLayout.Kind.ROWS ? null : decode(row);
  }

  /** The row as it is when the lock is granted, or null. */
  public Object[] lock(Object[] row) {
    return find(layout.rows(), layout.rows().valuesOf(row), true);
  }

  /** A snapshot reads a small index into the cache. In another transaction that would add conflicts. */
  private void countLookup(IndexLayout index) {
    if (transaction.isolation() != StoreTransaction.Isolation.SNAPSHOT) return;
    if (lookups.merge(index.id(), 1, Integer::sum) != LOOKUPS_BEFORE_LOAD) return;
    RangeScan scan = new RangeScan(transaction, SqlKeys.entries(index.id()), false, LOAD_MAX);
    scan.nextPage();
  }

  private Object[] decode(Buffer row) {
    if (row != null) return layout.decode(row);
    // Only a snapshot reads an entry and its row at one moment.
    throw transaction.isolation() == StoreTransaction.Isolation.SERIALIZABLE
        ? SqlState.SERIALIZATION_FAILURE.error("could not serialize access due to concurrent update")
        : SqlState.DATA_CORRUPTED.error("an index has an entry for a row that does not exist");
  }

  /**
   * Gives row after row, and then null.
   *
   * @param wanted how many rows will probably be used; 0: not known
   */
  public Supplier<Object[]> scan(IndexLayout index, RawRange range, boolean backwards, int wanted) {
    countLookup(index);
    RangeScan scan = new RangeScan(transaction, range, backwards, wanted);
    return new Supplier<>() {
      private Iterator<Buffer> rows = Collections.emptyIterator();

      @Override
      public Object[] get() {
        while (!rows.hasNext()) {
          List<KeyValue> page = scan.nextPage();
          if (page == null) return null;
          List<Buffer> values = page.stream().map(KeyValue::value).toList();
          if (index.kind() != IndexLayout.Kind.ROWS) countLookup(layout.rows());
          rows = (index.kind() == IndexLayout.Kind.ROWS ? values : transaction.getAll(values)).iterator();
        }
        return decode(rows.next());
      }
    };
  }

  public Supplier<Object[]> all(int wanted) {
    return scan(layout.rows(), SqlKeys.entries(layout.rows().id()), false, wanted);
  }

  public long count() { return transaction.count(SqlKeys.entries(layout.rows().id())); }
}
