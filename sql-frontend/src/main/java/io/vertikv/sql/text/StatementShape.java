package io.vertikv.sql.text;

import java.util.Map;
import java.util.Locale;
import java.util.Set;
import java.util.ArrayList;
import java.util.List;

/**
 * A statement with parameters in the place of its integers. Statements of one shape can share a syntax tree and a plan. An integer is
 * replaced only where a parameter of the type int4 means the same: as an operand or an item of a list in SET, WHERE and VALUES, outside of
 * subqueries and of the arguments of functions. The text is not split into tokens, which would take much of the time that is saved.
 *
 * @param values of the parameters, as Long
 */
public record StatementShape(String text, List<Object> values) {
  private static final int LENGTH_MAX = 1_024;
  /** The lexer skips it before a token. */
  private static final char BYTE_ORDER_MARK = '\uFEFF';
  /** Each number of so many digits is an int4, with either sign. */
  private static final int DIGITS_MAX = 9;
  /** By the statement's verb: the word from which on integers are replaced. */
  private static final Map<String, String> FIRST_WORDS = Map.of("select", "where", "insert", "values", "update", "set",
      "delete", "where");
  /** After these, an integer may be a position, part of an expression that must equal another, or a limit that the plan uses. */
  private static final Set<String> LAST_WORDS = Set.of("select", "from", "group", "having", "window", "order", "limit",
      "offset", "fetch",
      "for", "on", "returning", "union", "intersect", "except", "qualify", "table", "with", "minus");
  /** What follows these is no argument of a function, and no modifier of a type. */
  private static final Set<String> BEFORE_OPERANDS = Set.of("values", "where", "in", "between", "and", "not");
  private static final String SYMBOLS_BEFORE_OPERANDS = "=<>+-*,(";

  /** Null unless the text is one short query or change with such an integer, and without OR, comments, escapes and parameters. */
  public static StatementShape of(String text) {
    return text.length() > LENGTH_MAX ? null : new Reader(text).read();
  }

  private static final class Reader {
    private final String text;
    private final StringBuilder shape = new StringBuilder();
    private final List<Object> values = new ArrayList<>();
    private int at;
    /** Where the part of the text begins that is not in the shape yet. */
    private int copied;
    /** The last token, if that is a word; else empty. */
    private String word = "";
    /** The last token, if that is a symbol; else 0. */
    private char symbol;
    /** Null until the verb has been read. */
    private String firstWord;
    private boolean hasBegun;
    private boolean hasEnded;
    private int depth;
    /** How many of the open parentheses lie in or are a list of arguments. */
    private int argumentDepth;

    Reader(String text) { this.text = text; }

    StatementShape read() {
      while (at < text.length()) {
        if (Character.isWhitespace(text.charAt(at))) at++;
        else if (symbol == ';' || !readToken(text.charAt(at)) || firstWord == null) return null;
      }
      return values.isEmpty() ? null : new StatementShape(shape.append(text, copied, at).toString(), values);
    }

    /** False if the statement has no shape. */
    private boolean readToken(char first) {
      boolean isOperand = SYMBOLS_BEFORE_OPERANDS.indexOf(symbol) >= 0 || BEFORE_OPERANDS.contains(word);
      boolean isName = symbol == '.' || word.equals("as");
      word = "";
      symbol = 0;
      if (first == '\'' || first == '"') return skipQuoted(first);
      if (SqlLexer.isDigit(first)) readNumber(isOperand);
      else if (SqlLexer.isLetter(first) && first != BYTE_ORDER_MARK) readWord(isName);
      else return readSymbol(first, isOperand);
      // The plan for "a > 1 or (a = 1 and b > 2)" depends on the equality of two values.
      return !word.equals("or");
    }

    /** A doubled quote reads as two strings. */
    private boolean skipQuoted(char quote) {
      int start = at;
      at = text.indexOf(quote, start + 1) + 1;
      return at > 0 && text.indexOf('\\', start, at) < 0;
    }

    private void readNumber(boolean isOperand) {
      int start = at;
      while (at < text.length() && SqlLexer.isDigit(text.charAt(at))) at++;
      int end = at;
      while (at < text.length() && (isInWord(text.charAt(at)) || text.charAt(at) == '.' || isSignOfExponent())) at++;
      if (at > end || end - start > DIGITS_MAX || !isOperand || !hasBegun || hasEnded || argumentDepth > 0) return;
      values.add(Long.parseLong(text, start, end, 10));
      shape.append(text, copied, start).append('$').append(values.size());
      copied = end;
    }

    private boolean isSignOfExponent() {
      return (text.charAt(at) == '-' || text.charAt(at) == '+') && Character.toLowerCase(text.charAt(at - 1)) == 'e';
    }

    private static boolean isInWord(char next) { return SqlLexer.isLetter(next) || SqlLexer.isDigit(next); }

    /** @param isName even if it is a keyword */
    private void readWord(boolean isName) {
      int start = at;
      while (at < text.length() && isInWord(text.charAt(at))) at++;
      if (isName) return;
      word = text.substring(start, at).toLowerCase(Locale.ROOT);
      if (hasBegun) hasEnded |= LAST_WORDS.contains(word);
      else if (firstWord == null || word.equals("select")) firstWord = FIRST_WORDS.get(word);
      // The WHERE of a subquery or of FILTER may be part of an expression that GROUP BY repeats.
      else
        hasBegun = depth == 0 && word.equals(firstWord);
    }

    private boolean readSymbol(char next, boolean beginsOperand) {
      if ("$/[{\\".indexOf(next) >= 0 || next == BYTE_ORDER_MARK || text.startsWith("--", at)) return false;
      if (next == '(') depth++;
      if (next == ')') depth--;
      if (next == '(' && (argumentDepth > 0 || !beginsOperand)) argumentDepth++;
      if (next == ')' && argumentDepth > 0) argumentDepth--;
      symbol = next;
      at++;
      return true;
    }
  }
}
