package io.vertikv.resp.session.handler;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.client.Savepoints;
import io.vertikv.resp.session.client.WatchedKey;
import io.vertikv.resp.session.client.Watches;
import io.vertikv.resp.session.operation.ExecOperation;
import io.vertikv.resp.session.operation.LockOperation;
import io.vertikv.resp.session.operation.WatchOperation;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.MultiBlock;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** MULTI, EXEC, DISCARD, WATCH, UNWATCH; BEGIN, LOCK, SAVEPOINT, RELEASE, COMMIT, ROLLBACK. */
public final class TransactionHandlers {
  private static final CommandError NESTED = new CommandError("ERR MULTI calls can not be nested");
  private static final CommandError EXEC_ALONE = new CommandError("ERR EXEC without MULTI");
  private static final CommandError DISCARD_ALONE = new CommandError("ERR DISCARD without MULTI");
  private static final CommandError WATCH_INSIDE = new CommandError("ERR WATCH inside MULTI is not allowed");

  private static final CommandError OPEN = new CommandError("ERR a transaction is open: COMMIT or ROLLBACK it first");

  private static final CommandError TOO_LONG_AGO = new CommandError("ERR that time is more than a year ago");
  private static final CommandError NO_SAVEPOINT = new CommandError("ERR no such savepoint");
  private static final CommandError SAVEPOINT_LIMIT = new CommandError("ERR a transaction may have "
      + Savepoints.COUNT_MAX + " savepoints, with names of up to " + Savepoints.NAME_BYTES_MAX + " bytes");
  private static final String NOT_YET = ErrorKind.FUTURE_TIMESTAMP.text();
  private static final long AGO_MILLIS_MAX = Duration.ofDays(365).toMillis();

  private TransactionHandlers() {}

  public static Map<String, SessionCommand> all() {
    return Map.ofEntries(
        Map.entry("MULTI", TransactionHandlers::multi),
        Map.entry("EXEC", TransactionHandlers::exec),
        Map.entry("DISCARD", TransactionHandlers::discard),
        Map.entry("WATCH", TransactionHandlers::watch),
        Map.entry("UNWATCH", TransactionHandlers::unwatch),
        Map.entry("BEGIN", TransactionHandlers::begin),
        Map.entry("LOCK", TransactionHandlers::lock),
        Map.entry("SAVEPOINT", TransactionHandlers::savepoint),
        Map.entry("RELEASE", TransactionHandlers::release),
        Map.entry("COMMIT", TransactionHandlers::commit),
        Map.entry("ROLLBACK", TransactionHandlers::rollBack));
  }

  private static RespReply begin(Session session, Args args) {
    if (session.state().transaction() != null) throw OPEN;
    if (args.count() > 1 && args.is(1, "READONLY")) return beginReading(session, args);
    if (args.count() > 1 && args.is(1, "SNAPSHOT")) return beginIsolated(session, scope(args));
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
    session.open(begun);
    if (locksFirst) session.state().lockFirst();
    return RespReply.OK;
  }

  private static RespReply beginReading(Session session, Args args) {
    boolean at = args.count() == 4 && args.is(2, "AT");
    long moment = at ? args.integer(3) : 0;
    if (moment < -AGO_MILLIS_MAX) throw TOO_LONG_AGO;
    // AT 0 is how tools read the cluster's clock, which must not make writes slower.
    HistoryScope scope = !at ? scope(args) : moment == 0 ? HistoryScope.NONE : HistoryScope.ALL;
    return beginAtSnapshot(session, (begun, told, failed) -> begun.readAsOf(scope, moment, told, failed));
  }

  private static RespReply beginIsolated(Session session, HistoryScope scope) {
    return beginAtSnapshot(session, (begun, told, failed) -> {
      begun.lockOnly(session.login()::mayLock);
      begun.isolateOnSnapshot(scope, told, failure -> {
        // Writes that were pipelined behind it would run one by one, outside of a transaction.
        session.closeAfterReplies(CloseReason.REFUSED_BEGIN);
        failed.accept(failure);
      });
    });
  }

