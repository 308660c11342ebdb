package io.vertikv.redis.sketch.tdigest;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;
import static io.vertikv.redis.reply.RespReply.decimal;
import static io.vertikv.redis.reply.RespReply.integer;
import static io.vertikv.redis.reply.RespReply.simple;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.sketch.MergeKeys;
import io.vertikv.redis.sketch.StoredSketch;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** TDIGEST.*. Errors are checked in the order of Redis. */
record DigestCommands(DigestType type) {
  static final String ADD = "TDIGEST.ADD";
  static final String COMPRESSION = "COMPRESSION";
  static final CommandError ABSENT = error("key does not exist");
  static final CommandError WRONG_KEYWORD = error("wrong keyword");
  private static final CommandError BAD_OBSERVATION = error("error parsing val parameter");
  private static final CommandError BAD_VALUE = error("error parsing value");
  private static final CommandError BAD_RANK = error("error parsing rank");
  private static final CommandError BAD_QUANTILE = error("error parsing quantile");
  private static final CommandError BAD_CDF = error("error parsing cdf");
  private static final int DEFAULT_COMPRESSION = 100;
  /** Redis' bookkeeping, which TDIGEST.INFO counts as memory. */
  private static final int OVERHEAD_BYTES = 80;
  private static final String SINCE = "2.4.0";
  private static final String SORTS = "O(C log C) with compression C.";

  /** The reply for one argument. */
  @FunctionalInterface
  private interface Estimate {
    RespReply of(Estimates estimates, Args args, int at);
  }

  List<CommandSpec> table() {
    return Stream.of(
        CommandSpec.write("TDIGEST.CREATE", -2, Keys.at(1), this::create).uses(KeyUse.INSERT).denyOom().fast()
            .syntax("key [COMPRESSION compression:integer]").doc(MODULE, SINCE, "O(1)", "Creates an empty t-digest."),
        CommandSpec.write("TDIGEST.RESET", 2, Keys.at(1), this::reset).uses(KeyUse.UPDATE).denyOom().fast()
            .syntax("key").doc(MODULE, SINCE, "O(C) with compression C.", "Empties a t-digest."),
        CommandSpec.write(ADD, -3, Keys.at(1), this::add).uses(KeyUse.UPDATE).denyOom().syntax("key value:double...")
            .doc(MODULE, SINCE, "O(log C) on average for each value, with compression C.",
                "Adds observations to a t-digest."),
        CommandSpec.write("TDIGEST.MERGE", -4, MergeKeys.ALL, (tx, args) -> DigestMerge.run(type, tx, args))
            .uses(KeyUse.UPDATE, KeyUse.READ).denyOom()
            .syntax("destination:key numkeys:integer source:key... [COMPRESSION compression:integer] [OVERRIDE]")
            .doc(MODULE, SINCE, "O(C log C) for each source, with compression C.", "Merges t-digests into one."),
        CommandSpec.read("TDIGEST.MIN", 2, Keys.at(1), (tx, args) -> extreme(tx, args, false)).fast().syntax("key")
            .doc(MODULE, SINCE, "O(1)", "Returns the smallest observation of a t-digest."),
        CommandSpec.read("TDIGEST.MAX", 2, Keys.at(1), (tx, args) -> extreme(tx, args, true)).fast().syntax("key")
            .doc(MODULE, SINCE, "O(1)", "Returns the largest observation of a t-digest."),
        estimating("QUANTILE", "quantile:double", "the values at quantiles",
            (all, args, at) -> decimal(all.quantile(quantile(args, at)))),
        estimating("CDF", "value:double", "the fractions of observations below values",
            (all, args, at) -> decimal(all.fractionBelow(args.decimal(at, BAD_CDF)))),
        estimating("RANK", "value:double", "the ranks of values",
            (all, args, at) -> integer(all.rank(args.decimal(at, BAD_VALUE), false))),
        estimating("REVRANK", "value:double", "the ranks of values, from the largest,",
            (all, args, at) -> integer(all.rank(args.decimal(at, BAD_VALUE), true))),
        estimating("BYRANK", "rank:integer", "the values at ranks",
            (all, args, at) -> decimal(all.byRank(rank(args, at), false))),
        estimating("BYREVRANK", "rank:integer", "the values at ranks, from the largest,",
            (all, args, at) -> decimal(all.byRank(rank(args, at), true))),
        CommandSpec.read("TDIGEST.TRIMMED_MEAN", 4, Keys.at(1), this::trimmedMean)
            .syntax("key low-quantile:double high-quantile:double")
            .doc(MODULE, SINCE, SORTS, "Estimates the mean between two quantiles of a t-digest."),
        CommandSpec.read("TDIGEST.INFO", 2, Keys.at(1), this::info).fast().syntax("key")
            .doc(MODULE, SINCE, "O(1)", "Returns the parameter and the counts of a t-digest."))
        .map(command -> command.in(Category.TDIGEST)).toList();
  }

