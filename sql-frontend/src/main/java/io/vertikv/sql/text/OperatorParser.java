package io.vertikv.sql.text;

import static io.vertikv.sql.text.SqlExpr.call;
import static io.vertikv.sql.text.SqlExpr.operator;
import static io.vertikv.sql.text.SqlExpr.special;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.type.PgType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Reads operators, with PostgreSQL's precedence. {@link OperandParser} reads what stands between them. */
public final class OperatorParser {
  /** The weakest first. */
  private enum Level {
    NONE, OR, AND, NOT, IS, COMPARISON, PATTERN, OTHER, SUM, PRODUCT, POWER, ZONE, SIGN
  }

  private static final Set<String> PATTERN_WORDS = Set.of("between", "in", "like", "ilike", "similar", "overlaps");
  private static final Set<String> QUANTIFIERS = Set.of("any", "some", "all");
  private static final Set<String> TESTS = Set.of("null", "true", "false", "unknown");
  private static final Set<String> COLLATIONS = Set.of("default", "C", "POSIX");

  private final TokenReader in;

  private OperatorParser(TokenReader in) { this.in = in; }

  public static SqlExpr expression(TokenReader in) { return new OperatorParser(in).above(Level.NONE); }

  /** Without AND, OR and IS, as after DEFAULT. */
  public static SqlExpr restricted(TokenReader in) {
    return new OperatorParser(in).above(Level.IS);
  }

  /** Without comparisons, IN and LIKE. */
  static SqlExpr arithmetic(TokenReader in) {
    return new OperatorParser(in).above(Level.PATTERN);
  }

  /** All that is left, which may be none. */
  public static List<SqlExpr> expressions(TokenReader in) {
    return in.atEnd() ? List.of() : in.list(OperatorParser::expression);
  }

  /** The rest of an expression whose first operand was read. */
  static SqlExpr after(SqlExpr first, TokenReader in) {
    return new OperatorParser(in).above(Level.NONE, first);
  }

  private SqlExpr above(Level floor) { return above(floor, prefixed()); }

  private SqlExpr above(Level floor, SqlExpr first) {
    SqlExpr left = first;
    for (Level level = level(); level.compareTo(floor) > 0; level = level()) {
      left = switch (level) {
        case OR, AND -> junction(left, level);
        case IS -> test(left);
        case PATTERN -> negated(in.skip("not"), left);
        case ZONE -> zoneOrCollation(left);
        default -> binary(left, symbol(), level);
      };
      while (in.skip("::")) left = new SqlExpr.Cast(left, TypeNames.read(in));
    }
    return left;
  }

  private Level level() {
    SqlToken next = in.peek();
    if (next.kind() != SqlToken.Kind.WORD && next.kind() != SqlToken.Kind.SYMBOL) return Level.NONE;
    if (in.peek(next.is("not") ? 1 : 0).isOneOf(PATTERN_WORDS)) return Level.PATTERN;
    return switch (next.text()) {
      case "or" -> Level.OR;
      case "and" -> Level.AND;
      case "is", "isnull", "notnull" -> Level.IS;
      case "=", "<>", "!=", "<", "<=", ">", ">=" -> Level.COMPARISON;
      case "+", "-" -> Level.SUM;
      case "*", "/", "%" -> Level.PRODUCT;
      case "^" -> Level.POWER;
      case "collate" -> Level.ZONE;
      case "at" -> in.peek(1).is("time") ? Level.ZONE : Level.NONE;
      case "operator" -> in.peek(1).isGroup() ? Level.OTHER : Level.NONE;
      case "", ",", ".", ":", "::", ":=", "=>" -> Level.NONE;
      default -> next.kind() == SqlToken.Kind.SYMBOL ? Level.OTHER : Level.NONE;
    };
  }

  private String symbol() {
    String symbol = !in.skip("operator") ? in.next().text() : in.inside(inner -> {
      inner.skip("pg_catalog", ".");
      return inner.next(token -> token.kind() == SqlToken.Kind.SYMBOL).text();
    });
    return symbol.equals("!=") ? "<>" : symbol;
  }

  private SqlExpr prefixed() {
    if (in.skip("not")) return special("not", above(Level.NOT));
    Level level = level();
    if (level == Level.OTHER) return operator(symbol(), above(level));
    if (level != Level.SUM) return OperandParser.operand(in);
    String sign = symbol();
    SqlExpr operand = above(Level.SIGN);
    // The sign is part of a number, so that the least integer is one.
    if (sign.equals("-") && operand instanceof SqlExpr.Literal(_, Number number)) {
      BigDecimal negated = (number instanceof BigDecimal decimal ? decimal : BigDecimal.valueOf(number.longValue()))
          .negate();
      return OperandParser.number(negated,
          number instanceof Long
              || (negated.scale() == 0 && negated.compareTo(BigDecimal.valueOf(Long.MIN_VALUE)) == 0));
    }
    return operator(sign, operand);
  }

