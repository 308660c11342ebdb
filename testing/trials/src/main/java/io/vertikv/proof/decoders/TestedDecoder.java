package io.vertikv.proof.decoders;

import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * All that the trial needs to know of a decoder.
 *
 * @param samples draws only from the generator that it is given, so that a seed replays an input
 * @param ownErrors the exceptions with which the decoder may refuse an input
 */
record TestedDecoder(Function<RandomGenerator, DecoderSample> samples, Vocabulary vocabulary,
    List<Class<? extends Exception>> ownErrors, MemoryBound memory) {
  /**
   * The parts of a format that random bytes would seldom form.
   *
   * @param words characters stand for bytes
   */
  record Vocabulary(List<LengthForm> lengths, List<String> words) {
    /** @param words separated by spaces */
    static Vocabulary of(String words, LengthForm... lengths) {
      return new Vocabulary(List.of(lengths), List.of(words.split(" ", -1)));
    }
  }

  /** How much one call may allocate, garbage included. */
  record MemoryBound(long fixedBytes, long bytesPerInputByte) {
    long bytesMax(int inputBytes) { return fixedBytes + bytesPerInputByte * inputBytes; }
  }

  boolean isOwnError(Throwable thrown) {
    return thrown instanceof AnnouncedMemory.Refused || ownErrors.stream().anyMatch(kind -> kind.isInstance(thrown));
  }
}
