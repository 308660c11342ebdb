package io.vertikv.resp.session.handler;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.RedisVersion;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ReplyFields;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Login;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.ordered.SqlRange;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** PING, ECHO, HELLO, AUTH, SELECT, READONLY, READWRITE, MONITOR, QUIT, RESET, RAW.LEADS, SQL.LOGIN. */
public final class ConnectionHandlers {

  private static final RespReply PONG = RespReply.simple("PONG");
  private static final RespReply WAS_RESET = RespReply.simple("RESET");
  private static final CommandError NO_PASSWORD_SET = new CommandError(
      "ERR AUTH <password> called without any password configured for the default user. "
          + "Are you sure your configuration is correct?");
  private static final CommandError BAD_VERSION = new CommandError(
      "ERR Protocol version is not an integer or out of range");
  private static final CommandError NO_PROTOCOL = new CommandError("NOPROTO unsupported protocol version");
  private static final CommandError HELLO_NEEDS_AUTH = new CommandError(
      "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> "
          + "option can be used to authenticate the client and select the RESP protocol version at the same time");
  private static final CommandError NO_MONITOR = new CommandError(
      "ERR MONITOR isn't allowed for DENY BLOCKING client");

  private ConnectionHandlers() {}

  public static Map<String, SessionCommand> all() {
    return Map.ofEntries(
        Map.entry("READONLY", readReplicas(true)),
        Map.entry("READWRITE", readReplicas(false)),
        Map.entry("PING", SessionCommand.of(ConnectionHandlers::ping, (frontEnd, tx, args) -> pong(args))),
        Map.entry("ECHO", SessionCommand.ofNode((frontEnd, args) -> RespReply.bulk(args.bytes(1)))),
        Map.entry("HELLO", ConnectionHandlers::hello),
        Map.entry("AUTH", ConnectionHandlers::auth),
        Map.entry("SELECT", ConnectionHandlers::select),
        Map.entry("QUIT", ConnectionHandlers::quit),
        Map.entry("MONITOR", ConnectionHandlers::monitor),
        Map.entry("RESET", ConnectionHandlers::reset),
        Map.entry("RAW.LEADS", ConnectionHandlers::leads),
        Map.entry("SQL.LOGIN", ConnectionHandlers::sqlLogin));
  }

  /** A bound among SQL's keys is a key that the user may not see. */
  private static RespReply leads(Session session, Args args) {
    KeyRange range = session.frontLoop().ledHere(OrderedKeys.RAW.place(args.bytes(1)));
    if (range == null || SqlRange.STORED.contains(range.start()) || SqlRange.STORED.contains(range.end()))
      return RespReply.NIL_ARRAY;
    return RespReply.array(Stream.of(range.start(), range.end())
        .map(bound -> RespReply.bulk(OrderedKeys.RAW.keyAt(bound))).toList());
  }

  /** The user's rules have allowed the command by now, which is all that a SQL server asks. */
  private static RespReply sqlLogin(Session session, Args args) {
    if (args.count() > 2 && args.is(1, "LOCKS")) return SqlLockRequests.ask(session, args);
    if (args.count() == 3 && args.is(1, "DEADLINE")) return SqlLockRequests.setDeadline(session, args);
    if (args.count() > 2 && args.is(1, "EXPECT")) return SqlExpectations.expect(session, args);
    if (args.count() == 2 && args.is(1, "VERSION")) {
      return RespReply.integer(Arrays.stream(Feature.values()).filter(session.frontEnd()::supports)
          .mapToInt(Feature::since).max().orElse(Feature.FLOOR));
    }
    if (args.count() > 2 || args.count() == 2 && !args.is(1, "REMOTE")) throw CommandError.SYNTAX;
    if (args.count() == 2 && session.frontEnd().access().turnsStrangersAway()) throw new CommandError(Login.PROTECTED);
    return RespReply.OK;
  }

