package io.vertikv.sql.h2;

import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.h2.constraint.Constraint;
import org.h2.constraint.ConstraintReferential;
import org.h2.constraint.ConstraintUnique;
import org.h2.engine.DbObject;
import org.h2.engine.NullsDistinct;
import org.h2.expression.Expression;
import org.h2.index.Index;
import org.h2.index.IndexType;
import org.h2.result.SortOrder;
import org.h2.schema.Schema;
import org.h2.schema.SchemaObject;
import org.h2.table.Column;
import org.h2.table.IndexColumn;
import org.h2.table.Table;
import org.h2.table.TableView;

/** The rows of pg_catalog for one catalog. Immutable once it is made. */
final class PgCatalog {
  static final int CLASS_OID = 1259;
  static final int OWNER_OID = 10;
  private static final int NAMESPACE_OID = 11;
  private static final int HEAP_OID = 2;
  private static final int BTREE_OID = 403;
  private static final int FIRST_USER_OID = 16_384;
  /** Words that H2 reserves and that are not in JDBC's list of standard ones. */
  private static final List<String> KEYWORDS = List.of("if", "ilike", "limit", "minus", "offset", "qualify",
      "returning", "rownum", "top");

  private final Set<String> schemas = new HashSet<>();
  private final Map<List<String>, DbObject> relations = new HashMap<>();
  private final Map<Integer, DbObject> objects = new HashMap<>();
  private final Map<DbObject, Integer> oids = new IdentityHashMap<>();
  /** By table, and by the text of the first column. */
  private final Map<String, Map<String, List<Map<String, Object>>>> rows = new HashMap<>();

  PgCatalog(List<Schema> userSchemas) {
    add("pg_namespace", "oid", NAMESPACE_OID, "nspname", H2Database.PG_CATALOG);
    add("pg_database", "oid", 1, "datname", SessionSettings.DATABASE);
    add("pg_am", "oid", HEAP_OID, "amname", "heap");
    add("pg_am", "oid", BTREE_OID, "amname", "btree");
    KEYWORDS.forEach(word -> add("pg_get_keywords", "word", word));
    for (PgType type : PgType.values()) {
      add("pg_type", "oid", type.oid(), "typname", type.catalogName(), "typlen", type.length(), "typarray",
          type.arrayOid(),
          "typinput", type.catalogName() + "in");
      add("pg_type", "oid", type.arrayOid(), "typname", "_" + type.catalogName(), "typlen", -1, "typelem", type.oid(),
          "typinput",
          "pg_catalog.array_in");
    }
    userSchemas.forEach(this::addSchema);
  }

  /** @param cells names and values by turns, beginning with the first column */
  private void add(String table, Object... cells) {
    Map<String, Object> row = new HashMap<>();
    for (int i = 0; i < cells.length; i += 2) row.put((String) cells[i], cells[i + 1]);
    rows.computeIfAbsent(table, _ -> new LinkedHashMap<>()).computeIfAbsent(cells[1].toString(), _ -> new ArrayList<>())
        .add(row);
  }

  /** @param key of the first column; null: all rows */
  List<Map<String, Object>> rows(String table, String key, SqlContext context) {
    if (table.equals("pg_roles")) return List.of(Map.of("rolname", context.user()));
    if (table.equals("pg_settings"))
      return SessionSettings.names().stream().filter(name -> key == null || key.equals(name))
          .map(name -> Map.<String, Object>of("name", name, "setting", context.settings().get(name))).toList();
    Map<String, List<Map<String, Object>>> byKey = rows.getOrDefault(table, Map.of());
    return key == null ? byKey.values().stream().flatMap(List::stream).toList() : byKey.getOrDefault(key, List.of());
  }

  boolean hasSchema(String name) { return schemas.contains(name); }

  /** Null if there is none. */
  DbObject object(int oid) { return objects.get(oid); }

  /** Null if there is none. */
  DbObject relation(String schema, String name) {
    return relations.get(List.of(schema, name));
  }

  /** A hash of the name, so that it is the same in every process. */
  int oid(DbObject object) {
    Integer known = oids.get(object);
    if (known != null) return known;
    int oid = (object.getType() + object.getTraceSQL()).hashCode() & Integer.MAX_VALUE;
    while (oid < FIRST_USER_OID || objects.containsKey(oid)) oid = Math.max(FIRST_USER_OID, oid + 1);
    objects.put(oid, object);
    oids.put(object, oid);
    return oid;
  }

  private static <T extends DbObject> List<T> byName(Collection<T> objects) {
    return objects.stream().sorted(Comparator.comparing(DbObject::getName)).toList();
  }

  private void addSchema(Schema schema) {
    schemas.add(schema.getName());
    add("pg_namespace", "oid", oid(schema), "nspname", schema.getName());
    byName(schema.getAllSequences()).forEach(sequence -> addClass(sequence, "S"));
    byName(schema.getAllTablesAndViews(null)).forEach(this::addTable);
    byName(schema.getAllIndexes()).forEach(this::addIndex);
    byName(schema.getAllConstraints()).forEach(this::addConstraint);
  }

