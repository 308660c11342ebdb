package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.UserTypes;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.TypeDefinition;
import io.vertikv.sql.schema.TypeMentions;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.text.TypeNames;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.EnumLabels;
import io.vertikv.sql.type.EnumValue;
import io.vertikv.sql.type.PgType;
import java.util.List;

/** CREATE TYPE and ALTER TYPE. Rows store the ranks of enum values, so no change of a type changes a row. */
final class TypeStatements {
  private TypeStatements() {}

  static void create(CatalogChange change, TokenReader in) {
    List<String> name = in.nameParts();
    if (!in.skip("as", "enum")) throw SqlError.unsupported("CREATE TYPE other than AS ENUM");
    List<String> labels = in.inside(inner -> inner.atEnd() ? List.of() : inner.list(TypeStatements::label));
    in.expectEnd();
    String schema = ObjectNames.schemaFor(change, name);
    claim(change, schema, name.getLast());
    change.create(
        TypeDefinition.of(change.newTypeOid(schema), schema, name.getLast(), EnumLabels.of(labels, change::newOid)));
  }

  private static String label(TokenReader in) { return in.next(SqlToken::isString).text(); }

  /** @throws SqlError if a type or the row type of a relation has the name */
  static void claim(CatalogChange change, String schema, String name) {
    SqlCatalog catalog = change.catalog();
    if (catalog.type(schema, name) != null || catalog.hasRowType(schema, name)) throw duplicate(name);
    if (TypeNames.isBuiltIn(name)) throw SqlError.unsupported("a type with the name of the built-in type " + name);
    if (catalog.type(schema, "_" + name) != null
        || (name.startsWith("_") && catalog.type(schema, name.substring(1)) != null))
      throw SqlError.unsupported("a type with the name of another type's array");
  }

  static SqlError duplicate(String name) {
    return SqlState.DUPLICATE_OBJECT.error("type \"" + name + "\" already exists");
  }

  /** Reads the name of an enum type. */
  static TypeDefinition find(CatalogChange change, TokenReader in) {
    ColumnType type = UserTypes.resolved(change.scope(), TypeNames.read(in));
    if (!type.is(PgType.ENUM)) throw SqlError.unsupported("a change of the type " + type.sqlName());
    return change.catalog().type(type.user().oid());
  }

  /** The OID for DROP TYPE; 0 if the type is absent and may be. */
  static long toDrop(CatalogChange change, ColumnType written, boolean ifExists) {
    ColumnType type;
    try {
      type = UserTypes.resolved(change.scope(), written);
    } catch (SqlError failure) {
      if (failure.state() != SqlState.UNDEFINED_OBJECT && failure.state() != SqlState.INVALID_SCHEMA_NAME)
        throw failure;
      change.failUnless(ifExists, failure.state(), failure.getMessage());
      return 0;
    }
    if (type.is(PgType.ENUM)) return type.user().oid();
    throw SqlState.DEPENDENT_OBJECTS_STILL_EXIST.error("cannot drop type " + type.sqlName() + " because "
        + (type.array() ? "type " + type.item().sqlName() + " requires it" : "it is required by the database system"));
  }

  /** Reads what follows ALTER TYPE. */
  static void alter(CatalogChange change, TokenReader in) {
    TypeDefinition type = find(change, in);
    change.requireOwner(type.oid());
    if (in.skip("add", "value")) addValue(change, type, in);
    else if (in.skip("rename", "value")) renameValue(change, type, in);
    else if (in.skip("rename", "to")) move(change, type, type.schema(), in.name());
    else if (in.skip("owner", "to")) GrantStatements.changeOwner(change, type.oid(), in);
    else if (in.skip("set", "schema")) {
      String schema = ObjectNames.schemaFor(change, List.of(in.name(), type.name()));
      if (!schema.equals(type.schema())) move(change, type, schema, type.name());
    } else if (in.peek(1).is("attribute") || in.peek(1).isGroup())
      throw SqlState.WRONG_OBJECT_TYPE.error(type.type().sqlName() + " is an enum");
    else throw in.unexpected();
  }

  private static void addValue(CatalogChange change, TypeDefinition type, TokenReader in) {
    boolean ifNotExists = in.skip("if", "not", "exists");
    String label = EnumLabels.valid(label(in));
    boolean isBefore = in.skip("before");
    String neighbor = isBefore || in.skip("after") ? label(in) : null;
    EnumLabels labels = type.labels();
    if (labels.named(label) != null) {
      change.failUnless(ifNotExists, SqlState.DUPLICATE_OBJECT, taken(label));
      return;
    }
    int position = neighbor == null
        ? labels.values().size()
        : labels.positionOf(existing(labels, neighbor)) + (isBefore ? 0 : 1);
    change.put(type.withLabels(labels.inserted(position, change.newOid(), label)));
  }

  private static void renameValue(CatalogChange change, TypeDefinition type, TokenReader in) {
    String old = label(in);
    in.expect("to");
    String label = EnumLabels.valid(label(in));
    EnumValue value = existing(type.labels(), old);
    if (type.labels().named(label) != null) throw SqlState.DUPLICATE_OBJECT.error(taken(label));
    replace(change, type.withLabels(type.labels().renamed(value, label)));
  }

  private static String taken(String label) { return "enum label \"" + label + "\" already exists"; }

  private static EnumValue existing(EnumLabels labels, String label) {
    if (labels.named(label) instanceof EnumValue value) return value;
    throw SqlState.INVALID_PARAMETER_VALUE.error("\"" + label + "\" is not an existing enum label");
  }

  private static void move(CatalogChange change, TypeDefinition type, String schema, String name) {
    claim(change, schema, name);
    replace(change, type.named(schema, name));
  }

  /** Puts a type whose name or labels have changed, and writes the stored expressions that use it anew. */
  static void replace(CatalogChange change, TypeDefinition changed) {
    TypeDefinition old = change.catalog().type(changed.oid());
    change.put(changed);
    for (TableDefinition table : change.catalog().all(TableDefinition.class,
        each -> StoredExpressions.of(each).anyMatch(text -> TypeMentions.includes(text, old))))
      change.put(TypeMentions.renamed(table, List.of(old), change.catalog()));
  }
}