  private CommandSpec estimating(String name, String argument, String what, Estimate estimate) {
    return CommandSpec.read("TDIGEST." + name, -3, Keys.at(1), (tx, args) -> {
      Estimates estimates = new Estimates(TDigest.load(tx, existing(tx, args)));
      tx.execution().spend(args.count());
      List<RespReply> replies = args.replyItems();
      for (int at = 2; at < args.count(); at++) replies.add(estimate.of(estimates, args, at));
      return RespReply.array(replies);
    }).fast().syntax("key " + argument + "...").doc(MODULE, SINCE, SORTS, "Estimates " + what + " in a t-digest.");
  }

  static CommandError error(String text) { return new CommandError("ERR T-Digest: " + text); }

  static long compression(Args args, int at) {
    long compression = args.integer(at, error("error parsing compression parameter"));
    if (compression <= 0) throw error("compression parameter needs to be a positive integer");
    return compression;
  }

  private static double quantile(Args args, int at) {
    double quantile = args.decimal(at, BAD_QUANTILE);
    if (quantile < 0 || quantile > 1) throw error("quantile should be in [0,1]");
    return quantile;
  }

  private static long rank(Args args, int at) {
    long rank = args.integer(at, BAD_RANK);
    if (rank < 0) throw error("rank needs to be non negative");
    return rank;
  }

  private static Centroid observation(Args args, int at) {
    double value = args.decimal(at, BAD_OBSERVATION);
    if (Double.isInfinite(value)) throw error("val parameter needs to be a finite number");
    return new Centroid(value, 1);
  }

  private RespReply create(Tx tx, Args args) {
    if (args.count() != 2 && args.count() != 4) throw Parse.wrongArity(args);
    StoredSketch sketch = type.open(tx, args.key(1));
    if (sketch.exists()) throw error("key already exists");
    if (args.count() == 4 && MergeKeys.find(args, 2, COMPRESSION) == 0) throw WRONG_KEYWORD;
    sketch.save(DigestState.empty(args.count() == 4 ? compression(args, 3) : DEFAULT_COMPRESSION).encode(), args);
    return RespReply.OK;
  }

  private RespReply reset(Tx tx, Args args) {
    StoredSketch sketch = existing(tx, args);
    sketch.replaceArray(new byte[0]);
    sketch.save(DigestState.empty(DigestState.decode(sketch.state()).compression()).encode(), args);
    return RespReply.OK;
  }

  private RespReply add(Tx tx, Args args) {
    StoredSketch sketch = existing(tx, args);
    tx.execution().spend(args.count());
    TDigest.keep(tx, args.count());
    List<Centroid> observations = IntStream.range(2, args.count()).mapToObj(at -> observation(args, at)).toList();
    DigestState state = DigestState.decode(sketch.state());
    if (state.hasRoomFor(observations.size())) {
      sketch.save(append(sketch, state, observations).encode(), args);
    } else {
      TDigest digest = TDigest.load(tx, sketch);
      observations.forEach(digest::add);
      sketch.replaceArray(digest.array());
      sketch.save(digest.state().encode(), args);
    }
    return RespReply.OK;
  }

  /** Touches only the end of the array. */
  private static DigestState append(StoredSketch sketch, DigestState state, List<Centroid> observations) {
    DigestState next = state;
    ByteWriter bytes = new ByteWriter();
    for (Centroid each : observations) {
      next = next.plus(each);
      each.writeTo(bytes);
    }
    sketch.array().write((long) state.centroids() * Centroid.BYTES, Slice.of(bytes));
    sketch.growArray((long) next.centroids() * Centroid.BYTES);
    return next;
  }

  private RespReply extreme(Tx tx, Args args, boolean largest) {
    DigestState state = DigestState.decode(existing(tx, args).state());
    return decimal(state.weight() == 0 ? Double.NaN : largest ? state.max() : state.min());
  }

  private RespReply trimmedMean(Tx tx, Args args) {
    StoredSketch sketch = existing(tx, args);
    double low = args.decimal(2, error("error parsing low_cut_percentile"));
    double high = args.decimal(3, error("error parsing high_cut_percentile"));
    if (low < 0 || low > 1 || high < 0 || high > 1)
      throw error("low_cut_percentile and high_cut_percentile should be in [0,1]");
    if (low >= high) throw error("low_cut_percentile should be lower than high_cut_percentile");
    return decimal(new Estimates(TDigest.load(tx, sketch)).trimmedMean(low, high));
  }

  private RespReply info(Tx tx, Args args) {
    DigestState state = DigestState.decode(existing(tx, args).state());
    return RespReply.map(List.of(
        simple("Compression"), integer(state.compression()),
        simple("Capacity"), integer(state.capacity()),
        simple("Merged nodes"), integer(state.merged()),
        simple("Unmerged nodes"), integer(state.unmerged()),
        simple("Merged weight"), integer(state.weight() - state.unmerged()),
        simple("Unmerged weight"), integer(state.unmerged()),
        simple("Observations"), integer(state.weight()),
        simple("Total compressions"), integer(state.compressions()),
        simple("Memory usage"), integer(OVERHEAD_BYTES + (long) state.capacity() * Centroid.BYTES)));
  }

  private StoredSketch existing(Tx tx, Args args) { return type.existing(tx, args.key(1), ABSENT); }
}
