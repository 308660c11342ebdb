package io.vertikv.proof.generate;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** T-digests. Those that Redis gets have so high a compression that no centroids are joined, whenever a server compresses. */
final class TestedDigest implements TestedType {
  private static final String EXACT = "100000";
  private static final Map<String, Function<WordGenerator, String>> NAMED = Map.of(
      "value", draw -> draw.chance(0.01) ? draw.oneOf("inf", "1e300") : draw.number(30) - 9 + draw.oneOf("", "", ".1"),
      "compression", draw -> draw.oneOf(EXACT, EXACT, "90000", "2", "2", "0"),
      "quantile", TestedDigest::quantile, "low-quantile", TestedDigest::quantile,
      "high-quantile", TestedDigest::quantile,
      "rank", draw -> "" + (draw.number(draw.chance(0.5) ? 10 : 100) - (draw.chance(0.1) ? 1 : 0)));

  private static String quantile(WordGenerator draw) {
    return draw.chance(0.1) ? draw.oneOf("0", "1", "0", "1", "1.1", "-0.5") : "0." + draw.number(100);
  }

  @Override
  public String name() { return "TDIS-TYPE"; }

  @Override
  public boolean concerns(String command) { return command.startsWith("TDIGEST."); }

  @Override
  public List<String> keys() { return List.of("d1", "d2"); }

  @Override
  public Function<WordGenerator, String> word(String command, String argument) {
    if (!argument.matches("key|destination|source")) return NAMED.get(argument);
    return draw -> draw.chance(0.8) ? draw.oneOf(keys()) : draw.anyKey();
  }

  @Override
  public List<TestCommand> opening(WordGenerator draw) {
    return keys().stream().map(key -> TestCommand.of("TDIGEST.CREATE", draw.own(key), "COMPRESSION", EXACT)).toList();
  }

  /** Redis has no estimates for one observation, and sorts 0 and -0 in any order. */
  @Override
  public boolean isOddInRedis(TestCommand request) {
    int count = request.words().size();
    if (request.word(0).equals("TDIGEST.ADD")) return count == 3 || request.has("-0");
    if (request.word(0).equals("TDIGEST.CREATE") && count == 2) return true;
    return IntStream.range(2, count).anyMatch(
        at -> request.word(at - 1).equals("COMPRESSION") && request.word(at).matches("2|9223372036854775807"));
  }

  @Override
  public List<String> sample() { return List.of("TDIGEST.CREATE @", "TDIGEST.ADD @ 3 1 2.5"); }

  @Override
  public List<String> reads() { return List.of("TDIGEST.QUANTILE @ 0 0.1 0.5 0.9 1", "TDIGEST.RANK @ 2 inf"); }

  @Override
  public List<Growth> growths() {
    return List.of(new Growth("t-digest", Growth.SMALL_ELEMENT_BYTES,
        _ -> List.of("TDIGEST.CREATE @ COMPRESSION 10000"),
        piece -> piece.inOneCommand(List.of("TDIGEST.ADD", piece.key()), n -> List.of(n * 7_919L % 10_007 + ".5"))));
  }
}
