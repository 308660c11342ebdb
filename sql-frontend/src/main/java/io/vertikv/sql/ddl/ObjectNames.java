package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.SystemTable;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.setting.SessionSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the objects that a statement names, and chooses names as PostgreSQL does. */
final class ObjectNames {
  private static final int NAME_BYTES_MAX = 63;

  private ObjectNames() {}

  static boolean isSystemSchema(String name) {
    return name.equals(StatementScope.PG_CATALOG) || name.equals("information_schema") || name.equals("pg_functions");
  }

  static SqlError ofTheSystem() {
    return SqlState.INSUFFICIENT_PRIVILEGE.error("the system's schemas cannot be changed");
  }

  /** Null if the name has none. */
  private static String schemaOf(List<String> name) {
    if (name.size() > 2 && !name.getFirst().equals(SessionSettings.DATABASE))
      throw SqlError.unsupported("a reference to another database");
    return name.size() > 1 ? name.get(name.size() - 2) : null;
  }

  /** The schema that the name has, or else the first of the search path. */
  private static String intendedSchema(CatalogChange change, List<String> name) {
    String written = schemaOf(name);
    if (written == null)
      return change.scope().searchPath(false).stream().findFirst()
          .orElseThrow(() -> SqlState.INVALID_SCHEMA_NAME.error("no schema has been selected to create in"));
    return written.equals(SchemaDefinition.TEMPORARY_ALIAS) ? SchemaDefinition.TEMPORARY.name() : written;
  }

  /** Where a new table, view or sequence of this name goes. */
  static String schemaFor(CatalogChange change, List<String> name, Persistence persistence) {
    if (persistence == Persistence.TEMPORARY && schemaOf(name) == null) return change.temporarySchema();
    if (CatalogChange.isTemporary(intendedSchema(change, name))) {
      if (persistence != Persistence.UNLOGGED) return change.temporarySchema();
      throw SqlState.INVALID_TABLE_DEFINITION.error("only temporary relations may be created in temporary schemas");
    }
    String schema = schemaFor(change, name);
    if (persistence != Persistence.TEMPORARY) return schema;
    throw SqlState.INVALID_TABLE_DEFINITION.error("cannot create temporary relation in non-temporary schema");
  }

  /** Where a new permanent object of this name goes. */
  static String schemaFor(CatalogChange change, List<String> name) {
    String schema = intendedSchema(change, name);
    if (CatalogChange.isTemporary(schema)) throw SqlError.unsupported("putting this object into the temporary schema");
    if (change.scope().rights().has(Privilege.CREATE, change.schema(schema).oid())) return schema;
    throw SqlState.INSUFFICIENT_PRIVILEGE.error("permission denied for schema " + schema);
  }

  /** False if the name is taken and may be. */
  static boolean claim(CatalogChange change, String schema, String name, boolean ifNotExists) {
    boolean free = change.catalog().oidOf(schema, name) == 0;
    if (!free) change.failUnless(ifNotExists, SqlState.DUPLICATE_TABLE, "relation \"" + name + "\" already exists");
    return free;
  }

  /** The OID of a relation or an index; 0 if there is none. */
  static long lookUp(CatalogChange change, List<String> name, boolean ifExists) {
    if (change.scope().relation(name) instanceof SystemTable) throw ofTheSystem();
    String written = schemaOf(name);
    if (written != null && !ifExists) change.schema(change.catalog().resolveSchema(written));
    for (String schema : written == null ? change.scope().searchPath(true) : List.of(written)) {
      long oid = change.catalog().oidOf(schema, name.getLast());
      if (oid != 0) return oid;
    }
    return 0;
  }

  /** Returns an OID, or 0 if the object is absent and may be. @param kind table, view, sequence or index; relation for any of them */
  static long find(CatalogChange change, String kind, List<String> name, boolean ifExists) {
    long oid = lookUp(change, name, ifExists);
    if (oid == 0)
      change.failUnless(ifExists, SqlState.UNDEFINED_TABLE,
          "relation \"" + String.join(".", name) + "\" does not exist");
    else if (!kind.equals("relation")
        && !kind.equals(change.catalog().object(oid) == null ? "index" : change.catalog().object(oid).kind()))
      throw SqlState.WRONG_OBJECT_TYPE
          .error("\"" + name.getLast() + "\" is not " + (kind.equals("index") ? "an " : "a ") + kind);
    return oid;
  }

  static TableDefinition table(CatalogChange change, List<String> name) {
    return change.table(find(change, "table", name, false));
  }

  /** For an index or a sequence of a table. */
  static String forRelation(SqlCatalog catalog, TableDefinition table, List<String> columns, String suffix) {
    return choose(table.name(), columns, suffix,
        name -> catalog.oidOf(table.schema(), name) != 0 || table.constraint(name) != null);
  }

  static String forConstraint(SqlCatalog catalog, TableDefinition table, List<String> columns, String suffix) {
    String plain = choose(table.name(), columns, suffix, _ -> false);
    if (withConstraint(catalog, table.schema(), plain) == null) return plain;
    // Many numbers may be taken, so the schema is not searched again for each.
    Set<String> taken = catalog.all(TableDefinition.class, each -> each.schema().equals(table.schema())).stream()
        .flatMap(each -> each.constraints().stream()).map(TableConstraint::name).collect(Collectors.toSet());
    return choose(table.name(), columns, suffix, taken::contains);
  }

  /** Null if no table of the schema has a constraint of this name. */
  static TableDefinition withConstraint(SqlCatalog catalog, String schema, String name) {
    return catalog.all(TableDefinition.class, table -> table.schema().equals(schema) && table.constraint(name) != null)
        .stream().findFirst().orElse(null);
  }

  /** The longer of the two first parts is shortened until the name fits. A number makes it unique. */
  static String choose(String table, List<String> columns, String suffix, Predicate<String> isTaken) {
    byte[] first = table.getBytes(StandardCharsets.UTF_8);
    byte[] second = String.join("_", columns).getBytes(StandardCharsets.UTF_8);
    for (int number = 0;; number++) {
      String end = "_" + suffix + (number == 0 ? "" : Integer.toString(number));
      int room = NAME_BYTES_MAX - end.length() - (columns.isEmpty() ? 0 : 1);
      int ofSecond = Math.min(second.length, Math.max(room / 2, room - first.length));
      String name = cut(first, room - ofSecond) + (columns.isEmpty() ? "" : "_" + cut(second, ofSecond)) + end;
      if (!isTaken.test(name)) return name;
    }
  }

  /** The text is shortened until the name fits. @param end in ASCII */
  static String fitting(String text, String end) {
    return cut(text.getBytes(StandardCharsets.UTF_8), NAME_BYTES_MAX - end.length()) + end;
  }

  private static String cut(byte[] text, int bytes) {
    int end = Math.min(bytes, text.length);
    while (end < text.length && (text[end] & 0xC0) == 0x80) end--;
    return new String(text, 0, end, StandardCharsets.UTF_8);
  }
}
