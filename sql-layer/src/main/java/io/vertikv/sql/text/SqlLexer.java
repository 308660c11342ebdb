package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts a text into tokens by PostgreSQL's rules. */
public final class SqlLexer {
  static final int TOKENS_MAX = 500_000;
  static final int NESTING_MAX = 200;
  private static final int PARAMETERS_MAX = 65_535;
  private static final int NUMBER_LENGTH_MAX = 100_000;
  /** The longest first. */
  private static final List<String> LONG_SYMBOLS = List.of("!~~*", "!~~", "~~*", "!~*", "~~", "::", "<=", ">=", "<>",
      "!=", "||", "!~", "~*");
  private static final String SYMBOLS = "+-*/%=<>~&,.;:";
  private static final String OTHER_OPERATORS = "@#^?|!";
  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$([\\p{L}_][\\p{L}\\w]*)?\\$");
  private static final Pattern NUMBER = Pattern.compile("\\d*+(\\.\\d*+)?([eE][-+]?\\d+)?");

  private final String text;
  private int at;
  private int count;

  private SqlLexer(String text) { this.text = text; }

  public static List<SqlToken> tokens(String text) { return new SqlLexer(text).until('\0', 0); }

  public static SqlError syntaxErrorAt(String text) {
    return SqlState.SYNTAX_ERROR.error("syntax error at or near \"" + text + "\"");
  }

  private char peek(int ahead) { return at + ahead < text.length() ? text.charAt(at + ahead) : 0; }

  private List<SqlToken> until(char closing, int depth) {
    if (depth > NESTING_MAX)
      throw SqlState.STATEMENT_TOO_COMPLEX.error("brackets are nested deeper than " + NESTING_MAX);
    List<SqlToken> tokens = new ArrayList<>();
    for (skipBlanks(); peek(0) != closing; skipBlanks()) {
      if (at == text.length()) throw SqlState.SYNTAX_ERROR.error("syntax error at end of input");
      if (++count > TOKENS_MAX)
        throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("the query has more than " + TOKENS_MAX + " tokens");
      tokens.add(token(depth));
    }
    at++;
    return tokens;
  }

  private void skipBlanks() {
    while (true) {
      if (Character.isWhitespace(peek(0)) || peek(0) == '\uFEFF') at++;
      else if (text.startsWith("--", at)) skipWhile(next -> next != '\n' && next != '\r');
      else if (text.startsWith("/*", at)) skipComment();
      else return;
    }
  }

  private String skipWhile(IntPredicate wanted) {
    int start = at;
    while (at < text.length() && wanted.test(text.charAt(at))) at++;
    return text.substring(start, at);
  }

  private void skipComment() {
    int depth = 0;
    do {
      if (at >= text.length()) throw SqlState.SYNTAX_ERROR.error("unterminated /* comment");
      int step = text.startsWith("/*", at) ? 1 : text.startsWith("*/", at) ? -1 : 0;
      depth += step;
      at += step == 0 ? 1 : 2;
    } while (depth > 0);
  }

  private SqlToken token(int depth) {
    char first = peek(0);
    if (first == '(' || first == '[') {
      at++;
      return first == '('
          ? SqlToken.group(until(')', depth + 1))
          : new SqlToken(SqlToken.Kind.BRACKETS, "", until(']', depth + 1));
    }
    if (first == '\'') return SqlToken.of(SqlToken.Kind.STRING, quoted(false));
    if (first == '"') return SqlToken.of(SqlToken.Kind.QUOTED_NAME, quoted(false));
    if (first == '$') return isDigit(peek(1)) ? parameter() : dollarQuoted();
    if (isDigit(first) || first == '.' && isDigit(peek(1))) return number();
    if (isLetter(first)) return word();
    if (first == ';' && depth > 0) throw syntaxErrorAt(";");
    return symbol();
  }

  private static boolean isDigit(int next) { return next >= '0' && next <= '9'; }

  private static boolean isLetter(int next) { return next == '_' || next > 127 || Character.isLetter(next); }

