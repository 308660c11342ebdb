package io.vertikv.sql.schema;

import java.util.List;

/** What has a name in a schema, and can be read by a query. */
public interface Relation {
  /** It stays when the relation is renamed or changed. */
  long oid();

  String schema();

  String name();

  default boolean isTemporary() { return SqlCatalog.isTemporary(oid()); }

  /** A column's position in this list is its position in a row. */
  List<ColumnDefinition> columns();

  /** -1 if there is no such column. */
  default int positionOf(String column) {
    for (int i = 0; i < columns().size(); i++) if (columns().get(i).name().equals(column)) return i;
    return -1;
  }
}
