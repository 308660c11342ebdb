package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.store.CatalogEntry;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.StoredCatalog;
import io.vertikv.sql.store.TableLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.h2.constraint.Constraint;
import org.h2.constraint.ConstraintReferential;
import org.h2.constraint.ConstraintUnique;
import org.h2.engine.SessionLocal;
import org.h2.index.Index;
import org.h2.schema.Schema;
import org.h2.schema.SchemaObject;
import org.h2.schema.Sequence;
import org.h2.table.Column;
import org.h2.table.MetaTable;
import org.h2.table.Table;
import org.h2.table.TableView;

/** Reads H2's catalog after a change, to be stored. What H2 has named by itself first gets the name that PostgreSQL would give it. */
final class CatalogExport {
  private final SessionLocal session;
  private final List<CatalogEntry> entries = new ArrayList<>();

  private CatalogExport(SessionLocal session) {
    this.session = session;
  }

  static StoredCatalog of(StatementScope scope, SessionLocal session) {
    CatalogExport export = new CatalogExport(session);
    for (String name : H2Database.OWN_SCHEMAS) requireUnchanged(session.getDatabase().findSchema(name));
    scope.database.userSchemas().forEach(export::add);
    session.commit(true);
    return new StoredCatalog(export.entries);
  }

  private static void requireUnchanged(Schema own) {
    if (own == null || !own.getAllSequences().isEmpty()
        || !own.getAllTablesAndViews(null).stream().allMatch(MetaTable.class::isInstance))
      throw SqlState.INSUFFICIENT_PRIVILEGE.error("the system's schemas cannot be changed");
  }

  private void add(Schema schema) {
    if (schema != session.getDatabase().getMainSchema())
      entries.add(new CatalogEntry(CatalogEntry.Kind.SCHEMA, schema.getName(), "", schema.getCreateSQL(), 0, null));
    List<Table> tables = List.copyOf(schema.getAllTablesAndViews(null));
    for (Table table : tables) if (table instanceof StoredTable stored) nameParts(stored);
    for (Sequence sequence : schema.getAllSequences())
      add(CatalogEntry.Kind.SEQUENCE, sequence, sequence.getCreateSQL(), SequenceFunctions.counterId(sequence), null);
    for (Table table : tables) {
      if (table instanceof StoredTable stored) add(stored);
      else add(CatalogEntry.Kind.VIEW, table, ((TableView) table).getCreateSQL(false, false), 0, null);
    }
    for (Constraint constraint : schema.getAllConstraints()) {
      add(constraint.getConstraintType().isUnique()
          ? CatalogEntry.Kind.UNIQUE_CONSTRAINT
          : CatalogEntry.Kind.CONSTRAINT, constraint,
          constraint.getCreateSQL(), 0, null);
    }
  }

  private void add(CatalogEntry.Kind kind, SchemaObject object, String sql, long id, TableLayout layout) {
    entries.add(new CatalogEntry(kind, object.getSchema().getName(), object.getName(), sql, id, layout));
  }

  private void add(StoredTable table) {
    IndexLayout rows = table.layout.rows();
    List<IndexLayout> all = table.storedIndexes().stream().map(index -> index.layout)
        .sorted(Comparator.comparingLong(IndexLayout::id)).toList();
    if (!rows.parts().isEmpty() && !all.contains(rows))
      throw SqlError.unsupported("dropping the primary key that orders a table's rows");
    table.layout = table.layout.withIndexes(rows, all.stream().filter(index -> !index.equals(rows)).toList());
    add(CatalogEntry.Kind.TABLE, table, table.getCreateSQLForMeta(), 0, table.layout);
    for (StoredIndex index : table.storedIndexes())
      add(CatalogEntry.Kind.INDEX, index, index.getCreateSQL(), index.layout.id(), null);
  }

  private void nameParts(StoredTable table) {
    Schema schema = table.getSchema();
    for (Column column : table.getColumns()) {
      if (column.getSequence() != null && column.getSequence().getName().startsWith("SYSTEM_SEQUENCE_"))
        rename(column.getSequence(), table.getName() + "_" + column.getName() + "_seq",
            name -> schema.findSequence(name) != null);
    }
    Predicate<String> isIndex = name -> schema.findIndex(session, name) != null;
    for (Constraint constraint : table.getConstraints()) {
      if (constraint.getTable() != table) continue;
      if (constraint.getName().startsWith("CONSTRAINT_"))
        rename(constraint, table.getName() + suffix(constraint), name -> schema.findConstraint(session, name) != null);
      Index index = constraint.getIndex();
      if (index != null && index.getName().matches("(?s)PRIMARY_KEY_.*|.*_INDEX_\\p{XDigit}+"))
        rename(index, constraint.getName() + (constraint.getConstraintType().isUnique() ? "" : "_idx"), isIndex);
    }
    for (StoredIndex index : table.storedIndexes())
      if (index.getName().matches("INDEX_\\p{XDigit}+"))
        rename(index, table.getName() + joined(Arrays.stream(index.getColumns())) + "_idx", isIndex);
  }

  private static String suffix(Constraint constraint) {
    Set<Column> used = constraint.getReferencedColumns(constraint.getTable());
    return switch (constraint.getConstraintType()) {
      case PRIMARY_KEY -> "_pkey";
      case UNIQUE ->
        joined(Arrays.stream(((ConstraintUnique) constraint).getColumns()).map(each -> each.column)) + "_key";
      case REFERENTIAL ->
        joined(Arrays.stream(((ConstraintReferential) constraint).getColumns()).map(each -> each.column)) + "_fkey";
      default -> (used.size() == 1 ? joined(used.stream()) : "") + "_check";
    };
  }

  private static String joined(Stream<Column> columns) {
    return columns.map(column -> "_" + column.getName()).collect(Collectors.joining());
  }

  private void rename(SchemaObject object, String wanted, Predicate<String> isTaken) {
    String name = wanted;
    for (int number = 1; isTaken.test(name); number++) name = wanted + number;
    session.getDatabase().renameSchemaObject(session, object, name);
  }
}
