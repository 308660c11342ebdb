package io.vertikv.sql.analysis;

import io.vertikv.sql.analysis.NameScope.Labelled;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.Predicates;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.text.QuerySyntax;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.NumberRanges;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.SqlValues;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Turns the expressions of one clause into terms. */
final class TermAnalyzer {
  private static final String NO_NAME = "?column?";
  private static final int TARGETS_MAX = 16_384;

  final NameScope names;

  private final StatementAnalyzer analyzer;
  private final Coercions coercions;
  private final Comparisons comparisons;
  private final CallAnalyzer calls;
  /** An expression that is written twice becomes one term, so that GROUP BY and DISTINCT recognize it. */
  private final Map<SqlExpr, Term> known = new HashMap<>();

  /** For a clause without aggregates, windows and functions that return sets. */
  TermAnalyzer(NameScope names) {
    this(names, null);
  }

  TermAnalyzer(NameScope names, QueryStages stages) {
    this.names = names;
    analyzer = names.analyzer;
    coercions = analyzer.coercions;
    comparisons = new Comparisons(analyzer);
    calls = new CallAnalyzer(this, names, stages);
  }

  /** @param condition may be null */
  Term condition(SqlExpr condition, String construct) {
    return condition == null ? Term.Constant.TRUE : coercions.argument(term(condition), PgType.BOOL, construct);
  }

  List<Term> terms(List<SqlExpr> expressions) { return expressions.stream().map(this::term).toList(); }

  Term term(SqlExpr expression) {
    analyzer.step();
    int slots = analyzer.slots();
    int volatileAggregates = calls.volatileAggregates;
    Term term = switch (expression) {
      case SqlExpr.Literal(PgType type, Object value) -> coercions.leniency.literal(type, expanded(value));
      case SqlExpr.Parameter(int number) -> coercions.parameter(number - 1);
      case SqlExpr.Name(List<String> parts) -> names.resolve(parts);
      case SqlExpr.Star(List<String> table) -> names.wholeRow(table);
      case SqlExpr.Field(SqlExpr row, String name) -> name == null ? term(row) : field(term(row), name);
      case SqlExpr.Operator(String symbol, List<SqlExpr> operands) -> operator(symbol, operands);
      case SqlExpr.Special(String name, List<SqlExpr> operands) -> special(name, operands);
      case SqlExpr.Keyword(String name, SqlExpr meaning) -> keyword(name, term(meaning));
      case SqlExpr.Cast(SqlExpr operand, ColumnType type) -> cast(operand, coercions.types.resolved(type));
      case SqlExpr.Case(SqlExpr operand, List<SqlExpr> branches) -> operand == null
          ? branches(branches, when -> condition(when, "CASE/WHEN"))
          : analyzer.let("case", term(operand),
              value -> branches(branches, when -> comparisons.operator("=", value, term(when))));
      case SqlExpr.Named named -> throw SqlLexer.syntaxErrorAt(named.name());
      case SqlExpr.Call call -> calls.term(call);
      case SqlExpr.Subquery _ -> subquery(expression, Term.Subquery.Kind.SCALAR);
      case SqlExpr.Quantified(SqlExpr left, String symbol, boolean all, SqlExpr items) ->
        items instanceof SqlExpr.Subquery
            ? comparisons.withQuery(fields(left), symbol, all, query(items))
            : comparisons.withArray(term(left), symbol, all, term(items));
    };
    analyzer.note(meanings -> meanings.add(expression, term));
    // Only new variables make the terms of equal expressions differ.
    return slots == analyzer.slots() || volatileAggregates < calls.volatileAggregates || term.inputs().isVolatile()
        ? term
        : known.computeIfAbsent(expression, _ -> term);
  }

  /** A literal is counted by its text, but eight characters with an exponent can stand for 131,072 digits. */
  private Object expanded(Object literal) {
    return literal instanceof BigDecimal number && number.scale() < 0
        ? analyzer.scope.decoded(NumberRanges.numeric(number))
        : literal;
  }

  private static Term keyword(String name, Term meaning) {
    return new Applied(Applied.Form.KEYWORD, name, meaning.type(), null, List.of(meaning));
  }

  private Term field(Term row, String name) {
    Term field = names.find(Composites.labelledFields(row), name);
    if (field == null)
      throw SqlState.UNDEFINED_COLUMN.error("could not identify column \"" + name + "\" in record data type");
    return field;
  }

  private Term operator(String symbol, List<SqlExpr> operands) {
    SqlExpr left = operands.getFirst();
    SqlExpr right = operands.getLast();
    if (operands.size() == 1) return Overloads.call(analyzer, symbol, terms(operands), List.of());
    if (left.is("row") && (right.is("row") || right instanceof SqlExpr.Subquery))
      return comparisons.rows(symbol, fields(left), row(right));
    return comparisons.operator(symbol, term(left), term(right));
  }

