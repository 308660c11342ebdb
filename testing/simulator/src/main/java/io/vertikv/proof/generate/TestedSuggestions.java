package io.vertikv.proof.generate;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Dictionaries of suggestions, and the commands that give a copy its indexes. Texts are short and alike, so that prefixes find some. */
final class TestedSuggestions implements TestedType {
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

  @Override
  public String name() { return "trietype0"; }

  @Override
  public boolean concerns(String command) { return command.startsWith("FT.SUG") || command.startsWith("FT._"); }

  @Override
  public List<String> keys() { return List.of("u1"); }

  @Override
  public Function<WordGenerator, String> word(String command, String argument) { return NAMED.get(argument); }

  @Override
  public boolean isComparedWithRedis() { return false; }

  @Override
  public List<String> sample() {
    return List.of("FT.SUGADD @ ab 1 PAYLOAD #", "FT.SUGADD @ # 1");
  }

  /** The prefix is empty. */
  @Override
  public List<String> reads() { return List.of("FT.SUGGET @  MAX 1000 WITHSCORES WITHPAYLOADS"); }

  @Override
  public List<Growth> growths() {
    return List.of(new Growth("suggestions", Growth.LARGE_ELEMENT_BYTES,
        _ -> List.of("FT.SUGADD @ a 1 PAYLOAD p", "FT.SUGADD @ ab 1", "FT.SUGADD @ 1 -1"),
        piece -> piece.commandEach(n -> List.of("FT.SUGADD", piece.key(), "text" + n, "" + n, "PAYLOAD",
            Growth.filled(n, Growth.LARGE_ELEMENT_BYTES)))));
  }
}
