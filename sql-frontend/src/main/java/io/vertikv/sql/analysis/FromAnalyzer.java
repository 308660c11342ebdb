package io.vertikv.sql.analysis;

import static io.vertikv.sql.analysis.QueryStages.both;

import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.analysis.NameScope.Labelled;
import io.vertikv.sql.analysis.NameScope.Range;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.Inputs;
import io.vertikv.sql.plan.Joined;
import io.vertikv.sql.plan.JoinedRows;
import io.vertikv.sql.plan.Predicates;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.text.QueryParser;
import io.vertikv.sql.text.QuerySyntax;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.SqlValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The tables, views, subqueries, functions and joins after FROM. */
final class FromAnalyzer {
  /** Rows with their names. */
  record Part(JoinedRows rows, List<Range> ranges, List<Labelled> columns) {
    static final Part NONE = new Part(new JoinedRows(List.of(), List.of()), List.of(), List.of());

    Part and(Part other) {
      return ranges.isEmpty()
          ? other
          : new Part(rows.join(other.rows), both(ranges, other.ranges), both(columns, other.columns));
    }

    NameScope within(NameScope outer) { return outer.inner(ranges, columns); }
  }

  /** The tables whose rows the query locks, also those within views and subqueries that have become part of its join. */
  final List<RowSource.Stored> locked = new ArrayList<>();
  private final NameScope outer;
  private final StatementAnalyzer analyzer;
  private final List<QuerySyntax.Locking> locks;
  /** The present item is on a side of an outer join that may lack a row. */
  private boolean isOptional;

  FromAnalyzer(NameScope outer, List<QuerySyntax.Locking> locks) {
    this.outer = outer;
    analyzer = outer.analyzer;
    this.locks = locks;
  }

  Part all(List<QuerySyntax.From> items) {
    Part all = Part.NONE;
    for (QuerySyntax.From item : items) all = all.and(part(item, all));
    return all;
  }

  /** @param before what a lateral item sees */
  private Part part(QuerySyntax.From item, Part before) {
    Part part = switch (item) {
      case QuerySyntax.Table table -> table(table);
      case QuerySyntax.Derived(QuerySyntax query, boolean lateral, QuerySyntax.Alias alias) -> {
        RowSource rows = new QueryAnalyzer(lateral ? before.within(outer) : outer)
            .typed(locked(query, alias == null ? "" : alias.name()));
        yield subquery(rows, "", alias, NameScope.labelled(rows.columns()), null, query);
      }
      case QuerySyntax.Function function -> function(function, before.within(outer));
      case QuerySyntax.Join join -> join(join, before);
      case QuerySyntax.Renamed(QuerySyntax.From join, QuerySyntax.Alias alias) -> {
        if (!locks.isEmpty()) throw SqlError.unsupported("FOR UPDATE on a join with an alias");
        Part inner = part(join, before);
        List<Labelled> columns = renamed(inner.columns, alias);
        yield new Part(inner.rows, List.of(new Range(alias.name(), columns, null, null)), columns);
      }
    };
    analyzer.note(meanings -> meanings.parts.put(item, part));
    return part;
  }

  /** Null if the range is not locked. */
  private RowLock lockOf(String range) {
    return locks.stream().filter(each -> each.tables().isEmpty() || each.tables().contains(range))
        .map(QuerySyntax.Locking::lock)
        .reduce((one, other) -> new RowLock(Collections.max(List.of(one.strength(), other.strength())),
            Collections.max(List.of(one.waiting(), other.waiting()))))
        .orElse(null);
  }

  /** Passes the lock on a subquery or a view to the tables within. */
  private QuerySyntax locked(QuerySyntax query, String range) {
    RowLock lock = lockOf(range);
    if (lock == null || query instanceof QuerySyntax.Values) return query;
    return new QuerySyntax.Ordered(query, List.of(), null, false, null,
        List.of(new QuerySyntax.Locking(lock, List.of())));
  }

  /**
   * A plain subquery or view that is locked becomes part of the outer join, as in PostgreSQL. So only the rows that the outer query returns
   * are locked. Any other one locks the rows that are read from it.
   */
  private Part subquery(RowSource source, String name, QuerySyntax.Alias alias, List<Labelled> columns,
      Relation relation,
      QuerySyntax query) {
    if (isOptional || !(query instanceof QuerySyntax.Select) || !(source instanceof SelectBlock block)
        || block.lockedSource() == null || Inputs.of(block.outputs()).isVolatile())
      return range(source, name, alias, columns, relation);
    locked.addAll(block.lockedSource().tables());
    List<Labelled> terms = columns.stream().map(column -> block.columns().contains(column.term())
        ? new Labelled(column.name(),
            analyzer.origins.passed(column.term(), block.outputs().get(block.columns().indexOf(column.term()))))
        : column).toList();
    Range range = new Range(alias == null ? name : alias.name(), alias == null ? terms : renamed(terms, alias), null,
        relation);
    return new Part(block.lockedSource().input().input(), List.of(range), range.columns());
  }

