package io.vertikv.sql.session;

import io.vertikv.sql.ddl.SchemaStatements;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.table.CopyIn;
import io.vertikv.sql.table.ForeignKeys;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.Description;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** One transaction: its part in the store, the catalog that it sees, and its savepoints. */
final class SqlTransaction {
  private static final int SAVEPOINTS_MAX = 10_000;

  private record Savepoint(String name, SqlCatalog catalog, SessionSettings.Saved settings) {}

  private final SqlContext context;
  private final SqlCatalog shared;
  private final StoreTransaction store;
  private final List<Savepoint> savepoints = new ArrayList<>();
  private final List<StatementResult> unread = new ArrayList<>();
  private final ConnectionEngine engine;
  private final Instant start;
  private SqlCatalog catalog;

  SqlTransaction(SqlContext context, ConnectionEngine engine, SqlCatalog shared, StoreTransaction store) {
    this.context = context;
    this.shared = shared;
    this.store = store;
    this.engine = engine;
    catalog = shared;
    start = context.clock().instant().truncatedTo(ChronoUnit.MICROS);
  }

  /** For one try of a statement. */
  private StatementScope newScope() { return new StatementScope(context, engine, catalog, store, start); }

  SqlCatalog shared() { return shared; }

  StoreTransaction store() { return store; }

  Description describe(SqlStatement.Data statement, List<ColumnType> declared) {
    Description description = engine.statements().describe(newScope(), statement, declared);
    store.confirm();
    return description;
  }

  /** The caller {@linkplain StoreTransaction#settle settles} the statement. */
  StatementResult run(SqlStatement.Data statement, BoundParameters parameters) {
    if (statement.changes()) finishResults();
    StatementResult result = new StatementResult(statement.verb(), engine.statements().run(newScope(), statement, parameters));
    if (statement.changes()) result.readAll();
    else result.readAhead();
    unread.removeIf(StatementResult::isComplete);
    if (!result.isComplete()) unread.add(result);
    return result;
  }

  /** See {@link CopyIn#run}. */
  long copyIn(SqlStatement.Copy copy, IntFunction<Supplier<byte[]>> begin) {
    finishResults();
    long count = CopyIn.run(newScope(), copy.table(), copy.columns(), copy.format(), begin, layout -> savepoints.isEmpty() && !shared.stored().has(layout));
    store.settle();
    return count;
  }

  /** A query does not see what is changed after it has begun. */
  private void finishResults() {
    for (StatementResult result : unread) if (!result.isComplete()) result.readAll();
  }

  /** See {@link SchemaStatements#run}. */
  String define(SqlStatement.Definition statement, Set<Long> built) {
    store.confirm();
    finishResults();
    StatementScope scope = newScope();
    String tag = SchemaStatements.run(scope, engine.statements(), statement, built);
    scope.catalog().stored().replace(catalog.stored(), store);
    catalog = scope.catalog();
    store.settle();
    return tag;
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
    if (catalog != savepoints.get(number).catalog) unread.forEach(StatementResult::close);
    catalog = savepoints.get(number).catalog;
    context.settings().restore(savepoints.get(number).settings);
  }

  private int find(String name) {
    for (int i = savepoints.size() - 1; i >= 0; i--) if (savepoints.get(i).name.equals(name)) return i;
    throw SqlState.INVALID_SAVEPOINT_SPECIFICATION.error("savepoint \"" + name + "\" does not exist");
  }

  /** Returns the new catalog, or null if that has not changed. */
  SqlCatalog commit() {
    if (!store.deferred().isEmpty()) ForeignKeys.checkDeferred(newScope());
    // A catalog that cannot be loaded would stop SQL everywhere, so it is loaded before it is committed.
    SqlCatalog changed = catalog.stored().isSameAs(shared.stored()) ? null : SchemaStatements.load(catalog.stored(), context, engine);
    store.commit();
    return changed;
  }

  /** Rolls back unless it has committed. */
  void close() {
    unread.forEach(StatementResult::close);
    store.rollBack();
  }
}
