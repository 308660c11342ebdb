package io.vertikv.sql.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Turns LIKE and {@code ~} into calls of our functions, because the engine's matching can take years and cannot be stopped. */
final class PatternOperators {
  private static final Set<String> LIKES = Set.of("like", "ilike");
  private static final Set<String> TILDES = Set.of("~", "~*", "!~", "!~*");
  /** With at most one wildcard before the end, the engine does not backtrack further than a search does. */
  private static final Pattern FEW_WILDCARDS = Pattern.compile("[^%]*+%?[^%]*+%?");

  private PatternOperators() {}

  static List<SqlToken> translate(List<SqlToken> in) {
    List<SqlToken> out = new ArrayList<>(in.size());
    for (int at = 0; at < in.size();) {
      SqlToken token = in.get(at);
      if (at == 0 || at == in.size() - 1) out.add(in.get(at++));
      else if (token.isOneOf(LIKES)) at = like(in, at, out);
      else if (token.isOneOf(TILDES)) at = tilde(in, at, out);
      else out.add(in.get(at++));
    }
    return out;
  }

  /** Returns the position behind the operator's operands, as the next one does. */
  private static int tilde(List<SqlToken> in, int at, List<SqlToken> out) {
    String symbol = in.get(at).text();
    int end = Operands.end(in, at + 1);
    String call = "regexp_like($1, $2, '" + (symbol.endsWith("*") ? "i" : "") + "')";
    out.addAll(
        Tokens.template(symbol.startsWith("!") ? "(not " + call + ")" : call, takeText(out), in.subList(at + 1, end)));
    return end;
  }

  private static int like(List<SqlToken> in, int at, List<SqlToken> out) {
    int end = Operands.end(in, at + 1);
    while (Tokens.has(in, end, "||")) end = Operands.end(in, end + 1);
    List<SqlToken> pattern = in.subList(at + 1, end);
    SqlToken single = Tokens.at(pattern.size() == 1 ? pattern : List.of(), 0);
    if (single.isString() && FEW_WILDCARDS.matcher(single.text()).matches()) {
      out.add(in.get(at));
      return at + 1;
    }
    List<SqlToken> escape = Tokens.template("'\\'");
    if (Tokens.has(in, end, "escape")) {
      escape = in.subList(end + 1, Operands.end(in, end + 1));
      end += 1 + escape.size();
    }
    boolean negated = out.size() > 1 && out.getLast().is("not");
    if (negated) out.removeLast();
    List<SqlToken> text = takeText(out);
    String call = in.get(at).text() + "_matches($1, $2, $3)";
    // The engine's own LIKE finds the range of an index.
    boolean narrows = !negated && in.get(at).is("like") && (single.isString() || single.isParameter())
        && escape.size() == 1
        && text.stream().allMatch(part -> part.isName() || part.is("."));
    String whole = negated ? "(not " + call + ")" : narrows ? "($1 like like_prefix($2, $3) and " + call + ")" : call;
    out.addAll(Tokens.template(whole, text, pattern, escape));
    return end;
  }

  /** Removes the concatenation with which the tokens end. */
  private static List<SqlToken> takeText(List<SqlToken> tokens) {
    int start = Operands.start(tokens);
    while (Tokens.has(tokens, start - 1, "||")) start = Operands.start(tokens.subList(0, start - 1));
    List<SqlToken> text = List.copyOf(tokens.subList(start, tokens.size()));
    tokens.subList(start, tokens.size()).clear();
    return text;
  }
}
