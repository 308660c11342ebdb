package io.vertikv.sql.ddl;

import io.vertikv.sql.store.SqlVersions;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.DatabaseDefinition;
import io.vertikv.sql.schema.ObjectTraits;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.TypeDefinition;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.type.UserType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** One run of a statement that changes the catalog. It changes definitions first, and {@link #settle} then brings the rows in line. */
final class CatalogChange {
  private final StatementScope scope;
  private final SqlCatalog old;
  private final Set<Long> built;
  private final Set<Long> changed = new TreeSet<>();
  private final Map<Long, RowWork> work = new TreeMap<>();
  /** They are sent at the end, because the statement runs again after each index that it has built. */
  private final List<SqlError> notices = new ArrayList<>();
  private long lastOid;

  /** @param built see {@link SchemaStatements#run} */
  CatalogChange(StatementScope scope, Set<Long> built) {
    this.scope = scope;
    this.built = built;
    old = scope.catalog();
    lastOid = old.lastOid();
    scope.requireSecondFormat();
  }

  StatementScope scope() { return scope; }

  SqlCatalog catalog() { return scope.catalog(); }

  /** As the statement has found it. */
  SqlCatalog old() { return old; }

  /** For a permanent object. */
  long newOid() {
    requireSharedCatalog();
    if (UserType.isTypeOid(++lastOid)) throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("the catalog has no OID left");
    return lastOid;
  }

  /** For a relation in this schema, or a part of one. A temporary OID is not used again soon, because drivers cache what it means. */
  long newOid(String schema) {
    if (!isTemporary(schema)) return newOid();
    while (true) {
      long oid = SqlCatalog.FIRST_TEMPORARY_OID + Math.floorMod(-newId(schema), SqlCatalog.FIRST_TEMPORARY_OID);
      if (catalog().holder(oid) == null) return oid;
    }
  }

  /** A type's OID is not used again soon, because drivers, prepared statements and temporary tables know the type by it. */
  long newTypeOid(String schema) {
    while (true) {
      long oid = UserType.FIRST_OID + Math.floorMod(newId(schema), UserType.FIRST_OID);
      if (catalog().holder(oid) == null) return oid;
    }
  }

  /** For the keys or the counter of a relation in this schema. */
  long newId(String schema) {
    if (isTemporary(schema)) return scope.context().counters().temporary().newId();
    requireSharedCatalog();
    return scope.context().counters().newId();
  }

  static boolean isTemporary(String schema) { return schema.equals(SchemaDefinition.TEMPORARY.name()); }

  /** Only a statement that has begun as a change of the schema has the locks for a change of a permanent object. */
  private void requireSharedCatalog() {
    if (!scope.transaction().defines()) throw new TemporaryStatements.SharedCatalogNeeded();
  }

  private void beforeChange(long oid) {
    if (oid == SchemaDefinition.TEMPORARY.oid()) throw SqlError.unsupported("a change of the temporary schema");
    if (!SqlCatalog.isTemporary(oid)) requireSharedCatalog();
  }

  /** Makes the session's temporary schema if there is none, and returns its name. */
  String temporarySchema() {
    if (!catalog().hasTemporarySchema())
      scope.use(catalog().with(SchemaDefinition.TEMPORARY, ObjectTraits.NONE.withOwner(scope.context().user())));
    return SchemaDefinition.TEMPORARY.name();
  }

  TableDefinition table(long oid) { return catalog().table(oid); }

  RowWork work(long table) {
    beforeChange(table);
    return work.computeIfAbsent(table, _ -> new RowWork(this, table, SqlCatalog.isTemporary(table) ? null : built));
  }

  void create(CatalogObject object) {
    ObjectTraits traits = ObjectTraits.NONE.withOwner(scope.context().user());
    if (object instanceof Relation) {
      String kind = object instanceof SequenceDefinition ? "sequence" : "table";
      traits = traits.withGrants(catalog().traits(DatabaseDefinition.ONLY.oid()).forNew(kind)
          .with(catalog().traits(schema(object.schema()).oid()).forNew(kind)));
    } else if (object instanceof TypeDefinition) {
      if (scope.transaction().clusterVersion() < SqlVersions.ENUM_TYPES)
        throw SqlError.unsupported("an enum type below cluster version " + SqlVersions.ENUM_TYPES);
    } else if (!scope.rights().has(Privilege.CREATE, DatabaseDefinition.ONLY.oid())) {
      throw SqlState.INSUFFICIENT_PRIVILEGE.error("permission denied for database " + SessionSettings.DATABASE);
    }
    put(object, traits);
  }

  void put(CatalogObject object) { put(object, catalog().traits(object.oid())); }

  /** @param oid may be that of a table's part */
  void alterTraits(long oid, UnaryOperator<ObjectTraits> change) {
    put(catalog().holder(oid), change.apply(catalog().traits(oid)));
  }

  private void put(CatalogObject object, ObjectTraits traits) {
    scope.check();
    beforeChange(object.oid());
    if (object.equals(catalog().object(object.oid())) && traits.equals(catalog().traits(object.oid()))) return;
    boolean needsTypeName = object instanceof SequenceDefinition
        ? catalog().object(object.oid()) == null
        : object instanceof Relation;
    if (needsTypeName && catalog().type(object.schema(), object.name()) != null)
      throw TypeStatements.duplicate(object.name());
    changed.add(object.oid());
    if (object instanceof TableDefinition) work(object.oid());
    scope.use(catalog().with(object, traits));
  }

  void remove(long oid) {
    scope.check();
    beforeChange(oid);
    changed.add(oid);
    work.remove(oid);
    scope.use(catalog().without(oid));
  }

  void notice(SqlState state, String message) { notices.add(state.error(message)); }

  /** @param tolerated the statement has IF EXISTS or IF NOT EXISTS */
  void failUnless(boolean tolerated, SqlState state, String message) {
    if (!tolerated) throw state.error(message);
    notice(state.name().startsWith("DUPLICATE") ? state : SqlState.SUCCESSFUL_COMPLETION, message + ", skipping");
  }

  void requireOwner(long oid) {
    beforeChange(oid);
    if (!scope.rights().mayChange(catalog().holder(oid).oid())) throw notOwner(catalog().holder(oid));
  }

  static SqlError notOwner(CatalogObject object) {
    return SqlState.INSUFFICIENT_PRIVILEGE.error("must be owner of " + object.kind() + " " + object.name());
  }

  SchemaDefinition schema(String name) { return schema(name, false); }

  /** Null if it is absent and may be. */
  SchemaDefinition schema(String name, boolean ifExists) {
    if (ObjectNames.isSystemSchema(name)) throw ObjectNames.ofTheSystem();
    if (!catalog().hasSchema(name))
      failUnless(ifExists, SqlState.INVALID_SCHEMA_NAME, "schema \"" + name + "\" does not exist");
    return catalog().schema(name);
  }

  static ColumnDefinition column(Relation relation, String name) {
    int position = relation.positionOf(name);
    if (position < 0) throw SqlState.UNDEFINED_COLUMN.error(describe("column", name, relation) + " does not exist");
    return relation.columns().get(position);
  }

  static TableConstraint constraint(TableDefinition table, String name) {
    if (table.constraint(name) == null)
      throw SqlState.UNDEFINED_OBJECT.error(describe("constraint", name, table) + " does not exist");
    return table.constraint(name);
  }

  static String describe(String kind, String part, Relation relation) {
    return kind + " \"" + part + "\" of relation \"" + relation.name() + "\"";
  }

  /** Gives new tables and indexes their keys, and checks the rows against new constraints. */
  void settle() {
    List<RowWork> all = List.copyOf(work.values());
    excludeReaders();
    all.forEach(RowWork::store);
    excludeReaders();
    all.forEach(RowWork::validate);
    work.clear();
  }

  /** Before the rows are read. Waiting for readers with a lock against writers would deadlock with each transaction that does both. */
  private void excludeReaders() {
    for (long oid : changed)
      if (old.table(oid) instanceof TableDefinition before && !before.isTemporary()
          && ReaderExclusion.isNeeded(before, catalog().table(oid)))
        scope.transaction().tables().lockAgainstReaders(before.layout());
  }

  /** Leaves the catalog to be stored in the scope. */
  void finish() {
    settle();
    changed.removeIf(SqlCatalog::isTemporary);
    if (catalog().hasTemporarySchema())
      for (long oid : changed) TemporaryStatements.requireIndependent(scope, catalog().object(oid));
    if (!changed.isEmpty()) scope.use(CatalogCodec.write(old, catalog(), changed));
    if (!changed.isEmpty() && scope.transaction().locks().leasesExistByNow())
      scope.use(catalog().storedAs(catalog().stored().admittingLeases()));
    for (SqlError notice : notices) {
      if (notice.state() == SqlState.WARNING) scope.context().notices().warning(notice);
      else scope.context().notices().notice(notice);
    }
  }
}
