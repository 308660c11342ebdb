package io.vertikv.redis.vector;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Slice;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import io.vertikv.txn.Execution;

/** Reads a FILTER expression, by Dijkstra's shunting yard. */
final class FilterCompiler {
  static final int BYTES_MAX = 1 << 20;
  private static final int SHOWN_MAX = 128;
  private static final int HEAP_PER_BYTE = 48;
  private static final int BYTES_PER_ROW = 16;
  private static final CommandError TOO_LONG = new CommandError(
      "ERR a FILTER expression may have at most " + BYTES_MAX + " bytes");

  private final String text;
  private final List<AttributeFilter.Step> steps = new ArrayList<>();
  /** The operators that wait for their right operand; empty: an opening parenthesis. */
  private final Deque<Optional<FilterOperator>> waiting = new ArrayDeque<>();
  private int at;
  /** How many values the steps leave. */
  private int values;
  private boolean expectsValue = true;
  /** As in Redis, an unreadable word is reported before an earlier fault of the structure. */
  private boolean unbalanced;

  private FilterCompiler(String text) {
    this.text = text;
  }

  static AttributeFilter compile(Slice expression, Execution execution) {
    if (expression.length() > BYTES_MAX) throw TOO_LONG;
    execution.spend(expression.length() / BYTES_PER_ROW);
    execution.keep((long) expression.length() * HEAP_PER_BYTE);
    FilterCompiler compiler = new FilterCompiler(expression.toString());
    while (compiler.skipSpace()) compiler.readWord();
    compiler.applyWaiting(_ -> true);
    if (compiler.unbalanced || !compiler.waiting.isEmpty() || compiler.values != 1) throw compiler.errorAt(0);
    return new AttributeFilter(compiler.steps, execution);
  }

  private char peek(int ahead) {
    return at + ahead < text.length() ? text.charAt(at + ahead) : 0;
  }

  /** False at the end. */
  private boolean skipSpace() {
    while (AttributeReader.isSpace(peek(0))) at++;
    return at < text.length();
  }

  private boolean take(char wanted) {
    boolean found = skipSpace() && peek(0) == wanted;
    if (found) at++;
    return found;
  }

  private String takeWhile(IntPredicate belongs) {
    int start = at;
    while (belongs.test(peek(0))) at++;
    return text.substring(start, at);
  }

  private void readWord() {
    char first = peek(0);
    if (isDigit(first) || expectsValue && first == '-' && isDigit(peek(1))) push(number());
    else if (first == '"' || first == '\'') push(string());
    else if (first == '.' && isOfName(peek(1))) push(selector());
    else if (take('[')) push(tuple());
    else if (take('(')) open();
    else if (take(')')) close();
    else if (text.startsWith("null", at) && !isLetter(peek(4))) push(nullValue());
    else operator();
  }

  private void push(AttributeFilter.Step value) {
    steps.add(value);
    values++;
    expectsValue = false;
  }

  private FilterValue nullValue() {
    at += "null".length();
    return new FilterValue.Null();
  }

  private AttributeFilter.Selector selector() {
    at++;
    return new AttributeFilter.Selector(takeWhile(FilterCompiler::isOfName));
  }

  private FilterValue number() {
    String sign = take('-') ? "-" : "";
    double value = FilterValue.parse(sign + takeWhile(c -> isDigit(c) || c == '.' || c == 'e' || c == 'E'));
    if (Double.isNaN(value)) throw errorAt(at);
    return new FilterValue.Num(value);
  }

  /** A backslash keeps a quote from ending the string, and stays in it. */
  private FilterValue string() {
    char quote = text.charAt(at++);
    int start = at;
    while (at < text.length() && peek(0) != quote) at += peek(0) == '\\' ? 2 : 1;
    if (at >= text.length()) throw errorAt(0);
    return new FilterValue.Text(text.substring(start, at++));
  }

  private FilterValue tuple() {
    List<FilterValue> items = new ArrayList<>();
    while (!take(']')) {
      if (isDigit(peek(0)) || peek(0) == '-') items.add(number());
      else if (peek(0) == '"' || peek(0) == '\'') items.add(string());
      else throw errorAt(at);
      if (!take(',') && peek(0) != ']') throw errorAt(at);
    }
    return new FilterValue.Tuple(items);
  }

  private void open() {
    waiting.push(Optional.empty());
    expectsValue = true;
  }

  private void close() {
    applyWaiting(_ -> true);
    unbalanced |= waiting.poll() == null;
    expectsValue = false;
  }

  private void operator() {
    FilterOperator found = null;
    int length = 0;
    for (FilterOperator each : FilterOperator.values()) {
      for (String spelling : each.spellings()) {
        if (spelling.length() <= length || !text.startsWith(spelling, at)) continue;
        found = each;
        length = spelling.length();
      }
    }
    if (found == null) {
      takeWhile(c -> isLetter(c) || "+-*%/!()<>=|&".indexOf(c) >= 0);
      throw errorAt(at);
    }
    at += length;
    FilterOperator next = found;
    // A negation has no left operand, so it cannot end an earlier operation.
    applyWaiting(earlier -> next != FilterOperator.NOT && earlier.precedes(next));
    waiting.push(Optional.of(next));
    expectsValue = true;
  }

  /** Stops at an opening parenthesis. */
  private void applyWaiting(Predicate<FilterOperator> isDue) {
    while (!waiting.isEmpty() && waiting.element().filter(isDue).isPresent()) {
      FilterOperator operator = waiting.pop().orElseThrow();
      unbalanced |= values < operator.operands();
      values -= operator.operands() - 1;
      steps.add(operator);
    }
  }

  /** Shows the text from the position on, or from its start if nothing follows there. */
  private CommandError errorAt(int position) {
    byte[] rest = text.substring(position < text.length() ? position : 0).getBytes(StandardCharsets.ISO_8859_1);
    return new CommandError(
        "ERR syntax error in FILTER expression near: " + Errors.shown(Args.of(0, rest), 0, SHOWN_MAX));
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isLetter(int c) {
    return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
  }

  private static boolean isOfName(int c) {
    return isLetter(c) || isDigit(c) || c == '_' || c == '-';
  }
}
