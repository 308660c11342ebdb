package io.vertikv.sql.runtime;

import io.vertikv.sql.store.SqlVersions;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.type.BoundedText;
import io.vertikv.sql.type.SqlValues;
import io.vertikv.sql.type.TextStyle;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** One run of a statement, on its connection's thread. */
public final class StatementScope {
  public static final int VALUE_LENGTH_MAX = BoundedText.LENGTH_MAX;
  public static final String PG_CATALOG = "pg_catalog";

  private final SqlContext context;
  private final SqlEngine engine;
  private final StoreTransaction transaction;
  private final Instant transactionStart;
  private final Instant statementStart;
  private final Map<Object, Object> shared = new HashMap<>();
  private final MemoryLease memory;
  private SqlCatalog catalog;
  private Supplier<SqlCatalog> listed;

  public StatementScope(SqlContext context, SqlEngine engine, SqlCatalog catalog, StoreTransaction transaction,
      Instant transactionStart) {
    this.context = context;
    this.engine = engine;
    memory = context.memory().current();
    this.catalog = catalog;
    this.transaction = transaction;
    this.transactionStart = transactionStart;
    statementStart = context.clock().instant();
  }

  public SqlContext context() { return context; }

  public SqlEngine engine() { return engine; }

  public SqlCatalog catalog() { return catalog; }

  /** After each step of a change of the schema. */
  public void use(SqlCatalog changed) { catalog = changed; }

  /** @param older the catalog of the transaction's snapshot */
  public void listInSystemTables(Supplier<SqlCatalog> older) {
    listed = older;
  }

  /** As in PostgreSQL, the system tables show the transaction's snapshot, although names are resolved in the newest catalog. */
  public StatementScope ofSystemTables() {
    return listed == null ? this : new StatementScope(context, engine, listed.get(), transaction, transactionStart);
  }

  public StoreTransaction transaction() { return transaction; }

  /** An older sql-server works on for as long as it can read the catalog, so rows get no new forms before the catalog does. */
  public boolean writesFirstRows(TableDefinition table) {
    return !table.isTemporary() && !transaction.defines() && catalog.stored().isReleasedFormat();
  }

  /** A sql-server may be connected to a cluster of an earlier release, whose nodes could not read a changed catalog. */
  public void requireSecondFormat() {
    if (catalog.stored().isReleasedFormat() && transaction.clusterVersion() < SqlVersions.SECOND_FORMAT)
      throw SqlError.unsupported("a change of the schema below cluster version " + SqlVersions.SECOND_FORMAT);
  }

  public Instant transactionStart() { return transactionStart; }

  public Instant statementStart() { return statementStart; }

  public TextStyle style() { return context.settings().style(); }

  public ZoneId zone() { return context.settings().zone(); }

  /** By a name with or without its schema; null if there is none. */
  public Relation relation(List<String> name) {
    if (name.size() > 2 && !name.getFirst().equals(SessionSettings.DATABASE))
      throw SqlError.unsupported("a reference to another database");
    for (String schema : name.size() > 1 ? List.of(name.get(name.size() - 2)) : searchPath(true))
      if (relation(schema, name.getLast()) instanceof Relation found) return found;
    return null;
  }

  /**
   * The schemas of the search path that exist. The temporary schema also counts if it would be the first, because CREATE then makes it.
   *
   * @param withImplicit the temporary schema and pg_catalog come first, unless the setting names them
   */
  public List<String> searchPath(boolean withImplicit) {
    String temporary = SchemaDefinition.TEMPORARY.name();
    List<String> path = new ArrayList<>();
    for (String written : context.settings().searchPath()) {
      boolean isAlias = written.equals(SchemaDefinition.TEMPORARY_ALIAS);
      String schema = isAlias ? temporary : written;
      boolean exists = catalog.hasSchema(schema) || schema.equals(PG_CATALOG) || schema.equals("information_schema");
      if ((exists || (isAlias && path.isEmpty())) && !path.contains(schema)) path.add(schema);
    }
    if (withImplicit && !path.contains(PG_CATALOG)) path.addFirst(PG_CATALOG);
    if (withImplicit && catalog.hasTemporarySchema() && !path.contains(temporary)) path.addFirst(temporary);
    return path;
  }

  /** Before the relation's rows are changed or locked. @param verb names the statement or function */
  public void requireWritable(Relation relation, String verb) {
    if (!relation.isTemporary()) context.settings().requireWritable(verb);
  }

  private Relation relation(String schema, String name) {
    Relation system = engine.systemTable(schema, name);
    return system != null ? system : catalog.relation(schema, name);
  }

  public Relation existingRelation(List<String> name) {
    Relation found = relation(name);
    if (found == null)
      throw SqlState.UNDEFINED_TABLE.error("relation \"" + String.join(".", name) + "\" does not exist");
    return found;
  }

  /** @param through the view whose query names the relation; null if the statement does */
  public void require(Privilege privilege, Relation relation, ViewDefinition through) {
    if (relation instanceof SystemTable) rights().requireAny();
    if (!(relation instanceof CatalogObject object)) return;
    UserRights rights = rights();
    if (rights.reaches(object.oid()) && rights.has(privilege, object.oid())) return;
    if (through != null) {
      UserRights owner = rightsOf(catalog.traits(through.oid()).owner());
      if (owner.reaches(object.oid()) && owner.has(privilege, object.oid())) return;
    }
    throw SqlState.INSUFFICIENT_PRIVILEGE.error("permission denied for "
        + (rights.reaches(object.oid()) ? object.kind() + " " + object.name() : "schema " + object.schema()));
  }

  public UserRights rights() { return rightsOf(context.user()); }

  public UserRights rightsOf(String user) {
    SqlRole role = context.roles().named(user);
    return new UserRights(catalog, user, role != null && role.isAdministrator(), role == null || role.isConfined());
  }

  /** What the parts of a statement share, such as a compiled pattern. A key always has values of one class. */
  @SuppressWarnings("unchecked")
  public <T> T shared(Object key, Supplier<T> first) {
    Object known = shared.get(key);
    if (known == null) shared.put(key, known = first.get());
    return (T) known;
  }

  /** In every loop that may be long. @throws SqlError if the statement was stopped */
  public void check() {
    context.waits().check();
  }

  /** Before a value of so many characters or bytes is made. */
  public void allow(long length) {
    check();
    BoundedText.allow(length);
  }

  /** Before memory is kept for longer than one row. It counts until it is released, or the statement ends. */
  public void hold(long bytes) {
    memory.hold(bytes);
  }

  /** Holds a literal or a parameter. A string is counted with its message. */
  public Object decoded(Object value) {
    context.memory().endScratch();
    if (!(value instanceof String)) hold(SqlValues.bytes(value));
    return value;
  }

  public void release(long bytes) {
    memory.release(bytes);
  }

  /** Whether memory that only saves time may be held. */
  public boolean canSpare(long bytes) {
    return context.memory().canSpare(bytes);
  }
}
