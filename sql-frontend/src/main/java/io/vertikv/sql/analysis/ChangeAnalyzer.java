package io.vertikv.sql.analysis;

import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.ChangePlan;
import io.vertikv.sql.plan.ChangePlan.Action;
import io.vertikv.sql.plan.ChangePlan.Kind;
import io.vertikv.sql.plan.Inputs;
import io.vertikv.sql.plan.JoinedRows;
import io.vertikv.sql.plan.Predicates;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.ColumnDefinition.Generation;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.text.QuerySyntax;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.RowLock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** INSERT, UPDATE, DELETE and MERGE. */
final class ChangeAnalyzer {
  private final NameScope outer;
  private final StatementAnalyzer analyzer;
  private final FromAnalyzer.Part own;
  private final RowSource.Stored target;
  private final TableDefinition table;

  /** @param intended may be null */
  ChangeAnalyzer(NameScope outer, QuerySyntax.Table name, RowLock.Strength intended) {
    this.outer = outer;
    analyzer = outer.analyzer;
    own = new FromAnalyzer(outer, List.of()).target(name,
        intended == null ? null : new RowLock(intended, RowLock.Waiting.WAIT));
    target = (RowSource.Stored) own.rows().sources().getFirst().source();
    table = target.table();
  }

  RowSource insert(QuerySyntax.Insert insert) {
    RowSource rows = newRows(insert.rows(), outer);
    Action action = inserting(Term.Constant.TRUE, insert.rows(), rows.columns());
    ChangePlan.Upsert upsert = insert.conflict() == null
        ? null
        : upsert(H2Leniency.replacing(insert.conflict(), table, positions(insert.rows(), rows.columns().size())));
    List<NameScope.Labelled> returned = returning(insert.returning(), FromAnalyzer.Part.NONE);
    return new ChangePlan(columns(returned), target, rows, List.of(action), upsert, false, terms(returned));
  }

  RowSource update(QuerySyntax.Update update) {
    FromAnalyzer.Part others = new FromAnalyzer(outer, List.of()).all(update.from());
    FromAnalyzer.Part all = own.and(others);
    TermAnalyzer terms = new TermAnalyzer(all.within(outer));
    JoinedRows rows = all.rows().filtered(terms.condition(update.where(), "WHERE"));
    Action action = update.assignments() == null
        ? action(Term.Constant.TRUE, Kind.DELETE, List.of(), List.of())
        : updating(Term.Constant.TRUE, update.assignments(), terms);
    Term limit = update.limit() == null
        ? null
        : analyzer.coercions.argument(new TermAnalyzer(outer).term(update.limit()), PgType.INT8, "LIMIT");
    return change(rows, limit, List.of(action), false, returning(update.returning(), others));
  }

  RowSource merge(QuerySyntax.Merge merge) {
    FromAnalyzer.Part source = new FromAnalyzer(outer, List.of()).all(List.of(merge.source()));
    TermAnalyzer ofBoth = new TermAnalyzer(own.and(source).within(outer));
    JoinedRows rows = source.rows().leftJoin(own.rows(), ofBoth.condition(merge.on(), "JOIN/ON"));
    List<Action> actions = new ArrayList<>();
    for (QuerySyntax.When when : merge.actions()) {
      TermAnalyzer terms = when.matched() ? ofBoth : new TermAnalyzer(source.within(outer));
      Term condition = Predicates
          .and(List.of(Predicates.isNull(target.handle(), when.matched()), terms.condition(when.condition(), "WHEN")));
      if (when.assignments() != null) actions.add(updating(condition, when.assignments(), terms));
      else if (when.inserted() == null)
        actions.add(action(condition, when.deletes() ? Kind.DELETE : Kind.NOTHING, List.of(), List.of()));
      else if (newRows(when.inserted(), terms.names) instanceof RowSource.Values values && values.rows().size() == 1)
        actions.add(inserting(condition, when.inserted(), values.rows().getFirst()));
      else throw SqlState.SYNTAX_ERROR.error("MERGE inserts one row of VALUES");
    }
    return change(rows, null, actions, true, returning(merge.returning(), FromAnalyzer.Part.NONE));
  }

