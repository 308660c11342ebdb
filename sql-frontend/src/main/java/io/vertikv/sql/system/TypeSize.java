package io.vertikv.sql.system;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.Arrays;

/** The lengths and precisions that information_schema reports for a type, both in columns and by functions that jOOQ calls. */
enum TypeSize {
  CHARACTERS("character_maximum_length", "_pg_char_max_length"),
  BYTES("character_octet_length", "_pg_char_octet_length"),
  PRECISION("numeric_precision", "_pg_numeric_precision"),
  RADIX("numeric_precision_radix", "_pg_numeric_precision_radix"),
  SCALE("numeric_scale", "_pg_numeric_scale"),
  SECOND_DIGITS("datetime_precision", "_pg_datetime_precision");

  private static final int CHARACTER_BYTES_MAX = 4;
  /** What PostgreSQL reports for a text without a length. */
  private static final int TEXT_BYTES = 1 << 30;
  private static final int SECOND_DIGITS_MAX = 6;
  private static final int LOW_HALF = 0xFFFF;

  private final String column;
  private final String function;

  TypeSize(String column, String function) {
    this.column = column;
    this.function = function;
  }

  static void register(FunctionTable table) {
    for (TypeSize size : values()) table.add(size.function + "(typid oid, typmod int4) int4", size::call);
  }

  /** Sets the sizes that the type has in the last row. */
  static void set(SystemRows rows, ColumnType type) {
    if (type.array()) return;
    for (TypeSize size : values())
      if (size.of(type.element(), Math.max(-1, type.modifier())) instanceof Integer value) rows.set(size.column, value);
  }

  private Long call(CallArguments call) {
    long oid = call.integer(0);
    if (oid != 0 && oid < SqlCatalog.FIRST_OID && !TypeRows.isBuiltIn(oid))
      throw SqlError.unsupported("the type with OID " + oid);
    return Arrays.stream(PgType.values()).filter(type -> type.oid() == oid).findFirst()
        .map(type -> of(type, (int) call.integer(1))).map(Integer::longValue).orElse(null);
  }

  /** Null if the type has no such size. */
  private Integer of(PgType type, int modifier) {
    boolean plain = modifier == -1;
    int size = modifier - ColumnType.MODIFIER_OFFSET;
    return switch (type) {
      case TEXT, VARCHAR, BPCHAR -> plain ? ofText(null, TEXT_BYTES) : type == PgType.TEXT ? null : ofText(size);
      case INT2, INT4, INT8 -> ofNumber(type.single().length() * Byte.SIZE, 2, 0);
      case FLOAT4 -> ofNumber(Float.PRECISION, 2, null);
      case FLOAT8 -> ofNumber(Double.PRECISION, 2, null);
      case NUMERIC -> plain ? ofNumber(null, 10, null) : ofNumber(size >>> Short.SIZE, 10, size & LOW_HALF);
      case DATE -> ofTime(0);
      case TIME, TIMESTAMP, TIMESTAMPTZ -> ofTime(modifier < 0 ? SECOND_DIGITS_MAX : modifier);
      case INTERVAL ->
        ofTime(modifier < 0 || (modifier & LOW_HALF) == LOW_HALF ? SECOND_DIGITS_MAX : modifier & LOW_HALF);
      default -> null;
    };
  }

  private Integer ofText(int characters) { return ofText(characters, characters * CHARACTER_BYTES_MAX); }

  private Integer ofText(Integer characters, Integer bytes) {
    return this == CHARACTERS ? characters : this == BYTES ? bytes : null;
  }

  private Integer ofNumber(Integer precision, Integer radix, Integer scale) {
    return this == PRECISION ? precision : this == RADIX ? radix : this == SCALE ? scale : null;
  }

  private Integer ofTime(Integer digits) { return this == SECOND_DIGITS ? digits : null; }
}
