package io.vertikv.resp.admin;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.RuleText;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.SqlClient;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.resp.signal.CancelKey;
import io.vertikv.resp.signal.SqlProcesses;
import io.vertikv.resp.signal.UserSignal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntConsumer;

/** The steps of SQL.SESSION that give a session its process id, and that cancel or end sessions. Each replies later. */
final class SqlSignalSteps {
  private static final int NUMBER_DIGITS = 8;
  private static final int KEY_DIGITS = 2 * NUMBER_DIGITS;
  private static final RespReply NO_ID = RespReply.error("TRYAGAIN the placement group has given no process id");

  private SqlSignalSteps() {}

  /** {@code PROCESS id secret}, where the id 0 asks for a new one. */
  static RespReply process(Session session, Args args) {
    SqlProcesses processes = processes(session);
    SqlClient client = openClient(session);
    int given = integer(args, 2);
    int secret = integer(args, 3);
    if (!client.asksForFirstId()) throw SqlSessionCommand.OUT_OF_ORDER;
    ReplyPromise answer = session.later();
    IntConsumer list = id -> {
      if (id == 0) answer.reply(NO_ID);
      else
        client.listIn(processes, new CancelKey(id, secret),
            () -> answer.reply(RespReply.simple(Integer.toString(id))));
    };
    if (given != 0) list.accept(given);
    else processes.newId(id -> session.loop().execute(() -> list.accept(id)));
    return SessionCommand.LATER;
  }

  /** {@code SIGNAL verb id}. */
  static RespReply signal(Session session, Args args) {
    SqlProcesses processes = processes(session);
    SqlClient client = openClient(session);
    UserSignal signal = new UserSignal(args.option(2, UserSignal.Verb.values(), CommandError.SYNTAX), integer(args, 3),
        client.user(), client.isAdministrator());
    requireAlone(session);
    ReplyPromise answer = session.later();
    processes.signal(signal, outcome -> session.loop().execute(() -> answer.reply(RespReply.simple(outcome.name()))));
    return SessionCommand.LATER;
  }

  /** {@code CANCEL keys}, which needs no login. */
  static RespReply cancel(Session session, Args args) {
    SqlProcesses processes = processes(session);
    String digits = RuleText.of(args, 2);
    if (digits.isEmpty() || digits.length() % KEY_DIGITS != 0 || digits.length() > SqlProcesses.KEYS_MAX * KEY_DIGITS
        || !digits.chars().allMatch(HexFormat::isHexDigit))
      throw CommandError.SYNTAX;
    requireAlone(session);
    List<CancelKey> keys = new ArrayList<>();
    for (int at = 0; at < digits.length(); at += KEY_DIGITS)
      keys.add(new CancelKey(HexFormat.fromHexDigits(digits, at, at + NUMBER_DIGITS),
          HexFormat.fromHexDigits(digits, at + NUMBER_DIGITS, at + KEY_DIGITS)));
    ReplyPromise answer = session.later();
    processes.cancel(keys, () -> session.loop().execute(() -> answer.reply(RespReply.OK)));
    return SessionCommand.LATER;
  }

  /** A pipeline would let one connection send any number of requests to all stores. */
  private static void requireAlone(Session session) {
    if (session.hasUnanswered()) throw SqlSessionCommand.OUT_OF_ORDER;
  }

  private static SqlProcesses processes(Session session) {
    return session.frontEnd().sqlProcesses().orElseThrow(() -> CommandError.SYNTAX);
  }

  private static SqlClient openClient(Session session) {
    SqlClient client = session.login().sql();
    if (client == null || !client.isOpen()) throw SqlSessionCommand.OUT_OF_ORDER;
    return client;
  }

  private static int integer(Args args, int at) {
    long number = args.integer(at);
    if (number != (int) number) throw CommandError.SYNTAX;
    return (int) number;
  }
}
