package io.vertikv.search.command;

import io.vertikv.redis.command.Errors;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.shared.RecordAccess;
import io.vertikv.resp.table.WriteDeadlines;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.WriteFence;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Runs a session command's write as a transaction, with the checks that the dispatcher and the regions make of commands on data. */
final class CatalogTransaction {
  private static final CommandError SWAPPED = new CommandError(ErrorKind.TRY_AGAIN, "databases were swapped meanwhile");

  private CatalogTransaction() {}

  static int database(Session session) { return session.frontEnd().databases().latest().stored(session.db()); }

  /** @param change may run more than once. @param then gets OK or an error */
  static void change(Session session, BiFunction<Tx, IndexCatalog, IndexCatalog> change, Consumer<RespReply> then) {
    int db = database(session);
    run(session, db, List.of(RedisKeys.catalog(db)), tx -> change.apply(tx, IndexCatalog.read(tx, db)).store(tx, db),
        failure -> {
          if (database(session) != db && failure == SWAPPED) change(session, change, then);
          else then.accept(failure == null ? RespReply.OK : RespReply.error(failure.text()));
        });
  }

  /** @param db as stored. @param then null: the writes are committed */
  static void run(Session session, int db, List<byte[]> headers, Consumer<Tx> body, Consumer<CommandError> then) {
    NodeDatabases databases = session.frontEnd().databases();
    boolean follows = session.frontEnd().replication().isFollowing() && !session.isInternal();
    long writer = session.login().writer();
    boolean restores = session.login().restores();
    long deadline = session.login().writeDeadline();
    int number = session.db();
    new RecordAccess(session.loop(), session.frontLoop()::begin).run(headers, true, tx -> {
      // The transaction's settings are those of the regions that it has read.
      headers.forEach(tx::get);
      SharedSettings settings = tx.region().settings();
      if (follows || !WriteFence.admits(tx, writer)) throw Errors.fencedOff(tx);
      if (!restores && IncompleteCopy.isRestoring(settings)) throw Errors.loading(IncompleteCopy.OF_BACKUP);
      if (deadline != 0) WriteDeadlines.require(session.frontEnd().clocks(), deadline, tx);
      if (settings.number() > databases.settings().number()) databases.learn(settings);
      if (databases.of(settings).stored(number) != db) throw SWAPPED;
      KeyspaceEvents events = session.frontEnd().events();
      events.listen(tx.execution().tally(), false);
      body.accept(tx);
      events.leave(tx, databases.of(settings));
      return true;
    }, outcome -> then.accept(outcome.failure()));
  }
}
