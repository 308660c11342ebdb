package io.vertikv.sql.schema;

import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.type.SqlValues;
import io.vertikv.sql.type.UserType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The definitions of one session's temporary objects, apart from the shared catalog. Other sessions change that catalog without knowing
 * these objects, so {@link #over} leaves out the views that such a change has broken. Immutable.
 */
public final class TemporaryObjects {
  /** The heap that an object, a column, an index or a constraint takes beside its texts. */
  private static final long PART_BYTES = 400;

  public static final TemporaryObjects NONE = of(SqlCatalog.EMPTY);

  private final List<CatalogObject> objects;
  private final Map<Long, ObjectTraits> traits = new HashMap<>();
  /** The permanent relations that the views use, as the catalog had them, by their OIDs. */
  private final Map<Long, Relation> used = new HashMap<>();
  /** The enum types, by whose names and labels the expressions of the tables are written. */
  private final List<TypeDefinition> types;
  private final Set<Long> lastingIds = new HashSet<>();

  private TemporaryObjects(SqlCatalog catalog) {
    objects = catalog.temporaryObjects();
    types = objects.stream().anyMatch(TableDefinition.class::isInstance)
        ? catalog.all(TypeDefinition.class)
        : List.of();
    for (CatalogObject object : objects) {
      traits.put(object.oid(), catalog.traits(object.oid()));
      if (object instanceof SequenceDefinition sequence) lastingIds.add(sequence.counter().id());
      if (object instanceof TableDefinition table && catalog.traits(table.oid()).onCommit() == OnCommit.PRESERVE_ROWS)
        table.layout().all().forEach(index -> lastingIds.add(index.id()));
      if (!(object instanceof ViewDefinition view)) continue;
      for (ViewDefinition.Use use : view.uses())
        if (!SqlCatalog.isTemporary(use.oid()) && catalog.relation(use.oid()) instanceof Relation relation)
          used.put(use.oid(), relation);
    }
  }

  public static TemporaryObjects of(SqlCatalog catalog) { return new TemporaryObjects(catalog); }

  public boolean isEmpty() { return objects.isEmpty(); }

  /** Whether one of the tables has its rows under the same keys. */
  public boolean has(TableLayout layout) {
    return objects.stream()
        .anyMatch(
            object -> object instanceof TableDefinition table && table.layout().rows().id() == layout.rows().id());
  }

  /** The ids of the keys and counters that outlast a commit. */
  public Set<Long> lastingIds() { return lastingIds; }

  /** The catalog that the session sees. */
  public SqlCatalog over(SqlCatalog shared) {
    if (isEmpty()) return shared;
    Set<Long> broken = new HashSet<>();
    // A view that reads a broken view is broken too.
    for (int known = -1; known < broken.size();) {
      known = broken.size();
      for (CatalogObject object : objects)
        if (object instanceof ViewDefinition view
            && view.uses().stream().anyMatch(use -> broken.contains(use.oid()) || isBroken(use, shared)))
          broken.add(view.oid());
    }
    return shared.withAll(objects.stream().filter(object -> !broken.contains(object.oid()))
        .map(object -> object instanceof TableDefinition table ? TypeMentions.renamed(table, types, shared) : object)
        .toList(),
        traits);
  }

  private boolean isBroken(ViewDefinition.Use use, SqlCatalog shared) {
    if (UserType.isTypeOid(use.oid())) return shared.type(use.oid()) == null;
    Relation before = used.get(use.oid());
    if (before == null) return false;
    Relation after = shared.relation(use.oid());
    // A new relation may have got the OID of a dropped one.
    if (after == null || after.getClass() != before.getClass()
        || !(after.name().equals(before.name()) || content(after).equals(content(before))))
      return true;
    return before.columns().stream().filter(column -> use.used().contains(column.number()))
        .anyMatch(column -> after.columns().stream()
            .noneMatch(other -> other.number() == column.number() && other.type().isSameAs(column.type())));
  }

  /** What stays when the relation is renamed. */
  private static Object content(Relation relation) {
    if (relation instanceof TableDefinition table) return table.layout().rows().id();
    return relation instanceof ViewDefinition view ? view.query() : ((SequenceDefinition) relation).counter().id();
  }

  /** An estimate. */
  public long heapBytes() {
    return objects.stream().mapToLong(object -> heapBytes(object, traits.get(object.oid()))).sum();
  }

  /** An estimate for the temporary objects that the newer catalog has added or changed. */
  public static long addedHeapBytes(SqlCatalog older, SqlCatalog newer) {
    return newer.temporaryObjects().stream()
        .filter(object -> !object.equals(older.object(object.oid()))
            || !newer.traits(object.oid()).equals(older.traits(object.oid())))
        .mapToLong(object -> heapBytes(object, newer.traits(object.oid()))).sum();
  }

  private static long heapBytes(CatalogObject object, ObjectTraits traits) {
    long bytes = partBytes(object.name()) + SqlValues.bytes(List.copyOf(traits.comments().values()));
    if (object instanceof Relation relation)
      for (ColumnDefinition column : relation.columns())
        bytes += partBytes(column.name(), column.expression(), column.options().onUpdate());
    if (object instanceof ViewDefinition view) bytes += partBytes(view.query()) + PART_BYTES * view.uses().size();
    if (!(object instanceof TableDefinition table)) return bytes;
    for (IndexDefinition index : table.indexes()) bytes += partBytes(index.name());
    for (TableConstraint constraint : table.constraints())
      bytes += partBytes(constraint.name(),
          constraint instanceof TableConstraint.Check check ? check.expression() : "");
    return bytes + SqlValues.bytes(table.layout().missing());
  }

  /** @param texts may be null */
  private static long partBytes(Object... texts) {
    return PART_BYTES + SqlValues.bytes(texts);
  }
}
