package io.vertikv.sql.pg;

import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import java.util.List;

/** A statement that a connection keeps. */
final class PreparedQuery {
  final SqlStatement statement;
  final Preparation preparation;
  final MemoryLease memory;
  /** Of EXECUTE and FETCH, whose preparation fixes no result: the columns by which the client will read rows. May be null. */
  List<ResultColumn> toldColumns;

  PreparedQuery(SqlStatement statement, Preparation preparation, MemoryLease memory) {
    this.statement = statement;
    this.preparation = preparation;
    this.memory = memory;
  }

  /** The part of the statement that is analysed and takes parameters; null if there is none. */
  SqlStatement.Data query() {
    if (statement instanceof SqlStatement.Declare declare) return declare.query();
    return statement instanceof SqlStatement.Data data ? data : null;
  }

  int parameterCount() { return Math.max(preparation.declared().size(), query() == null ? 0 : query().parameters()); }

  /** Once the statement was analysed, if it has a {@link #query}. */
  List<ColumnType> parameterTypes() {
    if (query() != null) return preparation.description().parameters();
    return preparation.declared().stream().map(type -> type == null ? PgType.TEXT.single() : type).toList();
  }

  /** As the last analysis has found them; null if the statement returns no rows or is not a query or a change. */
  List<ResultColumn> columns() {
    return statement instanceof SqlStatement.Data ? preparation.description().columns() : null;
  }
}
