package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.store.CatalogEntry;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.text.SqlStatement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.h2.command.CommandContainer;
import org.h2.command.CommandInterface;
import org.h2.command.Parser;
import org.h2.command.Prepared;
import org.h2.command.ddl.CreateTable;
import org.h2.command.ddl.CreateTableData;
import org.h2.constraint.Constraint;
import org.h2.engine.SessionLocal;
import org.h2.expression.Expression;
import org.h2.expression.function.CurrentDateTimeValueFunction;
import org.h2.table.Column;
import org.h2.table.Table;
import org.h2.value.Value;
import org.h2.value.ValueNull;

/**
 * Runs statements that change H2's catalog, and decides where the tables and indexes that H2 then makes lie in keys.
 *
 * <p>To add or drop a column, H2 makes a new table, copies the rows and indexes, and drops the old one. Here the new table gets the keys
 * of the old one, and the copy sees no rows.
 */
final class SchemaChange {
  private static final Set<Integer> COPYING = Set.of(CommandInterface.ALTER_TABLE_ADD_COLUMN,
      CommandInterface.ALTER_TABLE_DROP_COLUMN);
  private static final Set<Integer> IN_PLACE = Set.of(CommandInterface.CREATE_TABLE, CommandInterface.CREATE_INDEX,
      CommandInterface.CREATE_VIEW, CommandInterface.CREATE_SEQUENCE, CommandInterface.CREATE_SCHEMA,
      CommandInterface.DROP_TABLE,
      CommandInterface.DROP_INDEX, CommandInterface.DROP_VIEW, CommandInterface.DROP_SEQUENCE,
      CommandInterface.DROP_SCHEMA,
      CommandInterface.ALTER_TABLE_ADD_CONSTRAINT_CHECK, CommandInterface.ALTER_TABLE_ADD_CONSTRAINT_UNIQUE,
      CommandInterface.ALTER_TABLE_ADD_CONSTRAINT_REFERENTIAL, CommandInterface.ALTER_TABLE_ADD_CONSTRAINT_PRIMARY_KEY,
      CommandInterface.ALTER_TABLE_DROP_CONSTRAINT, CommandInterface.ALTER_TABLE_ALTER_COLUMN_NOT_NULL,
      CommandInterface.ALTER_TABLE_ALTER_COLUMN_DROP_NOT_NULL, CommandInterface.ALTER_TABLE_ALTER_COLUMN_DEFAULT,
      CommandInterface.ALTER_TABLE_ALTER_COLUMN_CHANGE_TYPE, CommandInterface.ALTER_TABLE_ALTER_COLUMN_DROP_IDENTITY,
      CommandInterface.ALTER_TABLE_RENAME, CommandInterface.ALTER_TABLE_ALTER_COLUMN_RENAME,
      CommandInterface.ALTER_TABLE_RENAME_CONSTRAINT, CommandInterface.ALTER_INDEX_RENAME, CommandInterface.COMMENT,
      CommandInterface.NO_OPERATION);
  private static final int FILL_BATCH = 1_000;

  private final StatementScope scope;
  private final SessionLocal session;
  /** Ids of the unfinished indexes that are complete; null: indexes are filled in this transaction. */
  private final Set<Long> built;
  /** Of the altered table's schema. */
  private final Set<String> oldConstraints = new HashSet<>();
  private CatalogEntry loading;
  private int type;
  private int tablesToMake;
  private StoredTable altered;
  private boolean copying;

  SchemaChange(StatementScope scope, SessionLocal session, Set<Long> built) {
    this.scope = scope;
    this.session = session;
    this.built = built;
  }

  /** Makes an object of the stored catalog. Its text gets no more trust than a client's. */
  void load(CatalogEntry entry) {
    loading = entry;
    run(entry.sql());
  }

  void run(String sql) {
    Prepared statement = session.prepare(sql);
    type = statement.getType();
    if (!IN_PLACE.contains(type) && !COPYING.contains(type)) throw SqlError.unsupported("this change of the schema");
    // H2 would load any class that is named here.
    if (statement instanceof CreateTable create) create.setTableEngine(null);
    altered = null;
    oldConstraints.clear();
    tablesToMake = COPYING.contains(type) ? 2 : type == CommandInterface.CREATE_TABLE ? 1 : 0;
    // H2 lets only administrators make tables of an engine. The right ends before any expression is computed for a row.
    session.getUser().setAdmin(tablesToMake > 0);
    try {
      new CommandContainer(session, sql, statement).executeUpdate(null);
    } finally {
      session.getUser().setAdmin(false);
    }
    if (type == CommandInterface.ALTER_TABLE_ADD_COLUMN && altered != null) checkNewConstraints();
  }

  /** H2 does not apply the constraints of a new column to the rows that are there. */
  private void checkNewConstraints() {
    for (Constraint constraint : altered.getSchema().getAllConstraints())
      if (!oldConstraints.contains(constraint.getName())) constraint.checkExistingData(session);
  }

  void alters(StoredTable table) {
    if (altered != null || loading != null) return;
    altered = table;
    table.getSchema().getAllConstraints().forEach(constraint -> oldConstraints.add(constraint.getName()));
  }

  void removed(StoredTable table) {
    if (table == altered) copying = false;
  }

  boolean hidesRows() { return copying; }

