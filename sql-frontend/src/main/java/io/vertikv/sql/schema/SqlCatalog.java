package io.vertikv.sql.schema;

import io.vertikv.sql.store.StoredCatalog;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.EnumLabels;
import io.vertikv.sql.type.EnumValue;
import io.vertikv.sql.type.UserType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** All objects of the database at one version. Any thread. A lookup gives null if there is no such object; lists are ordered by OID. */
public final class SqlCatalog {
  /** The lower ones are the system's. */
  public static final long FIRST_OID = 16_384;
  /** Temporary objects have the OIDs from this one up to twice as much, and permanent objects have lower ones. */
  public static final long FIRST_TEMPORARY_OID = 1 << 27;
  private static final int CHUNKS_OF_NAMES = 64;
  private static final int OIDS_PER_CHUNK = 256;
  public static final SqlCatalog EMPTY = of(
      Map.of(DatabaseDefinition.ONLY, ObjectTraits.NONE, SchemaDefinition.PUBLIC, ObjectTraits.NONE),
      StoredCatalog.EMPTY);

  public record TableIndex(TableDefinition table, IndexDefinition index) {}

  /** A foreign key with the table that has it. */
  public record Referrer(TableDefinition table, TableConstraint.ForeignKey key) {}

  private record Held(CatalogObject object, ObjectTraits traits) {}

  private record Name(String schema, String name, boolean ofType) {
    Name(String schema, String name) { this(schema, name, false); }
  }

  private final Map<Class<?>, ChunkedMap<Long, CatalogObject>> kinds;
  /** A table is also here under the OIDs of its indexes and constraints, and a type under those of its values. */
  private final ChunkedMap<Long, Held> objects;
  /** Of relations, visible indexes and types; of schemas with null as the second part. */
  private final ChunkedMap<Name, Long> oids;
  /** The OIDs of foreign keys, by the referenced table. */
  private final ChunkedMap<Long, List<Long>> references;
  private final StoredCatalog stored;
  private final Object identity = new Object();

  private SqlCatalog(Map<Class<?>, ChunkedMap<Long, CatalogObject>> kinds, ChunkedMap<Long, Held> objects,
      ChunkedMap<Name, Long> oids, ChunkedMap<Long, List<Long>> references, StoredCatalog stored) {
    this.kinds = kinds;
    this.objects = objects;
    this.oids = oids;
    this.references = references;
    this.stored = stored;
  }

  public static SqlCatalog of(Map<CatalogObject, ObjectTraits> all, StoredCatalog stored) {
    SqlCatalog catalog = new SqlCatalog(new HashMap<>(), byOid(),
        new ChunkedMap<>(name -> Math.floorMod(name.hashCode(), CHUNKS_OF_NAMES)), byOid(), stored);
    all.forEach((object, traits) -> catalog.enter(object, new Held(object, traits)));
    return catalog;
  }

  /** Stands for this catalog without keeping it in memory. */
  public Object identity() { return identity; }

  private static <V> ChunkedMap<Long, V> byOid() { return new ChunkedMap<>(oid -> (int) (oid / OIDS_PER_CHUNK)); }

  /** Within a statement that changes the schema, it is that of the statement's start. */
  public StoredCatalog stored() {
    return stored;
  }

  public SqlCatalog storedAs(StoredCatalog other) { return new SqlCatalog(kinds, objects, oids, references, other); }

  public static boolean isTemporary(long oid) { return oid >= FIRST_TEMPORARY_OID && oid < 2 * FIRST_TEMPORARY_OID; }

  /** Only the catalog that one session sees has it, from that session's first temporary object on. */
  public boolean hasTemporarySchema() {
    return holder(SchemaDefinition.TEMPORARY.oid()) != null;
  }

  /** The temporary schema and all objects in it. */
  public List<CatalogObject> temporaryObjects() {
    return kinds.values().stream().flatMap(kind -> kind.valuesFrom(FIRST_TEMPORARY_OID))
        .sorted(Comparator.comparingLong(CatalogObject::oid)).toList();
  }

