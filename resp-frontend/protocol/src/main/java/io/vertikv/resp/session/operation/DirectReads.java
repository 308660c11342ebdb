package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.resp.protocol.RespDecoder;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionClock;
import io.vertikv.resp.session.output.ReplyMemory;
import io.vertikv.resp.session.stats.Stage;
import io.vertikv.resp.session.stats.StageTimes;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.resp.trace.CommandTrace;
import io.vertikv.resp.trace.LoopTracer;
import io.vertikv.resp.trace.TraceStage;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.DirectRead;
import java.util.ArrayList;
import java.util.List;

/**
 * The short way for a fast read: where this store leads the regions of its keys, the command is run and answered while the socket is read.
 * Whatever is unusual, such as a row that is locked, uncommitted or not in memory, goes the way of a {@link DataOperation}. One for each loop.
 */
public final class DirectReads {
  private static final int ARGUMENTS_MAX = 8;
  private static final int KEYS_MAX = 256;
  private static final int UPCOMING_MAX = 31;

  private final FrontLoop frontLoop;
  private final FrontEnd frontEnd;

  public DirectReads(FrontLoop frontLoop) {
    this.frontLoop = frontLoop;
    frontEnd = frontLoop.frontEnd();
  }

  /** False: the command is not answered, and nothing was done. */
  public boolean answer(Session session, BoundCommand route, Args args) {
    if (!isShort(route, args) || !mayReadNow(session) || !frontEnd.databases().latest().isUnswapped()) return false;
    CommandRun run = new CommandRun(route, args, frontEnd.replyMemory());
    if (session.client().noTouch()) run.leaveUntouched();
    if (route.kind == Kind.READ_OF_KEYS) args.keepKeys();
    SessionClock pace = session.delivery().pace();
    long command = frontLoop.statistics().commands;
    Read read = new Read(session, run, pace.before(command, frontLoop.loop()));
    if (!frontLoop.readNow(read) || run.failed()) return false;
    long endedNanos = read.beganNanos + run.nanos();
    pace.after(command, endedNanos);
    run.count(session);
    session.intake().forecast().next();
    session.intake().forecast().was(run.replyBytes());
    session.delivery().replyShort(run.reply());
    if (session.delivery().wish().silent()) return true;
    StageTimes times = frontLoop.stageTimes();
    times.of(Stage.PARSE).record(read.beganNanos - pace.receivedNanos());
    times.of(Stage.QUEUE).record(0);
    times.of(Stage.EXECUTE).record(run.nanos());
    pace.replied(pace.receivedNanos(), endedNanos);
    if (frontLoop.tracer().samples()) trace(session, route, read.beganNanos, endedNanos);
    return true;
  }

  static boolean isShort(BoundCommand route, Args args) {
    return route.kind == Kind.READ_OF_KEY
        ? args.count() <= ARGUMENTS_MAX && args.hasShortKey()
        : route.kind == Kind.READ_OF_KEYS && args.count() <= 1 + KEYS_MAX
            && args.totalBytes() <= ReplyMemory.SHORT_BYTES;
  }

  private void trace(Session session, BoundCommand route, long beganNanos, long endedNanos) {
    LoopTracer tracer = frontLoop.tracer();
    CommandTrace trace = tracer.begin(route.name, session.peerAddress(), session.delivery().pace().receivedNanos());
    trace.passed(TraceStage.PARSE, beganNanos);
    trace.passed(TraceStage.EXECUTE, endedNanos);
    tracer.leaves(trace);
  }

  /** Only while the socket is read: at other times the call may come from inside the region. */
  private static boolean mayReadNow(Session session) {
    return session.isReceiving() && session.delivery().isEmpty() && session.state().tracking() == null
        && session.state().lane().underWay() == 0 && session.intake().forecast().isShort();
  }

  static int keyCount(CommandRun command) {
    return command.route().kind == Kind.READ_OF_KEYS ? command.args().count() - 1 : 1;
  }

  static byte[] key(CommandRun command, int index) {
    return command.route().command.keys().place(command.args(), 1 + index);
  }

  /** See {@link DirectRead#run}. Any thread. */
  static long run(CommandRun command, Tx tx, FrontLoop frontLoop, long beganNanos) {
    FrontEnd frontEnd = frontLoop.frontEnd();
    command.run(tx, frontEnd.databases(), frontEnd.events(),
        Math.min(ReplyMemory.SHORT_BYTES, frontEnd.config().limits().outputBytesMax()));
    command.took(frontLoop.loop().nanoTime() - beganNanos);
    return command.nanos();
  }

  private final class Read implements DirectRead {
    private final Session session;
    private final CommandRun command;
    private final long beganNanos;

    Read(Session session, CommandRun command, long beganNanos) {
      this.beganNanos = beganNanos;
      this.session = session;
      this.command = command;
    }

    @Override
    public int keyCount() { return DirectReads.keyCount(command); }

    @Override
    public byte[] key(int index) { return DirectReads.key(command, index); }

    @Override
    public List<byte[]> upcomingKeys() {
      RespDecoder decoder = session.intake().decoder();
      if (decoder.isAhead() || decoder.pendingBytes() == 0) return List.of();
      List<byte[]> upcoming = new ArrayList<>(UPCOMING_MAX);
      while (upcoming.size() < UPCOMING_MAX) {
        Args next = decoder.decodeAhead(session.db());
        BoundCommand route = next == null ? null : frontEnd.routes().find(next);
        if (route == null || route.kind != Kind.READ_OF_KEY || !next.hasShortKey()) break;
        upcoming.add(route.command.keys().place(next, 1));
      }
      return upcoming;
    }

    @Override
    public long beganNanos() { return beganNanos; }

    @Override
    public long run(Tx tx) { return DirectReads.run(command, tx, frontLoop, beganNanos); }
  }
}
