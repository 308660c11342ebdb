package io.vertikv.redis.series;

import io.vertikv.redis.reply.RespReply;
import java.math.BigDecimal;
import java.math.MathContext;

/** A sample's value in a reply: a double in RESP3, and in RESP2 a status line with the shortest digits, as {@code 12.5} or {@code 5E-1}. */
public final class SampleText {
  /** From here on, and below 1, Redis writes an exponent. */
  private static final double PLAIN_MAX = 1e16;
  /** Below this, Java prints two digits where one would do. */
  private static final double ONE_DIGIT_MAX = 1e-321;

  private SampleText() {}

  public static RespReply reply(double value) {
    return new RespReply.ByProtocol(RespReply.simple(of(value)), RespReply.decimal(value));
  }

  static String of(double value) {
    if (!Double.isFinite(value)) return Double.toString(value);
    if (value == 0) return 1 / value < 0 ? "-0" : "0";
    double size = Math.abs(value);
    boolean plain = size >= 1 && size < PLAIN_MAX;
    if (plain && value == Math.rint(value)) return Long.toString((long) value);
    String text = Double.toString(value);
    if (plain) return text.indexOf('E') < 0 ? text : new BigDecimal(text).toPlainString();
    BigDecimal decimal = new BigDecimal(text).abs().stripTrailingZeros();
    if (size < ONE_DIGIT_MAX && decimal.round(new MathContext(1)).doubleValue() == size)
      decimal = decimal.round(new MathContext(1));
    // Redis also writes all 17 digits of an integer without an exponent.
    if (decimal.scale() == 0) return Long.toString(value < 0 ? -decimal.longValue() : decimal.longValue());
    String digits = decimal.unscaledValue().toString();
    return (value < 0 ? "-" : "") + digits.charAt(0) + (digits.length() > 1 ? "." + digits.substring(1) : "") + "E"
        + (digits.length() - 1 - decimal.scale());
  }
}