  private RowSource change(JoinedRows rows, Term limit, List<Action> actions, boolean once,
      List<NameScope.Labelled> returned) {
    Inputs needed = Inputs.of(terms(returned)).and(target.handle().inputs())
        .and(Inputs.of(rows.rechecked(List.of(target))));
    for (Action action : actions) needed = needed.and(action.condition().inputs()).and(Inputs.of(action.values()));
    List<Term.Variable> read = rows.variablesOf(needed);
    return new ChangePlan(columns(returned), target,
        rows.select(read, read, new SelectBlock.Arrangement(List.of(), List.of(), limit, false, null)), actions, null,
        once, terms(returned));
  }

  private Action action(Term condition, Kind kind, List<Term> values, List<Integer> assigned) {
    if (kind != Kind.NOTHING)
      analyzer.rights
          .add(new StatementAnalyzer.Right(Privilege.valueOf(kind.name()), table, null, LockClaim.Mode.ROW_EXCLUSIVE));
    return new Action(condition, kind, values, assigned);
  }

  /** The target's columns, where they are always present. */
  private NameScope.Range ownRange() {
    return new NameScope.Range(own.ranges().getFirst().name(), own.columns(), null, table);
  }

  /** The last clause, after which it is known whether the statement reads its table. */
  private List<NameScope.Labelled> returning(List<QuerySyntax.Target> targets, FromAnalyzer.Part others) {
    List<NameScope.Labelled> returned = targets.isEmpty()
        ? List.of()
        : new TermAnalyzer(
            new FromAnalyzer.Part(own.rows(), List.of(ownRange()), own.columns()).and(others).within(outer))
            .targets(targets);
    if (!Collections.disjoint(analyzer.used, target.columns()))
      analyzer.rights.add(new StatementAnalyzer.Right(Privilege.SELECT, table, null, LockClaim.Mode.ACCESS_SHARE));
    return returned.stream().map(each -> new NameScope.Labelled(each.name(), analyzer.coercions.known(each.term())))
        .toList();
  }

  private List<Term.Variable> columns(List<NameScope.Labelled> returned) {
    return returned.stream().map(each -> analyzer.output(each.name(), each.term())).toList();
  }

  private static List<Term> terms(List<NameScope.Labelled> returned) {
    return returned.stream().map(NameScope.Labelled::term).toList();
  }

  private int position(String column) {
    int position = table.positionOf(column);
    if (position < 0)
      throw SqlState.UNDEFINED_COLUMN
          .error("column \"" + column + "\" of relation \"" + table.name() + "\" does not exist");
    return position;
  }

  private List<Integer> positions(QuerySyntax.NewRows rows, int width) {
    List<Integer> positions = rows.columns().isEmpty()
        ? table.visiblePositions().limit(width).boxed().toList()
        : rows.columns().stream().map(this::position).toList();
    if (new HashSet<>(positions).size() < positions.size())
      throw SqlState.DUPLICATE_COLUMN.error("a column is specified more than once");
    if (positions.size() == width) return positions;
    throw SqlState.SYNTAX_ERROR.error("INSERT has more "
        + (width > positions.size() ? "expressions than target columns" : "target columns than expressions"));
  }

  private RowSource newRows(QuerySyntax.NewRows rows, NameScope names) {
    if (!(rows.query() instanceof QuerySyntax.Values(List<List<SqlExpr>> written))) {
      QueryAnalyzer queries = new QueryAnalyzer(names);
      RowSource query = queries.untyped(rows.query());
      List<Integer> positions = positions(rows, query.columns().size());
      return queries.converted(query, (term, i) -> assigned(term, positions.get(i), rows.overriding() != null));
    }
    List<Integer> positions = positions(rows, QueryAnalyzer.width(written));
    TermAnalyzer terms = new TermAnalyzer(names);
    return new RowSource.Values(analyzer.copies(positions.stream().map(target.columns()::get).toList()),
        written.stream().map(row -> IntStream.range(0, row.size())
            .mapToObj(i -> assigned(valueOrDefault(row.get(i), terms), positions.get(i), rows.overriding() != null))
            .toList()).toList());
  }

