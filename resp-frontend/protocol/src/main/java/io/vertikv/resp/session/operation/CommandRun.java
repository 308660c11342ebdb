package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Group;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.command.raw.RawRangeCommands;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.ReplyCodec;
import io.vertikv.redis.reply.ReplyMeter;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Keyspace;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.acl.CommandAudit;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.TrackedOperation;
import io.vertikv.resp.session.client.ScriptReads;
import io.vertikv.resp.session.output.ReplyMemory;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.AccessCounts;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A data command where it runs, and its outcome; for a session of this front end or of one on another node.
 *
 * <pre>
 * outcome: nanos varint | hits varint | misses varint | expired keys varint | reply | of a tracked script: {@link ScriptReads}
 *          | of a script: {@link ScriptTrail}
 * </pre>
 */
final class CommandRun implements OperationRun, ReplyMeter {
  private static final Set<ErrorKind> TOO_LONG = Set.of(ErrorKind.REPLY_TOO_LONG, ErrorKind.REPLIES_OVERLOAD,
      ErrorKind.PIECE_TOO_LONG, ErrorKind.DUMP_TOO_LONG);
  private static final int LONG_VALUE_BYTES = 4 << 10;
  private static final int EXPECTED_BYTES_MAX = 2 << 20;

  private final BoundCommand route;
  private final Args args;
  private final ReplyMemory memory;
  /** Of {@link #memory}, for the reply that is being made. */
  private long madeBytes;
  private long madeBytesMax;
  /** Written on the region's loop, read on the session's after the outcome has come. */
  private RespReply reply;
  private long replyBytes;
  private int hits;
  private int misses;
  private int expiredKeys;
  private boolean changed;
  private boolean touches = true;
  private long nanos;
  /** Null: it is no script, or its client does not cache. */
  private ScriptReads scriptReads;
  /** Null: it is no script. */
  private final ScriptTrail trail;

  /** @param memory where replies are counted while they are made */
  CommandRun(BoundCommand route, Args args, ReplyMemory memory) {
    this.memory = memory;
    this.route = route;
    this.args = args;
    trail = route.kind == Kind.SCRIPT ? new ScriptTrail() : null;
  }

  BoundCommand route() { return route; }

  Args args() { return args; }

  /** Before it runs: if it is a script, its outcome names the keys that it has read. */
  void track() {
    if (route.kind == Kind.SCRIPT) scriptReads = new ScriptReads();
  }

  @Override
  public void leaveUntouched() { touches = false; }

  @Override
  public void countCalls() { if (trail != null) trail.countCalls(); }

  @Override
  public void reportScripts(long slowMicros) { if (trail != null) trail.report(slowMicros); }

  boolean isTracked() { return scriptReads != null; }

  /** Before it runs: if it is a script, its outcome lists its calls, up to so many bytes. */
  void monitor(int bytesMax) {
    if (trail != null) trail.recordCalls(bytesMax);
  }

  boolean isMonitored() { return trail != null && trail.recordsCalls(); }

  @Override
  public void auditScripts() { if (trail != null) trail.recordAudited(); }

  /** It has completed. */
  void showTo(CommandAudit audit) {
    if (trail != null) trail.showAudited(audit);
    else audit.ended(route, args, reply);
  }

  /** It has completed. */
  void reportReads(TrackedOperation to) {
    if (scriptReads != null) to.scriptReads().add(scriptReads);
    if (route.scope != Scope.RANGE || to == null || to.reads().keys().isEmpty()) return;
    ScriptReads scanned = new ScriptReads();
    RawRangeCommands.scannedKeys(args, reply, scanned::add);
    to.scriptReads().add(scanned);
  }

  @Override
  public Mode mode() { return route.mode; }

  @Override
  public boolean mayGrow() { return route.command.needsRoom(args); }

  @Override
  public boolean mayRemapDatabases() { return route.mode == Mode.EXCLUSIVE; }

