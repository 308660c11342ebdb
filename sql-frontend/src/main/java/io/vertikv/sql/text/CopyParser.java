package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses what follows COPY. Options stand in parentheses, or in the older form without them. */
final class CopyParser {
  private static final Set<String> OLD_WITH_VALUE = Set.of("delimiter", "null", "quote", "escape", "encoding");

  private final TokenReader in;
  /** An option without a value has null. */
  private final Map<String, SqlToken> options = new HashMap<>();

  private CopyParser(TokenReader in) { this.in = in; }

  static SqlStatement parse(TokenReader in) { return new CopyParser(in).statement(); }

  private SqlStatement statement() {
    if (in.skip("binary")) put("format", word("binary"));
    List<SqlToken> table = in.peek().isGroup() ? null : in.qualifiedName();
    List<SqlToken> inner = in.peek().isGroup() ? in.next().inner() : null;
    boolean copiesIn = table != null && in.skip("from");
    if (!copiesIn) in.expect("to");
    if (in.peek().isString() || in.peek().is("program"))
      throw SqlError.forbidden("COPY with a file or a program (psql's \\copy reads the client's files)");
    if (!in.skip("stdin")) in.expect("stdout");
    readOptions();
    SqlExpr where = copiesIn && in.skip("where") ? OperatorParser.expression(in) : null;
    in.expectEnd();
    CopyFormat format = new CopyOptions(options, copiesIn).format();
    if (table == null) return new SqlStatement.Copy(DataStatements.parse(inner), null, List.of(), format, null);
    SqlStatement.Data rows = copiesIn
        ? null
        : DataStatements
            .parse(Tokens.template("select $1 from $2", inner == null ? Tokens.template("*") : inner, table));
    return new SqlStatement.Copy(rows, new TokenReader(table).nameParts(), inner == null ? List.of() : columns(inner),
        format, where);
  }

  static List<String> columns(List<SqlToken> list) {
    List<String> names = new TokenReader(list).whole(all -> all.list(TokenReader::name));
    Set<String> seen = new HashSet<>();
    for (String name : names)
      if (!seen.add(name)) throw SqlState.DUPLICATE_COLUMN.error("column \"" + name + "\" specified more than once");
    return names;
  }

  private void readOptions() {
    if (in.skip("using", "delimiters") || in.skip("delimiters")) put("delimiter", in.next(SqlToken::isString));
    in.skip("with");
    if (in.peek().isGroup()) in.inside(list -> list.list(this::option));
    else while (!in.atEnd() && !in.has("where")) oldOption();
  }

  private String option(TokenReader list) {
    String name = list.name();
    put(name, list.atEnd() || list.has(",") ? null : list.next());
    return name;
  }

  private void oldOption() {
    if (in.has("binary") || in.has("csv")) put("format", in.next());
    else if (in.has("freeze") || in.has("header")) put(in.name(), null);
    else if (in.skip("force", "quote")) put("force_quote", in.has("*") ? in.next() : oldColumns());
    else if (in.skip("force", "not", "null")) put("force_not_null", oldColumns());
    else if (in.skip("force", "null")) put("force_null", oldColumns());
    else {
      String name = in.next(next -> next.isOneOf(OLD_WITH_VALUE)).text();
      in.skip("as");
      put(name, in.next(SqlToken::isString));
    }
  }

  private SqlToken oldColumns() {
    List<SqlToken> list = new ArrayList<>(List.of(in.next(SqlToken::isName)));
    while (in.has(",")) list.addAll(List.of(in.next(), in.next(SqlToken::isName)));
    return SqlToken.group(list);
  }

  private static SqlToken word(String text) { return SqlToken.of(SqlToken.Kind.WORD, text); }

  private void put(String name, SqlToken value) {
    if (options.containsKey(name)) throw SqlState.SYNTAX_ERROR.error("conflicting or redundant options");
    options.put(name, value);
  }
}
