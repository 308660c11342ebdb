package io.vertikv.resp.admin;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.generic.MemoryUsage;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Numbers;
import io.vertikv.resp.admin.copy.Recount;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.List;

/** DEBUG, as far as clients' tests need it, and a repair. It never stops the server, as Redis' does: SLEEP makes only its caller wait. */
final class DebugCommand {
  private static final double SLEEP_SECONDS_MAX = 3600;
  private static final long SAMPLES = 5;
  private static final List<String> HELP = List.of(
      "DEBUG <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
      "JMAP",
      "    Do nothing: kept for test suites that ask for it.",
      "OBJECT <key>",
      "    Show low level info about `key` and associated value.",
      "PROTOCOL <type>",
      "    Reply with a test value of the specified type. <type> can be: string,",
      "    integer, double, bignum, null, array, set, map, attrib, push, verbatim,",
      "    true, false.",
      "RECOUNT",
      "    Read all keys, and correct the counts on which DBSIZE and INFO rest.",
      "SET-ACTIVE-EXPIRE <0|1>",
      "    Accepted; expired keys are invisible in either case.",
      "SLEEP <seconds>",
      "    Reply after the given number of seconds. Other clients are served meanwhile.",
      "HELP",
      "    Print this help.");

  private DebugCommand() {}

  static RespReply run(Session session, Args args) {
    if (args.is(1, "SLEEP") && args.count() == 3) return sleep(session, args);
    if (args.is(1, "PROTOCOL") && args.count() == 3) return ProtocolSamples.of(args.text(2), session.protocol());
    if (args.is(1, "OBJECT") && args.count() == 3) return object(session, args);
    if (args.is(1, "RECOUNT") && args.count() == 2) return Recount.run(session);
    if (args.is(1, "JMAP") || args.is(1, "SET-ACTIVE-EXPIRE") && args.count() == 3) return RespReply.OK;
    if (args.is(1, "HELP")) return RespReply.array(HELP.stream().map(RespReply::simple).toList());
    throw new CommandError("ERR unknown subcommand or wrong number of arguments for '" + args.text(1)
        + "'. Try DEBUG HELP.");
  }

  private static RespReply sleep(Session session, Args args) {
    double seconds = Numbers.toDouble(args.buffer(), args.offset(2), args.length(2));
    // As in Redis, what is no number is no time.
    if (!(seconds > 0)) return RespReply.OK;
    if (seconds > SLEEP_SECONDS_MAX) throw CommandError.OUT_OF_RANGE;
    ReplyPromise answer = session.later();
    session.loop().schedule((long) Math.ceil(seconds * 1000), () -> answer.reply(RespReply.OK));
    return SessionCommand.LATER;
  }

  private static RespReply object(Session session, Args args) {
    int db = session.db();
    byte[] name = args.bytes(2);
    byte[] header = new Key(session.frontEnd().databases().latest().stored(db), name).header();
    return session.transact(Mode.READ, header,
        tx -> describe(tx, session.frontEnd().databases().at(tx).stored(db), name));
  }

  /** Redis' fields; what has no meaning here says 0. */
  private static RespReply describe(Tx tx, int db, byte[] name) {
    KeyEntry entry = KeyEntry.inspect(tx, new Key(db, name));
    if (!entry.exists()) throw CommandError.NO_SUCH_KEY;
    long bytes = MemoryUsage.bytes(tx, entry, SAMPLES);
    return RespReply
        .simple("Value at:0x0 refcount:1 encoding:" + DataTypes.of(entry.header()).encodingName(entry.header())
            + " serializedlength:" + bytes + " lru:0 lru_seconds_idle:0");
  }
}
