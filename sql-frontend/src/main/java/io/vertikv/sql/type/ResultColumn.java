package io.vertikv.sql.type;

import java.util.List;

/** A column of a result, or a field of a record. */
public record ResultColumn(String name, ColumnType type, Origin origin) {
  /**
   * The column of a table or view whose values a result passes on unchanged.
   *
   * @param number as in pg_attribute; 0 for the whole row
   */
  public record Origin(long relation, int number, boolean isGenerated) {
    public static final Origin NONE = new Origin(0, 0, false);
  }

  public ResultColumn(String name, ColumnType type) { this(name, type, Origin.NONE); }

  /** Whether a client may read the rows of one result by the description of the other. Null stands for no rows. */
  public static boolean haveSameShape(List<ResultColumn> one, List<ResultColumn> other) {
    if (one == null || other == null || one == other) return one == other;
    if (one.size() != other.size()) return false;
    for (int i = 0; i < one.size(); i++) if (!one.get(i).hasShapeOf(other.get(i))) return false;
    return true;
  }

  private boolean hasShapeOf(ResultColumn other) {
    return name.equals(other.name) && type.oid() == other.type.oid()
        && Math.max(-1, type.modifier()) == Math.max(-1, other.type.modifier());
  }
}
