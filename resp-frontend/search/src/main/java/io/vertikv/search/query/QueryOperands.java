package io.vertikv.search.query;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import io.vertikv.search.query.QueryToken.Kind;
import io.vertikv.search.text.Letters;
import io.vertikv.search.text.LongTerms;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;

/** Reads the values in a query, which parameters may stand for, and counts them against the limits. */
final class QueryOperands {
  private static final int TERMS_MAX = 65_536;
  private static final int PATTERN_BYTES_MAX = 1024;
  /** As in Redis, a shorter prefix, suffix or infix matches nothing. */
  private static final int AFFIX_BYTES_MIN = 2;
  /** A value with its clause, stems and token. */
  private static final int HEAP_BYTES_PER_TERM = 400;
  /** A clause, and its cursor. */
  private static final int HEAP_BYTES_PER_OPERATOR = 64;
  private static final int COPIES = 4;

  private final QueryLexer tokens;
  private final QueryOptions options;
  private final LongConsumer keep;
  private int terms;

  QueryOperands(QueryLexer tokens, QueryOptions options, LongConsumer keep) {
    this.tokens = tokens;
    this.options = options;
    this.keep = keep;
  }

  /** Whether the next token can be a word. */
  boolean hasTerm() {
    QueryToken next = tokens.peek();
    return next.is(Kind.WORD) || next.is(Kind.NUMBER) || next.is(Kind.QUOTED)
        || next.is(Kind.PARAMETER) && options.dialect() > 1;
  }

  QueryToken term() {
    if (!hasTerm()) throw tokens.syntaxError();
    return tokens.take();
  }

  /** With its escapes. */
  byte[] value(QueryToken token) {
    byte[] value = token.isParameter() ? options.parameter(token.string()) : token.text().array();
    count(value.length);
    return value;
  }

  void count(int bytes) {
    if (++terms > TERMS_MAX) throw new CommandError("ERR a query is limited to " + TERMS_MAX + " terms");
    keep.accept(HEAP_BYTES_PER_TERM + (long) COPIES * bytes);
  }

  /** For an operator with one operand, of which each term may have many. */
  void countOperator() {
    keep.accept(HEAP_BYTES_PER_OPERATOR);
  }

  String string(QueryToken token) { return new String(value(token), StandardCharsets.UTF_8); }

  byte[] word(QueryToken token, boolean keepsCase) {
    byte[] word = Letters.unescaped(value(token));
    return LongTerms.fit(keepsCase ? word : Letters.lower(word));
  }

  boolean hasPattern() {
    QueryToken next = tokens.peek();
    return next.is(Kind.PREFIX) || next.is(Kind.SUFFIX) || next.is(Kind.INFIX) || next.is(Kind.WILDCARD);
  }

  /** Null: no term fits. */
  TermPattern pattern(boolean keepsCase, boolean skipStems) {
    QueryToken token = tokens.take();
    byte[] text = limited(word(token, keepsCase));
    if (token.is(Kind.WILDCARD)) return new TermPattern.Wildcard(text);
    if (text.length < AFFIX_BYTES_MIN) return null;
    if (token.is(Kind.PREFIX)) return new TermPattern.Prefix(Bytes.of(text));
    return new TermPattern.Infix(Bytes.of(text), token.is(Kind.SUFFIX), skipStems);
  }

  TermPattern fuzzy(int edits) {
    return new TermPattern.Fuzzy(limited(word(term(), false)), edits, options.dialect() > 1);
  }

  private static byte[] limited(byte[] pattern) {
    if (pattern.length > PATTERN_BYTES_MAX)
      throw new CommandError("ERR a pattern in a query is limited to " + PATTERN_BYTES_MAX + " bytes");
    return pattern;
  }

  boolean hasNumber() {
    QueryToken next = tokens.peek();
    return next.is(Kind.NUMBER) || next.is(Kind.MINUS) || next.is(Kind.PARAMETER) && options.dialect() > 1;
  }

  /** One end of a range. */
  record Bound(double value, boolean isExcluded) {}

  Bound bound() {
    boolean isExcluded = tokens.skip(Kind.OPEN);
    int sign = 1;
    while (tokens.skip(Kind.MINUS)) sign = -sign;
    if (!hasNumber()) throw tokens.syntaxError();
    QueryToken token = tokens.take();
    byte[] text = value(token);
    int from = text.length > 0 && text[0] == '(' ? 1 : 0;
    double value = Numbers.toDouble(text, from, text.length - from);
    if (Double.isNaN(value)) throw invalidNumber(token, text);
    return new Bound(sign * value, isExcluded || from > 0);
  }

  double number() {
    if (!hasNumber()) throw tokens.syntaxError();
    return bound().value();
  }

  /** A whole number that is not negative. */
  long size() {
    QueryToken token = tokens.peek();
    boolean isDigits = token.is(Kind.NUMBER) && token.string().chars().allMatch(Letters::isDigit);
    if (!isDigits && !token.is(Kind.PARAMETER)) throw tokens.syntaxError();
    byte[] text = value(tokens.take());
    double size = Numbers.toDouble(text, 0, text.length);
    if (!(size >= 0) || size != Math.rint(size)) throw invalidNumber(token, text);
    return (long) size;
  }

  private static CommandError invalidNumber(QueryToken token, byte[] text) {
    return new CommandError("Invalid numeric value (" + Letters.shown(text) + ") for parameter `"
        + Letters.shown(token.text().array()) + "`");
  }

  /** Reads {@code {$name: value; …}}. The names are in lower case. */
  Map<String, String> attributes() {
    Map<String, String> attributes = new LinkedHashMap<>();
    tokens.expectSign('{');
    while (!tokens.skipSign('}')) {
      if (tokens.skipSign(';')) continue;
      String name = tokens.expect(Kind.PARAMETER).string();
      tokens.expectSign(':');
      attributes.put(name.toLowerCase(Locale.ROOT), string(term()));
      if (!tokens.peek().isSign('}')) tokens.expectSign(';');
    }
    return attributes;
  }
}
