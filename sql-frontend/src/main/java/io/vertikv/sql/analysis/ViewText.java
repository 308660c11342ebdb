package io.vertikv.sql.analysis;

import static io.vertikv.sql.analysis.ClauseText.BREAK;
import static io.vertikv.sql.analysis.ClauseText.clause;
import static io.vertikv.sql.analysis.ClauseText.each;
import static io.vertikv.sql.analysis.ClauseText.names;
import static io.vertikv.sql.analysis.ClauseText.nested;
import static io.vertikv.sql.analysis.ClauseText.order;
import static io.vertikv.sql.analysis.ClauseText.unique;
import static io.vertikv.sql.text.Keywords.quotedIfNeeded;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.text.QueryParser;
import io.vertikv.sql.text.QuerySyntax;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.type.PgType;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes a view's query in PostgreSQL's layout. Stars are expanded, and each column has the present names of itself and its table. So
 * the text means the same as the stored one, whatever was renamed or added since.
 */
public final class ViewText {

  private final Meanings meanings = new Meanings();
  private final StatementAnalyzer analyzer;
  private final QuerySyntax syntax;
  private final LongFunction<String> relationName;
  private final boolean pretty;
  private final TermText terms;
  private final Map<Term, String> columnTexts = new IdentityHashMap<>();
  private final Map<QuerySyntax.From, String> aliases = new IdentityHashMap<>();
  /** Of the queries that are being written: the present name of each range, and the one in the stored query. */
  private final LinkedHashMap<String, String> ranges = new LinkedHashMap<>();
  private final Set<String> commonNames = new HashSet<>();
  /** The queries whose outputs need no names. */
  private final Set<QuerySyntax> unlabelled = Collections.newSetFromMap(new IdentityHashMap<>());
  private boolean columnsHaveChanged;

  private ViewText(StatementScope scope, ViewDefinition view, LongFunction<String> relationName, boolean pretty) {
    this.relationName = relationName;
    this.pretty = pretty;
    terms = new TermText(scope, this::piece, pretty);
    analyzer = new StatementAnalyzer(scope);
    analyzer.meanings = meanings;
    syntax = new TokenReader(SqlLexer.tokens(view.query())).whole(QueryParser::query);
    analyzer.rowsOf(view, syntax);
    // Some literals get their types only when they are written.
    analyzer.coercions.view = view;
  }

  /** As {@code pg_get_viewdef}. */
  public static String of(StatementScope scope, ViewDefinition view, LongFunction<String> relationName,
      boolean pretty) {
    ViewText text = new ViewText(scope, view, relationName, pretty);
    return TermText
        .finished(text.query(text.syntax, view.columns().stream().map(ColumnDefinition::name).toList(), null)) + ";";
  }

  /** The tables without whose primary key a GROUP BY of the view would not be valid. */
  public static List<TableDefinition> groupedByKey(StatementScope scope, ViewDefinition view) {
    Meanings found = new ViewText(scope, view, null, false).meanings;
    Map<Long, TableDefinition> tables = new TreeMap<>();
    for (FromAnalyzer.Part part : found.parts.values())
      for (NameScope.Range range : part.ranges())
        if (range.relation() instanceof TableDefinition table
            && !Collections.disjoint(found.determined, range.joined().source().columns()))
          tables.put(table.oid(), table);
    return List.copyOf(tables.values());
  }

  /** The empty string for null. */
  private String text(SqlExpr expression) {
    return expression == null ? "" : terms.text(meanings.terms.get(expression));
  }

