package io.vertikv.redis.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Tx;
import java.util.List;

/** TS.CREATE, TS.ALTER and the commands on rules. */
final class SeriesDefinitions {
  /** {@code TS.ALTER key VERTIKV.LINKS links} replaces the {@link RuleLinks} of one key, for the change feed. Redis ignores both words. */
  static final String SET_LINKS = "VERTIKV.LINKS";
  private static final CommandError EXISTS = SeriesArgs.error("key already exists");
  private static final CommandError BAD_LINKS = SeriesArgs.error("Couldn't parse " + SET_LINKS);
  private static final CommandError BAD_ALIGNMENT = SeriesArgs.error("Couldn't parse alignTimestamp");
  private static final CommandError SEVERAL = SeriesArgs.error("CREATERULE requires exactly one aggregation type");
  private static final CommandError SAME = SeriesArgs.error("the source key and destination key should be different");
  private static final CommandError SOURCE_HAS_SOURCE = SeriesArgs.error("the source key already has a source rule");
  private static final CommandError HAS_RULES = SeriesArgs.error("the destination key already has a dst rule");
  private static final CommandError HAS_SOURCE = SeriesArgs.error("the destination key already has a src rule");
  private static final CommandError TOO_MANY = SeriesArgs
      .error("a series has at most " + RuleLinks.RULES_MAX + " rules");
  private static final CommandError NO_RULE = SeriesArgs.error("compaction rule does not exist");

  private SeriesDefinitions() {}

  static RespReply create(Tx tx, Args args) {
    Series series = define(tx, KeyEntry.of(tx, args.key(1)), args, 2);
    series.save();
    series.tell("ts.create");
    return RespReply.OK;
  }

  /** A new series with the options and labels that the arguments have from a position on. */
  static Series define(Tx tx, KeyEntry entry, Args args, int from) {
    List<Label> labels = Label.parse(args, from);
    SeriesOptions options = SeriesOptions.DEFAULT.with(args, from);
    if (entry.exists()) throw EXISTS;
    Series series = new Series(tx, entry, options);
    if (labels != null) series.setLabels(labels);
    return series;
  }

  static RespReply alter(Tx tx, Args args) {
    if (setsLinks(args)) return setLinks(Series.existing(tx, args.key(1)), args.bytes(3));
    List<Label> labels = Label.parse(args, 2);
    // Redis reports a wrong option before a missing key.
    SeriesOptions.DEFAULT.with(args, 2);
    Series series = Series.existing(tx, args.key(1));
    series.options = series.options.with(args, 2).encodedLike(series.options);
    if (labels != null) series.setLabels(labels);
    series.save();
    series.tell("ts.alter");
    return RespReply.OK;
  }

  /** Such a command needs permission for all keys: it could revive an ended rule, of which a partner still has its half. */
  static boolean setsLinks(Args args) {
    return args.count() > 3 && args.is(2, SET_LINKS);
  }

  private static RespReply setLinks(Series series, byte[] links) {
    try {
      series.links = RuleLinks.decode(links);
    } catch (MalformedBytes _) {
      throw BAD_LINKS;
    }
    series.save();
    return RespReply.OK;
  }

  static RespReply createRule(Tx tx, Args args) {
    int at = SeriesArgs.find(args, 3, "AGGREGATION");
    // Redis finds the word even in the place of a key.
    if (at < 0) at = SeriesArgs.find(args, 1, "AGGREGATION");
    if ((args.count() != 6 && args.count() != 7) || at < 0) throw Parse.wrongArity(args);
    AggregationOptions aggregation = AggregationOptions.parsePlain(args, at);
    long alignment = args.count() == 7 ? SeriesArgs.time(args, at + 3, BAD_ALIGNMENT) : 0;
    if (aggregation.aggregators().size() > 1) throw SEVERAL;
    if (args.key(1).equals(args.key(2))) throw SAME;
    Series source = withoutStaleLinks(tx, args.key(1));
    if (source.links.source != null) throw SOURCE_HAS_SOURCE;
    Series destination = withoutStaleLinks(tx, args.key(2));
    if (!destination.links.rules.isEmpty()) throw HAS_RULES;
    if (destination.links.source != null) throw HAS_SOURCE;
    if (source.links.rules.size() == RuleLinks.RULES_MAX) throw TOO_MANY;
    source.links.rules.add(new Rule(destination.name(), tx.uniqueId(), aggregation.aggregators().getFirst(),
        new Buckets(aggregation.duration(), alignment)));
    destination.links.source = source.name();
    return saveBoth(source, destination, "ts.createrule");
  }

  static RespReply deleteRule(Tx tx, Args args) {
    Series source = Series.existing(tx, args.key(1));
    Rule rule = source.links.ruleTo(args.slice(2));
    Series destination = rule == null ? null : Compactions.destinationOf(source, rule);
    if (destination == null) throw NO_RULE;
    source.links.rules.remove(rule);
    destination.links.source = null;
    return saveBoth(source, destination, "ts.deleterule");
  }

  private static Series withoutStaleLinks(Tx tx, Key key) {
    Series series = Series.existing(tx, key);
    Compactions.dropStaleLinks(series);
    return series;
  }

  private static RespReply saveBoth(Series source, Series destination, String event) {
    source.save();
    destination.save();
    source.tell(event + ":src");
    destination.tell(event + ":dest");
    return RespReply.OK;
  }
}
