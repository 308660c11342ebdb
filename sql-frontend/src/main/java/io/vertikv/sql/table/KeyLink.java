package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.TableReader;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.SqlValues;
import io.vertikv.sql.type.TextForm;
import io.vertikv.sql.type.TypeModifiers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A foreign key with its two tables, for one statement. A key is a list of values in the order of the constraint's columns. */
final class KeyLink {
  static final Comparator<List<Object>> KEY_ORDER = SqlValues::compare;

  /** The key's columns in one of the tables. */
  record LinkEnd(TableDefinition table, List<Integer> columns) {
    /** Null if there is no row. */
    List<Object> keyOf(Object[] fields) {
      if (fields == null) return null;
      List<Object> key = new ArrayList<>(columns.size());
      for (int number : columns) key.add(StoredFields.value(table.column(number).type(), fields[number]));
      return key;
    }

    ColumnType type(int part) { return table.column(columns.get(part)).type(); }

    /** The fields of the index's first columns. */
    List<Object> inIndex(IndexDefinition index, List<Object> key) {
      return index.columns().stream().takeWhile(columns::contains)
          .map(number -> StoredFields.key(key.get(columns.indexOf(number)))).toList();
    }
  }

  final TableConstraint.ForeignKey constraint;
  final LinkEnd child;
  final LinkEnd parent;
  private final StatementScope scope;

  KeyLink(StatementScope scope, TableDefinition table, TableConstraint.ForeignKey constraint) {
    this.scope = scope;
    this.constraint = constraint;
    child = new LinkEnd(table, constraint.columns());
    parent = new LinkEnd(constraint.parent() == table.oid() ? table : scope.catalog().table(constraint.parent()),
        constraint.parentColumns());
  }

  /** A key with a null refers to nothing. */
  static boolean refers(List<Object> key) {
    return key != null && !key.contains(null);
  }

  /** A child's key in the parent's types, in which they are compared. */
  List<Object> asParent(List<Object> key) {
    return converted(key, child, parent);
  }

  private List<Object> converted(List<Object> key, LinkEnd from, LinkEnd to) {
    List<Object> converted = new ArrayList<>(key);
    for (int i = 0; i < key.size(); i++)
      if (!(key.get(i) instanceof Long && isInteger(to.type(i))))
        converted.set(i, cast(key.get(i), from.type(i), to.type(i)));
    return converted;
  }

  private static boolean isInteger(ColumnType type) {
    return type.is(PgType.INT2) || type.is(PgType.INT4) || type.is(PgType.INT8);
  }

  /** A value of the parent's key, assigned to the child's column. */
  Object assigned(int part, Object value) {
    ColumnType type = child.type(part);
    Object cast = cast(value, parent.type(part), type);
    return cast == null || type.modifier() < 0 ? cast : TypeModifiers.fit(type, cast, false);
  }

  private Object cast(Object value, ColumnType from, ColumnType to) {
    if (value == null || from.isSameAs(to)) return value;
    FunctionTable.Conversion cast = scope.engine().functions().cast(from.element(), to.element());
    if (cast == null) return TextForm.read(to.plain(), TextForm.write(from, value, scope.zone()), scope.zone());
    return cast.function() == null
        ? value
        : cast.function().body().apply(new CallArguments(scope, List.of(from), new Object[]{value}));
  }

  /** The keys that no parent has, in their order. @param locks the parents of the others keep their keys until the transaction ends */
  List<List<Object>> withoutParent(List<List<Object>> keys, boolean locks) {
    IndexDefinition index = parent.table.index(constraint.parentIndex());
    TableReader reader = TableRows.of(scope, parent.table).reader();
    List<List<Object>> fields = keys.stream().map(key -> parent.inIndex(index, key)).toList();
    Supplier<Boolean> found = locks ? reader.keep(index.layout(), fields) : reader.has(index.layout(), fields);
    List<List<Object>> missing = new ArrayList<>();
    for (List<Object> key : keys) if (!found.get()) missing.add(key);
    return missing;
  }

  /** Locks the rows that refer to the keys now. Gives their fields, and then null. */
  Supplier<Object[]> children(Collection<List<Object>> keys, RowLock.Strength strength) {
    if (keys.isEmpty()) return () -> null;
    Set<List<Object>> wanted = new TreeSet<>(KEY_ORDER);
    wanted.addAll(keys);
    TableReader reader = TableRows.of(scope, child.table).reader();
    IndexDefinition ofColumns = child.table.indexBeginningWith(child.columns);
    IndexDefinition index = hasEqualFields() ? ofColumns : null;
    if (index == null && ofColumns != null) reader.forbidNewEntries(ofColumns.layout());
    return reader.newest(
        index == null ? child.table.layout().rows() : index.layout(),
        index == null ? List.of(List.of()) : keys.stream().map(key -> child.inIndex(index, key)).toList(),
        row -> wanted.contains(asParent(child.keyOf(row))), strength);
  }

  /** Whether both tables store equal values alike. */
  private boolean hasEqualFields() {
    return IntStream.range(0, child.columns.size())
        .allMatch(part -> storedAs(child.type(part)) == storedAs(parent.type(part)));
  }

  private static PgType storedAs(ColumnType type) {
    return isInteger(type) ? PgType.INT8 : type.is(PgType.VARCHAR) ? PgType.TEXT : type.element();
  }

  /** @param key in the parent's types @param removed from the parent; else it was added to the child */
  SqlError violation(List<Object> key, boolean removed) {
    LinkEnd changed = removed ? parent : child;
    String violates = " on table \"" + changed.table.name() + "\" violates foreign key constraint \""
        + constraint.name() + "\"";
    String detail = new Violations(scope, changed.table).key(changed.table.positionsOf(changed.columns),
        removed ? key : converted(key, parent, child), UnaryOperator.identity());
    String other = " table \"" + (removed ? child : parent).table.name() + "\"";
    return new Violations(scope, child.table).of(SqlState.FOREIGN_KEY_VIOLATION, constraint.name(), removed
        ? "update or delete" + violates + " on" + other + detail + " is still referenced from" + other + "."
        : "insert or update" + violates + detail + " is not present in" + other + ".");
  }
}