  /** @param labels of the outputs; null: their own @param united the columns of the set operation that it is part of; may be null */
  private String query(QuerySyntax query, List<String> labels, List<Term.Variable> united) {
    analyzer.step();
    return switch (query) {
      case QuerySyntax.Select select -> select(select, labels, united, () -> "");
      case QuerySyntax.Ordered tail when tail.query() instanceof QuerySyntax.Select select ->
        select(select, labels, united, () -> tail(tail, this::key));
      case QuerySyntax.Ordered tail ->
        operand(tail.query(), labels, null, true) + tail(tail, key -> position(tail, key));
      case QuerySyntax.Values values -> values(values, labels);
      case QuerySyntax.Combined both -> {
        unlabelled.add(both.right());
        boolean continues = both.left() instanceof QuerySyntax.Combined left && left.operator().equals(both.operator())
            && left.all() == both.all();
        List<Term.Variable> columns = meanings.columns.get(both);
        yield operand(both.left(), labels, columns, continues) + BREAK + both.operator().toUpperCase(Locale.ROOT)
            + (both.all() ? " ALL" : "") + BREAK + operand(both.right(), labels, columns, false);
      }
      case QuerySyntax.With with -> {
        with.tables().forEach(common -> commonNames.add(common.alias().name()));
        yield (with.recursive() ? " WITH RECURSIVE " : " WITH ") + nested(each(with.tables(), ", ", this::common))
            + BREAK + query(with.query(), labels, united);
      }
      case QuerySyntax.Insert _, QuerySyntax.Update _, QuerySyntax.Merge _ ->
        throw SqlError.unsupported("a view that changes rows");
    };
  }

  private String operand(QuerySyntax query, List<String> labels, List<Term.Variable> united, boolean mayCombine) {
    boolean isPlain = query instanceof QuerySyntax.Select || query instanceof QuerySyntax.Values
        || (mayCombine && query instanceof QuerySyntax.Combined);
    return isPlain ? query(query, labels, united) : "(" + query(query, labels, united) + ")";
  }

  private String common(QuerySyntax.Common common) {
    return quotedIfNeeded(common.alias().name())
        + (common.alias().columns().isEmpty() ? "" : names(common.alias().columns()))
        + (common.materialized() ? " AS MATERIALIZED (" : " AS (") + BREAK + query(common.query(), null, null) + BREAK
        + ")";
  }

  private String values(QuerySyntax.Values values, List<String> labels) {
    List<Term.Variable> columns = meanings.columns.get(values);
    String text = " VALUES " + each(values.rows(), ", ", row -> IntStream.range(0, row.size())
        .mapToObj(i -> terms.text(typed(meanings.terms.get(row.get(i)), columns.get(i))))
        .collect(Collectors.joining(",", "(", ")")));
    return labels == null || labels.equals(columns.stream().map(Term.Variable::name).toList())
        ? text
        : " SELECT * FROM (" + text + ") \"*VALUES*\"" + names(labels);
  }

  private Term typed(Term term, Term column) {
    return Coercions.isUnknown(term) ? analyzer.coercions.implicit(term, column.type().plain()) : term;
  }

  private String select(QuerySyntax.Select select, List<String> labels, List<Term.Variable> united,
      Supplier<String> tail) {
    int outer = ranges.size();
    select.from().forEach(this::declare);
    StringBuilder text = new StringBuilder(" SELECT");
    if (select.distinct() != null)
      text.append(select.distinct().isEmpty()
          ? " DISTINCT"
          : " DISTINCT ON (" + each(select.distinct(), ", ", this::key) + ")");
    List<NameScope.Labelled> targets = meanings.targets.get(select);
    for (int i = 0; i < targets.size(); i++) {
      Term term = targets.get(i).term();
      String value = nested(terms.text(united == null ? analyzer.coercions.known(term) : typed(term, united.get(i))));
      String label = labels == null ? targets.get(i).name() : labels.get(i);
      boolean isImplied = columnTexts.containsKey(term)
          ? value.endsWith("." + quotedIfNeeded(label))
          : unlabelled.contains(select) && label.equals("?column?");
      text.append(i == 0 ? " " : value.startsWith(BREAK) ? "," : "," + BREAK + "    ").append(value)
          .append(isImplied ? "" : " AS " + quotedIfNeeded(label));
    }
    if (!select.from().isEmpty())
      text.append(BREAK + "   FROM ").append(each(select.from(), "," + BREAK + "    ", this::from));
    if (select.qualify() != null) throw SqlError.unsupported("the text of QUALIFY");
    text.append(clause("  WHERE", text(select.where()))).append(clause("  GROUP BY", groups(select.groupingSets())))
        .append(clause(" HAVING", text(select.having())));
    text.append(
        clause("  WINDOW", each(select.windows().entrySet().stream().filter(each -> isUsed(each.getValue())).toList(),
            ", ", each -> quotedIfNeeded(each.getKey()) + " AS (" + window(each.getValue()) + ")")));
    text.append(tail.get());
    while (ranges.size() > outer) ranges.pollLastEntry();
    analyzer.scope.allow(text.length());
    return text.toString();
  }

