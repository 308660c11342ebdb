package io.vertikv.sql.session;

import io.vertikv.sql.ddl.SchemaStatements;
import io.vertikv.sql.ddl.TemporaryStatements;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.execution.Statements;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TemporaryObjects;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.store.Restart;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.table.CopyIn;
import io.vertikv.sql.table.ForeignKeys;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.Description;
import io.vertikv.sql.type.Preparation;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One transaction: its part in the store, the catalog that it sees, and its savepoints. */
final class SqlTransaction {
  static final String DISCARD_TAG = "DISCARD TEMP";

  private static final int SAVEPOINTS_MAX = 10_000;
  /** How often a commit follows a newer catalog. */
  private static final int FOLLOWS_MAX = 10;

  private record Savepoint(String name, SqlCatalog catalog, SessionSettings.Saved settings,
      StoreTransaction.Point point, int temporaryMark, int channelSteps) {}

  private final SqlContext context;
  private final UnaryOperator<SqlCatalog> reload;
  private final StoreTransaction store;
  private final TemporarySchema temporary;
  private final List<Savepoint> savepoints = new ArrayList<>();
  private final List<StatementResult> unread = new ArrayList<>();
  private final ConnectionEngine engine;
  private final Instant start;
  /** The committed catalog, and that with the session's temporary objects and the changes of this transaction. */
  private SqlCatalog shared;
  private SqlCatalog catalog;
  /** The catalog at the time of the snapshot, while the store is behind its catalog. */
  private SqlCatalog ofSnapshot;
  /** Before, a {@link Restart} is for the whole transaction. */
  private boolean restartsStatements;

  /** @param reload gives a catalog in the place of an outdated one */
  SqlTransaction(SqlContext context, ConnectionEngine engine, SqlCatalog shared, TemporarySchema temporary,
      StoreTransaction store, UnaryOperator<SqlCatalog> reload) {
    this.reload = reload;
    restartsStatements = store.restartsStatements();
    this.context = context;
    this.shared = shared;
    this.store = store;
    this.engine = engine;
    this.temporary = temporary;
    store.serveTemporary(temporary.rows());
    catalog = temporary.over(shared);
    start = context.clock().instant().truncatedTo(ChronoUnit.MICROS);
  }

  /** Runs the work, and again while it asks for that. It keeps its locks meanwhile. */
  <T> T statement(boolean changesSchema, Function<StatementScope, T> work) {
    long heldBytes = context.memory().current().held();
    int temporaryMark = temporary.rows().mark();
    int channelSteps = context.channels().mark();
    for (StoreTransaction.Point before = store.point();; context.waits().check()) {
      try {
        store.beginStatement(changesSchema);
        T result = confirmed(work);
        restartsStatements = true;
        return result;
      } catch (Restart restart) {
        if (!restartsStatements) throw restart;
        // The deferred checks of a single statement need a block, for which the whole transaction begins again.
        if (restart.why() != Restart.Cause.CATALOG_CHANGED
            && store.isolation() == StoreTransaction.Isolation.ONE_STATEMENT)
          throw restart;
        context.memory().current().resize(heldBytes);
        if (restart.why() != Restart.Cause.CATALOG_CHANGED) context.waits().retried();
        store.undo(before);
        context.counters().setvals().restart();
        temporary.rows().returnTo(temporaryMark);
        context.channels().returnTo(channelSteps);
        store.locks().retry();
        if (restart.why() == Restart.Cause.CATALOG_CHANGED) followCatalog();
      } finally {
        store.endStatement();
      }
    }
  }

  /** Errors need a current catalog too: a table may only be unknown to an outdated one. */
  private <T> T confirmed(Function<StatementScope, T> work) {
    T result;
    try {
      StatementScope scope = new StatementScope(context, engine, catalog, store, start);
      if (store.isBehindCatalog() && catalog.stored().isSameAs(shared.stored()))
        scope.listInSystemTables(() -> TemporaryObjects.of(catalog).over(ofSnapshot));
      result = work.apply(scope);
    } catch (SqlError failure) {
      if (failure.state() != SqlState.CONNECTION_FAILURE) {
        if (failure.state().restsOnRows()) store.doubtReads();
        store.stopGuessing();
        store.confirm();
      }
      if (failure.state() == SqlState.UNDEFINED_TABLE) store.doubtLease();
      throw failure;
    } catch (RuntimeException other) {
      // After a return to a savepoint or a restore, a guessed row may have other types than its table.
      if (!(other instanceof Restart)) store.stopGuessing();
      throw other;
    }
    store.confirm();
    return result;
  }

