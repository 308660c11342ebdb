package io.vertikv.sql.pg;

import io.vertikv.sql.login.ClusterLogin;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.Tokens;
import java.util.Locale;
import java.util.regex.Pattern;

/** Times the statements of one connection, on its thread. */
record StatementMeter(SqlMonitor monitor, SqlContext context, ClusterLogin login, String peerAddress) {
  private static final int TEXT_LENGTH_MAX = 1_024;
  /** A name or a parameter, which is kept; or a string or a number. The text may end within any of them. */
  private static final Pattern VALUE = Pattern
      .compile("(\"[^\"]*+\"?|[\\p{L}_$][\\p{L}\\w$]*+)|(?:'[^']*+'?)++|\\d[\\w.]*+");

  void time(SqlStatement statement, Runnable work) {
    long start = monitor.nanoTime();
    try {
      if (!(statement instanceof SqlStatement.Rollback)) login.requireSql();
      work.run();
    } finally {
      String application = context.settings().get("application_name");
      login.endStatement(application);
      monitor.retried(context.waits().takeRetries());
      monitor.statement(kind(statement), monitor.nanoTime() - start, () -> withoutValues(text(statement)), peerAddress,
          application);
    }
  }

  private static String kind(SqlStatement statement) {
    return switch (statement) {
      case SqlStatement.Data data -> {
        for (String kind : SqlMonitor.KINDS) if (data.verb().regionMatches(true, 0, kind, 0, kind.length())) yield kind;
        yield "other";
      }
      case SqlStatement.Copy _ -> "copy";
      case SqlStatement.Definition _ -> "schema";
      case SqlStatement.Begin _, SqlStatement.Commit _, SqlStatement.Rollback _, SqlStatement.Savepoint _,
          SqlStatement.Release _, SqlStatement.RollbackTo _ ->
        "transaction";
      default -> "other";
    };
  }

  private static String text(SqlStatement statement) {
    return switch (statement) {
      case SqlStatement.Data data -> data.text();
      case SqlStatement.Definition definition -> Tokens.sql(definition.tokens());
      case SqlStatement.Copy copy ->
        "copy " + (copy.rows() != null ? copy.rows().text() : String.join(".", copy.table()));
      case SqlStatement.Declare declare -> "declare " + declare.query().text();
      case SqlStatement.Execute execute -> "execute " + execute.name();
      default -> statement.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    };
  }

  private static String withoutValues(String text) {
    return VALUE.matcher(text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX)))
        .replaceAll(found -> found.group(1) == null ? "?" : "$1");
  }
}
