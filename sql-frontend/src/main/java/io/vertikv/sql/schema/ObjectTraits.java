package io.vertikv.sql.schema;

import java.util.Map;
import java.util.TreeMap;

/**
 * What any {@link CatalogObject} has.
 *
 * @param defaults of a schema or the database: what ALTER DEFAULT PRIVILEGES has said, for "table" and for "sequence"
 * @param comments by the OID of the object, of an index or of a constraint, or by a column's number, which is below all OIDs
 * @param skipsForeignKeys after DISABLE TRIGGER ALL: changes of this table cause no checks or actions of foreign keys
 * @param onCommit of a temporary table; it is never stored
 */
public record ObjectTraits(String owner, ObjectGrants grants, Map<String, ObjectGrants> defaults,
    Map<Long, String> comments, boolean skipsForeignKeys, OnCommit onCommit) {
  public static final ObjectTraits NONE = new ObjectTraits("default", ObjectGrants.NONE, Map.of(), Map.of(), false);

  public ObjectTraits(String owner, ObjectGrants grants, Map<String, ObjectGrants> defaults, Map<Long, String> comments,
      boolean skipsForeignKeys) {
    this(owner, grants, defaults, comments, skipsForeignKeys, OnCommit.PRESERVE_ROWS);
  }

  public ObjectGrants forNew(String kind) { return defaults.getOrDefault(kind, ObjectGrants.NONE); }

  /** Whether a GRANT or REVOKE has named the role. */
  public boolean names(String role) {
    return grants.said().containsKey(role)
        || defaults.values().stream().anyMatch(each -> each.said().containsKey(role));
  }

  public ObjectTraits withOwner(String other) {
    return new ObjectTraits(other, grants, defaults, comments, skipsForeignKeys, onCommit);
  }

  public ObjectTraits withGrants(ObjectGrants other) {
    return new ObjectTraits(owner, other, defaults, comments, skipsForeignKeys, onCommit);
  }

  public ObjectTraits skippingForeignKeys(boolean skips) {
    return new ObjectTraits(owner, grants, defaults, comments, skips, onCommit);
  }

  public ObjectTraits withOnCommit(OnCommit action) {
    return new ObjectTraits(owner, grants, defaults, comments, skipsForeignKeys, action);
  }

  public ObjectTraits withForNew(String kind, ObjectGrants other) {
    Map<String, ObjectGrants> all = new TreeMap<>(defaults);
    all.put(kind, other);
    return new ObjectTraits(owner, grants, all, comments, skipsForeignKeys, onCommit);
  }

  /** @param text null or empty removes the comment */
  public ObjectTraits withComment(long subject, String text) {
    Map<Long, String> all = new TreeMap<>(comments);
    if (text == null || text.isEmpty()) all.remove(subject);
    else all.put(subject, text);
    return new ObjectTraits(owner, grants, defaults, all, skipsForeignKeys, onCommit);
  }
}
