package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongConsumer;

/** Sorts statements into kinds, and parses those that the engine does not run. */
public final class SqlParser {
  private static final Set<String> OF_CODE_OR_FILES = Set.of("runscript", "script", "backup", "load", "call",
      "shutdown", "checkpoint");
  private static final Set<String> NOT_SUPPORTED = Set.of("reindex", "cluster",
      "refresh", "reassign", "import");

  private SqlParser() {}

  /** At least one statement. @throws SqlError if any is malformed or refused */
  public static List<SqlStatement> parse(String text, LongConsumer hold) {
    try {
      return statements(SqlLexer.tokens(text, hold), hold);
    } catch (StackOverflowError _) {
      // NOT, CASE and JOIN nest without brackets. As in PostgreSQL, only the stack limits them.
      throw SqlError.stackTooDeep();
    }
  }

  private static List<SqlStatement> statements(List<SqlToken> all, LongConsumer hold) {
    List<SqlStatement> wrapped = SequelizeInsert.recognize(all, hold);
    if (wrapped != null) return wrapped;
    List<SqlStatement> statements = new ArrayList<>();
    for (List<SqlToken> tokens : Tokens.split(all, ";"))
      if (!tokens.isEmpty())
        statements.add(tokens.getFirst().is("do") ? CaughtDefinition.parse(tokens, hold) : statement(tokens));
    return statements.isEmpty() ? List.of(new SqlStatement.Empty()) : statements;
  }

  private static SqlStatement statement(List<SqlToken> tokens) {
    if (tokens.getFirst().isGroup()) return DataStatements.parse(tokens);
    TokenReader in = new TokenReader(tokens);
    String verb = in.next(first -> first.kind() == SqlToken.Kind.WORD).text();
    return switch (verb) {
      case "select", "with", "values", "table", "explain", "insert", "update", "delete", "merge" ->
        DataStatements.parseAny(tokens);
      case "create", "alter", "drop", "comment", "truncate", "grant", "revoke" -> new SqlStatement.Definition(tokens);
      case "vacuum", "analyze" -> new SqlStatement.Maintenance(verb.toUpperCase(Locale.ROOT));
      default -> {
        SqlStatement statement = ownStatement(verb, in);
        in.expectEnd();
        yield statement;
      }
    };
  }

  private static SqlStatement ownStatement(String verb, TokenReader in) {
    return switch (verb) {
      case "begin", "start" -> new SqlStatement.Begin(verb.equals("begin") ? "BEGIN" : "START TRANSACTION",
          TransactionClauses.modes(skipNoise(in), false));
      case "lock" -> TransactionClauses.lock(in);
      case "commit", "end" -> new SqlStatement.Commit(skipNoise(in).skip("and", "chain"));
      case "rollback", "abort" ->
        skipNoise(in).skip("to")
            ? new SqlStatement.RollbackTo(savepoint(in))
            : new SqlStatement.Rollback(in.skip("and", "chain"));
      case "savepoint" -> new SqlStatement.Savepoint(in.name());
      case "release" -> new SqlStatement.Release(savepoint(in));
      case "set" -> set(in);
      case "reset" -> new SqlStatement.Reset(in.skip("all") ? null : SettingStatements.name(in));
      case "show" -> new SqlStatement.Show(SettingStatements.name(in));
      case "deallocate" -> {
        in.skip("prepare");
        yield new SqlStatement.Deallocate(in.skip("all") ? null : in.name(), false);
      }
      case "discard" -> discard(in);
      case "listen", "unlisten", "notify" -> ofChannel(verb, in);
      case "prepare" -> CursorStatements.prepare(in);
      case "execute" -> CursorStatements.execute(in);
      case "declare" -> CursorStatements.declare(in);
      case "fetch", "move" -> CursorStatements.fetch(in, verb.equals("move"));
      case "close" -> new SqlStatement.CloseCursor(in.skip("all") ? null : in.name());
      case "copy" -> CopyParser.parse(in);
      default -> throw refusal(verb);
    };
  }

  private static SqlStatement discard(TokenReader in) {
    if (in.skip("temp") || in.skip("temporary")) return new SqlStatement.DiscardTemporary();
    if (in.skip("sequences")) return new SqlStatement.DiscardSequences();
    if (in.skip("plans")) return new SqlStatement.Maintenance("DISCARD PLANS");
    in.expect("all");
    return new SqlStatement.Deallocate(null, true);
  }

  private static SqlStatement ofChannel(String verb, TokenReader in) {
    String channel = verb.equals("unlisten") && in.skip("*") ? null : in.next(Keywords::isPlainName).text();
    String payload = verb.equals("notify") && in.skip(",") ? in.next(SqlToken::isString).text() : "";
    return new SqlStatement.OfChannel(SqlStatement.OfChannel.Verb.valueOf(verb.toUpperCase(Locale.ROOT)), channel,
        payload);
  }

  private static SqlError refusal(String verb) {
    if (OF_CODE_OR_FILES.contains(verb)) return SqlError.forbidden(verb.toUpperCase(Locale.ROOT));
    return NOT_SUPPORTED.contains(verb)
        ? SqlError.unsupported(verb.toUpperCase(Locale.ROOT))
        : SqlLexer.syntaxErrorAt(verb);
  }

  private static TokenReader skipNoise(TokenReader in) {
    if (!in.skip("work")) in.skip("transaction");
    if (in.has("prepared")) throw SqlError.unsupported("a prepared transaction");
    in.skip("and", "no", "chain");
    return in;
  }

  private static String savepoint(TokenReader in) {
    in.skip("savepoint");
    return in.name();
  }

  private static SqlStatement set(TokenReader in) {
    if (in.skip("constraints")) return TransactionClauses.constraints(in);
    boolean local = in.skip("local");
    if (!in.peek(1).is(".")) in.skip("session");
    boolean lasting = in.skip("characteristics", "as");
    if (in.skip("transaction")) {
      if (in.atEnd()) throw in.unexpected();
      return new SqlStatement.SetModes(TransactionClauses.modes(in, lasting));
    }
    return SettingStatements.set(in, local);
  }
}
