package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.SqlRole;
import io.vertikv.sql.runtime.UserRights;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.DatabaseDefinition;
import io.vertikv.sql.schema.ObjectGrants;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** GRANT, REVOKE, ALTER DEFAULT PRIVILEGES and OWNER TO. Roles are the users of the cluster. {@link UserRights} applies what they store. */
final class GrantStatements {
  private static final Set<String> OWN_ROLE = Set.of("current_user", "current_role", "session_user");
  private static final Set<String> OTHER_KINDS = Set.of("database", "function", "procedure", "routine", "type",
      "domain", "language", "large", "foreign", "tablespace", "parameter");

  private final CatalogChange change;
  private final boolean grants;
  /** Empty for ALL. */
  private final List<String> privileges;
  private final TokenReader targets;
  private final List<String> roles;

  private GrantStatements(CatalogChange change, TokenReader in) {
    this.change = change;
    grants = in.next(verb -> verb.is("grant") || verb.is("revoke")).is("grant");
    SchemaStatements.refuse(in, "grant option for", "admin option for");
    privileges = in.skip("all", "privileges") || in.skip("all") ? List.of() : in.list(TokenReader::name);
    if (in.peek().isGroup()) throw SqlError.unsupported("a privilege on columns");
    if (in.has("to") || in.has("from")) throw SqlError.unsupported("membership in a role");
    in.expect("on");
    targets = new TokenReader(in.until(grants ? "to" : "from"));
    in.next();
    roles = in.list(_ -> in.skip("public") ? ObjectGrants.PUBLIC : existingRole(in));
    SchemaStatements.refuse(in, "with grant option", "granted by");
    if (!grants) Drops.cascades(in);
  }

  static String role(CatalogChange change, TokenReader in) {
    SqlToken role = in.next(SqlToken::isName);
    return role.isOneOf(OWN_ROLE) ? change.scope().context().user() : role.text();
  }

  private String existingRole(TokenReader in) {
    String role = role(change, in);
    SqlRole user = change.scope().context().roles().named(role);
    // What a deleted user was granted would pass to the next one of that name.
    if (user == null && (grants || change.catalog().all(CatalogObject.class).stream()
        .noneMatch(each -> change.catalog().traits(each.oid()).names(role))))
      throw SqlState.UNDEFINED_OBJECT.error("role \"" + role + "\" does not exist");
    if (!grants && user != null && !user.isConfined())
      change.notice(SqlState.WARNING,
          "user \"" + role + "\" can still reach the raw keys of all tables on the Redis port");
    return role;
  }

  static void run(CatalogChange change, TokenReader in) {
    GrantStatements statement = new GrantStatements(change, in);
    for (CatalogObject object : statement.targets.whole(statement::objects)) {
      if (!change.scope().rights().mayGrant(object.oid())) throw CatalogChange.notOwner(object);
      change.alterTraits(object.oid(), traits -> traits.withGrants(statement.applyTo(traits.grants(), object.kind())));
    }
  }

  private List<CatalogObject> objects(TokenReader in) {
    if (in.skip("database", SessionSettings.DATABASE)) {
      // The right to connect is the ACL's +sql.login, which each role has.
      if (grants && privileges.equals(List.of("connect"))) return List.of();
      if (privileges.equals(List.of("create")) || (grants && privileges.isEmpty()))
        return List.of(DatabaseDefinition.ONLY);
      throw SqlError.unsupported("this privilege on the database");
    }
    if (in.peek().isOneOf(OTHER_KINDS) && in.peek(1).isName())
      throw SqlError.unsupported("a privilege on a " + in.name());
    if (in.skip("schema")) return in.list(_ -> change.schema(in.name()));
    if (in.skip("all")) {
      SchemaStatements.refuse(in, "functions", "procedures", "routines");
      boolean sequences = in.skip("sequences");
      if (!sequences) in.expect("tables");
      in.expect("in", "schema");
      List<String> schemas = in.list(_ -> change.schema(change.catalog().resolveSchema(in.name())).name());
      return change.catalog().all(CatalogObject.class).stream()
          .filter(each -> each instanceof Relation && schemas.contains(each.schema())
              && sequences == (each instanceof SequenceDefinition))
          .toList();
    }
    String kind = !in.skip("table") && in.skip("sequence") ? "sequence" : "relation";
    return in
        .list(_ -> Optional.ofNullable(change.catalog().object(ObjectNames.find(change, kind, in.nameParts(), false)))
            .orElseThrow(() -> SqlState.WRONG_OBJECT_TYPE.error("an index has no privileges")));
  }

