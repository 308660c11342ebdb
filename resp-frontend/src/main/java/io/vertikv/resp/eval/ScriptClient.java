package io.vertikv.resp.eval;

import io.vertikv.resp.acl.User;
import io.vertikv.resp.command.Args;
import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.CommandSpec.Flag;
import io.vertikv.resp.pubsub.ChannelKind;
import io.vertikv.resp.pubsub.Publication;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Errors;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.type.Numbers;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Tx;

/** The client through which one run of a script calls commands, like Redis' script client. Used by the thread that runs the script. */
final class ScriptClient {
  /** The answer to {@code redis.acl_check_cmd}. */
  enum Permission { UNKNOWN_COMMAND, WRONG_ARITY, DENIED, ALLOWED }

  private static final RespReply PONG = RespReply.simple("PONG");

  private final ScriptCalls calls;
  private final FrontEnd frontEnd;
  private final Tx tx;
  private final Args script;
  private final boolean readOnly;
  private final ScriptBudget budget;
  /** Null: everything is allowed. */
  private final User user;
  private Runnable writeListener;
  private boolean wrote;
  private int db;
  private RespReply time;

  /** @param script the EVAL or FCALL command */
  ScriptClient(ScriptCalls calls, FrontEnd frontEnd, Tx tx, Args script, boolean readOnly, ScriptBudget budget) {
    this.calls = calls;
    this.frontEnd = frontEnd;
    this.tx = tx;
    this.script = script;
    this.readOnly = readOnly;
    this.budget = budget;
    db = script.db();
    user = script.caller() == null ? null : frontEnd.access().userOf(script.caller());
  }

  /** The database of the next call's {@link Args}. */
  int db() { return db; }

  /** Runs the listener before the script's first write, or at once if the script has written. */
  void onFirstWrite(Runnable listener) {
    if (wrote) listener.run();
    else writeListener = listener;
  }

  /** A command's error is a {@link RespReply.Failure}. Anything thrown ends this run of the script, which must not catch it. */
  RespReply call(Args args) {
    try {
      return run(args);
    } catch (CommandError error) {
      if (error == ScriptBudget.TOO_LARGE) throw error;
      return RespReply.error(error.text());
    }
  }

  Permission mayCall(Args args) {
    CommandSpec command = calls.lookUp(args);
    if (command == null) return Permission.UNKNOWN_COMMAND;
    if (!command.accepts(args.count())) return Permission.WRONG_ARITY;
    return user == null || frontEnd.access().allows(user, args) ? Permission.ALLOWED : Permission.DENIED;
  }

  private RespReply run(Args args) {
    CommandSpec command = calls.find(args);
    if (user != null) frontEnd.access().checkCall(user, script.caller(), args, tx.nowMillis());
    if (readOnly) ScriptCalls.refuseWrite(command);
    if (!frontEnd.isUnderstood(command, args)) throw Errors.UNKNOWN_TO_SOME;
    // What a script has written stays when it fails, and MISCONF promises that nothing was done.
    String lacking = wrote || !command.is(Flag.DENYOOM) ? null : frontEnd.roomLacking();
    if (lacking != null) throw noRoom(lacking);
    if (!wrote && command.is(Flag.WRITE)) {
      wrote = true;
      if (writeListener != null) writeListener.run();
    }
    return switch (command.name()) {
      case "PING" -> ping(args);
      case "ECHO" -> RespReply.bulk(args.bytes(1));
      case "TIME" -> time();
      case "SELECT" -> select(args);
      case "PUBLISH" -> publish(args, ChannelKind.CHANNEL);
      case "SPUBLISH" -> publish(args, ChannelKind.SHARD);
      default -> calls.run(command, tx, args);
    };
  }

  private static CommandError noRoom(String lacking) {
    return new CommandError(
        "MISCONF There is no room on disk for writes. Commands that may add data are disabled. " + lacking);
  }

  /** When the script's transaction is committed; if it runs again, only what the last run says. */
  private RespReply publish(Args args, ChannelKind kind) {
    budget.publishes(args.totalBytes());
    Bytes channel = Bytes.of(args.bytes(1));
    frontEnd.events().publish(tx, new Publication(kind, channel, new RespReply.Bulk(args.bytes(2), 0, args.length(2))));
    return RespReply.integer(frontEnd.channels().receivers(kind, channel));
  }

  private static RespReply ping(Args args) {
    if (args.count() > 2) throw new CommandError("ERR wrong number of arguments for 'ping' command");
    return args.count() == 1 ? PONG : RespReply.bulk(args.bytes(1));
  }

  /** The same for the whole script. Within a millisecond it differs from run to run: people make names of it. */
  private RespReply time() {
    if (time == null) {
      long millis = tx.nowMillis();
      long micros = readOnly ? 0 : Math.floorMod(tx.uniqueId(), 1000L);
      time = RespReply.array(RespReply.bulk(Numbers.text(millis / 1000)),
          RespReply.bulk(Numbers.text(millis % 1000 * 1000 + micros)));
    }
    return time;
  }

  /** For what the script calls from here on. */
  private RespReply select(Args args) {
    long number = args.integer(1);
    if (number < 0 || number >= args.databaseCount()) throw new CommandError("ERR DB index is out of range");
    db = args.stored((int) number);
    return RespReply.OK;
  }
}
