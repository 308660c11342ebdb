package io.vertikv.sql.analysis;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.ChangePlan;
import io.vertikv.sql.plan.CommonTable;
import io.vertikv.sql.plan.JoinedRows;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.text.QueryParser;
import io.vertikv.sql.text.QuerySyntax;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.RowLock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Queries as a whole: VALUES, set operations and WITH. */
final class QueryAnalyzer {
  private final NameScope names;
  private final StatementAnalyzer analyzer;
  private final Coercions coercions;

  QueryAnalyzer(NameScope names) {
    this.names = names;
    analyzer = names.analyzer;
    coercions = analyzer.coercions;
  }

  /** Only here may WITH change rows. */
  RowSource statement(QuerySyntax query) {
    return query instanceof QuerySyntax.With with ? inner(with, true).typed(with.query()) : typed(query);
  }

  RowSource typed(QuerySyntax query) { return withLiterals(untyped(query), (term, _) -> coercions.known(term)); }

  /** A column that is a literal or a parameter gets its type from the query's place, through {@link #converted}. */
  RowSource untyped(QuerySyntax query) {
    analyzer.step();
    return switch (query) {
      case QuerySyntax.Select _ -> ordered(new QuerySyntax.Ordered(query, List.of(), null, false, null, List.of()));
      case QuerySyntax.Ordered ordered -> ordered(ordered);
      case QuerySyntax.Values values -> values(values);
      case QuerySyntax.Combined both -> combined(both, untyped(both.left()), untyped(both.right()));
      case QuerySyntax.With with -> inner(with, false).untyped(with.query());
      case QuerySyntax.Insert insert -> new ChangeAnalyzer(names, insert.table(), null).insert(insert);
      case QuerySyntax.Update update -> new ChangeAnalyzer(names, update.table(),
          update.assignments() == null ? RowLock.Strength.UPDATE : RowLock.Strength.NO_KEY_UPDATE).update(update);
      case QuerySyntax.Merge merge ->
        new ChangeAnalyzer(names, merge.table(), RowLock.Strength.NO_KEY_UPDATE).merge(merge);
    };
  }

  private RowSource ordered(QuerySyntax.Ordered tail) {
    if (tail.query() instanceof QuerySyntax.Select select) return new SelectAnalyzer(names, select, tail).rows();
    if (tail.query() instanceof QuerySyntax.Ordered inner && tail.order().isEmpty() && tail.limit() == null
        && tail.offset() == null)
      return ordered(new QuerySyntax.Ordered(inner.query(), inner.order(), inner.limit(), inner.withTies(),
          inner.offset(), QueryStages.both(inner.locks(), tail.locks())));
    if (!tail.locks().isEmpty()) throw SqlError.unsupported("FOR UPDATE on anything but a plain SELECT");
    return new SelectAnalyzer(names, QueryParser.allOf(new QuerySyntax.Derived(tail.query(), false, null)), tail)
        .rows();
  }

  private RowSource withLiterals(RowSource query, BiFunction<Term, Integer, Term> typing) {
    if (!(query instanceof SelectBlock block) || block.columns().stream().noneMatch(Coercions::isUnknown)) return query;
    List<Term> outputs = new ArrayList<>(block.outputs());
    for (int i = 0; i < outputs.size(); i++)
      if (Coercions.isUnknown(outputs.get(i))) outputs.set(i, typing.apply(outputs.get(i), i));
    List<Term.Variable> columns = columnsFor(block, outputs);
    for (int i = 0; i < columns.size(); i++) analyzer.origins.passed(block.columns().get(i), columns.get(i));
    return block.input().select(columns, outputs, block.arrangement());
  }

  private List<Term.Variable> columnsFor(RowSource query, List<Term> outputs) {
    return IntStream.range(0, outputs.size())
        .mapToObj(i -> analyzer.variable(query.columns().get(i).name(), outputs.get(i).type())).toList();
  }

  /** @param conversion gets each column and its position */
  RowSource converted(RowSource query, BiFunction<Term, Integer, Term> conversion) {
    RowSource typed = withLiterals(query, conversion);
    List<Term> outputs = IntStream.range(0, typed.columns().size())
        .mapToObj(i -> conversion.apply(typed.columns().get(i), i)).toList();
    return outputs.equals(List.<Term>copyOf(typed.columns()))
        ? typed
        : new JoinedRows(typed).select(columnsFor(typed, outputs), outputs);
  }

  static int width(List<? extends List<?>> rows) {
    if (rows.stream().allMatch(row -> row.size() == rows.getFirst().size())) return rows.getFirst().size();
    throw SqlState.SYNTAX_ERROR.error("VALUES lists must all be the same length");
  }

