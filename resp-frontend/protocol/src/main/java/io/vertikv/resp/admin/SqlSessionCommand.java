package io.vertikv.resp.admin;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.RuleText;
import io.vertikv.resp.acl.ScramKeys;
import io.vertikv.resp.acl.SqlLoginMethod;
import io.vertikv.resp.acl.SqlTickets;
import io.vertikv.resp.acl.User;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.SqlClient;
import io.vertikv.resp.session.Throttle;
import io.vertikv.resp.session.output.ReplyPromise;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** SQL.SESSION, by which a SQL server lets one connection stand for one of its clients. docs/internals/formats.md has the exchange. */
final class SqlSessionCommand implements SessionCommand {
  private static final Logger LOG = LoggerFactory.getLogger(SqlSessionCommand.class);
  private static final int RANDOM_BYTES = 18;
  private static final int ARGUMENT_BYTES_MAX = 16 << 10;
  private static final Pattern WORD = Pattern.compile("[!-~]{0,128}");
  private static final RespReply LIMITED = RespReply.simple("LIMITED");
  static final CommandError OUT_OF_ORDER = new CommandError("ERR this step of SQL.SESSION is not due");

  private final RandomGenerator random;
  /** Null until it is needed. */
  private byte[] secret;

  SqlSessionCommand(RandomGenerator random) { this.random = random; }

  @Override
  public RespReply run(Session session, Args args) {
    if (args.totalBytes() > ARGUMENT_BYTES_MAX) throw CommandError.SYNTAX;
    if (args.is(1, "START") && args.count() == 6) return start(session, args);
    if (args.is(1, "ROLES") && args.count() == 2) return roles(session);
    if (args.is(1, "TURN") && args.count() == 5) return turn(session, args);
    if (args.is(1, "PROCESS") && args.count() == 4) return SqlSignalSteps.process(session, args);
    if (args.is(1, "SIGNAL") && args.count() == 4) return SqlSignalSteps.signal(session, args);
    if (args.is(1, "CANCEL") && args.count() == 3) return SqlSignalSteps.cancel(session, args);
    if (args.count() != 3) throw CommandError.SYNTAX;
    SqlClient client = session.login().sql();
    if (client == null) throw OUT_OF_ORDER;
    String given = RuleText.of(args, 2);
    if (args.is(1, "ACTIVE") && client.isOpen()) {
      session.client().name(word(args, 2));
      return session.login().throttle() == null ? RespReply.OK : LIMITED;
    }
    if (args.is(1, "WATCH") && args.is(2, "ROLE") && client.isOpen()) return RespReply.simple(client.watchRole());
    if (args.is(1, "OPEN") && client.open(given))
      return RespReply.simple(client.rights() + (session.login().throttle() == null ? "" : " limited")
          + " tickets");
    if (args.is(1, "FIRST")) return RespReply.simple(client.challenge(given, randomBytes()));
    if (args.is(1, "FINAL")) {
      ScramKeys.Proven proven = client.answer(given);
      return RespReply.simple(proven.serverSignature() + " " + proven.clientKey());
    }
    if (!args.is(1, "PROVE")) throw OUT_OF_ORDER;
    client.authenticate(user -> SqlTickets.proves(user, given));
    if (given.startsWith("p")) learn(session, given.substring(1));
    return RespReply.OK;
  }

  private RespReply start(Session session, Args args) {
    String name = RuleText.of(args, 2);
    session.login().standFor(new SqlClient(session, name, word(args, 3), word(args, 4)));
    SqlLoginMethod method = SqlLoginMethod.of(session.frontEnd().access().state(), name, secret());
    if (method != SqlLoginMethod.NONE && args.is(5, "SCRAM")) method = SqlLoginMethod.SCRAM;
    return RespReply.simple(method.name());
  }

  private static RespReply turn(Session session, Args args) {
    if (session.login().sql() == null || !session.login().sql().isOpen()) throw OUT_OF_ORDER;
    long bytesIn = bytes(args, 2);
    long bytesOut = bytes(args, 3);
    Throttle throttle = session.login().throttle();
    if (throttle == null) return RespReply.OK;
    ReplyPromise answer = session.later();
    throttle.awaitSqlTurn(bytesIn, bytesOut, args.is(4, "LOCKING"), () -> answer.reply(LIMITED));
    return SessionCommand.LATER;
  }

  private static long bytes(Args args, int at) {
    long bytes = args.integer(at);
    if (bytes < 0 || bytes > Integer.MAX_VALUE) throw CommandError.SYNTAX;
    return bytes;
  }

  private static String word(Args args, int at) {
    if (!WORD.matcher(RuleText.of(args, at)).matches()) throw CommandError.SYNTAX;
    return RuleText.of(args, at);
  }

  private byte[] randomBytes() {
    byte[] bytes = new byte[RANDOM_BYTES];
    random.nextBytes(bytes);
    return bytes;
  }

  private synchronized byte[] secret() {
    if (secret == null) secret = randomBytes();
    return secret;
  }

  /** Stores the keys of a password that has come as clear text. Users of the node's file stay as they are, or the file would count no more. */
  private static void learn(Session session, String password) {
    Access access = session.frontEnd().access();
    User user = session.login().user();
    if (!user.usesSql() || !user.lacksScramKeys(password) || access.state().table().number() == 0) return;
    ScramDerivation keys = new ScramDerivation(session, Map.of(user.name(), List.of(password)));
    keys.run(() -> access.shared().change(table -> table.next(keys::addTo), session.loop(), failure -> {
      if (failure != null)
        LOG.info("the user {} will be asked for clear text again: {}", user.shownName(), failure.text());
    }));
  }

  private static RespReply roles(Session session) {
    if (!session.login().isAuthenticated()) throw Errors.NO_AUTH;
    if (!session.login().user().usesSql())
      throw new CommandError(ErrorKind.NO_PERMISSION, "The roles of SQL need +sql.login");
    Access access = session.frontEnd().access();
    return RespReply.array(access.state().all().stream().filter(User::usesSql)
        .map(user -> RuleText.bulk(SqlClient.rights(access, user) + " " + user.name())).toList());
  }
}
