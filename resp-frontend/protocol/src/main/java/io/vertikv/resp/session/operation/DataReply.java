package io.vertikv.resp.session.operation;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.CachedReads;
import io.vertikv.resp.session.PendingReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionClock;
import io.vertikv.resp.session.SessionTracking;
import io.vertikv.resp.session.output.ReplyMemory;
import io.vertikv.resp.session.client.BlockedCommand;
import io.vertikv.resp.session.stats.Stage;
import io.vertikv.resp.session.stats.StageTimes;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.trace.CommandTrace;
import io.vertikv.resp.trace.LoopTracer;
import io.vertikv.resp.trace.TraceStage;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.CommitTimes;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RequestContext;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A reply that waits for an operation on the data, and the times at which that came from {@link Stage} to stage. Only its run
 * has clock readings of its own; the others are those of the socket read, the batch and the turn. What has run on another node
 * has no stages here.
 */
public abstract class DataReply extends PendingReply implements PortableOperation, RequestContext {
  /** CLIENT NO-TOUCH was on when the command came. */
  final boolean untouched = session.client().noTouch();
  private static final Pattern ERROR_CODE = Pattern.compile("[A-Z]{1,32}(?= )");

  private final long receivedNanos;
  private long parsedNanos;
  /** Of the last run; written on the region's loop, read on the session's after the outcome has come. */
  private long beganNanos;
  private long ranNanos;
  private CommitTimes gate;
  private boolean ran;
  private boolean countsCalls;
  private boolean auditsScripts;
  private boolean reportsScripts;
  /** Written where it runs, read on the session's loop after the outcome has come. */
  private long replyBytes;
  private final boolean anyReplica;
  private final long staleNanosMax;
  /** Null: it is not sampled. */
  private final CommandTrace trace;

  /** @param anyReplica it is a read that the replica of this node may answer */
  DataReply(Session session, BoundCommand route, boolean anyReplica) {
    super(session, route);
    this.anyReplica = anyReplica;
    this.staleNanosMax = anyReplica ? session.state().staleNanosMax() : 0;
    receivedNanos = session.delivery().pace().receivedNanos();
    if (!anyReplica) session.state().leaderAsked();
    LoopTracer tracer = session.frontLoop().tracer();
    trace = tracer.samples() ? tracer.begin(route.name, session.peerAddress(), receivedNanos) : null;
  }

  @Override
  protected final void follow(SessionTracking tracking) {
    // A blocked command may never have a reply, so no invalidation is held back for it.
    tracked = tracking.follows(reads(tracking), mode() != Mode.READ && !(this instanceof BlockedCommand));
    if (tracked.reads().ofScripts()) trackScripts();
  }

  /** Its scripts are to name the keys that they read. */
  void trackScripts() {}

  /** What he may cache of it. */
  CachedReads reads(SessionTracking tracking) {
    return CachedReads.NONE;
  }

  @Override
  public final Origin origin() { return new Origin(0, session.id(), this, reportsScripts); }

