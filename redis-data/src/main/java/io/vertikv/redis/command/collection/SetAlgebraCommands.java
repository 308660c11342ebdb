package io.vertikv.redis.command.collection;

import static io.vertikv.redis.command.CommandSpec.Group.SET;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.command.Tip;
import io.vertikv.redis.command.ValueReplies;
import io.vertikv.redis.datatype.large.StoredCombination;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.EventKind;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.set.RedisSet;
import io.vertikv.redis.type.set.SetAlgebra;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Union, intersection and difference of sets, answered, counted or stored. */
public final class SetAlgebraCommands {
  private static final CommandError NO_KEYS = new CommandError("ERR numkeys should be greater than 0");
  private static final CommandError TOO_FEW_KEYS = new CommandError(
      "ERR Number of keys can't be greater than number of args");
  private static final CommandError NEGATIVE_LIMIT = new CommandError("ERR LIMIT can't be negative");
  private static final String OF_ALL = "O(N) with N members in all of the sets.";
  private static final String OF_SMALLEST = "O(N*M) at worst, with N members in the smallest of M sets.";

  public static final List<CommandSpec> TABLE = List.of(
      CommandSpec.read("SDIFF", -2, Keys.range(1, -1, 1), SetAlgebraCommands::sdiff).tips(Tip.UNORDERED)
          .syntax("key...")
          .doc(SET, "1.0.0", OF_ALL, "Returns the difference of several sets."),
      CommandSpec.write("SDIFFSTORE", -3, Keys.range(1, -1, 1), SetAlgebraCommands::sdiffstore)
          .uses(KeyUse.OVERWRITE, KeyUse.READ)
          .syntax("destination key...")
          .denyOom()
          .doc(SET, "1.0.0", OF_ALL, "Stores the difference of several sets."),
      CommandSpec.read("SINTER", -2, Keys.range(1, -1, 1), SetAlgebraCommands::sinter).tips(Tip.UNORDERED)
          .syntax("key...")
          .doc(SET, "1.0.0", OF_SMALLEST, "Returns the intersection of several sets."),
      CommandSpec.write("SINTERSTORE", -3, Keys.range(1, -1, 1), SetAlgebraCommands::sinterstore)
          .uses(KeyUse.UPDATE, KeyUse.READ)
          .syntax("destination key...").denyOom()
          .doc(SET, "1.0.0", OF_SMALLEST, "Stores the intersection of several sets."),
      CommandSpec.read("SINTERCARD", -3, Keys.counted(1, 0), SetAlgebraCommands::sintercard)
          .syntax("numkeys key... [LIMIT limit]")
          .doc(SET, "7.0.0", OF_SMALLEST,
              "Counts the members of the intersection of several sets, optionally up to a limit."),
      CommandSpec.read("SUNION", -2, Keys.range(1, -1, 1), SetAlgebraCommands::sunion).tips(Tip.UNORDERED)
          .syntax("key...")
          .doc(SET, "1.0.0", OF_ALL, "Returns the union of several sets."),
      CommandSpec.write("SUNIONSTORE", -3, Keys.range(1, -1, 1), SetAlgebraCommands::sunionstore)
          .uses(KeyUse.OVERWRITE, KeyUse.READ)
          .syntax("destination key...").denyOom()
          .doc(SET, "1.0.0", OF_ALL, "Stores the union of several sets."));

  private SetAlgebraCommands() {}

  private interface Combination {
    void show(Tx tx, List<RedisSet> sets, Consumer<Slice> result);
  }

  private static final Combination INTERSECTION = (_, sets, result) -> SetAlgebra.intersection(sets, Long.MAX_VALUE,
      result);

  private static RespReply sdiff(Tx tx, Args args) { return reply(tx, args, SetAlgebra::difference); }

  private static RespReply sinter(Tx tx, Args args) { return reply(tx, args, INTERSECTION); }

  private static RespReply sunion(Tx tx, Args args) { return reply(tx, args, SetAlgebra::union); }

  private static RespReply sdiffstore(Tx tx, Args args) {
    return store(tx, args, StoredCombination.Kind.DIFF, SetAlgebra::difference, "sdiffstore");
  }

  private static RespReply sinterstore(Tx tx, Args args) {
    return store(tx, args, StoredCombination.Kind.INTER, INTERSECTION, "sinterstore");
  }

  private static RespReply sunionstore(Tx tx, Args args) {
    return store(tx, args, StoredCombination.Kind.UNION, SetAlgebra::union, "sunionstore");
  }

  private static RespReply sintercard(Tx tx, Args args) {
    long keys = Parse.atLeastOne(args, 1, NO_KEYS);
    if (keys > args.count() - 2) throw TOO_FEW_KEYS;
    int end = 2 + (int) keys;
    long limit = 0;
    for (int i = end; i < args.count(); i += 2) {
      if (!args.is(i, "LIMIT") || i + 1 == args.count()) throw CommandError.SYNTAX;
      limit = Parse.atLeastZero(args, i + 1, NEGATIVE_LIMIT);
    }
    List<RedisSet> sets = sets(tx, args, 2, end);
    return RespReply.integer(SetAlgebra.intersection(sets, limit == 0 ? Long.MAX_VALUE : limit, member -> {}));
  }

  private static List<RedisSet> from(Tx tx, Args args, int first) {
    return sets(tx, args, first, args.count());
  }

  private static List<RedisSet> sets(Tx tx, Args args, int first, int end) {
    List<RedisSet> sets = new ArrayList<>(end - first);
    EventKind.tellMisses(tx, true);
    for (int i = first; i < end; i++) sets.add(RedisSet.of(tx, args.key(i)));
    EventKind.tellMisses(tx, false);
    return sets;
  }

  private static RespReply reply(Tx tx, Args args, Combination combination) {
    List<RespReply> members = args.replyItems();
    combination.show(tx, from(tx, args, 1), member -> members.add(ValueReplies.bulk(member)));
    return RespReply.set(members);
  }

  private static RespReply store(Tx tx, Args args, StoredCombination.Kind kind, Combination combination, String event) {
    List<RedisSet> sets = from(tx, args, 2);
    List<StoredCombination.Term> terms = IntStream.range(2, args.count())
        .mapToObj(i -> new StoredCombination.Term(args.key(i), 1)).toList();
    OptionalLong stored = new StoredCombination(kind, terms, null, args.key(1)).storeIfLarge(tx);
    if (stored.isPresent()) return RespReply.integer(stored.getAsLong());
    List<Slice> members = new ArrayList<>();
    combination.show(tx, sets, member -> {
      tx.execution().keep(member.keptBytes());
      members.add(member);
    });
    Key destination = args.key(1);
    if (members.isEmpty()) {
      KeyEntry.of(tx, destination).delete();
    } else {
      RedisSet.replace(tx, destination, members);
      EventKind.SET.tell(tx, event, destination);
    }
    return RespReply.integer(members.size());
  }
}
