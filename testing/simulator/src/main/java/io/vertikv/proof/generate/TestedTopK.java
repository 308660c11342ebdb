package io.vertikv.proof.generate;

import io.vertikv.redis.sketch.SketchImage;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Top-K lists. They are small, so that items share buckets and expel each other. */
final class TestedTopK implements TestedType {
  private static final Map<String, Function<WordGenerator, String>> NAMED = Map.of(
      "key", draw -> draw.chance(0.8) ? draw.oneOf("o1", "o2") : draw.anyKey(),
      "item", draw -> draw.chance(0.3) ? draw.element() : "i" + draw.number(20),
      "topk", draw -> draw.oneOf("1", "2", "4", "7", "40", "0", "4294967296"),
      "width", draw -> draw.oneOf("1", "4", "9", "100", "0"),
      "depth", draw -> draw.oneOf("1", "2", "3", "3", "-1"),
      "decay", draw -> draw.oneOf("1", "1", "0.9", "0.9", "0", "1.5"),
      "increment", draw -> draw.chance(0.03) ? draw.oneOf("-1", "100000", "100001") : "" + draw.number(9));

  @Override
  public String name() { return "TopK-TYPE"; }

  @Override
  public boolean concerns(String command) { return command.startsWith("TOPK."); }

  @Override
  public List<String> keys() { return List.of("o1", "o2"); }

  @Override
  public Function<WordGenerator, String> word(String command, String argument) { return NAMED.get(argument); }

  @Override
  public List<TestCommand> opening(WordGenerator draw) {
    return List.of(TestCommand.of("TOPK.RESERVE", draw.own("o1"), draw.oneOf("3", "7", "12"), "16", "3", "1"));
  }

  /**
   * Only a decay of 1 leaves nothing to chance. Redis cuts an item off at a zero byte, and sends an incomplete reply if an invalid
   * increment is not the last.
   */
  @Override
  public boolean isOddInRedis(TestCommand request) {
    int count = request.words().size();
    if (request.word(0).equals("TOPK.RESERVE")) return count == 3 || request.has("0.9");
    return request.words().stream().skip(2).anyMatch(word -> word.indexOf(0) >= 0)
        || (request.word(0).equals("TOPK.INCRBY") && IntStream.iterate(3, at -> at < count - 1, at -> at + 2)
            .anyMatch(at -> !request.word(at).matches("\\d|100000")));
  }

  @Override
  public List<String> sample() { return List.of("TOPK.RESERVE @ 2 8 3 0.9", "TOPK.INCRBY @ 1 5 # 2"); }

  @Override
  public List<String> reads() { return List.of("TOPK.LIST @ WITHCOUNT", "TOPK.COUNT @ 1 2 3 i0 i1 i2", "TOPK.INFO @"); }

  @Override
  public List<Growth> growths() {
    return List.of(new Growth("top-k", Growth.LARGE_ELEMENT_BYTES,
        bytes -> List.of("TOPK.RESERVE @ 200 " + Math.min(bytes, SketchImage.BYTES_MAX) / 40 + " 4 0.9"),
        piece -> piece.inOneCommand(List.of("TOPK.INCRBY", piece.key()),
            n -> List.of(Growth.filled(n, Growth.SMALL_ELEMENT_BYTES), "" + n % 1_000))));
  }
}
