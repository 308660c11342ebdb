package io.vertikv.search.query;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.search.query.QueryToken.Kind;
import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.Bytes;
import java.util.Arrays;

/** Divides a query into tokens. The longest token wins, and punctuation without a meaning is skipped. */
final class QueryLexer {
  private final byte[] text;
  private final boolean isFirstDialect;
  private int at;
  private QueryToken next;
  /** The text of the last token that had some, which Redis shows in a syntax error. */
  private Bytes near = Bytes.EMPTY;
  private int lastOffset;
  /** A search for the closing quote has failed. It would fail again, and take quadratic time. */
  private final boolean[] isUnclosed = new boolean[2];

  QueryLexer(byte[] text, int dialect) {
    this.text = text;
    isFirstDialect = dialect == 1;
    next = scan();
  }

  QueryToken peek() { return next; }

  QueryToken take() {
    QueryToken taken = next;
    next = scan();
    return taken;
  }

  boolean skip(Kind kind) {
    boolean found = next.is(kind);
    if (found) take();
    return found;
  }

  boolean skipSign(char sign) { return next.isSign(sign) && skip(Kind.SIGN); }

  QueryToken expect(Kind kind) {
    if (!next.is(kind)) throw syntaxError();
    return take();
  }

  void expectSign(char sign) { if (!skipSign(sign)) throw syntaxError(); }

  /** The first byte behind the next token that is no space; 0: there is none. */
  int byteAfterNext() {
    return byteAt(spaceEnd(at));
  }

  /** At the next token. */
  CommandError syntaxError() {
    return new CommandError("Syntax error at offset " + lastOffset + " near " + Letters.shown(near.array()));
  }

  private QueryToken scan() {
    for (; at < text.length; at++) {
      QueryToken token = tokenHere();
      if (token == null) continue;
      lastOffset = token.offset();
      if (token.text().length() > 0 && !token.is(Kind.SIGN)) near = token.text();
      return token;
    }
    return new QueryToken(Kind.END, at, Bytes.EMPTY, false);
  }

  /** Null: the byte is skipped. */
  private QueryToken tokenHere() {
    int first = text[at];
    if (!isFirstDialect && first == 'w' && quotedEnd(at + 1) > at + 3) return wildcard();
    if (first == '*') return afterStar();
    QueryToken operand = operand(at, Kind.PREFIX);
    if (operand != null) return operand;
    if (first == '@' && wordEnd(at + 1) > at + 1) return token(Kind.FIELD, at + 1, wordEnd(at + 1), 0, false);
    if (first == '=' && byteAt(at + 1) == '>') return bare(Kind.ARROW, 2);
    if (comparisonEnd() > at) return token(Kind.COMPARISON, at, comparisonEnd(), 0, false);
    return switch (first) {
      case '"' -> bare(Kind.QUOTE, 1);
      case '|' -> bare(Kind.OR, 1);
      case '(' -> bare(Kind.OPEN, 1);
      case '-' -> bare(Kind.MINUS, 1);
      case '~' -> bare(Kind.TILDE, 1);
      case '%' -> bare(Kind.PERCENT, 1);
      case ')', '{', '}', '[', ']', ':', ';' -> token(Kind.SIGN, at, at + 1, 0, false);
      default -> null;
    };
  }

  private QueryToken wildcard() {
    boolean isParameter = text[at + 2] == '$';
    return token(Kind.WILDCARD, at + (isParameter ? 3 : 2), quotedEnd(at + 1) - 1, 1, isParameter);
  }

  private QueryToken afterStar() {
    QueryToken operand = operand(at + 1, Kind.INFIX);
    if (operand == null) return token(Kind.SIGN, at, at + 1, 0, false);
    return operand.is(Kind.INFIX)
        ? operand
        : new QueryToken(Kind.SUFFIX, operand.offset(), operand.text(), operand.isParameter());
  }

