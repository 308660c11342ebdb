package io.vertikv.sql.analysis;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.Predicates;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.text.QuerySyntax;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgInterval;
import io.vertikv.sql.type.PgType;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What earlier releases accepted and PostgreSQL refuses. It is asked only where analysis would otherwise fail. A client's statement
 * gets little of it, because most such statements are mistakes. A stored text gets all, because H2 may have written it.
 */
final class H2Leniency {
  private static final Set<String> TAKE_ANY_AS_TEXT = Set.of("lpad", "rpad", "string_agg");
  private static final Set<PgType> MATCHED_AS_TEXT = Set.of(PgType.UUID, PgType.INT2, PgType.INT4, PgType.INT8,
      PgType.DATE, PgType.TIMESTAMP);
  /** H2 kept the offset of a time, so its days had one length. */
  private static final Term DAY = new Term.Constant(PgType.UNKNOWN.single(), "24 hours");

  private boolean stored;
  /** The types that the client has given its parameters; null where it has not. */
  private final ColumnType[] declared;

  H2Leniency(ColumnType[] declared) { this.declared = declared; }

  <T> T during(boolean ofStored, Supplier<T> analysis) {
    boolean before = stored;
    stored = ofStored;
    try {
      return analysis.get();
    } finally {
      stored = before;
    }
  }

  /** Whether the text that is being analysed comes from the catalog. */
  boolean isStored() { return stored; }

  /** It is a text, for lack of the type timetz. */
  static boolean isCurrentTime(Term term) {
    return term instanceof Applied applied && applied.form() == Applied.Form.KEYWORD
        && applied.name().equals("current_time");
  }

  /** The difference of two dates, which was an interval. */
  static boolean isDays(Term term) {
    return term instanceof Applied applied && applied.name().equals("-") && term.type().is(PgType.INT4)
        && applied.argument(0).type().is(PgType.DATE);
  }

  static Term asInterval(Term days) {
    ColumnType type = PgType.INTERVAL.single();
    return new Applied(Applied.Form.CAST, "explicit", type,
        Applied.function(type, true, SqlFunction.Volatility.IMMUTABLE, one -> PgInterval.of(0, one.integer(0), 0)),
        List.of(days));
  }

  /** Changes only arguments that no function of this name takes in PostgreSQL. */
  static List<Term> converted(StatementAnalyzer analyzer, String function, List<Term> arguments) {
    if (arguments.isEmpty() || arguments.size() > 2) return arguments;
    Term first = arguments.getFirst();
    Term last = arguments.getLast();
    if (arguments.size() == 1)
      return function.equals("sum") && first.type().is(PgType.BOOL)
          ? List.of(analyzer.coercions.explicit(first, PgType.INT4.single()))
          : arguments;
    if (function.contains("~~") && MATCHED_AS_TEXT.stream().anyMatch(first.type()::is))
      return List.of(analyzer.coercions.explicit(first, PgType.TEXT.single()), last);
    if (function.equals("+") && areTimeAndDays(last, first)) return converted(analyzer, function, arguments.reversed());
    if (!(function.equals("+") || function.equals("-")) || !areTimeAndDays(first, last)) return arguments;
    Term day = analyzer.coercions.explicit(DAY, PgType.INTERVAL.single());
    return List.of(first, Overloads.call(analyzer, "*", List.of(last, day), List.of()));
  }

  private static boolean areTimeAndDays(Term time, Term days) {
    return (time.type().is(PgType.TIMESTAMP) || time.type().is(PgType.TIMESTAMPTZ))
        && Coercions.category(days.type()) == 'N' && !days.type().is(PgType.INT8) && !isDays(days);
  }

  /** Whether it gets the casts that PostgreSQL applies only if they are written. */
  boolean converts(Term term) {
    return stored || isLooseText(term);
  }

  /** A string that is read as the type of its place, such as a parameter from JDBC's setString. */
  boolean isLooseText(Term term) {
    return Coercions.category(term.type()) == 'S' && (stored || isDeclared(term) || isCurrentTime(term));
  }

  private boolean isDeclared(Term term) { return term instanceof Term.Parameter(_, int at) && declared[at] != null; }

  List<ColumnType> looseTypes(List<? extends Term> terms) {
    return terms.stream()
        .map(term -> isCurrentTime(term)
            ? PgType.TIME.single()
            : isDays(term) ? PgType.INTERVAL.single() : isLooseText(term) ? PgType.UNKNOWN.single() : term.type())
        .toList();
  }

  /** The types with which to look for a function once more. */
  List<List<ColumnType>> otherTypes(String function, List<Term> arguments) {
    List<ColumnType> loose = looseTypes(arguments);
    // No release with this leniency had enum types.
    if (loose.isEmpty() || loose.getFirst().user() != null || (!stored && !TAKE_ANY_AS_TEXT.contains(function)))
      return List.of(loose);
    List<ColumnType> narrow = loose.stream()
        .map(type -> (Coercions.category(type) == 'N' && !Overloads.isOperator(function)) || type.is(PgType.BOOL)
            ? PgType.INT4.single()
            : type)
        .toList();
    return List.of(loose, narrow, QueryStages.both(List.of(PgType.TEXT.single()), narrow.subList(1, narrow.size())));
  }

  /** H2's literal UNKNOWN, and its names for the columns of VALUES and functions. Null for any other name. */
  static Term column(List<String> parts, List<NameScope.Labelled> among) {
    String name = parts.getLast();
    if (parts.equals(List.of("unknown"))) return new Term.Constant(Predicates.BOOL, null);
    if (name.equals("X") && among.size() == 1) return among.getFirst().term();
    int position = name.matches("C[1-9]\\d{0,3}") ? Integer.parseInt(name.substring(1)) : Integer.MAX_VALUE;
    return position <= among.size() ? among.get(position - 1).term() : null;
  }

  /** Completes MERGE by key. @param inserted the positions of the columns */
  static QuerySyntax.Conflict replacing(QuerySyntax.Conflict conflict, TableDefinition table, List<Integer> inserted) {
    if (conflict.assignments() == null || !conflict.assignments().isEmpty()) return conflict;
    if (conflict.columns().isEmpty() && table.primaryKey() == null)
      throw SqlState.INVALID_COLUMN_REFERENCE.error("MERGE needs USING, KEY or a primary key");
    return new QuerySyntax.Conflict(conflict.columns(), conflict.columns().isEmpty() ? table.primaryKey().name() : null,
        inserted.stream().map(position -> table.columns().get(position).name())
            .map(name -> new QuerySyntax.Assignment(List.of(name), false, new SqlExpr.Name(List.of("excluded", name))))
            .toList(),
        null);
  }

  Term literal(PgType type, Object value) {
    return new Term.Constant((stored && value instanceof byte[] ? PgType.BYTEA : type).single(), value);
  }

  /** The types by which a comparison is chosen. */
  List<ColumnType> compared(Term left, Term right) {
    boolean mixed = (Coercions.category(left.type()) == 'S') != (Coercions.category(right.type()) == 'S')
        && !Coercions.isUnknown(left)
        && !Coercions.isUnknown(right) && !left.type().is(PgType.CHAR) && !right.type().is(PgType.CHAR);
    boolean ofIntervals = left.type().is(PgType.INTERVAL) || right.type().is(PgType.INTERVAL);
    return mixed || ofIntervals || isCurrentTime(left) || isCurrentTime(right)
        ? looseTypes(List.of(left, right))
        : List.of(left.type(), right.type());
  }

  /** H2 took any column that had one value in each group, so grouping by it too gives the same rows. */
  boolean allowsUngrouped() {
    return stored;
  }
}
