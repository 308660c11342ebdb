package io.vertikv.sql.schema;

import java.util.Map;
import java.util.TreeMap;

/**
 * What any {@link CatalogObject} has.
 *
 * @param forNewTables of a schema: what ALTER DEFAULT PRIVILEGES has said
 * @param comments by the OID of the object, of an index or of a constraint, or by a column's number, which is below all OIDs
 */
public record ObjectTraits(String owner, ObjectGrants grants, ObjectGrants forNewTables, Map<Long, String> comments) {
  public static final ObjectTraits NONE = new ObjectTraits("default", ObjectGrants.NONE, ObjectGrants.NONE, Map.of());

  public ObjectTraits withOwner(String other) { return new ObjectTraits(other, grants, forNewTables, comments); }

  public ObjectTraits withGrants(ObjectGrants other) { return new ObjectTraits(owner, other, forNewTables, comments); }

  public ObjectTraits withForNewTables(ObjectGrants other) { return new ObjectTraits(owner, grants, other, comments); }

  /** @param text null or empty removes the comment */
  public ObjectTraits withComment(long subject, String text) {
    Map<Long, String> all = new TreeMap<>(comments);
    if (text == null || text.isEmpty()) all.remove(subject);
    else all.put(subject, text);
    return new ObjectTraits(owner, grants, forNewTables, all);
  }
}
