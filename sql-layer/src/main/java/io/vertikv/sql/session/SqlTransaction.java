package io.vertikv.sql.session;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.h2.H2Database;
import io.vertikv.sql.h2.H2Session;
import io.vertikv.sql.h2.SqlContext;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.store.BulkLoad;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.store.StoredCatalog;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.Description;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** One transaction: its part in the store, the catalog that it sees, and its savepoints. */
final class SqlTransaction {
  private static final int SAVEPOINTS_MAX = 10_000;

  private record Savepoint(String name, StoredCatalog catalog, SessionSettings.Saved settings) {}

  private final SqlContext context;
  private final H2Database shared;
  private final StoreTransaction store;
  private final List<Savepoint> savepoints = new ArrayList<>();
  private final List<StatementResult> unread = new ArrayList<>();
  private StoredCatalog catalog;
  private H2Session engine;
  /** The engine's database is this transaction's own, because it has changed the schema. */
  private boolean ownsDatabase;

  SqlTransaction(SqlContext context, H2Database shared, StoreTransaction store) {
    this.context = context;
    this.shared = shared;
    this.store = store;
    catalog = shared.catalog();
    engine = shared.session(context);
  }

  H2Database shared() { return shared; }

  StoreTransaction store() { return store; }

  Description describe(SqlStatement.Data statement, List<ColumnType> declared) {
    Description description = engine.describe(store, statement, declared);
    store.confirm();
    return description;
  }

  /** The caller {@linkplain StoreTransaction#settle settles} the statement. */
  StatementResult run(SqlStatement.Data statement, BoundParameters parameters) {
    if (statement.target() != null) finishResults();
    StatementResult result = new StatementResult(statement.verb(), engine.run(store, statement, parameters));
    if (statement.target() != null) result.readAll();
    else result.readAhead();
    unread.removeIf(StatementResult::isComplete);
    if (!result.isComplete()) unread.add(result);
    return result;
  }

  /** Runs the statement for each row, and returns their number. */
  long insertAll(String table, SqlStatement.Data insert, Supplier<BoundParameters> rows) {
    finishResults();
    TableLayout layout = ownsDatabase && savepoints.isEmpty() ? engine.layoutIfIndependent(table) : null;
    boolean isNew = layout != null && !shared.catalog().has(layout) && !store.hasUsed(layout);
    long count = 0;
    try (BulkLoad load = isNew ? new BulkLoad(store, layout) : null) {
      for (BoundParameters row; (row = rows.get()) != null; count++)
        engine.run(isNew ? load.part() : store, insert, row);
      if (isNew) load.finish();
    }
    store.settle();
    return count;
  }

  /** A query does not see what is changed after it has begun. */
  private void finishResults() {
    for (StatementResult result : unread) if (!result.isComplete()) result.readAll();
  }

  /** @param built see {@link H2Session#define} */
  void define(SqlStatement.Definition statement, Set<Long> built) {
    store.confirm();
    finishResults();
    if (!ownsDatabase) useOwnDatabase();
    StoredCatalog changed = engine.define(store, statement, built);
    changed.replace(catalog, store);
    catalog = changed;
    store.settle();
  }

  private void useOwnDatabase() {
    H2Database own = new H2Database(catalog);
    engine.close();
    engine = own.session(context);
    ownsDatabase = true;
  }

  void savepoint(String name) {
    if (savepoints.size() == SAVEPOINTS_MAX)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("a transaction may have " + SAVEPOINTS_MAX + " savepoints");
    store.savepoint(savepoints.size());
    savepoints.add(new Savepoint(name, catalog, context.settings().save()));
  }

  boolean hasSavepoints() { return !savepoints.isEmpty(); }

  void release(String name) {
    int number = find(name);
    store.release(number);
    savepoints.subList(number, savepoints.size()).clear();
  }

  void rollBackTo(String name) {
    int number = find(name);
    store.rollBackTo(number);
    savepoints.subList(number + 1, savepoints.size()).clear();
    catalog = savepoints.get(number).catalog;
    context.settings().restore(savepoints.get(number).settings);
    if (!ownsDatabase) return;
    unread.forEach(StatementResult::close);
    useOwnDatabase();
  }

  private int find(String name) {
    for (int i = savepoints.size() - 1; i >= 0; i--) if (savepoints.get(i).name.equals(name)) return i;
    throw SqlState.INVALID_SAVEPOINT_SPECIFICATION.error("savepoint \"" + name + "\" does not exist");
  }

  /** Returns the database of the new catalog, or null if that has not changed. */
  H2Database commit() {
    // A catalog that cannot be loaded would stop SQL everywhere, so it is loaded before it is committed.
    H2Database changed = catalog.isSameAs(shared.catalog()) ? null : new H2Database(catalog);
    store.commit();
    return changed;
  }

  /** Rolls back unless it has committed. */
  void close() {
    unread.forEach(StatementResult::close);
    store.rollBack();
    engine.close();
  }
}
