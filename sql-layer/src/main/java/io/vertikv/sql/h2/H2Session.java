package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.store.StoredCatalog;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.Description;
import io.vertikv.sql.type.ResultColumn;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.h2.command.CommandContainer;
import org.h2.command.Parser;
import org.h2.command.Prepared;
import org.h2.constraint.Constraint;
import org.h2.constraint.ConstraintReferential;
import org.h2.engine.SessionLocal;
import org.h2.expression.ParameterInterface;
import org.h2.result.ResultInterface;
import org.h2.table.Table;
import org.h2.util.TimeZoneProvider;
import org.h2.value.Value;

/** Plans and runs the statements of one transaction, on its thread. Later transactions of any connection use it again, with its plans. */
public final class H2Session implements AutoCloseable {
  private static final int PLANS_MAX = 64;
  private static final int KEPT_SQL_LENGTH_MAX = 4_096;

  private record PlanKey(String sql, List<ColumnType> declared, List<String> names) {}

  private record Plan(PlanKey key, CommandContainer command, Description description, boolean isKept) {}

  private final H2Database database;
  private final SessionLocal session;
  /** A plan that is in use is not among them. The oldest is the first. */
  private final LinkedHashMap<PlanKey, Plan> plans = new LinkedHashMap<>();
  private SqlContext context;
  private List<String> searchPath = List.of();
  private ZoneId zone;

  H2Session(H2Database database) {
    this.database = database;
    session = database.newSession();
  }

  H2Session serve(SqlContext connection) {
    context = connection;
    context.waits().onStop(session::cancel);
    return this;
  }

  private StatementScope begin(StoreTransaction transaction) {
    // This also forgets an earlier cancel.
    session.setQueryTimeout(0);
    session.clearViewIndexCache();
    SessionSettings settings = context.settings();
    List<String> path = settings.searchPath().stream().filter(name -> session.getDatabase().findSchema(name) != null)
        .toList();
    if (!path.equals(searchPath) || !settings.zone().equals(zone)) {
      plans.clear();
      zone = settings.zone();
      searchPath = path;
      session.setTimeZone(TimeZoneProvider.ofId(zone.getId()));
      session.setCurrentSchemaName(path.isEmpty() ? H2Database.PG_CATALOG : path.getFirst());
      session.setSchemaSearchPath(Stream.concat(H2Database.OWN_SCHEMAS.stream(), path.stream()).toArray(String[]::new));
    }
    return new StatementScope(database, context, transaction);
  }

  public Description describe(StoreTransaction transaction, SqlStatement.Data statement, List<ColumnType> declared) {
    return begin(transaction).call(() -> {
      Plan plan = plan(statement, declared);
      keep(plan);
      return plan.description;
    });
  }

  private Plan plan(SqlStatement.Data statement, List<ColumnType> declared) {
    PlanKey key = new PlanKey(Tokens.sql(statement.tokens()), declared, statement.names());
    Plan kept = plans.remove(key);
    if (kept != null) return kept;
    SqlStatement.Data completed = TableWords.complete(session, statement);
    List<ColumnType> types = ParameterTypes.infer(session, completed, declared);
    String sql = Tokens.sql(completed.tokens(), number -> H2Values.parameter(number, types.get(number - 1)));
    Prepared prepared = session.prepare(sql);
    CommandContainer command = new CommandContainer(session, sql, prepared);
    // H2 keeps results of subqueries and views in the plan, and cannot know when other processes change a table.
    boolean isKept = !types.isEmpty() && statement.flat() && statement.upsert() == null
        && sql.length() <= KEPT_SQL_LENGTH_MAX
        && !prepared.needRecompile() && command.getDependencies().stream()
            .noneMatch(used -> used instanceof Table && !(used instanceof StoredTable));
    return new Plan(key, command,
        new Description(types, command.isQuery() ? columns(command.queryMeta(), statement.names()) : null), isKept);
  }

