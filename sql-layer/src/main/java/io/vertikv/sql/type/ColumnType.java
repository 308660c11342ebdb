package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlError;

/** @param array values are lists of values of the element type */
public record ColumnType(PgType element, boolean array) {
  private static final int UNSPECIFIED = 0;
  private static final int UNKNOWN = 705;

  /** Null if the client leaves the type to the server. */
  public static ColumnType ofOid(int oid) {
    if (oid == UNSPECIFIED || oid == UNKNOWN) return null;
    for (PgType type : PgType.values())
      if (type.oid() == oid || type.arrayOid() == oid) return new ColumnType(type, type.arrayOid() == oid);
    throw SqlError.unsupported("the type with OID " + Integer.toUnsignedString(oid));
  }

  public int oid() { return array ? element.arrayOid() : element.oid(); }

  public int length() { return array ? -1 : element.length(); }

  public String sqlName() { return array ? element.sqlName() + "[]" : element.sqlName(); }
}
