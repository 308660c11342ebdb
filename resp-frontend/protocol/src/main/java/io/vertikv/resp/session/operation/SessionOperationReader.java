package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Databases;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.client.WatchedKey;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.resp.table.MultiBlock.Queued;
import io.vertikv.resp.trace.CommandTrace;
import io.vertikv.resp.trace.TraceContext;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.CommitTimes;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestContext;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.wire.OperationReader;
import io.vertikv.txn.route.wire.TracedOperation;
import java.util.List;
import java.util.function.Consumer;

/** Makes what sessions on other nodes ask for runnable here, with this node's handlers. */
public final class SessionOperationReader implements OperationReader {
  private final FrontEnd frontEnd;
  private final Loop loop;

  /** @param loop of the region */
  public SessionOperationReader(FrontEnd frontEnd, Loop loop) {
    this.frontEnd = frontEnd;
    this.loop = loop;
  }

  @Override
  public RegionOperation read(ByteReader in) {
    int kind = OperationCodec.begin(in);
    TraceContext traced = kind == OperationCodec.TRACED ? TraceContext.readFrom(in) : null;
    if (traced != null) kind = OperationCodec.begin(in);
    long client = kind == OperationCodec.OF_CLIENT ? in.varint() : 0;
    if (kind == OperationCodec.OF_CLIENT) kind = OperationCodec.begin(in);
    boolean untouched = kind == OperationCodec.UNTOUCHED;
    if (untouched) kind = OperationCodec.begin(in);
    boolean counted = kind == OperationCodec.COUNTED;
    if (counted) kind = OperationCodec.begin(in);
    boolean audited = kind == OperationCodec.AUDITED;
    if (audited) kind = OperationCodec.begin(in);
    boolean reported = kind == OperationCodec.REPORTED;
    long slowMicros = reported ? in.varint() - 1 : 0;
    if (reported) kind = OperationCodec.begin(in);
    OperationRun run = kind == OperationCodec.MONITORED ? monitored(read(in.u8(), in)) : read(kind, in);
    in.expectEnd();
    if (untouched) run.leaveUntouched();
    if (audited) run.auditScripts();
    if (counted) run.countCalls();
    if (reported) run.reportScripts(slowMicros);
    Received<?> received = received(run, traced);
    received.client = client;
    received.hasScript = reported;
    return received;
  }

  private Received<?> received(OperationRun run, TraceContext traced) {
    if (run instanceof WaitRun wait) return new ReceivedWait(frontEnd, loop, wait);
    return traced == null ? new Received<>(frontEnd, loop, run) : new ReceivedTraced(frontEnd, loop, run, traced);
  }

  private static OperationRun monitored(OperationRun run) {
    if (run instanceof CommandRun command) command.monitor(ScriptTrail.CALLS_BYTES_MAX);
    else if (run instanceof BlockRun block) block.monitor();
    else throw new MalformedBytes("not an operation that runs scripts: " + run + " of another node");
    return run;
  }

  private OperationRun read(int kind, ByteReader in) {
    return switch (kind) {
      case OperationCodec.COMMAND -> command(in);
      case OperationCodec.PASSED -> run(OperationCodec.passedCommand(in, frontEnd.routes()));
      case OperationCodec.BLOCK -> block(in);
      case OperationCodec.TRACKED_COMMAND -> {
        CommandRun command = command(in);
        command.track();
        yield command;
      }
      case OperationCodec.TRACKED_BLOCK -> {
        BlockRun block = block(in);
        block.commands().forEach(CommandRun::track);
        yield block;
      }
      case OperationCodec.WATCH -> new WatchRun(OperationCodec.all(in, OperationCodec::key));
      case OperationCodec.SHARE -> new ShareRun(in.sized(), ShareRun.AS_SAID, command(in));
      case OperationCodec.STORED_SHARE -> new ShareRun(in.sized(), in.varint(), command(in));
      case OperationCodec.FLUSH_SHARE -> flushShare(in);
      case OperationCodec.PAST_SHARE -> ShareRun.asOf(in.sized(), in.u64(), command(in));
      case OperationCodec.PAGE -> PageRun.readFrom(in, frontEnd.routes());
      case OperationCodec.TIMED_PAGE -> PageRun.readTimed(in, frontEnd.routes());
      case OperationCodec.WAIT, OperationCodec.OLD_WAIT_FOR_TURN -> wait(in, WaitRun.Step.WAIT, null);
      case OperationCodec.OLD_PASS_TURN -> wait(in, WaitRun.Step.PASS_TURN, WaitRun.NO_TICKET);
      case OperationCodec.WAIT_FOR_TURN -> wait(in, WaitRun.Step.WAIT_FOR_TURN, TransactionId.read(in));
      case OperationCodec.PROBE_FOR_TURN -> wait(in, WaitRun.Step.PROBE, TransactionId.read(in));
      case OperationCodec.USE_TURN -> wait(in, WaitRun.Step.USE_TURN, TransactionId.read(in));
      case OperationCodec.PASS_TURN -> wait(in, WaitRun.Step.PASS_TURN, TransactionId.read(in));
      case OperationCodec.FIRST_LOOK -> new FirstLookRun(blocking(in, WaitRun.WHOLE));
      case OperationCodec.VISIT -> new TaskRun(in.sized(), in.u64(), RegionTask.readFrom(in));
      default -> throw new MalformedBytes("an operation of unknown kind " + kind);
    };
  }

