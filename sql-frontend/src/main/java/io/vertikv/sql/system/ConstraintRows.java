package io.vertikv.sql.system;

import io.vertikv.sql.analysis.RowExpression;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The tables of pg_catalog on indexes and constraints. */
final class ConstraintRows {
  private static final int DESCENDING = 1;
  private static final int NULLS_FIRST = 2;

  private ConstraintRows() {}

  static Map<String, Consumer<SystemRows>> sources() {
    return Map.of("pg_index", ConstraintRows::indexes, "pg_indexes", ConstraintRows::indexTexts, "pg_constraint",
        ConstraintRows::constraints);
  }

  private static void indexes(SystemRows rows) {
    for (ListedIndex listed : ListedIndex.all(rows.catalog())) {
      IndexDefinition index = listed.index();
      List<ColumnDefinition> columns = listed.columns();
      rows.add("indexrelid indrelid indnatts indnkeyatts indkey", index.oid(), listed.table().oid(), columns.size(),
          columns.size(), index.columns());
      rows.set("indisunique indisprimary indnullsnotdistinct", index.isUnique(), index.isPrimary(),
          listed.hasEqualNulls());
      rows.set("indcollation",
          columns.stream().map(column -> TypeRows.storage(column.type().oid()).collation()).toList());
      rows.set("indclass", columns.stream().map(listed::operatorClass).toList());
      rows.set("indoption", index.layout().parts().stream()
          .map(part -> (part.descending() ? DESCENDING : 0) | (part.nullsLast() ? 0 : NULLS_FIRST)).toList());
    }
  }

  private static void indexTexts(SystemRows rows) {
    for (ListedIndex index : ListedIndex.all(rows.catalog()))
      rows.add("schemaname tablename indexname indexdef", index.schema(), index.table().name(), index.name(),
          ObjectTexts.index(rows.scope(), index, false));
  }

  private static void constraints(SystemRows rows) {
    for (TableDefinition table : rows.catalog().all(TableDefinition.class)) {
      for (TableConstraint constraint : table.constraints()) {
        List<Integer> columns = columns(rows.scope(), table, constraint);
        rows.add("oid conname connamespace conrelid", constraint.oid(), constraint.name(),
            RelationNames.schemaOid(rows.catalog(), table.schema()), table.oid());
        rows.set("conkey confupdtype confdeltype confmatchtype", columns.isEmpty() ? null : columns, " ", " ", " ");
        switch (constraint) {
          case TableConstraint.Key key -> rows.set("contype conindid", table.isPrimary(key) ? "p" : "u", key.index());
          case TableConstraint.Check check ->
            rows.set("contype conbin convalidated connoinherit", "c", check.expression(), check.validated(), false);
          case TableConstraint.ForeignKey key -> {
            rows.set("contype conindid confrelid confkey convalidated", "f", key.parentIndex(), key.parent(),
                key.parentColumns(), key.validated());
            rows.set("confupdtype confdeltype confmatchtype", code(key.onUpdate()), code(key.onDelete()), "s");
            rows.set("condeferrable condeferred", timing(key));
          }
        }
      }
    }
  }

  /** Whether it is deferrable, and whether it is deferred at first. */
  static Object[] timing(TableConstraint.ForeignKey key) {
    return new Object[]{key.timing() != TableConstraint.Timing.NOT_DEFERRABLE,
        key.timing() == TableConstraint.Timing.INITIALLY_DEFERRED};
  }

  /** The numbers of the table's columns that it constrains. */
  static List<Integer> columns(StatementScope scope, TableDefinition table, TableConstraint constraint) {
    return switch (constraint) {
      case TableConstraint.Key key -> table.index(key.index()).columns();
      case TableConstraint.ForeignKey key -> key.columns();
      case TableConstraint.Check check -> usedColumns(scope, table, check.expression(), PgType.BOOL.single());
    };
  }

  /** The numbers of the table's columns that a stored expression reads. */
  static List<Integer> usedColumns(StatementScope scope, TableDefinition table, String expression, ColumnType type) {
    return ObjectTexts.analyzed(() -> RowExpression.of(scope, table, expression, type).columns(), Set.<Integer>of())
        .stream().map(position -> table.columns().get(position).number()).toList();
  }

  private static String code(TableConstraint.Action action) {
    return switch (action) {
      case NO_ACTION -> "a";
      case RESTRICT -> "r";
      case CASCADE -> "c";
      case SET_NULL -> "n";
      case SET_DEFAULT -> "d";
    };
  }
}
