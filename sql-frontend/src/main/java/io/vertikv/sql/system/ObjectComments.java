package io.vertikv.sql.system;

import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.ExtensionDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import java.util.Map;
import java.util.function.Consumer;

/** pg_description and the functions that read it. */
final class ObjectComments {
  /** pg_dump writes a statement if the schema public has another comment. */
  private static final String OF_PUBLIC = "standard public schema";

  private ObjectComments() {}

  static Map<String, Consumer<SystemRows>> sources() { return Map.of("pg_description", ObjectComments::all); }

  static void register(FunctionTable table) {
    table.add("obj_description(oid) text stable", call -> comment(ObjectTexts.readable(call), call.integer(0)));
    table.add("obj_description(oid, name) text stable",
        call -> listedIn(call.scope().catalog(), call.integer(0)).equals(call.text(1))
            ? comment(ObjectTexts.readable(call), call.integer(0))
            : null);
    table.add("col_description(oid, int4) text stable",
        call -> ObjectTexts.relation(call, 0) == null || call.integer(1) >= SqlCatalog.FIRST_OID
            ? null
            : call.scope().catalog().comment(call.integer(0), (int) call.integer(1)));
    // Databases and roles take no comments.
    table.add("shobj_description(oid, name) text stable", _ -> null);
  }

  private static String comment(SqlCatalog catalog, long oid) {
    String given = catalog.comment(oid, 0);
    if (given == null && catalog.object(oid) instanceof ExtensionDefinition extension)
      return ExtensionRows.COMMENTS.get(extension.name());
    return given == null && oid == SchemaDefinition.PUBLIC.oid() ? OF_PUBLIC : given;
  }

  private static String listedIn(SqlCatalog catalog, long oid) {
    if (catalog.object(oid) instanceof SchemaDefinition) return "pg_namespace";
    if (catalog.object(oid) instanceof ExtensionDefinition) return "pg_extension";
    if (catalog.type(oid) != null) return "pg_type";
    return RelationNames.withOid(catalog, oid) == null ? "pg_constraint" : "pg_class";
  }

  private static void all(SystemRows rows) {
    SqlCatalog catalog = rows.catalog();
    for (CatalogObject object : catalog.all(CatalogObject.class)) {
      add(rows, object.oid(), 0, comment(catalog, object.oid()));
      if (object instanceof Relation relation)
        for (ColumnDefinition column : relation.columns())
          add(rows, object.oid(), column.number(), catalog.comment(object.oid(), column.number()));
      if (!(object instanceof TableDefinition table)) continue;
      for (IndexDefinition index : table.indexes()) add(rows, index.oid(), 0, comment(catalog, index.oid()));
      for (TableConstraint constraint : table.constraints())
        add(rows, constraint.oid(), 0, comment(catalog, constraint.oid()));
    }
  }

  private static void add(SystemRows rows, long oid, int column, String text) {
    if (text != null)
      rows.add("objoid classoid objsubid description", oid, TableShapes.named(listedIn(rows.catalog(), oid)).oid(),
          column, text);
  }
}
