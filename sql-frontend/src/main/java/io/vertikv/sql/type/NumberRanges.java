package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.math.BigDecimal;

/** The ranges of the types of numbers. A value outside of them is a {@link SqlError} with SQLSTATE 22003. */
public final class NumberRanges {
  /** Of a numeric, as in PostgreSQL. They also bound the time that one operation takes. */
  public static final int WHOLE_DIGITS_MAX = 131_072;
  public static final int SCALE_MAX = 16_383;
  public static final long OID_MAX = 0xffff_ffffL;

  private NumberRanges() {}

  public static long integer(PgType type, long value) {
    boolean fits = switch (type) {
      case INT2 -> value == (short) value;
      case INT4 -> value == (int) value;
      case OID -> value >= 0 && value <= OID_MAX;
      default -> true;
    };
    if (!fits) throw outOfRange(type);
    return value;
  }

  public static SqlError outOfRange(PgType type) {
    return SqlState.NUMERIC_VALUE_OUT_OF_RANGE.error(type.sqlName() + " out of range");
  }

  /** The same number, with a scale that is not negative. */
  public static BigDecimal numeric(BigDecimal number) {
    return withinNumeric(number).scale() < 0 ? number.setScale(0) : number;
  }

  /** The number itself, whatever its scale. */
  static BigDecimal withinNumeric(BigDecimal number) {
    if (number.scale() > SCALE_MAX || (number.signum() != 0 && wholeDigits(number) > WHOLE_DIGITS_MAX))
      throw numericOverflow();
    return number;
  }

  /** Negative if zeros follow the point. */
  public static long wholeDigits(BigDecimal number) {
    return (long) number.precision() - number.scale();
  }

  public static SqlError numericOverflow() {
    return SqlState.NUMERIC_VALUE_OUT_OF_RANGE.error("value overflows numeric format");
  }

  public static SqlError notFinite() { return SqlError.unsupported("a numeric that is not finite"); }
}
