package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Migration tools make a change of the schema repeatable by wrapping it in a DO block that catches the error of a duplicate. There is
 * no procedural language, so exactly this form is recognized:
 *
 * <pre>
 * DO $$ BEGIN statement; EXCEPTION WHEN duplicate_object THEN NULL; END $$
 * </pre>
 *
 * @param caught the errors after which the block ends without a change
 */
public record CaughtDefinition(List<SqlToken> statement, Set<SqlState> caught) {
  /** These are all raised before a statement writes anything. */
  private static final Map<String, SqlState> CONDITIONS = Map.of("duplicate_object", SqlState.DUPLICATE_OBJECT,
      "duplicate_table", SqlState.DUPLICATE_TABLE, "duplicate_column", SqlState.DUPLICATE_COLUMN);

  /** A definition whose tokens are DO and those of the block. @throws SqlError for any other DO */
  static SqlStatement parse(List<SqlToken> tokens, LongConsumer hold) {
    try {
      TokenReader in = new TokenReader(tokens);
      in.expect("do");
      boolean namesLanguage = skipLanguage(in);
      List<SqlToken> block = SqlLexer.tokens(in.next(SqlToken::isString).text(), hold);
      if (!namesLanguage) skipLanguage(in);
      in.expectEnd();
      CaughtDefinition _ = new TokenReader(block).whole(CaughtDefinition::read);
      return new SqlStatement.Definition(Tokens.template("do $1", block));
    } catch (SqlError failure) {
      if (failure.state() != SqlState.SYNTAX_ERROR) throw failure;
      throw new SqlError(SqlState.FEATURE_NOT_SUPPORTED,
          "DO is not supported, except around one CREATE TYPE, ALTER TYPE or ALTER TABLE whose duplicate it ignores",
          failure);
    }
  }

  private static boolean skipLanguage(TokenReader in) {
    if (!in.skip("language")) return false;
    in.next(name -> name.text().equals("plpgsql"));
    return true;
  }

  /** Reads from BEGIN on. */
  public static CaughtDefinition read(TokenReader in) {
    in.expect("begin");
    if (!in.has("create", "type") && !in.has("alter", "type") && !in.has("alter", "table")) throw in.unexpected();
    List<SqlToken> statement = in.until(";");
    in.expect(";", "exception");
    Set<SqlState> caught = new HashSet<>();
    do {
      in.expect("when");
      do
        caught.add(CONDITIONS.get(in.next(word -> word.isOneOf(CONDITIONS.keySet())).text()));
      while (in.skip("or"));
      in.expect("then");
      in.skip("null", ";");
    } while (!in.skip("end"));
    in.skip(";");
    return new CaughtDefinition(statement, caught);
  }
}
