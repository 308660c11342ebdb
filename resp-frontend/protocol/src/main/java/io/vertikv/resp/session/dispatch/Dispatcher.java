package io.vertikv.resp.session.dispatch;

import static io.vertikv.resp.session.operation.DataOperation.COMMAND_BYTES;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.resp.acl.CommandAudit;
import io.vertikv.resp.cluster.ClusterClients;
import io.vertikv.resp.evict.WriteCredit;
import io.vertikv.resp.session.ClientRegistry;
import io.vertikv.resp.session.Dispatch;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Login;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.SessionReply;
import io.vertikv.resp.session.WriteDelays;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.operation.BlockingOperation;
import io.vertikv.resp.session.operation.DataOperation;
import io.vertikv.resp.session.operation.DirectReads;
import io.vertikv.resp.session.stats.LoopStatistics;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.resp.table.BoundCommands;
import io.vertikv.resp.table.MultiBlock;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.ArrayList;
import java.util.List;

/**
 * The door: every check that does not need the data happens here, once, in Redis' order (server.c, processCommand); behind
 * it a command is queued by MULTI, answered by the session, or submitted.
 */
final class Dispatcher implements Dispatch {
  /** About what the store adds to an argument. */
  private static final int STORED_BYTES_PER_ARGUMENT = 16;
  private static final CommandError WRITE_AFTER_SEARCH = new CommandError(
      "ERR a write must not follow a query of an index or FT.DROPINDEX DD in a block, "
          + "because those run after its writes");

  private final FrontLoop frontLoop;
  private final FrontEnd frontEnd;
  private final BoundCommands routes;
  private final LoopStatistics statistics;
  private final DirectReads directReads;
  private final WriteCredit credit;
  private final WriteDelays delays;
  /** The first key of the last command that had one: the commands of a pipeline often name the same collection. */
  private Key lastKey;

  Dispatcher(FrontLoop frontLoop) {
    this.frontLoop = frontLoop;
    frontEnd = frontLoop.frontEnd();
    routes = frontEnd.routes();
    statistics = frontLoop.statistics();
    directReads = new DirectReads(frontLoop);
    credit = frontEnd.eviction().credit();
    delays = frontEnd.writeDelays();
  }

  @Override
  public void dispatch(Session session, Args args) {
    Login login = session.login();
    if (!login.follow()) return;
    BoundCommand route = routes.resolve(args);
    if (route == null) {
      refuseUnknown(session, args);
      return;
    }
    if (route.inSession != null && needsSession(route.command.sessionForm(), args)) route = route.inSession;
    if (session.defers(route, args)) return;
    session.client().lastCommand(route.name);
    CommandError refusal = route.command.accepts(args.count())
        ? refusal(session, login, route, args)
        : Errors.arity(route.name);
    if (refusal == null && (route.handler == null || session.state().block() != null))
      refusal = refusalWhileLoading(session, route);
    if (refusal != null) {
      refuse(session, route, args, refusal);
    } else if (frontEnd.replication().isFollowing() && !session.isInternal() && writes(session, route, args)) {
      refuse(session, route, args, Errors.REPLICA);
    } else if (frontEnd.roomLacking() != null && grows(session, route, args)) {
      refuse(session, route, args, Errors.noRoom(frontEnd.roomLacking()));
    } else if (session.state().onlyListens() && !route.is(Trait.WHILE_SUBSCRIBED)) {
      refuse(session, route, args, Errors.onlyListens(route.name));
    } else if (session.state().monitors() && route.handler != null) {
      refuse(session, route, args, Errors.ONLY_MONITORS);
    } else if (frontEnd.clients().pause() != null && mustWait(session, route, args)) {
      session.pause(args, route);
    } else if (!route.mayPublish || !publishesNow(session, route, args) || !session.defersPublishing(route, args)) {
      admitted(session, route, args);
    }
  }

  private boolean needsSession(CommandSpec.SessionForm form, Args args) {
    return !frontEnd.supports(form.until()) || form.when().test(args);
  }

  /** A command that MULTI queues publishes at EXEC. */
  private static boolean publishesNow(Session session, BoundCommand route, Args args) {
    MultiBlock block = session.state().block();
    return route.kind == Kind.EXEC ? block != null && block.mayPublish() : block == null && route.mayPublish(args);
  }

  /** Null: the connection's user may. */
  private static CommandError refusal(Session session, Login login, BoundCommand route, Args args) {
    if (login.isAuthenticated()) return login.refusal(route, args, session.state().block() != null);
    return !login.isKnown() ? Login.LOADING : route.is(Flag.NO_AUTH) ? null : Errors.NO_AUTH;
  }