  @Override
  public void keys(Databases databases, Consumer<byte[]> each) {
    route.command.keys().places(args.boundTo(databases), each);
  }

  @Override
  public byte[] firstKey(Databases databases) { return CommandHints.firstKey(route, args, databases); }

  @Override
  public byte[] secondKey(Databases databases, UnaryOperator<byte[]> values) {
    return CommandHints.secondKey(route, args, databases, values);
  }

  @Override
  public void routingKeys(Databases databases, Consumer<byte[]> each) {
    if (!ownRoutingKeys(databases, each)) each.accept(RedisKeys.first());
  }

  /** False: it has named no key, and any region will do. */
  boolean ownRoutingKeys(Databases databases, Consumer<byte[]> each) {
    if (route.scope == Scope.KEYSPACE) {
      each.accept(RedisKeys.first());
      each.accept(RedisKeys.last());
      return true;
    }
    if (route.scope == Scope.SLOT) {
      Args bound = args.boundTo(databases);
      KeyRange slot = Keyspace.slot(bound.db(), bound.text(2));
      each.accept(slot.start());
      if (!slot.unbounded()) each.accept(RedisKeys.lastOf(slot));
      return true;
    }
    boolean[] any = new boolean[1];
    route.command.keys().routingPlaces(args.boundTo(databases), key -> {
      any[0] = true;
      each.accept(key);
    });
    return any[0];
  }

  @Override
  public boolean is(OperationTrait trait) {
    CommandSpec command = route.command;
    return switch (trait) {
      case OF_CLIENT -> true;
      // Besides scripts and functions, FUNCTION LOAD and RESTORE compile and run Lua.
      case MAY_RUN_LONG -> command.doc().group() == Group.SCRIPTING;
      case MAY_NEED_OTHER_KEYS -> !command.keys().areAll(args);
      case COVERS_RANGE -> route.scope == Scope.RANGE;
      case MAY_COMPUTE_MUCH -> command.doc().group() == Group.MODULE || command.is(Trait.READS_MANY);
      case ONLY_OVERWRITES -> command.is(Trait.OVERWRITES) && (args.count() == 3 || command.keys().fixed().step() == 2);
      case DELEGATES -> command.is(Trait.DELEGATES);
      case PASSES_WAITING_BATCH, TRIES_LOCKS, NEEDS_NO_PROOF, NEEDS_NO_VALUES, MAY_CLOSE_REGIONS, MAY_BE_REPEATED,
          PART_OF_FAN_OUT,
          HAS_TURN ->
        false;
    };
  }

  /** It was run by several regions, or in pages. */
  void walked(RespReply together, long bytes, long nanos) {
    reply = together;
    replyBytes = failed() ? 0 : bytes;
    changed = route.mode != Mode.READ && !failed();
    took(nanos);
  }

  @Override
  public void run(Tx tx, NodeDatabases maps, KeyspaceEvents events, long replyBytesMax) {
    try {
      run(tx, maps.at(tx), events, replyBytesMax);
      if (trail != null) trail.keepChange(tx.execution());
    } finally {
      if (trail != null) trail.undoChange();
    }
  }

  /** Null: it is no script. */
  ScriptTrail trail() { return trail; }

  /** @param replyBytesMax what the reply may take; a command whose reply would take more is refused, and leaves nothing */
  void run(Tx tx, Databases databases, KeyspaceEvents events, long replyBytesMax) {
    if (route.scope != Scope.KEYS) route.scope.require(tx, args.boundTo(databases));
    runShare(tx, databases, events, replyBytesMax);
  }

  /** For a command on the whole key space: on that part of it which this region has. A command that fails leaves nothing. */
  void runShare(Tx tx, Databases databases, KeyspaceEvents events, long replyBytesMax) {
    runShare(tx, databases, events, replyBytesMax, route.handler);
  }

