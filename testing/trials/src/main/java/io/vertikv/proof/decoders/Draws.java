package io.vertikv.proof.decoders;

import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Random choices that the samples of several decoders need. */
final class Draws {
  private Draws() {}

  static <T> T oneOf(List<T> all, RandomGenerator random) { return all.get(random.nextInt(all.size())); }

  static byte[] bytes(int lengthMax, RandomGenerator random) {
    byte[] bytes = new byte[random.nextInt(lengthMax + 1)];
    random.nextBytes(bytes);
    return bytes;
  }

  /** From one to so many items. */
  static <T> List<T> some(int countMax, RandomGenerator random, Supplier<T> item) {
    return Stream.generate(item).limit(1L + random.nextInt(countMax)).toList();
  }
}
