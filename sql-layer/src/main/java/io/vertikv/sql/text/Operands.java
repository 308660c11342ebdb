package io.vertikv.sql.text;

import java.util.List;
import java.util.Set;

/** Finds the ends of an operand: a name, a literal, a call, a CASE or parentheses, with its subscripts and casts. */
final class Operands {
  /** Parentheses after one of these are no call. */
  private static final Set<String> KEYWORDS = Set.of("and", "or", "not", "in", "when", "then", "else", "case", "select",
      "where", "on", "values", "by", "as", "distinct", "all", "having", "like", "ilike", "between", "returning",
      "limit",
      "default", "from", "offset");
  private static final Set<String> CALL_SUFFIXES = Set.of("filter", "over", "within", "group");
  private static final Set<String> TYPE_SUFFIXES = Set.of("precision", "varying", "with", "without", "time", "zone",
      "array");

  private static final Set<String> BEFORE_LITERAL = Set.of("date", "time", "timestamp", "zone");

  private Operands() {}

  /** Of the operand with which the tokens end. */
  static int start(List<SqlToken> tokens) {
    int at = tokens.size() - 1;
    while (at > 0) {
      SqlToken token = tokens.get(at);
      SqlToken before = tokens.get(at - 1);
      if (token.is("end")) at = matchingEnd(tokens, at, -1);
      else if (token.kind() == SqlToken.Kind.BRACKETS
          || token.isGroup() && before.isName() && !before.isOneOf(KEYWORDS))
        at--;
      else if (token.isString() && before.isOneOf(BEFORE_LITERAL)) at--;
      else if (Tokens.has(tokens, at - 2, "with", "time", "zone")
          || Tokens.has(tokens, at - 2, "without", "time", "zone"))
        at -= 3;
      // The end of a call.
      else if (token.isOneOf(CALL_SUFFIXES) && (before.isGroup() || before.is("within"))) at--;
      else if (before.is("over") || token.is("precision") && before.is("double")) at--;
      else if (token.is("varying") && before.is("character")) at--;
      else if (at > 1 && (before.is(".") || before.is("::"))) at -= 2;
      else break;
    }
    return Math.max(0, at);
  }

  /** The position behind the operand that starts here. */
  static int end(List<SqlToken> tokens, int start) {
    int at = (Tokens.has(tokens, start, "case") ? matchingEnd(tokens, start, 1) : start) + 1;
    boolean inType = false;
    while (at < tokens.size()) {
      SqlToken token = tokens.get(at);
      inType |= token.is("::");
      if (token.is(".") || token.is("::") || token.is("over")) at += 2;
      else if (token.isGroup() || token.kind() == SqlToken.Kind.BRACKETS || inType && token.isOneOf(TYPE_SUFFIXES))
        at++;
      else if (token.isOneOf(CALL_SUFFIXES) && !Tokens.has(tokens, at + 1, "by")) at++;
      else break;
    }
    return Math.min(at, tokens.size());
  }

  /** From CASE to its END, or back. */
  private static int matchingEnd(List<SqlToken> tokens, int from, int step) {
    int depth = 0;
    for (int at = from; at >= 0 && at < tokens.size(); at += step) {
      depth += tokens.get(at).is("case") ? 1 : tokens.get(at).is("end") ? -1 : 0;
      if (depth == 0) return at;
    }
    throw SqlLexer.syntaxErrorAt(tokens.get(from).text());
  }
}