  /** @param handler runs in place of the command's own */
  void runShare(Tx tx, Databases databases, KeyspaceEvents events, long replyBytesMax, CommandSpec.Handler handler) {
    madeBytesMax = replyBytesMax;
    AccessCounts tally = tx.execution().tally();
    tally.clear();
    if (scriptReads != null) {
      scriptReads = new ScriptReads();
      tally.onRead(scriptReads::add);
    }
    events.listen(tally, route.mode == Mode.READ);
    tally.touches(touches);
    tally.countsLookups(route.mode == Mode.READ && trail == null);
    int savepoint = tx.execution().savepoint();
    try {
      if (trail != null) trail.begin();
      route.checkRole(tx, args);
      route.checkDeadline(tx, args);
      reply = route.publishes
          ? events.publish(tx, args)
          : handler.run(tx, args.boundTo(databases).measuredBy(this).heardBy(trail));
      replyBytes = RespEncoder.lengthUpTo(reply, replyBytesMax);
      if (replyBytes > replyBytesMax) throw ReplyMemory.tooLong(replyBytesMax);
      if (trail != null) trail.finish();
    } catch (CommandError error) {
      tx.execution().rollbackTo(savepoint);
      if (trail != null) trail.clear();
      reply = RespReply.error(error.text());
      replyBytes = RespEncoder.lengthUpTo(reply, replyBytesMax);
    } finally {
      tally.touches(true);
      tx.execution().dropKept();
      memory.use(-madeBytes);
      madeBytes = 0;
    }
    // What a script has done before it failed stays.
    if (failed() && !(route.kind == Kind.SCRIPT && tx.execution().savepoint() != savepoint)) {
      tx.execution().rollbackTo(savepoint);
      events.leaveMisses(tx, databases);
    } else {
      events.leave(tx, databases);
    }
    changed = tx.execution().savepoint() != savepoint;
    hits = tally.hits();
    misses = tally.misses();
    expiredKeys = changed ? tally.expiredKeys() : 0;
  }

  boolean isFencedOff(Tx tx) { return route.isFencedOff(tx, args); }

  /** After its outcome has come: the error with which a standby or a restore has refused it, or null. */
  CommandError fenceError() {
    if (!failed()) return null;
    if (reply.is(ErrorKind.READ_ONLY)) return Errors.REPLICA;
    if (!reply.is(ErrorKind.INCOMPLETE_COPY)) return null;
    // During a master's copy, the block's writes of raw keys are done.
    CommandError restoring = Errors.loading(IncompleteCopy.OF_BACKUP);
    return reply.equals(RespReply.error(restoring.text())) ? restoring : null;
  }

  @Override
  public void expects(long bytes) {
    if (bytes > madeBytesMax) throw ReplyMemory.tooLong(madeBytesMax);
  }

  @Override
  public void grows(long bytes) {
    long wanted = madeBytes + bytes;
    boolean fits = memory.grow(madeBytes, bytes);
    madeBytes = fits ? wanted : 0;
    if (!fits) throw memory.refuse(wanted);
  }

  /** It was not run, and this is what it says. */
  void says(RespReply told) {
    reply = told;
    changed = false;
  }

  /** What a blocking command answers that has to wait. */
  boolean foundNothing() {
    return reply instanceof RespReply.Nil;
  }

  /** After a run of a command whose wait is relative; none where it has found something. */
  List<byte[]> lastWords(Tx tx, Databases databases) {
    return foundNothing() ? route.command.waits().lastWords(tx, args.boundTo(databases)) : List.of();
  }

  /** It was refused since other replies fill the memory, here or where it ran. */
  boolean foundNoRoom() {
    return reply instanceof RespReply.Failure failure && failure.kind() == ErrorKind.REPLIES_OVERLOAD;
  }

  /** It was refused because of the length of its reply. */
  boolean wasTooLong() { return isTooLong(reply); }

  @Override
  public boolean repliesExceed(long bytes) { return outcomeBytes() > bytes || wasTooLong(); }

