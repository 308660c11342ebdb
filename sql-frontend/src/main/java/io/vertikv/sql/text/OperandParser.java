package io.vertikv.sql.text;

import static io.vertikv.sql.text.OperatorParser.expression;
import static io.vertikv.sql.text.SqlExpr.call;
import static io.vertikv.sql.text.SqlExpr.special;
import static io.vertikv.sql.text.SqlExpr.string;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads a literal, a name, a CASE or parentheses, with the casts, subscripts and fields that follow. */
final class OperandParser {
  private static final Set<String> IN_TYPE_NAMES = Set.of("with", "without", "time", "zone", "precision", "varying");

  private OperandParser() {}

  static SqlExpr operand(TokenReader in) {
    for (SqlExpr operand = primary(in);;) {
      if (in.skip("::")) operand = cast(operand, in);
      else if (H2Syntax.hasSuffix(in)) operand = H2Syntax.suffixed(operand, in);
      else if (in.skip(".")) operand = new SqlExpr.Field(operand, in.skip("*") ? null : in.name());
      else if (in.peek().kind() == SqlToken.Kind.BRACKETS)
        operand = subscript(operand, new TokenReader(in.next().inner()));
      else return operand;
    }
  }

  private static SqlExpr subscript(SqlExpr array, TokenReader in) {
    SqlExpr first = in.has(":") ? SqlExpr.integer(Integer.MIN_VALUE) : expression(in);
    if (in.atEnd()) return special("subscript", array, first);
    in.expect(":");
    return special("slice", array, first,
        in.atEnd() ? SqlExpr.integer(Integer.MAX_VALUE) : in.whole(OperatorParser::expression));
  }

  private static SqlExpr primary(TokenReader in) {
    return switch (in.peek().kind()) {
      case STRING -> string(in.next().text());
      case NUMBER -> number(in.next().text());
      case PARAMETER -> new SqlExpr.Parameter(in.next().parameter());
      case PARENTHESES -> parenthesized(in);
      case WORD -> word(in);
      case QUOTED_NAME -> named(in);
      case SYMBOL, BRACKETS -> throw in.unexpected();
    };
  }

  private static SqlExpr number(String text) {
    if (text.startsWith("x"))
      return new SqlExpr.Literal(PgType.UNKNOWN, bytes(text.substring(2, text.length() - 1)));
    return number(TextForm.literal(text),
        text.chars().allMatch(Character::isDigit));
  }

  static SqlExpr number(BigDecimal number, boolean whole) {
    int bits = whole ? number.toBigInteger().bitLength() : Long.SIZE;
    if (bits >= Long.SIZE) return new SqlExpr.Literal(PgType.NUMERIC, number);
    return new SqlExpr.Literal(bits < Integer.SIZE ? PgType.INT4 : PgType.INT8, number.longValue());
  }

  private static SqlExpr parenthesized(TokenReader in) {
    if (QueryParser.isQuery(in.peek())) return new SqlExpr.Subquery(in.inside(QueryParser::query));
    List<SqlExpr> items = in.inside(inner -> inner.list(OperatorParser::expression));
    return items.size() == 1 ? items.getFirst() : new SqlExpr.Special("row", items);
  }

  private static SqlExpr word(TokenReader in) {
    if (!in.peek().isOneOf(Keywords.RESERVED) && !in.has("current_schema")) return named(in);
    String word = in.name();
    return switch (word) {
      case "null" -> SqlExpr.Literal.NULL;
      case "default" -> SqlExpr.Special.DEFAULT;
      case "true", "false" -> new SqlExpr.Literal(PgType.BOOL, word.equals("true"));
      case "case" -> branches(in);
      case "array" -> array(in);
      case "cast" -> in.inside(inner -> {
        SqlExpr operand = expression(inner);
        inner.expect("as");
        return cast(operand, inner);
      });
      case "current_date" -> clock(word, "date", in);
      case "current_timestamp" -> clock(word, "timestamptz", in);
      case "current_time" -> new SqlExpr.Keyword(word,
          SqlExpr.operator("||", clock("localtime", "time", in), call("to_char", call("now"), string("OF"))));
      case "any", "some" -> {
        if (!in.peek().isGroup()) throw in.unexpected();
        yield CallParser.read(List.of(word), true, in);
      }
      case "localtimestamp" -> clock(word, "timestamp", in);
      case "localtime" -> clock(word, "time", in);
      case "current_user", "current_role", "user" -> keyword(word, "current_user", in);
      case "session_user", "current_schema" -> keyword(word, word, in);
      case "current_catalog" -> keyword(word, "current_database", in);
      case "variadic" -> throw SqlError.unsupported("VARIADIC");
      default -> throw SqlLexer.syntaxErrorAt(word);
    };
  }