  private ObjectGrants applyTo(ObjectGrants old, String kind) {
    ObjectGrants changed = old;
    for (Privilege privilege : privileges.isEmpty()
        ? Privilege.allOn(kind)
        : privileges.stream().map(name -> privilege(name, kind)).toList()) {
      for (String role : roles) changed = changed.with(role, privilege, grants);
      if (!grants && Boolean.TRUE.equals(changed.of(ObjectGrants.PUBLIC, privilege)))
        change.notice(SqlState.WARNING,
            "all users keep " + privilege + " until it is revoked from PUBLIC, to which it was granted");
    }
    return changed;
  }

  private static Privilege privilege(String name, String kind) {
    Privilege privilege = Arrays.stream(Privilege.values()).filter(each -> each.name().equalsIgnoreCase(name)).findAny()
        .orElseThrow(() -> SqlState.SYNTAX_ERROR.error("unrecognized privilege type \"" + name + "\""));
    if (Privilege.allOn(kind).contains(privilege)) return privilege;
    throw SqlState.INVALID_GRANT_OPERATION.error("invalid privilege type " + privilege + " for " + kind);
  }

  /** Reads what follows ALTER DEFAULT PRIVILEGES. They hold for the new objects of all users. */
  static void alterDefaults(CatalogChange change, TokenReader in) {
    // pg_dump always names the role.
    String creator = in.skip("for", "role") || in.skip("for", "user")
        ? role(change, in)
        : change.scope().rights().user();
    boolean isKnown = change.scope().context().roles().named(creator) != null;
    if (in.has(",") || (isKnown && !creator.equals(change.scope().rights().user())))
      throw SqlError.unsupported("FOR ROLE with another user");
    List<CatalogObject> places = in.skip("in", "schema")
        ? in.list(_ -> change.schema(in.name()))
        : List.of(DatabaseDefinition.ONLY);
    GrantStatements statement = new GrantStatements(change, in);
    String kind = switch (statement.targets.whole(TokenReader::name)) {
      case "tables" -> "table";
      case "sequences" -> "sequence";
      default -> throw SqlError.unsupported("a default privilege on anything but tables and sequences");
    };
    if (!change.scope().rights().isAdministrator())
      throw SqlState.INSUFFICIENT_PRIVILEGE.error("only an administrator may change default privileges");
    if (!isKnown)
      change.notice(SqlState.WARNING, "role \"" + creator + "\" does not exist, so the default privileges stay");
    else
      for (CatalogObject place : places)
        change.alterTraits(place.oid(),
            traits -> traits.withForNew(kind, statement.applyTo(traits.forNew(kind), kind)));
  }

  /** Reads the role. An unknown one is no error, because each dump names the owners that its objects had. */
  static void changeOwner(CatalogChange change, long oid, TokenReader in) {
    String role = role(change, in);
    UserRights rights = change.scope().rights();
    if (role.equals(change.catalog().traits(oid).owner())) return;
    if (change.scope().context().roles().named(role) == null) {
      change.notice(SqlState.WARNING, "role \"" + role + "\" does not exist, so the owner stays");
      return;
    }
    if (!rights.isAdministrator())
      throw SqlState.INSUFFICIENT_PRIVILEGE.error("only an administrator may change an owner");
    change.alterTraits(oid, traits -> traits.withOwner(role));
    for (SequenceDefinition sequence : change.catalog().sequencesOf(oid))
      change.alterTraits(sequence.oid(), traits -> traits.withOwner(role));
  }
}
