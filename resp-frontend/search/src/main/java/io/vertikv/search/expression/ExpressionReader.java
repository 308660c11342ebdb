package io.vertikv.search.expression;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses an expression by precedence climbing. */
final class ExpressionReader {
  /** Like Redis, the reader passes over all other punctuation. */
  private static final String SIGNIFICANT = "()+-*/%^,!<>@\"'";

  private final byte[] source;
  private final Map<String, Integer> properties = new LinkedHashMap<>();
  private int at;
  private int depth;

  ExpressionReader(byte[] source) { this.source = source; }

  SearchExpression read() {
    ExpressionNode root = expression(0);
    if (at < source.length) throw syntaxError();
    return new SearchExpression(root, List.copyOf(properties.keySet()));
  }

  private ExpressionNode expression(int precedenceMin) {
    if (++depth > SearchExpression.DEPTH_MAX)
      throw new CommandError("ERR an expression may be nested at most " + SearchExpression.DEPTH_MAX + " levels deep");
    ExpressionNode first = operand();
    List<ExpressionNode.Chain.Link> links = new ArrayList<>();
    for (InfixOperator next = operator(); next != null && next.precedence >= precedenceMin; next = operator()) {
      if (next.compares() && !links.isEmpty() && links.getLast().operator().compares()) throw syntaxError();
      at += next.symbol.length();
      int rightMin = next == InfixOperator.POWER ? next.precedence : next.precedence + 1;
      links.add(new ExpressionNode.Chain.Link(next, expression(rightMin)));
    }
    depth--;
    return links.isEmpty() ? first : new ExpressionNode.Chain(first, List.copyOf(links));
  }

  /** The operator that follows, without taking it; null: there is none. */
  private InfixOperator operator() {
    skipBlanks();
    for (InfixOperator operator : InfixOperator.values()) if (follows(operator.symbol, at)) return operator;
    return null;
  }

  private ExpressionNode operand() {
    if (take('(')) {
      ExpressionNode inner = expression(0);
      if (!take(')')) throw syntaxError();
      return inner;
    }
    if (!follows("!=", at) && take('!')) return new ExpressionNode.Not(expression(InfixOperator.EQUAL.precedence));
    int first = byteAt(at);
    if (first == '@') return property();
    if (first == '"' || first == '\'') return string(first);
    int unsigned = first == '+' || first == '-' ? at + 1 : at;
    if (isDigit(byteAt(unsigned))) return number(unsigned);
    if (follows("inf", unsigned) && wordEnd(unsigned) == unsigned + 3) {
      at = unsigned + 3;
      return new ExpressionNode.Constant(
          RowValue.of(first == '-' ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY));
    }
    if (isLetter(first)) return symbol();
    throw syntaxError();
  }

  private ExpressionNode number(int digitsStart) {
    int start = at;
    at = digitsEnd(digitsStart);
    if (byteAt(at) == '.' && isDigit(byteAt(at + 1))) at = digitsEnd(at + 1);
    int exponent = byteAt(at + 1) == '+' || byteAt(at + 1) == '-' ? at + 2 : at + 1;
    if ((byteAt(at) == 'e' || byteAt(at) == 'E') && isDigit(byteAt(exponent))) at = digitsEnd(exponent);
    String digits = new String(source, start, at - start, StandardCharsets.US_ASCII);
    return new ExpressionNode.Constant(RowValue.of(Double.parseDouble(digits)));
  }

  private ExpressionNode string(int quote) {
    int start = at++;
    ByteWriter text = new ByteWriter();
    for (; at < source.length && byteAt(at) != quote; at++) {
      if (isEscape(at)) at++;
      text.u8(byteAt(at));
    }
    if (at == source.length) {
      at = start;
      throw syntaxError();
    }
    at++;
    return new ExpressionNode.Constant(RowValue.of(text.toByteArray()));
  }

  private ExpressionNode property() {
    ByteWriter name = new ByteWriter();
    for (at++; isWordByte(byteAt(at)) || isEscape(at); at++) {
      if (isEscape(at)) at++;
      name.u8(byteAt(at));
    }
    if (name.length() == 0) throw syntaxError();
    return new ExpressionNode.Property(numberOf(new String(name.toByteArray(), StandardCharsets.UTF_8)),
        name.toBytes());
  }

  private int numberOf(String property) {
    properties.putIfAbsent(property, properties.size());
    return properties.get(property);
  }

  private ExpressionNode symbol() {
    int start = at;
    at = wordEnd(at);
    String name = Letters.shown(Arrays.copyOfRange(source, start, at));
    if (!take('(')) {
      if (name.equals("NULL")) return new ExpressionNode.Constant(RowValue.NULL);
      throw new CommandError("Unknown symbol '" + name + "'");
    }
    List<ExpressionNode> arguments = new ArrayList<>();
    if (!take(')')) {
      do
        arguments.add(expression(0));
      while (take(','));
      if (!take(')')) throw syntaxError();
    }
    ExpressionFunction function = ExpressionFunctions.named(name, arguments.size());
    if (function.name().equals("matched_terms"))
      arguments.addFirst(new ExpressionNode.Property(numberOf(SearchExpression.MATCHED_TERMS), Bytes.utf8(name)));
    return new ExpressionNode.Call(function, List.copyOf(arguments));
  }

  private boolean take(char symbol) {
    skipBlanks();
    if (byteAt(at) != symbol) return false;
    at++;
    return true;
  }

  private void skipBlanks() {
    while (at < source.length && !isWordByte(byteAt(at)) && SIGNIFICANT.indexOf(byteAt(at)) < 0 && !follows("==", at)
        && !follows("&&", at) && !follows("||", at))
      at++;
  }

  private boolean follows(String text, int start) {
    for (int i = 0; i < text.length(); i++) if (byteAt(start + i) != text.charAt(i)) return false;
    return true;
  }

  /** -1 after the end. */
  private int byteAt(int position) {
    return position < source.length ? source[position] & 0xFF : -1;
  }

  private int digitsEnd(int start) {
    int end = start;
    while (isDigit(byteAt(end))) end++;
    return end;
  }

  private int wordEnd(int start) {
    int end = start;
    while (isWordByte(byteAt(end))) end++;
    return end;
  }

  private boolean isEscape(int position) {
    return byteAt(position) == '\\' && position + 1 < source.length
        && (byteAt(position + 1) == '_' || !isWordByte(byteAt(position + 1)));
  }

  private static boolean isDigit(int c) { return c >= '0' && c <= '9'; }

  private static boolean isLetter(int c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

  private static boolean isWordByte(int c) { return isLetter(c) || isDigit(c) || c == '_' || c >= 0x80; }

  private CommandError syntaxError() {
    byte[] near = Arrays.copyOfRange(source, at, Math.min(source.length, wordEnd(at + 1)));
    return new CommandError("Syntax error at offset " + at + " near '" + Letters.shown(near) + "'");
  }
}
