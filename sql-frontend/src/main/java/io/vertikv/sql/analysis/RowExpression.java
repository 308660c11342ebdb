package io.vertikv.sql.analysis;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.text.Keywords;
import io.vertikv.sql.text.OperatorParser;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.NamedOid;
import io.vertikv.sql.type.PgType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * An expression on one row of a table: a default, a check, or what a column is computed from.
 *
 * @param row the variables of the table's columns, whose slots are their positions
 */
public record RowExpression(Term term, List<Term.Variable> row, int slots) {
  public static RowExpression of(StatementScope scope, Relation table, String text, ColumnType assignedTo) {
    return of(scope, table, new TokenReader(SqlLexer.tokens(text)).whole(OperatorParser::expression), assignedTo, true);
  }

  public static RowExpression of(StatementScope scope, Relation table, SqlExpr expression, ColumnType assignedTo) {
    return of(scope, table, expression, assignedTo, false);
  }

  private static RowExpression of(StatementScope scope, Relation table, SqlExpr expression, ColumnType assignedTo,
      boolean stored) {
    StatementAnalyzer analyzer = new StatementAnalyzer(scope);
    analyzer.coercions.freezesMoments = !stored;
    return analyzer.coercions.leniency.during(stored, () -> analyze(analyzer, table, expression, assignedTo));
  }

  private static RowExpression analyze(StatementAnalyzer analyzer, Relation table, SqlExpr expression,
      ColumnType assignedTo) {
    List<Term.Variable> row = analyzer.variables(table);
    NameScope.Range range = new NameScope.Range(table.name(), NameScope.labelled(row), null, table);
    Term term = new TermAnalyzer(new NameScope(analyzer, null).inner(List.of(range), range.columns())).term(expression);
    if (term.inputs().hasSubquery()) throw SqlError.unsupported("a subquery in a default or a constraint");
    return new RowExpression(analyzer.coercions.assigned(term, assignedTo, "of " + table.name()), row,
        analyzer.slots());
  }

  /** The positions of those that it uses, in the order of their first use. */
  public Set<Integer> columns() {
    Set<Integer> found = new LinkedHashSet<>();
    term.replaced(part -> {
      if (part instanceof Term.Variable column && column.slot() < row.size()) found.add(column.slot());
      return null;
    });
    return found;
  }

  public SqlFunction.Volatility volatility() { return term.inputs().volatility(); }

  /** The OIDs of those that it names. */
  public Set<Long> relations() {
    Set<Long> found = new TreeSet<>();
    term.replaced(part -> {
      if (part instanceof Term.Constant(ColumnType type, NamedOid relation) && type.is(PgType.REGCLASS))
        found.add(relation.oid());
      return null;
    });
    return found;
  }

  /** The enum types and their arrays that its text names. */
  public Set<ColumnType> types() {
    Set<ColumnType> found = new LinkedHashSet<>();
    term.replaced(part -> {
      boolean names = part instanceof Term.Constant || (part instanceof Applied applied
          && (applied.form() == Applied.Form.CAST || (applied.is("array") && applied.arguments().isEmpty())));
      if (names && part.type().user() != null) found.add(part.type());
      return null;
    });
    return found;
  }

  /** As the catalog stores it. */
  public String text(List<String> columnNames, LongFunction<String> relationName, boolean pretty) {
    return text(null, columnNames,
        term.replaced(part -> part instanceof Term.Constant(ColumnType type, NamedOid(long oid, String name))
            && type.is(PgType.REGCLASS)
                ? new Term.Constant(type,
                    new NamedOid(oid, oid < SqlCatalog.FIRST_OID ? name : relationName.apply(oid)))
                : null),
        pretty);
  }

  /** As pg_get_expr shows it. @param scope the one that it was analyzed in */
  public String shown(StatementScope scope, boolean pretty) {
    return text(scope, row.stream().map(Term.Variable::name).toList(), term, pretty);
  }

  private static String text(StatementScope reader, List<String> columnNames, Term whole, boolean pretty) {
    Function<Term, TermText.Piece> columns = part -> part instanceof Term.Variable column
        ? new TermText.Piece(Keywords.quotedIfNeeded(columnNames.get(column.slot())))
        : null;
    return TermText.finished(new TermText(reader, columns, pretty).text(TermText.uncast(whole)));
  }
}
