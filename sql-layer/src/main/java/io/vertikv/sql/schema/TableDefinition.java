package io.vertikv.sql.schema;

import io.vertikv.sql.store.TableLayout;
import java.util.List;

/** A table whose rows lie in raw keys. @param indexes all that readers may use, with the primary key */
public record TableDefinition(long oid, String schema, String name, List<ColumnDefinition> columns, List<IndexDefinition> indexes,
    List<TableConstraint> constraints, TableLayout layout) implements Relation {
  /** Of the index's columns. */
  public List<Integer> positionsOf(IndexDefinition index) {
    return index.layout().parts().stream().map(part -> layout.fields().indexOf(part.field())).toList();
  }
}