  private String groups(List<List<SqlExpr>> sets) {
    if (sets.size() == 1 && !sets.getFirst().isEmpty()) return each(sets.getFirst(), ", ", this::key);
    return sets.isEmpty()
        ? ""
        : "GROUPING SETS (" + each(sets, ", ", set -> "(" + each(set, ", ", this::key) + ")") + ")";
  }

  private String key(SqlExpr key) { return sortKey(meanings.terms.get(key)); }

  private String sortKey(Term term) {
    String text = terms.text(term);
    // A bare number would be a position.
    if (term instanceof Term.Constant)
      return text.contains("::") || Coercions.isUnknown(term) ? text : text + "::" + term.type().declaration();
    return columnTexts.containsKey(term) || (!pretty && (text.startsWith("(") || text.startsWith(BREAK)))
        ? text
        : "(" + text + ")";
  }

  private String position(QuerySyntax.Ordered tail, SqlExpr key) {
    int position = meanings.targets.get(tail).stream().map(NameScope.Labelled::term).toList()
        .indexOf(meanings.terms.get(key));
    if (position < 0) throw SqlError.unsupported("the text of a set operation that is ordered by an expression");
    return Integer.toString(position + 1);
  }

  private String tail(QuerySyntax.Ordered tail, Function<SqlExpr, String> key) {
    return clause("  ORDER BY", order(tail.order(), key)) + clause(" OFFSET", text(tail.offset()))
        + (tail.withTies()
            ? clause(" FETCH FIRST", "(" + text(tail.limit()) + ") ROWS WITH TIES")
            : clause(" LIMIT", text(tail.limit())));
  }

  /** Gives names to the ranges and their columns. The alias of a join is not needed then. */
  private void declare(QuerySyntax.From item) {
    switch (item) {
      case QuerySyntax.Join join -> List.of(join.left(), join.right()).forEach(this::declare);
      case QuerySyntax.Renamed renamed -> {
        columnsHaveChanged = true;
        declare(renamed.join());
      }
      case QuerySyntax.Table table -> declare(item, table.alias());
      case QuerySyntax.Derived derived -> declare(item, derived.alias());
      case QuerySyntax.Function function -> declare(item, function.alias());
    }
  }

  private void declare(QuerySyntax.From item, QuerySyntax.Alias alias) {
    NameScope.Range range = meanings.parts.get(item).ranges().getFirst();
    Relation relation = range.relation();
    String wanted = alias == null && relation != null ? relation.name() : range.name();
    String name = unique(wanted.isEmpty() ? "unnamed_subquery" : wanted, ranges.keySet());
    ranges.put(name, range.name());
    List<String> written = range.columns().stream().map(NameScope.Labelled::name).toList();
    boolean renames = alias != null && !alias.columns().isEmpty();
    boolean isAsWritten = relation == null || (renames && relation.columns().size() == written.size());
    Set<String> labels = new LinkedHashSet<>();
    for (String label : isAsWritten ? written : relation.columns().stream().map(ColumnDefinition::name).toList()) {
      String own = unique(label, labels);
      columnTexts.put(relation == null
          ? range.columns().get(labels.size()).term()
          : range.joined().source().columns().get(labels.size()), quotedIfNeeded(name) + "." + quotedIfNeeded(own));
      labels.add(own);
    }
    boolean differs = !written.equals(List.copyOf(labels));
    columnsHaveChanged |= differs;
    boolean listsColumns = isAsWritten && (renames || differs || item instanceof QuerySyntax.Function);
    aliases.put(item,
        listsColumns
            ? " " + quotedIfNeeded(name) + names(labels)
            : alias != null || !name.equals(wanted) ? " " + quotedIfNeeded(name) : "");
  }