  /**
   * A word, number, parameter or quoted text; null: none begins here.
   *
   * @param starred its kind if a star follows
   */
  private QueryToken operand(int from, Kind starred) {
    int numberEnd = numberEnd(from);
    int end = Math.max(numberEnd, wordEnd(from));
    Kind kind = end == numberEnd ? Kind.NUMBER : Kind.WORD;
    int quotes = 0;
    if (byteAt(from) == '$' && wordEnd(from + 1) > from + 1) {
      kind = Kind.PARAMETER;
      end = wordEnd(from + 1);
    } else if (!isFirstDialect && quotedEnd(from) > from) {
      end = quotedEnd(from);
      kind = end == from + 2 ? Kind.WORD : Kind.QUOTED;
      quotes = 1;
    }
    if (end == from) return null;
    boolean isParameter = kind == Kind.PARAMETER;
    boolean hasStar = byteAt(end) == '*' && !(isParameter && isFirstDialect);
    return token(hasStar ? starred : kind, from + (isParameter ? 1 : quotes), end - quotes, quotes + (hasStar ? 1 : 0),
        isParameter);
  }

  /** An operator counts only between a field and a number or parameter. */
  private int comparisonEnd() {
    if (isFirstDialect || next == null || !next.is(Kind.FIELD)) return at;
    boolean isOrder = text[at] == '<' || text[at] == '>';
    boolean hasEquals = byteAt(at + 1) == '=';
    if (!isOrder && !(hasEquals && (text[at] == '=' || text[at] == '!'))) return at;
    int end = at + (hasEquals ? 2 : 1);
    int value = spaceEnd(end);
    boolean isParameter = byteAt(isPlusOrMinus(value) ? value + 1 : value) == '$';
    return isParameter || numberEnd(value) > value ? end : at;
  }

  private int wordEnd(int from) {
    int end = from;
    while (end < text.length) {
      int b = text[end];
      if (Letters.isEscape(text, end)) end += 2;
      else if (b == '_' || b != ' ' && !Letters.isPunctuation(b) && !Letters.isControl(b)) end++;
      else break;
    }
    return end;
  }

  private int numberEnd(int from) {
    int start = isPlusOrMinus(from) ? from + 1 : from;
    if (isInfinity(start)) return start + "inf".length();
    if (isFirstDialect && byteAt(from) == '+') return from;
    int end = digitsEnd(start);
    if (byteAt(end) == '.') {
      boolean before = end > start;
      boolean behind = digitsEnd(end + 1) > end + 1;
      if (isFirstDialect ? before && behind : before || behind) end = digitsEnd(end + 1);
    }
    if (end == start) return from;
    if (byteAt(end) != 'e' && byteAt(end) != 'E') return end;
    int exponent = byteAt(end + 1) == '-' || !isFirstDialect && byteAt(end + 1) == '+' ? end + 2 : end + 1;
    return digitsEnd(exponent) > exponent ? digitsEnd(exponent) : end;
  }

  private boolean isInfinity(int from) {
    int anyCase = isFirstDialect ? 0 : 'a' - 'A';
    return (byteAt(from) | anyCase) == 'i' && (byteAt(from + 1) | anyCase) == 'n'
        && (byteAt(from + 2) | anyCase) == 'f';
  }

  /** Behind the closing quote; {@code from}: no quoted text begins there. A quote behind a backslash closes only if no later one does. */
  private int quotedEnd(int from) {
    int quote = byteAt(from);
    if (quote != '"' && quote != '\'' || isUnclosed[quote == '"' ? 0 : 1]) return from;
    int end = from;
    for (int i = from + 1; i < text.length; i++) {
      if (text[i] != quote) continue;
      end = i + 1;
      if (text[i - 1] != '\\') break;
    }
    isUnclosed[quote == '"' ? 0 : 1] = end == from;
    return end;
  }

  private int digitsEnd(int from) {
    int end = from;
    while (Letters.isDigit(byteAt(end))) end++;
    return end;
  }

  private int spaceEnd(int from) {
    int end = from;
    while (Letters.isSpace(byteAt(end))) end++;
    return end;
  }

  private boolean isPlusOrMinus(int offset) { return byteAt(offset) == '+' || byteAt(offset) == '-'; }

  private int byteAt(int offset) { return offset < text.length ? text[offset] : 0; }

  private QueryToken bare(Kind kind, int length) { return token(kind, at, at, length, false); }

  /** @param trailing the bytes of the token behind its text */
  private QueryToken token(Kind kind, int from, int to, int trailing, boolean isParameter) {
    QueryToken token = new QueryToken(kind, at, Bytes.of(Arrays.copyOfRange(text, from, to)), isParameter);
    at = to + trailing;
    return token;
  }
}
