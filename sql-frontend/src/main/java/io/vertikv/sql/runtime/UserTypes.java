package io.vertikv.sql.runtime;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TypeDefinition;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.UserType;
import java.util.List;

/** Finds the types of users in a statement's catalog, and names them as its search path requires. */
public final class UserTypes {
  private UserTypes() {}

  /** The type that a client has named or numbered, as the catalog has it. A built-in type stays as it is. */
  public static ColumnType resolved(StatementScope scope, ColumnType type) {
    if (type.user() == null) return type;
    ColumnType found = stored(scope, type);
    UserRights rights = scope.rights();
    rights.requireAny();
    String schema = scope.catalog().type(found.user().oid()).schema();
    if (type.user() instanceof UserType.Written && !rights.has(Privilege.USAGE, scope.catalog().schema(schema).oid()))
      throw SqlState.INSUFFICIENT_PRIVILEGE.error("permission denied for schema " + schema);
    return found;
  }

  /** For a name in a stored expression, whose user needs no privilege on the type's schema. */
  public static ColumnType stored(StatementScope scope, ColumnType type) {
    if (!(type.user() instanceof UserType.Written(List<String> name))) {
      if (type.user() != null && scope.catalog().type(type.user().oid()) == null)
        throw SqlError.unsupported("the type with OID " + Integer.toUnsignedString(type.oid()));
      return scope.catalog().current(type);
    }
    ColumnType found = named(scope, name);
    if (found == null) throw absent(scope, type, name);
    if (type.modifier() >= 0)
      throw SqlState.SYNTAX_ERROR.error("type modifier is not allowed for type \"" + type.sqlName() + "\"");
    return type.array() ? found.asArray() : found;
  }

  private static SqlError absent(StatementScope scope, ColumnType type, List<String> name) {
    String schema = name.size() > 1 ? name.get(name.size() - 2) : StatementScope.PG_CATALOG;
    Relation relation = scope.relation(name);
    if (schema.equals("information_schema") || (relation != null && !(relation instanceof SequenceDefinition)))
      return SqlError.unsupported("the type " + type.sqlName());
    return schema.equals(StatementScope.PG_CATALOG) || scope.catalog().hasSchema(schema)
        ? SqlState.UNDEFINED_OBJECT.error("type \"" + type.sqlName() + "\" does not exist")
        : SqlState.INVALID_SCHEMA_NAME.error("schema \"" + schema + "\" does not exist");
  }

  /** An enum type, or its array by the catalog's name for it. Null if there is none, or the row type of a relation hides it. */
  public static ColumnType named(StatementScope scope, List<String> name) {
    if (name.size() > 2 && !name.getFirst().equals(SessionSettings.DATABASE))
      throw SqlError.unsupported("a reference to another database");
    String last = name.getLast();
    SqlCatalog catalog = scope.catalog();
    for (String schema : name.size() > 1 ? List.of(name.get(name.size() - 2)) : scope.searchPath(true)) {
      if (catalog.type(schema, last) instanceof TypeDefinition found) return ColumnType.of(found.type());
      if (catalog.hasRowType(schema, last)) return null;
      if (last.startsWith("_") && catalog.type(schema, last.substring(1)) instanceof TypeDefinition element)
        return ColumnType.of(element.type()).asArray();
    }
    return null;
  }

  /** Whether its name means it without the schema. */
  public static boolean isVisible(StatementScope scope, UserType type) {
    return named(scope, List.of(type.name())) instanceof ColumnType found && found.user().oid() == type.oid();
  }

  /** As {@code format_type} writes a type without a modifier. */
  public static String shown(StatementScope scope, ColumnType type) {
    return type.user() == null || isVisible(scope, type.user()) ? type.sqlName() : type.declaration();
  }
}