  private String from(QuerySyntax.From item) {
    NameScope.Range range = meanings.parts.get(item).ranges().getFirst();
    return switch (item) {
      case QuerySyntax.Join join -> pretty ? join(join) : "(" + join(join) + ")";
      case QuerySyntax.Renamed renamed -> from(renamed.join());
      case QuerySyntax.Table table ->
        range.relation() == null ? quotedIfNeeded(table.name().getLast()) : relation(range.relation());
      case QuerySyntax.Derived derived ->
        (derived.lateral() ? "LATERAL (" : "(") + nested(query(derived.query(), null, null)) + ")";
      case QuerySyntax.Function function -> {
        RowSource.Calls calls = (RowSource.Calls) range.joined().source();
        String text = calls.calls().size() == 1
            ? terms.list(calls.calls())
            : "UNNEST(" + each(calls.calls(), ", ", call -> terms.arguments((Applied) call)) + ")";
        yield (calls.inputs().variables().isEmpty() ? "" : "LATERAL ") + text
            + (function.ordinality() ? " WITH ORDINALITY" : "");
      }
    } + aliases.getOrDefault(item, "");
  }

  private String relation(Relation relation) {
    return commonNames.contains(relation.name())
        ? quotedIfNeeded(relation.schema()) + "." + quotedIfNeeded(relation.name())
        : relationName.apply(relation.oid());
  }

  private String join(QuerySyntax.Join join) {
    boolean isCross = join.on() == null && join.using() == null;
    String kind = isCross ? "CROSS " : join.kind().equals("inner") ? "" : join.kind().toUpperCase(Locale.ROOT) + " ";
    String both = from(join.left()) + BREAK + "     " + kind + "JOIN "
        + (pretty && !aliases.containsKey(join.right()) ? "(" + from(join.right()) + ")" : from(join.right()));
    if (isCross) return both;
    List<String> columns = meanings.parts.get(join).columns().stream().map(NameScope.Labelled::name).toList();
    int shared = meanings.parts.get(join.left()).columns().size() + meanings.parts.get(join.right()).columns().size()
        - columns.size();
    if (shared > 0 && !columnsHaveChanged) return both + " USING " + names(columns.subList(0, shared));
    String condition = join.on() == null && shared == 0 ? "true" : nested(terms.text(meanings.terms.get(join)));
    return both + " ON " + (pretty ? condition : "(" + condition + ")");
  }

  /** The text of what the term alone does not tell; else null. */
  private TermText.Piece piece(Term term) {
    if (columnTexts.containsKey(term)) return new TermText.Piece(columnTexts.get(term));
    if (analyzer.coercions.types.constantOf(term) instanceof Term label) return new TermText.Piece(terms.text(label));
    return switch (meanings.origins.get(term)) {
      case SqlExpr.Call call when term instanceof Term.Variable -> new TermText.Piece(call(call));
      case SqlExpr.Subquery query ->
        new TermText.Piece(subquery(query), pretty ? TermText.Shape.OPERATION : TermText.Shape.ATOM);
      case SqlExpr.Special special when special.is("exists") ->
        new TermText.Piece("(EXISTS " + subquery(special.operands().getFirst()) + ")");
      case SqlExpr.Special special when special.is("array of") ->
        new TermText.Piece("ARRAY" + subquery(special.operands().getFirst()));
      case SqlExpr.Special special when special.is("grouping") ->
        new TermText.Piece("GROUPING(" + each(special.operands(), ", ", this::text) + ")");
      case SqlExpr.Quantified(SqlExpr left, String symbol, boolean all, SqlExpr.Subquery query) -> {
        boolean isIn = symbol.equals(all ? "<>" : "=");
        String text = "(" + row(left) + " " + (isIn ? "IN " : symbol + (all ? " ALL " : " ANY ")) + subquery(query)
            + ")";
        yield isIn && all ? new TermText.Piece("NOT " + text, TermText.Shape.NOT) : new TermText.Piece(text);
      }
      case SqlExpr.Operator(String symbol, List<SqlExpr> sides) when sides.getFirst().is("row")
          && sides.getLast() instanceof SqlExpr.Subquery ->
        new TermText.Piece("(" + row(sides.getFirst()) + " " + symbol + " " + subquery(sides.getLast()) + ")");
      case SqlExpr.Star star -> wholeRow(star.table().getLast());
      case SqlExpr.Name name when term.type().is(PgType.RECORD) -> wholeRow(name.parts().getLast());
      case null, default -> null;
    };
  }

