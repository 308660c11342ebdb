package io.vertikv.sql.session;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import java.util.List;
import java.util.Objects;

/** Runs the INSERT of Sequelize's findOrCreate within a savepoint, as PostgreSQL runs a block with an exception handler. */
final class CaughtInserts {
  /** A client cannot write this name. */
  private static final String SAVEPOINT = "";

  private CaughtInserts() {}

  static StatementResult run(SqlSession session, SqlStatement.Data insert) {
    if (session.status() == SqlSession.Status.IDLE)
      throw SqlError.unsupported("a temporary function outside of a transaction block");
    List<ResultColumn> columns = session.describe(insert, Preparation.withoutTypes()).columns();
    Object[] row = new Object[columns.size()];
    session.run(new SqlStatement.Savepoint(SAVEPOINT), BoundParameters.NONE, false);
    try {
      row = Objects.requireNonNullElse(session.run(insert, BoundParameters.NONE, false).next(), row);
    } catch (SqlError failure) {
      if (failure.state() != SqlState.UNIQUE_VIOLATION) throw failure;
      session.run(new SqlStatement.RollbackTo(SAVEPOINT), BoundParameters.NONE, false);
      row[row.length - 1] = failure.detail();
    }
    session.run(new SqlStatement.Release(SAVEPOINT), BoundParameters.NONE, false);
    return new StatementResult("SELECT 1", columns, List.<Object[]>of(row));
  }
}
