package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.store.CatalogEntry;
import io.vertikv.sql.store.StoredCatalog;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.command.Parser;
import org.h2.engine.ConnectionInfo;
import org.h2.engine.Database;
import org.h2.engine.Mode;
import org.h2.engine.Right;
import org.h2.engine.SessionLocal;
import org.h2.engine.User;
import org.h2.message.DbException;
import org.h2.schema.FunctionAlias;
import org.h2.schema.Schema;
import org.h2.schema.Sequence;

/**
 * An H2 database in memory that has the objects of one catalog and none of its rows. Any thread may use it. A transaction that changes
 * the schema makes a database of its own.
 */
public final class H2Database {
  static final String FUNCTIONS = "pg_functions";
  static final String PG_CATALOG = "pg_catalog";
  static final List<String> OWN_SCHEMAS = List.of(FUNCTIONS, PG_CATALOG);
  private static final String URL = "jdbc:h2:mem:" + SessionSettings.DATABASE
      + ";DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH;BUILTIN_ALIAS_OVERRIDE=TRUE;TRACE_LEVEL_FILE=0;DEFAULT_TABLE_ENGINE="
      + StoredTableEngine.class.getName();
  /** H2 reserves these words, and PostgreSQL does not. */
  private static final String[] NOT_RESERVED = {"KEY", "VALUE", "YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND",
      "ROWNUM", "MINUS", "SYSTEM_USER"};
  private static final int IDLE_SESSIONS_MAX = 64;

  /** Of the sequences. */
  final Map<Sequence, Long> counterIds = new IdentityHashMap<>();
  private final StoredCatalog catalog;
  private final Database database;
  private final User user;
  private final AtomicInteger sessionIds = new AtomicInteger(Short.MAX_VALUE);
  private final BlockingDeque<H2Session> idle = new LinkedBlockingDeque<>(IDLE_SESSIONS_MAX);
  private PgCatalog pgCatalog;

  /** Takes time in proportion to the size of the catalog. @throws SqlError if an object cannot be made */
  public H2Database(StoredCatalog catalog) {
    this.catalog = catalog;
    // Made directly, it is in no registry and needs no closing. The mode is set afterwards to leave out H2's own pg_catalog.
    database = new Database(new ConnectionInfo(URL, null, "", ""), null);
    database.setMode(Mode.getInstance("PostgreSQL"));
    user = new User(database, database.allocateObjectId(), "sql", false);
    user.setUserPasswordHash(new byte[0]);
    database.setMasterUser(user);
    user.grantRight(null, new Right(database, database.allocateObjectId(), user, Right.ALTER_ANY_SCHEMA, null));
    StatementScope scope = new StatementScope(this, null, null);
    SessionLocal session = newSession();
    // H2 has written the stored statements, with all its keywords and with forms that it reads only in this mode.
    session.setQuirksMode(true);
    session.setNonKeywords(null);
    scope.change = new SchemaChange(scope, session, null);
    scope.call(() -> load(scope.change, session));
  }

  SessionLocal newSession() {
    SessionLocal session = new SessionLocal(database, user, sessionIds.incrementAndGet());
    session.setAutoCommit(false);
    session.setNonKeywords(Parser.parseNonKeywords(NOT_RESERVED));
    session.setSchemaSearchPath(OWN_SCHEMAS.toArray(String[]::new));
    return session;
  }

  private Void load(SchemaChange change, SessionLocal session) {
    for (String schema : OWN_SCHEMAS) change.run("create schema " + schema);
    addFunctions(database.getSchema(FUNCTIONS));
    PgCatalogTable.addAll(database.getSchema(PG_CATALOG));
    List<CatalogEntry> views = new ArrayList<>();
    for (CatalogEntry entry : catalog.entries()) {
      if (entry.kind() == CatalogEntry.Kind.VIEW) views.add(entry);
      else change.load(entry);
      if (entry.kind() == CatalogEntry.Kind.SEQUENCE)
        counterIds.put(database.getSchema(entry.schema()).getSequence(entry.name()), entry.id());
    }
    loadViews(change, views);
    session.commit(true);
    return null;
  }

  private static void addFunctions(Schema schema) {
    Set<String> added = new HashSet<>();
    for (Class<?> functions : List.of(TextFunctions.class, MatchFunctions.class, TimeFunctions.class,
        SequenceFunctions.class,
        CatalogFunctions.class)) {
      for (Method method : functions.getDeclaredMethods()) {
        if (!Modifier.isPublic(method.getModifiers()) || !added.add(method.getName())) continue;
        String name = method.getName().replaceAll("\\p{Upper}", "_$0").toLowerCase(Locale.ROOT);
        FunctionAlias alias = FunctionAlias.newInstance(schema, 0, name, functions.getName() + "." + method.getName(),
            false);
        // H2 calls a deterministic function of constants only once, and an aggregate's rows must all be counted.
        alias.setDeterministic(
            functions != SequenceFunctions.class && functions != CatalogFunctions.class && !name.equals("aggregated"));
        schema.add(alias);
      }
    }
  }

  /** A view may use one that comes later. */
  private static void loadViews(SchemaChange change, List<CatalogEntry> views) {
    while (!views.isEmpty()) {
      List<CatalogEntry> left = new ArrayList<>();
      for (CatalogEntry view : views) {
        try {
          change.load(view);
        } catch (DbException missing) {
          left.add(view);
          if (left.size() == views.size())
            throw new SqlError(SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                "view " + view.name() + " would be invalid: " + H2Errors.translate(missing).getMessage(), missing);
        }
      }
      views = left;
    }
  }

  /** The one that it was made from. */
  public StoredCatalog catalog() { return catalog; }

  /** For one transaction, which {@linkplain H2Session#close gives it back}. */
  public H2Session session(SqlContext context) {
    H2Session session = idle.pollFirst();
    return (session == null ? new H2Session(this) : session).serve(context);
  }

  void takeBack(H2Session session) { idle.offerFirst(session); }

  List<Schema> userSchemas() {
    return database.getAllSchemasNoMeta().stream()
        .filter(schema -> schema.getId() >= 0 && !OWN_SCHEMAS.contains(schema.getName()))
        .sorted(Comparator.comparing(Schema::getName)).toList();
  }

  synchronized PgCatalog pgCatalog() {
    if (pgCatalog == null) pgCatalog = new PgCatalog(userSchemas());
    return pgCatalog;
  }

  synchronized void changed() { pgCatalog = null; }
}
