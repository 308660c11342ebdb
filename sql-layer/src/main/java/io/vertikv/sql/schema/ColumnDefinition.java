package io.vertikv.sql.schema;

import io.vertikv.sql.type.ColumnType;

/**
 * A column of a relation.
 *
 * @param number from 1; it stays when other columns are dropped
 * @param expression the default, or what a generated column is computed from; may be null
 * @param sequence the OID of an identity's sequence; else 0
 */
public record ColumnDefinition(int number, String name, ColumnType type, boolean notNull, Generation generation, String expression,
    long sequence) {
  public enum Generation { NONE, IDENTITY_BY_DEFAULT, IDENTITY_ALWAYS, STORED }

  public static ColumnDefinition of(int number, String name, ColumnType type) {
    return new ColumnDefinition(number, name, type, false, Generation.NONE, null, 0);
  }
}