  private Part range(RowSource source, String name, QuerySyntax.Alias alias, List<Labelled> columns,
      Relation relation) {
    analyzer.sources++;
    if (source instanceof RowSource.Stored) analyzer.readsTables = true;
    Joined joined = new Joined(source, analyzer.variable("*", Predicates.BOOL), null);
    Range range = alias == null
        ? new Range(name, columns, joined, relation)
        : new Range(alias.name(), renamed(columns, alias), joined, relation);
    return new Part(new JoinedRows(List.of(joined), List.of()), List.of(range), range.columns());
  }

  static List<Labelled> renamed(List<Labelled> columns, QuerySyntax.Alias alias) {
    if (alias.columns().size() > columns.size())
      throw SqlState.INVALID_COLUMN_REFERENCE.error("table \"" + alias.name() + "\" has " + columns.size()
          + " columns available but " + alias.columns().size() + " columns specified");
    List<Labelled> renamed = new ArrayList<>(columns);
    for (int i = 0; i < alias.columns().size(); i++)
      renamed.set(i, new Labelled(alias.columns().get(i), columns.get(i).term()));
    return renamed;
  }

  private Part table(QuerySyntax.Table table) {
    List<String> name = table.name();
    RowSource common = name.size() == 1 ? outer.commonTable(name.getFirst()) : null;
    if (common != null) return range(common, name.getLast(), table.alias(), NameScope.labelled(common.columns()), null);
    ViewDefinition.Use use = outer.view == null ? null : outer.view.use(name);
    Relation relation = use == null ? null : analyzer.scope.catalog().relation(use.oid());
    // A temporary table must not hide the system table that a view reads.
    if (relation == null && use != null && name.size() == 1)
      relation = analyzer.scope.engine().systemTable(StatementScope.PG_CATALOG, name.getFirst());
    if (relation == null && name.equals(List.of("dual"))
        && (outer.view != null || analyzer.scope.relation(name) == null))
      return range(RowSource.Values.ONE_ROW, "dual", table.alias(), List.of(), null);
    if (relation == null) relation = analyzer.scope.existingRelation(name);
    String alias = table.alias() == null ? name.getLast() : table.alias().name();
    analyzer.rights
        .add(new StatementAnalyzer.Right(Privilege.SELECT, relation, outer.view, LockClaim.Mode.ACCESS_SHARE));
    if (lockOf(alias) != null)
      analyzer.rights
          .add(new StatementAnalyzer.Right(Privilege.UPDATE, relation, outer.view, LockClaim.Mode.ROW_SHARE));
    // Each use of a view has its own copy of the literals.
    if (relation instanceof ViewDefinition view) analyzer.scope.hold(SqlValues.bytes(view.query()));
    QuerySyntax query = relation instanceof ViewDefinition view
        ? new TokenReader(SqlLexer.tokens(view.query())).whole(QueryParser::query)
        : null;
    RowSource source = switch (relation) {
      case TableDefinition stored -> stored(stored, lockOf(alias));
      case ViewDefinition view -> analyzer.rowsOf(view, locked(query, alias));
      default -> new RowSource.Listed(analyzer.variables(relation), relation);
    };
    analyzer.origins.add(relation, source.columns());
    if (outer.view == null) analyzer.mention(table, relation, source.columns());
    if (source instanceof RowSource.Stored stored && stored.intended() != null) locked.add(stored);
    return subquery(source, alias, table.alias(), columns(relation, source, use), relation, query);
  }

  /** A view sees those that the relation had when the view was made. One that was dropped since is not used, but keeps its place. */
  private static List<Labelled> columns(Relation relation, RowSource source, ViewDefinition.Use use) {
    List<ColumnDefinition> present = relation.columns();
    if (use == null)
      return IntStream.range(0, present.size())
          .mapToObj(i -> new Labelled(present.get(i).name(), source.columns().get(i))).toList();
    List<Integer> numbers = present.stream().map(ColumnDefinition::number).toList();
    List<Integer> seen = numbers.containsAll(use.columns().keySet())
        ? numbers.stream().filter(use.columns()::containsKey).toList()
        : use.columns().keySet().stream().sorted().toList();
    return seen.stream().map(number -> new Labelled(use.columns().get(number),
        numbers.contains(number) ? source.columns().get(numbers.indexOf(number)) : Term.Constant.TRUE)).toList();
  }

