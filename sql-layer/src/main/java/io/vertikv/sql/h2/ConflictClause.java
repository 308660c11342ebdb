package io.vertikv.sql.h2;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.ColumnType;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.h2.api.ErrorCode;
import org.h2.command.Prepared;
import org.h2.engine.SessionLocal;
import org.h2.expression.Parameter;
import org.h2.message.DbException;
import org.h2.result.Row;
import org.h2.table.Column;
import org.h2.util.HasSQL;
import org.h2.value.Value;

/** ON CONFLICT, for one run of an INSERT. H2 only knows how to skip a row, which it does after its error for a duplicate. */
final class ConflictClause {
  private final SqlStatement.Upsert clause;
  private final List<ColumnType> parameterTypes;
  private final List<Value> parameters;
  private final Set<Tuple> affected = new HashSet<>();
  private final Map<StoredIndex, Prepared> updates = new IdentityHashMap<>();
  private List<StoredIndex> arbiters;
  private Row updated;

  ConflictClause(SqlStatement.Upsert clause, List<ColumnType> parameterTypes, List<Value> parameters) {
    this.clause = clause;
    this.parameterTypes = parameterTypes;
    this.parameters = parameters;
  }

  /** True if another row was updated. The given row then has that row's new values, for RETURNING. */
  boolean updatesInstead(StoredTable table, SessionLocal session, Row row) {
    if (arbiters == null) arbiters = arbiters(table);
    Object[] fields = table.fields(row);
    for (StoredIndex index : arbiters) {
      List<Object> values = index.layout.valuesOf(fields);
      if (!index.layout.identifies(values)) continue;
      if (clause.update() != null && !affected.add(Tuple.of(values.toArray()).with(index.layout.id())))
        throw SqlState.CARDINALITY_VIOLATION.error("ON CONFLICT DO UPDATE command cannot affect row a second time");
      if (table.reader().find(index.layout, values, clause.update() != null) == null) continue;
      if (clause.update() == null || !update(table, index, session, row))
        throw DbException.get(ErrorCode.DUPLICATE_KEY_1, index.getName());
      for (int i = 0; i < row.getColumnCount(); i++) row.setValue(i, updated.getValue(i));
      return true;
    }
    return false;
  }

  private List<StoredIndex> arbiters(StoredTable table) {
    boolean named = clause.constraint() != null || !clause.columns().isEmpty();
    List<StoredIndex> found = table.storedIndexes().stream().filter(index -> index.getIndexType().isUnique())
        .filter(index -> !named || index.getName().equals(clause.constraint())
            || Arrays.stream(index.getColumns()).map(Column::getName).collect(Collectors.toSet())
                .equals(Set.copyOf(clause.columns())))
        .toList();
    if (found.isEmpty() && named)
      throw SqlState.INVALID_COLUMN_REFERENCE
          .error("there is no unique constraint matching the ON CONFLICT specification");
    return found;
  }

  private boolean update(StoredTable table, StoredIndex index, SessionLocal session, Row row) {
    List<Column> used = Stream
        .concat(clause.excluded().stream().map(table::getColumn), Arrays.stream(index.getColumns())).toList();
    Prepared update = updates.computeIfAbsent(index, _ -> session.prepare(updateSql(index, used)));
    for (Parameter parameter : update.getParameters()) {
      int at = parameter.getIndex();
      parameter.setValue(
          at < parameters.size() ? parameters.get(at) : row.getValue(used.get(at - parameters.size()).getColumnId()));
    }
    updated = null;
    return update.update() > 0;
  }

  private String updateSql(StoredIndex index, List<Column> used) {
    int own = parameters.size();
    StringBuilder sql = new StringBuilder(Tokens.sql(clause.update(), number -> number <= own
        ? H2Values.parameter(number, parameterTypes.get(number - 1))
        : "cast(?" + number + " as " + used.get(number - own - 1).getType().getSQL(HasSQL.DEFAULT_SQL_FLAGS) + ")"));
    int number = own + clause.excluded().size();
    for (Column column : index.getColumns())
      sql.append(" and ").append(Tokens.quoted(column.getName())).append(" is not distinct from ?").append(++number);
    return sql.toString();
  }

  void updated(Row row) { updated = row; }
}
