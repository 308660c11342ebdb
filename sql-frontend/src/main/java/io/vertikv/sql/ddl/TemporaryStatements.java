package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.execution.Statements;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.OnCommit;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.List;
import java.util.function.Predicate;

/** The changes of the schema that concern only a session's temporary objects. They take no lock and write nothing to the cluster. */
public final class TemporaryStatements {
  /** Ends the try of a statement as a temporary one, because the statement is about to change a permanent object. */
  static final class SharedCatalogNeeded extends RuntimeException {
    private static final long serialVersionUID = 1;

    SharedCatalogNeeded() { super(null, null, false, false); }
  }

  private TemporaryStatements() {}

  /** Whether the statement may create a session's first temporary object. */
  public static boolean mayCreate(SqlStatement.Definition statement, List<String> searchPath) {
    return searchPath.contains(SchemaDefinition.TEMPORARY_ALIAS) || statement.tokens().stream().anyMatch(token -> token
        .is("temp") || token.is("temporary")
        || (token.isName() && token.text().equals(SchemaDefinition.TEMPORARY_ALIAS)));
  }

  /** As {@link SchemaStatements#run}. Returns null if the statement changes a permanent object; it has done nothing then. */
  public static String run(StatementScope scope, Statements statements, SqlStatement.Definition statement) {
    SqlCatalog before = scope.catalog();
    // A statement that began again after its end would send its notices twice.
    scope.transaction().confirm();
    try {
      return SchemaStatements.run(scope, statements, statement, null);
    } catch (SharedCatalogNeeded _) {
      scope.use(before);
      return null;
    }
  }

  /** DISCARD TEMP. The temporary schema stays. */
  public static void discard(StatementScope scope) {
    drop(scope, _ -> true);
  }

  /** Checks the tables with ON COMMIT DELETE ROWS, and drops those with ON COMMIT DROP. */
  public static void beforeCommit(StatementScope scope) {
    SqlCatalog catalog = scope.catalog();
    for (CatalogObject parent : catalog.temporaryObjects()) {
      if (catalog.traits(parent.oid()).onCommit() != OnCommit.DELETE_ROWS) continue;
      for (SqlCatalog.Referrer child : catalog.referrers(parent.oid()))
        if (catalog.traits(child.table().oid()).onCommit() != OnCommit.DELETE_ROWS)
          throw SqlState.FEATURE_NOT_SUPPORTED
              .error("unsupported ON COMMIT and foreign key combination\nTable \"" + child.table().name()
                  + "\" references \"" + parent.name() + "\", but they do not have the same ON COMMIT setting.");
    }
    drop(scope, object -> catalog.traits(object.oid()).onCommit() == OnCommit.DROP);
  }

  private static void drop(StatementScope scope, Predicate<CatalogObject> chosen) {
    List<Long> oids = scope.catalog().temporaryObjects().stream()
        .filter(object -> object instanceof Relation && chosen.test(object)).map(CatalogObject::oid).toList();
    if (oids.isEmpty()) return;
    CatalogChange change = new CatalogChange(scope, null);
    Drops.silently(change, oids);
    change.finish();
  }

  /** Refuses a permanent object that names a temporary one, which other sessions could not find. */
  static void requireIndependent(StatementScope scope, CatalogObject permanent) {
    boolean depends = permanent instanceof ViewDefinition view
        ? view.uses().stream().anyMatch(use -> SqlCatalog.isTemporary(use.oid()))
        : permanent instanceof TableDefinition table && namesTemporary(scope, table);
    if (depends) throw SqlError.unsupported("a permanent " + permanent.kind() + " that depends on a temporary object");
  }

  private static boolean namesTemporary(StatementScope scope, TableDefinition table) {
    for (ColumnDefinition column : table.columns())
      if (namesTemporary(scope, table, column.expression(), column.type())
          || namesTemporary(scope, table, column.options().onUpdate(), column.type()))
        return true;
    return table.constraints(TableConstraint.Check.class).stream()
        .anyMatch(check -> namesTemporary(scope, table, check.expression(), PgType.BOOL.single()));
  }

  /** @param text may be null */
  private static boolean namesTemporary(StatementScope scope, TableDefinition table, String text, ColumnType type) {
    return text != null && text.contains(SchemaDefinition.TEMPORARY.name())
        && StoredExpressions.analyse(scope, table, text, type)
            .filter(expression -> expression.relations().stream().anyMatch(SqlCatalog::isTemporary)).isPresent();
  }
}
