package io.vertikv.resp.session.handler;

import io.vertikv.resp.command.Args;
import io.vertikv.resp.command.Errors;
import io.vertikv.resp.command.table.BoundCommand;
import io.vertikv.resp.command.table.MultiBlock;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.client.WatchedKey;
import io.vertikv.resp.session.client.Watches;
import io.vertikv.resp.session.operation.ExecOperation;
import io.vertikv.resp.session.operation.LockOperation;
import io.vertikv.resp.session.operation.WatchOperation;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.resp.type.Key;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.OpenTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/** MULTI, EXEC, DISCARD, WATCH, UNWATCH; BEGIN, LOCK, COMMIT, ROLLBACK. */
public final class TransactionHandlers {
  private static final CommandError NESTED = new CommandError("ERR MULTI calls can not be nested");
  private static final CommandError EXEC_ALONE = new CommandError("ERR EXEC without MULTI");
  private static final CommandError DISCARD_ALONE = new CommandError("ERR DISCARD without MULTI");
  private static final CommandError WATCH_INSIDE = new CommandError("ERR WATCH inside MULTI is not allowed");

  private static final CommandError OPEN = new CommandError("ERR a transaction is open: COMMIT or ROLLBACK it first");
  private static final CommandError NOT_OPEN = new CommandError("ERR no transaction is open: BEGIN one first");

  private static final CommandError TOO_LONG_AGO = new CommandError("ERR that time is more than a year ago");
  private static final String NOT_YET = "ERR that time is in the future";
  private static final long AGO_MILLIS_MAX = Duration.ofDays(365).toMillis();

  private TransactionHandlers() {}

  public static Map<String, SessionCommand> all() {
    return Map.of(
        "MULTI", TransactionHandlers::multi,
        "EXEC", TransactionHandlers::exec,
        "DISCARD", TransactionHandlers::discard,
        "WATCH", TransactionHandlers::watch,
        "UNWATCH", TransactionHandlers::unwatch,
        "BEGIN", TransactionHandlers::begin,
        "LOCK", TransactionHandlers::lock,
        "COMMIT", TransactionHandlers::commit,
        "ROLLBACK", TransactionHandlers::rollBack);
  }

  private static RespReply begin(Session session, Args args) {
    if (session.state().transaction() != null) throw OPEN;
    if (args.count() > 1 && args.is(1, "READONLY")) return beginReading(session, args);
    boolean locksFirst = args.count() == 2 && args.is(1, "PESSIMISTIC");
    if (args.count() > 1 && !locksFirst && !(args.count() == 2 && args.is(1, "OPTIMISTIC"))) throw CommandError.SYNTAX;
    if (!session.hasUnanswered()) return open(session, locksFirst);
    ReplyPromise answer = session.later();
    session.whenAnswered(() -> answer.reply(open(session, locksFirst)));
    return SessionCommand.LATER;
  }

  /** It reads from the regions, past the connection's order there: so all that was sent before is done. */
  private static RespReply open(Session session, boolean locksFirst) {
    OpenTransaction begun = session.frontLoop().begin();
    begun.lockOnly(session.login()::mayLock);
    if (locksFirst) begun.lockFirst();
    session.open(begun);
    return RespReply.OK;
  }

  private static RespReply beginReading(Session session, Args args) {
    boolean at = args.count() == 4 && args.is(2, "AT");
    long moment = at ? args.integer(3) : 0;
    if (moment < -AGO_MILLIS_MAX) throw TOO_LONG_AGO;
    // AT 0 is how tools read the cluster's clock, which must not make writes slower.
    HistoryScope scope = !at ? scope(args) : moment == 0 ? HistoryScope.NONE : HistoryScope.ALL;
    return beginAtSnapshot(session, (begun, told) -> begun.readAsOf(scope, moment, told));
  }

  /** Parses the optional RAW after the kind of transaction. */
  private static HistoryScope scope(Args args) {
    if (args.count() == 2) return HistoryScope.ALL;
    if (args.count() == 3 && args.is(2, "RAW")) return HistoryScope.RAW;
    throw CommandError.SYNTAX;
  }

