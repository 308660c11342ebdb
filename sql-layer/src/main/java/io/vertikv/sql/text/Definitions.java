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

  private static final List<String> MISSING_CLAUSES = List.of("partition by", "owner to", "not valid", "nocheck");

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
    if (!object.isOneOf(OBJECTS) || tag.equals("ALTER SEQUENCE")) throw SqlError.unsupported(tag);
    if (object.is("table")) checkTable(tokens);
    if (object.is("index")) checkIndex(tokens);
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
    for (String clause : MISSING_CLAUSES)
      if (Tokens.find(tokens, 3, clause.split(" ")) < query && Tokens.find(tokens, 0, "rename") == tokens.size())
        throw SqlError.unsupported(clause.toUpperCase(Locale.ROOT));
    Tokens.visit(tokens, (list, at) -> {
      if (Tokens.has(list, at, "initially", "deferred")
          || list.get(at).is("deferrable") && !Tokens.has(list, at - 1, "not"))
        throw SqlError.unsupported("a deferrable constraint");
    });
  }

  private static void checkIndex(List<SqlToken> tokens) {
    for (int at = 0; at < tokens.size(); at++) {
      SqlToken token = tokens.get(at);
      if (token.is("where")) throw SqlError.unsupported("a partial index");
      if (token.inner().stream().anyMatch(SqlToken::isGroup)) throw SqlError.unsupported("an index on an expression");
      if (token.isGroup() && Tokens.has(tokens, at + 1, "include")) throw SqlError.unsupported("INCLUDE");
      if (Tokens.has(tokens, at - 1, "using") && !token.is("hash"))
        throw SqlError.unsupported("the index method " + token.text());
    }
  }

  /** The engine takes one action at a time. */
  private static List<String> actions(List<SqlToken> tokens) {
    TokenReader in = new TokenReader(tokens);
    in.expect("alter", "table");
    String start = "alter table " + (in.skip("if", "exists") ? "if exists " : "") + Tokens.sql(in.qualifiedName())
        + " ";
    return Tokens.split(in.rest(), ",").stream().map(action -> start + Tokens.sql(withoutBehaviour(action))).toList();
  }

  /** The engine knows neither word here. It refuses to drop a column that a view or another table uses. */
  private static List<SqlToken> withoutBehaviour(List<SqlToken> action) {
    boolean has = Tokens.has(action, 0, "drop", "column") && action.size() > 3
        && action.getLast().isOneOf(Set.of("cascade", "restrict"));
    return has ? action.subList(0, action.size() - 1) : action;
  }
}
