package io.vertikv.sql.type;

import java.math.BigDecimal;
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
  /** String, as the next four. */
  TEXT(25, 1009, -1, "text"),
  VARCHAR(1043, 1015, -1, "character varying"),
  CHAR(18, 1002, 1, "\"char\""),
  NAME(19, 1003, 64, "name"),
  JSON(114, 199, -1, "json"),
  /** {@link PaddedText}. */
  BPCHAR(1042, 1014, -1, "character"),
  /** Jsonb. */
  JSONB(3802, 3807, -1, "jsonb"),
  /** LocalDate. */
  DATE(1082, 1182, 4, "date"),
  /** LocalTime. */
  TIME(1083, 1183, 8, "time without time zone"),
  /** LocalDateTime. */
  TIMESTAMP(1114, 1115, 8, "timestamp without time zone"),
  /** OffsetDateTime. */
  TIMESTAMPTZ(1184, 1185, 8, "timestamp with time zone"),
  /** {@link PgInterval}. */
  INTERVAL(1186, 1187, 16, "interval"),
  /** UUID. */
  UUID(2950, 2951, 16, "uuid"),
  /** Long. */
  OID(26, 1028, 4, "oid"),
  /** {@link NamedOid}, as the next five. */
  REGCLASS(2205, 2210, 4, "regclass"),
  REGTYPE(2206, 2211, 4, "regtype"),
  REGPROC(24, 1008, 4, "regproc"),
  REGPROCEDURE(2202, 2207, 4, "regprocedure"),
  REGNAMESPACE(4089, 4090, 4, "regnamespace"),
  REGROLE(4096, 4097, 4, "regrole"),
  /** A List of Long, as the next. */
  INT2VECTOR(22, 1006, -1, "int2vector"),
  OIDVECTOR(30, 1013, -1, "oidvector"),
  /** {@link EnumValue}. It stands for all enum types, and a {@link ColumnType} says for which. */
  ENUM(0, 0, 4, "enum"),
  /** {@link RecordValue}. */
  RECORD(2249, 2287, -1, "record"),
  /** The empty String. */
  VOID(2278, 0, 4, "void"),
  /** String: a literal or a parameter whose place has not given it a type yet. */
  UNKNOWN(705, 0, -2, "unknown"),
  /** This and the following are only for the parameters of functions. */
  ANY(2276, 0, 4, "\"any\""),
  ANYELEMENT(2283, 2277, 4, "anyelement"),
  ANYNONARRAY(2776, 0, 4, "anynonarray"),
  ANYENUM(3500, 2277, 4, "anyenum"),
  ANYCOMPATIBLE(5077, 5078, 4, "anycompatible");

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

  /** Null if no type has this name in lower case. */
  public static PgType named(String name) {
    for (PgType type : values())
      if (type != ENUM && (type.catalogName().equals(name) || type.sqlName.equals(name) || type.aliases.contains(name)))
        return type;
    return null;
  }

  /** PostgreSQL's typcategory, which guides implicit casts. */
  public char category() {
    return switch (this) {
      case BOOL -> 'B';
      case INT2, INT4, INT8, FLOAT4, FLOAT8, NUMERIC, OID, REGCLASS, REGTYPE, REGPROC, REGPROCEDURE, REGNAMESPACE,
          REGROLE ->
        'N';
      case TEXT, VARCHAR, BPCHAR, NAME -> 'S';
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> 'D';
      case INTERVAL -> 'T';
      case INT2VECTOR, OIDVECTOR -> 'A';
      case ENUM -> 'E';
      case CHAR -> 'Z';
      case UNKNOWN -> 'X';
      case RECORD, VOID, ANY, ANYELEMENT, ANYNONARRAY, ANYENUM, ANYCOMPATIBLE -> 'P';
      default -> 'U';
    };
  }

  /** Within its category. */
  public boolean isPreferred() {
    return this == BOOL || this == FLOAT8 || this == OID || this == TEXT || this == TIMESTAMPTZ || this == INTERVAL;
  }

  public int oid() { return oid; }

  public int arrayOid() { return arrayOid; }

  /** In bytes; -1: it varies. */
  public int length() { return length; }

  public String sqlName() { return sqlName; }

  public String catalogName() { return name().toLowerCase(Locale.ROOT); }

  public ColumnType single() { return new ColumnType(this, false); }
}