  /**
   * Answers the snapshot's timestamp, by which other clients may read the same state.
   *
   * @param take takes the transaction's snapshot and tells its timestamp, or 0 if that is in the future
   */
  private static RespReply beginAtSnapshot(Session session, BiConsumer<OpenTransaction, LongConsumer> take) {
    ReplyPromise answer = session.later();
    session.whenAnswered(() -> {
      OpenTransaction begun = session.frontLoop().begin();
      take.accept(begun, ts -> {
        if (ts != 0) session.open(begun);
        answer.reply(ts != 0 ? RespReply.integer(ts) : RespReply.error(NOT_YET));
      });
    });
    return SessionCommand.LATER;
  }

  private static RespReply lock(Session session, Args args) {
    OpenTransaction open = session.state().transaction();
    if (open == null) throw NOT_OPEN;
    if (open.bytes() > session.frontEnd().config().limits().blockBytesMax()) throw Errors.TRANSACTION_TOO_LARGE;
    if (open.onlyReads()) throw Errors.ONLY_READS;
    open.lockFirst();
    session.submit(new LockOperation(session, args, session.later()));
    return SessionCommand.LATER;
  }

  private static RespReply commit(Session session, Args args) {
    OpenTransaction open = session.state().transaction();
    if (open == null) throw NOT_OPEN;
    if (session.state().isSpoiled()) return session.dropTransaction(RespReply.error(Errors.EXEC_ABORTED.text()));
    session.open(null);
    ReplyPromise answer = session.later();
    open.commit(failure -> answer.reply(failure == null ? RespReply.OK : RespReply.error(Errors.text(failure))));
    return SessionCommand.LATER;
  }

  private static RespReply rollBack(Session session, Args args) {
    if (session.state().transaction() == null) throw NOT_OPEN;
    return session.dropTransaction(RespReply.OK);
  }

  private static RespReply multi(Session session, Args args) {
    if (session.state().block() != null) throw NESTED;
    if (session.state().transaction() != null) throw OPEN;
    session.state().beginBlock();
    if (session.state().tracking() != null) session.state().tracking().beginBlock();
    return RespReply.OK;
  }

  private static RespReply exec(Session session, Args args) {
    if (session.state().block() == null) throw EXEC_ALONE;
    List<WatchedKey> watched = session.state().watches().all();
    BoundCommand route = session.frontEnd().routes().find(args);
    MultiBlock block = session.state().endBlock();
    if (block.spoiled()) throw Errors.EXEC_ABORTED;
    new ExecOperation(session, route, block, watched).start();
    return SessionCommand.IN_LINE;
  }

  private static RespReply discard(Session session, Args args) {
    if (session.state().block() == null) throw DISCARD_ALONE;
    session.state().endBlock();
    return RespReply.OK;
  }

  private static RespReply watch(Session session, Args args) {
    if (session.state().block() != null) throw WATCH_INSIDE;
    if (session.state().transaction() != null) throw OPEN;
    List<Key> added = new ArrayList<>();
    long before = session.state().watches().bytes();
    long bytes = before;
    for (int i = 1; i < args.count(); i++) {
      Key key = new Key(session.db(), args.bytes(i));
      if (session.state().watches().has(key)) continue;
      added.add(key);
      bytes += Watches.bytesOf(key);
      if (bytes > session.frontEnd().config().limits().blockBytesMax()) throw Errors.TOO_MUCH_WATCHED;
      if (!session.intake().mayKeep(bytes - before)) throw Errors.OVERLOADED;
    }
    ReplyPromise answer = session.later();
    // Counted from here on: many clients may ask before the first has its answer.
    session.intake().waits(bytes - before);
    session.frontLoop().submit(new WatchOperation(session, added, reply -> {
      session.intake().waits(0);
      answer.reply(reply);
    }));
    return SessionCommand.LATER;
  }

  /** Inside MULTI it is queued like any other, and then too late to matter. */
  private static RespReply unwatch(Session session, Args args) {
    session.state().watches().clear();
    return RespReply.OK;
  }
}
