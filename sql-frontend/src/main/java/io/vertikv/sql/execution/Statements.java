package io.vertikv.sql.execution;

import io.vertikv.sql.analysis.RowExpression;
import io.vertikv.sql.analysis.StatementAnalyzer;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.h2.H2Session;
import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.runtime.SqlEngine;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.Restart;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.Description;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Plans and runs the queries and changes of one connection, on its thread, and keeps their plans. */
public final class Statements {
  public static final int KEPT_TEXT_LENGTH_MAX = 4_096;
  private static final int KEPT_SLOTS_MAX = 1_000;

  /**
   * What a statement gives. Its changes are finished.
   *
   * @param columns null if it returns no rows
   * @param rows gives row after row, and then null; a query reads them when they are asked for
   * @param changed how many rows, if it returns none
   * @param readInput reads what the remaining rows are made of, without locking them. False if the rows themselves must be read
   */
  public record Outcome(List<ResultColumn> columns, Supplier<Object[]> rows, long changed, BooleanSupplier readInput) {
    public Outcome(List<ResultColumn> columns, Supplier<Object[]> rows, long changed) {
      this(columns, rows, changed, () -> false);
    }
  }

  /** What plans depend on besides their text. */
  private record Circumstances(Object catalog, List<String> searchPath, ZoneId zone) {}

  private record PlanKey(Circumstances circumstances, String text, List<ColumnType> declared,
      Preparation.Moment moment) {}

  private record Taken(PlanKey key, StatementPlan plan) {}

  private record FormulaKey(List<ColumnDefinition> columns, String text, ColumnType type) {}

  private final H2Session session = new H2Session();
  /** Null before the first statement. */
  private KeptPlans<PlanKey> plans;
  private final Map<FormulaKey, RowExpression> formulas = new HashMap<>();
  private Circumstances circumstances;

  private Circumstances adaptTo(StatementScope scope) {
    Circumstances present = new Circumstances(scope.catalog().identity(), scope.context().settings().searchPath(),
        scope.zone());
    if (plans == null) plans = new KeptPlans<>(scope.context().memory());
    if (!present.equals(circumstances)) {
      plans.clear();
      formulas.clear();
      circumstances = present;
    }
    return circumstances;
  }

  /** The plan for this run of a statement, which agrees with what its preparation has fixed. */
  private Taken take(StatementScope scope, SqlStatement.Data statement, Preparation preparation) {
    preparation.beginAnalysis();
    while (true) {
      Preparation.Moment moment = preparation.moment();
      boolean isPresent = moment != null && moment.now() == null && moment.zone().equals(scope.zone());
      PlanKey key = new PlanKey(adaptTo(scope), statement.text(), preparation.declared(), isPresent ? null : moment);
      StatementPlan plan = take(key, scope, statement);
      Supplier<Object> dependencies = () -> plan.dependencies(scope);
      if (preparation.rejects(plan.description, dependencies)) continue;
      preparation.endAnalysis(plan.description, plan.moment(scope), dependencies);
      return new Taken(key, plan);
    }
  }

  private StatementPlan take(PlanKey key, StatementScope scope, SqlStatement.Data statement) {
    StatementPlan kept = plans.take(key);
    if (kept != null) {
      scope.hold(kept.heapBytes);
      return kept;
    }
    MemoryLease memory = scope.context().memory().current();
    long before = memory.held();
    StatementPlan plan = new StatementPlan(session,
        StatementAnalyzer.analyze(scope, statement, key.declared, key.moment),
        statement.verb().equals("EXPLAIN"));
    plan.heapBytes = memory.held() - before + 2L * key.text.length();
    return plan;
  }

  private void keep(PlanKey key, StatementPlan plan) {
    if (plan.analyzed.parameters().isEmpty() || key.text.length() > KEPT_TEXT_LENGTH_MAX
        || plan.analyzed.slots() > KEPT_SLOTS_MAX)
      return;
    plan.close();
    plans.keep(key, plan);
  }

  public Description describe(StatementScope scope, SqlStatement.Data statement, Preparation preparation) {
    Taken taken = take(scope, statement, preparation);
    keep(taken.key, taken.plan);
    return taken.plan.description;
  }

