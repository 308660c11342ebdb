package io.vertikv.redis.vector;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.command.collection.RandomCount;
import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** The table of the commands on vector sets, and those of them that need no search. */
final class VectorSetCommands {
  private static final String SINCE = "8.0.0";
  private static final String CONSTANT = "O(1)";
  private static final String SEARCH = "O(log N) for a large set, otherwise O(N).";
  private static final String VECTOR = "FP32 blob | (VALUES dimensions:integer component:double...)";
  private static final int DRAWN_BYTES = 96;
  private static final CommandError NO_KEY = new CommandError("ERR key does not exist");
  private static final CommandError BAD_OPTION = new CommandError("ERR invalid option");
  private static final CommandError BAD_RANDOM_COUNT = new CommandError("ERR COUNT value is not an integer");
  private static final CommandError BAD_RANGE_COUNT = new CommandError("ERR invalid COUNT value");
  private static final CommandError BAD_START = new CommandError("ERR invalid start range format");
  private static final CommandError BAD_END = new CommandError("ERR invalid end range format");
  private static final CommandError SWAPPED_ENDS = new CommandError(
      "ERR '-' can only be used as first argument, '+' only as second");

  private VectorSetCommands() {}

  static List<CommandSpec> table(VectorGraphs graphs) {
    return List.of(
        CommandSpec.write("VADD", -5, Keys.at(1), AddVectorCommand::run).denyOom()
            .syntax("key [REDUCE dim:integer] <" + VECTOR + "> element [CAS] [NOQUANT | Q8 | BIN] "
                + "[EF build-effort:integer] [SETATTR attributes] [M links:integer]")
            .doc(MODULE, SINCE, CONSTANT, "Adds an element to a vector set, or replaces its vector."),
        CommandSpec.write("VREM", 3, Keys.at(1), VectorSetCommands::remove).syntax("key element")
            .doc(MODULE, SINCE, CONSTANT, "Removes an element from a vector set."),
        CommandSpec.write("VSETATTR", 4, Keys.at(1), VectorSetCommands::setAttributes).fast().denyOom()
            .syntax("key element attributes")
            .doc(MODULE, SINCE, CONSTANT, "Sets or removes the JSON attributes of an element."),
        read("VSIM", -4, (tx, args) -> SimilarCommand.similar(tx, args, graphs))
            .syntax("key <ELE element | " + VECTOR + "> [WITHSCORES] [WITHATTRIBS] [COUNT count:integer] "
                + "[EPSILON distance:double] [EF search-effort:integer] [FILTER expression] "
                + "[FILTER-EF filter-effort:integer] [TRUTH] [NOTHREAD]")
            .doc(MODULE, SINCE, SEARCH, "Returns the elements that are most similar to a vector."),
        read("VLINKS", -3, (tx, args) -> SimilarCommand.links(tx, args, graphs)).fast()
            .syntax("key element [WITHSCORES]").doc(MODULE, SINCE, SEARCH, "Returns the neighbors of an element."),
        read("VEMB", -3, VectorSetCommands::embedding).fast().syntax("key element [RAW]")
            .doc(MODULE, SINCE, CONSTANT, "Returns the vector of an element."),
        read("VGETATTR", 3, VectorSetCommands::attributes).fast().syntax("key element")
            .doc(MODULE, SINCE, CONSTANT, "Returns the JSON attributes of an element."),
        read("VISMEMBER", 3, VectorSetCommands::isMember).syntax("key element")
            .doc(MODULE, "8.2.0", CONSTANT, "Tests whether a vector set has an element."),
        read("VRANDMEMBER", -2, VectorSetCommands::random).syntax("key [count:integer]")
            .doc(MODULE, SINCE, "O(N) with N elements returned.", "Returns random elements of a vector set."),
        read("VRANGE", -4, VectorSetCommands::range).syntax("key start:string end:string [count:integer]")
            .doc(MODULE, "8.4.0", "O(N) with N elements returned.", "Returns the elements in a range of names."),
        read("VCARD", 2, VectorSetCommands::size).fast().syntax("key")
            .doc(MODULE, SINCE, CONSTANT, "Returns the number of elements of a vector set."),
        read("VDIM", 2, VectorSetCommands::dimensions).fast().syntax("key")
            .doc(MODULE, SINCE, CONSTANT, "Returns the dimensions of the vectors of a set."),
        read("VINFO", 2, VectorSetCommands::info).fast().syntax("key")
            .doc(MODULE, SINCE, CONSTANT, "Returns the parameters and counts of a vector set."));
  }

  private static CommandSpec read(String name, int arity, CommandSpec.Handler handler) {
    return CommandSpec.read(name, arity, Keys.at(1), handler);
  }

  private static RespReply remove(Tx tx, Args args) {
    return change(tx, args, set -> set.remove(args.slice(2)));
  }

  private static RespReply setAttributes(Tx tx, Args args) {
    return change(tx, args, set -> set.setAttributes(args.slice(2), args.slice(3)));
  }

  private static RespReply change(Tx tx, Args args, Predicate<VectorSet> change) {
    VectorSet set = VectorSet.find(tx, args.key(1));
    boolean changed = set != null && change.test(set);
    if (changed) set.save();
    return new RespReply.Bool(changed);
  }

