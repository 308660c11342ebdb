package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.CommandAudit;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.session.CachedReads;
import io.vertikv.resp.session.PendingReply;
import io.vertikv.resp.session.PostponedReads;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionTracking;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.resp.table.MultiBlock.Queued;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.role.ReadHints;
import io.vertikv.txn.route.WalkingOperation;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** One data command on its way to the region and back; at the same time its place in the line of replies. */
public final class DataOperation extends DataReply implements PostponedReads.Read, WalkingOperation, ReadHints {
  /** What a command under way takes beside its arguments. */
  public static final int COMMAND_BYTES = 256;

  private final CommandRun run;
  private final int keptKeysBytes;
  /** See {@link io.vertikv.resp.session.LinkOrder}. */
  private final boolean standsAlone;
  /** Null for nearly all. */
  private final CommandAudit audit;
  /** Null outside of one. */
  private final OpenTransaction transaction;
  /** Nobody wants what comes of this submission; see {@link PostponedReads}. Read where it runs. */
  private volatile boolean postponed;
  private boolean back;
  /** The client has left, and its recent replies were long. Other clients would wait for a reply that nobody reads. */
  private final boolean unwanted;
  /** An earlier read of its slot is streamed, so this one holds the connection until it runs again; see {@link PipelineOrder}. */
  private boolean tooEarly;
  /** No region has it: it waits for earlier replies, or is streamed. */
  private boolean parked;
  /** The command is a flush that must be one transaction, and cannot go region by region. */
  private boolean atOnce;

  public DataOperation(Session session, BoundCommand route, Args args) {
    super(session, route, route.mode == Mode.READ && session.state().mayReadAnyReplica());
    run = new CommandRun(route, args, session.frontEnd().replyMemory());
    boolean keepsKeys = KeptKeys.areWanted(route, args);
    if (keepsKeys) args.keepKeys();
    keptKeysBytes = keepsKeys ? KeptKeys.bytes(route, args) : 0;
    if (route.kind == Kind.SCRIPT && session.frontEnd().monitorsScripts()) run.monitor(ScriptTrail.CALLS_BYTES_MAX);
    if (route.kind == Kind.SCRIPT) {
      countCalls(run);
      reportScripts(run);
    }
    audit = session.login().audit(route, false);
    if (audit != null && route.kind == Kind.SCRIPT) auditScripts(run);
    if (untouched) run.leaveUntouched();
    transaction = session.state().transaction();
    standsAlone = transaction == null && session.state().linkOrder().admit(route);
    // Region by region, a flush would send each tracking client a null for each region.
    atOnce = route.mode == Mode.EXCLUSIVE && Shares.serves(route) && session.frontEnd().tracking().isInUse();
    unwanted = session.delivery().isMuted() && !session.intake().forecast().isShort() && route.command.pages() != null
        && isRepeatable();
    // As in Redis, a subscriber gets the reply to a write before the messages that the write causes.
    if (route.mode != Mode.READ && session.state().subscriptions() != null) session.delivery().keepMessagesBehind(this);
  }

  @Override
  boolean hidesReplyLength() { return unwanted || super.hidesReplyLength(); }

  @Override
  public long commandBytes() { return run.args().totalBytes() + COMMAND_BYTES + keptKeysBytes; }

  @Override
  public long argumentBytes() { return run.args().totalBytes(); }

  @Override
  public boolean isRepeatable() {
    return isPlainRead() && !parked && tracked == null && !session.frontEnd().events().tellsOfMisses();
  }

  /** It has no answer yet, and only reads the newest state of its keys. */
  boolean isPlainRead() {
    return route.mode == Mode.READ && !answered() && transaction == null && !walks() && route.kind != Kind.SCRIPT;
  }

  @Override
  public void postpone() {
    postponed = true;
    lightens();
  }

  @Override
  public boolean isBack() { return back; }

  @Override
  public void repeat() {
    postponed = false;
    back = false;
    session.frontLoop().submit(this);
  }

  @Override
  public PendingReply place() { return this; }

  private void comeBack() {
    run.says(RespReply.NIL);
    replies(0);
    back = true;
    session.intake().postponed().proceed();
  }

  @Override
  public Mode mode() { return route.mode; }

  @Override
  CachedReads reads(SessionTracking tracking) {
    return CachedReads.of(new Queued(route, run.args()), tracking);
  }

  @Override
  void trackScripts() { run.track(); }

  @Override
  public void keys(Consumer<byte[]> each) { run.keys(session.frontEnd().databases().latest(), each); }

  @Override
  public byte[] firstKey() { return run.firstKey(session.frontEnd().databases().latest()); }

  @Override
  public byte[] secondKey(UnaryOperator<byte[]> values) {
    return run.secondKey(session.frontEnd().databases().latest(), values);
  }

