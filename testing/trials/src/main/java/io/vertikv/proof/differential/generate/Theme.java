package io.vertikv.proof.differential.generate;

import io.vertikv.proof.differential.Rules;
import io.vertikv.proof.generate.CommandLines.CommandLine;
import io.vertikv.proof.generate.FilterWords;
import io.vertikv.proof.generate.JsonWords;
import io.vertikv.proof.generate.VectorWords;
import io.vertikv.redis.command.CommandSpec;
import java.util.function.Predicate;

/** What a round is mostly about. Groups of consumers, places and users need many commands of their kind before anything comes of them. */
enum Theme {
  ANYTHING(_ -> true),
  STREAMS(line -> line.command().doc().group() == CommandSpec.Group.STREAM),
  PLACES(line -> line.command().doc().group() == CommandSpec.Group.GEO),
  SKETCHES(line -> line.command().doc().group() == CommandSpec.Group.HYPERLOGLOG),
  USERS(line -> line.name().startsWith("ACL|")),
  FILTERS(line -> FilterWords.concerns(line.name()) || line.name().matches("RENAME|MOVE|TYPE|DEL|EXPIREAT")),
  VECTORS(line -> VectorWords.concerns(line.name()) || line.name().matches("RENAME|MOVE|TYPE|DEL|EXPIREAT")),
  JSON(line -> JsonWords.concerns(line.name()) || line.name().matches("RENAME|COPY|TYPE|DEL|EXPIREAT")),
  /** What Redis has learnt since 7.2, and the commands that meet it. */
  NEWER(line -> Rules.isNewer(line.command()) && !VectorWords.concerns(line.name())
      || line.name().matches("SET|GET|TTL|BITOP|RENAME|COPY|X(ADD|TRIM|READGROUP|PENDING|LEN|GROUP.CREATE)")
      || line.name().matches("ZADD|ZUNION|ZINTER|XACK|XCLAIM")
      || line.command().doc().group() == CommandSpec.Group.HASH && !line.name().contains("FLOAT"));

  private final Predicate<CommandLine> concerns;

  Theme(Predicate<CommandLine> concerns) { this.concerns = concerns; }

  boolean concerns(CommandLine line) { return concerns.test(line); }

  /** Redis 7.2 lacks most of its commands. */
  boolean isNewer() {
    return this == NEWER || this == FILTERS || this == VECTORS || this == JSON;
  }
}
