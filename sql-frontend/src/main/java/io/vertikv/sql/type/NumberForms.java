package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers as text. A malformed text is an IllegalArgumentException. */
final class NumberForms {
  /** Reading a number takes quadratic time. */
  private static final int LENGTH_MAX = 150_000;
  private static final int PLAIN_EXPONENT_MIN = -4;
  /** A decimal with a higher power of ten never lies halfway between two floats: its odd factor would need more than 54 bits. */
  private static final int HALFWAY_EXPONENT_MAX = 23;
  private static final int FLOAT4_DIGITS = 6;
  private static final int FLOAT8_DIGITS = 15;
  private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d++)?");
  private static final Pattern HEXADECIMAL = Pattern.compile("(?i)[-+]?0x[\\da-f.]++(p[-+]?\\d++)?");

  private NumberForms() {}

  static String write(double value, boolean single) {
    if (!Double.isFinite(value)) return Double.toString(value);
    String sign = Math.copySign(1, value) < 0 ? "-" : "";
    if (value == 0) return sign + "0";
    BigDecimal number = shortest(Math.abs(value), single);
    int exponent = number.precision() - number.scale() - 1;
    if (exponent >= PLAIN_EXPONENT_MIN && exponent < (single ? FLOAT4_DIGITS : FLOAT8_DIGITS))
      return sign + number.toPlainString();
    return sign + number.scaleByPowerOfTen(-exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
  }

  /** Unlike Java, PostgreSQL takes no decimal that lies halfway to the next float, and may give a tiny value one digit. */
  private static BigDecimal shortest(double value, boolean single) {
    double above = single ? Math.ulp((float) value) : Math.ulp(value);
    BigDecimal ofJava = new BigDecimal(single ? Float.toString((float) value) : Double.toString(value))
        .stripTrailingZeros();
    if (above > 1 && -ofJava.scale() <= HALFWAY_EXPONENT_MAX) return notHalfway(value, single, ofJava.precision());
    if (ofJava.precision() != 2 || value >= (single ? Float.MIN_NORMAL : Double.MIN_NORMAL)) return ofJava;
    BigDecimal oneDigit = ofJava.round(new MathContext(1, RoundingMode.HALF_EVEN));
    return (single ? oneDigit.floatValue() : oneDigit.doubleValue()) == value ? oneDigit : ofJava;
  }

  /** @param digitsMin those of Java's text, which is the shortest if halfway is allowed */
  private static BigDecimal notHalfway(double value, boolean single, int digitsMin) {
    BigDecimal above = new BigDecimal(single ? Math.ulp((float) value) : Math.ulp(value));
    BigDecimal below = new BigDecimal(value - (single ? Math.nextDown((float) value) : Math.nextDown(value)));
    BigDecimal exact = new BigDecimal(value);
    // Two decimals of at most so many digits are never read as the same float, so Java's is the only one of them to try.
    int distinctDigits = single ? FLOAT4_DIGITS : FLOAT8_DIGITS;
    for (int digits = digitsMin;; digits = Math.max(digits, distinctDigits) + 1) {
      for (RoundingMode mode : List.of(RoundingMode.HALF_EVEN, RoundingMode.UP)) {
        BigDecimal rounded = exact.round(new MathContext(digits, mode));
        BigDecimal twiceError = rounded.subtract(exact).multiply(BigDecimal.TWO);
        if (twiceError.abs().compareTo(twiceError.signum() > 0 ? above : below) < 0)
          return rounded.stripTrailingZeros();
      }
    }
  }

  static Long integer(PgType type, String text) {
    int start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
    int end = start;
    while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') end++;
    if (end == start) throw new IllegalArgumentException();
    long value;
    try {
      value = Long.parseLong(text, 0, end, 10);
    } catch (NumberFormatException _) {
      throw outOfRange(type, text);
    }
    long lowest = -1L << (type.length() * Byte.SIZE - 1);
    if (value < lowest || value > (type == PgType.OID ? NumberRanges.OID_MAX : ~lowest)) throw outOfRange(type, text);
    if (end < text.length()) throw new IllegalArgumentException();
    return type == PgType.OID ? value & NumberRanges.OID_MAX : value;
  }

  static Double floating(PgType type, String text) {
    Matcher parts = DECIMAL.matcher(text);
    if (!parts.matches()) {
      if (HEXADECIMAL.matcher(text).matches()) throw SqlError.unsupported("a hexadecimal float");
      return named(text).orElseThrow(IllegalArgumentException::new);
    }
    double value = type == PgType.FLOAT4 ? Float.parseFloat(text) : Double.parseDouble(text);
    if (Double.isInfinite(value) || (value == 0 && parts.group(1).chars().anyMatch(digit -> digit > '0')))
      throw outOfRange(type, text);
    return value;
  }

  private static OptionalDouble named(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "nan", "+nan", "-nan" -> OptionalDouble.of(Double.NaN);
      case "infinity", "+infinity", "inf", "+inf" -> OptionalDouble.of(Double.POSITIVE_INFINITY);
      case "-infinity", "-inf" -> OptionalDouble.of(Double.NEGATIVE_INFINITY);
      default -> OptionalDouble.empty();
    };
  }

  static BigDecimal numeric(String text) { return NumberRanges.numeric(decimal(text)); }

  /** Keeps the exponent as a negative scale, because computing its zeros takes more than linear time. */
  static BigDecimal decimal(String text) {
    if (!DECIMAL.matcher(text).matches())
      throw named(text).isPresent() ? NumberRanges.notFinite() : new IllegalArgumentException();
    if (text.length() > LENGTH_MAX) throw NumberRanges.numericOverflow();
    try {
      return NumberRanges.withinNumeric(new BigDecimal(text));
    } catch (NumberFormatException _) {
      throw NumberRanges.numericOverflow();
    }
  }

  private static SqlError outOfRange(PgType type, String text) {
    return SqlState.NUMERIC_VALUE_OUT_OF_RANGE
        .error("value \"" + text + "\" is out of range for type " + type.sqlName());
  }
}