  @Override
  public void routingKeys(Consumer<byte[]> each) {
    // An open transaction would read and lock the start of the range as a key.
    if (transaction != null && route.scope == Scope.RANGE) return;
    run.routingKeys(session.frontEnd().databases().latest(), each);
  }

  @Override
  public int expectedRows() { return route.command.expectedRows(run.args()); }

  @Override
  public boolean is(OperationTrait trait) {
    if (standsAlone && trait == OperationTrait.MAY_NEED_OTHER_KEYS) return true;
    if (trait != OperationTrait.MAY_CLOSE_REGIONS) return run.is(trait);
    return (atOnce || route.is(Trait.CHANGES_SETTINGS) || route.kind == Kind.SCRIPT)
        && route.mayCloseRegions();
  }

  @Override
  public boolean walks() { return route.kind == Kind.AGGREGATE || !atOnce && Shares.serves(route); }

  @Override
  public void walk(Runnable over) {
    if (route.kind == Kind.AGGREGATE) {
      ParallelAggregate.start(session, run, transaction == null ? 0 : transaction.asOf(), over);
      return;
    }
    KeyspaceWalk.start(session, run, () -> {
      atOnce = run.reply().equals(ShareRun.ONLY_AT_ONCE);
      over.run();
    });
  }

  @Override
  public void run(Tx tx) {
    if (postponed || unwanted) {
      run.says(RespReply.NIL);
      return;
    }
    began();
    run.run(tx, session.frontEnd().databases(), session.frontEnd().events(), replyBytesMax());
    replies(run.outcomeBytes());
    ended();
    run.took(ranNanos());
  }

  @Override
  void writeOperation(ByteWriter out) {
    run.writeTo(OperationCodec.begin(run.isTracked() ? OperationCodec.TRACKED_COMMAND : OperationCodec.COMMAND,
        run.isMonitored(), out));
  }

  @Override
  public Span writeStart(ByteWriter out) {
    writeContext(out);
    if (run.mayBePassed()) return run.pass(out);
    writeOperation(out);
    return null;
  }

  @Override
  public byte[] outcome() { return run.outcome(); }

  @Override
  void recalled(ByteReader outcome) {
    run.readOutcome(outcome, route.scope == Scope.RANGE);
    replies(run.outcomeBytes());
  }

  @Override
  public void completed() {
    if (postponed || run.foundNoRoom() && session.intake().postponed().retries(this)) {
      comeBack();
      return;
    }
    if (tooEarly) repeatInTurn();
    else if (!run.wasTooLong() || !streams()) finish();
  }

  private void cameTooEarly() {
    if (tooEarly || parked) return;
    tooEarly = true;
    session.intake().hold();
  }

  private void repeatInTurn() {
    park(() -> {
      tooEarly = false;
      parked = false;
      session.frontLoop().submit(this);
      session.intake().release();
    });
  }

  /** False: its reply cannot be streamed, and the refusal stands. */
  private boolean streams() {
    if (route.command.pages() == null || transaction != null || silent() || !session.takesStreams()) return false;
    if (session.delivery().isMuted() || !session.frontEnd().replyMemory().hasRoom()) return false;
    Optional<List<DataOperation>> reads = PipelineOrder.readsToRepeat(this);
    if (reads.isEmpty()) return false;
    reads.get().forEach(DataOperation::cameTooEarly);
    session.intake().hold();
    park(new StreamedReply(this, run.args(), (reply, nanos) -> {
      run.walked(reply, RespEncoder.lengthUpTo(reply, Long.MAX_VALUE), nanos);
      finish();
      session.intake().release();
    })::start);
    return true;
  }

  /** Drops its outcome. The task runs when the earlier replies have left. */
  private void park(Runnable task) {
    parked = true;
    run.says(RespReply.NIL);
    replies(0);
    lightens();
    session.delivery().whenNext(this, task);
  }

  private void finish() {
    // After a switchover or a restore its later writes would succeed, and a pipelined COMMIT would store a part of it.
    if (transaction != null && run.fenceError() != null) transaction.spoil(new RegionFailure.Conflict());
    // What has walked over regions was neither run nor recalled.
    replies(run.outcomeBytes());
    run.count(session);
    if (audit != null) run.showTo(audit);
    run.reportReads(tracked);
    answer(run.reply());
  }

  @Override
  public void failed(RegionFailure failure) {
    if (postponed) {
      comeBack();
      return;
    }
    if (tooEarly) {
      repeatInTurn();
      return;
    }
    if (failure instanceof RegionFailure.TooLarge && streams()) return;
    RespReply reply = RespReply.error(Errors.text(failure));
    run.countFailure(session, reply);
    if (audit != null) audit.ended(route, run.args(), reply);
    answer(reply);
  }
}
