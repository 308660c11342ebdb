package io.vertikv.proof.generate;

import java.util.Map;
import java.util.function.Function;

/** Arguments of BF.* and CF.*. Filters are small, so that they fill, grow and give false positives within a round. */
final class FilterWords {
  private static final Map<String, Function<WordGenerator, String>> NAMED = Map.of(
      "item", draw -> draw.chance(0.3) ? draw.element() : "i" + draw.number(40),
      "capacity", draw -> draw.oneOf("1", "4", "4", "7", "8", "20", "33", "3000", "0", "1073741825"),
      "error-rate", draw -> draw.oneOf("0.1", "0.01", "0.001", "0.2", "0.5", "1e-9", "0", "1"),
      "expansion", draw -> draw.oneOf("0", "1", "1", "2", "-1", "32769"),
      "bucketsize", draw -> draw.oneOf("1", "2", "3", "4", "255", "0", "256"),
      "maxiterations", draw -> draw.oneOf("1", "2", "5", "500", "0", "65536"),
      "iterator", draw -> draw.oneOf("0", "1", "1", "3", "9", "-1"),
      "data", draw -> draw.oneOf("", "\u0000\u0000", "\u00ff\u0007", "8 bytes."));

  private FilterWords() {}

  /** Null if filters have no such argument. */
  static Function<WordGenerator, String> of(String argument, String usualKey) {
    if (!argument.equals("key")) return NAMED.get(argument);
    // Generic commands name only the other keys.
    return draw -> draw.chance(0.6) ? usualKey : draw.anyKey();
  }
}
