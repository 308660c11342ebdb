package io.vertikv.proof.generate;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** JSON documents. Documents and paths use the same few names, so that most paths match. */
final class TestedJson implements TestedType {
  private static final String DOCUMENT = "{\"a\":[1,2],\"data\":%s,\"b\":{\"a\":[3],\"b\":\"x\",\"c\":4},\"c\":true}";
  private static final Map<String, Function<WordGenerator, String>> NAMED = Map.of(
      "key", draw -> draw.chance(0.75) ? draw.oneOf("j1", "j2") : draw.anyKey(),
      "path", TestedJson::path,
      "json", draw -> value(draw, 3),
      "number", draw -> draw.oneOf("1", "2", "-3", "0.1", "1e300", "9223372036854775807"),
      "indent", draw -> draw.oneOf("", "\t"),
      "newline", draw -> draw.oneOf("", "\n"),
      "space", draw -> draw.oneOf("", " "));

  @Override
  public String name() { return "ReJSON-RL"; }

  @Override
  public boolean concerns(String command) { return command.startsWith("JSON."); }

  @Override
  public List<String> keys() { return List.of("j1", "j2"); }

  @Override
  public Function<WordGenerator, String> word(String command, String argument) { return NAMED.get(argument); }

  @Override
  public String genericCommands() { return "RENAME|COPY|TYPE|DEL|EXPIREAT"; }

  @Override
  public boolean isComparedWithRedis() { return false; }

  @Override
  public List<String> sample() {
    return List.of("JSON.SET @ $ {\"a\":[\"#\",1],\"b\":{\"#\":true},\"c\":\"#\"}");
  }

  @Override
  public List<String> reads() { return List.of("JSON.GET @"); }

  @Override
  public List<Growth> growths() {
    return List.of(
        growth("json-array", "[]",
            piece -> List.of("JSON.ARRAPPEND", piece.key(), "$.data", "[" + "7,".repeat(piece.bytes() / 2 - 2) + "7]")),
        growth("json-object", "{}", piece -> List.of("JSON.MERGE", piece.key(), "$.data", members(piece))),
        growth("json-string", "\"\"", piece -> List.of("JSON.STRAPPEND", piece.key(), "$.data",
            '"' + Growth.filled(piece.offset(), piece.bytes()) + "\\n\"")));
  }

  private static Growth growth(String name, String empty, Function<Growth.Piece, List<String>> command) {
    return new Growth(name, Growth.SMALL_ELEMENT_BYTES, _ -> List.of("JSON.SET @ $ " + DOCUMENT.formatted(empty)),
        piece -> List.of(command.apply(piece)));
  }

  private static String members(Growth.Piece piece) {
    return IntStream.range(piece.first(), piece.first() + piece.count())
        .mapToObj(n -> '"' + Growth.filled(n, Growth.SMALL_ELEMENT_BYTES) + "\":" + n)
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String path(WordGenerator draw) {
    StringBuilder path = new StringBuilder(draw.oneOf("$", "$", ""));
    for (int left = draw.number(3); left > 0; left--) {
      path.append(draw.oneOf(".a", ".b", ".c", "..a", "..*", ".*", "[0]", "[-1]", "[1:]", "['b','a']", "[?(@>1)]",
          "[?(@.a||@=~'x')]"));
    }
    return path.isEmpty() ? "." : path.toString();
  }

  private static String value(WordGenerator draw, int levels) {
    if (levels == 0 || draw.chance(0.4)) return draw.oneOf("null", "true", "2", "0.1", "\"x\"", "\"\\n\"", "[]", "{}");
    return draw.oneOf("[%s,%s]", "{\"a\":%s,\"b\":%s}").formatted(value(draw, levels - 1), value(draw, levels - 1));
  }
}