  /** The name of the schema that a qualified name means. */
  public String resolveSchema(String written) {
    return written.equals(SchemaDefinition.TEMPORARY_ALIAS) && hasTemporarySchema()
        ? SchemaDefinition.TEMPORARY.name()
        : written;
  }

  public boolean hasSchema(String name) { return schema(name) != null; }

  public SchemaDefinition schema(String name) { return (SchemaDefinition) object(oidOf(name, null)); }

  /** A table, view or sequence. */
  public Relation relation(String schema, String name) {
    return relation(oidOf(schema, name));
  }

  public Relation relation(long oid) { return object(oid) instanceof Relation relation ? relation : null; }

  public TableDefinition table(long oid) { return object(oid) instanceof TableDefinition table ? table : null; }

  public SequenceDefinition sequence(long oid) {
    return object(oid) instanceof SequenceDefinition sequence ? sequence : null;
  }

  public TypeDefinition type(String schema, String name) {
    return type(oids.getOrDefault(new Name(schema, name, true), 0L));
  }

  public TypeDefinition type(long oid) { return object(oid) instanceof TypeDefinition type ? type : null; }

  /** Whether a table or a view has this name, which no type can have then. */
  public boolean hasRowType(String schema, String name) {
    Relation relation = relation(schema, name);
    return relation != null && !(relation instanceof SequenceDefinition);
  }

  /** The type with the name and the labels that it has in this catalog. A built-in or dropped type stays as it is. */
  public ColumnType current(ColumnType type) {
    return type.user() != null && type(type.user().oid()) instanceof TypeDefinition found
        ? type.withUser(found.type())
        : type;
  }

  /** After the commit, from which on the enum values that the transaction has added can be used. */
  public SqlCatalog committed() {
    SqlCatalog committed = this;
    for (TypeDefinition type : all(TypeDefinition.class, each -> !each.labels().areCommitted()))
      committed = committed.with(type.withLabels(new EnumLabels(type.labels().values())), traits(type.oid()));
    return committed;
  }

  public CatalogObject object(long oid) {
    CatalogObject holder = holder(oid);
    return holder != null && holder.oid() == oid ? holder : null;
  }

  /** The object itself; for an index or a constraint, its table. */
  public CatalogObject holder(long oid) {
    Held held = objects.getOrDefault(oid, null);
    return held == null ? null : held.object;
  }

  public TableIndex index(String schema, String name) { return index(oidOf(schema, name)); }

  public TableIndex index(long oid) {
    return holder(oid) instanceof TableDefinition table && table.index(oid) != null
        ? new TableIndex(table, table.index(oid))
        : null;
  }

  /** Of a relation or an index; 0 if the name is free. */
  public long oidOf(String schema, String name) {
    return oids.getOrDefault(new Name(name == null ? schema : resolveSchema(schema), name), 0L);
  }

  /** Of the permanent objects other than types. */
  public long lastOid() {
    return Collections.max(objects.keysOfLastChunkBefore(UserType.FIRST_OID));
  }

  /** @param kind such as {@link Relation} or {@link SchemaDefinition} */
  public <T> List<T> all(Class<T> kind) {
    return all(kind, _ -> true);
  }

  public <T> List<T> all(Class<T> kind, Predicate<T> wanted) {
    return kinds.keySet().stream().filter(kind::isAssignableFrom).flatMap(each -> kinds.get(each).values())
        .filter(each -> wanted.test(kind.cast(each)))
        .sorted(Comparator.comparingLong(CatalogObject::oid)).map(kind::cast).toList();
  }

  /** The foreign keys that reference a table, with its own. */
  public List<Referrer> referrers(long table) {
    List<Referrer> found = new ArrayList<>();
    for (long oid : references.getOrDefault(table, List.of())) {
      TableDefinition child = (TableDefinition) holder(oid);
      for (TableConstraint each : child.constraints())
        if (each instanceof TableConstraint.ForeignKey key && key.oid() == oid) found.add(new Referrer(child, key));
    }
    return found;
  }

  /** Those that the table's columns own. */
  public List<SequenceDefinition> sequencesOf(long table) {
    return all(SequenceDefinition.class, each -> each.table() == table);
  }

