package io.vertikv.proof.differential.generate;

import io.vertikv.proof.differential.Rules;
import io.vertikv.proof.generate.CommandLines.CommandLine;
import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.redis.command.CommandSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a round is mostly about. Groups of consumers, places and users need many commands of their kind before anything comes of them. */
final class Theme {
  static final Theme ANYTHING = new Theme(_ -> true, null);
  static final Theme STREAMS = of(CommandSpec.Group.STREAM);
  static final Theme PLACES = of(CommandSpec.Group.GEO);
  static final Theme USERS = new Theme(line -> line.name().startsWith("ACL|"), null);
  /** What Redis has learnt since 7.2, and the commands that meet it. */
  static final Theme NEWER = new Theme(
      line -> Rules.isNewer(line.command()) && TestedTypes.ofCommand(line.name()).isEmpty()
          || line.name().matches("SET|GET|TTL|BITOP|RENAME|COPY|X(ADD|TRIM|READGROUP|PENDING|LEN|GROUP.CREATE)")
          || line.name().matches("ZADD|ZUNION|ZINTER|XACK|XCLAIM")
          || line.command().doc().group() == CommandSpec.Group.HASH && !line.name().contains("FLOAT"),
      null);
  static final List<Theme> ALL = Stream.concat(
      Stream.of(ANYTHING, STREAMS, PLACES, of(CommandSpec.Group.HYPERLOGLOG), USERS, NEWER),
      TestedTypes.ALL.stream().map(Theme::of)).toList();

  private final Predicate<CommandLine> concerns;
  /** Null: the theme is not a module type. */
  private final TestedType type;

  private Theme(Predicate<CommandLine> concerns, TestedType type) {
    this.concerns = concerns;
    this.type = type;
  }

  private static Theme of(CommandSpec.Group group) {
    return new Theme(line -> line.command().doc().group() == group, null);
  }

  static Theme of(TestedType type) {
    return new Theme(line -> type.concerns(line.name()) || line.name().matches(type.genericCommands()), type);
  }

  boolean concerns(CommandLine line) { return concerns.test(line); }

  Optional<TestedType> type() { return Optional.ofNullable(type); }

  /** Redis 7.2 lacks most of its commands. */
  boolean isNewer() { return this == NEWER || type != null; }
}
