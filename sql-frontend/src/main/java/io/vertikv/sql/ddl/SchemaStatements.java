package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.execution.Statements;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.runtime.SqlEngine;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.store.StoredCatalog;
import io.vertikv.sql.text.CaughtDefinition;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.TokenReader;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Runs CREATE, ALTER, DROP, COMMENT, TRUNCATE, GRANT and REVOKE, on a connection's thread. */
public final class SchemaStatements {
  /** Every server keeps the catalog in its heap, so it may grow to this part of sql.memory, or to the next limit if that is more. */
  private static final int CATALOG_PART = 16;
  private static final long CATALOG_BYTES_MIN = 4 << 20;
  private static final Set<String> KINDS = Set.of("table", "index", "view", "sequence", "schema", "extension", "type");
  private static final Set<String> OF_CODE_OR_FILES = Set.of("alias", "linked");
  /** Scripts drop these before they know whether there are any. */
  private static final List<String> NEVER_THERE = List.of("domain", "function", "procedure", "trigger",
      "materialized view");
  private static final Set<String> MISSING_KINDS = Set.of("access", "aggregate", "all", "cast", "collation", "constant",
      "constraint", "conversion", "database", "default", "domain", "event", "foreign",
      "function", "group", "language", "large", "materialized", "operator", "owned", "policy",
      "procedural", "procedure", "publication", "recursive", "role",
      "routine", "rule", "server", "statistics", "subscription", "synonym", "system", "tablespace",
      "text", "transform", "trigger", "trusted", "user");

  private SchemaStatements() {}

  public static SqlCatalog load(StoredCatalog stored, SqlContext context, SqlEngine engine) {
    return stored.isReleasedFormat()
        ? new FirstFormatReader(stored).catalog(context, engine)
        : CatalogCodec.read(stored);
  }

  /**
   * Returns the command tag. The scope then has the catalog to be stored, which is known to load.
   *
   * @param built ids of complete indexes to choose from, and of tables whose own keys were tried; null: an index is filled in this transaction
   * @throws IndexNeeded if there is none to choose
   */
  public static String run(StatementScope scope, Statements statements, SqlStatement.Definition statement,
      Set<Long> built) {
    // Even a statement that changes nothing keeps the lock of the catalog.
    scope.rights().requireAny();
    long bytesMax = Math.max(catalogBytesMax(scope.context()), scope.catalog().stored().bytes());
    CatalogChange change = new CatalogChange(scope, built);
    TokenReader in = new TokenReader(statement.tokens());
    String tag = in.skip("do")
        ? runCaught(change, statements, CaughtDefinition.read(in))
        : runWhole(change, statements, in);
    if (scope.catalog().stored().bytes() > bytesMax)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED
          .error("the catalog would be larger than " + bytesMax + " bytes: see sql.memory");
    return tag.toUpperCase(Locale.ROOT);
  }

  /** The limit of the shared catalog, and also of the definitions of one session's temporary objects. */
  public static long catalogBytesMax(SqlContext context) {
    return Math.max(CATALOG_BYTES_MIN, context.memoryBytes() / CATALOG_PART);
  }

  private static String runWhole(CatalogChange change, Statements statements, TokenReader in) {
    String tag = in.whole(_ -> run(change, statements, in));
    change.finish();
    return tag;
  }

  private static String runCaught(CatalogChange change, Statements statements, CaughtDefinition block) {
    try {
      runWhole(change, statements, new TokenReader(block.statement()));
    } catch (SqlError failure) {
      if (!block.caught().contains(failure.state())) throw failure;
      change.scope().use(change.old());
    }
    return "do";
  }

  private static String run(CatalogChange change, Statements statements, TokenReader in) {
    String verb = in.peek().text();
    if (in.skip("create")) return create(change, statements, in);
    if (in.skip("alter", "default", "privileges")) {
      GrantStatements.alterDefaults(change, in);
      return "alter default privileges";
    }
    for (String kind : NEVER_THERE) {
      if (!in.skip(("drop " + kind + " if exists").split(" ", -1))) continue;
      change.failUnless(true, SqlState.UNDEFINED_OBJECT, kind + " \"" + in.nameParts().getLast() + "\" does not exist");
      in.rest();
      return "drop " + kind;
    }
    if (in.skip("alter") || in.skip("drop")) {
      String kind = kind(verb, in);
      if (verb.equals("drop")) Drops.run(change, kind, in);
      else if (kind.equals("schema")) alterSchema(change, in);
      else if (kind.equals("type")) TypeStatements.alter(change, in);
      else alter(change, kind, in);
      return verb + " " + kind;
    }
    if (in.skip("truncate")) {
      TableStatements.truncate(change, in);
      return "truncate table";
    }
    if (in.skip("comment")) CommentStatement.run(change, in);
    else GrantStatements.run(change, in);
    return verb;
  }

