package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.DeferredChecks;
import io.vertikv.sql.store.RowChange;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.SqlValues;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The foreign keys of one statement. When its rows are written, the actions run one after the other, each on the rows as the last has left
 * them. Then all checks follow, or are left for the commit. A check fails if a child has a key that no parent has.
 */
public final class ForeignKeys {
  /** @param newKeys by the old ones; null for a deleted row */
  private record DueAction(KeyLink link, TableConstraint.Action action, Map<List<Object>, List<Object>> newKeys) {}

  private final StatementScope scope;
  private final Deque<DueAction> actions = new ArrayDeque<>();
  private final List<DeferredChecks.KeysToCheck> checks = new ArrayList<>();

  ForeignKeys(StatementScope scope) { this.scope = scope; }

  /** After the changes are written. */
  void note(TableDefinition table, List<RowChange> changes) {
    if (scope.catalog().traits(table.oid()).skipsForeignKeys()) return;
    for (SqlCatalog.Referrer referrer : scope.catalog().referrers(table.oid())) {
      KeyLink link = new KeyLink(scope, referrer.table(), referrer.key());
      noteParents(link, changes, true);
      noteParents(link, changes, false);
    }
    for (TableConstraint constraint : table.constraints())
      if (constraint instanceof TableConstraint.ForeignKey key) noteChildren(new KeyLink(scope, table, key), changes);
  }

  private void noteParents(KeyLink link, List<RowChange> changes, boolean deleted) {
    Map<List<Object>, List<Object>> newKeys = new TreeMap<>(KeyLink.KEY_ORDER);
    for (RowChange change : changes) {
      List<Object> before = deleted == (change.after() == null) ? link.parent.keyOf(change.before()) : null;
      if (!KeyLink.refers(before)) continue;
      List<Object> after = link.parent.keyOf(change.after());
      if (after != null && Arrays.deepEquals(before.toArray(), after.toArray())) continue;
      scope.hold(SqlValues.bytes(before) + SqlValues.bytes(after));
      newKeys.put(before, after);
    }
    if (newKeys.isEmpty()) return;
    TableConstraint.Action action = deleted ? link.constraint.onDelete() : link.constraint.onUpdate();
    if (action != TableConstraint.Action.NO_ACTION) actions.add(new DueAction(link, action, newKeys));
    // The default may be the key that has gone.
    if (action == TableConstraint.Action.NO_ACTION || action == TableConstraint.Action.SET_DEFAULT)
      expect(link, List.copyOf(newKeys.keySet()), true);
  }

  private void noteChildren(KeyLink link, List<RowChange> changes) {
    Set<List<Object>> seen = new TreeSet<>(KeyLink.KEY_ORDER);
    List<List<Object>> keys = new ArrayList<>();
    for (RowChange change : changes) {
      List<Object> key = link.child.keyOf(change.after());
      if (KeyLink.refers(key) && SqlValues.compare(key, link.child.keyOf(change.before())) != 0 && seen.add(key))
        keys.add(link.asParent(key));
    }
    scope.hold(SqlValues.bytes(keys));
    if (!keys.isEmpty()) expect(link, keys, false);
  }

  private void expect(KeyLink link, List<List<Object>> keys, boolean removed) {
    checks.add(new DeferredChecks.KeysToCheck(link.child.table().oid(), link.constraint.oid(), keys, removed,
        SqlValues.bytes(keys)));
  }

  /** False if none was due. */
  boolean runNextAction(TableChanges changes) {
    DueAction due = actions.poll();
    if (due == null) return false;
    KeyLink link = due.link;
    Supplier<Object[]> children = link.children(due.newKeys.keySet(),
        due.action == TableConstraint.Action.RESTRICT ? RowLock.Strength.KEY_SHARE : RowLock.Strength.NO_KEY_UPDATE);
    for (Object[] fields; (fields = children.get()) != null;) {
      List<Object> old = link.asParent(link.child.keyOf(fields));
      if (due.action == TableConstraint.Action.RESTRICT) throw link.violation(old, true);
      List<Object> key = due.newKeys.get(old);
      boolean deletes = key == null && due.action == TableConstraint.Action.CASCADE;
      changes.add(link.child.table(), new RowChange(fields, deletes ? null : changed(due, fields, key, changes)));
    }
    return true;
  }

