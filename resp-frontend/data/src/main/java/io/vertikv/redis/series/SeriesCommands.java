package io.vertikv.redis.series;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Keys;
import java.util.List;
import java.util.stream.Stream;

/** The table of the TS.* commands on keys. */
final class SeriesCommands {
  static final String CREATE = "TS.CREATE";
  static final String ALTER = "TS.ALTER";
  static final String ADD = "TS.ADD";
  static final String ADD_MANY = "TS.MADD";
  static final String DELETE = "TS.DEL";
  static final String CREATE_RULE = "TS.CREATERULE";
  static final String DELETE_RULE = "TS.DELETERULE";

  private static final String POLICIES = "<BLOCK | FIRST | LAST | MIN | MAX | SUM>";
  private static final String ENCODING = "[ENCODING <COMPRESSED | UNCOMPRESSED>] ";
  private static final String OPTIONS = "[RETENTION retention:integer] [CHUNK_SIZE size:integer] [DUPLICATE_POLICY "
      + POLICIES + "] [IGNORE max-time-diff:integer max-value-diff:double] [LABELS (label value)...]";
  private static final String RANGE = "key from-timestamp to-timestamp [LATEST] [FILTER_BY_TS timestamp:integer...] "
      + "[FILTER_BY_VALUE min:double max:double] [COUNT count] [[ALIGN align] AGGREGATION aggregators "
      + "bucket-duration:integer [BUCKETTIMESTAMP bucket-timestamp] [EMPTY]]";
  private static final String APPEND_COST = "O(M) with M compaction rules";
  private static final String RANGE_COST = "O(log N + M) with N samples, and M in the range";
  /** LATEST reads the source of its key. */
  private static final Keys WITH_SOURCE = Keys.alsoElsewhere(Keys.at(1),
      args -> SeriesArgs.find(args, 2, "LATEST") >= 0);

  static final List<CommandSpec> TABLE = Stream.of(
      CommandSpec.write(CREATE, -2, Keys.at(1), SeriesDefinitions::create).uses(KeyUse.INSERT).denyOom().fast()
          .syntax("key " + ENCODING + OPTIONS).doc(MODULE, "1.0.0", "O(1)", "Creates a time series."),
      CommandSpec.write(ALTER, -2, Keys.at(1), SeriesDefinitions::alter).uses(KeyUse.UPDATE).denyOom()
          .with(CommandSpec.Trait.SEES_LINKED_WRITES).needingAllKeys(SeriesDefinitions::setsLinks)
          .syntax("key " + OPTIONS)
          .doc(MODULE, "1.0.0", "O(1)", "Changes the options or labels of a time series."),
      adding(ADD, -4, Keys.at(1), SampleWrites::add).uses(KeyUse.INSERT)
          .syntax("key timestamp value:double [ON_DUPLICATE " + POLICIES + "] " + ENCODING + OPTIONS)
          .doc(MODULE, "1.0.0", APPEND_COST, "Adds a sample to a time series, which is created if it is absent."),
      adding(ADD_MANY, -4, Keys.range(1, -1, 3), SampleWrites::addMany).uses(KeyUse.INSERT)
          .syntax("(key timestamp value:double)...")
          .doc(MODULE, "1.0.0", "O(N*M) with N samples and M rules", "Adds samples to existing time series."),
      adding("TS.INCRBY", -3, Keys.at(1), (tx, args) -> SampleWrites.increment(tx, args, false)).uses(KeyUse.UPDATE)
          .syntax("key addend:double [TIMESTAMP timestamp] " + ENCODING + OPTIONS)
          .doc(MODULE, "1.0.0", APPEND_COST, "Adds a sample whose value is the last one plus a number."),
      adding("TS.DECRBY", -3, Keys.at(1), (tx, args) -> SampleWrites.increment(tx, args, true)).uses(KeyUse.UPDATE)
          .syntax("key subtrahend:double [TIMESTAMP timestamp] " + ENCODING + OPTIONS)
          .doc(MODULE, "1.0.0", APPEND_COST, "Adds a sample whose value is the last one minus a number."),
      CommandSpec.write(DELETE, 4, Keys.at(1), SampleWrites::delete).uses(KeyUse.DELETE)
          .with(CommandSpec.Trait.WRITES_LINKED_KEYS).syntax("key from-timestamp to-timestamp")
          .doc(MODULE, "1.6.0", "O(log N) with N samples, and one row for every 65,536 in the range",
              "Deletes the samples in a range."),
      CommandSpec.write(CREATE_RULE, -5, Keys.range(1, 2, 1), SeriesDefinitions::createRule).fast()
          .with(CommandSpec.Trait.SEES_LINKED_WRITES)
          .syntax("source-key:key dest-key:key AGGREGATION aggregator bucket-duration:integer [alignment:integer]")
          .doc(MODULE, "1.0.0", "O(1)", "Creates a compaction rule."),
      CommandSpec.write(DELETE_RULE, 3, Keys.range(1, 2, 1), SeriesDefinitions::deleteRule).uses(KeyUse.UPDATE).fast()
          .with(CommandSpec.Trait.SEES_LINKED_WRITES).syntax("source-key:key dest-key:key")
          .doc(MODULE, "1.0.0", "O(1)", "Deletes a compaction rule."),
      reading("TS.GET", -2, WITH_SOURCE, SeriesReads::get).fast().syntax("key [LATEST]")
          .doc(MODULE, "1.0.0", "O(1)", "Returns the last sample of a time series."),
      reading("TS.INFO", -2, Keys.alsoElsewhere(Keys.at(1), _ -> true), SeriesReads::info).fast().syntax("key [DEBUG]")
          .doc(MODULE, "1.0.0", "O(log N) with N samples", "Returns the options and statistics of a time series."),
      range("TS.RANGE", false).doc(MODULE, "1.0.0", RANGE_COST, "Returns or aggregates the samples in a range."),
      range("TS.REVRANGE", true)
          .doc(MODULE, "1.4.0", RANGE_COST, "Returns or aggregates the samples in a range, newest first."))
      .map(command -> command.in(Category.TIMESERIES)).toList();

  private SeriesCommands() {}

  private static CommandSpec adding(String name, int arity, Keys keys, CommandSpec.Handler handler) {
    return CommandSpec.write(name, arity, keys, handler).denyOom().with(CommandSpec.Trait.WRITES_LINKED_KEYS);
  }

  private static CommandSpec reading(String name, int arity, Keys keys, CommandSpec.Handler handler) {
    return CommandSpec.read(name, arity, keys, handler).with(CommandSpec.Trait.SEES_LINKED_WRITES);
  }

  private static CommandSpec range(String name, boolean reverse) {
    return reading(name, -4, WITH_SOURCE, (tx, args) -> SeriesReads.range(tx, args, reverse)).syntax(RANGE)
        .paged((tx, args, page) -> SeriesReads.rangePage(tx, args, reverse, page));
  }
}
