package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Damages the samples of any decoder. Most inputs get one small change, because the first fault hides all that follows it. */
final class SampleDamage {
  static final int INPUT_BYTES_MAX = 128 << 10;
  private static final int CHANGES_MAX = 8;
  private static final int SHORT_BYTES_MAX = 16;
  private static final int[] BOUNDARY_BITS = {0, 1, 6, 7, 8, 14, 15, 16, 20, 24, 26, 28, 29, 30, 31, 32, 53, 62, 63};
  private static final String OPENING = "([{";
  private static final String CLOSING = ")]}";

  /** A sample, and the input that was made of it. */
  record Damaged(long seed, DecoderSample sample, DecoderInput input) {
    /** Stands for the input of a seed while that is being made. */
    static Damaged unmade(long seed) {
      return new Damaged(seed, new DecoderSample("making the input", new byte[0], _ -> {}),
          new DecoderInput(new byte[0], 0));
    }
  }

  private enum Change {
    FLIP_BIT, SET_BYTE, ADD_TO_BYTE, CUT_END, CUT_OUT, SPLICE, BOUNDARY, WORD, REPEAT, REPEAT_TOKENS, NEST
  }

  private final TestedDecoder decoder;
  private final RandomGenerator random;
  /** Characters stand for bytes. */
  private final StringBuilder bytes = new StringBuilder();

  private SampleDamage(TestedDecoder decoder, long seed) {
    this.decoder = decoder;
    random = new SplittableRandom(seed);
  }

  /** The input of this seed. One in sixteen is not damaged. */
  static Damaged of(TestedDecoder decoder, long seed) {
    return new SampleDamage(decoder, seed).damaged(seed);
  }

  private Damaged damaged(long seed) {
    DecoderSample sample = decoder.samples().apply(random);
    bytes.append(new String(sample.bytes(), ISO_8859_1));
    int changes = random.nextInt(16) == 0 ? 0 : 1;
    while (changes > 0 && changes < CHANGES_MAX && random.nextInt(5) < 2) changes++;
    for (int i = 0; i < changes; i++) {
      change(bytes.isEmpty() ? Change.WORD : Draws.oneOf(List.of(Change.values()), random));
      bytes.setLength(Math.min(bytes.length(), INPUT_BYTES_MAX));
    }
    byte[] input = sample.seal().apply(bytes.toString().getBytes(ISO_8859_1));
    return new Damaged(seed, sample, new DecoderInput(input, random.nextLong()));
  }

  private void change(Change change) {
    int at = random.nextInt(Math.max(1, bytes.length()));
    switch (change) {
      case FLIP_BIT -> bytes.setCharAt(at, (char) (bytes.charAt(at) ^ (1 << random.nextInt(Byte.SIZE))));
      case SET_BYTE -> bytes.setCharAt(at, (char) random.nextInt(256));
      case ADD_TO_BYTE -> bytes.setCharAt(at, (char) ((bytes.charAt(at) + random.nextInt(-4, 5)) & 0xFF));
      case CUT_END -> bytes.setLength(at);
      case CUT_OUT -> bytes.delete(at, shortEnd(at));
      case SPLICE -> splice(at);
      case BOUNDARY -> Draws.oneOf(decoder.vocabulary().lengths(), random).replace(bytes, at, boundary(at), random);
      case WORD -> putWord(at);
      case REPEAT -> bytes.insert(at, repeated(random.nextBoolean() ? word() : bytes.substring(at, shortEnd(at))));
      case REPEAT_TOKENS -> repeatTokens(at);
      case NEST -> nest(at);
    }
  }

  private int shortEnd(int at) { return Math.min(bytes.length(), at + 1 + random.nextInt(SHORT_BYTES_MAX)); }

  /** Inserts a part of another sample, or continues with its end. */
  private void splice(int at) {
    String other = new String(decoder.samples().apply(random).bytes(), ISO_8859_1);
    int from = random.nextInt(other.length() + 1);
    if (random.nextBoolean()) bytes.replace(at, bytes.length(), other.substring(from));
    else bytes.insert(at, other, from, random.nextInt(from, other.length() + 1));
  }

  /** A number next to a power of two, its negative, or one next to the count of the bytes that follow. */
  private long boundary(int at) {
    long near = random.nextInt(8) == 0
        ? bytes.length() - at
        : 1L << BOUNDARY_BITS[random.nextInt(BOUNDARY_BITS.length)];
    return (random.nextInt(5) == 0 ? -near : near) + random.nextInt(-1, 2);
  }

  /** In a text, a word needs spaces around it to be a token. */
  private String word() {
    String word = Draws.oneOf(decoder.vocabulary().words(), random);
    return decoder.vocabulary().lengths().contains(LengthForm.DECIMAL) && random.nextBoolean()
        ? " " + word + " "
        : word;
  }

  private void putWord(int at) {
    String word = word();
    int space = random.nextBoolean() ? bytes.indexOf(" ", at) : -1;
    if (space >= 0) bytes.insert(space, word);
    else bytes.replace(at, random.nextBoolean() ? at : at + word.length(), word);
  }

  private String repeated(String part) { return part.repeat(times(part.length())); }

  /** Repeats the next few tokens of a text, or a word before them. A parser recurses on whole tokens, such as NOT or CASE WHEN. */
  private void repeatTokens(int at) {
    int start = Math.max(0, bytes.lastIndexOf(" ", at));
    int end = start;
    for (int left = 1 + random.nextInt(3); left > 0 && end >= 0; left--) end = bytes.indexOf(" ", end + 1);
    bytes.insert(start, repeated(end < 0 || random.nextBoolean() ? " " + word() : bytes.substring(start, end)));
  }

  /** Each order of magnitude is equally likely, so that a count may pass one limit and stay below the next. */
  private int times(int partBytes) {
    int timesMax = INPUT_BYTES_MAX / 2 / Math.max(1, partBytes);
    return (int) StrictMath.pow(timesMax, random.nextDouble());
  }

  /** Repeats the next bracket, perhaps with what precedes it, and its partner. Without brackets it repeats two parts equally often. */
  private void nest(int at) {
    int open = at;
    while (open < bytes.length() && OPENING.indexOf(bytes.charAt(open)) < 0) open++;
    int close = partner(open);
    if (close < 0) {
      open = shortEnd(at) - 1;
      close = random.nextInt(open, bytes.length());
    }
    String opening = bytes.substring(Math.max(0, open - (random.nextBoolean() ? 0 : random.nextInt(SHORT_BYTES_MAX))),
        open + 1);
    int times = times(opening.length());
    bytes.insert(close, bytes.substring(close, close + 1).repeat(times)).insert(open + 1, opening.repeat(times));
  }

  /** The position of the bracket that closes this one, or -1. */
  private int partner(int open) {
    int depth = 0;
    for (int at = open; at < bytes.length(); at++) {
      if (OPENING.indexOf(bytes.charAt(at)) >= 0) depth++;
      if (CLOSING.indexOf(bytes.charAt(at)) >= 0 && --depth == 0) return at;
    }
    return -1;
  }
}