  /** @throws SqlError if the change concerns what this transaction has done */
  private void followCatalog() {
    SqlCatalog cached = reload.apply(shared);
    SqlCatalog newer = store.hasSeen(cached.stored()) ? cached : reload.apply(cached);
    boolean hasOwn = Stream.concat(Stream.of(catalog), savepoints.stream().map(Savepoint::catalog))
        .anyMatch(each -> !each.stored().isSameAs(shared.stored()));
    if (hasOwn || LockedTables.concern(store, shared, newer))
      throw StoreTransaction.schemaChanged();
    // Savepoints that have shared a catalog go on sharing one.
    Map<SqlCatalog, SqlCatalog> followed = new IdentityHashMap<>();
    UnaryOperator<SqlCatalog> follow = old -> followed.computeIfAbsent(old, _ -> TemporaryObjects.of(old).over(newer));
    savepoints.replaceAll(
        each -> new Savepoint(each.name, follow.apply(each.catalog), each.settings, each.point, each.temporaryMark,
            each.channelSteps));
    if (!store.isBehindCatalog()) ofSnapshot = shared;
    store.follow(newer.stored(), LockedTables.copied(shared, newer));
    shared = newer;
    catalog = follow.apply(catalog);
  }

  /** For a statement without a result. */
  void perform(Consumer<StatementScope> work) {
    statement(false, scope -> {
      work.accept(scope);
      return null;
    });
  }

  SqlCatalog shared() { return shared; }

  StoreTransaction store() { return store; }

  Description describe(SqlStatement.Data statement, Preparation preparation) {
    return statement(false, scope -> {
      store.beginQuery();
      return engine.statements().describe(scope, statement, preparation);
    });
  }

  /** @param alone the statement is the whole transaction */
  StatementResult run(SqlStatement.Data statement, BoundParameters parameters, boolean alone) {
    if (statement.changes()) finishResults();
    StatementResult result = statement(false, scope -> {
      store.beginQuery();
      StatementResult rows = new StatementResult(statement.verb(),
          engine.statements().run(scope, statement, parameters), context.memory().current());
      if (!statement.changes() && !statement.locks()) rows.readAhead();
      else if (statement.changes() || alone || !parameters.fetchesInParts() || !store.restartsStatements())
        rows.readAll();
      if (!rows.isComplete()) rows.goOnLater(store);
      return rows;
    });
    unread.removeIf(StatementResult::isComplete);
    if (!result.isComplete()) unread.add(result);
    return result;
  }

  /** See {@link CopyIn#run}. */
  long copyIn(SqlStatement.Copy copy, IntFunction<Supplier<byte[]>> begin) {
    finishResults();
    return statement(false, scope -> {
      store.beginQuery();
      CopyIn target = new CopyIn(scope, copy);
      return target.run(begin,
          copy.where() == null ? _ -> true : Statements.condition(scope, target.table(), copy.where()),
          isNew(target.table().layout()), !savepoints.isEmpty());
    });
  }

  /** Whether this transaction has made the table's keys, and after its last savepoint. */
  private boolean isNew(TableLayout table) {
    if (savepoints.isEmpty()) return table.isTemporary() ? !temporary.hasCommitted(table) : !shared.stored().has(table);
    SqlCatalog before = savepoints.getLast().catalog;
    return table.isTemporary() ? !TemporaryObjects.of(before).has(table) : !before.stored().has(table);
  }

  private void finishResults() { unread.forEach(StatementResult::readBeforeWrites); }

  /** See {@link SchemaStatements#run}. */
  String define(SqlStatement.Definition statement, Set<Long> built) {
    return define(scope -> SchemaStatements.run(scope, engine.statements(), statement, built));
  }

