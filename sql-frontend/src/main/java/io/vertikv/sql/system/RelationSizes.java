package io.vertikv.sql.system;

import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.table.StoredRow;
import io.vertikv.sql.table.TableRows;
import io.vertikv.sql.type.TextForm;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Estimates the bytes of tables and indexes from the number of rows and the texts of the first ones, in PostgreSQL's pages. */
final class RelationSizes {
  private static final int PAGE_BYTES = 8_192;
  private static final int SAMPLE_ROWS = 64;
  private static final int KEY_BYTES = 16;
  private static final List<String> UNITS = List.of("bytes", "kB", "MB", "GB", "TB", "PB");
  private static final int UNIT_BITS = 10;
  /** From here on, the next unit is used. */
  private static final BigDecimal UNIT_LIMIT = BigDecimal.valueOf(10 << UNIT_BITS);

  private RelationSizes() {}

  /** There are no statistics, but programs use these as lists of tables and indexes. */
  static Map<String, Consumer<SystemRows>> sources() {
    Consumer<SystemRows> names = rows -> rows.catalog().all(TableDefinition.class)
        .forEach(table -> rows.add("relid schemaname relname", table.oid(), table.schema(), table.name()));
    Consumer<SystemRows> indexes = rows -> ListedIndex.all(rows.catalog())
        .forEach(index -> rows.add("relid indexrelid schemaname relname indexrelname", index.table().oid(), index.oid(),
            index.schema(), index.table().name(), index.name()));
    return Map.of("pg_statio_all_tables", names, "pg_statio_user_tables", names, "pg_stat_user_tables", names,
        "pg_stat_user_indexes", indexes);
  }

  static void register(FunctionTable table) {
    for (String name : List.of("pg_relation_size", "pg_table_size"))
      table.add(name + "(regclass) int8 volatile", call -> size(call, true, false));
    table.add("pg_indexes_size(regclass) int8 volatile", call -> size(call, false, true));
    table.add("pg_total_relation_size(regclass) int8 volatile", call -> size(call, true, true));
    for (String type : List.of("name", "oid"))
      table.add("pg_database_size(" + type + ") int8 volatile",
          call -> SessionFacts.database(call.get(0)) == 0
              ? null
              : (Object) sum(call.scope(), RelationNames.all(ObjectTexts.readable(call)).stream()));
    table.add("pg_size_pretty(int8) text", call -> withUnit(BigDecimal.valueOf(call.integer(0))));
    table.add("pg_size_pretty(numeric) text", call -> withUnit(call.numeric(0)));
  }

  private static Object size(CallArguments call, boolean itself, boolean indexes) {
    Relation relation = ObjectTexts.relation(call, 0);
    if (relation == null) return null;
    return (itself ? bytes(call.scope(), relation) : 0)
        + (indexes && relation instanceof TableDefinition table ? sum(call.scope(), ListedIndex.of(table)) : 0);
  }

  private static long sum(StatementScope scope, Stream<? extends Relation> relations) {
    return relations.mapToLong(each -> bytes(scope, each)).sum();
  }

  private static long bytes(StatementScope scope, Relation relation) {
    return PAGE_BYTES * switch (relation) {
      case TableDefinition table -> pages(scope, table, table.layout().fields());
      case ListedIndex(TableDefinition table, IndexDefinition index) -> 1 + pages(scope, table, index.columns());
      default -> RelationNames.kind(relation).equals("v") ? 0L : 1L;
    };
  }

  private static long pages(StatementScope scope, TableDefinition table, List<Integer> columns) {
    double[] bytes = scope.shared(List.of(RelationSizes.class, table.oid()), () -> bytesByField(scope, table));
    return (long) Math.ceil((bytes[0] + columns.stream().mapToDouble(number -> bytes[number]).sum()) / PAGE_BYTES);
  }

  /** Of all rows, by the numbers of the columns; the keys come first. */
  private static double[] bytesByField(StatementScope scope, TableDefinition table) {
    TableRows rows = TableRows.of(scope, table);
    Supplier<StoredRow> sample = rows.all(SAMPLE_ROWS);
    double[] bytes = new double[table.layout().missing().size()];
    int count = 0;
    for (StoredRow row; count < SAMPLE_ROWS && (row = sample.get()) != null; count++) {
      bytes[0] += KEY_BYTES;
      for (int i = 0; i < row.values().length; i++) {
        ColumnDefinition column = table.columns().get(i);
        if (row.values()[i] != null)
          bytes[column.number()] += TextForm.write(column.type(), row.values()[i], scope.zone()).length();
      }
    }
    double factor = count < SAMPLE_ROWS ? 1 : (double) rows.count() / count;
    return Arrays.stream(bytes).map(each -> each * factor).toArray();
  }

  private static String withUnit(BigDecimal bytes) {
    BigDecimal shown = bytes;
    int unit = 0;
    while (shown.abs().compareTo(UNIT_LIMIT) >= 0 && unit < UNITS.size() - 1)
      shown = bytes.divide(BigDecimal.valueOf(1L << (UNIT_BITS * ++unit)), 0, RoundingMode.HALF_UP);
    return shown.toPlainString() + " " + UNITS.get(unit);
  }
}