  private RowSource values(QuerySyntax.Values values) {
    List<List<SqlExpr>> written = values.rows();
    TermAnalyzer terms = new TermAnalyzer(names);
    List<List<Term>> rows = written.stream().map(row -> terms.row(new SqlExpr.Special("row", row))).toList();
    List<Term.Variable> columns = IntStream.range(0, width(rows))
        .mapToObj(i -> analyzer.variable("column" + (i + 1),
            coercions.common(rows.stream().map(row -> row.get(i)).toList(), "VALUES")))
        .toList();
    analyzer.note(meanings -> meanings.columns.put(values, columns));
    return new RowSource.Values(columns, rows.stream()
        .map(row -> IntStream.range(0, row.size()).mapToObj(i -> coercions.implicit(row.get(i), columns.get(i).type()))
            .toList())
        .toList());
  }

  private List<Term.Variable> commonColumns(String operator, RowSource left, RowSource right) {
    String construct = operator.toUpperCase(Locale.ROOT);
    if (left.columns().size() != right.columns().size())
      throw SqlState.SYNTAX_ERROR.error("each " + construct + " query must have the same number of columns");
    return IntStream.range(0, left.columns().size()).mapToObj(i -> analyzer.variable(left.columns().get(i).name(),
        coercions.common(List.of(left.columns().get(i), right.columns().get(i)), construct))).toList();
  }

  private RowSource as(List<Term.Variable> columns, RowSource query) {
    return converted(query, (term, i) -> coercions.implicit(term, columns.get(i).type()));
  }

  private RowSource combined(QuerySyntax.Combined both, RowSource left, RowSource right) {
    List<Term.Variable> columns = commonColumns(both.operator(), left, right);
    analyzer.note(meanings -> meanings.columns.put(both, columns));
    boolean unites = both.operator().equals("union");
    RowSource first = as(columns, left);
    RowSource all = new RowSource.Combined(columns, both.operator(), both.all() || unites ? first : distinct(first),
        as(columns, right));
    return unites && !both.all() ? distinct(all) : all;
  }

  private RowSource distinct(RowSource rows) {
    List<Term> keys = rows.columns().isEmpty()
        ? List.of(Term.Constant.TRUE)
        : rows.columns().stream().map(coercions::comparable).toList();
    return new JoinedRows(rows).select(analyzer.copies(rows.columns()), rows.columns(),
        new SelectBlock.Arrangement(keys, List.of(), null, false, null));
  }

  private QueryAnalyzer inner(QuerySyntax.With with, boolean mayChange) {
    QueryAnalyzer inner = new QueryAnalyzer(names.inner(List.of(), List.of()));
    Map<String, Supplier<RowSource>> tables = inner.names.commonTables;
    for (QuerySyntax.Common common : with.tables()) {
      Supplier<RowSource> later = () -> {
        throw SqlError.unsupported("this reference to the WITH query " + common.alias().name());
      };
      if (tables.put(common.alias().name(), later) != null)
        throw SqlState.DUPLICATE_ALIAS
            .error("WITH query name \"" + common.alias().name() + "\" specified more than once");
    }
    if (!with.recursive()) tables.clear();
    for (QuerySyntax.Common common : with.tables()) {
      RowSource rows = with.recursive() && common.query() instanceof QuerySyntax.Combined both
          && both.operator().equals("union")
              ? inner.recursive(common.alias(), both)
              : inner.typed(common.query());
      CommonTable table = new CommonTable(rows, common.materialized());
      if (rows instanceof ChangePlan && !mayChange)
        throw SqlError.unsupported("a change of rows in a WITH below the top level");
      if (rows instanceof ChangePlan) analyzer.changes.add(table);
      tables.put(common.alias().name(), () -> table.reader(columnsAs(common.alias(), rows)));
    }
    return inner;
  }

  private List<Term.Variable> columnsAs(QuerySyntax.Alias alias, RowSource rows) {
    if (rows instanceof ChangePlan && rows.columns().isEmpty())
      throw SqlError.unsupported("reading a WITH query that has no RETURNING");
    return FromAnalyzer.renamed(NameScope.labelled(rows.columns()), alias).stream()
        .map(column -> analyzer.output(column.name(), column.term())).toList();
  }

  private RowSource recursive(QuerySyntax.Alias alias, QuerySyntax.Combined both) {
    RowSource left = untyped(both.left());
    RowSource start = withLiterals(left, (term, _) -> coercions.known(term));
    Term.Variable previous = analyzer.variable("", PgType.VOID.single());
    names.commonTables.put(alias.name(), () -> new RowSource.Working(columnsAs(alias, start), previous));
    RowSource step = untyped(both.right());
    if (!step.inputs().variables().contains(previous)) return combined(both, left, step);
    List<Term.Variable> columns = commonColumns("union", start, step);
    for (int i = 0; i < columns.size(); i++)
      if (!columns.get(i).type().isSameAs(start.columns().get(i).type()))
        throw SqlState.DATATYPE_MISMATCH
            .error("recursive query \"" + alias.name() + "\" column " + (i + 1) + " has type "
                + start.columns().get(i).type().sqlName() + " in non-recursive term but type "
                + columns.get(i).type().sqlName() + " overall");
    analyzer.note(meanings -> meanings.columns.put(both, columns));
    return new RowSource.Recursive(columns, start, as(columns, step), previous, !both.all());
  }
}
