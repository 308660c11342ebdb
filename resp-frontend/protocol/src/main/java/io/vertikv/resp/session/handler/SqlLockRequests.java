package io.vertikv.resp.session.handler;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.txn.action.NamedLockStep;
import io.vertikv.txn.named.NamedLock;
import io.vertikv.txn.named.NamedLockRequest;
import io.vertikv.txn.ordered.SqlRange;
import io.vertikv.txn.route.ActionOperation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * {@code SQL.LOGIN LOCKS owner sequence lease verb locks}, which is answered with status, lease and term. It is a form of SQL.LOGIN so that
 * every user of SQL has it. Each lock is 16 hexadecimal digits of its name and one of its mode.
 */
final class SqlLockRequests {
  static final int WORDS = 7;
  private static final int NAME_DIGITS = 16;
  private static final int LOCK_DIGITS = NAME_DIGITS + 1;

  private SqlLockRequests() {}

  static RespReply ask(Session session, Args args) {
    NamedLockRequest request = new NamedLockRequest(args.integer(2), args.integer(3), args.integer(4),
        args.option(5, NamedLockRequest.Verb.values(), CommandError.SYNTAX), locks(args, 6));
    if (request.verb() != NamedLockRequest.Verb.KEEP)
      require(session, request.locks().stream().allMatch(NamedLock::isForReaders) ? "RAW.MGET" : "RAW.LOCK");
    NamedLockStep step = new NamedLockStep(request);
    ReplyPromise answer = session.later();
    session.frontLoop().submitStep(new ActionOperation(step,
        failure -> answer.reply(failure == null ? reply(step.response()) : RespReply.error(Errors.text(failure)))));
    return SessionCommand.LATER;
  }

  private static RespReply reply(NamedLockRequest.Response response) {
    return RespReply.array(RespReply.bulk(response.status().name()), RespReply.integer(response.lease()),
        RespReply.integer(response.term()));
  }

  private static void require(Session session, String command) {
    Args lock = Args.of(0, command.getBytes(StandardCharsets.US_ASCII), SqlRange.KEYS.start());
    CommandError refusal = session.login().refusal(session.frontEnd().routes().find(lock), lock, false);
    if (refusal != null) throw refusal;
  }

  private static List<NamedLock> locks(Args args, int at) {
    if (args.length(at) % LOCK_DIGITS != 0 || args.length(at) / LOCK_DIGITS > NamedLockRequest.LOCKS_MAX)
      throw CommandError.SYNTAX;
    String text = new String(args.bytes(at), StandardCharsets.US_ASCII);
    if (!text.chars().allMatch(HexFormat::isHexDigit)) throw CommandError.SYNTAX;
    List<NamedLock> locks = new ArrayList<>();
    for (int i = 0; i < text.length(); i += LOCK_DIGITS) {
      int mode = HexFormat.fromHexDigit(text.charAt(i + NAME_DIGITS));
      if (mode >= NamedLock.MODES) throw CommandError.SYNTAX;
      locks.add(new NamedLock(HexFormat.fromHexDigitsToLong(text, i, i + NAME_DIGITS), mode));
    }
    return locks;
  }
}