  TableLayout layoutOf(CreateTableData data) {
    if (tablesToMake == 0) throw SqlError.unsupported("a change of a column's type, other than to a greater length,");
    session.getUser().setAdmin(--tablesToMake > 0);
    if (loading != null) return loading.layout();
    copying = COPYING.contains(type);
    TableLayout old = copying ? altered.layout : TableLayout.empty(scope.context.counters().newId());
    List<Integer> fields = new ArrayList<>();
    List<Object> missing = new ArrayList<>(old.missing());
    for (Column column : data.columns) {
      Column kept = copying ? altered.findColumn(column.getName()) : null;
      fields.add(kept == null ? missing.size() : old.fields().get(kept.getColumnId()));
      if (kept == null) missing.add(copying && tablesToMake == 0 && !isEmpty(altered) ? valueInOldRows(column) : null);
    }
    return old.withColumns(fields, missing);
  }

  private static boolean isEmpty(StoredTable table) { return table.reader().all(1).get() == null; }

  private Object valueInOldRows(Column column) {
    Expression byDefault = column.getDefaultExpression();
    boolean sameForAll = byDefault == null || byDefault.isConstant()
        || byDefault instanceof CurrentDateTimeValueFunction;
    if (column.isIdentity() || column.isGenerated() || !sameForAll)
      throw SqlError.unsupported("adding a column whose value differs from row to row to a table that has rows");
    Value value = byDefault == null
        ? ValueNull.INSTANCE
        : H2Values.forColumn(byDefault.getValue(session), column, session);
    if (value == ValueNull.INSTANCE && !column.isNullable())
      throw SqlState.NOT_NULL_VIOLATION.error("column \"" + column.getName() + "\" contains null values");
    return StoredFields.field(value.convertForAssignTo(column.getType(), session, column.getName()));
  }

  /** @param wanted has no id yet */
  IndexLayout layoutOf(StoredTable table, IndexLayout wanted) {
    if (loading != null)
      return table.layout.all().stream().filter(index -> index.id() == loading.id()).findAny().orElseThrow();
    IndexLayout asRows = new IndexLayout(0, IndexLayout.Kind.ROWS, wanted.parts());
    boolean isPrimary = wanted.kind() == IndexLayout.Kind.PRIMARY;
    if (copying) {
      return table.layout.all().stream()
          .filter(index -> index.hasShapeOf(wanted) || isPrimary && index.hasShapeOf(asRows))
          .filter(index -> table.storedIndexes().stream().noneMatch(taken -> taken.layout.equals(index))).findFirst()
          .orElseThrow();
    }
    boolean empty = type == CommandInterface.CREATE_TABLE || isEmpty(table);
    // Entries of other indexes hold the keys of the rows, which must then stay.
    IndexLayout shape = isPrimary && (empty || table.layout.indexes().isEmpty()) ? asRows : wanted;
    IndexLayout index = built == null || empty || !isAsStored(table)
        ? filled(table, shape, empty)
        : complete(table, shape);
    TableLayout rest = table.layout
        .withBuilding(table.layout.building().stream().filter(other -> !other.equals(index)).toList());
    table.layout = index.kind() == IndexLayout.Kind.ROWS
        ? rest.withIndexes(index, rest.indexes())
        : rest.withIndexes(rest.rows(), Stream.concat(rest.indexes().stream(), Stream.of(index)).toList());
    return index;
  }

  /** Other writers cannot keep up an index on what an earlier action of this statement has made. */
  private boolean isAsStored(StoredTable table) {
    return scope.database.catalog().entries().stream().map(CatalogEntry::layout).filter(Objects::nonNull)
        .anyMatch(stored -> stored.rows().equals(table.layout.rows()) && stored.fields().equals(table.layout.fields()));
  }

  private IndexLayout complete(StoredTable table, IndexLayout shape) {
    return table.layout.building().stream().filter(index -> built.contains(index.id()) && index.hasShapeOf(shape))
        .findAny()
        .orElseThrow(() -> new IndexNeeded(table.layout.rows().id(), shape));
  }

  private IndexLayout filled(StoredTable table, IndexLayout shape, boolean empty) {
    IndexLayout index = shape.withId(scope.context.counters().newId());
    if (empty) return index;
    Supplier<Object[]> rows = table.reader().all(FILL_BATCH);
    for (List<Object[]> batch; !(batch = Stream.generate(rows).limit(FILL_BATCH).takeWhile(Objects::nonNull).toList())
        .isEmpty();)
      table.writer().fill(index, batch);
    return index;
  }

  /** The tables get new keys, and the old ones become garbage. */
  void truncate(SqlStatement.Truncate statement) {
    List<Table> tables = new ArrayList<>();
    for (String name : statement.tables()) tables.add(new Parser(session).parseTableName(name));
    for (int i = 0; i < tables.size(); i++) {
      if (!(tables.get(i) instanceof StoredTable table)) throw SqlError.unsupported("TRUNCATE of anything but a table");
      for (Constraint constraint : table.getConstraints()) {
        if (tables.contains(constraint.getTable())) continue;
        if (!statement.cascades())
          throw SqlState.FEATURE_NOT_SUPPORTED.error("cannot truncate a table referenced in a foreign key constraint");
        tables.add(constraint.getTable());
      }
      IndexLayout rows = table.layout.rows().withId(scope.context.counters().newId());
      for (StoredIndex index : table.storedIndexes())
        index.layout = index.layout.kind() == IndexLayout.Kind.ROWS
            ? rows
            : index.layout.withId(scope.context.counters().newId());
      table.layout = table.layout.withIndexes(rows, List.of());
      if (statement.restartsIdentity())
        for (Column column : table.getColumns()) scope.database.counterIds.remove(column.getSequence());
    }
  }
}
