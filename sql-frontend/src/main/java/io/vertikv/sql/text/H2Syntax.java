package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The clauses and names of H2 that earlier releases accepted, and that their catalogs contain. None is valid in PostgreSQL. */
public final class H2Syntax {
  private static final Set<String> TESTS = Set.of("=", "<>", "<", "<=", ">", ">=", "is", "in", "like", "ilike");
  private static final Set<String> CHANGED_ROWS = Set.of("final", "new", "old");
  private static final Set<String> OPERAND_STARTS = Set.of("not", "case", "cast", "true", "false");
  private static final Set<String> OF_OTHER_ROWS = Set.of("lag", "lead", "first_value", "last_value", "nth_value");

  private H2Syntax() {}

  /** Null, with nothing read, unless one of H2's names comes next. */
  static PgType type(TokenReader in) {
    if (in.skip("binary", "varying") || in.skip("varbinary")) return withoutSize(PgType.BYTEA, in);
    if (Tokens.has(in.peek(1).inner(), 0, "max") && (in.skip("varchar") || in.skip("nvarchar")))
      return withoutSize(PgType.VARCHAR, in);
    if (in.skip("decfloat")) return withoutSize(PgType.NUMERIC, in);
    if (in.skip("character", "large", "object") || in.skip("clob")) return PgType.TEXT;
    PgType type = switch (in.peek().text()) {
      case "varchar2", "nvarchar", "nvarchar2", "varchar_casesensitive", "longvarchar", "longnvarchar" ->
        PgType.VARCHAR;
      case "tinytext", "mediumtext", "longtext", "ntext" -> PgType.TEXT;
      case "longvarbinary", "raw" -> PgType.BYTEA;
      case "long" -> PgType.INT8;
      case "signed" -> PgType.INT4;
      case "datetime2" -> PgType.TIMESTAMP;
      default -> null;
    };
    if (type != null) in.name();
    return type;
  }

  private static PgType withoutSize(PgType type, TokenReader in) {
    if (in.peek().isGroup()) in.next();
    return type;
  }

  static boolean hasSuffix(TokenReader in) { return in.has("at", "local") || in.has("format", "json"); }

  static SqlExpr suffixed(SqlExpr operand, TokenReader in) {
    in.next();
    return new SqlExpr.Cast(operand, in.next().is("json") ? PgType.JSON.single() : PgType.TIMESTAMPTZ.single());
  }

  /** The word may also be an alias. */
  static boolean hasQualify(TokenReader in) {
    if (!in.has("qualify")) return false;
    SqlToken next = in.peek(1);
    if (next.isGroup()) return next.inner().stream().anyMatch(token -> !token.isName() && !token.is(","));
    return Keywords.isPlainName(next) || next.isOneOf(OPERAND_STARTS) || next.kind() == SqlToken.Kind.NUMBER;
  }

  /** After WHEN in a CASE with an operand: values, and tests without their left side. Each gives a condition. */
  static SqlExpr when(SqlExpr operand, TokenReader in) {
    List<SqlExpr> tests = in
        .list(_ -> in.peek().isOneOf(TESTS) || in.has("not", "in") || (in.has("between") && !in.peek(1).is("then"))
            ? OperatorParser.after(operand, in)
            : SqlExpr.operator("=", operand, OperatorParser.expression(in)));
    return tests.size() == 1 ? tests.getFirst() : new SqlExpr.Special("or", tests);
  }

  /** PostgreSQL's CASE with an operand, if all conditions are equalities with it. */
  static SqlExpr choice(SqlExpr operand, List<SqlExpr> branches) {
    List<SqlExpr> values = new ArrayList<>(branches);
    for (int i = 0; i < values.size() - 1; i += 2) {
      if (!(values.get(i) instanceof SqlExpr.Operator(String symbol, List<SqlExpr> sides) && symbol.equals("=")
          && sides.getFirst().equals(operand)))
        return new SqlExpr.Case(null, branches);
      values.set(i, sides.getLast());
    }
    return new SqlExpr.Case(operand, values);
  }

  /** A row of VALUES, which needs no parentheses. */
  static List<SqlExpr> row(TokenReader in) {
    return in.skip("row") || in.peek().isGroup()
        ? in.inside(OperatorParser::expressions)
        : List.of(OperatorParser.expression(in));
  }

  /** After FROM, where the word may also name a table. */
  static boolean hasValues(TokenReader in) {
    SqlToken next = in.peek(1);
    return in.has("values") && (next.isGroup() || next.isString() || next.kind() == SqlToken.Kind.NUMBER);
  }

  /** {@code TABLE(id int = (1, 2), name text = $1)} is unnest of one array for each column. */
  static QuerySyntax.From table(SqlToken columns, QuerySyntax.Alias alias) {
    List<String> names = new ArrayList<>();
    List<SqlExpr> arrays = new ArrayList<>();
    for (List<SqlToken> column : Tokens.split(columns.inner(), ",")) {
      TokenReader in = new TokenReader(column);
      names.add(in.name());
      ColumnType type = TypeNames.read(in).asArray();
      in.expect("=");
      SqlExpr values = in.has("row") || in.peek().isGroup() || in.peek().kind() == SqlToken.Kind.NUMBER
          ? new SqlExpr.Special("array", in.whole(H2Syntax::row))
          : in.whole(OperatorParser::expression);
      arrays.add(new SqlExpr.Cast(values, type));
    }
    return new QuerySyntax.Function(SqlExpr.call("unnest", arrays), false, alias != null && !alias.columns().isEmpty()
        ? alias
        : new QuerySyntax.Alias(alias == null ? "table" : alias.name(), names));
  }

