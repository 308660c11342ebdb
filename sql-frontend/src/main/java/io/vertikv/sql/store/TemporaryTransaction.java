package io.vertikv.sql.store;

import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.SqlValues;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Supplier;

/**
 * A transaction as the readers and writers of a temporary table see it. Its keys are in {@link TemporaryRows}. No other session reaches
 * them, so a lock is only a read. All that does not concern keys is left to the transaction in the cluster.
 */
final class TemporaryTransaction extends StoreTransaction {
  private final StoreTransaction stored;
  private final TemporaryRows rows;

  TemporaryTransaction(StoreTransaction stored, TemporaryRows rows) {
    super(stored.locks, stored.catalog);
    this.stored = stored;
    this.rows = rows;
  }

  @Override
  public StoreTransaction serving(TableLayout table) { return stored.serving(table); }

  @Override
  public Isolation isolation() { return stored.isolation(); }

  @Override
  public void beginStatement(boolean changesSchema) { stored.beginStatement(changesSchema); }

  /** Reads of temporary rows need no snapshot. */
  @Override
  public void open() {}

  @Override
  public void confirm() { stored.confirm(); }

  /** Only an outdated catalog can repeat a statement that uses no stored table. */
  @Override
  public void forbidRestart(TableLayout table) {
    stored.open();
    stored.confirm();
  }

  @Override
  public boolean restsOn(TableLayout table) { return stored.restsOn(table); }

  /** An empty one, because the rows are in memory already. */
  @Override
  ReadCache cache() { return new ReadCache(); }

  /** Reading ahead saves nothing here, and the rows may be long. */
  @Override
  int batchKeys() { return 1; }

  @Override
  boolean readsSnapshot() { return false; }

  @Override
  void noteRead(long bytes) { stored.noteRead(bytes); }

  @Override
  List<Buffer> getAll(List<Buffer> keys) {
    List<Buffer> values = read(keys);
    noteRead(SqlValues.bytes(values));
    return values;
  }

  @Override
  List<Buffer> read(List<Buffer> keys) { return keys.stream().map(rows::get).toList(); }

  /** Only this transaction can have changed a row since a cursor has read the row. */
  @Override
  boolean hasWritten(Buffer key) { return true; }

  @Override
  Supplier<Scan.Page> page(Scan scan) {
    return () -> {
      Scan.Page page = rows.page(scan);
      noteRead(page.entries().stream().mapToLong(entry -> ReadCache.size(entry.key(), entry.value())).sum());
      return page;
    };
  }

  @Override
  long count(RawRange range) { return rows.count(range); }

  @Override
  void lockEarly(List<Buffer> keys, RowLock lock) {}

  @Override
  List<Buffer> lockAll(List<Buffer> keys, RowLock lock) { return getAll(keys); }

  @Override
  List<Buffer> lockForWrite(List<Buffer> keys, RowLock.Strength strength) { return getAll(keys); }

  @Override
  List<Buffer> lockNew(List<Buffer> keys) { return getAll(keys); }

  @Override
  void put(Buffer key, Buffer value) { rows.put(key, value); }

  @Override
  public void commit() { stored.commit(); }

  @Override
  public void keepAlive() { stored.keepAlive(); }

  @Override
  public void rollBack() { stored.rollBack(); }
}
