package io.vertikv.sql.text;

import static io.vertikv.sql.text.OperatorParser.expression;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.RowLock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Reads queries. */
public final class QueryParser {
  private static final Set<String> STARTS = Set.of("select", "with", "values", "table");

  private QueryParser() {}

  /** Whether the token is parentheses around a query. */
  static boolean isQuery(SqlToken token) {
    SqlToken first = Tokens.at(token.inner(), 0);
    if (!first.isGroup()) return first.isOneOf(STARTS);
    return (token.inner().size() == 1 || token.inner().get(1).isOneOf(Keywords.CLAUSES)) && isQuery(first);
  }

  public static QuerySyntax query(TokenReader in) { return with(in, QueryParser::ordered); }

  /** A query or a change of rows. */
  static QuerySyntax statement(TokenReader in) {
    return with(in, _ -> in.peek().isOneOf(ChangeParser.VERBS) ? ChangeParser.read(in) : ordered(in));
  }

  private static QuerySyntax with(TokenReader in, Function<TokenReader, QuerySyntax> body) {
    return in.skip("with")
        ? new QuerySyntax.With(in.skip("recursive"), in.list(QueryParser::common), body.apply(in))
        : body.apply(in);
  }

  private static QuerySyntax.Common common(TokenReader in) {
    QuerySyntax.Alias alias = new QuerySyntax.Alias(in.name(), in.peek().isGroup() ? in.names() : List.of());
    in.expect("as");
    boolean materialized = !in.skip("not", "materialized") && in.skip("materialized");
    QuerySyntax query = in.inside(QueryParser::statement);
    if (in.has("search") || in.has("cycle")) throw SqlError.unsupported("SEARCH or CYCLE");
    return new QuerySyntax.Common(alias, materialized, query);
  }

  private static QuerySyntax ordered(TokenReader in) {
    QuerySyntax query = intersection(in);
    while (in.has("union") || in.has("except"))
      query = new QuerySyntax.Combined(in.name(), all(in), query, intersection(in));
    List<QuerySyntax.Order> order = order(in);
    List<QuerySyntax.Locking> locks = new ArrayList<>();
    SqlExpr limit = null;
    SqlExpr offset = null;
    boolean withTies = false;
    while (true) {
      if (in.skip("for", "read", "only")) continue;
      if (in.skip("for")) locks.add(locking(in));
      else if (limit == null && in.skip("limit")) limit = in.skip("all") ? SqlExpr.Literal.NULL : expression(in);
      else if (limit != null && offset == null && in.skip(",")) {
        // H2's LIMIT offset, count.
        offset = limit;
        limit = expression(in);
      } else if (offset == null && in.skip("offset")) offset = rowCount(in);
      else if (limit == null && (in.skip("fetch", "first") || in.skip("fetch", "next"))) {
        limit = rowCount(in);
        withTies = !order.isEmpty() && in.skip("with", "ties");
        if (!withTies) in.expect("only");
      } else break;
    }
    boolean isPlain = order.isEmpty() && locks.isEmpty() && limit == null && offset == null;
    return isPlain ? query : new QuerySyntax.Ordered(query, order, limit, withTies, offset, locks);
  }

  static SqlExpr rowCount(TokenReader in) {
    SqlExpr count = in.has("row") || in.has("rows") ? SqlExpr.integer(1) : expression(in);
    if (!in.skip("row")) in.skip("rows");
    return count;
  }

  private static QuerySyntax.Locking locking(TokenReader in) {
    for (RowLock.Strength strength : RowLock.Strength.values()) {
      if (!in.skip(strength.name().toLowerCase(Locale.ROOT).split("_"))) continue;
      List<String> tables = in.skip("of") ? in.list(_ -> in.nameParts().getFirst()) : List.of();
      RowLock.Waiting waiting = in.skip("nowait")
          ? RowLock.Waiting.NOWAIT
          : in.skip("skip", "locked") ? RowLock.Waiting.SKIP_LOCKED : RowLock.Waiting.WAIT;
      return new QuerySyntax.Locking(new RowLock(strength, waiting), tables);
    }
    throw in.unexpected();
  }

  private static boolean all(TokenReader in) { return !in.skip("distinct") && in.skip("all"); }

  private static QuerySyntax intersection(TokenReader in) {
    QuerySyntax query = simple(in);
    while (in.has("intersect")) query = new QuerySyntax.Combined(in.name(), all(in), query, simple(in));
    return query;
  }

  private static QuerySyntax simple(TokenReader in) {
    if (in.peek().isGroup()) return in.inside(QueryParser::query);
    if (in.skip("values")) return new QuerySyntax.Values(in.list(H2Syntax::row));
    if (in.has("table") && in.peek(1).isGroup()) return allOf(FromParser.read(in));
    if (in.has("table") && in.peek(2).isGroup()) H2Arguments.requireAllowed(in.peek(1).text());
    if (in.skip("table")) return allOf(new QuerySyntax.Table(in.qualifiedName(), null));
    in.expect("select");
    List<SqlExpr> distinct = null;
    if (!in.skip("all") && in.skip("distinct"))
      distinct = in.skip("on") ? in.inside(OperatorParser::expressions) : List.of();
    List<QuerySyntax.Target> targets = in.atEnd() || in.peek().isOneOf(Keywords.CLAUSES)
        ? List.of()
        : in.list(QueryParser::target);
    return new QuerySyntax.Select(distinct, targets, in.skip("from") ? in.list(FromParser::read) : List.of(), where(in),
        in.skip("group", "by") ? GroupingParser.read(in) : List.of(), in.skip("having") ? expression(in) : null,
        windows(in),
        in.skip("qualify") ? expression(in) : null);
  }

  /** {@code SELECT * FROM}. */
  public static QuerySyntax.Select allOf(QuerySyntax.From from) {
    return new QuerySyntax.Select(null, List.of(new QuerySyntax.Target(new SqlExpr.Star(List.of()), null)),
        List.of(from), null, List.of(), null, Map.of(), null);
  }

  static QuerySyntax.Target target(TokenReader in) {
    if (in.skip("*")) return new QuerySyntax.Target(H2Syntax.except(new SqlExpr.Star(List.of()), in), null);
    SqlExpr value = H2Syntax.except(expression(in), in);
    return new QuerySyntax.Target(value,
        in.skip("as") || (in.peek().isName() && !in.peek().isOneOf(Keywords.CLAUSES)) ? in.name() : null);
  }

  static SqlExpr where(TokenReader in) {
    if (in.has("where", "current", "of")) throw SqlError.unsupported("WHERE CURRENT OF");
    return in.skip("where") ? expression(in) : null;
  }

  static List<QuerySyntax.Order> order(TokenReader in) {
    return !in.skip("order", "by") ? List.of() : in.list(_ -> {
      SqlExpr key = expression(in);
      boolean descending = !in.skip("asc") && !in.skip("using", "<") && (in.skip("desc") || in.skip("using", ">"));
      return new QuerySyntax.Order(key, descending,
          in.skip("nulls", "first") || (!in.skip("nulls", "last") && descending));
    });
  }

  private static Map<String, QuerySyntax.Window> windows(TokenReader in) {
    Map<String, QuerySyntax.Window> windows = new LinkedHashMap<>();
    for (boolean more = in.skip("window"); more; more = in.skip(",")) {
      String name = in.name();
      in.expect("as");
      if (windows.put(name, in.inside(CallParser::window)) != null)
        throw SqlState.WINDOWING_ERROR.error("window \"" + name + "\" is already defined");
    }
    return windows;
  }
}
