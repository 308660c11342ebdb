package io.vertikv.sql.schema;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** A view. Its query stays as it was written, and the names in it keep the meaning that they had then. */
public record ViewDefinition(long oid, String schema, String name, List<ColumnDefinition> columns, String query, List<Use> uses)
    implements Relation, CatalogObject {
  /**
   * A relation that the query reads.
   *
   * @param written the parts of its name in the query
   * @param columns the names that its columns had, by their numbers
   * @param used the numbers of the columns that the query needs
   */
  public record Use(List<String> written, long oid, Map<Integer, String> columns, Set<Integer> used) {}
}