  private static Object[] changed(DueAction due, Object[] fields, List<Object> key, TableChanges changes) {
    TableDefinition table = due.link.child.table();
    Object[] old = StoredRow.of(table, fields).values();
    Object[] values = old.clone();
    List<Integer> positions = table.positionsOf(due.link.child.columns());
    for (int i = 0; i < positions.size(); i++) {
      values[positions.get(i)] = switch (due.action) {
        case CASCADE -> due.link.assigned(i, key.get(i));
        case SET_DEFAULT -> changes.defaultValue(table, positions.get(i));
        default -> null;
      };
    }
    changes.completeUpdate(table, values, old, positions);
    return changes.fields(table, values, fields);
  }

  void check() {
    StoreTransaction transaction = scope.transaction();
    for (DeferredChecks.KeysToCheck check : checks) {
      KeyLink link = link(scope, check);
      if (!isDeferred(link.constraint, transaction.deferred())) check(link, check.keys(), check.removed());
      else if (transaction.deferred().bytes() + check.bytes() <= scope.context().memoryBytes())
        transaction.defer(transaction.deferred().with(check));
      else
        throw SqlState.OUT_OF_MEMORY
            .error("out of memory: the deferred checks of foreign keys need more than sql.memory");
    }
    checks.clear();
  }

  private static void check(KeyLink link, List<List<Object>> keys, boolean removed) {
    Object[] orphan = link.children(link.withoutParent(keys, true), RowLock.Strength.KEY_SHARE).get();
    if (orphan != null) throw link.violation(link.asParent(link.child.keyOf(orphan)), removed);
  }

  private static boolean isDeferred(TableConstraint.ForeignKey key, DeferredChecks state) {
    return key.timing() != TableConstraint.Timing.NOT_DEFERRABLE
        && state.defers(key.oid(), key.timing() == TableConstraint.Timing.INITIALLY_DEFERRED);
  }

  /** Null if the constraint has been dropped. */
  static KeyLink link(StatementScope scope, DeferredChecks.KeysToCheck check) {
    TableDefinition table = scope.catalog().table(check.table());
    if (table == null) return null;
    for (TableConstraint.ForeignKey key : table.foreignKeys())
      if (key.oid() == check.constraint()) return new KeyLink(scope, table, key);
    return null;
  }

  /** Before the commit. */
  public static void checkDeferred(StatementScope scope) {
    setConstraints(scope, List.of(), false);
  }

  /** SET CONSTRAINTS. @param names each with or without its schema; none: all */
  public static void setConstraints(StatementScope scope, List<List<String>> names, boolean deferred) {
    List<Long> oids = names.stream().flatMap(name -> named(scope, name, deferred).stream()).toList();
    DeferredChecks state = scope.transaction().deferred().withMode(oids, deferred);
    List<DeferredChecks.KeysToCheck> left = new ArrayList<>();
    // The checks of many statements share their requests.
    for (List<DeferredChecks.KeysToCheck> alike : state.all().stream()
        .collect(Collectors.groupingBy(check -> Map.entry(check.constraint(), check.removed()), LinkedHashMap::new,
            Collectors.toList()))
        .values()) {
      KeyLink link = link(scope, alike.getFirst());
      if (link == null) continue;
      if (isDeferred(link.constraint, state)) left.addAll(alike);
      else
        check(link, alike.stream().flatMap(check -> check.keys().stream()).distinct().toList(),
            alike.getFirst().removed());
    }
    scope.transaction().defer(state.withOnly(left));
  }

  private static List<Long> named(StatementScope scope, List<String> name, boolean deferred) {
    for (String schema : name.size() > 1
        ? List.of(scope.catalog().resolveSchema(name.get(name.size() - 2)))
        : scope.searchPath(true)) {
      List<TableConstraint> found = scope.catalog().all(TableDefinition.class).stream()
          .filter(table -> table.schema().equals(schema))
          .map(table -> table.constraint(name.getLast())).filter(Objects::nonNull).toList();
      if (deferred && !found.stream()
          .allMatch(each -> each instanceof TableConstraint.ForeignKey key
              && key.timing() != TableConstraint.Timing.NOT_DEFERRABLE))
        throw SqlState.WRONG_OBJECT_TYPE.error("constraint \"" + name.getLast() + "\" is not deferrable");
      if (!found.isEmpty()) return found.stream().map(TableConstraint::oid).toList();
    }
    throw SqlState.UNDEFINED_OBJECT.error("constraint \"" + name.getLast() + "\" does not exist");
  }
}
