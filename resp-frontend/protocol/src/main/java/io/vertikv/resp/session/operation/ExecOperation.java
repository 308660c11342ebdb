package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.CommandAudit;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.session.CachedReads;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.SessionTracking;
import io.vertikv.resp.session.client.WatchedKey;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.MultiBlock;
import io.vertikv.resp.table.MultiBlock.Queued;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * EXEC: the whole block as one operation. Its data commands run together ({@link BlockRun}). Session commands of the block run
 * when the operation has completed, in their order, on the session's loop; none of them depends on data, and of all of them
 * only SELECT and SCRIPT matter to the data commands, so it is looked up beforehand which database each command will find selected,
 * and which scripts ({@link BlockScripts}).
 * PUBLISH runs with the data commands, so that its message leaves in the order of the commits. A query of an index is a session
 * command that does look at the data; see {@link LateCommands} for what may stand behind it.
 */
public final class ExecOperation extends DataReply {
  private static final RespReply NOT_KILLED = RespReply.error("ERR no client was killed, since SLAVEOF was refused");

  private final List<Queued> commands;
  /** Of the commands, those on data. */
  private final List<Queued> onData;
  /** The positions of the {@link LateCommands}, which are not among those. */
  private final BitSet late;
  private final boolean publishesWithData;
  /** Null: no session command changes or reads the cache of scripts. */
  private final BlockScripts scripts;
  private final BlockRun run;
  /** Null: the audit log records none of its commands on data. */
  private CommandAudit audit;
  private final long bytes;
  /** See {@link io.vertikv.resp.session.LinkOrder}. */
  private final boolean standsAlone;
  private final RespReply[] outcomes;
  /** Of session commands: what the replies on data have left. */
  private long replyBytesLeft;
  private long sessionReplyBytes;

  public ExecOperation(Session session, BoundCommand route, MultiBlock block, List<WatchedKey> watched) {
    super(session, route, false);
    bytes = block.bytes();
    outcomes = new RespReply[block.commands().size()];
    commands = prepared(block.commands());
    late = LateCommands.positionsIn(commands);
    publishesWithData = block.publishesWithData() && session.frontEnd().supports(Feature.PUBLISHING_BLOCKS);
    onData = IntStream.range(0, outcomes.length).filter(this::isOnData).mapToObj(commands::get).toList();
    scripts = BlockScripts.of(commands, outcomes, session.frontEnd().routes(),
        session.frontEnd().config().limits().blockBytesMax());
    run = new BlockRun(session.frontEnd().replyMemory(), session.loop(), watched,
        scripts == null
            ? onData
            : IntStream.range(0, outcomes.length).filter(this::isOnData).mapToObj(this::toRun).toList());
    // The check of a watched key sees linked writes too.
    boolean alone = !watched.isEmpty() && session.state().linkOrder().hasWrites();
    for (Queued each : onData) alone |= session.state().linkOrder().admit(each.route());
    standsAlone = alone;
    for (int i = 0; i < onData.size() && audit == null; i++) audit = session.login().audit(onData.get(i).route(), true);
    configure(run);
    replyBytesLeft = session.frontEnd().config().limits().outputBytesMax();
  }

  private void configure(BlockRun part) {
    if (session.frontEnd().monitorsScripts()) part.monitor();
    countCalls(part);
    if (part.hasScripts()) reportScripts(part);
    if (audit != null) auditScripts(part);
    if (untouched) part.leaveUntouched();
  }

  /** Each in its database. One that the user may not run any more has its outcome. */
  private List<Queued> prepared(List<Queued> queued) {
    List<Queued> placed = new ArrayList<>(queued.size());
    int db = session.db();
    for (Queued each : queued) {
      CommandError refusal = session.login().refusalInBlock(each.route(), each.args());
      if (refusal != null) outcomes[placed.size()] = RespReply.error(refusal.text());
      placed.add(new Queued(each.route(), session.login().sign(each.route(), each.args().in(db))));
      if (refusal == null && each.route().name.equals("select"))
        db = session.frontEnd().databases().selectedBy(each.args(), db);
    }
    return placed;
  }

  private Queued toRun(int at) { return scripts == null ? commands.get(at) : scripts.toRun(at); }

  private boolean isOnData(int at) {
    BoundCommand queued = commands.get(at).route();
    return (queued.handler != null || queued.publishes && publishesWithData) && outcomes[at] == null && !late.get(at);
  }

  /** True if the connection's later commands wait for this block. */
  private boolean hasSession() {
    return publishesWithData || onData.size() < commands.size();
  }

  /** Takes its place in the line and sets out. */
  public void start() {
    session.enqueue(this, bytes);
    if (hasSession()) session.intake().hold();
    if (hasSession() || session.state().subscriptions() != null) session.delivery().keepMessagesBehind(this);
    if (run.isEmpty()) finish(0);
    else session.frontLoop().submit(this);
  }

  @Override
  public Mode mode() { return run.mode(); }

  @Override
  public long argumentBytes() { return bytes; }

  @Override
  CachedReads reads(SessionTracking tracking) { return CachedReads.of(commands, tracking); }

  @Override
  void trackScripts() { run.commands().forEach(CommandRun::track); }

