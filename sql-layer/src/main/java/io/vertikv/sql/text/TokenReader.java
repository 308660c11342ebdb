package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.util.List;
import java.util.function.Predicate;

/** Reads the tokens of a statement from left to right. */
final class TokenReader {
  private final List<SqlToken> tokens;
  private int position;

  TokenReader(List<SqlToken> tokens) { this.tokens = tokens; }

  boolean atEnd() { return position == tokens.size(); }

  SqlToken peek() { return Tokens.at(tokens, position); }

  SqlToken next() {
    if (atEnd()) throw unexpected();
    return tokens.get(position++);
  }

  /** Passes the words if they come next. */
  boolean skip(String... words) {
    boolean found = Tokens.has(tokens, position, words);
    if (found) position += words.length;
    return found;
  }

  void expect(String... words) {
    for (String word : words) if (!skip(word)) throw unexpected();
  }

  void expectEnd() {
    if (!atEnd()) throw unexpected();
  }

  SqlToken next(Predicate<SqlToken> expected) {
    if (!expected.test(peek())) throw unexpected();
    return next();
  }

  String name() { return next(SqlToken::isName).text(); }

  /** With its dots. */
  List<SqlToken> qualifiedName() {
    int start = position;
    do
      name();
    while (skip("."));
    return tokens.subList(start, position);
  }

  /** The tokens before the word, or all that are left. */
  List<SqlToken> until(String word) {
    int start = position;
    position = Tokens.find(tokens, position, word);
    return tokens.subList(start, position);
  }

  List<SqlToken> rest() { return until(";"); }

  SqlError unexpected() {
    if (atEnd()) return SqlState.SYNTAX_ERROR.error("syntax error at end of input");
    return SqlLexer.syntaxErrorAt(peek().isGroup() ? "(" : peek().text());
  }
}
