package io.vertikv.sql.system;

import static io.vertikv.sql.text.Keywords.quotedIfNeeded;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.RecordValue;
import io.vertikv.sql.type.ResultColumn;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code pg_identify_object} for the kinds of objects in pg_depend. Liquibase orders a generated changelog by these names. */
final class ObjectIdentities {
  private static final List<ResultColumn> FIELDS = Stream.of("type", "schema", "name", "identity")
      .map(name -> new ResultColumn(name, PgType.TEXT.single())).toList();
  /** The kind of an object that does not exist, by the system table that would list it. */
  private static final Map<String, String> KINDS = Map.of("pg_class", "relation", "pg_type", "type", "pg_constraint",
      "constraint", "pg_attrdef", "default value", "pg_rewrite", "rule", "pg_namespace", "schema", "pg_extension",
      "extension");
  private static final Map<String, String> RELATION_KINDS = Map.of("r", "table", "v", "view", "i", "index", "S",
      "sequence");
  /** The SQL standard names these types by keywords, which take no schema. */
  private static final Set<String> KEYWORD_TYPES = Set.of("bool", "int2", "int4", "int8", "float4", "float8",
      "numeric", "bpchar", "varchar", "time", "timestamp", "timestamptz", "interval");

  private final StatementScope scope;
  private final TableShape table;
  /** The object's row in that table; null if the object does not exist. */
  private final Object[] row;

  private ObjectIdentities(StatementScope scope, TableShape table, long oid) {
    this.scope = scope;
    this.table = table;
    row = scope.shared(List.of(ObjectIdentities.class, table.oid(), scope.catalog()),
        () -> SystemTables.named(table.schema(), table.name()).rows().apply(scope).stream()
            .collect(Collectors.toMap(each -> table.value(each, "oid"), each -> each)))
        .get(oid);
  }

  static void register(FunctionTable table) {
    table.add("pg_identify_object(classid oid, objid oid, objsubid int4) "
        + "(type text, schema text, name text, identity text) stable", ObjectIdentities::identify);
  }

  private static RecordValue identify(CallArguments call) {
    ObjectTexts.readable(call);
    TableShape table = TableShapes.withOid(call.integer(0));
    if (table == null || !KINDS.containsKey(table.name()))
      throw SqlError.unsupported("pg_identify_object for the catalog with OID " + call.integer(0));
    return new ObjectIdentities(call.scope(), table, call.integer(1)).identity(call.integer(2));
  }

  private RecordValue identity(long column) {
    String kind = KINDS.get(table.name());
    if (row == null) return record(kind, null, null, null);
    return switch (table.name()) {
      case "pg_class" -> ofRelation(column);
      case "pg_type" -> record(kind, schema("typnamespace"), quoted("typname"), typeName());
      case "pg_constraint" ->
        record("table constraint", schema("connamespace"), null, quoted("conname") + " on " + qualified("conrelid"));
      case "pg_attrdef" ->
        record(kind, null, null, "for " + qualifiedColumn("adrelid", number("adnum")));
      case "pg_rewrite" -> record(kind, null, null, quoted("rulename") + " on " + qualified("ev_class"));
      case "pg_namespace" -> record(kind, null, quoted("nspname"), quoted("nspname"));
      default -> record(kind, null, quoted("extname"), quoted("extname"));
    };
  }

  private RecordValue ofRelation(long column) {
    String kind = RELATION_KINDS.get(text("relkind"));
    return record(column == 0 ? kind : kind + " column", schema("relnamespace"), quoted("relname"),
        column == 0 ? qualified("oid") : qualifiedColumn("oid", column));
  }

  private String typeName() {
    if (text("typname").startsWith("_") && number("typelem") != 0)
      return new ObjectIdentities(scope, table, number("typelem")).typeName() + "[]";
    return TypeRows.isBuiltIn(number("oid")) && KEYWORD_TYPES.contains(text("typname"))
        ? TypeRows.shown(scope, number("oid"), null)
        : schema("typnamespace") + "." + quoted("typname");
  }

  private String qualifiedColumn(String relationCell, long number) {
    for (ColumnDefinition column : relation(relationCell).columns())
      if (column.number() == number) return qualified(relationCell) + "." + quotedIfNeeded(column.name());
    throw SqlError.unsupported("pg_identify_object for a system, dropped or missing column");
  }

  private String qualified(String cell) { return RelationNames.qualified(relation(cell)); }

  private Relation relation(String cell) { return RelationNames.withOid(scope.catalog(), number(cell)); }

  private String schema(String cell) { return quotedIfNeeded(RelationNames.schemaName(scope.catalog(), number(cell))); }

  private String quoted(String cell) { return quotedIfNeeded(text(cell)); }

  private String text(String cell) { return (String) table.value(row, cell); }

  private long number(String cell) { return (Long) table.value(row, cell); }

  private static RecordValue record(String kind, String schema, String name, String identity) {
    return new RecordValue(FIELDS, Arrays.asList(kind, schema, name, identity));
  }
}
