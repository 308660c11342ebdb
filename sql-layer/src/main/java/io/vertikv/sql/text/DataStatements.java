package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses as much of a query or a change of rows as the engine needs help with. */
final class DataStatements {
  private static final Set<String> CHANGES = Set.of("insert", "update", "delete", "merge");
  private static final Set<String> AFTER_TABLE = Set.of("set", "where", "using", "values", "select", "default", "with",
      "overriding", "table");
  private static final Pattern SMALL_NUMBER = Pattern.compile("\\d{1,4}");

  private DataStatements() {}

  static SqlStatement.Data parse(List<SqlToken> written) {
    List<SqlToken> tokens = Dialect.translate(CatalogQueries.translate(written));
    int[] parameters = {0};
    Tokens.visit(tokens, (list, at) -> {
      if (list.get(at).isParameter()) parameters[0] = Math.max(parameters[0], list.get(at).parameter());
    });
    int selects = Tokens.count(tokens, token -> token.is("select") || token.is("table") || token.is("with"));
    SqlToken first = Tokens.at(tokens, 0);
    if (first.is("with")) Tokens.visit(tokens, DataStatements::refuseChange);
    if (first.isOneOf(CHANGES)) return change(tokens, parameters[0], selects == 0, ColumnNames.of(written));
    boolean locks = Tokens.find(tokens, 0, "for", "update") < tokens.size();
    return new SqlStatement.Data(first.is("explain") ? "EXPLAIN" : "SELECT", tokens, tokens, parameters[0], null, locks,
        first.is("select") && selects == 1, constantAfter(tokens, "limit") + constantAfter(tokens, "offset"), null,
        ColumnNames.of(written));
  }

  private static void refuseChange(List<SqlToken> tokens, int at) {
    boolean beginsStatement = at == 0 || tokens.get(at - 1).isGroup();
    if (beginsStatement && tokens.get(at).isOneOf(CHANGES))
      throw SqlError.unsupported("WITH in a statement that changes rows");
  }

  private static int constantAfter(List<SqlToken> tokens, String word) {
    SqlToken next = Tokens.at(tokens, Tokens.find(tokens, 0, word) + 1);
    return next.kind() == SqlToken.Kind.NUMBER && SMALL_NUMBER.matcher(next.text()).matches()
        ? Integer.parseInt(next.text())
        : 0;
  }

  private static SqlStatement.Data change(List<SqlToken> tokens, int parameters, boolean flat, List<String> names) {
    int returning = Tokens.find(tokens, 0, "returning");
    List<SqlToken> body = tokens.subList(0, returning);
    TokenReader in = new TokenReader(body);
    String verb = in.name();
    if (!verb.equals("update")) in.expect(verb.equals("delete") ? "from" : "into");
    List<SqlToken> table = in.qualifiedName();
    boolean aliased = in.skip("as") || in.peek().isName() && !in.peek().isOneOf(AFTER_TABLE);
    List<SqlToken> alias = List.of(aliased ? in.next() : table.getLast());
    SqlStatement.Upsert upsert = null;
    if (verb.equals("insert")) {
      List<SqlToken> rest = in.rest();
      int conflict = Tokens.find(rest, 0, "on", "conflict");
      // The engine knows no alias here, and only this form of the clause. The table does the rest.
      body = Tokens.template(conflict < rest.size() ? "insert into $1 $2 on conflict do nothing" : "insert into $1 $2",
          table,
          rest.subList(0, conflict));
      if (conflict < rest.size())
        upsert = upsert(new TokenReader(rest.subList(conflict + 2, rest.size())), table, alias, parameters);
    }
    boolean joins = verb.equals("delete") && in.skip("using");
    if (joins)
      body = Tokens.template("delete from $1 as $2 where exists (select 1 from $3)", table, alias, in.rest());
    List<SqlToken> whole = body;
    if (returning < tokens.size())
      whole = Tokens.template("select $1 from " + (verb.equals("delete") ? "old" : "final") + " table ($2) as $3",
          tokens.subList(returning + 1, tokens.size()), body, alias);
    return new SqlStatement.Data(verb.equals("insert") ? "INSERT 0" : verb.toUpperCase(Locale.ROOT), whole, body,
        parameters,
        table.getLast().text(), false, flat && !joins, 0, upsert, names);
  }

  private static SqlStatement.Upsert upsert(TokenReader in, List<SqlToken> table, List<SqlToken> alias,
      int parameters) {
    List<String> columns = new ArrayList<>();
    if (in.peek().isGroup()) {
      TokenReader names = new TokenReader(in.next().inner());
      do
        columns.add(names.name());
      while (names.skip(","));
      names.expectEnd();
    }
    String constraint = in.skip("on", "constraint") ? in.name() : null;
    in.expect("do");
    if (in.skip("nothing")) {
      in.expectEnd();
      return new SqlStatement.Upsert(columns, constraint, null, List.of());
    }
    in.expect("update", "set");
    if (columns.isEmpty() && constraint == null)
      throw SqlState.SYNTAX_ERROR.error("ON CONFLICT DO UPDATE requires inference specification or constraint name");
    List<SqlToken> assignments = in.until("where");
    List<SqlToken> condition = in.skip("where") ? in.rest() : Tokens.template("true");
    List<String> excluded = new ArrayList<>();
    List<SqlToken> update = Tokens.template("update $1 as $2 set $3 where ($4)", table, alias, assignments, condition);
    return new SqlStatement.Upsert(columns, constraint, withParameters(update, excluded, parameters), excluded);
  }

  private static List<SqlToken> withParameters(List<SqlToken> tokens, List<String> excluded, int parameters) {
    List<SqlToken> replaced = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      if (token.isName() && token.text().equals("excluded") && Tokens.has(tokens, i + 1, ".")) {
        i += 2;
        excluded.add(Tokens.at(tokens, i).text());
        replaced.add(SqlToken.of(SqlToken.Kind.PARAMETER, Integer.toString(parameters + excluded.size())));
      } else
        replaced.add(new SqlToken(token.kind(), token.text(), withParameters(token.inner(), excluded, parameters)));
    }
    return replaced;
  }
}
