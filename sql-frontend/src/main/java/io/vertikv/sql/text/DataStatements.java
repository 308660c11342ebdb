package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.TextForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses a statement that reads or changes rows. */
public final class DataStatements {
  private static final Set<String> LOCK_WORDS = Set.of("update", "share", "no", "key");
  private static final Set<String> PERSISTENCE_WORDS = Set.of("global", "local", "temp", "temporary", "unlogged");
  private static final Set<String> AFTER_INTO = Set.of("from", "where", "group", "having", "window", "union",
      "intersect", "except", "order", "limit", "offset", "fetch", "for");

  private DataStatements() {}

  /** SELECT INTO is a CREATE TABLE. */
  static SqlStatement parseAny(List<SqlToken> tokens) {
    int into = Tokens.find(tokens, Tokens.find(tokens, 0, "select"), "into");
    if (into == tokens.size() || tokens.get(into - 1).is("as")) return parse(tokens);
    TokenReader in = new TokenReader(tokens.subList(into + 1, tokens.size()));
    List<SqlToken> persistence = new ArrayList<>();
    // Each of these words is also the name of a table.
    while (in.peek().isOneOf(PERSISTENCE_WORDS) && in.peek(1).isName() && !in.peek(1).isOneOf(AFTER_INTO))
      persistence.add(in.next());
    in.skip("table");
    return new SqlStatement.Definition(
        Tokens.template("create $1 table $2 as $3 $4", persistence, in.qualifiedName(), tokens.subList(0, into),
            in.rest()));
  }

  public static SqlStatement.Data parse(List<SqlToken> tokens) {
    TokenReader in = new TokenReader(H2Syntax.withChangedRows(tokens));
    boolean explains = in.skip("explain");
    boolean runs = !explains || explainOptions(in);
    QuerySyntax syntax = in.whole(QueryParser::statement);
    int[] parameters = {0};
    boolean[] locks = {false};
    Tokens.visit(tokens, (list, at) -> {
      if (list.get(at).isParameter()) parameters[0] = Math.max(parameters[0], list.get(at).parameter());
      locks[0] |= list.get(at).is("for") && Tokens.at(list, at + 1).isOneOf(LOCK_WORDS);
    });
    String text = Tokens.sql(tokens);
    return new SqlStatement.Data(explains ? "EXPLAIN" : verb(syntax), syntax, text, parameters[0], runs,
        runs && changes(syntax), runs && locks[0],
        2L * text.length() + SqlLexer.TOKEN_BYTES * Tokens.count(tokens, _ -> true));
  }

  /** True for ANALYZE. */
  private static boolean explainOptions(TokenReader in) {
    if (in.peek().isGroup() && !QueryParser.isQuery(in.peek()))
      return in.inside(inner -> inner.list(DataStatements::explainOption)).contains(true);
    boolean analyzes = in.skip("analyze");
    in.skip("verbose");
    return analyzes;
  }

  private static boolean explainOption(TokenReader in) {
    String name = in.name();
    String value = in.atEnd() || in.has(",") ? "true" : in.next().text();
    if (name.equals("format") && !value.equals("text")) throw SqlError.unsupported("EXPLAIN in the format " + value);
    return name.equals("analyze") && (Boolean) TextForm.read(PgType.BOOL.single(), value, null);
  }

  private static String verb(QuerySyntax syntax) {
    return switch (syntax) {
      case QuerySyntax.With with -> verb(with.query());
      case QuerySyntax.Insert _ -> "INSERT 0";
      case QuerySyntax.Update update -> update.assignments() == null ? "DELETE" : "UPDATE";
      case QuerySyntax.Merge _ -> "MERGE";
      default -> "SELECT";
    };
  }

  private static boolean changes(QuerySyntax syntax) {
    return !verb(syntax).equals("SELECT") || (syntax instanceof QuerySyntax.With with
        && with.tables().stream().anyMatch(table -> changes(table.query())));
  }
}