  private static SqlExpr keyword(String word, String function, TokenReader in) {
    return new SqlExpr.Keyword(word,
        call(function, in.peek().isGroup() ? in.inside(OperatorParser::expressions) : List.of()));
  }

  private static SqlExpr clock(String word, String type, TokenReader in) {
    List<SqlToken> precision = in.peek().isGroup() ? in.next().inner() : List.of();
    List<SqlToken> name = Tokens.template(precision.isEmpty() ? type : type + "($1)", precision);
    return new SqlExpr.Keyword(word, new SqlExpr.Cast(call("now"), TypeNames.read(new TokenReader(name))));
  }

  private static SqlExpr branches(TokenReader in) {
    SqlExpr operand = in.has("when") ? null : expression(in);
    List<SqlExpr> branches = new ArrayList<>();
    do {
      in.expect("when");
      branches.add(operand == null ? expression(in) : H2Syntax.when(operand, in));
      in.expect("then");
      branches.add(expression(in));
    } while (in.has("when"));
    branches.add(in.skip("else") ? expression(in) : SqlExpr.Literal.NULL);
    in.expect("end");
    return operand == null ? new SqlExpr.Case(null, branches) : H2Syntax.choice(operand, branches);
  }

  private static SqlExpr array(TokenReader in) {
    if (in.peek().isGroup()) return special("array of", new SqlExpr.Subquery(in.inside(QueryParser::query)));
    TokenReader items = new TokenReader(in.next(token -> token.kind() == SqlToken.Kind.BRACKETS).inner());
    if (items.peek().kind() == SqlToken.Kind.BRACKETS) throw SqlError.unsupported("an array of several dimensions");
    return new SqlExpr.Special("array", items.whole(OperatorParser::expressions));
  }

  private static SqlExpr named(TokenReader in) {
    int after = 1;
    while (in.peek(after).isGroup() || in.peek(after).isOneOf(IN_TYPE_NAMES)) after++;
    if (in.peek(after).isString() && TypeNames.begins(in.peek())) return typedLiteral(in);
    boolean isWord = in.peek().kind() == SqlToken.Kind.WORD;
    List<String> parts = new ArrayList<>(List.of(in.name()));
    while (in.skip(".")) {
      if (in.skip("*")) return new SqlExpr.Star(parts);
      parts.add(in.name());
    }
    if (in.peek().isString()) {
      String name = parts.stream().map(Tokens::quoted).collect(Collectors.joining("."));
      return new SqlExpr.Cast(string(in.next().text()), TypeNames.read(new TokenReader(SqlLexer.tokens(name))));
    }
    return in.peek().isGroup() ? CallParser.read(parts, isWord && parts.size() == 1, in) : new SqlExpr.Name(parts);
  }

  private static SqlExpr typedLiteral(TokenReader in) {
    boolean hasModifier = !in.peek(1).isString();
    ColumnType type = TypeNames.read(in);
    SqlExpr text = string(in.next(SqlToken::isString).text());
    if (!type.is(PgType.INTERVAL) || !in.peek().isOneOf(TypeNames.INTERVAL_FIELDS))
      return new SqlExpr.Cast(text, hasModifier ? type : type.plain());
    return withFields(text, in);
  }

  /** @param in at the type */
  static SqlExpr cast(SqlExpr operand, TokenReader in) {
    // As pg_dump writes interval '1' day.
    boolean hasFields = operand instanceof SqlExpr.Literal(_, String _)
        && in.peek(1).isOneOf(TypeNames.INTERVAL_FIELDS);
    if (hasFields && in.skip("interval")) return withFields(operand, in);
    ColumnType type = TypeNames.read(in);
    if (!(operand instanceof SqlExpr.Literal(_, byte[] bits))) return new SqlExpr.Cast(operand, type);
    if (type.is(PgType.INT4) && bits.length <= Integer.BYTES)
      return new SqlExpr.Cast(SqlExpr.integer(new BigInteger(1, bits).intValue()), type);
    boolean isLong = type.is(PgType.INT8) && bits.length <= Long.BYTES;
    return new SqlExpr.Cast(isLong ? new SqlExpr.Literal(PgType.INT8, new BigInteger(1, bits).longValue()) : operand,
        type);
  }

  private static SqlExpr withFields(SqlExpr text, TokenReader in) {
    String from = in.name();
    SqlExpr interval = call("interval_literal", text, string(from), string(in.skip("to") ? in.name() : from));
    return in.peek().isGroup()
        ? cast(interval, new TokenReader(Tokens.template("interval($1)", in.next().inner())))
        : interval;
  }

  /** PostgreSQL's bit string is H2's literal of bytes. Analysis takes it only where a bytea belongs. */
  private static Object bytes(String digits) {
    if (digits.replace(" ", "").length() % 2 != 0) throw SqlError.unsupported("a bit string");
    return TextForm.read(PgType.BYTEA.single(), "\\x" + digits.replace(" ", ""), null);
  }
}
