package io.vertikv.sql.runtime;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.ObjectGrants;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.ViewDefinition;
import java.util.HashSet;
import java.util.Set;

/** What one user may do with the objects of a catalog. docs/use/sql.md has the rules. */
public record UserRights(SqlCatalog catalog, String user, boolean isAdministrator, boolean isConfined) {
  /** Also true for what the catalog does not have, such as the system's tables. */
  public boolean has(Privilege privilege, long oid) {
    return has(privilege, oid, new HashSet<>());
  }

  private boolean has(Privilege privilege, long oid, Set<Long> seen) {
    ObjectGrants grants = catalog.traits(oid).grants();
    Boolean own = grants.of(user, privilege);
    Boolean common = grants.of(ObjectGrants.PUBLIC, privilege);
    if (Boolean.TRUE.equals(common) || Boolean.TRUE.equals(own)) return true;
    if (own != null || (common != null && !isAdministrator && !owns(oid))) return false;
    boolean isOpen = catalog.object(oid) == null || catalog.type(oid) != null
        || (privilege == Privilege.USAGE && oid == SchemaDefinition.PUBLIC.oid());
    if (isConfined && !isOpen && !owns(oid)) return false;
    // These would undo what else was revoked: they delete rows, show keys, or set a table's counter.
    if (privilege == Privilege.TRUNCATE || privilege == Privilege.REFERENCES
        || (privilege == Privilege.UPDATE && catalog.sequence(oid) != null))
      return mayChange(oid);
    // Without a GRANT, a view shows only what the user may read anyway.
    return !(catalog.object(oid) instanceof ViewDefinition view) || !seen.add(oid)
        || view.uses().stream().allMatch(use -> reaches(use.oid()) && has(privilege, use.oid(), seen));
  }

  /** Whether the user may use the relation's schema. */
  public boolean reaches(long oid) {
    Relation relation = catalog.relation(oid);
    return relation == null || has(Privilege.USAGE, catalog.schema(relation.schema()).oid());
  }

  private boolean owns(long oid) { return catalog.traits(oid).owner().equals(user); }

  /** For ALTER, DROP, COMMENT and CREATE INDEX. */
  public boolean mayChange(long oid) {
    if (isAdministrator) return true;
    ObjectGrants grants = catalog.traits(oid).grants();
    if (!reaches(oid) || grants.confines(user)) return false;
    if (catalog.object(oid) instanceof SequenceDefinition sequence && sequence.table() != 0
        && !mayChange(sequence.table()))
      return false;
    if (owns(oid)) return true;
    return !isConfined && !grants.confines(ObjectGrants.PUBLIC)
        && (!(catalog.object(oid) instanceof ViewDefinition view)
            || view.uses().stream().allMatch(use -> has(Privilege.SELECT, use.oid())));
  }

  /** For GRANT, REVOKE and OWNER TO. */
  public boolean mayGrant(long oid) {
    return isAdministrator || (owns(oid) && mayChange(oid));
  }

  /** For advisory locks and any use of the catalog, which a confined user gets with its first privilege. */
  public void requireAny() {
    if (!isConfined) return;
    for (CatalogObject object : catalog.all(CatalogObject.class, each -> !SqlCatalog.isTemporary(each.oid()))) {
      ObjectGrants grants = catalog.traits(object.oid()).grants();
      if (owns(object.oid()) || !grants.grantedTo(user).isEmpty() || !grants.grantedTo(ObjectGrants.PUBLIC).isEmpty())
        return;
    }
    throw SqlState.INSUFFICIENT_PRIVILEGE.error("permission denied: nothing was granted to the user \"" + user + "\"");
  }
}