  /** Those of a row in parentheses, or else the value itself. */
  private List<Term> fields(SqlExpr value) {
    if (!(value instanceof SqlExpr.Special row && row.is("row"))) return List.of(term(value));
    return row.operands().stream().flatMap(field -> expanded(field, "").stream()).map(Labelled::term).toList();
  }

  /** The fields of a row, or the columns of a subquery. */
  List<Term> row(SqlExpr value) {
    if (!(value instanceof SqlExpr.Subquery)) return fields(value);
    RowSource query = query(value);
    if (query.inputs().isVolatile() && !query.inputs().variables().isEmpty())
      throw SqlError.unsupported("a row from a volatile, correlated subquery");
    Term row = Composites.unnamedRow(query.columns());
    return Composites
        .fields(new Term.Subquery(row.type(), Term.Subquery.Kind.SCALAR, Composites.only(analyzer, query, row)));
  }

  private RowSource query(SqlExpr subquery) {
    return new QueryAnalyzer(names).typed(((SqlExpr.Subquery) subquery).query());
  }

  private Term subquery(SqlExpr subquery, Term.Subquery.Kind kind) {
    RowSource query = query(subquery);
    if (kind == Term.Subquery.Kind.EXISTS) {
      boolean isPlain = query instanceof SelectBlock block && !block.arrangement().isLimited();
      return new Term.Subquery(Predicates.BOOL, kind,
          isPlain ? ((SelectBlock) query).input().select(List.of(), List.of()) : query);
    }
    if (query.columns().size() != 1) throw SqlState.SYNTAX_ERROR.error("subquery must return only one column");
    ColumnType type = query.columns().getFirst().type();
    return new Term.Subquery(kind == Term.Subquery.Kind.ARRAY ? type.asArray() : type, kind, query);
  }

  private Term cast(SqlExpr operand, ColumnType type) {
    if (!(type.array() && operand instanceof SqlExpr.Special array && array.is("array")))
      return coercions.explicit(term(operand), type);
    return Predicates.array(type.item(),
        terms(array.operands()).stream().map(item -> coercions.explicit(item, type.item())).toList());
  }

  private Term branches(List<SqlExpr> written, Function<SqlExpr, Term> condition) {
    List<Term> branches = new ArrayList<>();
    for (int i = 0; i < written.size(); i++)
      branches.add(i % 2 == 0 && i < written.size() - 1 ? condition.apply(written.get(i)) : term(written.get(i)));
    // ELSE has the first say on the type.
    int[] results = IntStream
        .concat(IntStream.of(branches.size() - 1), IntStream.range(0, branches.size()).filter(i -> i % 2 == 1))
        .toArray();
    ColumnType type = coercions.common(Arrays.stream(results).mapToObj(branches::get).toList(), "CASE");
    for (int at : results) branches.set(at, coercions.implicit(branches.get(at), type));
    return Applied.of(Applied.Form.CASE, type, branches);
  }

  private Term special(String name, List<SqlExpr> operands) {
    if (name.equals("row"))
      return Composites.unnamedRow(fields(new SqlExpr.Special(name, operands)).stream().map(coercions::known).toList());
    if (operands.isEmpty() && name.equals("array"))
      throw SqlState.INDETERMINATE_DATATYPE.error("cannot determine type of empty array");
    if (operands.isEmpty() || (name.equals("nullif") && operands.size() != 2)) throw SqlLexer.syntaxErrorAt(name);
    SqlExpr first = operands.getFirst();
    SqlExpr last = operands.getLast();
    return switch (name) {
      case "and" -> Predicates.and(operands.stream().map(each -> condition(each, "AND")).toList());
      case "or" -> Predicates.or(operands.stream().map(each -> condition(each, "OR")).toList());
      case "not" -> Predicates.not(condition(first, "NOT"));
      case "is null", "is not null" -> Predicates.isNull(term(first), name.contains("not"));
      case "is distinct from" -> first.is("row") && last.is("row")
          ? comparisons.distinct(fields(first), fields(last))
          : comparisons.distinct(List.of(term(first)), List.of(term(last)));
      case "in", "not in" ->
        comparisons.in(!name.equals("in"), fields(first), operands.stream().skip(1).map(this::fields).toList());
      case "exists" -> subquery(first, Term.Subquery.Kind.EXISTS);
      case "array of" -> subquery(first, Term.Subquery.Kind.ARRAY);
      case "subscript", "slice" -> Composites.subscript(analyzer, terms(operands));
      case "nullif" -> nullIf(term(first), term(last));
      case "grouping" -> calls.stages(name).grouping(terms(operands));
      case "array", "coalesce", "greatest", "least" -> ofOneType(name, terms(operands));
      default -> truthTest(name, condition(first, name.toUpperCase(Locale.ROOT)));
    };
  }