  private static RespReply monitor(Session session, Args args) {
    if (!session.hearsMessages()) throw Errors.noMessages(args);
    if (session.isInExec()) throw NO_MONITOR;
    // Who watches already is not answered: the next line could not be told from that.
    if (session.state().monitors()) return new RespReply.Several(List.of());
    session.frontLoop().monitors().add(session);
    return RespReply.OK;
  }

  private static RespReply ping(Session session, Args args) {
    RespReply pong = pong(args);
    if (!session.state().onlyListens()) return pong;
    return RespReply.array(RespReply.bulk("pong"), args.count() == 1 ? RespReply.bulk("") : pong);
  }

  private static RespReply pong(Args args) {
    if (args.count() > 2) throw Errors.arity("ping");
    return args.count() == 1 ? PONG : RespReply.bulk(args.bytes(1));
  }

  private static RespReply select(Session session, Args args) {
    session.state().select(session.frontEnd().databases().numberIn(args));
    return RespReply.OK;
  }

  /** In a script it has no effect: the place where the script runs is already chosen. */
  private static SessionCommand readReplicas(boolean wanted) {
    return SessionCommand.of((session, args) -> {
      session.state().readsReplicas(wanted);
      return RespReply.OK;
    }, (frontEnd, tx, args) -> RespReply.OK);
  }

  private static RespReply quit(Session session, Args args) {
    session.closeAfterReplies();
    return RespReply.OK;
  }

  private static RespReply reset(Session session, Args args) {
    session.state().endBlock();
    session.stopListening();
    session.state().select(0);
    session.state().readsReplicas(false);
    session.state().readsStale(0);
    session.state().allowsOom(false);
    session.login().restores(false);
    session.login().writeBefore(0);
    session.intake().decoder().allowLongArguments(false);
    session.speak(2);
    session.delivery().wish().turnOn();
    session.client().reset();
    session.login().reset();
    return session.dropTransaction(WAS_RESET);
  }

  private static RespReply auth(Session session, Args args) {
    if (args.count() > 3) throw CommandError.SYNTAX;
    if (args.count() == 2 && !session.login().defaultHasPassword()) throw NO_PASSWORD_SET;
    session.login().authenticate(args.count() == 2 ? null : args.bytes(1), args.bytes(args.count() - 1));
    return RespReply.OK;
  }

  private static RespReply hello(Session session, Args args) {
    long version = args.count() < 2 ? session.protocol() : args.integer(1, BAD_VERSION);
    if (version < 2 || version > 3) throw NO_PROTOCOL;
    int credentialsAt = 0;
    int nameAt = 0;
    for (int i = 2; i < args.count(); i++) {
      int more = args.count() - 1 - i;
      if (args.is(i, "AUTH") && more >= 2) {
        credentialsAt = i + 1;
        i += 2;
      } else if (args.is(i, "SETNAME") && more >= 1) {
        nameAt = ++i;
        ClientHandlers.validName(args, nameAt);
      } else {
        throw new CommandError("ERR Syntax error in HELLO option '" + Errors.shown(args, i, 128) + "'");
      }
    }
    if (credentialsAt > 0) session.login().authenticate(args.bytes(credentialsAt), args.bytes(credentialsAt + 1));
    if (!session.login().isAuthenticated()) throw HELLO_NEEDS_AUTH;
    if (nameAt > 0) session.client().name(args.text(nameAt));
    session.speak((int) version);
    return greeting(session);
  }

  private static RespReply greeting(Session session) {
    boolean isReplica = session.isReplicaClient() || !session.frontEnd().replication().sources().isEmpty();
    return new ReplyFields().put("server", "redis").put("version", RedisVersion.TEXT).put("proto", session.protocol())
        .put("id", session.id()).put("mode", session.frontEnd().config().mode())
        .put("role", isReplica ? "replica" : "master").put("modules", RespReply.EMPTY_ARRAY).map();
  }
}