  /** Of the {@linkplain #holder holder}. Never null. */
  public ObjectTraits traits(long oid) {
    Held held = objects.getOrDefault(oid, null);
    return held == null ? ObjectTraits.NONE : held.traits;
  }

  /** @param column a number; 0 for the object, index or constraint itself */
  public String comment(long oid, int column) {
    return traits(oid).comments().get(column == 0 ? oid : column);
  }

  /** In the place of the object with its OID, if there is one. */
  public SqlCatalog with(CatalogObject object, ObjectTraits traits) {
    SqlCatalog changed = without(object.oid());
    changed.enter(object, new Held(object, traits));
    if (object instanceof TypeDefinition type)
      for (Relation user : all(Relation.class, each -> !type.columnsOf(each).isEmpty()))
        changed.enterWithCurrentTypes(object(user.oid()), traits(user.oid()));
    return changed;
  }

  /** The columns of a table or a view get the names and labels that their types have in this catalog. */
  private void enterWithCurrentTypes(CatalogObject object, ObjectTraits traits) {
    UnaryOperator<ColumnDefinition> renew = column -> column.withType(current(column.type()));
    CatalogObject renewed = switch (object) {
      case TableDefinition table -> table.withEachColumn(renew);
      case ViewDefinition view -> new ViewDefinition(view.oid(), view.schema(), view.name(),
          view.columns().stream().map(renew).toList(), view.query(), view.uses());
      default -> object;
    };
    enter(renewed, new Held(renewed, traits));
  }

  public SqlCatalog without(long oid) {
    SqlCatalog changed = copy();
    if (object(oid) != null) changed.enter(object(oid), null);
    return changed;
  }

  /** @param added objects with new OIDs @param traits by those OIDs */
  SqlCatalog withAll(List<CatalogObject> added, Map<Long, ObjectTraits> traits) {
    SqlCatalog changed = copy();
    for (CatalogObject object : added) changed.enterWithCurrentTypes(object, traits.get(object.oid()));
    return changed;
  }

  /** The catalog that other sessions may see. */
  public SqlCatalog withoutTemporary() {
    if (!hasTemporarySchema()) return this;
    SqlCatalog changed = copy();
    for (CatalogObject object : temporaryObjects()) changed.enter(object, null);
    return changed;
  }

  private SqlCatalog copy() {
    SqlCatalog copy = new SqlCatalog(new HashMap<>(kinds), objects.copy(), oids.copy(), references.copy(), stored);
    copy.kinds.replaceAll((_, each) -> each.copy());
    return copy;
  }

  /** @param held null removes the object */
  private void enter(CatalogObject object, Held held) {
    kinds.computeIfAbsent(object.getClass(), _ -> byOid()).put(object.oid(), held == null ? null : object);
    if (object instanceof TypeDefinition type) {
      enter(type.oid(), new Name(type.schema(), type.name(), true), held);
      for (EnumValue value : type.labels().values()) enter(value.oid(), null, held);
      return;
    }
    enter(object.oid(), object instanceof ExtensionDefinition || object instanceof DatabaseDefinition
        ? null
        : new Name(object.schema(), object instanceof Relation ? object.name() : null),
        held);
    if (!(object instanceof TableDefinition table)) return;
    for (IndexDefinition index : table.indexes())
      enter(index.oid(), index.hidden() ? null : new Name(table.schema(), index.name()), held);
    for (TableConstraint constraint : table.constraints()) enter(constraint.oid(), null, held);
    Map<Long, Set<Long>> byParent = new HashMap<>();
    for (TableConstraint.ForeignKey key : table.foreignKeys()) {
      Set<Long> keys = byParent.computeIfAbsent(key.parent(),
          parent -> new TreeSet<>(references.getOrDefault(parent, List.of())));
      if (held == null) keys.remove(key.oid());
      else keys.add(key.oid());
    }
    byParent.forEach((parent, keys) -> references.put(parent, keys.isEmpty() ? null : List.copyOf(keys)));
  }

  private void enter(long oid, Name name, Held held) {
    objects.put(oid, held);
    if (name != null) oids.put(name, held == null ? null : oid);
  }
}