  /** The columns that a star leaves out, if any follow. The star is the first operand. */
  static SqlExpr except(SqlExpr target, TokenReader in) {
    if (!(target instanceof SqlExpr.Star) || !in.peek(1).isGroup() || QueryParser.isQuery(in.peek(1))
        || !in.skip("except"))
      return target;
    List<SqlExpr> operands = in.inside(inner -> inner.list(_ -> new SqlExpr.Name(inner.nameParts())));
    operands.addFirst(target);
    return new SqlExpr.Special("except", operands);
  }

  /** See {@link SqlExpr.Call#counting}. */
  static String counting(String function, TokenReader in) {
    if (!OF_OTHER_ROWS.contains(function)) return "";
    boolean fromLast = function.equals("nth_value") && !in.skip("from", "first") && in.skip("from", "last");
    boolean ignoresNulls = !in.skip("respect", "nulls") && in.skip("ignore", "nulls");
    return (fromLast ? " FROM LAST" : "") + (ignoresNulls ? " IGNORE NULLS" : "");
  }

  /** Of UPDATE and DELETE; null if there is none. */
  static SqlExpr limit(TokenReader in) {
    if (in.skip("limit")) return OperatorParser.expression(in);
    if (!in.skip("fetch", "first") && !in.skip("fetch", "next")) return null;
    SqlExpr count = QueryParser.rowCount(in);
    in.expect("only");
    return count;
  }

  /** INSERT with SET. */
  static QuerySyntax.NewRows assigned(List<QuerySyntax.Assignment> assignments) {
    return new QuerySyntax.NewRows(assignments.stream().flatMap(each -> each.columns().stream()).toList(), null,
        new QuerySyntax.Values(List.of(assignments.stream().map(QuerySyntax.Assignment::value).toList())));
  }

  /** MERGE without USING is an INSERT whose conflict has no assignments: analysis assigns all that is inserted. */
  static QuerySyntax mergeByKey(QuerySyntax.Table table, TokenReader in) {
    List<String> columns = in.peek().isGroup() && !QueryParser.isQuery(in.peek()) ? in.names() : List.of();
    QuerySyntax.Conflict conflict = new QuerySyntax.Conflict(in.skip("key") ? in.names() : List.of(), null, List.of(),
        null);
    return new QuerySyntax.Insert(table, new QuerySyntax.NewRows(columns, null, QueryParser.query(in)), conflict,
        ChangeParser.returning(in));
  }

  /** A SELECT from FINAL TABLE becomes a WITH that changes rows. */
  static List<SqlToken> withChangedRows(List<SqlToken> query) {
    int at = Tokens.find(query, 0, "from") + 1;
    if (!Tokens.at(query, at).isOneOf(CHANGED_ROWS) || !Tokens.has(query, at + 1, "table")
        || !Tokens.at(query, at + 2).isGroup())
      return query;
    List<SqlToken> change = query.get(at + 2).inner();
    if (query.get(at).is("old") != Tokens.has(change, 0, "delete"))
      throw SqlError.unsupported("OLD TABLE of anything but a DELETE");
    return Tokens.template("with \"table\" as ($1 returning *) $2 \"table\" $3", change, query.subList(0, at),
        query.subList(at + 3, query.size()));
  }

  /** Rewrites what H2 has printed where PostgreSQL would read it with another meaning. H2 can read the result too. */
  public static List<SqlToken> unambiguous(List<SqlToken> printed) {
    List<SqlToken> out = new ArrayList<>();
    for (TokenReader in = new TokenReader(printed); !in.atEnd();) {
      SqlToken token = in.next();
      List<SqlToken> inner = in.peek().inner();
      if (token.is("interval") && in.peek().text().startsWith("-") && in.peek(2).is("to")) {
        // The sign is that of all fields.
        SqlToken size = SqlToken.of(SqlToken.Kind.STRING, in.next().text().substring(1));
        out.addAll(Tokens.template("(- interval $1)", List.of(size, in.next(), in.next(), in.next())));
      } else if (token.is("extract") && inner.size() > 2 && !inner.getFirst().is("epoch")
          && !(in.peek(1).is("as") && in.peek(2).is("integer"))) {
        // Fields are integers, and weeks are those of the locale.
        in.next();
        out.addAll(Tokens.template(
            inner.getFirst().text().matches("week|second") ? "$1($2)" : "cast(extract($1 from $2) as integer)",
            inner.subList(0, 1), unambiguous(inner.subList(2, inner.size()))));
      } else out.add(new SqlToken(token.kind(), token.text(), unambiguous(token.inner())));
    }
    return out;
  }
}