  private void addClass(SchemaObject object, String kind, Object... more) {
    relations.putIfAbsent(List.of(object.getSchema().getName(), object.getName()), object);
    Stream<Object> cells = Stream.of("oid", oid(object), "relname", object.getName(), "relnamespace",
        oid(object.getSchema()), "relkind", kind);
    add("pg_class", Stream.concat(cells, Arrays.stream(more)).toArray());
    if (object.getComment() != null) add("pg_description", "objoid", oid(object), "description", object.getComment());
  }

  private void addTable(Table table) {
    String schema = table.getSchema().getName();
    if (table instanceof StoredTable stored) {
      List<Constraint.Type> types = new ArrayList<>();
      table.getConstraints().forEach(constraint -> types.add(constraint.getConstraintType()));
      // psql asks for foreign keys only if a table has triggers, which is how PostgreSQL checks them.
      addClass(table, "r", "relam", HEAP_OID, "relhasindex", !stored.storedIndexes().isEmpty(), "relchecks",
          Collections.frequency(types, Constraint.Type.CHECK), "relhastriggers",
          types.contains(Constraint.Type.REFERENTIAL));
      add("pg_tables", "tablename", table.getName(), "schemaname", schema);
    } else {
      addClass(table, "v");
      add("pg_views", "viewname", table.getName(), "schemaname", schema, "definition",
          ((TableView) table).getQuerySQL());
    }
    addColumns(table, table.getColumns());
  }

  private void addColumns(SchemaObject owner, Column[] columns) {
    for (int number = 1; number <= columns.length; number++) {
      Column column = columns[number - 1];
      ColumnType type = H2Values.typeOf(column.getType());
      Expression byDefault = column.getDefaultExpression();
      add("pg_attribute", "attrelid", oid(owner), "attname", column.getName(), "attnum", number, "atttypid", type.oid(),
          "atttypmod",
          PgDefinitions.modifier(column.getType()), "attlen", type.length(), "attnotnull", !column.isNullable(),
          "atthasdef",
          byDefault != null, "attidentity", !column.isIdentity() ? "" : column.isGeneratedAlways() ? "a" : "d",
          "attgenerated",
          column.isGenerated() ? "s" : "");
      if (byDefault != null)
        add("pg_attrdef", "adrelid", oid(owner), "adnum", number, "adbin", PgDefinitions.expression(byDefault));
      if (column.getComment() != null)
        add("pg_description", "objoid", oid(owner), "objsubid", number, "description", column.getComment());
    }
  }

  private void addIndex(Index index) {
    IndexColumn[] columns = index.getIndexColumns();
    IndexType type = index.getIndexType();
    addClass(index, "i", "relam", BTREE_OID);
    addColumns(index, index.getColumns());
    add("pg_index", "indrelid", oid(index.getTable()), "indexrelid", oid(index), "indnatts", columns.length,
        "indnkeyatts",
        columns.length, "indisunique", type.isUnique(), "indisprimary", type.isPrimaryKey(), "indnullsnotdistinct",
        type.getNullsDistinct() == NullsDistinct.NOT_DISTINCT, "indkey", numbers(columns), "indoption",
        Arrays.stream(columns).map(column -> column.sortType & SortOrder.DESCENDING).toArray(Integer[]::new));
    add("pg_indexes", "tablename", index.getTable().getName(), "schemaname", index.getSchema().getName(), "indexname",
        index.getName(),
        "indexdef", PgDefinitions.index(index));
  }

  private static Integer[] numbers(IndexColumn[] columns) {
    return Arrays.stream(columns).map(each -> each.column.getColumnId() + 1).toArray(Integer[]::new);
  }

  private void addConstraint(Constraint constraint) {
    Stream<Object> own = switch (constraint) {
      case ConstraintUnique key ->
        Stream.of("contype", key.getConstraintType() == Constraint.Type.PRIMARY_KEY ? "p" : "u", "conindid",
            oid(key.getIndex()), "conkey", numbers(key.getColumns()));
      case ConstraintReferential key ->
        Stream.of("contype", "f", "conindid", oid(key.getReferencedConstraint().getIndex()), "conkey",
            numbers(key.getColumns()), "confrelid", oid(key.getRefTable()), "confkey", numbers(key.getRefColumns()),
            "confupdtype",
            PgDefinitions.code(key.getUpdateAction()), "confdeltype", PgDefinitions.code(key.getDeleteAction()));
      default -> Stream.of("contype", "c");
    };
    add("pg_constraint",
        Stream.concat(Stream.of("conrelid", oid(constraint.getTable()), "oid", oid(constraint), "conname",
            constraint.getName(), "connamespace", oid(constraint.getSchema())), own).toArray());
  }
}
