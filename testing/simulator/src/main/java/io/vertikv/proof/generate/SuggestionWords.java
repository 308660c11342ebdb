package io.vertikv.proof.generate;

import java.util.Map;
import java.util.function.Function;

/** Arguments of FT.SUG*, and of the commands that give a copy its indexes. Texts are short and alike, so that prefixes find some. */
final class SuggestionWords {
  private static final Map<String, Function<WordGenerator, String>> NAMED = Map.of(
      "key", draw -> draw.chance(0.6) ? "u1" : draw.anyKey(),
      "string", draw -> draw.chance(0.2) ? draw.element() : draw.oneOf("a", "ab", "Ab", "abc", "bc", "1", "2"),
      "prefix", draw -> draw.oneOf("", "a", "A", "ab", "ac", "bbc", "1"),
      "score", draw -> draw.oneOf("1", "1", "-1", "2.5", "0.1", "0", "inf", "-inf"),
      "payload", draw -> draw.chance(0.5) ? draw.element() : "",
      "max", draw -> draw.oneOf("1", "2", "100", "0"),
      "index", draw -> draw.oneOf("i1", "i2"),
      "alias", draw -> draw.oneOf("a1", "i1"),
      "argument", draw -> draw.oneOf("SCHEMA", "f1", "TEXT", "TAG"));

  private SuggestionWords() {}

  static boolean concerns(String command) { return command.startsWith("FT.SUG") || command.startsWith("FT._"); }

  /** Null if these commands have no such argument. */
  static Function<WordGenerator, String> of(String argument) {
    return NAMED.get(argument);
  }
}
