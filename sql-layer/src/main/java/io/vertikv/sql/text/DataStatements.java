package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import java.util.List;

public final class DataStatements {
  public static SqlStatement.Data parse(List<SqlToken> tokens) { throw SqlError.unsupported("SKELETON"); }
}
