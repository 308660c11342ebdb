package io.vertikv.sql.system;

import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TypeDefinition;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.EnumValue;
import io.vertikv.sql.type.NamedOid;
import io.vertikv.sql.type.PgType;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Consumer;

/** The enum types in pg_type, and pg_enum. */
final class EnumRows {
  private EnumRows() {}

  static Map<String, Consumer<SystemRows>> sources() { return Map.of("pg_enum", EnumRows::labels); }

  /** In the order of their creation, which programs that do not sort them get from PostgreSQL too. */
  private static void labels(SystemRows rows) {
    for (TypeDefinition type : rows.catalog().all(TypeDefinition.class))
      for (EnumValue value : type.labels().values().stream().sorted(Comparator.comparingLong(EnumValue::oid)).toList())
        rows.add("oid enumtypid enumsortorder enumlabel", value.oid(), type.oid(), (double) value.sortOrder(),
            value.label());
  }

  static void types(SystemRows rows) {
    for (TypeDefinition type : rows.catalog().all(TypeDefinition.class)) {
      long schema = RelationNames.schemaOid(rows.catalog(), type.schema());
      long owner = RoleRows.ownerOid(rows.catalog(), type.oid());
      long array = DerivedOid.ARRAY_TYPE.of(type.oid());
      rows.add("oid typname typtype typcategory typarray", type.oid(), type.name(), "e", "E", array);
      rows.set(TypeRows.FUNCTIONS, new NamedOid(3506, "enum_in"), new NamedOid(3507, "enum_out"),
          new NamedOid(3532, "enum_recv"), new NamedOid(3533, "enum_send"));
      complete(rows, type.oid(), schema, owner);
      TypeRows.array(rows, array, type.oid(), type.name());
      complete(rows, array, schema, owner);
    }
  }

  private static void complete(SystemRows rows, long oid, long schema, long owner) {
    TypeRows.Storage storage = storage(oid);
    rows.set("typnamespace typowner typlen typbyval typalign typstorage", schema, owner, storage.length(),
        storage.byValue(), storage.alignment(), storage.strategy());
  }

  /** Of an enum type or its array. */
  static TypeRows.Storage storage(long oid) {
    return DerivedOid.ARRAY_TYPE.source(oid) == 0
        ? new TypeRows.Storage((long) PgType.ENUM.length(), true, "i", "p", 0L)
        : new TypeRows.Storage(-1L, false, "i", "x", 0L);
  }

  /** An enum type or its array; null for the OID of anything else. */
  static ColumnType withOid(SqlCatalog catalog, long oid) {
    long element = DerivedOid.ARRAY_TYPE.source(oid);
    TypeDefinition found = catalog.type(element == 0 ? oid : element);
    if (found == null) return null;
    return element == 0 ? ColumnType.of(found.type()) : ColumnType.of(found.type()).asArray();
  }
}
