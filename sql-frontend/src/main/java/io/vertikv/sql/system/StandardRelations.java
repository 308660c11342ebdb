package io.vertikv.sql.system;

import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.TypeDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.type.ColumnType;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The tables of information_schema on schemas, relations and columns. */
final class StandardRelations {
  private StandardRelations() {}

  static Map<String, Consumer<SystemRows>> sources() {
    return Map.of("information_schema_catalog_name", rows -> rows.add("catalog_name", SessionSettings.DATABASE),
        "schemata", StandardRelations::schemas,
        "tables", StandardRelations::tables, "columns", StandardRelations::columns, "views", StandardRelations::views,
        "sequences", StandardRelations::sequences,
        "view_table_usage", rows -> viewUsage(rows, false), "view_column_usage", rows -> viewUsage(rows, true),
        "column_column_usage", StandardRelations::generatedColumns);
  }

  /** The tables and views that the user has a privilege on. */
  static List<Relation> shown(SystemRows rows) {
    return RelationNames.all(rows.catalog()).stream()
        .filter(each -> RelationNames.isTableOrView(each) && AccessLists.shows(rows.scope(), each.oid())).toList();
  }

  static <T extends Relation> List<T> shown(SystemRows rows, Class<T> kind) {
    return rows.catalog().all(kind).stream().filter(each -> AccessLists.shows(rows.scope(), each.oid())).toList();
  }

  private static void schemas(SystemRows rows) {
    for (SchemaDefinition schema : RelationNames.schemas(rows.catalog()))
      if (AccessLists.shows(rows.scope(), schema.oid()))
        rows.add("schema_name schema_owner", schema.name(), RoleRows.owner(rows.catalog(), schema.oid()));
  }

  private static void tables(SystemRows rows) {
    for (Relation each : shown(rows))
      rows.add("table_schema table_name table_type is_insertable_into", each.schema(), each.name(),
          each.isTemporary() ? "LOCAL TEMPORARY" : RelationNames.kind(each).equals("v") ? "VIEW" : "BASE TABLE",
          each instanceof TableDefinition);
  }

  private static void views(SystemRows rows) {
    for (ViewDefinition view : shown(rows, ViewDefinition.class))
      rows.add("table_schema table_name view_definition", view.schema(), view.name(),
          ObjectTexts.view(rows.scope(), view, false));
  }

  private static void viewUsage(SystemRows rows, boolean byColumn) {
    for (ViewDefinition view : shown(rows, ViewDefinition.class)) {
      DependencyRows.usedColumns(rows.catalog(), view).forEach((oid, numbers) -> {
        Relation used = rows.catalog().relation(oid);
        if (used == null || !RelationNames.isTableOrView(used)) return;
        String names = "view_schema view_name table_schema table_name";
        if (!byColumn) rows.add(names, view.schema(), view.name(), used.schema(), used.name());
        for (ColumnDefinition column : used.columns())
          if (byColumn && numbers.contains(column.number()))
            rows.add(names + " column_name", view.schema(), view.name(), used.schema(), used.name(), column.name());
      });
    }
  }

  /** The columns from which each generated column is computed. jOOQ reads generated columns only if this view exists. */
  private static void generatedColumns(SystemRows rows) {
    for (TableDefinition table : shown(rows, TableDefinition.class))
      for (ColumnDefinition column : table.columns())
        if (column.isGenerated())
          for (String used : table
              .namesOf(ConstraintRows.usedColumns(rows.scope(), table, column.expression(), column.type())))
            rows.add("table_schema table_name column_name dependent_column", table.schema(), table.name(), used,
                column.name());
  }

  private static void sequences(SystemRows rows) {
    for (SequenceDefinition sequence : shown(rows, SequenceDefinition.class)) {
      if (DependencyRows.isOfIdentity(rows.catalog(), sequence)) continue;
      rows.add("sequence_schema sequence_name", sequence.schema(), sequence.name());
      rows.set("start_value increment minimum_value maximum_value cycle_option", RelationRows.options(sequence));
      type(rows, sequence.type().single());
    }
  }

  private static void columns(SystemRows rows) {
    for (Relation relation : shown(rows)) {
      for (ColumnDefinition column : relation.columns()) {
        ColumnType type = column.type();
        rows.add("table_schema table_name column_name ordinal_position dtd_identifier", relation.schema(),
            relation.name(), column.name(), column.number(), column.number());
        rows.set("is_nullable is_updatable is_generated", !column.notNull(), relation instanceof TableDefinition,
            column.isGenerated() ? "ALWAYS" : "NEVER");
        rows.set("udt_name", (type.array() ? "_" : "") + type.elementName());
        if (type.user() != null && rows.catalog().type(type.user().oid()) instanceof TypeDefinition declared)
          rows.set("udt_schema", declared.schema());
        type(rows, type);
        if (column.expression() != null)
          rows.set(column.isGenerated() ? "generation_expression" : "column_default",
              ObjectTexts.expression(rows.scope(), relation, column.expression(), type, false));
        if (!column.isIdentity()) continue;
        rows.set("is_identity identity_generation", true,
            column.generation() == ColumnDefinition.Generation.IDENTITY_ALWAYS ? "ALWAYS" : "BY DEFAULT");
        rows.set("identity_start identity_increment identity_minimum identity_maximum identity_cycle",
            RelationRows.options(rows.catalog().sequence(column.sequence())));
      }
    }
  }

  private static void type(SystemRows rows, ColumnType type) {
    rows.set("data_type", type.item() != null ? "ARRAY" : type.user() != null ? "USER-DEFINED" : type.sqlName());
    TypeSize.set(rows, type);
  }
}
