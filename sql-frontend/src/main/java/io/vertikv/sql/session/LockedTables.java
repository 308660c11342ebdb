package io.vertikv.sql.session;

import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.text.SqlStatement;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Which tables LOCK TABLE and a change of the schema concern. */
final class LockedTables {
  private LockedTables() {}

  static void lock(StatementScope scope, SqlStatement.LockTables statement) {
    scope.transaction().locks().require("LOCK TABLE");
    scope.transaction().afterExplicitLock();
    for (List<String> name : statement.names()) {
      Relation relation = scope.existingRelation(name);
      if (relation instanceof SequenceDefinition)
        throw SqlState.WRONG_OBJECT_TYPE.error("cannot lock relation \"" + relation.name() + "\"");
      if (!(relation instanceof TableDefinition table))
        throw SqlError.unsupported("LOCK TABLE on a view or a system table");
      List<Privilege> enough = switch (statement.mode()) {
        case ACCESS_SHARE -> List.of(Privilege.SELECT);
        case ROW_EXCLUSIVE -> List.of(Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE, Privilege.TRUNCATE);
        default -> List.of(Privilege.UPDATE, Privilege.DELETE, Privilege.TRUNCATE);
      };
      scope.require(
          enough.stream().filter(each -> scope.rights().has(each, table.oid())).findFirst().orElse(enough.getFirst()),
          table, null);
      if (table.isTemporary()) continue;
      if (!scope.transaction().tables().lockExplicitly(table.layout(), statement.mode(), statement.mayWait()))
        throw SqlState.LOCK_NOT_AVAILABLE.error("could not obtain lock on relation \"" + table.name() + "\"");
    }
  }

  /** The tables of the older catalog whose rows must be written in another way under the newer one. */
  static List<TableLayout> changed(SqlCatalog older, SqlCatalog newer) {
    return changedTables(older, newer).stream().map(TableDefinition::layout).toList();
  }

  private static List<TableDefinition> changedTables(SqlCatalog older, SqlCatalog newer) {
    return older.all(TableDefinition.class,
        table -> !isSame(table, newer.table(table.oid())) || !hasSameReferrers(table, older, newer));
  }

  /** Whether the transaction cannot go on with the newer catalog. Rows that it has only locked need no entries in a new index. */
  static boolean concern(StoreTransaction transaction, SqlCatalog older, SqlCatalog newer) {
    return changedTables(older, newer).stream()
        .anyMatch(table -> hasAllOf(table, newer.table(table.oid())) && hasSameReferrers(table, older, newer)
            ? transaction.mayHaveWritten(table.layout())
            : transaction.restsOn(table.layout()));
  }

  /** Whether the tables differ at most by further or unfinished indexes. */
  private static boolean hasAllOf(TableDefinition table, TableDefinition other) {
    return other != null && table.columns().equals(other.columns()) && table.constraints().equals(other.constraints())
        && table.layout().rows().equals(other.layout().rows())
        && other.layout().indexes().containsAll(table.layout().indexes());
  }

  private static boolean hasSameReferrers(TableDefinition table, SqlCatalog older, SqlCatalog newer) {
    return referringKeys(older, table).equals(referringKeys(newer, table));
  }

  /** The tables of the newer catalog whose rows were copied to new keys, or have got a primary key. TRUNCATE gives a table new keys too, and changes nothing else. */
  static List<TableLayout> copied(SqlCatalog older, SqlCatalog newer) {
    return newer.all(TableDefinition.class, table -> older.table(table.oid()) instanceof TableDefinition before
        && (!before.layout().rows().hasShapeOf(table.layout().rows())
            || (before.layout().rows().id() != table.layout().rows().id()
                && !before.columns().equals(table.columns()))))
        .stream().map(TableDefinition::layout).toList();
  }

  private static boolean isSame(TableDefinition table, TableDefinition other) {
    return table.equals(other)
        || (other != null && table.columns().equals(other.columns()) && table.constraints().equals(other.constraints())
            && table.layout().all().equals(other.layout().all())
            && table.layout().building().equals(other.layout().building()));
  }

  private static Set<TableConstraint.ForeignKey> referringKeys(SqlCatalog catalog, TableDefinition table) {
    return catalog.referrers(table.oid()).stream().map(SqlCatalog.Referrer::key).collect(Collectors.toSet());
  }
}