  /** Null: there is none. A command on data is checked by its region, which learns of a copy's start and end before this node. */
  private CommandError refusalWhileLoading(Session session, BoundCommand route) {
    IncompleteCopy copy = frontEnd.replication().incompleteCopy();
    return route.isRefusedDuring(copy) && !session.login().isServedDuring(copy) ? Errors.loading(copy) : null;
  }

  @Override
  public void admitted(Session session, BoundCommand route, Args args) {
    if (delays.isActive() && isDelayed(session, route, args)) session.holdBack(args);
    else startWithCredit(session, route, args);
  }

  /** True: the command starts later. Commands of an open transaction are not delayed, because it may hold locks. */
  private boolean isDelayed(Session session, BoundCommand route, Args args) {
    MultiBlock block = session.state().block();
    if (session.isInternal() || session.state().transaction() != null || (block != null) != (route.kind == Kind.EXEC))
      return false;
    List<byte[]> headers = new ArrayList<>();
    for (MultiBlock.Queued each : block == null ? List.of(new MultiBlock.Queued(route, args)) : block.commands())
      if (each.route().growsKeys || (each.route().kind == Kind.SCRIPT && each.route().mayWrite(each.args())))
        each.route().command.keys().places(each.args().boundTo(frontEnd.databases().latest()), headers::add);
    return delays.await(headers, () -> session.loop().execute(() -> session.resume(() -> {
      if (mustWait(session, route, args)) session.pause(args, route);
      else startWithCredit(session, route, args);
    })));
  }

  private void startWithCredit(Session session, BoundCommand route, Args args) {
    if (!credit.isLimited() || session.isInternal() || session.state().allowsOom()) start(session, route, args);
    else if (takeCredit(session, route, args)) startUnlessFull(session, route, args);
    else session.holdBack(args);
  }

  /** False: the command starts later, when eviction has made room. */
  private boolean takeCredit(Session session, BoundCommand route, Args args) {
    if (!route.growsKeys && !(route.kind == Kind.SCRIPT && route.mayWrite(args))) return true;
    return credit.take(args.totalBytes() + (long) STORED_BYTES_PER_ARGUMENT * args.count(),
        () -> session.loop().execute(() -> session.resume(() -> {
          if (mustWait(session, route, args)) session.pause(args, route);
          else startUnlessFull(session, route, args);
        })));
  }

  private void startUnlessFull(Session session, BoundCommand route, Args args) {
    MultiBlock block = session.state().block();
    if (credit.isFull() && (route.kind == Kind.EXEC ? block != null && block.mayGrowKeys() : route.growsKeys))
      refuse(session, route, args, Errors.OOM);
    else start(session, route, args);
  }

  private void start(Session session, BoundCommand route, Args args) {
    MultiBlock block = session.state().block();
    boolean waits = route.kind == Kind.BLOCKING && route.command.waits().isAsked(args);
    if (!frontEnd.isUnderstood(route.command, args)) {
      refuse(session, route, args, Errors.UNKNOWN_TO_SOME);
    } else if (block != null && !route.is(Trait.NEVER_QUEUED)) {
      queue(session, block, route, args);
    } else if (route.handler == null) {
      answer(session, route, args);
    } else if (session.state().transaction() != null) {
      inTransaction(session, route, args);
    } else if (route.kind == Kind.LOCKING) {
      refuse(session, route, args, Errors.NOT_OPEN);
    } else if (waits && !session.intake().mayKeep(BlockingOperation.bytesOf(args))) {
      refuse(session, route, args, Errors.OVERLOADED);
    } else if (waits) {
      session.enqueue(new BlockingOperation(session, route, session.login().withDeadline(route, args)),
          args.totalBytes() + COMMAND_BYTES).begin();
    } else if (route.kind == Kind.AGGREGATE) {
      frontLoop.submitWalk(enqueue(session, route, args));
    } else if (route.scope == Scope.KEYSPACE
        ? !answerEmpty(session, route, args)
        : !directReads.answer(session, route, args)) {
      frontLoop.submit(enqueue(session, route, args));
    }
  }

  /** True: another node answers this cluster client for the keys, and the command has its reply. */
  private boolean answerEmpty(Session session, BoundCommand route, Args args) {
    RespReply empty = session.seesNoKeys() ? ClusterClients.emptyShare(route, args) : null;
    if (empty == null) return false;
    frontLoop.executed(session, route, args, 0, null);
    session.reply(empty);
    return true;
  }

  private void inTransaction(Session session, BoundCommand route, Args args) {
    CommandError refusal = refusalInTransaction(session, route);
    if (refusal != null) {
      refuse(session, route, args, refusal);
      return;
    }
    if (route.kind == Kind.LOCKING) session.state().lockFirst();
    session.submit(enqueue(session, route, args));
  }