  private static RespReply embedding(Tx tx, Args args) {
    for (int at = 3; at < args.count(); at++) if (!args.is(at, "RAW")) throw BAD_OPTION;
    VectorSet set = VectorSet.find(tx, args.key(1));
    VectorElement element = set == null ? null : set.element(args.slice(2));
    if (element == null) return RespReply.NIL;
    Embedding vector = element.vector();
    Quantization quantization = set.shape().quantization();
    List<RespReply> items = args.replyItems();
    if (args.count() == 3) {
      for (float component : set.shape().decode(vector)) items.add(RespReply.decimal(component));
    } else {
      Collections.addAll(items, RespReply.simple(quantization.label()), VectorElement.reply(vector.unit()),
          RespReply.decimal(vector.norm()));
      if (quantization == Quantization.Q8) items.add(RespReply.decimal(vector.range()));
    }
    return RespReply.array(items);
  }

  private static RespReply attributes(Tx tx, Args args) {
    VectorSet set = VectorSet.find(tx, args.key(1));
    VectorElement element = set == null ? null : set.element(args.slice(2));
    return element == null ? RespReply.NIL : element.attributesReply();
  }

  private static RespReply isMember(Tx tx, Args args) {
    VectorSet set = VectorSet.find(tx, args.key(1));
    return new RespReply.Bool(set != null && set.contains(args.slice(2)));
  }

  private static RespReply random(Tx tx, Args args) {
    if (args.count() > 3) throw Parse.wrongArity(args);
    RandomCount count = args.count() == 2 ? null : new RandomCount(args.integer(2, BAD_RANDOM_COUNT));
    if (count != null && count.zero()) return RespReply.EMPTY_ARRAY;
    VectorSet set = VectorSet.find(tx, args.key(1));
    if (set == null) return count == null ? RespReply.NIL : RespReply.EMPTY_ARRAY;
    if (count == null) return VectorElement.reply(set.nameAt(tx.random().nextLong(set.size())));
    long wanted = count.repeats() ? count.repetitions() : Math.min(count.value(), set.size());
    tx.execution().spend(wanted);
    if (!count.repeats()) tx.execution().keep(wanted * DRAWN_BYTES);
    // The start of a shuffle of all numbers (Fisher and Yates), of which only the moved ones are kept.
    Map<Long, Long> moved = new HashMap<>();
    List<RespReply> names = args.replyItems();
    for (long i = 0; i < wanted; i++) {
      long drawn = tx.random().nextLong(count.repeats() ? 0 : i, set.size());
      names.add(VectorElement.reply(set.nameAt(moved.getOrDefault(drawn, drawn))));
      if (!count.repeats()) moved.put(drawn, moved.getOrDefault(i, i));
    }
    return RespReply.array(names);
  }

  private static RespReply range(Tx tx, Args args) {
    if (args.count() > 5) throw Parse.wrongArity(args);
    long count = args.count() == 5 ? args.integer(4, BAD_RANGE_COUNT) : -1;
    Slice start = bound(args, 2, BAD_START);
    Slice end = bound(args, 3, BAD_END);
    if (args.is(2, "+") || args.is(3, "-")) throw SWAPPED_ENDS;
    VectorSet set = VectorSet.find(tx, args.key(1));
    if (set == null) return RespReply.EMPTY_ARRAY;
    VectorRows rows = set.rows();
    byte[] from = args.byteAt(2, 0) == '(' ? rows.behindName(start) : rows.ofName(start);
    byte[] until = args.is(3, "+")
        ? rows.names().end()
        : args.byteAt(3, 0) == '(' ? rows.ofName(end) : rows.behindName(end);
    KeyRange range = new KeyRange(from, until);
    if (range.isEmpty()) return RespReply.EMPTY_ARRAY;
    List<RespReply> names = args.replyItems();
    try (Cursor found = tx.scan(range, Direction.FORWARD)) {
      while (names.size() != count && found.next()) names.add(VectorElement.reply(rows.nameOf(found.key())));
    }
    return RespReply.array(names);
  }

  /** The name behind the bracket; empty for an open end. */
  private static Slice bound(Args args, int at, CommandError otherwise) {
    if (args.is(at, "-") || args.is(at, "+")) return Slice.EMPTY;
    if (args.length(at) < 2 || args.byteAt(at, 0) != '[' && args.byteAt(at, 0) != '(') throw otherwise;
    return new Slice(args.buffer(), args.offset(at) + 1, args.length(at) - 1);
  }

  private static RespReply size(Tx tx, Args args) {
    VectorSet set = VectorSet.find(tx, args.key(1));
    return RespReply.integer(set == null ? 0 : set.size());
  }

  private static RespReply dimensions(Tx tx, Args args) {
    VectorSet set = VectorSet.find(tx, args.key(1));
    if (set == null) throw NO_KEY;
    return RespReply.integer(set.shape().dimensions());
  }

  private static RespReply info(Tx tx, Args args) {
    VectorSet set = VectorSet.find(tx, args.key(1));
    if (set == null) return RespReply.NIL_ARRAY;
    VectorShape shape = set.shape();
    List<RespReply> flat = new ArrayList<>();
    Collections.addAll(flat, RespReply.simple("quant-type"), RespReply.simple(shape.quantization().label()));
    ObjLongConsumer<String> put = (name, value) -> Collections.addAll(flat, RespReply.simple(name),
        RespReply.integer(value));
    put.accept("hnsw-m", shape.links());
    put.accept("vector-dim", shape.dimensions());
    put.accept("projection-input-dim", shape.inputDimensions());
    put.accept("size", set.size());
    put.accept("max-level", 0);
    put.accept("attributes-count", set.header().withAttributes());
    // Some clients have no integers of 64 bits.
    put.accept("vset-uid", set.outline().generation() & Integer.MAX_VALUE);
    put.accept("hnsw-max-node-uid", set.header().insertions());
    return RespReply.map(flat);
  }
}