  @Override
  public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }

  @Override
  public final void over() {
    if (!anyReplica) session.state().leaderAnswered();
    if (route.repliesWithData) {
      if (hidesReplyLength()) session.intake().forecast().wasLeftOut();
      else session.intake().forecast().was(replyBytes);
    }
    if (trace != null) trace.answered(session.loop().nanoTime(), errorType());
  }

  /** Whether the answer stands in for a long reply, which was not made. */
  boolean hidesReplyLength() {
    return CommandRun.isTooLong(reply());
  }

  /** Only the error's code, since its text may quote a key or an argument. */
  private String errorType() {
    if (!(reply() instanceof RespReply.Failure(String text))) return null;
    Matcher code = ERROR_CODE.matcher(text);
    return code.lookingAt() ? code.group() : "ERR";
  }

  @Override
  public final void writeTo(ByteWriter out) {
    writeContext(out);
    writeOperation(out);
  }

  /** Before it is submitted: a user with limits is charged for the calls of scripts, on whichever node they run. */
  final void countCalls(OperationRun run) {
    countsCalls = session.login().throttle() != null;
    if (countsCalls) run.countCalls();
  }

  /** Before it sets out, if it has a script and this node has an audit log. */
  final void auditScripts(OperationRun run) {
    auditsScripts = true;
    run.auditScripts();
  }

  /** Before it is submitted, if it has a script: this node counts the calls and logs the denials, on whichever node the script runs. */
  final void reportScripts(OperationRun run) {
    reportsScripts = session.frontEnd().supports(Feature.REPORTED_SCRIPTS);
    if (reportsScripts) run.reportScripts(slowMicros());
  }

  private long slowMicros() { return Math.clamp(session.frontEnd().config().slowMicros(), -1, Long.MAX_VALUE - 1); }

  /** What precedes the operation itself. */
  final void writeContext(ByteWriter out) {
    if (trace != null) {
      trace.spendsItsTimeIn(TraceStage.FORWARD);
      trace.context().writeTo(OperationCodec.begin(OperationCodec.TRACED, out));
    }
    writeClient(out);
    if (untouched) OperationCodec.begin(OperationCodec.UNTOUCHED, out);
    if (countsCalls) OperationCodec.begin(OperationCodec.COUNTED, out);
    if (auditsScripts) OperationCodec.begin(OperationCodec.AUDITED, out);
    if (reportsScripts) OperationCodec.begin(OperationCodec.REPORTED, out).varint(slowMicros() + 1);
  }

  /** Names a client that tracks keys. A wait or a handover has no lane, from which the other node could tell whose changes it makes. */
  final void writeClient(ByteWriter out) {
    if (tracked != null && session.frontEnd().supports(Feature.CHANGES_FROM_COORDINATORS))
      OperationCodec.begin(OperationCodec.OF_CLIENT, out).varint(session.id());
  }

  /** In the format of {@link OperationCodec}. */
  abstract void writeOperation(ByteWriter out);

  @Override
  public final boolean anyReplica() { return anyReplica; }

  @Override
  public final long staleNanosMax() { return staleNanosMax; }

  @Override
  public final long laneNumber() { return session.id(); }

  /** It has a reply of that length, until it is run again. */
  final void replies(long length) {
    long before = longReplyBytes();
    replyBytes = length;
    session.frontEnd().replyMemory().use(longReplyBytes() - before);
  }

  @Override
  public final long longReplyBytes() {
    return replyBytes > ReplyMemory.SHORT_BYTES ? replyBytes : 0;
  }

  /** How long its reply may be. */
  final long replyBytesMax() {
    return session.frontEnd().replyMemory().room(session.frontEnd().config().limits().outputBytesMax());
  }

  /** Takes over what came of it where it ran. */
  abstract void recalled(ByteReader outcome);

  @Override
  public final void recall(byte[] outcome) { recall(new ByteReader(outcome)); }

  @Override
  public final void recall(ByteReader outcome) {
    ByteReader in = OperationCodec.outcome(outcome);
    recalled(in);
    in.expectEnd();
    ran = false;
  }

  @Override
  public final void parsed(long nowNanos) { parsedNanos = nowNanos; }

  /** On the region's loop. */
  final void began() { beganNanos = session.loop().nanoTime(); }

  /** On the region's loop. */
  final void ended() {
    ranNanos = session.loop().nanoTime() - beganNanos;
    ran = true;
  }

  /** For others: its times say nothing of this node. */
  final void waited() {
    ran = false;
    if (trace != null) trace.spendsItsTimeIn(TraceStage.WAIT);
  }

  /** How long the last run took; 0: never ran. */
  final long ranNanos() {
    return ranNanos;
  }

  @Override
  public final void released(CommitTimes times) { gate = times; }

  @Override
  public final void leaves(SessionClock pace, StageTimes times) {
    if (trace != null) endTrace();
    if (!ran) return;
    times.of(Stage.PARSE).record(parsedNanos - receivedNanos);
    times.of(Stage.QUEUE).record(beganNanos - parsedNanos);
    times.of(Stage.EXECUTE).record(ranNanos);
    long endedNanos = beganNanos + ranNanos;
    pace.replied(receivedNanos, gate == null ? endedNanos : committed(endedNanos, times));
  }

  private void endTrace() {
    trace.passed(TraceStage.PARSE, parsedNanos == 0 ? receivedNanos : parsedNanos);
    if (ran) trace.ran(beganNanos, ranNanos, gate);
    else trace.ranElsewhere();
    session.frontLoop().tracer().leaves(trace);
  }

  private long committed(long endedNanos, StageTimes times) {
    long proposedNanos = Math.max(endedNanos, gate.proposedNanos());
    long committedNanos = Math.max(proposedNanos, gate.committedNanos());
    long loggedNanos = Math.clamp(gate.loggedNanos(), proposedNanos, committedNanos);
    times.of(Stage.PROPOSE).record(proposedNanos - endedNanos);
    times.of(Stage.LOG_WRITE).record(loggedNanos - proposedNanos);
    times.of(Stage.COMMIT_WAIT).record(committedNanos - loggedNanos);
    return committedNanos;
  }
}
