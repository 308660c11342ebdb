package io.vertikv.sql.h2;

import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import org.h2.constraint.Constraint;
import org.h2.constraint.ConstraintActionType;
import org.h2.constraint.ConstraintReferential;
import org.h2.constraint.ConstraintUnique;
import org.h2.engine.DbObject;
import org.h2.expression.Expression;
import org.h2.index.Index;
import org.h2.table.IndexColumn;
import org.h2.util.HasSQL;
import org.h2.util.ParserUtil;
import org.h2.value.TypeInfo;
import org.h2.value.Value;

/** Objects of the catalog as PostgreSQL shows them. */
final class PgDefinitions {
  /** PostgreSQL adds the size of a length word to a type's modifier. */
  private static final int MODIFIER_OFFSET = 4;

  private PgDefinitions() {}

  static String name(DbObject object) {
    return ParserUtil.quoteIdentifier(new StringBuilder(), object.getName(), HasSQL.QUOTE_ONLY_WHEN_REQUIRED)
        .toString();
  }

  static int modifier(TypeInfo type) {
    if (type.getValueType() == Value.NUMERIC)
      return ((int) type.getPrecision() << Short.SIZE | type.getScale()) + MODIFIER_OFFSET;
    PgType element = H2Values.typeOf(type).element();
    return element == PgType.VARCHAR || element == PgType.BPCHAR ? (int) type.getPrecision() + MODIFIER_OFFSET : -1;
  }

  static String type(int oid, int modifier) {
    ColumnType type = oid == 0 ? null : ColumnType.ofOid(oid);
    if (type == null) return "-";
    int size = modifier - MODIFIER_OFFSET;
    if (modifier < 0 || type.array()) return type.sqlName();
    return type.sqlName() + "(" + (type.element() == PgType.NUMERIC ? (size >> Short.SIZE) + "," + (short) size : size)
        + ")";
  }

  static String expression(Expression expression) {
    return expression.getSQL(HasSQL.QUOTE_ONLY_WHEN_REQUIRED, Expression.WITHOUT_PARENTHESES)
        .replace(H2Database.FUNCTIONS + ".", "");
  }

  static String index(Index index) {
    return "CREATE " + (index.getIndexType().isUnique() ? "UNIQUE " : "") + "INDEX " + name(index) + " ON "
        + index.getTable().getSQL(HasSQL.QUOTE_ONLY_WHEN_REQUIRED) + " USING btree " + columns(index.getIndexColumns());
  }

  private static String columns(IndexColumn[] columns) {
    return IndexColumn.writeColumns(new StringBuilder("("), columns, HasSQL.QUOTE_ONLY_WHEN_REQUIRED).append(')')
        .toString();
  }

  static String constraint(Constraint constraint) {
    return switch (constraint) {
      case ConstraintUnique key -> key.getConstraintType().getSqlName() + " " + columns(key.getColumns());
      case ConstraintReferential key ->
        "FOREIGN KEY " + columns(key.getColumns()) + " REFERENCES " + name(key.getRefTable())
            + columns(key.getRefColumns()) + action(" ON UPDATE ", key.getUpdateAction())
            + action(" ON DELETE ", key.getDeleteAction());
      default -> "CHECK (" + expression(constraint.getExpression()) + ")";
    };
  }

  private static String action(String when, ConstraintActionType action) {
    return action == ConstraintActionType.NO_ACTION ? "" : when + action.getSqlName();
  }

  static String code(ConstraintActionType action) {
    return switch (action) {
      case NO_ACTION -> "a";
      case RESTRICT -> "r";
      case CASCADE -> "c";
      case SET_NULL -> "n";
      case SET_DEFAULT -> "d";
    };
  }
}
