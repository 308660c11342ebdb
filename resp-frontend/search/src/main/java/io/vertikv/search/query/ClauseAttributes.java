package io.vertikv.search.query;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import io.vertikv.search.text.Letters;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;

/**
 * What {@code =>{…}} says of a clause.
 *
 * @param slop -1: as the command says
 */
record ClauseAttributes(double weight, int slop, boolean inOrder) {
  static ClauseAttributes of(Map<String, String> attributes) {
    double weight = 1;
    double slop = -1;
    boolean inOrder = false;
    for (Map.Entry<String, String> attribute : attributes.entrySet()) {
      switch (attribute.getKey()) {
        case "weight" -> weight = number(attribute, 0);
        case "slop" -> {
          slop = number(attribute, -1);
          if (slop != Math.rint(slop)) throw invalid(attribute);
        }
        case "inorder" -> inOrder = isTrue(attribute);
        case "phonetic" -> {
          if (isTrue(attribute)) throw new CommandError("ERR PHONETIC is not supported");
        }
        default -> throw new CommandError("Invalid attribute " + Letters.shown(attribute.getKey()));
      }
    }
    return new ClauseAttributes(weight, (int) slop, inOrder);
  }

  private static double number(Map.Entry<String, String> attribute, double min) {
    byte[] text = attribute.getValue().getBytes(StandardCharsets.UTF_8);
    double value = Numbers.toDouble(text, 0, text.length);
    if (!(value >= min) || Double.isInfinite(value)) throw invalid(attribute);
    return value;
  }

  private static boolean isTrue(Map.Entry<String, String> attribute) {
    return switch (attribute.getValue().toLowerCase(Locale.ROOT)) {
      case "true", "1" -> true;
      case "false", "0" -> false;
      default -> throw invalid(attribute);
    };
  }

  private static CommandError invalid(Map.Entry<String, String> attribute) {
    return new CommandError(
        "Invalid value (" + Letters.shown(attribute.getValue()) + ") for `" + attribute.getKey() + "`");
  }
}