  private SqlExpr junction(SqlExpr first, Level level) {
    String word = in.peek().text();
    List<SqlExpr> operands = new ArrayList<>(List.of(first));
    while (in.skip(word)) operands.add(above(level));
    return new SqlExpr.Special(word, operands);
  }

  private SqlExpr test(SqlExpr left) {
    if (!in.skip("is")) return special(in.next().is("isnull") ? "is null" : "is not null", left);
    boolean not = in.skip("not");
    if (in.skip("distinct", "from")) return not(not, special("is distinct from", left, above(Level.IS)));
    if (in.skip("json")) {
      if (in.peek().isOneOf(Set.of("array", "object", "scalar", "value")))
        throw SqlError.unsupported("IS JSON with a kind");
      return not(not, call("is_json", new SqlExpr.Cast(left, PgType.TEXT.single())));
    }
    if (in.has("normalized") || in.has("document")) throw SqlError.unsupported("IS " + in.name());
    return special((not ? "is not " : "is ") + in.next(word -> word.isOneOf(TESTS)).text(), left);
  }

  private static SqlExpr not(boolean not, SqlExpr operand) { return not ? special("not", operand) : operand; }

  private SqlExpr negated(boolean not, SqlExpr left) {
    String word = in.name();
    return switch (word) {
      case "between" -> between(not, left);
      case "in" -> in(not, left);
      case "overlaps" -> overlaps(left, OperandParser.operand(in));
      case "similar" -> {
        in.expect("to");
        SqlExpr pattern = above(Level.PATTERN);
        yield operator(not ? "!~" : "~", left,
            call("similar_to_escape", in.skip("escape") ? List.of(pattern, above(Level.PATTERN)) : List.of(pattern)));
      }
      default -> binary(left, (not ? "!~~" : "~~") + (word.equals("ilike") ? "*" : ""), Level.PATTERN);
    };
  }

  private SqlExpr between(boolean not, SqlExpr value) {
    boolean symmetric = !in.skip("asymmetric") && in.skip("symmetric");
    SqlExpr low = above(Level.PATTERN);
    in.expect("and");
    SqlExpr high = above(Level.PATTERN);
    BinaryOperator<SqlExpr> within = (from, to) -> special(not ? "or" : "and", operator(not ? "<" : ">=", value, from),
        operator(not ? ">" : "<=", value, to));
    return symmetric
        ? special(not ? "and" : "or", within.apply(low, high), within.apply(high, low))
        : within.apply(low, high);
  }

  private SqlExpr in(boolean not, SqlExpr left) {
    if (QueryParser.isQuery(in.peek()))
      return new SqlExpr.Quantified(left, not ? "<>" : "=", not, new SqlExpr.Subquery(in.inside(QueryParser::query)));
    List<SqlExpr> operands = in.inside(inner -> inner.list(OperatorParser::expression));
    operands.addFirst(left);
    return new SqlExpr.Special(not ? "not in" : "in", operands);
  }

  private static SqlExpr overlaps(SqlExpr left, SqlExpr right) {
    List<SqlExpr> ends = new ArrayList<>();
    for (SqlExpr side : List.of(left, right)) {
      if (!(side instanceof SqlExpr.Special row && row.is("row") && row.operands().size() == 2))
        throw SqlLexer.syntaxErrorAt("overlaps");
      ends.addAll(row.operands());
    }
    return call("overlaps", ends);
  }

  private SqlExpr zoneOrCollation(SqlExpr left) {
    if (in.skip("at", "time", "zone"))
      return new SqlExpr.Keyword("timezone", call("timezone", above(Level.ZONE), left));
    in.expect("collate");
    String name = in.nameParts().getLast();
    if (!COLLATIONS.contains(name)) throw SqlError.unsupported("the collation " + name);
    return left;
  }

  private SqlExpr binary(SqlExpr left, String symbol, Level level) {
    if (in.peek().isOneOf(QUANTIFIERS)) {
      boolean all = in.next().is("all");
      return new SqlExpr.Quantified(left, symbol, all,
          QueryParser.isQuery(in.peek())
              ? new SqlExpr.Subquery(in.inside(QueryParser::query))
              : in.inside(OperatorParser::expression));
    }
    SqlExpr right = above(level);
    if (level == Level.COMPARISON && level() == level) throw in.unexpected();
    return operator(symbol, left,
        level == Level.PATTERN && in.skip("escape") ? call("like_escape", right, above(level)) : right);
  }
}
