package io.vertikv.redis.vector;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Slice;
import io.vertikv.txn.Tx;

/** VADD. CAS only chooses a thread in Redis, so it changes nothing here. */
final class AddVectorCommand {
  static final CommandError BAD_EFFORT = new CommandError("ERR invalid EF");
  private static final CommandError BAD_LINKS = new CommandError("ERR invalid M");
  private static final CommandError BAD_OPTION = new CommandError("ERR invalid option after element");
  private static final CommandError OTHER_QUANTIZATION = new CommandError(
      "ERR asked quantization mismatch with existing vector set");
  private static final CommandError OTHER_LINKS = new CommandError(
      "ERR asked M value mismatch with existing vector set");
  private static final CommandError NO_PROJECTION = new CommandError(
      "ERR cannot add projection to existing set without projection");
  private static final CommandError LARGE_PROJECTION = new CommandError(
      "ERR the dimensions before and after REDUCE may have a product of at most " + VectorShape.MATRIX_ENTRIES_MAX);

  private final VectorArgument vector;
  /** 0: there is no REDUCE. */
  private final int reduced;
  private Quantization quantization = Quantization.Q8;
  private int links = VectorShape.DEFAULT_LINKS;
  private int buildEffort = VectorShape.DEFAULT_BUILD_EFFORT;
  private Slice attributes;

  private AddVectorCommand(Tx tx, Args args) {
    boolean reduces = args.is(2, "REDUCE");
    vector = VectorArgument.at(tx, args, reduces ? 4 : 2);
    reduced = reduces ? (int) Parse.between(args, 3, 1, vector.values().length, VectorArgument.INVALID) : 0;
    if (vector.end() == args.count()) throw Parse.wrongArity(args);
    if ((long) reduced * vector.values().length > VectorShape.MATRIX_ENTRIES_MAX) throw LARGE_PROJECTION;
    for (int at = vector.end() + 1; at < args.count(); at++) {
      if (args.is(at, "CAS")) continue;
      Quantization named = args.option(at, Quantization.values());
      if (named != null) quantization = named;
      else readOption(args, at++);
    }
  }

  private void readOption(Args args, int at) {
    if (at + 1 == args.count()) throw BAD_OPTION;
    if (args.is(at, "EF")) buildEffort = (int) Parse.between(args, at + 1, 1, VectorShape.EFFORT_MAX, BAD_EFFORT);
    else if (args.is(at, "M"))
      links = (int) Parse.between(args, at + 1, VectorShape.LINKS_MIN, VectorShape.LINKS_MAX, BAD_LINKS);
    else if (args.is(at, "SETATTR")) attributes = args.slice(at + 1);
    else throw BAD_OPTION;
  }

  static RespReply run(Tx tx, Args args) {
    AddVectorCommand add = new AddVectorCommand(tx, args);
    VectorSet set = VectorSet.open(tx, args.key(1), add.shape());
    add.checkAgainst(set.shape());
    boolean added = set.put(args.slice(add.vector.end()), add.vector.encode(set.shape(), set.shape().projects()),
        add.attributes);
    set.save();
    return new RespReply.Bool(added);
  }

  private VectorShape shape() {
    int given = vector.values().length;
    return new VectorShape(quantization, reduced == 0 ? given : reduced, reduced == 0 ? 0 : given, links, buildEffort);
  }

  private void checkAgainst(VectorShape shape) {
    if (quantization != shape.quantization()) throw OTHER_QUANTIZATION;
    if (links != shape.links()) throw OTHER_LINKS;
    if (shape.dimensions() != (shape.projects() ? reduced : vector.values().length)) throw vector.mismatch(shape);
    if (reduced != 0 && !shape.projects()) throw NO_PROJECTION;
  }
}
