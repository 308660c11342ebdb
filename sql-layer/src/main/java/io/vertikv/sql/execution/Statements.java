package io.vertikv.sql.execution;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.Description;
import io.vertikv.sql.type.ResultColumn;
import java.util.List;
import java.util.function.Supplier;

public final class Statements {
  public record Outcome(List<ResultColumn> columns, Supplier<Object[]> rows, long changed) {}
  public Description describe(StatementScope scope, SqlStatement.Data statement, List<ColumnType> declared) { throw SqlError.unsupported("SKELETON"); }
  public Outcome run(StatementScope scope, SqlStatement.Data statement, BoundParameters parameters) { throw SqlError.unsupported("SKELETON"); }
}