  @Override
  public boolean is(OperationTrait trait) {
    if (standsAlone && trait == OperationTrait.MAY_NEED_OTHER_KEYS) return true;
    if (trait != OperationTrait.MAY_CLOSE_REGIONS) return run.is(trait);
    return onData.stream().allMatch(queued -> queued.route().mayCloseRegions());
  }

  @Override
  public void keys(Consumer<byte[]> each) { run.keys(session.frontEnd().databases().latest(), each); }

  @Override
  public void routingKeys(Consumer<byte[]> each) { run.routingKeys(session.frontEnd().databases().latest(), each); }

  @Override
  public void watchedKeys(Consumer<byte[]> each) { run.watchedKeys(session.frontEnd().databases().latest(), each); }

  @Override
  public void run(Tx tx) {
    began();
    run.run(tx, session.frontEnd().databases(), session.frontEnd().events(), replyBytesMax());
    replies(run.replyBytes());
    ended();
  }

  @Override
  void writeOperation(ByteWriter out) { run.writeOperation(out); }

  @Override
  public byte[] outcome() { return OperationCodec.outcome(run::writeOutcome); }

  @Override
  void recalled(ByteReader outcome) {
    run.readOutcome(outcome);
    replies(run.replyBytes());
  }

  @Override
  public void completed() {
    if (run.touched()) {
      end(RespReply.NIL_ARRAY);
      return;
    }
    if (run.fenceError() instanceof CommandError refusal) {
      end(RespReply.error(Errors.execAborted(refusal).text()));
      return;
    }
    int at = 0;
    for (CommandRun command : run.commands()) {
      while (!isOnData(at)) at++;
      command.countAs(session, commands.get(at).route(), commands.get(at).args());
      if (audit != null) command.showTo(audit);
      command.reportReads(tracked);
      outcomes[at++] = command.reply();
      if (hasSession()) replyBytesLeft = BlockRun.left(replyBytesLeft, lengthOf(command.reply()));
    }
    finish(0);
  }

  /** Runs the session commands from here on, waiting for those that answer later. */
  private void finish(int from) {
    for (int i = from; i < outcomes.length; i++) {
      if (outcomes[i] != null) {
        if (scripts != null) scripts.restoreText(i, outcomes[i]);
        continue;
      }
      if (late.get(i)) {
        runLate(i);
        return;
      }
      Queued queued = commands.get(i);
      outcomes[i] = fitting(session.runInExec(queued.route(), queued.args()));
      if (outcomes[i] == SessionCommand.LATER) {
        int at = i;
        session.takeAnswer().then(reply -> {
          outcomes[at] = fitting(reply);
          if (reply instanceof RespReply.Failure && queued.route().name.equals("slaveof")) skipKills(at + 1);
          finish(at + 1);
        });
        return;
      }
    }
    if (scripts != null) scripts.correct(outcomes);
    replies(run.replyBytes() + sessionReplyBytes);
    end(RespReply.array(Arrays.asList(outcomes)));
  }

  private void runLate(int from) {
    int[] positions = IntStream.range(from, late.nextClearBit(from)).filter(at -> outcomes[at] == null).toArray();
    BlockRun later = new BlockRun(session.frontEnd().replyMemory(), session.loop(), List.of(),
        IntStream.of(positions).mapToObj(this::toRun).toList());
    configure(later);
    if (tracked != null && tracked.reads().ofScripts()) later.commands().forEach(CommandRun::track);
    long bytesMax = Math.min(replyBytesLeft, replyBytesMax());
    session.frontLoop().submit(new LateCommands(this, session, later, bytesMax, () -> {
      for (int i = 0; i < positions.length; i++) {
        CommandRun command = later.commands().get(i);
        Queued sent = commands.get(positions[i]);
        command.countAs(session, sent.route(), sent.args());
        command.reportReads(tracked);
        outcomes[positions[i]] = fitting(command.reply());
      }
      finish(from);
    }));
  }

  /** Sentinel sends SLAVEOF and CLIENT KILL in one block, and again every few seconds for as long as it is refused. */
  private void skipKills(int from) {
    for (int i = from; i < outcomes.length; i++)
      if (outcomes[i] == null && commands.get(i).route().name.equals("client|kill")) outcomes[i] = NOT_KILLED;
  }

  /** Session commands with long replies have done nothing else. */
  private RespReply fitting(RespReply reply) {
    long length = lengthOf(reply);
    if (length > replyBytesLeft) return RespReply.error(Errors.REPLY_TOO_LARGE.text());
    replyBytesLeft = BlockRun.left(replyBytesLeft, length);
    sessionReplyBytes += length;
    return reply;
  }

  private long lengthOf(RespReply reply) { return RespEncoder.lengthUpTo(reply, replyBytesLeft); }

  @Override
  public void failed(RegionFailure failure) {
    RespReply reply = RespReply.error(Errors.text(failure));
    if (audit != null) for (Queued each : onData) audit.ended(each.route(), each.args(), reply);
    session.frontLoop().statistics().error(((RespReply.Failure) reply).text());
    end(reply);
  }

  private void end(RespReply reply) {
    FrontLoop frontLoop = session.frontLoop();
    if (frontLoop.frontEnd().clients().isMonitored()) frontLoop.monitors().ranBlock(session, route);
    answer(reply);
    if (hasSession()) session.intake().release();
  }
}
