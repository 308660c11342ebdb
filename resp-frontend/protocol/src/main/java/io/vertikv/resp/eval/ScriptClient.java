package io.vertikv.resp.eval;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.raw.RawRangeCommands;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ReplyMeter;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.redis.type.EventKind;
import io.vertikv.redis.type.Numbers;
import io.vertikv.resp.acl.AuditFields;
import io.vertikv.resp.acl.User;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.pubsub.Publication;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.txn.AccessCounts;
import io.vertikv.txn.KeyEvents;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.WriteFence;
import java.util.List;
import java.util.function.Consumer;

/** The client through which one run of a script calls commands, like Redis' script client. Used by the thread that runs the script. */
final class ScriptClient {
  /** Calls of FLUSHDB, FLUSHALL and SWAPDB in one script: the transaction keeps each until it ends. */
  private static final int EXCLUSIVE_CALLS_MAX = 1_000;
  private static final CommandError UNKNOWN = new CommandError("ERR Unknown Redis command called from script");
  private static final CommandError ARITY = new CommandError(
      "ERR Wrong number of args calling Redis command from script");
  private static final CommandError NOT_ALLOWED = new CommandError("ERR This Redis command is not allowed from script");
  private static final CommandError READ_ONLY = new CommandError(
      "ERR Write commands are not allowed from read-only scripts.");
  private static final CommandError TOO_MANY_EXCLUSIVE = new CommandError(
      "ERR A script may call FLUSHDB, FLUSHALL and SWAPDB at most " + EXCLUSIVE_CALLS_MAX + " times");

  private final ScriptCalls calls;
  private final FrontEnd frontEnd;
  private final Tx tx;
  private final Args script;
  private final boolean readOnly;
  private final boolean allowsOom;
  private final ScriptBudget budget;
  /** Null: everything is allowed. */
  private final User user;
  private final ReplyMeter meter;
  private Runnable writeListener;
  private boolean wrote;
  /** The stored database behind {@link #dbNumber}. */
  private int db;
  private int dbNumber;
  /** The map of the databases after the script's last SWAPDB; null: it has called none. */
  private Databases swapped;
  private int exclusiveCalls;
  private RespReply time;

  /** @param script the EVAL or FCALL command */
  ScriptClient(ScriptCalls calls, FrontEnd frontEnd, Tx tx, Args script, Interpreter.Program program,
      ScriptBudget budget) {
    this.calls = calls;
    this.frontEnd = frontEnd;
    this.tx = tx;
    this.script = script;
    readOnly = program.readOnly();
    allowsOom = program.allowsOom();
    this.budget = budget;
    meter = tx.execution()::keep;
    db = script.db();
    dbNumber = script.dbNumber();
    user = script.isRestricted() ? frontEnd.access().userOf(script.caller()) : null;
  }

  /** The database of the next call's {@link Args}. */
  int db() { return db; }

  /** Runs the listener before the script's first write, or at once if the script has written. */
  void onFirstWrite(Runnable listener) {
    if (wrote) listener.run();
    else writeListener = listener;
  }

  /** A command's error is a {@link RespReply.Failure}. Anything thrown ends this run of the script, which must not catch it. */
  RespReply call(Args given) {
    Args args = swapped == null ? given : given.in(dbNumber, swapped);
    BoundCommand route = frontEnd.routes().resolve(args);
    try {
      admit(route, args);
    } catch (CommandError refusal) {
      script.listener().refused(route == null ? null : route.name, refusal.text());
      return RespReply.error(refusal.text());
    }
    long startedNanos = budget.nowNanos();
    RespReply reply = run(route, args);
    script.listener().ran(route.name, args, budget.nowNanos() - startedNanos,
        reply instanceof RespReply.Failure(String error) ? error : null);
    return reply;
  }

  /** The answer to {@code redis.acl_check_cmd}. Null: there is no such command, or not with so many arguments. */
  Boolean mayCall(Args args) {
    BoundCommand route = frontEnd.routes().resolve(args);
    if (route == null || !route.command.accepts(args.count())) return null;
    return user == null || frontEnd.access().allows(user, args);
  }

  /** The checks are those of Redis' {@code scriptCall}, in its order. */
  private void admit(BoundCommand route, Args args) {
    if (route == null) throw UNKNOWN;
    CommandSpec command = route.command;
    if (!command.accepts(args.count())) throw ARITY;
    if (calls.code(route) == null) throw NOT_ALLOWED;
    if (user != null) frontEnd.access().checkCall(user, args, this::denied);
    if (readOnly && route.mayWrite()) throw READ_ONLY;
    if (route.fenced && !WriteFence.admits(tx, WriteFence.CLIENTS)) {
      DatabaseNumbers.confirmSettings(tx);
      throw Errors.fencedOff(tx);
    }
    if (!frontEnd.isUnderstood(command, args)) throw Errors.UNKNOWN_TO_SOME;
    // What a script has written stays when it fails, and MISCONF promises that nothing was done.
    String lacking = wrote || !route.is(Flag.DENYOOM) ? null : frontEnd.roomLacking();
    if (lacking != null) throw Errors.noRoom(lacking);
    if (!wrote && route.growsKeys && !allowsOom && frontEnd.eviction().credit().isFull()) throw Errors.OOM;
    if (!wrote && command.is(Flag.WRITE)) {
      wrote = true;
      if (writeListener != null) writeListener.run();
    }
  }

