package io.vertikv.proof.generate;

import java.util.List;
import java.util.function.Function;

/** Bloom filters. */
final class TestedBloomFilter implements TestedType {
  @Override
  public String name() { return "MBbloom--"; }

  @Override
  public boolean concerns(String command) { return command.startsWith("BF."); }

  @Override
  public List<String> keys() { return List.of("b1"); }

  @Override
  public Function<WordGenerator, String> word(String command, String argument) {
    return FilterWords.of(argument, "b1");
  }

  @Override
  public List<String> sample() {
    return List.of("BF.RESERVE @ 0.01 99", "BF.ADD @ 1", "BF.LOADCHUNK @ 50 #");
  }

  @Override
  public List<String> reads() { return List.of("BF.SCANDUMP @ 1"); }

  @Override
  public List<Growth> growths() {
    return List.of(new Growth("bloom", Growth.LARGE_ELEMENT_BYTES,
        bytes -> List.of("BF.RESERVE @ 0.01 " + bytes * 2L / 3),
        piece -> piece.inOneCommand(List.of("BF.MADD", piece.key()), n -> List.of("item" + n))));
  }
}
