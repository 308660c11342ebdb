package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Checks and translates CREATE, ALTER, DROP and COMMENT. */
final class Definitions {
  private static final Set<String> OBJECTS = Set.of("table", "index", "view", "sequence", "schema");
  private static final Set<String> MODIFIERS = Set.of("or", "replace", "unique", "unlogged", "force");
  private static final Set<String> OF_CODE_OR_FILES = Set.of("alias", "trigger", "aggregate", "linked", "function",
      "procedure", "extension", "server", "foreign");
  private static final Set<String> WITHOUT_EFFECT = Set.of("concurrently", "unlogged", "only");

  private Definitions() {}

  static SqlStatement.Ddl parse(List<SqlToken> written) {
    String verb = written.getFirst().text().toUpperCase(Locale.ROOT);
    List<SqlToken> tokens = plain(Dialect.translate(written));
    if (verb.equals("COMMENT")) return new SqlStatement.Ddl(verb, List.of(Tokens.sql(tokens)));
    int at = 1;
    while (Tokens.at(tokens, at).isOneOf(MODIFIERS)) at++;
    SqlToken object = Tokens.at(tokens, at);
    String tag = verb + " " + object.text().toUpperCase(Locale.ROOT);
    if (object.isOneOf(OF_CODE_OR_FILES)) throw SqlError.forbidden(tag);
    if (!object.isOneOf(OBJECTS)) throw SqlError.unsupported(tag);
    if (object.is("table")) checkTable(tokens);
    if (object.is("index") && Tokens.find(tokens, 0, "where") < tokens.size())
      throw SqlError.unsupported("a partial index");
    return new SqlStatement.Ddl(tag, tag.equals("ALTER TABLE") ? actions(tokens) : List.of(Tokens.sql(tokens)));
  }

  /** Without what only tunes PostgreSQL's storage. */
  private static List<SqlToken> plain(List<SqlToken> tokens) {
    List<SqlToken> kept = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      if (token.is("with") && Tokens.at(tokens, i + 1).isGroup() || Tokens.has(tokens, i, "using", "btree")) i++;
      else if (!token.isOneOf(WITHOUT_EFFECT) || Tokens.has(tokens, i - 1, "rows") || Tokens.has(tokens, i - 1, "row"))
        kept.add(token);
    }
    return kept;
  }

  private static void checkTable(List<SqlToken> tokens) {
    int query = Tokens.find(tokens, 0, "as");
    if (Tokens.find(tokens, 3, "engine") < query && tokens.getFirst().is("create")) throw SqlError.forbidden("ENGINE");
    // The engine would keep the result of such a query for as long as it keeps the table.
    if (Tokens.count(tokens.subList(0, query), token -> token.is("select")) > 0)
      throw SqlError.unsupported("a subquery in a default or a constraint");
    if (Tokens.count(tokens, token -> token.is("deferred")) > 0) throw SqlError.unsupported("a deferred constraint");
  }

  /** The engine takes one action at a time. */
  private static List<String> actions(List<SqlToken> tokens) {
    TokenReader in = new TokenReader(tokens);
    in.expect("alter", "table");
    String start = "alter table " + (in.skip("if", "exists") ? "if exists " : "") + Tokens.sql(in.qualifiedName())
        + " ";
    return Tokens.split(in.rest(), ",").stream().map(action -> start + Tokens.sql(action)).toList();
  }
}