  private void denied(String reason, String object) {
    if (!script.listener().denied(reason, object))
      frontEnd.access().noteScriptDenials(script.caller(), reason, object, 1, tx.nowMillis());
  }

  private RespReply run(BoundCommand route, Args args) {
    try {
      RespReply reply = calls.code(route).run(this, route, user == null ? args : user.confine(route, args));
      if (route.audited && !(reply instanceof RespReply.Failure))
        script.listener().audited(AuditFields.of(frontEnd.access(), route, args, dbNumber, reply));
      return reply;
    } catch (CommandError error) {
      if (error == ScriptBudget.TOO_LARGE) throw error;
      return RespReply.error(error.text());
    } finally {
      // As in Redis, MONITOR shows a call that has failed, but none that was refused.
      if (!route.is(Flag.ADMIN)) script.listener().called(dbNumber, args);
    }
  }

  RespReply askNode(SessionCommand.InScript code, Args args) { return code.run(frontEnd, tx, args); }

  /** A command that fails leaves nothing. A blocking command answers as if its time were over. */
  RespReply runOnData(BoundCommand route, Args args) {
    CommandSpec command = route.command;
    command.scope().require(tx, args);
    args.markFromScript();
    AccessCounts tally = tx.execution().tally();
    Consumer<byte[]> tracking = tally.readListener();
    if (tracking != null && command.is(Flag.READONLY)) command.keys().each(args, i -> tracking.accept(args.bytes(i)));
    int savepoint = tx.execution().savepoint();
    int events = tally.events().happened().size();
    EventKind.tellMisses(tx, !command.is(Flag.WRITE));
    RespReply reply;
    try {
      reply = route.handler.run(tx, args.measuredBy(meter));
    } catch (CommandError error) {
      reply = RespReply.error(error.text());
    }
    tally.countsLookups(false);
    if (reply instanceof RespReply.Failure) {
      tx.execution().rollbackTo(savepoint);
      tally.events().undoAfter(events);
    }
    if (tracking != null) RawRangeCommands.scannedKeys(args, reply, tracking);
    if (swapped != null) queueEvents();
    return reply;
  }

  /**
   * FLUSHDB, FLUSHALL and SWAPDB. On a region's loop, later calls would still see a deleted range. A script that takes time runs alone
   * in its region, as these commands do, and on a transaction that hides the range.
   */
  RespReply runExclusive(BoundCommand route, Args args) {
    if (++exclusiveCalls > EXCLUSIVE_CALLS_MAX) throw TOO_MANY_EXCLUSIVE;
    route.command.scope().require(tx, args);
    if (!tx.execution().hasTime()) tx.execution().takeTime();
    if (!route.is(Trait.SWAPS_DATABASES)) return runOnData(route, args);
    queueEvents();
    RespReply reply = runOnData(route, args);
    swapped = frontEnd.databases().at(tx);
    db = swapped.stored(dbNumber);
    return reply;
  }

  /** Puts the keyspace notifications so far in line, with the database numbers that hold now. */
  private void queueEvents() {
    KeyEvents events = tx.execution().tally().events();
    if (events.happened().isEmpty()) return;
    List<KeyEvents.Event> happened = List.copyOf(events.happened());
    Databases databases = frontEnd.databases().at(tx);
    events.undoAfter(0);
    script.listener().unlessUndone(() -> frontEnd.events().leave(tx, databases, happened));
  }

  /** When the script's transaction is committed; if it runs again, only what the last run says. */
  RespReply publish(Args args) {
    budget.publishes(args.totalBytes());
    Publication message = KeyspaceEvents.messageOf(args);
    queueEvents();
    script.listener().unlessUndone(() -> frontEnd.events().publish(tx, message));
    return RespReply.integer(frontEnd.channels().receivers(message.kind(), message.channel()));
  }

  /** The same for the whole script. Within a millisecond it differs from run to run: people make names of it. */
  RespReply time() {
    if (time == null) {
      long millis = tx.nowMillis();
      long micros = readOnly ? 0 : Math.floorMod(tx.uniqueId(), 1000L);
      time = RespReply.array(RespReply.bulk(Numbers.text(millis / 1000)),
          RespReply.bulk(Numbers.text(millis % 1000 * 1000 + micros)));
    }
    return time;
  }

  /** For what the script calls from here on. */
  RespReply select(Args args) {
    dbNumber = frontEnd.databases().numberIn(args);
    db = args.stored(dbNumber);
    return RespReply.OK;
  }
}