  private static Term valueOrDefault(SqlExpr value, TermAnalyzer terms) {
    return value.is("default") ? ChangePlan.DEFAULT : terms.term(value);
  }

  private Term assigned(Term value, int position, boolean overriding) {
    if (value.equals(ChangePlan.DEFAULT)) return value;
    ColumnDefinition column = table.columns().get(position);
    if (column.generation() == Generation.STORED || (column.generation() == Generation.IDENTITY_ALWAYS && !overriding))
      throw SqlState.GENERATED_ALWAYS.error("cannot insert a non-DEFAULT value into column \"" + column.name() + "\"");
    return analyzer.coercions.assigned(value, column.type(), column.name());
  }

  private Action inserting(Term condition, QuerySyntax.NewRows rows, List<? extends Term> given) {
    List<Term> values = new ArrayList<>(Collections.nCopies(table.columns().size(), ChangePlan.DEFAULT));
    List<Integer> positions = positions(rows, given.size());
    for (int i = 0; i < given.size(); i++)
      if (!"user".equals(rows.overriding()) || table.columns().get(positions.get(i)).generation() == Generation.NONE)
        values.set(positions.get(i), given.get(i));
    return action(condition, Kind.INSERT, values, List.of());
  }

  private Action updating(Term condition, List<QuerySyntax.Assignment> assignments, TermAnalyzer terms) {
    List<Term> values = new ArrayList<>(target.columns());
    Set<String> seen = new HashSet<>();
    for (QuerySyntax.Assignment assignment : assignments) {
      List<Term> given = assignment.ofRow()
          ? fields(assignment.value(), terms)
          : List.of(valueOrDefault(assignment.value(), terms));
      if (given.size() != assignment.columns().size())
        throw SqlState.SYNTAX_ERROR.error("number of columns does not match number of values");
      for (int i = 0; i < given.size(); i++) {
        String column = assignment.columns().get(i);
        if (!seen.add(column))
          throw SqlState.SYNTAX_ERROR.error("multiple assignments to same column \"" + column + "\"");
        values.set(position(column), assigned(given.get(i), position(column), false));
      }
    }
    return action(condition, Kind.UPDATE, values, seen.stream().map(this::position).sorted().toList());
  }

  private static List<Term> fields(SqlExpr value, TermAnalyzer terms) {
    if (!(value instanceof SqlExpr.Special row && row.is("row") && row.operands().contains(SqlExpr.Special.DEFAULT)))
      return terms.row(value);
    return row.operands().stream().map(field -> valueOrDefault(field, terms)).toList();
  }

  private ChangePlan.Upsert upsert(QuerySyntax.Conflict conflict) {
    Set<Integer> positions = conflict.columns().stream().map(this::position).collect(Collectors.toSet());
    boolean isNamed = conflict.constraint() != null || !positions.isEmpty();
    List<IndexDefinition> arbiters = table.indexes().stream().filter(IndexDefinition::isUnique)
        .filter(index -> !isNamed || index.name().equals(conflict.constraint())
            || positions.equals(Set.copyOf(table.positionsOf(index))))
        .toList();
    if (isNamed && arbiters.isEmpty())
      throw (positions.isEmpty() ? SqlState.UNDEFINED_OBJECT : SqlState.INVALID_COLUMN_REFERENCE)
          .error("there is no unique or exclusion constraint matching the ON CONFLICT specification");
    if (conflict.assignments() == null) return new ChangePlan.Upsert(arbiters, List.of(), null);
    List<Term.Variable> excluded = analyzer.variables(table);
    TermAnalyzer terms = new TermAnalyzer(outer.inner(
        List.of(ownRange(), new NameScope.Range("excluded", NameScope.labelled(excluded), null, null)), own.columns()));
    return new ChangePlan.Upsert(arbiters, excluded,
        updating(terms.condition(conflict.where(), "WHERE"), conflict.assignments(), terms));
  }
}
