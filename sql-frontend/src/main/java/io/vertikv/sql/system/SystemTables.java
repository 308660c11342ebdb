package io.vertikv.sql.system;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.SystemTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The tables of pg_catalog and information_schema. Their rows are computed from the catalog of the statement that reads them. */
public final class SystemTables {
  private static final Map<String, SystemTable> TABLES = tables();

  private SystemTables() {}

  /** Null if there is none. @throws SqlError if only PostgreSQL has it */
  public static SystemTable named(String schema, String name) {
    if (!TableShape.schemaOf(name).equals(schema)) return null;
    if (TableShapes.lacks(name)) throw SqlError.unsupported(schema + "." + name);
    return TABLES.get(name);
  }

  /** Adds the functions on these tables and on the session. */
  public static void register(FunctionTable table) {
    OidNames.register(table);
    ObjectTexts.register(table);
    ObjectIdentities.register(table);
    TypeSize.register(table);
    ObjectComments.register(table);
    AccessLists.register(table);
    FunctionRows.register(table);
    RelationSizes.register(table);
    SessionFacts.register(table);
  }

  private static Map<String, SystemTable> tables() {
    Map<String, Consumer<SystemRows>> sources = new HashMap<>();
    List.of(RelationRows.sources(), ConstraintRows.sources(), DependencyRows.sources(), TypeRows.sources(),
        EnumRows.sources(),
        FunctionRows.sources(), RoleRows.sources(), ExtensionRows.sources(), RelationSizes.sources(),
        ObjectComments.sources(), AccessLists.sources(), SessionFacts.sources(), StandardRelations.sources(),
        StandardConstraints.sources()).forEach(sources::putAll);
    return TableShapes.all().stream()
        .collect(Collectors.toUnmodifiableMap(TableShape::name, shape -> table(shape, sources.get(shape.name()))));
  }

  /** @param source null if the table has only its fixed rows */
  private static SystemTable table(TableShape shape, Consumer<SystemRows> source) {
    return new SystemTable(shape.oid(), shape.schema(), shape.name(), shape.columns(), scope -> {
      SystemRows rows = new SystemRows(scope, shape);
      if (source != null) source.accept(rows);
      return rows.all();
    });
  }
}
