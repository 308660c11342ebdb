package io.vertikv.sql.system;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.UserTypes;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.text.TypeNames;
import io.vertikv.sql.type.ByteText;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.NamedOid;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.UserType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** pg_type, and the names of types. Each of the user's tables and views has a type for its rows. */
final class TypeRows {
  private static final TableShape SHAPE = TableShapes.named("pg_type");
  static final String FUNCTIONS = "typinput typoutput typreceive typsend";
  /** The row of a type, by its own OID and by that of its array. */
  private static final Map<Long, Object[]> BUILT_IN = builtIn();

  /** What pg_attribute repeats of a column's type. */
  record Storage(Object length, Object byValue, Object alignment, Object strategy, Object collation) {}

  private TypeRows() {}

  static Map<String, Consumer<SystemRows>> sources() { return Map.of("pg_type", TypeRows::types); }

  private static Map<Long, Object[]> builtIn() {
    Map<Long, Object[]> rows = new HashMap<>();
    for (Object[] row : SHAPE.fixedRows())
      for (String column : List.of("oid", "typarray")) rows.put((Long) SHAPE.value(row, column), row);
    rows.remove(0L);
    return Map.copyOf(rows);
  }

  static boolean isBuiltIn(long oid) { return BUILT_IN.containsKey(oid); }

  /** Of a type that a column can have. */
  static Storage storage(long oid) {
    Object[] row = BUILT_IN.get(oid);
    if (row == null) return EnumRows.storage(oid);
    Object alignment = SHAPE.value(row, "typalign");
    Object collation = SHAPE.value(row, "typcollation");
    if (!row[0].equals(oid)) return new Storage(-1L, false, alignment.equals("d") ? "d" : "i", "x", collation);
    return new Storage(SHAPE.value(row, "typlen"), SHAPE.value(row, "typbyval"), alignment,
        SHAPE.value(row, "typstorage"), collation);
  }

  /** 0 if it has none. */
  static long rowType(Relation relation) {
    return relation instanceof TableDefinition || relation instanceof ViewDefinition
        ? DerivedOid.ROW_TYPE.of(relation.oid())
        : 0;
  }

  /** Of a row type or its array; else 0. */
  private static long relationOf(long type) {
    return Math.max(DerivedOid.ROW_TYPE.source(type), DerivedOid.ARRAY_TYPE.source(type));
  }

  private static void types(SystemRows rows) {
    for (Object[] element : SHAPE.fixedRows()) {
      long oid = (Long) SHAPE.value(element, "typarray");
      if (oid == 0) continue;
      array(rows, oid, element[0], element[1]);
      rows.set("typalign typcollation typmodin typmodout", storage(oid).alignment, storage(oid).collation,
          SHAPE.value(element, "typmodin"), SHAPE.value(element, "typmodout"));
      if (oid == PgType.RECORD.arrayOid()) rows.set("typtype typcategory", "p", "P");
    }
    EnumRows.types(rows);
    Object[] ofRecords = Stream.of(FUNCTIONS.split(" ", -1))
        .map(column -> SHAPE.value(BUILT_IN.get((long) PgType.RECORD.oid()), column)).toArray();
    for (Relation relation : rows.catalog().all(Relation.class)) {
      if (rowType(relation) == 0) continue;
      long schema = RelationNames.schemaOid(rows.catalog(), relation.schema());
      long owner = RoleRows.ownerOid(rows.catalog(), relation.oid());
      long array = DerivedOid.ARRAY_TYPE.of(relation.oid());
      rows.add("oid typname typnamespace typowner typtype typcategory typrelid typarray", rowType(relation),
          relation.name(), schema, owner, "c", "C", relation.oid(), array);
      rows.set(FUNCTIONS, ofRecords);
      array(rows, array, rowType(relation), relation.name());
      rows.set("typnamespace typowner", schema, owner);
    }
  }

  static void array(SystemRows rows, long oid, Object element, Object elementName) {
    rows.add("oid typname typcategory typelem", oid, ByteText.name("_" + elementName), "A", element);
    rows.set(FUNCTIONS + " typanalyze typsubscript", new NamedOid(750, "array_in"), new NamedOid(751, "array_out"),
        new NamedOid(2400, "array_recv"),
        new NamedOid(2401, "array_send"), new NamedOid(3816, "array_typanalyze"),
        new NamedOid(6179, "array_subscript_handler"));
  }

  /** As {@code format_type}; null if there is no such type. @param modifier may be null */
  static String shown(StatementScope scope, long oid, Long modifier) {
    Object[] row = BUILT_IN.get(oid);
    if (row == null) {
      if (oid < SqlCatalog.FIRST_OID) throw SqlError.unsupported("the type with OID " + oid);
      if (EnumRows.withOid(scope.catalog(), oid) instanceof ColumnType type) return UserTypes.shown(scope, type);
      String name = RelationNames.shown(scope, relationOf(oid));
      return name == null || DerivedOid.ARRAY_TYPE.source(oid) == 0 ? name : name + "[]";
    }
    boolean array = !row[0].equals(oid);
    for (PgType each : PgType.values()) {
      if (each.oid() != (Long) row[0]) continue;
      ColumnType type = new ColumnType(each, array);
      return modifier == null || ((NamedOid) SHAPE.value(row, "typmodout")).oid() == 0
          ? type.sqlName()
          : type.withModifier(modifier.intValue()).declaration();
    }
    return row[1] + (array ? "[]" : "");
  }

  /** 0 if there is none. */
  static long oid(StatementScope scope, String text) {
    ColumnType type = new TokenReader(SqlLexer.tokens(text)).whole(TypeNames::read);
    if (!(type.user() instanceof UserType.Written(List<String> name))) return type.oid();
    if (UserTypes.named(scope, name) != null) return UserTypes.resolved(scope, type).oid();
    Relation relation = scope.relation(name);
    if (rowType(relation) == 0) return 0;
    return type.array() ? DerivedOid.ARRAY_TYPE.of(relation.oid()) : rowType(relation);
  }

  /** Null if there is no such type. */
  static Boolean isVisible(StatementScope scope, long oid) {
    if (isBuiltIn(oid)) return true;
    if (EnumRows.withOid(scope.catalog(), oid) instanceof ColumnType type)
      return UserTypes.isVisible(scope, type.user());
    Relation relation = RelationNames.withOid(scope.catalog(), relationOf(oid));
    return relation == null ? null : RelationNames.isVisible(scope, relation);
  }
}
