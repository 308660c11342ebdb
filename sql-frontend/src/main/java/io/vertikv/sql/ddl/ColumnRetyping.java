package io.vertikv.sql.ddl;

import io.vertikv.sql.analysis.RowExpression;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.UserTypes;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.table.StoredFields;
import io.vertikv.sql.text.OperatorParser;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.text.TypeNames;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.List;

/** ALTER COLUMN TYPE. */
final class ColumnRetyping {
  private ColumnRetyping() {}

  /** Reads from the type on. */
  static void run(TableElements elements, ColumnDefinition column, TokenReader in) {
    CatalogChange change = elements.change();
    TableDefinition table = elements.table();
    TableDefinition old = change.old().table(table.oid());
    ColumnType type = UserTypes.resolved(change.scope(), TypeNames.read(in));
    StoredFields.requireStorable(type);
    ColumnClause.skipCollation(in);
    if (!CatalogChange.column(old, column.name()).type().equals(column.type()))
      throw SqlError.unsupported("changing the type of a column twice");
    List<SqlToken> using = in.skip("using") ? in.rest() : SqlLexer.tokens(Tokens.quoted(column.name()));
    boolean inPlace = keepsFields(column.type(), type) && isOnlyCast(new TokenReader(using), column, type);
    requireValid(change.scope(), old, using, type);
    if (!inPlace)
      change.work(table.oid()).compute(column.number(),
          change.scope().engine().formula(change.scope(), old, Tokens.sql(using), type));
    requireUnused(change, table, column);
    for (IndexDefinition index : table.indexes()) {
      int part = index.columns().indexOf(column.number());
      if (part >= 0) IndexStatements.requireIndexable(type, index.operatorClasses().get(part));
    }
    change.put(table.with(column.withType(type)));
    if (column.isIdentity())
      SequenceStatements.alter(change, change.catalog().sequence(column.sequence()),
          SequenceOptions.none().forColumn(type));
    // The statement may also change the other columns of a constraint.
    elements.later(TableElements.Phase.DEFAULTS, () -> renewDependents(change, elements.table(), column, inPlace));
  }

  static boolean isInteger(ColumnType type) {
    return type.is(PgType.INT2) || type.is(PgType.INT4) || type.is(PgType.INT8);
  }

  /** Whether each value of one type is stored as it would be in the other. */
  static boolean keepsFields(ColumnType from, ColumnType to) {
    if (from.equals(to)) return true;
    if (from.array() || to.array()) return false;
    boolean wider = to.modifier() < 0 || (from.modifier() >= 0 && to.modifier() >= from.modifier());
    return switch (from.element()) {
      case INT2, INT4 -> isInteger(to) && to.length() > from.length();
      case TEXT, VARCHAR -> wider && (to.is(PgType.TEXT) || to.is(PgType.VARCHAR));
      case TIME, TIMESTAMP, TIMESTAMPTZ, JSON -> wider && from.isSameAs(to);
      // The lower half is the scale, which the fields do not have.
      case NUMERIC ->
        wider && from.isSameAs(to) && to.modifier() >= 0 && (short) from.modifier() == (short) to.modifier();
      default -> false;
    };
  }

  private static boolean isOnlyCast(TokenReader using, ColumnDefinition column, ColumnType type) {
    return using.peek().isName() && using.name().equals(column.name())
        && (!using.skip("::") || TypeNames.read(using).equals(type)) && using.atEnd();
  }

  private static void requireUnused(CatalogChange change, TableDefinition table, ColumnDefinition column) {
    if (!Drops.viewsOf(change.catalog(), table.oid(), column.number()).isEmpty())
      throw SqlState.FEATURE_NOT_SUPPORTED.error("cannot alter type of a column used by a view or rule");
    for (ColumnDefinition other : table.columns()) {
      if (StoredExpressions.usesColumn(change.scope(), table, other.expression(), other.type(), column.name()))
        throw SqlState.FEATURE_NOT_SUPPORTED.error("cannot alter type of a column used by a generated column");
    }
  }

  private static void renewDependents(CatalogChange change, TableDefinition table, ColumnDefinition column,
      boolean inPlace) {
    StatementScope scope = change.scope();
    StoredExpressions.rewriting(change, table,
        (text, type) -> {
          boolean depends = text != null
              && (text.equals(column.expression()) || text.equals(column.options().onUpdate())
                  || StoredExpressions.usesColumn(scope, table, text, type, column.name()));
          if (depends) requireValid(scope, table, SqlLexer.tokens(text), type);
          return depends;
        }).forEach(Runnable::run);
    if (inPlace) return;
    for (TableConstraint.Check check : table.constraints(TableConstraint.Check.class))
      if (StoredExpressions.usesColumn(scope, table, check.expression(), PgType.BOOL.single(), column.name()))
        change.work(table.oid()).check(check.oid());
    for (TableConstraint.ForeignKey key : table.foreignKeys())
      if (key.columns().contains(column.number())) recheck(change, table, key);
    for (SqlCatalog.Referrer child : change.catalog().referrers(table.oid()))
      if (child.key().parentColumns().contains(column.number())) recheck(change, child.table(), child.key());
  }

  /** A failure shows a value of the child, and success says which the parent has. */
  private static void recheck(CatalogChange change, TableDefinition child, TableConstraint.ForeignKey key) {
    change.requireOwner(child.oid());
    change.scope().require(Privilege.REFERENCES, change.table(key.parent()), null);
    ForeignKeyClause.requireComparable(change.scope(), child, key);
    change.work(child.oid()).check(key.oid());
  }

  /** By PostgreSQL's rules. The analysis of a stored text allows more casts. */
  private static void requireValid(StatementScope scope, TableDefinition table, List<SqlToken> expression,
      ColumnType type) {
    RowExpression.of(scope, table, new TokenReader(expression).whole(OperatorParser::expression), type);
  }
}