  static boolean isTooLong(RespReply reply) {
    return reply instanceof RespReply.Failure failure && TOO_LONG.contains(failure.kind());
  }

  long nanos() { return nanos; }

  @Override
  public void took(long nanos) { this.nanos = Math.max(0, nanos); }

  RespReply reply() { return reply; }

  /** About as many as it will take; 0: it was not run. */
  long replyBytes() {
    return replyBytes;
  }

  /** The reply, and the calls that wait with it. */
  long outcomeBytes() {
    return trail == null ? replyBytes : replyBytes + trail.bytes();
  }

  boolean failed() { return reply instanceof RespReply.Failure; }

  /** The loop of the session learns what has run. */
  void count(Session session) { countAs(session, route, args); }

  /** As {@link #count}, if this command has run in place of the one that the client has sent. */
  void countAs(Session session, BoundCommand sent, Args sentArgs) {
    session.frontLoop().statistics().looked(hits, misses, expiredKeys);
    if (changed) session.frontLoop().statistics().changes++;
    if (trail != null) trail.count(session, sent, sentArgs, nanos, failed() ? reply : null);
    else session.frontLoop().executed(session, sent, sentArgs, nanos, failed() ? reply : null);
  }

  /** For a read that has succeeded without a session, and that neither MONITOR nor the slow log wants. */
  void countRead(FrontLoop frontLoop) {
    frontLoop.statistics().commands++;
    frontLoop.statistics().looked(hits, misses, expiredKeys);
    frontLoop.statistics().ran(route.index, nanos);
  }

  /** It was not run. */
  void countFailure(Session session, RespReply failure) {
    session.frontLoop().executed(session, route, args, 0, failure);
  }

  void writeTo(ByteWriter out) { OperationCodec.write(argsForAnotherNode(), out); }

  boolean mayBePassed() {
    return !isTracked() && !isMonitored() && args.count() <= OperationCodec.PASSED_ARGUMENTS_MAX;
  }

  /** As an operation of its own; see {@link OperationCodec#pass}. */
  Span pass(ByteWriter out) {
    return OperationCodec.pass(argsForAnotherNode(), out);
  }

  private Args argsForAnotherNode() {
    return route.departure == null ? args : route.departure.forAnotherNode(args).by(args.caller());
  }

  @Override
  public byte[] outcomeAfter(byte[] head) {
    return isMostlyStrings()
        ? OperationCodec.measuredOutcome(head, this::writeOutcome)
        : OperationRun.super.outcomeAfter(head);
  }

  private boolean isMostlyStrings() {
    return route.scope == Scope.RANGE || reply instanceof RespReply.Bulk value && value.length() > LONG_VALUE_BYTES;
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    out.varint(nanos).varint(hits).varint(misses).varint(expiredKeys);
    // About its length in RESP: growing in steps would copy it several times.
    if (reply instanceof RespReply.Array && route.scope != Scope.RANGE)
      out.expect((int) Math.min(replyBytes, EXPECTED_BYTES_MAX));
    ReplyCodec.write(reply, out);
    if (scriptReads != null) scriptReads.writeTo(out);
    if (trail != null) trail.writeTo(out);
  }

  @Override
  public String toString() { return route.name; }

  @Override
  public void readOutcome(ByteReader in) { readOutcome(in, false); }

  /** @param inPlace the reply keeps all of the input in memory, so that must hold no other command's outcome */
  void readOutcome(ByteReader in, boolean inPlace) {
    nanos = in.varint();
    hits = (int) in.varint();
    misses = (int) in.varint();
    expiredKeys = (int) in.varint();
    replyBytes = in.remaining();
    reply = inPlace ? ReplyCodec.readInPlace(in) : ReplyCodec.read(in);
    replyBytes -= in.remaining();
    if (scriptReads != null) scriptReads = ScriptReads.readFrom(in);
    if (trail != null) trail.readFrom(in);
    // The outcome does not say it.
    changed = route.mode != Mode.READ && !failed();
  }
}