  private TermText.Piece wholeRow(String written) {
    for (Map.Entry<String, String> range : ranges.reversed().entrySet())
      if (range.getValue().equals(written)) return new TermText.Piece(quotedIfNeeded(range.getKey()) + ".*");
    throw SqlError.unsupported("the text of a whole row of a join");
  }

  private String subquery(SqlExpr subquery) {
    QuerySyntax query = ((SqlExpr.Subquery) subquery).query();
    unlabelled.add(query instanceof QuerySyntax.Ordered ordered ? ordered.query() : query);
    return "(" + query(query, null, null) + ")";
  }

  private String row(SqlExpr value) {
    return value instanceof SqlExpr.Special row && row.is("row")
        ? "(" + each(row.operands(), ", ", this::text) + ")"
        : terms.within(meanings.terms.get(value), TermText.Shape.ATOM);
  }

  private String call(SqlExpr.Call call) {
    Applied applied = (Applied) meanings.calls.get(call);
    // With DISTINCT, a key must be written as the argument that it is.
    Function<SqlExpr, String> asArgument = key -> applied.arguments().stream()
        .filter(each -> !call.withinGroup() && TermText.uncast(each).equals(meanings.terms.get(key)))
        .map(this::sortKey).findFirst().orElseGet(() -> key(key));
    String order = call.order().isEmpty() ? "" : "ORDER BY " + order(call.order(), asArgument);
    String inside = call.withinGroup()
        ? terms.list(applied.arguments().subList(0, call.arguments().size())) + ") WITHIN GROUP (" + order
        : call.name().equals("count") && call.arguments().isEmpty()
            ? "*"
            : (terms.arguments(applied) + " " + order).stripTrailing();
    String text = quotedIfNeeded(applied.name()) + (call.distinct() ? "(DISTINCT " : "(") + inside + ")"
        + (call.filter() == null ? "" : " FILTER (WHERE " + text(call.filter()) + ")");
    QuerySyntax.Window over = call.over();
    return over == null
        ? text
        : text + call.counting() + " OVER "
            + (over.base() != null && over.order().isEmpty() && over.frame().isEmpty()
                ? window(over)
                : "(" + window(over) + ")");
  }

  /** Analysis does not look at a window that no call uses. */
  private boolean isUsed(QuerySyntax.Window window) {
    return Stream
        .of(window.partition(), window.offsets(), window.order().stream().map(QuerySyntax.Order::expression).toList())
        .flatMap(List::stream).allMatch(meanings.terms::containsKey);
  }

  private String window(QuerySyntax.Window window) {
    StringJoiner text = new StringJoiner(" ");
    if (window.base() != null) text.add(quotedIfNeeded(window.base()));
    if (!window.partition().isEmpty()) text.add("PARTITION BY " + each(window.partition(), ", ", this::key));
    if (!window.order().isEmpty()) text.add("ORDER BY " + order(window.order(), this::key));
    Iterator<SqlExpr> offsets = window.offsets().iterator();
    if (!window.frame().isEmpty())
      for (String word : window.frame().split(" ", -1))
        text.add(word.equals("?") ? text(offsets.next()) : word.toUpperCase(Locale.ROOT));
    return text.toString();
  }
}
