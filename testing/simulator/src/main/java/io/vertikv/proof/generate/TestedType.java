package io.vertikv.proof.generate;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All that the general tests need to know of a module type: the differential test, the simulator's generated commands,
 * the round trip, the check of key permissions and {@code trial reopen}. {@link TestedTypes} is the list.
 *
 * <p>In a line of commands, spaces separate the words, {@code @} stands for the key, and {@code #} for a text.
 */
public interface TestedType {
  /** The last word of each {@link #faultProbe}. */
  String PROBE = "fault-probe";

  /** As TYPE answers. */
  String name();

  /** Whether the command belongs to this type. */
  boolean concerns(String command);

  /** The keys that its commands mostly name. No other type has them. */
  List<String> keys();

  /** Draws an argument by its name in the command table. Null: as for the same name in Redis' own commands. */
  Function<WordGenerator, String> word(String command, String argument);

  /** Draws all arguments of the commands whose arguments depend on each other, with keys by {@link WordGenerator#own}. */
  default Map<String, Function<WordGenerator, List<String>>> wholeCommands() {
    return Map.of();
  }

  /** What comes before a run of its commands, so that they find values. Keys are by {@link WordGenerator#own}. */
  default List<TestCommand> opening(WordGenerator draw) {
    return List.of();
  }

  /** Commands that only the type's rounds of the differential test have, outside of blocks and scripts. */
  default List<TestCommand> furtherCommands(WordGenerator draw) {
    return List.of();
  }

  /** Whether a word may be added, replaced by nonsense or left out. */
  default boolean maySpoil() { return true; }

  /** A pattern for the generic commands that a round of this type has besides. */
  default String genericCommands() {
    return "RENAME|MOVE|TYPE|DEL|EXPIREAT";
  }

  /** Whether {@code trial differential --newer} plays rounds of this type, if the Redis has it. */
  default boolean isComparedWithRedis() {
    return true;
  }

  /** Whether the command is kept from Redis, which would answer by chance or fail. */
  default boolean isOddInRedis(TestCommand request) {
    return false;
  }

  /**
   * A command that answers 1 if the commands just sent have brought Redis into a state that is a fault of its own, and
   * else 0. A node must always answer 0. After a 1 from Redis, the rest of the round is not compared.
   */
  default Optional<TestCommand> faultProbe(List<TestCommand> sent) { return Optional.empty(); }

  /** Lines that make a small value. The value holds the text, if the type can hold one. */
  List<String> sample();

  /** Lines that show a value, with the same replies from every server that has got the same commands. */
  List<String> reads();

  /** The ways in which a value becomes large. */
  List<Growth> growths();

  static List<String> words(String line, String key, String text) {
    return Stream.of(line.split(" ", -1)).map(word -> word.equals("@") ? key : word.replace("#", text)).toList();
  }
}