  private static String kind(String verb, TokenReader in) {
    String statement = (verb + " " + in.peek().text()).toUpperCase(Locale.ROOT);
    if (in.peek().isOneOf(OF_CODE_OR_FILES)) throw SqlError.forbidden(statement);
    if (!in.peek().isOneOf(MISSING_KINDS) && !statement.equals("ALTER EXTENSION"))
      return in.next(word -> word.isOneOf(KINDS)).text();
    // H2's triggers and aggregates end with the name or the source of a class.
    boolean namesClass = (in.has("trigger") || in.has("aggregate")) && verb.equals("create")
        && !in.rest().getLast().isGroup();
    throw namesClass ? SqlError.forbidden(statement) : SqlError.unsupported(statement);
  }

  /** Fails with 0A000 if one of these clauses comes next. */
  static void refuse(TokenReader in, String... clauses) {
    for (String clause : clauses)
      if (in.has(clause.split(" ", -1)))
        throw SqlError.unsupported(clause.toUpperCase(Locale.ROOT) + " in this statement");
  }

  private static String create(CatalogChange change, Statements statements, TokenReader in) {
    boolean replaces = in.skip("or", "replace");
    in.skip("force");
    Persistence persistence = Persistence.read(change, in);
    String kind = in.has("unique") || in.has("index") ? "index" : kind("create", in);
    switch (kind) {
      case "index" -> IndexStatements.create(change, in);
      case "view" -> ViewStatements.create(change, in, persistence, replaces);
      case "sequence" -> SequenceStatements.create(change, in, persistence);
      case "schema" -> createSchema(change, in);
      case "extension" -> Extensions.create(change, in);
      case "type" -> TypeStatements.create(change, in);
      default -> {
        return TableStatements.create(change, statements, in, persistence);
      }
    }
    return "create " + kind;
  }

  private static void alter(CatalogChange change, String kind, TokenReader in) {
    boolean ifExists = in.skip("if", "exists");
    long oid = ObjectNames.find(change, kind.equals("table") ? "relation" : kind, TableStatements.nameWithOnly(in),
        ifExists);
    if (in.atEnd()) throw in.unexpected();
    if (oid == 0) {
      in.rest();
      return;
    }
    change.requireOwner(oid);
    Relation relation = change.catalog().relation(oid);
    if (in.skip("rename")) Renames.run(change, oid, in);
    else if (relation != null && in.skip("set", "schema")) Renames.setSchema(change, relation, in.name());
    else if (relation instanceof TableDefinition table) TableActions.run(change, table, in);
    else if (relation != null && in.skip("owner", "to")) GrantStatements.changeOwner(change, oid, in);
    else if (kind.equals("sequence") && !in.has("set"))
      SequenceStatements.alter(change, (SequenceDefinition) relation, new SequenceOptions(in));
    else if (in.has("add") || in.has("drop"))
      throw SqlState.WRONG_OBJECT_TYPE.error("this action can only be performed on a table");
    else if (relation instanceof ViewDefinition || !TableActions.skipTuning(in))
      throw SqlError.unsupported("this action on anything but a table");
  }

  private static void createSchema(CatalogChange change, TokenReader in) {
    boolean ifNotExists = in.skip("if", "not", "exists");
    String name = in.has("authorization")
        ? GrantStatements.role(change, new TokenReader(List.of(in.peek(1))))
        : in.name();
    if (claimSchema(change, name, ifNotExists)) {
      SchemaDefinition schema = new SchemaDefinition(change.newOid(), name);
      change.create(schema);
      if (in.skip("authorization")) GrantStatements.changeOwner(change, schema.oid(), in);
    } else if (in.skip("authorization")) in.name();
    refuse(in, "create", "grant");
  }

  private static boolean claimSchema(CatalogChange change, String name, boolean ifNotExists) {
    if (name.startsWith("pg_")) throw SqlState.RESERVED_NAME.error("unacceptable schema name \"" + name + "\"");
    boolean taken = ObjectNames.isSystemSchema(name) || change.catalog().hasSchema(name);
    if (taken) change.failUnless(ifNotExists, SqlState.DUPLICATE_SCHEMA, "schema \"" + name + "\" already exists");
    return !taken;
  }

  private static void alterSchema(CatalogChange change, TokenReader in) {
    SchemaDefinition schema = change.schema(in.name());
    if (in.skip("owner", "to")) GrantStatements.changeOwner(change, schema.oid(), in);
    else {
      in.expect("rename", "to");
      claimSchema(change, in.peek().text(), false);
      Renames.schema(change, schema, in.name());
    }
  }
}
