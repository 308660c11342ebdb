package io.vertikv.sql.h2;

import io.vertikv.sql.text.Dialect;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.h2.engine.SessionLocal;
import org.h2.schema.Schema;
import org.h2.table.Column;
import org.h2.table.Table;

/** Adds what PostgreSQL infers from a statement's tables and H2 does not: the types of strings, and the columns of a short INSERT. */
final class TableWords {
  /** H2 refuses to compare the first two with a string, and takes a string for a JSON string. */
  private static final Set<PgType> NEED_CAST = Set.of(PgType.BOOL, PgType.BYTEA, PgType.JSON);
  private static final Set<String> COMPARISONS = Set.of("=", "<>", "!=", "<", "<=", ">", ">=", "in");

  private TableWords() {}

  /** Of all tables and views whose names occur. */
  static List<Column> columns(SessionLocal session, List<SqlToken> statement) {
    Set<Table> tables = new LinkedHashSet<>();
    Tokens.visit(statement, (tokens, at) -> tables.add(table(session, tokens, at)));
    return tables.stream().filter(Objects::nonNull).flatMap(table -> Arrays.stream(table.getColumns())).toList();
  }

  /** Null if the token names none. */
  private static Table table(SessionLocal session, List<SqlToken> tokens, int at) {
    if (!Tokens.at(tokens, at).isName()) return null;
    boolean qualified = Tokens.at(tokens, at - 1).is(".");
    for (String name : qualified ? new String[]{Tokens.at(tokens, at - 2).text()} : session.getSchemaSearchPath()) {
      Schema schema = session.getDatabase().findSchema(name);
      Table table = schema == null ? null : schema.findTableOrView(session, tokens.get(at).text());
      if (table != null) return table;
    }
    return null;
  }

  static SqlStatement.Data complete(SessionLocal session, SqlStatement.Data statement) {
    Map<String, PgType> types = new HashMap<>();
    if (Tokens.count(statement.tokens(), SqlToken::isString) > 0) {
      for (Column column : columns(session, statement.tokens()))
        types.merge(column.getName(), H2Values.typeOf(column.getType()).element(),
            (one, other) -> one == other ? one : PgType.TEXT);
      // A label may hide a column.
      Tokens.visit(statement.tokens(), (tokens, at) -> {
        if (Tokens.has(tokens, at - 1, "as") && !Tokens.at(tokens, at - 2).text().equals(tokens.get(at).text()))
          types.remove(tokens.get(at).text());
      });
      types.values().retainAll(NEED_CAST);
    }
    if (types.isEmpty() && !statement.verb().startsWith("INSERT")) return statement;
    return statement.rewritten(tokens -> complete(session, tokens, types, null));
  }

  /** @param listed the type of the strings in a list after IN; else null */
  private static List<SqlToken> complete(SessionLocal session, List<SqlToken> tokens, Map<String, PgType> types,
      PgType listed) {
    List<SqlToken> out = new ArrayList<>(tokens.size());
    for (int at = 0; at < tokens.size(); at++) {
      SqlToken token = tokens.get(at);
      SqlToken left = Tokens.at(tokens, at - (Tokens.has(tokens, at - 2, "not") ? 3 : 2));
      PgType type = left.isName() && tokens.get(at - 1).isOneOf(COMPARISONS) ? types.get(left.text()) : listed;
      boolean standsAlone = at == tokens.size() - 1 || tokens.get(at + 1).is(",") || tokens.get(at + 1).isName();
      if (token.is("values") && Tokens.has(tokens, 0, "insert")) out.addAll(firstColumns(session, tokens, at));
      if (token.isString() && type != null && standsAlone) out.addAll(Dialect.literal(token, type));
      else if (token.inner().isEmpty()) out.add(token);
      else {
        boolean isList = token.inner().stream().allMatch(each -> each.isString() || each.is(","));
        out.add(new SqlToken(token.kind(), "", complete(session, token.inner(), types, isList ? type : null)));
      }
    }
    return out;
  }

  /** Empty unless the INSERT names no columns and has too few values. */
  private static List<SqlToken> firstColumns(SessionLocal session, List<SqlToken> insert, int values) {
    Table table = table(session, insert, values - 1);
    int count = Tokens.split(Tokens.at(insert, values + 1).inner(), ",").size();
    if (table == null || count >= table.getColumns().length) return List.of();
    return Tokens.template(Arrays.stream(table.getColumns(), 0, count).map(column -> Tokens.quoted(column.getName()))
        .collect(Collectors.joining(", ", "(", ")")));
  }
}
