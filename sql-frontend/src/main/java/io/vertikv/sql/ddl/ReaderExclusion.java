package io.vertikv.sql.ddl;

import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import java.util.Map;
import java.util.stream.Collectors;

/** Which changes of a table take ACCESS EXCLUSIVE, as in PostgreSQL. A new index, a new foreign key and a validation do not. */
final class ReaderExclusion {
  private ReaderExclusion() {}

  /** @param after null if the table is dropped */
  static boolean isNeeded(TableDefinition before, TableDefinition after) {
    if (after == null || !after.name().equals(before.name()) || !after.schema().equals(before.schema())
        || !after.columns().equals(before.columns()) || after.layout().rows().id() != before.layout().rows().id())
      return true;
    for (IndexDefinition index : before.indexes()) if (!index.hidden() && after.index(index.oid()) == null) return true;
    Map<Long, String> old = names(before);
    return !names(after).entrySet().containsAll(old.entrySet()) || after.constraints().stream()
        .anyMatch(each -> !old.containsKey(each.oid()) && !(each instanceof TableConstraint.ForeignKey));
  }

  private static Map<Long, String> names(TableDefinition table) {
    return table.constraints().stream().collect(Collectors.toMap(TableConstraint::oid, TableConstraint::name));
  }
}