  private static List<ResultColumn> columns(ResultInterface result, List<String> names) {
    List<ResultColumn> columns = new ArrayList<>();
    for (int i = 0; i < result.getVisibleColumnCount(); i++) {
      String name = names.size() == result.getVisibleColumnCount() && !names.get(i).isEmpty()
          ? names.get(i)
          : result.getAlias(i);
      columns.add(new ResultColumn(name, H2Values.typeOf(result.getColumnType(i))));
    }
    return columns;
  }

  private void keep(Plan plan) {
    if (!plan.isKept) return;
    for (ParameterInterface parameter : plan.command.getParameters()) parameter.setValue(null, true);
    plans.put(plan.key, plan);
    if (plans.size() > PLANS_MAX) plans.pollFirstEntry();
  }

  /** All changes are made when it returns. Rows of a flat query are read as they are asked for. */
  public H2Result run(StoreTransaction transaction, SqlStatement.Data statement, BoundParameters parameters) {
    StatementScope scope = begin(transaction);
    scope.data = statement;
    return scope.call(() -> {
      Plan plan = plan(statement, parameters.declaredTypes());
      requireColumns(parameters.expectedColumns(), plan.description.columns());
      List<ColumnType> types = plan.description.parameters();
      List<Value> values = new ArrayList<>();
      for (int i = 0; i < statement.parameters(); i++)
        values.add(H2Values.toH2(parameters.value(i, types.get(i)), types.get(i), session));
      scope.parameters = values;
      List<? extends ParameterInterface> slots = plan.command.getParameters();
      for (int i = 0; i < slots.size(); i++) slots.get(i).setValue(values.get(i), true);
      if (statement.upsert() != null) scope.conflicts = new ConflictClause(statement.upsert(), types, values);
      session.setLazyQueryExecution(statement.flat() && statement.target() == null);
      if (statement.target() == null) return execute(scope, plan);
      RowChanges changes = new RowChanges();
      scope.pending = changes;
      H2Result result = execute(scope, plan);
      scope.pending = null;
      changes.write();
      changes.checkForeignKeys(session);
      return result;
    });
  }

  private H2Result execute(StatementScope scope, Plan plan) {
    if (plan.command.isQuery())
      return new H2Result(scope, session, plan.description.columns(), plan.command.executeQuery(0, 0, false),
          () -> keep(plan));
    long changed = plan.command.executeUpdate(null).getUpdateCount();
    keep(plan);
    return new H2Result(changed);
  }

  /** Of a table whose new rows can be checked without reading another table; else null. */
  public TableLayout layoutIfIndependent(String name) {
    return begin(null).call(() -> {
      if (!(new Parser(session).parseTableName(name) instanceof StoredTable table)) return null;
      for (Constraint constraint : table.getConstraints())
        if (constraint instanceof ConstraintReferential && constraint.getTable() == table) return null;
      return table.layout;
    });
  }

  private static void requireColumns(List<ResultColumn> expected, List<ResultColumn> planned) {
    if (expected != null && !expected.equals(planned))
      throw SqlState.FEATURE_NOT_SUPPORTED.error(SqlError.RESULT_TYPE_CHANGED);
  }

  /**
   * Changes this session's database, which no other may use, and which is of no use after a failure. Returns the catalog to be stored.
   *
   * @param built ids of complete indexes to choose from; null: an index is filled in this transaction
   * @throws IndexNeeded if there is none to choose
   */
  public StoredCatalog define(StoreTransaction transaction, SqlStatement.Definition statement, Set<Long> built) {
    StatementScope scope = begin(transaction);
    scope.change = new SchemaChange(scope, session, built);
    session.setLazyQueryExecution(false);
    plans.clear();
    database.changed();
    return scope.call(() -> {
      switch (statement) {
        case SqlStatement.Ddl ddl -> ddl.steps().forEach(scope.change::run);
        case SqlStatement.Truncate truncate -> scope.change.truncate(truncate);
      }
      return CatalogExport.of(scope, session);
    });
  }

  @Override
  public void close() {
    context.waits().onStop(() -> {});
    context = null;
    // It has nothing to commit, but this ends the time that now() gives.
    session.commit(false);
    session.clearViewIndexCache();
    database.takeBack(this);
  }
}
