package io.vertikv.resp.session.handler;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.action.NamedLockStep;
import io.vertikv.txn.named.NamedLock;
import io.vertikv.txn.named.NamedLockRequest;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.ordered.SqlRange;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.route.ActionOperation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The requests for SQL's locks and leases. They are forms of SQL.LOGIN so that every user of SQL has them.
 *
 * <pre>
 * SQL.LOGIN LOCKS owner sequence lease verb locks [version key]    status, lease, term, details
 * SQL.LOGIN DEADLINE millis                                        for the commit of the open transaction
 *
 * locks:   for each, 16 hexadecimal digits of its name and one of its mode
 * key:     for rows, a raw key of their region in hexadecimal digits, with the version of that region's range
 * details: of a LEASE, the leader's time (see {@link NamedLockStep#millis}) and the number of the settings; with MOVED, the version, start and end of the range; else the blockers
 * </pre>
 */
final class SqlLockRequests {
  private static final int WORDS = 7;
  private static final int WORDS_FOR_ROWS = 9;
  /** Above the longest key of a row or an index entry. */
  private static final int KEY_DIGITS_MAX = 2 * (16 << 10);
  private static final CommandError TOO_EARLY = new CommandError(
      "TRYAGAIN This request needs cluster version " + Feature.SQL_LEASES.since() + ". Nothing was done.");
  private static final int NAME_DIGITS = 16;
  private static final int LOCK_DIGITS = NAME_DIGITS + 1;

  private SqlLockRequests() {}

  static RespReply ask(Session session, Args args) {
    boolean ofRows = args.count() == WORDS_FOR_ROWS;
    if (!ofRows && args.count() != WORDS) throw CommandError.SYNTAX;
    NamedLockRequest request = new NamedLockRequest(args.integer(2), args.integer(3), args.integer(4),
        args.option(5, NamedLockRequest.Verb.values(), CommandError.SYNTAX), locks(args, 6));
    // The answer about rows may show keys, so even a release needs a right.
    if (ofRows) require(session, request.verb() == NamedLockRequest.Verb.KEEP ? "RAW.MGET" : "RAW.LOCK");
    else if (request.verb() != NamedLockRequest.Verb.KEEP)
      require(session, request.locks().stream().allMatch(NamedLock::isForReaders) ? "RAW.MGET" : "RAW.LOCK");
    NamedLockStep step = ofRows
        ? new NamedLockStep(request, place(args, 8), args.integer(7))
        : new NamedLockStep(request);
    if (step.isExtended() && !session.frontEnd().supports(Feature.SQL_LEASES)) throw TOO_EARLY;
    ReplyPromise answer = session.later();
    session.frontLoop().submitStep(new ActionOperation(step,
        failure -> answer.reply(failure == null ? reply(step, request) : RespReply.error(Errors.text(failure)))));
    return SessionCommand.LATER;
  }

  private static RespReply reply(NamedLockStep step, NamedLockRequest request) {
    NamedLockRequest.Response response = step.response();
    List<RespReply> items = new ArrayList<>(List.of(RespReply.bulk(response.status().name()),
        RespReply.integer(response.lease()), RespReply.integer(response.term())));
    if (step.bounds() != null) {
      KeyRange range = SqlRange.keysOf(step.bounds().range());
      items.addAll(List.of(RespReply.integer(step.bounds().version()), RespReply.bulk(range.start()),
          RespReply.bulk(range.end())));
    } else if (request.verb() == NamedLockRequest.Verb.LEASE) {
      items.addAll(List.of(RespReply.integer(step.millis()), RespReply.integer(step.settings())));
    } else for (long blocker : response.blockers()) items.add(RespReply.integer(blocker));
    return RespReply.array(items);
  }

  private static byte[] place(Args args, int at) {
    if (args.length(at) % 2 != 0 || args.length(at) > KEY_DIGITS_MAX) throw CommandError.SYNTAX;
    byte[] key = HexFormat.of().parseHex(hexDigits(args, at));
    if (!SqlRange.contains(key)) throw CommandError.SYNTAX;
    return OrderedKeys.RAW.place(key);
  }

  private static String hexDigits(Args args, int at) {
    String text = new String(args.bytes(at), StandardCharsets.US_ASCII);
    if (!text.chars().allMatch(HexFormat::isHexDigit)) throw CommandError.SYNTAX;
    return text;
  }

  /** A COMMIT that was sent behind a refused deadline must not take effect. */
  static RespReply setDeadline(Session session, Args args) {
    OpenTransaction open = session.state().transaction();
    if (open == null) throw Errors.NOT_OPEN;
    try {
      if (!session.frontEnd().supports(Feature.SQL_LEASES)) throw TOO_EARLY;
      if (args.integer(2) <= 0) throw CommandError.SYNTAX;
    } catch (CommandError refusal) {
      session.state().spoil();
      throw refusal;
    }
    open.commitBefore(args.integer(2));
    return RespReply.OK;
  }

  private static void require(Session session, String command) { require(session, command, SqlRange.KEYS.start()); }

  /** @throws CommandError unless the user may run the command on the raw key */
  static void require(Session session, String command, byte[] key) {
    Args asked = Args.of(0, command.getBytes(StandardCharsets.US_ASCII), key);
    CommandError refusal = session.login().refusal(session.frontEnd().routes().find(asked), asked, false);
    if (refusal != null) throw refusal;
  }

  private static List<NamedLock> locks(Args args, int at) {
    if (args.length(at) % LOCK_DIGITS != 0 || args.length(at) / LOCK_DIGITS > NamedLockRequest.LOCKS_MAX)
      throw CommandError.SYNTAX;
    String text = hexDigits(args, at);
    List<NamedLock> locks = new ArrayList<>();
    for (int i = 0; i < text.length(); i += LOCK_DIGITS) {
      int mode = HexFormat.fromHexDigit(text.charAt(i + NAME_DIGITS));
      if (mode >= NamedLock.MODES) throw CommandError.SYNTAX;
      locks.add(new NamedLock(HexFormat.fromHexDigitsToLong(text, i, i + NAME_DIGITS), mode));
    }
    return locks;
  }
}