  private RowSource stored(TableDefinition table, RowLock intended) {
    List<Term.Variable> columns = analyzer.variables(table);
    for (int i = 0; i < columns.size(); i++)
      if (table.columns().get(i).options().invisible()) analyzer.invisible.add(columns.get(i));
    return new RowSource.Stored(columns, table, analyzer.variable("", PgType.VOID.single()), intended);
  }

  /** The table that a statement changes. */
  Part target(QuerySyntax.Table name, RowLock intended) {
    if (!(analyzer.scope.existingRelation(name.name()) instanceof TableDefinition table))
      throw SqlError.unsupported("changing the rows of anything but a table");
    RowSource source = stored(table, intended);
    analyzer.origins.add(table, source.columns());
    return range(source, table.name(), name.alias(), NameScope.labelled(source.columns()), table);
  }

  private Part function(QuerySyntax.Function function, NameScope lateral) {
    QueryStages stages = new QueryStages(lateral, Part.NONE.rows, Map.of());
    TermAnalyzer terms = new TermAnalyzer(lateral, stages);
    List<SqlExpr> written = function.call() instanceof SqlExpr.Call call && call.name().equals("unnest")
        && call.arguments().size() > 1
            ? call.arguments().stream().map(array -> SqlExpr.call("unnest", array)).toList()
            : List.of(function.call());
    List<Term> calls = terms.terms(written).stream().map(stages::asCall).map(analyzer.coercions::known).toList();
    String name = function.alias() == null || calls.size() > 1 ? terms.label(function.call()) : function.alias().name();
    List<Term.Variable> results = new ArrayList<>();
    List<Labelled> columns = new ArrayList<>();
    for (Term call : calls) {
      String own = call instanceof Applied applied && applied.function() != null ? applied.function().column() : null;
      results.add(analyzer.variable(name, call.type()));
      if (call.type().is(PgType.RECORD)) columns.addAll(Composites.labelledFields(results.getLast()));
      else columns.add(new Labelled(own == null ? name : own, results.getLast()));
    }
    results.add(analyzer.variable("ordinality", PgType.INT8.single()));
    if (function.ordinality()) columns.add(new Labelled("ordinality", results.getLast()));
    return range(new RowSource.Calls(results, calls), name, function.alias(), columns, null);
  }

  private Part join(QuerySyntax.Join join, Part before) {
    boolean wasOptional = isOptional;
    isOptional = wasOptional || join.kind().equals("right") || join.kind().equals("full");
    Part left = part(join.left(), before);
    isOptional = wasOptional || join.kind().equals("left") || join.kind().equals("full");
    Part right = part(join.right(),
        join.kind().equals("inner") || join.kind().equals("left") ? before.and(left) : before);
    isOptional = wasOptional;
    Part pair = left.and(right);
    List<Term> conditions = new ArrayList<>();
    List<Labelled> columns = pair.columns;
    if (join.on() != null) conditions.add(new TermAnalyzer(pair.within(outer)).condition(join.on(), "JOIN/ON"));
    if (join.using() != null) {
      List<String> shared = !join.using().isEmpty()
          ? join.using()
          : left.columns.stream().map(Labelled::name).filter(name -> outer.find(right.columns, name) != null).toList();
      List<Labelled> merged = new ArrayList<>();
      for (String name : shared) {
        List<Term> sides = List.of(usingColumn(left, name), usingColumn(right, name));
        merged.add(new Labelled(name, merged(join.kind(), sides)));
        conditions.add(new Comparisons(analyzer).operator("=", sides.getFirst(), sides.getLast()));
      }
      columns = both(merged, columns.stream().filter(column -> !shared.contains(column.name())).toList());
    }
    Term on = Predicates.and(conditions);
    analyzer.note(meanings -> meanings.terms.put(join, on));
    return new Part(switch (join.kind()) {
      case "left" -> left.rows.leftJoin(right.rows, on);
      case "right" -> right.rows.leftJoin(left.rows, on);
      case "full" -> left.rows.fullJoin(right.rows, on);
      default -> pair.rows.filtered(on);
    }, pair.ranges, columns);
  }

  private Term usingColumn(Part side, String name) {
    Term column = outer.find(side.columns, name);
    if (column == null)
      throw SqlState.UNDEFINED_COLUMN.error("column \"" + name + "\" specified in USING clause does not exist");
    return column;
  }

  private Term merged(String kind, List<Term> sides) {
    ColumnType type = analyzer.coercions.common(sides, "JOIN/USING");
    List<Term> typed = analyzer.coercions.implicit(sides, type);
    if (kind.equals("full")) return Applied.of(Applied.Form.COALESCE, type, typed);
    boolean onlyRightFits = !sides.getFirst().type().equals(type) && sides.getLast().type().equals(type);
    return kind.equals("right") || (kind.equals("inner") && onlyRightFits) ? typed.getLast() : typed.getFirst();
  }
}
