package io.vertikv.proof.generate;

import io.vertikv.redis.sketch.SketchImage;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Count-min sketches. Most have one small size, so that items share counters and merges succeed. */
final class TestedCountMin implements TestedType {
  private static final Map<String, Function<WordGenerator, String>> NAMED = Map.of(
      "item", draw -> draw.chance(0.3) ? draw.element() : "i" + draw.number(40),
      "width", draw -> draw.oneOf("70", "70", "70", "70", "1", "3000", "0"),
      "depth", draw -> draw.oneOf("3", "3", "3", "3", "1", "-1"),
      "error", draw -> draw.oneOf("0.0286", "0.0286", "0.001", "0.9", "0", "1", "1e-300"),
      "probability", draw -> draw.oneOf("0.125", "0.2", "0.25", "0.5", "0.001", "0.0625", "1", "1e-300"),
      "increment", draw -> draw.chance(0.03) ? draw.oneOf("-1", "4294967295", "4000000000") : "" + draw.number(20),
      "weight", draw -> draw.oneOf("1", "2", "3", "0", "-1", "1000000", "9223372036854775807"));

  @Override
  public String name() { return "CMSk-TYPE"; }

  @Override
  public boolean concerns(String command) { return command.startsWith("CMS."); }

  @Override
  public List<String> keys() { return List.of("q1", "q2"); }

  @Override
  public Function<WordGenerator, String> word(String command, String argument) {
    if (!argument.matches("key|destination|source")) return NAMED.get(argument);
    return draw -> draw.chance(0.8) ? draw.oneOf(keys()) : draw.anyKey();
  }

  @Override
  public List<TestCommand> opening(WordGenerator draw) {
    return keys().stream().map(key -> TestCommand.of("CMS.INITBYDIM", draw.own(key), "70", "3")).toList();
  }

  /** The limit of a sketch's size has another error than Redis' lack of memory. */
  @Override
  public boolean isOddInRedis(TestCommand request) {
    return request.word(0).equals("CMS.INITBYDIM") && request.has("9223372036854775807");
  }

  @Override
  public List<String> sample() { return List.of("CMS.INITBYDIM @ 70 3", "CMS.INCRBY @ 1 5 # 2"); }

  @Override
  public List<String> reads() { return List.of("CMS.INFO @", "CMS.QUERY @ 1 2 3 4 5 i0 i1 i2 i3 i4 i5 i6 i7"); }

  @Override
  public List<Growth> growths() {
    return List.of(new Growth("count-min", Growth.LARGE_ELEMENT_BYTES,
        bytes -> List.of("CMS.INITBYDIM @ " + Math.min(bytes, SketchImage.BYTES_MAX) / 16 + " 4"),
        piece -> piece.inOneCommand(List.of("CMS.INCRBY", piece.key()), n -> List.of("item" + n, "" + n))));
  }
}
