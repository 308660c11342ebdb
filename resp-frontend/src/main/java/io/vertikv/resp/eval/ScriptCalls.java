package io.vertikv.resp.eval;

import io.vertikv.resp.command.Args;
import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.CommandSpec.Flag;
import io.vertikv.resp.command.CommandSpec.Group;
import io.vertikv.resp.command.CommandTable;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.type.EventKind;
import io.vertikv.resp.type.RedisKeys;
import io.vertikv.txn.Tx;
import java.util.Set;
import java.util.function.Consumer;

/** The commands that scripts may call, with the checks of {@code scriptCall} in Redis' order. */
final class ScriptCalls {
  static final CommandError UNKNOWN = new CommandError("ERR Unknown Redis command called from script");
  private static final CommandError ARITY = new CommandError(
      "ERR Wrong number of args calling Redis command from script");
  private static final CommandError NOT_ALLOWED = new CommandError("ERR This Redis command is not allowed from script");
  private static final CommandError READ_ONLY = new CommandError(
      "ERR Write commands are not allowed from read-only scripts.");
  private static final CommandError ALONE = new CommandError(
      "ERR This command has all regions to itself, which a script has not: send it alone");
  /** Commands without keys that concern all of them. */
  private static final Set<String> WHOLE_KEYSPACE = Set.of("SCAN", "KEYS", "RANDOMKEY", "DBSIZE");

  private final CommandTable table;

  ScriptCalls(CommandTable table) { this.table = table; }

  /** @throws CommandError there is none, or the script may not call it */
  CommandSpec find(Args args) {
    CommandSpec command = lookUp(args);
    if (command == null) throw UNKNOWN;
    if (!command.accepts(args.count())) throw ARITY;
    if (command.is(Flag.NOSCRIPT)) throw NOT_ALLOWED;
    return command;
  }

  /** @throws CommandError it is a write; Redis takes what is published for one */
  static void refuseWrite(CommandSpec command) {
    if (command.is(Flag.WRITE) || command.doc().group() == Group.PUBSUB) throw READ_ONLY;
  }

  /** Null: there is none. */
  CommandSpec lookUp(Args args) {
    CommandSpec command = table.find(args);
    if (command == null || command.subcommands().isEmpty() || args.count() < 2) return command;
    for (CommandSpec each : command.subcommands()) if (args.is(1, each.name())) return each;
    return null;
  }

  /** One that fails leaves nothing. */
  RespReply run(CommandSpec command, Tx tx, Args args) {
    CommandSpec.Handler handler = command.handler() != null ? command.handler() : containing(args);
    if (handler == null) throw NOT_ALLOWED;
    if (command.waits() != null && command.waits().isOptional() && command.waits().isAsked(args))
      throw new CommandError("ERR " + args.text(0) + " command is not allowed with BLOCK option from scripts");
    if (command.exclusive()) throw ALONE;
    if (WHOLE_KEYSPACE.contains(command.name())) {
      // A key outside of the region sends the script to where it sees all.
      if (!tx.range().contains(RedisKeys.first())) tx.get(RedisKeys.first());
      if (!tx.range().contains(RedisKeys.last())) tx.get(RedisKeys.last());
    }
    Consumer<byte[]> tracking = tx.tally().readListener();
    if (tracking != null && command.is(Flag.READONLY)) command.keys().each(args, i -> tracking.accept(args.bytes(i)));
    int savepoint = tx.savepoint();
    int events = tx.tally().events().happened().size();
    EventKind.tellMisses(tx, !command.is(Flag.WRITE));
    RespReply reply;
    try {
      reply = handler.run(tx, args.measuredBy(tx::keep));
    } catch (CommandError error) {
      reply = RespReply.error(error.text());
    }
    if (reply instanceof RespReply.Failure) {
      tx.rollbackTo(savepoint);
      tx.tally().events().undoAfter(events);
    }
    return reply;
  }

  /** The code of some subcommands is with their container. */
  private CommandSpec.Handler containing(Args args) {
    return table.find(args).handler();
  }
}
