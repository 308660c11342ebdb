package io.vertikv.redis.sketch.topk;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;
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
import io.vertikv.redis.sketch.StoredSketch;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** TOPK.*. Errors are checked in the order of Redis. */
record TopKCommands(TopKType type) {
  private static final int DEFAULT_WIDTH = 8;
  private static final int DEFAULT_DEPTH = 7;
  private static final double DEFAULT_DECAY = 0.9;
  private static final long PARAMETER_MAX = 0xFFFF_FFFFL;
  private static final int INCREMENT_MAX = 100_000;
  private static final String WITH_COUNT = "WITHCOUNT";
  private static final CommandError ABSENT = new CommandError("TopK: key does not exist");
  private static final CommandError PRESENT = new CommandError("TopK: key already exists");
  private static final CommandError BAD_DECAY = new CommandError("TopK: invalid decay value. must be '<= 1' & '> 0'");
  private static final RespReply BAD_INCREMENT = RespReply.error(
      "TopK: increment must be an integer greater or equal to 0" + " ".repeat(28) + "and smaller or equal to 100,000");
  private static final String PER_ITEM = "O(K + D) for each item, with depth D.";

  List<CommandSpec> table() {
    return Stream.of(
        CommandSpec.write("TOPK.RESERVE", -3, Keys.at(1), this::reserve).uses(KeyUse.INSERT).denyOom().fast()
            .syntax("key topk:integer [width:integer depth:integer decay:double]")
            .doc(MODULE, "2.0.0", "O(1)", "Creates an empty Top-K list."),
        CommandSpec.write("TOPK.ADD", -3, Keys.at(1), (tx, args) -> add(tx, args, 1)).denyOom().syntax("key item...")
            .doc(MODULE, "2.0.0", PER_ITEM, "Counts items, and returns those that leave a Top-K list."),
        CommandSpec.write("TOPK.INCRBY", -4, Keys.at(1), (tx, args) -> add(tx, args, 2)).denyOom()
            .syntax("key (item increment:integer)...")
            .doc(MODULE, "2.0.0", PER_ITEM, "Counts items many times, and returns those that leave a Top-K list."),
        CommandSpec.read("TOPK.QUERY", -3, Keys.at(1), this::query).syntax("key item...")
            .doc(MODULE, "2.0.0", "O(K) for each item.", "Tests which items are in a Top-K list."),
        CommandSpec.read("TOPK.COUNT", -3, Keys.at(1), this::count).syntax("key item...")
            .doc(MODULE, "2.0.0", PER_ITEM, "Estimates the counts of items in a Top-K list."),
        CommandSpec.read("TOPK.LIST", -2, Keys.at(1), this::list).syntax("key [WITHCOUNT]")
            .doc(MODULE, "2.0.0", "O(K log K)", "Returns the items of a Top-K list, the most frequent first."),
        CommandSpec.read("TOPK.INFO", 2, Keys.at(1), this::info).fast().syntax("key")
            .doc(MODULE, "2.0.0", "O(1)", "Returns the parameters of a Top-K list."))
        .map(command -> command.in(Category.TOPK)).toList();
  }

  private RespReply reserve(Tx tx, Args args) {
    if (args.count() != 3 && args.count() != 6) throw Parse.wrongArity(args);
    StoredSketch sketch = type.absent(tx, args.key(1), PRESENT);
    long k = parameter(args, 2, "k");
    TopKState state = args.count() == 3
        ? TopKState.empty(k, DEFAULT_WIDTH, DEFAULT_DEPTH, DEFAULT_DECAY)
        : TopKState.empty(k, parameter(args, 3, "width"), parameter(args, 4, "depth"), decay(args));
    sketch.growArray(state.arrayBytes());
    sketch.save(state.encode(), args);
    return RespReply.OK;
  }

  private static long parameter(Args args, int at, String name) {
    return Parse.between(args, at, 1, PARAMETER_MAX, new CommandError("TopK: invalid " + name));
  }

  private static double decay(Args args) {
    double decay = args.decimal(5, BAD_DECAY);
    if (decay <= 0 || decay > 1) throw BAD_DECAY;
    return decay;
  }

  /**
   * The replies end at the first invalid increment, and the items before it count.
   *
   * @param step 2 if each item has an increment
   */
  private RespReply add(Tx tx, Args args, int step) {
    if (args.count() % step != 0) throw Parse.wrongArity(args);
    HeavyKeeper keeper = keeper(tx, args);
    List<RespReply> replies = new ArrayList<>();
    for (int at : keeper.items(args, step)) {
      long increment = step == 1 ? 1 : args.slice(at + 1).isLong() ? args.integer(at + 1) : -1;
      if (increment < 0 || increment > INCREMENT_MAX) {
        replies.add(BAD_INCREMENT);
        break;
      }
      byte[] expelled = keeper.add(args.slice(at), increment);
      if (expelled != null) tx.execution().keep(expelled.length);
      replies.add(RespReply.bulk(expelled));
    }
    keeper.save(args);
    return RespReply.array(replies);
  }

  private RespReply query(Tx tx, Args args) {
    HeavyKeeper keeper = keeper(tx, args);
    List<RespReply> replies = args.replyItems();
    for (int at = 2; at < args.count(); at++) replies.add(new RespReply.Bool(keeper.isListed(args.slice(at))));
    return RespReply.array(replies);
  }

  private RespReply count(Tx tx, Args args) {
    HeavyKeeper keeper = keeper(tx, args);
    List<RespReply> replies = args.replyItems();
    for (int at : keeper.items(args, 1)) replies.add(integer(keeper.count(args.slice(at))));
    return RespReply.array(replies);
  }

  private RespReply list(Tx tx, Args args) {
    if (args.count() > 3) throw Parse.wrongArity(args);
    boolean withCount = args.count() == 3;
    // Redis takes any beginning of the word.
    if (withCount && !args.is(2, WITH_COUNT.substring(0, Math.min(args.length(2), WITH_COUNT.length()))))
      throw new CommandError("WITHCOUNT keyword expected");
    List<RespReply> replies = args.replyItems();
    for (HeavyKeeper.Listed each : keeper(tx, args).list()) {
      replies.add(RespReply.bulk(each.item()));
      if (withCount) replies.add(integer(each.count()));
    }
    return RespReply.array(replies);
  }

  private RespReply info(Tx tx, Args args) {
    TopKState state = TopKState.decode(type.existing(tx, args.key(1), ABSENT).state());
    return RespReply.map(List.of(simple("k"), integer(state.k()), simple("width"), integer(state.grid().width()),
        simple("depth"), integer(state.grid().depth()), simple("decay"), RespReply.decimal(state.decay())));
  }

  private HeavyKeeper keeper(Tx tx, Args args) {
    tx.execution().spend(args.count());
    return new HeavyKeeper(type.existing(tx, args.key(1), ABSENT));
  }
}
