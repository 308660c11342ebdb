package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.RunningWork;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts a text into tokens by PostgreSQL's rules. */
public final class SqlLexer {
  static final int TOKENS_MAX = 500_000;
  /** With its share of the syntax tree. */
  static final long TOKEN_BYTES = 100;
  static final int NESTING_MAX = 200;
  private static final int PARAMETERS_MAX = 65_535;
  private static final int NUMBER_LENGTH_MAX = 100_000;
  private static final int OPERATOR_LENGTH_MAX = 63;
  private static final String STANDARD_OPERATORS = "+-*/<>=";
  private static final String OPERATORS = STANDARD_OPERATORS + "~!@#%^&|?";
  /** Strings on successive lines are one. */
  private static final Pattern CONTINUATION = Pattern.compile("[ \\t]*+[\\r\\n]\\s*+(?=')");
  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$([\\p{L}_][\\p{L}\\w]*)?\\$");
  private static final Pattern CODE_POINT = Pattern.compile("\\\\(\\\\|\\p{XDigit}{4}|\\+\\p{XDigit}{6})?");
  private static final Pattern NUMBER = Pattern.compile("\\d*+(\\.\\d*+)?([eE][-+]?\\d+)?");

  private final String text;
  private final LongConsumer hold;
  private int at;
  private int count;

  private SqlLexer(String text, LongConsumer hold) {
    this.text = text;
    this.hold = hold;
  }

  public static List<SqlToken> tokens(String text) {
    long[] total = {0};
    return tokens(text, bytes -> RunningWork.scratch(total[0] += bytes));
  }

  /** @param hold is told the bytes of each token before it is made */
  public static List<SqlToken> tokens(String text, LongConsumer hold) {
    return new SqlLexer(text, hold).until('\0', 0);
  }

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
      hold.accept(TOKEN_BYTES);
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
    if (first == '\'') return string(false);
    if (first == '"') return SqlToken.of(SqlToken.Kind.QUOTED_NAME, quoted(false));
    if (first == '$') return isDigit(peek(1)) ? parameter() : dollarQuoted();
    if (isDigit(first) || first == '.' && isDigit(peek(1))) return number();
    if (isLetter(first)) return word();
    if (first == ';' && depth > 0) throw syntaxErrorAt(";");
    return symbol();
  }

  static boolean isDigit(int next) { return next >= '0' && next <= '9'; }

  static boolean isLetter(int next) { return next == '_' || next > 127 || Character.isLetter(next); }

  private SqlToken word() {
    String word = skipWhile(next -> isLetter(next) || isDigit(next) || next == '$').toLowerCase(Locale.ROOT);
    if (peek(0) == '\'' && word.equals("e")) return string(true);
    if (peek(0) == '\'' && word.equals("n")) return SqlToken.of(SqlToken.Kind.WORD, "bpchar");
    if (peek(0) == '\'' && word.equals("b")) throw SqlError.unsupported("a bit string");
    if (word.equals("u") && (text.startsWith("&'", at) || text.startsWith("&\"", at))) return withCodePoints();
    if (peek(0) == '\'' && word.equals("x"))
      return SqlToken.of(SqlToken.Kind.NUMBER,
          "x" + Tokens.sql(List.of(SqlToken.of(SqlToken.Kind.STRING, quoted(false)))));
    // No keyword has other letters, and the engine must not find a blank or a keyword among them.
    for (int i = 0; i < word.length(); i++)
      if (word.charAt(i) > 127) return SqlToken.of(SqlToken.Kind.QUOTED_NAME, word);
    return SqlToken.of(SqlToken.Kind.WORD, word);
  }

  /** From the ampersand of U&. H2 has stored all names and strings beyond ASCII in this form. */
  private SqlToken withCodePoints() {
    at++;
    SqlToken written = token(0);
    skipBlanks();
    if (text.regionMatches(true, at, "uescape", 0, "uescape".length())) throw SqlError.unsupported("UESCAPE");
    String resolved = CODE_POINT.matcher(written.text()).replaceAll(escape -> {
      int point = escape.group(1) == null
          ? 0
          : escape.group(1).equals("\\") ? '\\' : Integer.parseInt(escape.group(1), 16);
      if (point == 0 || !Character.isValidCodePoint(point)) throw SqlState.SYNTAX_ERROR.error("invalid Unicode escape");
      return Matcher.quoteReplacement(Character.toString(point));
    });
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(resolved))
      throw SqlState.SYNTAX_ERROR.error("invalid Unicode surrogate pair");
    return SqlToken.of(written.kind(), resolved);
  }

  private SqlToken number() {
    Matcher number = NUMBER.matcher(text).region(at, text.length());
    if (!number.lookingAt() || number.end() - at > NUMBER_LENGTH_MAX)
      throw SqlState.NUMERIC_VALUE_OUT_OF_RANGE.error("a number has more than " + NUMBER_LENGTH_MAX + " digits");
    at = number.end();
    if (isLetter(peek(0))) throw SqlState.SYNTAX_ERROR.error("trailing junk after numeric literal " + number.group());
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

  private SqlToken string(boolean hasEscapes) {
    StringBuilder whole = new StringBuilder(quoted(hasEscapes));
    for (Matcher gap = CONTINUATION.matcher(text); gap.region(at, text.length()).lookingAt(); whole
        .append(quoted(hasEscapes)))
      at = gap.end();
    return SqlToken.of(SqlToken.Kind.STRING, whole.toString());
  }

  private SqlToken symbol() {
    int start = at;
    if (text.startsWith("::", at) || text.startsWith(":=", at)) at += 2;
    else if (",.;:".indexOf(peek(0)) >= 0) at++;
    else skipOperator();
    return SqlToken.of(SqlToken.Kind.SYMBOL, text.substring(start, at));
  }

  private void skipOperator() {
    int start = at;
    String run = skipWhile(
        next -> OPERATORS.indexOf(next) >= 0 && !text.startsWith("--", at) && !text.startsWith("/*", at));
    if (run.isEmpty() || run.length() > OPERATOR_LENGTH_MAX) throw syntaxErrorAt(text.substring(start, start + 1));
    // The sign in a=-1 belongs to the number.
    if (run.chars().allMatch(next -> STANDARD_OPERATORS.indexOf(next) >= 0))
      while (at > start + 1 && (peek(-1) == '+' || peek(-1) == '-')) at--;
  }
}
