package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.SqlTickets;
import io.vertikv.resp.acl.User;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.DirectRead;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The {@link DirectReads} of one SQL connection, on that connection's thread and without a session. This class refuses nothing and makes
 * nothing wait: wherever a session might do either, it declines, and the command goes through a session. That is so for a user with
 * limits or without the right, during CLIENT PAUSE, for a command that fails, and for one that MONITOR or the slow log must show.
 */
public final class SqlThreadReads {
  private final FrontLoop frontLoop;
  private final FrontEnd frontEnd;
  private final Predicate<DirectRead> reader;
  private final String userName;
  private final byte[] ticket;
  private Access.State seen;
  /** Null: all commands of the user go through a session. */
  private User user;

  /** @param frontLoop counts the reads @param ticket see {@link SqlTickets} */
  public SqlThreadReads(FrontLoop frontLoop, String userName, byte[] ticket, RandomGenerator random) {
    this.frontLoop = frontLoop;
    this.userName = userName;
    this.ticket = ticket;
    frontEnd = frontLoop.frontEnd();
    reader = frontLoop.readerForThread(random);
  }

  /** Null: the command is not answered, and nothing was done. */
  public RespReply answer(Args args) {
    BoundCommand route = frontEnd.routes().find(args);
    if (route == null || route.space != KeySpaces.RAW || !route.command.accepts(args.count())
        || !DirectReads.isShort(route, args) || !isAllowed(route, args))
      return null;
    CommandRun run = new CommandRun(route, args, frontEnd.replyMemory());
    Read read = new Read(run, frontLoop.loop().nanoTime());
    if (!reader.test(read) || run.failed()) return null;
    long slowMicros = frontEnd.config().slowMicros();
    if (slowMicros >= 0 && run.nanos() / 1000 >= slowMicros) return null;
    frontLoop.loop().executeWhenAwake(() -> run.countRead(frontLoop));
    return run.reply();
  }

  private boolean isAllowed(BoundCommand route, Args args) {
    if (frontEnd.clients().pause() != null || frontEnd.clients().isMonitored()) return false;
    Access.State now = frontEnd.access().state();
    if (now != seen) follow(now);
    return user != null && (user.isUnrestricted() || user.check(route, args) == null);
  }

  private void follow(Access.State now) {
    seen = now;
    User current = now.user(userName);
    SqlTickets.Holder holder = frontEnd.access().sqlTickets().holder(current, ticket);
    if (holder == null || now.budgets().containsKey(userName)) user = null;
    else user = holder.widened() ? current.widened() : current;
  }

  private final class Read implements DirectRead {
    private final CommandRun command;
    private final long beganNanos;

    Read(CommandRun command, long beganNanos) {
      this.command = command;
      this.beganNanos = beganNanos;
    }

    @Override
    public int keyCount() { return DirectReads.keyCount(command); }

    @Override
    public byte[] key(int index) { return DirectReads.key(command, index); }

    @Override
    public List<byte[]> upcomingKeys() { return List.of(); }

    @Override
    public long beganNanos() { return beganNanos; }

    @Override
    public long run(Tx tx) { return DirectReads.run(command, tx, frontLoop, beganNanos); }
  }
}