  public Outcome run(StatementScope scope, SqlStatement.Data statement, BoundParameters parameters) {
    Taken taken = take(scope, statement, parameters.preparation());
    try {
      return run(scope, statement, parameters, taken.key, taken.plan);
    } catch (Restart restart) {
      // The next try needs the same plan. A subquery that H2 has begun starts again when it is opened.
      if (restart.why() == Restart.Cause.NEEDS_LOCKS) keep(taken.key, taken.plan);
      throw restart;
    }
  }

  private Outcome run(StatementScope scope, SqlStatement.Data statement, BoundParameters parameters, PlanKey key,
      StatementPlan plan) {
    if (scope.transaction().isolation() == StoreTransaction.Isolation.GUESSING && !plan.changesRowsByKey())
      scope.transaction().stopGuessing();
    List<ResultColumn> columns = plan.description.columns();
    if (statement.changes() || statement.locks())
      for (StatementAnalyzer.Right right : plan.analyzed.rights())
        if (right.privilege() != Privilege.SELECT)
          scope.requireWritable(right.relation(), statement.verb().replace(" 0", ""));
    for (StatementAnalyzer.Right right : plan.analyzed.rights())
      scope.require(right.privilege(), right.relation(), right.through());
    lockTables(scope, plan);
    Object[] values = new Object[statement.parameters()];
    Arrays.setAll(values, i -> scope.decoded(parameters.value(i, plan.description.parameters().get(i))));
    int sources = plan.analyzed.sources();
    if (sources > 0)
      scope.transaction().announce(statement.changes(), sources > 1 || !(statement.changes() || statement.locks()));
    StatementRun run = new StatementRun(scope, plan, values);
    List<Object[]> changed = statement.changes() ? run.change() : List.of();
    Supplier<Object[]> rows = statement.changes() || !statement.runs()
        ? run.each(changed.iterator())
        : run.open(plan.analyzed.rows(), 0);
    if (statement.verb().equals("EXPLAIN")) {
      while (rows.get() != null) scope.check();
      return new Outcome(columns, run.each(PlanText.of(plan).iterator()), 0);
    }
    if (columns == null) keep(key, plan);
    return columns == null
        ? new Outcome(null, () -> null, changed.size())
        : new Outcome(columns, ending(rows, () -> keep(key, plan)), 0, run::readInput);
  }

  /** Before anything is read, so that a statement that has waited sees what the holder of the lock has done. */
  private static void lockTables(StatementScope scope, StatementPlan plan) {
    for (StatementAnalyzer.Right right : plan.analyzed.rights())
      if (right.relation() instanceof TableDefinition table)
        scope.transaction().lockForStatement(table.layout(), right.lock());
  }

  private static Supplier<Object[]> ending(Supplier<Object[]> rows, Runnable end) {
    boolean[] ended = {false};
    return () -> {
      if (ended[0]) return null;
      Object[] row = rows.get();
      ended[0] = row == null;
      if (ended[0]) end.run();
      return row;
    };
  }

  /** See {@link SqlEngine#formula}. */
  public Function<Object[], Object> formula(StatementScope scope, TableDefinition table, String text, ColumnType type) {
    adaptTo(scope);
    RowExpression expression = formulas.computeIfAbsent(new FormulaKey(table.columns(), text, type),
        _ -> RowExpression.of(scope, table, text, type));
    return evaluator(scope, expression);
  }

  /** The WHERE clause of COPY FROM, as a test of the table's rows. */
  public static Predicate<Object[]> condition(StatementScope scope, TableDefinition table, SqlExpr condition) {
    RowExpression expression = RowExpression.of(scope, table, condition, PgType.BOOL.single());
    if (expression.columns().stream().anyMatch(position -> table.columns().get(position).isGenerated()))
      throw SqlState.INVALID_COLUMN_REFERENCE
          .error("generated columns are not supported in COPY FROM WHERE conditions");
    Function<Object[], Object> value = evaluator(scope, expression);
    return row -> Boolean.TRUE.equals(value.apply(row));
  }

  private static Function<Object[], Object> evaluator(StatementScope scope, RowExpression expression) {
    TermEvaluator terms = new TermEvaluator(scope, expression.slots(), null, null);
    return row -> {
      if (!expression.term().inputs().variables().isEmpty()) terms.bind(expression.row(), row);
      return terms.value(expression.term());
    };
  }
}
