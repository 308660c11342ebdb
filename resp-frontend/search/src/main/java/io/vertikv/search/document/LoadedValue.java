package io.vertikv.search.document;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Slice;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * A field's value as a query loads it: a text, a number, or JSON's null if it is neither.
 *
 * @param text   null unless it is a text. An array or object of JSON is its text.
 * @param number null unless it is a number. JSON's true and false are 1 and 0.
 * @param all    from dialect 3 on, the JSON array of all matches of the path, which a reply shows instead; else null
 */
public record LoadedValue(Slice text, Double number, Slice all) {
  private static final MathContext SHOWN_DIGITS = new MathContext(12, RoundingMode.HALF_EVEN);
  private static final int PLAIN_EXPONENT_MIN = -4;

  public static LoadedValue of(Slice text) { return new LoadedValue(text, null, null); }

  public static LoadedValue of(double number) { return new LoadedValue(null, number, null); }

  public RespReply reply() {
    Slice shown = all != null ? all : text;
    if (shown != null) return new RespReply.Bulk(shown.array(), shown.offset(), shown.length());
    return number == null ? RespReply.NIL : RespReply.bulk(format(number));
  }

  /** As Redis' search shows a number: a whole one with all digits, and others as {@code %.12g} does. */
  public static String format(double number) {
    if (!Double.isFinite(number)) return Double.isNaN(number) ? "nan" : number > 0 ? "inf" : "-inf";
    if (number == Math.rint(number) && Math.abs(number) < 0x1p63) return Long.toString((long) number);
    BigDecimal rounded = new BigDecimal(number, SHOWN_DIGITS).stripTrailingZeros();
    int exponent = rounded.precision() - rounded.scale() - 1;
    if (exponent >= PLAIN_EXPONENT_MIN && exponent < SHOWN_DIGITS.getPrecision()) return rounded.toPlainString();
    return rounded.scaleByPowerOfTen(-exponent).toPlainString() + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
  }
}
