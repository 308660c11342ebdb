package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlError;

/** Applies the length or precision of a type to a value. */
public final class TypeModifiers {
  private TypeModifiers() {}

  /** @param type no array, and with a modifier @param value not null @param explicit a string that is too long is cut */
  public static Object fit(ColumnType type, Object value, boolean explicit) { throw SqlError.unsupported("SKELETON"); }
}
