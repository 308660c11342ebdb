package io.vertikv.sql.type;

/**
 * A value of an enum type.
 *
 * @param rank what rows and keys store. Ranks sort as their values do, and never change
 * @param sortOrder as pg_enum shows it
 */
public record EnumValue(long oid, String label, String rank, float sortOrder) implements Comparable<EnumValue> {
  @Override
  public int compareTo(EnumValue other) { return rank.compareTo(other.rank); }

  @Override
  public String toString() { return label; }
}
