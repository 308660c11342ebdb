package io.vertikv.sql.schema;

import io.vertikv.sql.store.StoredCatalog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** All objects of the database at one version. Any thread. A lookup gives null if there is no such object; lists are ordered by OID. */
public final class SqlCatalog {
  /** The lower ones are the system's. */
  public static final long FIRST_OID = 16_384;
  public static final SqlCatalog EMPTY = of(Map.of(DatabaseDefinition.ONLY, ObjectTraits.NONE, SchemaDefinition.PUBLIC, ObjectTraits.NONE), StoredCatalog.EMPTY);

  public record TableIndex(TableDefinition table, IndexDefinition index) {}

  /** A foreign key with the table that has it. */
  public record Referrer(TableDefinition table, TableConstraint.ForeignKey key) {}

  private record Held(CatalogObject object, ObjectTraits traits) {}

  private record Name(String schema, String name) {}

  /** A table is also here under the OIDs of its indexes and constraints. */
  private final NavigableMap<Long, Held> objects;
  /** Of relations and visible indexes; of schemas with null as the second part. */
  private final Map<Name, Long> oids;
  /** The OIDs of foreign keys, by the referenced table. */
  private final Map<Long, List<Long>> references;
  private final StoredCatalog stored;
  private final Object identity = new Object();

  private SqlCatalog(NavigableMap<Long, Held> objects, Map<Name, Long> oids, Map<Long, List<Long>> references, StoredCatalog stored) {
    this.objects = objects;
    this.oids = oids;
    this.references = references;
    this.stored = stored;
  }

  public static SqlCatalog of(Map<CatalogObject, ObjectTraits> all, StoredCatalog stored) {
    SqlCatalog catalog = new SqlCatalog(new TreeMap<>(), new HashMap<>(), new HashMap<>(), stored);
    all.forEach((object, traits) -> catalog.enter(object, new Held(object, traits)));
    return catalog;
  }

  /** Stands for this catalog without keeping it in memory. */
  public Object identity() { return identity; }

  /** Within a statement that changes the schema, it is that of the statement's start. */
  public StoredCatalog stored() { return stored; }

  public SqlCatalog storedAs(StoredCatalog other) { return new SqlCatalog(objects, oids, references, other); }

  public boolean hasSchema(String name) { return schema(name) != null; }

  public SchemaDefinition schema(String name) { return (SchemaDefinition) object(oidOf(name, null)); }

  /** A table, view or sequence. */
  public Relation relation(String schema, String name) { return relation(oidOf(schema, name)); }

  public Relation relation(long oid) { return object(oid) instanceof Relation relation ? relation : null; }

  public TableDefinition table(long oid) { return object(oid) instanceof TableDefinition table ? table : null; }

  public SequenceDefinition sequence(long oid) { return object(oid) instanceof SequenceDefinition sequence ? sequence : null; }

  public CatalogObject object(long oid) {
    CatalogObject holder = holder(oid);
    return holder != null && holder.oid() == oid ? holder : null;
  }

  /** The object itself; for an index or a constraint, its table. */
  public CatalogObject holder(long oid) {
    Held held = objects.get(oid);
    return held == null ? null : held.object;
  }

  public TableIndex index(String schema, String name) { return index(oidOf(schema, name)); }

  public TableIndex index(long oid) {
    return holder(oid) instanceof TableDefinition table && table.index(oid) != null ? new TableIndex(table, table.index(oid)) : null;
  }

  /** Of a relation or an index; 0 if the name is free. */
  public long oidOf(String schema, String name) { return oids.getOrDefault(new Name(schema, name), 0L); }

  public long lastOid() { return objects.lastKey(); }

  /** @param kind such as {@link Relation} or {@link SchemaDefinition} */
  public <T> List<T> all(Class<T> kind) {
    List<T> found = new ArrayList<>();
    objects.forEach((oid, held) -> {
      if (kind.isInstance(held.object) && held.object.oid() == oid) found.add(kind.cast(held.object));
    });
    return found;
  }

  /** The foreign keys that reference a table, with its own. */
  public List<Referrer> referrers(long table) {
    List<Referrer> found = new ArrayList<>();
    for (long oid : references.getOrDefault(table, List.of())) {
      TableDefinition child = (TableDefinition) holder(oid);
      for (TableConstraint.ForeignKey key : child.foreignKeys()) if (key.oid() == oid) found.add(new Referrer(child, key));
    }
    return found;
  }

  /** Those that the table's columns own. */
  public List<SequenceDefinition> sequencesOf(long table) { return all(SequenceDefinition.class).stream().filter(each -> each.table() == table).toList(); }

  /** Of the {@linkplain #holder holder}. Never null. */
  public ObjectTraits traits(long oid) {
    Held held = objects.get(oid);
    return held == null ? ObjectTraits.NONE : held.traits;
  }

  /** @param column a number; 0 for the object, index or constraint itself */
  public String comment(long oid, int column) { return traits(oid).comments().get(column == 0 ? oid : column); }

  /** In the place of the object with its OID, if there is one. */
  public SqlCatalog with(CatalogObject object, ObjectTraits traits) {
    SqlCatalog changed = without(object.oid());
    changed.enter(object, new Held(object, traits));
    return changed;
  }

  public SqlCatalog without(long oid) {
    SqlCatalog changed = new SqlCatalog(new TreeMap<>(objects), new HashMap<>(oids), new HashMap<>(references), stored);
    if (object(oid) != null) changed.enter(object(oid), null);
    return changed;
  }

  /** @param held null removes the object */
  private void enter(CatalogObject object, Held held) {
    enter(object.oid(), object instanceof ExtensionDefinition || object instanceof DatabaseDefinition ? null : new Name(object.schema(), object instanceof Relation ? object.name() : null), held);
    if (!(object instanceof TableDefinition table)) return;
    for (IndexDefinition index : table.indexes()) enter(index.oid(), index.hidden() ? null : new Name(table.schema(), index.name()), held);
    for (TableConstraint constraint : table.constraints()) enter(constraint.oid(), null, held);
    for (TableConstraint.ForeignKey key : table.foreignKeys()) {
      Set<Long> keys = new TreeSet<>(references.getOrDefault(key.parent(), List.of()));
      if (held == null) keys.remove(key.oid());
      else keys.add(key.oid());
      references.compute(key.parent(), (_, _) -> keys.isEmpty() ? null : List.copyOf(keys));
    }
  }

  private void enter(long oid, Name name, Held held) {
    objects.compute(oid, (_, _) -> held);
    if (name != null) oids.compute(name, (_, _) -> held == null ? null : oid);
  }
}
