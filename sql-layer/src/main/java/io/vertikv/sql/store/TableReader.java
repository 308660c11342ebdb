package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Reads the rows of one table, for one statement. */
public final class TableReader {
  /** After so many look-ups, the statement probably joins with this table. */
  private static final int LOOKUPS_BEFORE_LOAD = 16;
  private static final int LOAD_MAX = 1_200;
  private static final int DECODED_MAX = 256;
  /** A wrong guess adds conflicts, so a few look-ups get none. */
  private static final int LOOKUPS_BEFORE_GUESS = 4;

  private final StoreTransaction transaction;
  private final TableLayout layout;
  private final Map<Long, Integer> lookups = new HashMap<>();
  private final UpcomingRows upcoming;
  /** Keys that the statement will look up, in their order. */
  private final NavigableSet<byte[]> expected = new TreeSet<>(Arrays::compareUnsigned);

  public TableReader(StoreTransaction transaction, TableLayout layout, UpcomingRows upcoming) {
    this.upcoming = upcoming;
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
    if (!locks && lookups(index) > 1 && transaction.cache().get(rowKey) == null) readAhead(index, rowKey, values);
    if (index.kind() != IndexLayout.Kind.ROWS) {
      transaction.open();
      rowKey = transaction.get(rowKey);
      if (rowKey == null) return null;
      countLookup(layout.rows());
    }
    Buffer row = locks ? transaction.lock(rowKey) : transaction.get(rowKey);
    return row == null && index.kind() == IndexLayout.Kind.ROWS ? null : decode(row);
  }

  /** How often the statement has used the index. */
  public int lookups(IndexLayout index) {
    return lookups.getOrDefault(index.id(), 0);
  }

  /** Announces a call of {@link #find}, so that it shares a request with others. */
  public void expect(IndexLayout index, List<Object> values) {
    expected.add(index.prefix(values).getBytes());
  }

  /** Reads the key into the cache, together with those that will probably follow. */
  private void readAhead(IndexLayout index, Buffer key, List<Object> values) {
    int count = transaction.batchKeys() - 1;
    List<Buffer> keys = new ArrayList<>(List.of(key));
    if (expected.contains(key.getBytes())) {
      expected.subSet(key.getBytes(), false, SqlKeys.entries(index.id()).to().getBytes(), false).stream().limit(count)
          .forEach(next -> keys.add(Buffer.buffer(next)));
    } else if (values.size() == 1 && lookups(index) > LOOKUPS_BEFORE_GUESS) {
      upcoming.valuesAfter(values.getFirst(), count).forEach(next -> keys.add(index.prefix(List.of(next))));
    }
    List<Buffer> found = transaction.getAll(keys);
    if (index.kind() != IndexLayout.Kind.ROWS) transaction.getAll(found.stream().filter(Objects::nonNull).toList());
  }

  /** The row as it is when the lock is granted, or null. */
  public Object[] lock(Object[] row) {
    return find(layout.rows(), layout.rows().valuesOf(row), true);
  }

  /** A snapshot reads a small index into the cache. In another transaction that would add conflicts. */
  private void countLookup(IndexLayout index) {
    if (lookups.merge(index.id(), 1, Integer::sum) != LOOKUPS_BEFORE_LOAD) return;
    if (transaction.isolation() != StoreTransaction.Isolation.SNAPSHOT) return;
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
      /** Rows, or keys of rows. */
      private List<Buffer> page = List.of();
      private List<Object[]> rows = List.of();

      @Override
      public Object[] get() {
        while (rows.isEmpty()) if (!readMore()) return null;
        upcoming.note(index.id(), rows);
        Object[] row = rows.getFirst();
        rows = rows.subList(1, rows.size());
        return row;
      }

      private boolean readMore() {
        if (page.isEmpty()) {
          List<KeyValue> entries = scan.nextPage();
          if (entries == null) return false;
          page = entries.stream().map(KeyValue::value).toList();
        }
        boolean hasRows = index.kind() == IndexLayout.Kind.ROWS;
        if (!hasRows) countLookup(layout.rows());
        List<Buffer> some = page.subList(0, Math.min(page.size(), hasRows ? DECODED_MAX : transaction.batchKeys()));
        page = page.subList(some.size(), page.size());
        rows = (hasRows ? some : transaction.getAll(some)).stream().map(TableReader.this::decode).toList();
        return true;
      }
    };
  }

  public Supplier<Object[]> all(int wanted) {
    return scan(layout.rows(), SqlKeys.entries(layout.rows().id()), false, wanted);
  }

  public long count() { return transaction.count(SqlKeys.entries(layout.rows().id())); }
}