  private DataOperation enqueue(Session session, BoundCommand route, Args args) {
    if (route.beginsWithKey && args.hasShortKey()) lastKey = args.shareKey(lastKey);
    DataOperation operation = new DataOperation(session, route, session.login().sign(route, args));
    return session.enqueue(operation, operation.commandBytes());
  }

  private CommandError refusalInTransaction(Session session, BoundCommand route) {
    if (route.scope == Scope.KEYSPACE || route.scope == Scope.SLOT) return Errors.IN_TRANSACTION;
    if (route.mode != Mode.READ && session.state().transaction().onlyReads()) return Errors.ONLY_READS;
    if (session.state().transaction().onlyRawKeys() && route.space != KeySpaces.RAW)
      return Errors.ONLY_RAW_KEYS;
    if (session.state().transaction().bytes() > frontEnd.config().limits().blockBytesMax())
      return Errors.TRANSACTION_TOO_LARGE;
    return !session.isInternal() && session.intake().isInputExhausted() ? Errors.OVERLOADED : null;
  }

  private void queue(Session session, MultiBlock block, BoundCommand route, Args args) {
    if (route.is(Flag.NO_MULTI)) {
      refuse(session, route, args, Errors.IN_BLOCK);
    } else if (block.hasFollower() && route.handler != null && route.inSession == null && route.mayWrite(args)) {
      refuse(session, route, args, WRITE_AFTER_SEARCH);
    } else if (session.intake().isInputExhausted()) {
      refuse(session, route, args, Errors.OVERLOADED);
    } else if (!block.add(route, args, frontEnd.config().limits().blockBytesMax())) {
      refuse(session, route, args, Errors.BLOCK_TOO_LARGE);
    } else {
      session.reply(RespReply.QUEUED);
    }
  }

  private void answer(Session session, BoundCommand route, Args args) {
    session.admission().enter(route);
    RespReply reply = session.run(route, args);
    if (reply != SessionCommand.LATER) session.admission().answered(route);
    if (reply == SessionCommand.IN_LINE) return;
    if (reply != SessionCommand.LATER) {
      session.reply(reply);
      return;
    }
    SessionReply later = session.enqueue(new SessionReply(session, route));
    session.intake().hold();
    session.takeAnswer().then(answered -> {
      session.admission().answered(route);
      session.delivery().keepMessagesBehind(later);
      later.answer(answered);
      session.intake().release();
    });
  }

  @Override
  public boolean mustWait(Session session, BoundCommand route, Args args) {
    ClientRegistry.Pause pause = frontEnd.clients().pause();
    if (pause == null || pause.untilNanos() - frontLoop.loop().nanoTime() <= 0) return false;
    return !pause.writesOnly() || holdsWrite(session, route, args);
  }

  /** Publishing is none, as at a replica of Redis. */
  private static boolean writes(Session session, BoundCommand route, Args args) {
    return (route.kind == Kind.EXEC || route.mode != Mode.READ) && holdsWrite(session, route, args);
  }

  private static boolean holdsWrite(Session session, BoundCommand route, Args args) {
    MultiBlock block = session.state().block();
    return route.kind == Kind.EXEC ? block != null && block.mayWrite() : route.mayWrite(args);
  }

  private static boolean grows(Session session, BoundCommand route, Args args) {
    MultiBlock block = session.state().block();
    return route.kind == Kind.EXEC ? block != null && block.mayGrow() : route.command.needsRoom(args);
  }

  private void refuseUnknown(Session session, Args args) {
    if (args.is(0, "HOST:") || args.is(0, "POST")) {
      // A browser was made to send a form to this port (cross protocol scripting): nobody reads an answer.
      session.close(CloseReason.HTTP_REQUEST);
      return;
    }
    refuse(session, null, args,
        routes.find(args) == null ? Errors.unknownCommand(args) : Errors.unknownSubcommand(args));
  }

  /** A missing permission has its own line. */
  private static void auditRefusal(Session session, BoundCommand route, Args args, CommandError error) {
    if (!session.login().isAuthenticated() || error.is(ErrorKind.NO_PERMISSION)) return;
    CommandAudit audit = session.login().audit(route, session.state().block() != null);
    if (audit != null) audit.ended(route, args, RespReply.error(error.text()));
  }

  /** An error before anything ran; a block that was being queued will not run. */
  private void refuse(Session session, BoundCommand route, Args args, CommandError error) {
    if (route != null) statistics.rejected[route.index]++;
    if (route != null && route.audited) auditRefusal(session, route, args, error);
    CommandError shown = error;
    if (route != null && route.kind == Kind.EXEC) {
      shown = Errors.execAborted(error);
      session.state().endBlock();
    } else if (session.state().block() != null) {
      session.state().block().spoil();
    } else if (session.state().transaction() != null) {
      session.state().spoil();
    }
    statistics.error(shown.text());
    session.reply(RespReply.error(shown.text()));
  }
}
