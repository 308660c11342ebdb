package io.vertikv.sql.schema;

import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.TableLayout;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A table whose rows lie in raw keys.
 *
 * @param indexes all that readers may use, with the primary key. For each foreign key, one begins with its columns
 */
public record TableDefinition(long oid, String schema, String name, List<ColumnDefinition> columns,
    List<IndexDefinition> indexes,
    List<TableConstraint> constraints, TableLayout layout) implements Relation, CatalogObject {
  /** Of the index's columns. */
  public List<Integer> positionsOf(IndexDefinition index) {
    return positionsOf(index.columns());
  }

  /** Of the columns with these numbers. */
  public List<Integer> positionsOf(List<Integer> numbers) {
    return numbers.stream().map(layout.fields()::indexOf).toList();
  }

  /** Of the columns that INSERT and COPY fill if they name none. */
  public IntStream visiblePositions() {
    return IntStream.range(0, columns.size()).filter(position -> !columns.get(position).options().invisible());
  }

  public ColumnDefinition column(int number) { return columns.get(layout.fields().indexOf(number)); }

  public List<String> namesOf(List<Integer> numbers) {
    return numbers.stream().map(number -> column(number).name()).toList();
  }

  /** Null if there is none, as for the next four. */
  public IndexDefinition index(long indexOid) {
    return first(indexes, index -> index.oid() == indexOid);
  }

  public IndexDefinition primaryKey() { return first(indexes, IndexDefinition::isPrimary); }

  public IndexDefinition indexBeginningWith(List<Integer> numbers) {
    return first(indexes, index -> index.beginsWith(numbers));
  }

  public TableConstraint constraint(String wanted) {
    return first(constraints, constraint -> constraint.name().equals(wanted));
  }

  public TableConstraint.Key keyOf(IndexDefinition index) {
    return first(constraints(TableConstraint.Key.class), key -> key.index() == index.oid());
  }

  /** Unique constraints from format 1 may share the index of the primary key, which then comes first. */
  public boolean isPrimary(TableConstraint.Key key) {
    return index(key.index()).isPrimary() && key.equals(keyOf(index(key.index())));
  }

  private static <T> T first(List<T> parts, Predicate<T> test) {
    for (T part : parts) if (test.test(part)) return part;
    return null;
  }

  public List<IndexDefinition> visibleIndexes() { return indexes.stream().filter(index -> !index.hidden()).toList(); }

  public <T extends TableConstraint> List<T> constraints(Class<T> kind) {
    return constraints.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  public List<TableConstraint.ForeignKey> foreignKeys() { return constraints(TableConstraint.ForeignKey.class); }

  public TableDefinition named(String newSchema, String newName) {
    return new TableDefinition(oid, newSchema, newName, columns, indexes, constraints, layout);
  }

  public TableDefinition withLayout(TableLayout other) {
    return new TableDefinition(oid, schema, name, columns, indexes, constraints, other);
  }

  /** In the place of the column with its number. */
  public TableDefinition with(ColumnDefinition column) {
    return new TableDefinition(oid, schema, name, replaced(columns, column, ColumnDefinition::number), indexes,
        constraints, layout);
  }

  /** In the place of the index with its OID, or else at the end. */
  public TableDefinition with(IndexDefinition index) {
    return withIndexes(replaced(indexes, index, IndexDefinition::oid));
  }

  /** In the place of the constraint with its OID, or else at the end. */
  public TableDefinition with(TableConstraint constraint) {
    return new TableDefinition(oid, schema, name, columns, indexes,
        replaced(constraints, constraint, TableConstraint::oid), layout);
  }

  private static <T> List<T> replaced(List<T> parts, T part, ToLongFunction<T> id) {
    Map<Long, T> all = new LinkedHashMap<>();
    for (T each : parts) all.put(id.applyAsLong(each), each);
    all.put(id.applyAsLong(part), part);
    return List.copyOf(all.values());
  }

  /** @param part the OID of an index or a constraint */
  public TableDefinition without(long part) {
    return new TableDefinition(oid, schema, name, columns, indexes,
        constraints.stream().filter(each -> each.oid() != part).toList(), layout)
        .withIndexes(indexes.stream().filter(each -> each.oid() != part).toList());
  }

  /** @param change keeps the column's number */
  TableDefinition withEachColumn(UnaryOperator<ColumnDefinition> change) {
    return new TableDefinition(oid, schema, name, columns.stream().map(change).toList(), indexes, constraints, layout);
  }

  /** @param missing as in {@link TableLayout} */
  public TableDefinition withColumns(List<ColumnDefinition> others, List<Object> missing) {
    return new TableDefinition(oid, schema, name, List.copyOf(others), indexes, constraints,
        layout.withColumns(others.stream().map(ColumnDefinition::number).toList(), missing));
  }

  /** The rows stay where they are, unless one of the indexes holds them. */
  public TableDefinition withIndexes(List<IndexDefinition> others) {
    List<IndexLayout> all = others.stream().map(IndexDefinition::layout).toList();
    IndexLayout rows = all.stream().filter(index -> index.kind() == IndexLayout.Kind.ROWS).findAny()
        .orElse(layout.rows());
    return new TableDefinition(oid, schema, name, columns, others, constraints,
        layout.withBuilding(layout.building().stream().filter(index -> !all.contains(index)).toList())
            .withIndexes(rows, all.stream().filter(index -> !index.equals(rows)).toList()));
  }
}
