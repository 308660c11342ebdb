package io.vertikv.sql.schema;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A view. Its query stays as it was written, and the names in it keep the meaning that they had then. */
public record ViewDefinition(long oid, String schema, String name, List<ColumnDefinition> columns, String query,
    List<Use> uses)
    implements
      Relation,
      CatalogObject {
  private static final String ZONE_START = "/* time zone ";
  private static final String ZONE_END = " */ ";
  /**
   * A relation that the query reads or names in a literal, or a type that it uses; docs/internals/formats.md has the forms of the latter.
   *
   * @param written the parts of its name in the query; for a literal, an empty part and its text
   * @param columns the names that its columns had, by their numbers
   * @param used the numbers of the columns that the query needs
   */
  public record Use(List<String> written, long oid, Map<Integer, String> columns, Set<Integer> used) {}

  /** The query with the zone in which its literals were read. That is a comment, so programs of earlier releases can read the view too. */
  public static String inZone(String query, ZoneId zone) {
    return ZONE_START + zone.getId() + ZONE_END + query;
  }

  /** Of its literals. Null if none depends on a zone, or an earlier release has made the view. */
  public ZoneId zone() {
    return query.startsWith(ZONE_START)
        ? ZoneId.of(query.substring(ZONE_START.length(), query.indexOf(ZONE_END)))
        : null;
  }

  /** Null if there is none. */
  public Use use(List<String> written) {
    return uses.stream().filter(each -> each.written.equals(written)).findFirst().orElse(null);
  }
}
