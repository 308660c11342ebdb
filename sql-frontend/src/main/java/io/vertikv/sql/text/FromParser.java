package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads the tables and joins after FROM. */
final class FromParser {
  private static final Set<String> KINDS = Set.of("inner", "left", "right", "full");

  /** A join without its left side, which is known only when the conditions after it have been read. */
  private record Step(String kind, QuerySyntax.From right, SqlExpr on, List<String> using) {
    static Step cross(QuerySyntax.From right) { return new Step("inner", right, null, null); }
  }

  private FromParser() {}

  static QuerySyntax.From read(TokenReader in) {
    QuerySyntax.From first = primary(in);
    List<Step> steps = new ArrayList<>();
    readJoins(steps, in);
    return takeSteps(first, steps);
  }

  /** Joins the steps from left to right, and removes them from their list. */
  private static QuerySyntax.From takeSteps(QuerySyntax.From first, List<Step> steps) {
    QuerySyntax.From left = first;
    for (Step step : steps) left = new QuerySyntax.Join(step.kind, left, step.right, step.on, step.using);
    steps.clear();
    return left;
  }

  private static void readJoins(List<Step> steps, TokenReader in) {
    while (true) {
      if (in.skip("cross", "join")) steps.add(Step.cross(primary(in)));
      else if (in.has("natural") || in.has("join") || in.peek().isOneOf(KINDS)) readJoin(steps, in);
      else return;
    }
  }

  private static void readJoin(List<Step> steps, TokenReader in) {
    boolean natural = in.skip("natural");
    String kind = in.peek().isOneOf(KINDS) ? in.name() : "inner";
    in.skip("outer");
    in.expect("join");
    QuerySyntax.From first = primary(in);
    if (natural) {
      steps.add(new Step(kind, first, null, List.of()));
      return;
    }
    int at = steps.size();
    steps.add(Step.cross(first));
    readJoins(steps, in);
    // H2's JOIN without ON takes only the first of the tables after it, so that later conditions see the left side.
    if (kind.equals("inner") && !in.has("on") && !in.has("using")) return;
    QuerySyntax.From right = takeSteps(first, steps.subList(at + 1, steps.size()));
    steps.set(at, withCondition(kind, right, in));
  }

  private static Step withCondition(String kind, QuerySyntax.From right, TokenReader in) {
    if (in.skip("on")) return new Step(kind, right, OperatorParser.expression(in), null);
    if (!in.skip("using")) return new Step(kind, right, new SqlExpr.Literal(PgType.BOOL, true), null);
    if (in.peek(1).is("as")) throw SqlError.unsupported("an alias for USING");
    return new Step(kind, right, null, in.names());
  }

  private static QuerySyntax.From primary(TokenReader in) {
    boolean lateral = in.skip("lateral");
    if (QueryParser.isQuery(in.peek()))
      return new QuerySyntax.Derived(in.inside(QueryParser::query), lateral, alias(in));
    if (in.peek().isGroup()) {
      QuerySyntax.From join = in.inside(FromParser::read);
      QuerySyntax.Alias alias = alias(in);
      return alias == null ? join : new QuerySyntax.Renamed(join, alias);
    }
    if (H2Syntax.hasValues(in) && in.skip("values"))
      return new QuerySyntax.Derived(new QuerySyntax.Values(in.list(H2Syntax::row)), false, alias(in));
    if (in.peek(1).isGroup() && in.skip("table")) return H2Syntax.table(in.next(), alias(in));
    if (in.has("rows", "from")) throw SqlError.unsupported("ROWS FROM");
    in.skip("only");
    if (in.peek(in.peek(1).is(".") ? 3 : 1).isGroup() || in.peek().isOneOf(Keywords.RESERVED)
        || in.has("current_schema"))
      return new QuerySyntax.Function(OperandParser.operand(in), in.skip("with", "ordinality"), alias(in));
    QuerySyntax.Table table = new QuerySyntax.Table(in.qualifiedName(), alias(in));
    if (in.has("tablesample")) throw SqlError.unsupported("TABLESAMPLE");
    return table;
  }

  private static QuerySyntax.Alias alias(TokenReader in) {
    if (H2Syntax.hasQualify(in) || (!in.skip("as") && !Keywords.isPlainName(in.peek()))) return null;
    if (in.peek().isGroup() || Tokens.at(in.peek(1).inner(), 1).isName())
      throw SqlError.unsupported("a column definition list");
    return new QuerySyntax.Alias(in.name(), in.peek().isGroup() ? in.names() : List.of());
  }
}
