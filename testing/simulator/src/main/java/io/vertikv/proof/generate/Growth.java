package io.vertikv.proof.generate;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One way in which a value becomes large in the round trip.
 *
 * @param name         in lower case with hyphens, for {@code --values}
 * @param elementBytes by how much one element makes the value grow
 * @param beginning    for a value of so many bytes, the first lines as in {@link TestedType}. They add the fields,
 *                     members and paths that the generator names, so that its commands find them.
 * @param piece        the commands that add a piece
 */
public record Growth(String name, int elementBytes, IntFunction<List<String>> beginning,
    Function<Piece, List<List<String>>> piece) {
  public static final int SMALL_ELEMENT_BYTES = 150;
  public static final int LARGE_ELEMENT_BYTES = 1 << 10;

  /** The bytes from an offset on, as {@code count} elements with rising numbers from {@code first} on. */
  public record Piece(String key, int offset, int bytes, int first, int count) {
    /** One command: these words, then those of each element. */
    public List<List<String>> inOneCommand(List<String> words, IntFunction<List<String>> element) {
      return List.of(Stream.concat(words.stream(), commandEach(element).stream().flatMap(List::stream)).toList());
    }

    public List<List<String>> commandEach(IntFunction<List<String>> element) {
      return IntStream.range(first, first + count).mapToObj(element).toList();
    }
  }

  /** The number over and over, so that a part that is moved or lost changes the text. */
  public static String filled(int number, int bytes) {
    String unit = number + ".";
    return unit.repeat(bytes / unit.length() + 1).substring(0, bytes);
  }
}
