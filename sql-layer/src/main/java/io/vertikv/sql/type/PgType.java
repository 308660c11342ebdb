package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** The types that clients see. The comments name the class of a value; SQL's NULL is null. */
public enum PgType {
  /** Boolean. */
  BOOL(16, 1000, 1, "boolean"),
  /** byte[]. */
  BYTEA(17, 1001, -1, "bytea"),
  /** Long, as the next two. */
  INT2(21, 1005, 2, "smallint"),
  INT4(23, 1007, 4, "integer", "int"),
  INT8(20, 1016, 8, "bigint"),
  /** Double, as the next. */
  FLOAT4(700, 1021, 4, "real"),
  FLOAT8(701, 1022, 8, "double precision", "double", "float"),
  /** BigDecimal. */
  NUMERIC(1700, 1231, -1, "numeric", "decimal"),
  /** String, as the next five. */
  TEXT(25, 1009, -1, "text"),
  VARCHAR(1043, 1015, -1, "character varying"),
  BPCHAR(1042, 1014, -1, "character"),
  NAME(19, 1003, 64, "name"),
  JSON(114, 199, -1, "json"),
  JSONB(3802, 3807, -1, "jsonb"),
  /** LocalDate. */
  DATE(1082, 1182, 4, "date"),
  /** LocalTime. */
  TIME(1083, 1183, 8, "time without time zone"),
  /** LocalDateTime. */
  TIMESTAMP(1114, 1115, 8, "timestamp without time zone"),
  /** OffsetDateTime. */
  TIMESTAMPTZ(1184, 1185, 8, "timestamp with time zone"),
  /** UUID. */
  UUID(2950, 2951, 16, "uuid");

  /** The significant digits of a numeric without a precision. The engine computes a quotient to all of them. */
  public static final int NUMERIC_DIGITS = 80;

  private final int oid;
  private final int arrayOid;
  private final int length;
  private final String sqlName;
  private final List<String> aliases;

  PgType(int oid, int arrayOid, int length, String sqlName, String... aliases) {
    this.oid = oid;
    this.arrayOid = arrayOid;
    this.length = length;
    this.sqlName = sqlName;
    this.aliases = List.of(aliases);
  }

  /** @throws SqlError if a numeric without a precision cannot hold a client's number as it is */
  public static BigDecimal exact(BigDecimal number) {
    if (TextForm.bounded(number).round(new MathContext(NUMERIC_DIGITS)).compareTo(number) == 0) return number;
    throw SqlState.NUMERIC_VALUE_OUT_OF_RANGE.error("a number has more than " + NUMERIC_DIGITS + " significant digits");
  }

  /** Null if no type has this name in lower case. */
  public static PgType named(String name) {
    for (PgType type : values())
      if (type.catalogName().equals(name) || type.sqlName.equals(name) || type.aliases.contains(name)) return type;
    return null;
  }

  public int oid() { return oid; }

  public int arrayOid() { return arrayOid; }

  /** In bytes; -1: it varies. */
  public int length() { return length; }

  public String sqlName() { return sqlName; }

  public String catalogName() { return name().toLowerCase(Locale.ROOT); }

  public ColumnType single() { return new ColumnType(this, false); }
}