  private static Term truthTest(String name, Term condition) {
    Object wanted = name.endsWith("unknown") ? null : name.endsWith("true");
    boolean not = name.contains("not");
    return Applied.special(name, Predicates.BOOL, false, List.of(condition),
        one -> Objects.equals(one.get(0), wanted) != not);
  }

  /** The result has the type of the operator's left operand, which is not widened where PostgreSQL has an operator for both types. */
  private Term nullIf(Term left, Term right) {
    Term widened = comparisons.operands("=", left, right).getFirst();
    boolean stays = Coercions.category(left.type()) == 'D'
        || (widened.bare().equals(left.bare()) && !left.type().is(PgType.VARCHAR) && !left.type().is(PgType.CHAR));
    return analyzer.let("nullif", stays ? left : widened, value -> Applied.of(Applied.Form.CASE, value.type(),
        List.of(comparisons.operator("=", value, right), new Term.Constant(value.type(), null), value)));
  }

  private Term ofOneType(String name, List<Term> operands) {
    ColumnType type = coercions.common(operands, name.toUpperCase(Locale.ROOT));
    List<Term> typed = coercions.implicit(operands, type);
    if (name.equals("coalesce")) return Applied.of(Applied.Form.COALESCE, type, typed);
    if (name.equals("array")) return Predicates.array(type.asArray(), typed);
    Comparator<Object> order = name.equals("least")
        ? SqlValues::compare
        : (one, other) -> SqlValues.compare(other, one);
    return Applied.special(name, type, false, typed.stream().map(coercions::comparable).toList(),
        all -> Arrays.stream(all.values()).filter(Objects::nonNull).min(order).orElse(null));
  }

  List<Labelled> targets(List<QuerySyntax.Target> written) {
    List<Labelled> targets = new ArrayList<>();
    for (QuerySyntax.Target target : written) targets.addAll(expanded(target.expression(), target.alias()));
    if (targets.size() > TARGETS_MAX)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("target lists can have at most " + TARGETS_MAX + " entries");
    return targets;
  }

  private List<Labelled> expanded(SqlExpr value, String alias) {
    if (value instanceof SqlExpr.Star(List<String> table)) {
      List<Labelled> all = names.star(table);
      all.forEach(_ -> analyzer.step());
      return all;
    }
    if (value instanceof SqlExpr.Special(_, List<SqlExpr> operands) && value.is("except")) {
      List<Labelled> kept = new ArrayList<>(expanded(operands.getFirst(), null));
      for (SqlExpr column : operands.subList(1, operands.size())) {
        boolean isQualified = ((SqlExpr.Name) column).parts().size() > 1;
        if (!kept.remove(new Labelled(label(column), isQualified ? term(column) : names.find(kept, label(column)))))
          throw SqlState.UNDEFINED_COLUMN.error("column \"" + label(column) + "\" is not among those of *");
      }
      return kept;
    }
    if (value instanceof SqlExpr.Field(SqlExpr row, String name) && name == null)
      return Composites.labelledFields(term(row));
    Term term = term(value);
    return List.of(new Labelled(alias != null ? alias : label(value), term));
  }

  /** The name of a result's column. */
  String label(SqlExpr value) {
    String own = ownLabel(value);
    if (own != null) return own;
    if (value.is("subscript") || value.is("slice")) return label(((SqlExpr.Special) value).operands().getFirst());
    return value instanceof SqlExpr.Cast cast
        ? cast.type().elementName()
        : value instanceof SqlExpr.Case ? "case" : NO_NAME;
  }

  private String ownLabel(SqlExpr value) {
    return switch (value) {
      case SqlExpr.Name name -> name.parts().getLast();
      case SqlExpr.Star star -> star.table().getLast();
      case SqlExpr.Field field -> field.name();
      case SqlExpr.Keyword keyword -> keyword.name();
      case SqlExpr.Call call -> call.name().replace("interval_literal", "interval");
      case SqlExpr.Cast cast -> ownLabel(cast.operand());
      case SqlExpr.Case choice -> ownLabel(choice.branches().getLast());
      case SqlExpr.Subquery _ ->
        (known.get(value) instanceof Term.Subquery done ? done.rows() : query(value)).columns().getFirst().name();
      case SqlExpr.Special(String name, List<SqlExpr> operands) -> switch (name) {
        case "coalesce", "nullif", "greatest", "least", "row", "array", "array of", "exists", "grouping" ->
          name.replace(" of", "");
        case "subscript", "slice" -> ownLabel(operands.getFirst());
        default -> null;
      };
      default -> null;
    };
  }
}