  private SqlToken word() {
    String word = skipWhile(next -> isLetter(next) || isDigit(next) || next == '$').toLowerCase(Locale.ROOT);
    if (peek(0) == '\'' && word.equals("e")) return SqlToken.of(SqlToken.Kind.STRING, quoted(true));
    if (peek(0) == '\'' && word.equals("x"))
      return SqlToken.of(SqlToken.Kind.NUMBER,
          "x" + Tokens.sql(List.of(SqlToken.of(SqlToken.Kind.STRING, quoted(false)))));
    // No keyword has other letters, and the engine must not find a blank or a keyword among them.
    for (int i = 0; i < word.length(); i++)
      if (word.charAt(i) > 127) return SqlToken.of(SqlToken.Kind.QUOTED_NAME, word);
    return SqlToken.of(SqlToken.Kind.WORD, word);
  }

  private SqlToken number() {
    Matcher number = NUMBER.matcher(text).region(at, text.length());
    if (!number.lookingAt() || number.end() - at > NUMBER_LENGTH_MAX)
      throw SqlState.NUMERIC_VALUE_OUT_OF_RANGE.error("a number has more than " + NUMBER_LENGTH_MAX + " digits");
    at = number.end();
    if (isLetter(peek(0))) throw SqlState.SYNTAX_ERROR.error("trailing junk after numeric literal " + number.group());
    if (number.group(2) != null || number.group().length() > PgType.NUMERIC_DIGITS)
      PgType.exact((BigDecimal) TextForm.read(PgType.NUMERIC.single(), number.group(), null));
    return SqlToken.of(SqlToken.Kind.NUMBER, number.group());
  }

  private SqlToken parameter() {
    at++;
    String digits = skipWhile(SqlLexer::isDigit);
    int number = digits.length() > Integer.toString(PARAMETERS_MAX).length() ? 0 : Integer.parseInt(digits);
    if (number < 1 || number > PARAMETERS_MAX)
      throw SqlState.UNDEFINED_PARAMETER.error("there is no parameter $" + digits);
    return SqlToken.of(SqlToken.Kind.PARAMETER, digits);
  }

  private SqlToken dollarQuoted() {
    Matcher quote = DOLLAR_QUOTE.matcher(text).region(at, text.length());
    if (!quote.lookingAt()) throw syntaxErrorAt("$");
    int end = text.indexOf(quote.group(), quote.end());
    if (end < 0) throw SqlState.SYNTAX_ERROR.error("unterminated dollar-quoted string");
    at = end + quote.group().length();
    return SqlToken.of(SqlToken.Kind.STRING, text.substring(quote.end(), end));
  }

  private String quoted(boolean hasEscapes) {
    char quote = peek(0);
    StringBuilder content = new StringBuilder();
    for (at++; peek(0) != quote || peek(1) == quote; at++) {
      if (at >= text.length()) throw SqlState.SYNTAX_ERROR.error("unterminated quoted string or identifier");
      content.append(peek(0));
      if (peek(0) == quote || hasEscapes && peek(0) == '\\') {
        if (peek(0) != quote) content.append(peek(1));
        at++;
      }
    }
    at++;
    return hasEscapes ? Backslashes.resolve(content.toString(), true) : content.toString();
  }

  private SqlToken symbol() {
    if (text.startsWith("->", at) || text.startsWith("&&", at))
      throw SqlError.unsupported("the operator " + text.substring(at, at + 2));
    String symbol = String.valueOf(peek(0));
    for (String longer : LONG_SYMBOLS.reversed()) if (text.startsWith(longer, at)) symbol = longer;
    if (symbol.length() == 1 && !SYMBOLS.contains(symbol))
      throw OTHER_OPERATORS.contains(symbol) ? SqlError.unsupported("the operator " + symbol) : syntaxErrorAt(symbol);
    at += symbol.length();
    return SqlToken.of(SqlToken.Kind.SYMBOL, symbol);
  }
}
