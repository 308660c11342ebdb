package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.execution.Statements;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.runtime.SqlEngine;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.store.StoredCatalog;
import io.vertikv.sql.text.SqlStatement;
import java.util.Set;

/** Runs CREATE, ALTER, DROP, COMMENT, TRUNCATE, GRANT and REVOKE. */
public final class SchemaStatements {
  private SchemaStatements() {}

  public static SqlCatalog load(StoredCatalog stored, SqlContext context, SqlEngine engine) { return SqlCatalog.EMPTY; }

  /**
   * Returns the command tag. The scope then has the catalog to be stored.
   *
   * @param built ids of complete indexes to choose from; null: an index is filled in this transaction
   * @throws IndexNeeded if there is none to choose
   */
  public static String run(StatementScope scope, Statements statements, SqlStatement.Definition statement, Set<Long> built) {
    throw SqlError.unsupported("SKELETON");
  }
}