  /** The node of the leader decides whether there is room. */
  @Override
  public RegionFailure refusal(RegionOperation read) {
    String lacking = frontEnd.roomLacking();
    return lacking != null && read instanceof Received<?> received && received.run.mayGrow()
        ? new RegionFailure.DiskFull(lacking)
        : null;
  }

  private Queued queued(ByteReader in) { return OperationCodec.command(in, frontEnd.routes()); }

  private CommandRun command(ByteReader in) { return run(queued(in)); }

  private CommandRun run(Queued queued) {
    return new CommandRun(queued.route(), queued.args(), frontEnd.replyMemory());
  }

  private ShareRun flushShare(ByteReader in) {
    ShareRun.FlushedPart part = new ShareRun.FlushedPart(new KeyRange(in.sized(), in.sized()), in.u8() != 0);
    CommandRun command = command(in);
    if (!Shares.isFlush(command.route())) throw new MalformedBytes("not a flush: " + command.route().name);
    return ShareRun.flush(part, command);
  }

  private CommandRun blocking(ByteReader in, long keyPosition) {
    CommandRun command = command(in);
    if (command.route().kind != Kind.BLOCKING || keyPosition < 0 || keyPosition >= command.args().count())
      throw new MalformedBytes("not a command that waits: " + command.route().name);
    return command;
  }

  private WaitRun wait(ByteReader in, WaitRun.Step step, TransactionId ticket) {
    long waitedNanos = in.varint();
    long only = in.varint();
    if (step != WaitRun.Step.WAIT && only == WaitRun.WHOLE) throw new MalformedBytes("a turn for no key");
    return new WaitRun(blocking(in, only), (int) only, waitedNanos, step, ticket);
  }

  private BlockRun block(ByteReader in) {
    List<WatchedKey> watched = OperationCodec.all(in, OperationCodec::watched);
    return new BlockRun(frontEnd.replyMemory(), loop, watched, OperationCodec.all(in, this::queued));
  }

  /** Any operation of another node. Only its outcome goes back, and it is completed there. */
  private static class Received<R extends OperationRun> extends RunOperation<R> implements RequestContext {
    /** The client's number at its node; 0 if the operation does not name it. */
    private long client;
    private boolean hasScript;

    Received(FrontEnd frontEnd, Loop loop, R run) { super(frontEnd, loop, run); }

    @Override
    public Origin origin() { return new Origin(0, client, null, hasScript); }

    @Override
    long replyBytesMax() { return frontEnd.config().limits().travellingReplyBytesMax(); }

    @Override
    public void run(Tx tx) {
      if (run.mayRemapDatabases()) frontEnd.databases().doubt();
      super.run(tx);
      // The client's node allows longer replies, counts their memory, and can stream them.
      if (tx.region().spansRegions() && run.repliesExceed(Handover.REPLY_BYTES_MAX)) throw Handover.Declined.INSTANCE;
    }

    @Override
    public void completed() { throw new IllegalStateException("an operation of another node has no end here"); }

    @Override
    public void failed(RegionFailure failure) { completed(); }

    @Override
    public String toString() { return run + " of another node"; }
  }

  private static final class ReceivedWait extends Received<WaitRun> implements WaitingOperation {
    ReceivedWait(FrontEnd frontEnd, Loop loop, WaitRun run) { super(frontEnd, loop, run); }

    @Override
    public Waiter waiter() { return run.place(); }
  }

  private static final class ReceivedTraced extends Received<OperationRun> implements TracedOperation {
    private final Loop loop;
    private final CommandTrace trace;
    private boolean ran;
    private long beganNanos;
    private long ranNanos;
    private CommitTimes gate;

    ReceivedTraced(FrontEnd frontEnd, Loop loop, OperationRun run, TraceContext parent) {
      super(frontEnd, loop, run);
      this.loop = loop;
      trace = CommandTrace.atLeader(frontEnd.traces(), parent, loop.nanoTime());
    }

    @Override
    public void run(Tx tx) {
      beganNanos = loop.nanoTime();
      super.run(tx);
      ranNanos = loop.nanoTime() - beganNanos;
      ran = true;
    }

    @Override
    public void released(CommitTimes times) { gate = times; }

    @Override
    public void answered(RegionFailure failure) {
      trace.answered(loop.nanoTime(), failure == null ? null : failure.getClass().getSimpleName());
      if (ran) trace.ran(beganNanos, ranNanos, gate);
      else trace.ranElsewhere();
      frontEnd.traces().accept(trace);
    }
  }

  /** The first run of a command whose wait is relative, such as XREAD with {@code $}. It also reports what to wait for. */
  private static final class FirstLookRun implements OperationRun {
    private final CommandRun command;
    private List<byte[]> lastWords = List.of();

    FirstLookRun(CommandRun command) { this.command = command; }

    @Override
    public Mode mode() { return command.mode(); }

    @Override
    public boolean mayGrow() { return command.mayGrow(); }

    @Override
    public void keys(Databases databases, Consumer<byte[]> each) { command.keys(databases, each); }

    @Override
    public void run(Tx tx, NodeDatabases maps, KeyspaceEvents events, long replyBytesMax) {
      command.run(tx, maps, events, replyBytesMax);
      lastWords = command.lastWords(tx, maps.at(tx));
    }

    @Override
    public void took(long nanos) { command.took(nanos); }

    @Override
    public boolean repliesExceed(long bytes) { return command.repliesExceed(bytes); }

    @Override
    public void writeOutcome(ByteWriter out) { OperationCodec.write(command, lastWords, out); }

    @Override
    public void readOutcome(ByteReader in) { throw new IllegalStateException("only the client's node reads it"); }

    @Override
    public String toString() { return command.toString(); }
  }
}
