package io.vertikv.redis.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.EventKind;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.txn.Tx;
import java.util.List;

/** TS.ADD, TS.MADD, TS.INCRBY, TS.DECRBY and TS.DEL. */
final class SampleWrites {
  private static final String ADDED = "ts.add";
  private static final CommandError BAD_TIME = SeriesArgs.error("invalid timestamp");
  private static final CommandError NEGATIVE_TIME = SeriesArgs
      .error("invalid timestamp, must be a nonnegative integer");
  private static final CommandError NO_SERIES = SeriesArgs.error("the key is not a TSDB key");
  private static final CommandError TOO_OLD = SeriesArgs.error("Timestamp is older than retention");
  private static final CommandError DUPLICATE = SeriesArgs.error("Error at upsert, update is not supported when "
      + "DUPLICATE_POLICY is set to BLOCK mode, or either current or new value is NaN and DUPLICATE_POLICY is "
      + "MAX/MIN/SUM");
  private static final CommandError BAD_INCREMENT = SeriesArgs.error("invalid increase/decrease value");
  private static final CommandError NOT_NEWEST = new CommandError(
      "TSDB: timestamp must be equal to or higher than the maximum existing timestamp");
  private static final CommandError LAST_IS_NAN = SeriesArgs.error("cannot increment/decrement NaN value");

  private SampleWrites() {}

  static RespReply add(Tx tx, Args args) {
    double value = SeriesArgs.value(args, 3);
    long time = time(tx, args, 2);
    KeyEntry entry = KeyEntry.of(tx, args.key(1));
    Series series = entry.exists() ? Series.find(tx, entry) : SeriesDefinitions.define(tx, entry, args, 4);
    if (series == null) throw NO_SERIES;
    DuplicatePolicy policy = series.options.policy();
    if (entry.exists()) policy = DuplicatePolicy.parse(args, 4, "ON_DUPLICATE", policy);
    RespReply reply = storeAndSave(series, time, value, policy);
    series.tell(ADDED);
    return reply;
  }

  private static long time(Tx tx, Args args, int at) {
    if (at < args.count() && args.is(at, "*")) return tx.nowMillis();
    return Parse.within(SeriesArgs.integer(args, at, BAD_TIME), 0, Long.MAX_VALUE, NEGATIVE_TIME);
  }

  private static RespReply storeAndSave(Series series, long time, double value, DuplicatePolicy policy) {
    Compactions.followSource(series);
    if (!store(series, time, value, policy)) return RespReply.integer(series.samples.lastTime());
    series.save();
    return RespReply.integer(time);
  }

  /** False: IGNORE has dropped the sample. @throws CommandError the sample is refused, and nothing has changed */
  private static boolean store(Series series, long time, double value, DuplicatePolicy policy) {
    Series.Outcome outcome = series.add(time, value, policy);
    switch (outcome) {
      case APPENDED -> Compactions.appended(series, time, value);
      case INSERTED -> Compactions.inserted(series, time);
      case TOO_OLD -> throw TOO_OLD;
      case DUPLICATE -> throw DUPLICATE;
      case IGNORED -> {}
    }
    return outcome != Series.Outcome.IGNORED;
  }

  static RespReply addMany(Tx tx, Args args) {
    if (args.count() % 3 != 1) throw Parse.wrongArity(args);
    tx.execution().spend(args.count() / 3);
    List<RespReply> replies = args.replyItems();
    for (int at = 1, until; at < args.count(); at = until) {
      until = at + 3;
      while (until < args.count() && args.slice(until).equals(args.slice(at))) until += 3;
      addRun(tx, args, at, until, replies);
    }
    for (int at = 1; at < args.count(); at += 3) EventKind.MODULE.tell(tx, ADDED, args.key(at));
    return RespReply.array(replies);
  }

  /** Consecutive samples of one key read and write its header once. */
  private static void addRun(Tx tx, Args args, int from, int until, List<RespReply> replies) {
    Series series = Series.find(tx, args.key(from));
    if (series != null) Compactions.followSource(series);
    boolean changed = false;
    for (int at = from; at < until; at += 3) {
      RespReply reply;
      try {
        double value = SeriesArgs.value(args, at + 2);
        long time = time(tx, args, at + 1);
        if (series == null) throw NO_SERIES;
        boolean stored = store(series, time, value, series.options.policy());
        changed |= stored;
        reply = RespReply.integer(stored ? time : series.samples.lastTime());
      } catch (CommandError refusal) {
        reply = RespReply.error(refusal.text());
      }
      replies.add(reply);
    }
    if (changed) series.save();
  }

  static RespReply increment(Tx tx, Args args, boolean subtracts) {
    KeyEntry entry = KeyEntry.of(tx, args.key(1));
    if (entry.exists() && !Series.isSeries(entry.header())) throw Series.WRONG_TYPE;
    double amount = args.decimal(2, BAD_INCREMENT);
    int at = SeriesArgs.find(args, 3, "TIMESTAMP");
    long time = at < 0 ? tx.nowMillis() : time(tx, args, at + 1);
    Series series = entry.exists() ? Series.find(tx, entry) : SeriesDefinitions.define(tx, entry, args, 3);
    // The checks below depend on what the source has written.
    Compactions.followSource(series);
    if (time < series.samples.lastTime()) throw NOT_NEWEST;
    double last = series.samples.lastValue();
    if (Double.isNaN(last)) throw LAST_IS_NAN;
    RespReply reply = storeAndSave(series, time, subtracts ? last - amount : last + amount, DuplicatePolicy.LAST);
    EventKind.GENERIC.tell(tx, subtracts ? "ts.decrby" : "ts.incrby", series.key());
    return reply;
  }

  static RespReply delete(Tx tx, Args args) {
    long from = RangeQuery.parseFrom(args, 2);
    long to = RangeQuery.parseTo(args, 3);
    Series series = Series.existing(tx, args.key(1));
    Compactions.followSource(series);
    Compactions.dropStaleRules(series);
    Compactions.checkRemoval(series, from);
    long lastTime = series.samples.lastTime();
    long removed = series.samples.remove(from, to);
    Compactions.removed(series, from, to, lastTime);
    series.save();
    series.tell("ts.del");
    return RespReply.integer(removed);
  }
}
