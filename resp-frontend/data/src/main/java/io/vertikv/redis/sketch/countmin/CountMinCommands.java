package io.vertikv.redis.sketch.countmin;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;
import static io.vertikv.redis.reply.RespReply.integer;
import static io.vertikv.redis.reply.RespReply.simple;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.sketch.Grid;
import io.vertikv.redis.sketch.MergeKeys;
import io.vertikv.redis.sketch.StoredSketch;
import io.vertikv.redis.type.Slice;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** CMS.*. Errors are checked in the order of Redis. */
record CountMinCommands(CountMinType type) {
  static final CommandError ABSENT = new CommandError("CMS: key does not exist");
  /** A counter stays at this value once it has reached it. */
  static final long COUNTER_MAX = 0xFFFF_FFFFL;
  private static final CommandError PRESENT = new CommandError("CMS: key already exists");
  private static final CommandError BAD_SIZE = new CommandError("CMS: invalid init arguments");
  private static final CommandError BAD_INCREMENT = new CommandError("CMS: Cannot parse number");
  private static final RespReply OVERFLOW = RespReply.error("CMS: INCRBY overflow");
  private static final String PER_ITEM = "O(D) for each item, with depth D.";

  List<CommandSpec> table() {
    return Stream.of(
        CommandSpec.write("CMS.INITBYDIM", 4, Keys.at(1), this::initByDimensions).uses(KeyUse.INSERT).denyOom().fast()
            .syntax("key width:integer depth:integer")
            .doc(MODULE, "2.0.0", "O(1)", "Creates a count-min sketch of a given size."),
        CommandSpec.write("CMS.INITBYPROB", 4, Keys.at(1), this::initByError).uses(KeyUse.INSERT).denyOom().fast()
            .syntax("key error:double probability:double")
            .doc(MODULE, "2.0.0", "O(1)", "Creates a count-min sketch for a given error."),
        CommandSpec.write("CMS.INCRBY", -4, Keys.at(1), this::increment).denyOom()
            .syntax("key (item increment:integer)...")
            .doc(MODULE, "2.0.0", PER_ITEM, "Increases the counts of items in a count-min sketch."),
        CommandSpec.read("CMS.QUERY", -3, Keys.at(1), this::query).syntax("key item...")
            .doc(MODULE, "2.0.0", PER_ITEM, "Estimates the counts of items in a count-min sketch."),
        CommandSpec.write("CMS.MERGE", -4, MergeKeys.ALL, (tx, args) -> CountMinMerge.run(type, tx, args))
            .uses(KeyUse.UPDATE, KeyUse.READ).denyOom()
            .syntax("destination:key numkeys:integer source:key... [WEIGHTS weight:integer...]")
            .doc(MODULE, "2.0.0", "O(N) with N counters in all sources.",
                "Replaces a count-min sketch by a weighted sum of sketches."),
        CommandSpec.read("CMS.INFO", 2, Keys.at(1), this::info).fast().syntax("key")
            .doc(MODULE, "2.0.0", "O(1)", "Returns the size and the total count of a count-min sketch."))
        .map(command -> command.in(Category.CMS)).toList();
  }

  private RespReply initByDimensions(Tx tx, Args args) {
    StoredSketch sketch = type.absent(tx, args.key(1), PRESENT);
    return create(sketch, Parse.atLeastOne(args, 2, new CommandError("CMS: invalid width")),
        Parse.atLeastOne(args, 3, new CommandError("CMS: invalid depth")), args);
  }

  private RespReply initByError(Tx tx, Args args) {
    StoredSketch sketch = type.absent(tx, args.key(1), PRESENT);
    double width = Math.ceil(2 / fraction(args, 2, new CommandError("CMS: invalid overestimation value")));
    // Redis computes the depth with floats.
    float probability = (float) fraction(args, 3, new CommandError("CMS: invalid prob value"));
    double depth = Math.ceil((float) StrictMath.log10(probability) / (float) StrictMath.log10(0.5));
    if (width >= 0x1p63 || depth < 1 || Double.isInfinite(depth)) throw BAD_SIZE;
    return create(sketch, (long) width, (long) depth, args);
  }

  private static double fraction(Args args, int at, CommandError otherwise) {
    double value = args.decimal(at, otherwise);
    if (value <= 0 || value >= 1) throw otherwise;
    return value;
  }

  private static RespReply create(StoredSketch sketch, long width, long depth, Args args) {
    if (width > Long.MAX_VALUE / depth) throw BAD_SIZE;
    CountMinState state = CountMinState.of(width, depth, 0);
    sketch.growArray(state.grid().bytes());
    sketch.save(state.encode(), args);
    return RespReply.OK;
  }

  private RespReply increment(Tx tx, Args args) {
    if (args.count() % 2 != 0) throw Parse.wrongArity(args);
    StoredSketch sketch = type.existing(tx, args.key(1), ABSENT);
    tx.execution().spend(args.count() / 2);
    for (int at = 3; at < args.count(); at += 2)
      if (args.integer(at, BAD_INCREMENT) < 0) throw new CommandError("CMS: Number cannot be negative");
    CountMinState state = CountMinState.decode(sketch.state());
    long count = state.count();
    List<RespReply> replies = new ArrayList<>();
    for (int at : state.grid().items(sketch.array(), args, 2)) {
      long increment = args.integer(at + 1);
      long estimate = add(sketch.array(), state.grid(), args.slice(at), Math.min(increment, COUNTER_MAX));
      replies.add(estimate == COUNTER_MAX ? OVERFLOW : integer(estimate));
      count += increment;
    }
    sketch.save(new CountMinState(state.grid(), count).encode(), args);
    return RespReply.array(replies);
  }

  /** Returns the item's new estimate. An increment of 0 only reads. */
  private static long add(SparseBytes counters, Grid grid, Slice item, long increment) {
    long estimate = COUNTER_MAX;
    for (int line = 0; line < grid.depth(); line++) {
      long cell = grid.cell(counters, item, line);
      long counter = Math.min(counters.getU32(cell) + increment, COUNTER_MAX);
      if (increment > 0) counters.setU32(cell, counter);
      estimate = Math.min(estimate, counter);
    }
    return estimate;
  }

  private RespReply query(Tx tx, Args args) {
    StoredSketch sketch = type.existing(tx, args.key(1), ABSENT);
    tx.execution().spend(args.count());
    Grid grid = CountMinState.decode(sketch.state()).grid();
    List<RespReply> replies = args.replyItems();
    for (int at : grid.items(sketch.array(), args, 1))
      replies.add(integer(add(sketch.array(), grid, args.slice(at), 0)));
    return RespReply.array(replies);
  }

  private RespReply info(Tx tx, Args args) {
    CountMinState state = CountMinState.decode(type.existing(tx, args.key(1), ABSENT).state());
    return RespReply.map(List.of(simple("width"), integer(state.grid().width()),
        simple("depth"), integer(state.grid().depth()), simple("count"), integer(state.count())));
  }
}
