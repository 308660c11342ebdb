package io.vertikv.proof.generate;

import java.util.List;
import java.util.function.Function;

/** Cuckoo filters. */
final class TestedCuckooFilter implements TestedType {
  @Override
  public String name() { return "MBbloomCF"; }

  @Override
  public boolean concerns(String command) { return command.startsWith("CF."); }

  @Override
  public List<String> keys() { return List.of("c1"); }

  @Override
  public Function<WordGenerator, String> word(String command, String argument) {
    return FilterWords.of(argument, "c1");
  }

  /**
   * Redis 8.8 reads beyond the arguments if an option of CF.RESERVE comes last. CF.SCANDUMP ignores a position within a sub-filter,
   * and CF.LOADCHUNK takes a position beyond the filter for one in its last sub-filter.
   */
  @Override
  public boolean isOddInRedis(TestCommand request) {
    return switch (request.word(0)) {
      case "CF.RESERVE" -> request.word(request.words().size() - 1).matches("BUCKETSIZE|MAXITERATIONS|EXPANSION");
      case "CF.SCANDUMP" -> request.word(2).matches("[39]");
      case "CF.LOADCHUNK" -> request.word(2).equals("9");
      default -> false;
    };
  }

  @Override
  public List<String> sample() {
    return List.of("CF.INSERT @ ITEMS 1 2 3", "CF.LOADCHUNK @ 50 #");
  }

  @Override
  public List<String> reads() { return List.of("CF.SCANDUMP @ 1"); }

  @Override
  public List<Growth> growths() {
    return List.of(new Growth("cuckoo", Growth.LARGE_ELEMENT_BYTES,
        bytes -> List.of("CF.RESERVE @ " + bytes, "CF.INSERT @ ITEMS 1 2 3 4 5 i1 i2 i3"),
        piece -> piece.inOneCommand(List.of("CF.INSERT", piece.key(), "ITEMS"),
            n -> List.of(n + "a", n + "b", n + "c", n + "d"))));
  }
}