  /** Parses the optional RAW after the kind of transaction. */
  private static HistoryScope scope(Args args) {
    if (args.count() == 2) return HistoryScope.ALL;
    if (args.count() == 3 && args.is(2, "RAW")) return HistoryScope.RAW;
    throw CommandError.SYNTAX;
  }

  /** Takes a transaction's snapshot; see {@link OpenTransaction#readAsOf}. */
  private interface SnapshotStart {

    void take(OpenTransaction begun, LongConsumer told, Consumer<RegionFailure> failed);
  }

  /** Answers the snapshot's timestamp, by which other clients may read the same state. */
  private static RespReply beginAtSnapshot(Session session, SnapshotStart start) {
    ReplyPromise answer = session.later();
    session.whenAnswered(() -> {
      OpenTransaction begun = session.frontLoop().begin();
      start.take(begun, ts -> {
        if (ts != 0) session.open(begun);
        answer.reply(ts != 0 ? RespReply.integer(ts) : RespReply.error(NOT_YET));
      }, failure -> answer.reply(RespReply.error(Errors.text(failure))));
    });
    return SessionCommand.LATER;
  }

  private static RespReply lock(Session session, Args args) {
    OpenTransaction open = session.state().transaction();
    if (open == null) throw Errors.NOT_OPEN;
    if (open.bytes() > session.frontEnd().config().limits().blockBytesMax()) throw Errors.TRANSACTION_TOO_LARGE;
    if (open.onlyReads()) throw Errors.ONLY_READS;
    if (open.onlyRawKeys()) throw spoiling(session, Errors.ONLY_RAW_KEYS);
    session.state().lockFirst();
    session.submit(new LockOperation(session, args, session.later()));
    return SessionCommand.LATER;
  }

  private static RespReply commit(Session session, Args args) {
    OpenTransaction open = session.state().transaction();
    if (open == null) throw Errors.NOT_OPEN;
    if (session.state().isSpoiled()) return session.dropTransaction(RespReply.error(Errors.EXEC_ABORTED.text()));
    session.open(null);
    ReplyPromise answer = session.later();
    if (session.state().tracking() != null) open.attributeTo(new Origin(0, session.id(), null));
    open.commit(failure -> answer.reply(failure == null ? RespReply.OK : RespReply.error(Errors.text(failure))));
    return SessionCommand.LATER;
  }

  private static RespReply rollBack(Session session, Args args) {
    if (args.count() != 1 && args.count() != 3) throw spoiling(session, Errors.arity("rollback"));
    if (session.state().transaction() == null) throw Errors.NOT_OPEN;
    if (args.count() == 1) return session.dropTransaction(RespReply.OK);
    if (!args.is(1, "TO")) throw spoiling(session, CommandError.SYNTAX);
    session.state().rollBackTo(unwindTo(session, args.bytes(2)));
    return RespReply.OK;
  }

  private static RespReply savepoint(Session session, Args args) {
    OpenTransaction open = session.state().transaction();
    if (open == null) throw Errors.NOT_OPEN;
    if (args.length(1) > Savepoints.NAME_BYTES_MAX || session.state().savepoints().isFull())
      throw spoiling(session, SAVEPOINT_LIMIT);
    session.state().savepoints()
        .add(new Savepoints.Named(Bytes.of(args.bytes(1)), open.savepoint(), session.state().isSpoiled()));
    return RespReply.OK;
  }

  private static RespReply release(Session session, Args args) {
    if (session.state().transaction() == null) throw Errors.NOT_OPEN;
    unwindTo(session, args.bytes(1));
    session.state().savepoints().removeLast();
    return RespReply.OK;
  }

  private static Savepoints.Named unwindTo(Session session, byte[] name) {
    Savepoints.Named savepoint = session.state().savepoints().unwindTo(Bytes.of(name));
    if (savepoint == null) throw spoiling(session, NO_SAVEPOINT);
    return savepoint;
  }

  /** A COMMIT that was sent behind the refused command must not take effect. */
  private static CommandError spoiling(Session session, CommandError error) {
    session.state().spoil();
    return error;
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
