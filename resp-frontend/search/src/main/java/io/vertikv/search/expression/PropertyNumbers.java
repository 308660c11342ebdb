package io.vertikv.search.expression;

import io.vertikv.redis.type.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.OptionalDouble;

/** Converts between numbers and texts, as Redis' aggregations do. */
public final class PropertyNumbers {
  private static final MathContext SIGNIFICANT_DIGITS = new MathContext(12, RoundingMode.HALF_EVEN);
  /** A longer text is no number, which spares the parser a whole document. */
  private static final int NUMBER_BYTES_MAX = 1024;

  private PropertyNumbers() {}

  /** All digits of an integer, and C's {@code %.12g} for other numbers. */
  public static String of(double value) {
    if (Double.isNaN(value)) return "nan";
    if (Double.isInfinite(value)) return value > 0 ? "inf" : "-inf";
    if (value == Math.rint(value) && Math.abs(value) < 0x1p63) return Long.toString((long) value);
    BigDecimal rounded = new BigDecimal(value).round(SIGNIFICANT_DIGITS).stripTrailingZeros();
    int exponent = rounded.precision() - rounded.scale() - 1;
    if (exponent >= -4 && exponent < SIGNIFICANT_DIGITS.getPrecision()) return rounded.toPlainString();
    return rounded.movePointLeft(exponent).toPlainString() + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
  }

  static OptionalDouble parse(byte[] text) {
    if (text.length == 0 || text.length > NUMBER_BYTES_MAX) return OptionalDouble.empty();
    double value = Numbers.toDouble(text, 0, text.length);
    boolean isNumber = !Double.isNaN(value)
        || (text.length == 3 && new String(text, StandardCharsets.ISO_8859_1).equalsIgnoreCase("nan"));
    return isNumber ? OptionalDouble.of(value) : OptionalDouble.empty();
  }
}