  /** @param change leaves the catalog to be stored in the scope */
  <T> T define(Function<StatementScope, T> change) {
    finishResults();
    temporary.beginDefinition();
    return statement(true, scope -> {
      store.beginQuery();
      T result = change.apply(scope);
      temporary.count(catalog, scope.catalog());
      LockedTables.changed(catalog, scope.catalog()).stream().filter(shared.stored()::has)
          .forEach(store.tables()::lockDefinition);
      scope.catalog().stored().replace(catalog.stored(), store);
      catalog = scope.catalog();
      return result;
    });
  }

  /** See {@link TemporaryStatements#run}. */
  String defineTemporary(SqlStatement.Definition statement) {
    finishResults();
    temporary.beginDefinition();
    Map.Entry<Optional<String>, SqlCatalog> done = statement(false, scope -> {
      store.beginQuery();
      String tag = TemporaryStatements.run(scope, engine.statements(), statement);
      return Map.entry(Optional.ofNullable(tag), scope.catalog());
    });
    temporary.count(catalog, done.getValue());
    catalog = done.getValue();
    return done.getKey().orElse(null);
  }

  /** Returns the tag. */
  String discardTemporary() {
    finishResults();
    temporary.beginDefinition();
    dropTemporary(TemporaryStatements::discard);
    return DISCARD_TAG;
  }

  private void dropTemporary(Consumer<StatementScope> drop) {
    catalog = statement(false, scope -> {
      drop.accept(scope);
      return scope.catalog();
    });
  }

  void savepoint(String name) {
    if (savepoints.size() == SAVEPOINTS_MAX)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("a transaction may have " + SAVEPOINTS_MAX + " savepoints");
    savepoints.add(new Savepoint(name, catalog, context.settings().save(), store.savepoint(savepoints.size()),
        temporary.rows().mark(), context.channels().mark()));
    restartsStatements = true;
  }

  /** After an error only a return to a savepoint can follow, so other transactions need not wait for later locks. */
  void unlockSinceSavepoint() {
    store.undo(savepoints.getLast().point);
    store.locks().endStatement();
  }

  boolean hasSavepoints() { return !savepoints.isEmpty(); }

  void release(String name) {
    int number = find(name);
    store.release(number);
    savepoints.subList(number, savepoints.size()).clear();
  }

  void rollBackTo(String name) {
    int number = find(name);
    store.rollBackTo(number, savepoints.get(number).point);
    temporary.rows().returnTo(savepoints.get(number).temporaryMark);
    savepoints.subList(number + 1, savepoints.size()).clear();
    if (catalog != savepoints.get(number).catalog) unread.forEach(StatementResult::close);
    catalog = savepoints.get(number).catalog;
    context.settings().restore(savepoints.get(number).settings);
    context.channels().returnTo(savepoints.get(number).channelSteps);
  }

  private int find(String name) {
    for (int i = savepoints.size() - 1; i >= 0; i--) if (savepoints.get(i).name.equals(name)) return i;
    throw SqlState.INVALID_SAVEPOINT_SPECIFICATION.error("savepoint \"" + name + "\" does not exist");
  }

  /** Returns the new catalog, or null if that has not changed. */
  SqlCatalog commit() {
    if (!store.deferred().isEmpty()) perform(ForeignKeys::checkDeferred);
    if (temporary.hasDefined() && catalog.hasTemporarySchema()) dropTemporary(TemporaryStatements::beforeCommit);
    context.channels().prepare(store.otherWrites());
    SqlCatalog changed = catalog.stored().isSameAs(shared.stored()) ? null : catalog.withoutTemporary().committed();
    for (int follows = 0; follows < FOLLOWS_MAX; follows++) {
      try {
        store.commit();
        store.rememberRows();
        context.channels().submit();
        temporary.commit(catalog);
        return changed;
      } catch (Restart restart) {
        if (restart.why() == Restart.Cause.NEEDS_LOCKS) throw restart;
        followCatalog();
      }
    }
    throw StoreTransaction.schemaChanged();
  }

  /** Rolls back unless it has committed. */
  void close() {
    unread.forEach(StatementResult::close);
    context.memory().endTransaction();
    temporary.rollBack();
    store.rollBack();
    store.locks().endTransaction();
  }
}
