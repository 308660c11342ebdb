package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.output.ReplyMemory;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/**
 * A command on the whole key space when that is several regions: each runs the command on what it has, and a {@link Shares} joins their
 * replies. It is no snapshot of all regions. But it stays with the stored database that it has found in the first one, so databases that
 * are swapped meanwhile are not mixed.
 */
final class KeyspaceWalk implements FanOut.Task<ShareRun, RegionFailure> {
  private final Session session;
  private final CommandRun command;
  /** The database of the shares' arguments is stored under that name by these settings. */
  private final SharedSettings settings;
  private final Shares shares;
  private final Runnable over;
  private long nanos;
  /** Of the names that were gathered so far; counted among the node's replies. */
  private long bytes;
  /** The answers with names that wait for their turn; counted among the node's replies too. */
  private final PriorityQueue<ShareRun> waiting = new PriorityQueue<>(
      Comparator.comparing(ShareRun::from, Arrays::compareUnsigned));
  private long waitingBytes;
  /** The walk has ended, so a late answer is not kept. */
  private boolean released;
  private boolean sharesAreLong;
  /** A region that can have keys has answered, and so has confirmed the settings. Until then one region is asked at a time. */
  private boolean someDone;
  /** The ranges that have answered {@link ShareRun#LATER}. */
  private final List<KeyRange> postponed = new ArrayList<>();
  /** What has ended the walk before its reply was complete; null: nothing. */
  private RespReply refusal;

  private KeyspaceWalk(Session session, CommandRun command, SharedSettings settings, Shares shares, Runnable over) {
    this.session = session;
    this.command = command;
    this.settings = settings;
    this.shares = shares;
    this.over = over;
  }

  /** @param over told once, never within this call: the command has its reply */
  static void start(Session session, CommandRun command, Runnable over) {
    SharedSettings settings = session.frontEnd().databases().settings();
    int db = session.frontEnd().databases().of(settings).stored(command.args().db());
    Shares shares;
    try {
      shares = Shares.of(command.route(), command.args().in(db), settings, session.frontLoop());
    } catch (CommandError error) {
      command.walked(RespReply.error(error.text()), 0, 0);
      session.loop().execute(over);
      return;
    }
    new KeyspaceWalk(session, command, settings, shares, over).cover(shares.ranges);
  }

  private void cover(List<KeyRange> ranges) {
    postponed.clear();
    FanOut.over(ranges, session.frontEnd().regionRoutes(), this).start(this::ended, this::fail);
  }

  @Override
  public LoopPromise<FanOut.Answer<ShareRun>, RegionFailure> visit(KeyRange part) {
    if (someDone && shares.flushesParts()) return send(flush(part, true)).map(answer -> within(part, answer));
    long database = someDone ? ShareRun.AS_STORED : settings.number() + 1;
    return send(new ShareRun(part.start(), database, share(shares.args)));
  }

  @Override
  public LoopPromise<FanOut.Answer<ShareRun>, RegionFailure> visitAhead(KeyRange part) {
    return someDone ? send(shareAhead(part)) : visit(part);
  }

  private ShareRun shareAhead(KeyRange part) {
    return shares.flushesParts()
        ? flush(part, false)
        : new ShareRun(part.start(), ShareRun.AS_STORED, share(shares.argsAhead(part.start())));
  }

  @Override
  public int batchWindow(int taken) { return !someDone || sharesAreLong ? 0 : shares.batchWindow(taken); }

  @Override
  public LoopPromise<Map<Integer, FanOut.Answer<ShareRun>>, RegionFailure> visitInBatch(List<KeyRange> parts) {
    return VisitOperation.sendInBatch(session, parts.stream().map(this::shareAhead).toList()).map(answers -> {
      answers.values().forEach(answer -> arrived(answer.value()));
      return answers;
    });
  }

  /**
   * A flush deletes no key outside its part, since a second deletion would take what was written after the first. A region that reaches
   * beyond the part declines at first. The second visit covers as much of it as is not flushed, so the keys that it must count are few.
   */
  private ShareRun flush(KeyRange part, boolean cutsRegion) {
    return ShareRun.flush(new ShareRun.FlushedPart(part, cutsRegion), share(shares.args));
  }

  private static FanOut.Answer<ShareRun> within(KeyRange part, FanOut.Answer<ShareRun> answer) {
    return FanOut.reaches(answer.end(), part.end()) ? new FanOut.Answer<>(answer.value(), part.end()) : answer;
  }

  @Override
  public boolean isDeclined(ShareRun run) {
    return writes() ? run.reply().equals(ShareRun.MERGED) : !shares.acceptsAhead(run.reply());
  }

  private CommandRun share(Args args) {
    return new CommandRun(command.route(), args, session.frontEnd().replyMemory());
  }

  private LoopPromise<FanOut.Answer<ShareRun>, RegionFailure> send(ShareRun run) {
    return VisitOperation.send(session, run).map(answer -> {
      arrived(answer.value());
      return answer;
    });
  }

  private void arrived(ShareRun run) {
    if (released || !(run.reply() instanceof RespReply.Array)) return;
    long share = run.command().replyBytes();
    sharesAreLong |= share > ReplyMemory.SHORT_BYTES;
    waiting.add(run);
    waitingBytes += share;
    session.frontEnd().replyMemory().use(share);
  }

  /** Releases the answers that begin before the end: the fan-out has taken or dropped them. */
  private void releaseBefore(byte[] end) {
    while (!waiting.isEmpty() && !FanOut.reaches(waiting.peek().from(), end)) {
      long share = waiting.remove().command().replyBytes();
      waitingBytes -= share;
      session.frontEnd().replyMemory().use(-share);
    }
  }

  private void releaseAll() {
    released = true;
    session.frontEnd().replyMemory().use(-bytes - waitingBytes);
    waiting.clear();
    waitingBytes = 0;
  }

  /** An answer takes its memory before it can be refused, so long ones come one at a time. */
  @Override
  public int window(int taken) { return !someDone || sharesAreLong ? 1 : shares.window(taken); }

  @Override
  public boolean writes() { return command.mode() != Mode.READ; }

  @Override
  public void askStores(KeyRange rest, Consumer<List<KeyRange>> gaps) {
    if (someDone) shares.askStores(rest, gaps);
    else gaps.accept(List.of(rest));
  }

  @Override
  public boolean take(ShareRun run, KeyRange covered) {
    releaseBefore(covered.end());
    nanos += run.command().nanos();
    refusal = refusalOf(run);
    if (run.reply().equals(ShareRun.LATER)) postponed.add(covered);
    someDone = someDone || !KeySpaces.UNITS.isLeftOutOfSettings(covered);
    return refusal == null && shares.take(run.reply(), covered.end());
  }

  private RespReply refusalOf(ShareRun run) {
    RespReply reply = run.reply();
    if (reply.equals(ShareRun.ONLY_AT_ONCE) || reply.equals(ShareRun.MERGED)) return reply;
    if (reply instanceof RespReply.Failure failure) {
      if (isHalfDone()) return halfDone(failure.text());
      // Where only its own names are in the way, it is of no use to ask again.
      boolean alone = bytes > 0 && session.frontEnd().replyMemory().bytes() == bytes + waitingBytes;
      return alone && run.command().foundNoRoom() ? RespReply.error(Errors.REPLY_EXCEEDS_MEMORY.text()) : reply;
    }
    return reply instanceof RespReply.Array ? takeRoom(run.command().replyBytes()) : null;
  }

  /** Returns the refusal if there is no room, else null. */
  private RespReply takeRoom(long share) {
    ReplyMemory memory = session.frontEnd().replyMemory();
    bytes += share;
    memory.use(share);
    return bytes <= ReplyMemory.SHORT_BYTES || memory.hasRoom()
        ? null
        : RespReply.error(memory.refuse(bytes + waitingBytes).text());
  }

  private void ended(FanOut.End how) {
    if (how == FanOut.End.OVERLAPPED || ShareRun.MERGED.equals(refusal)) startAgain();
    else if (refusal == null && !postponed.isEmpty()) cover(List.copyOf(postponed));
    else end(refusal == null ? shares.reply() : refusal);
  }

  private void fail(RegionFailure failure) {
    if (failure instanceof RegionFailure.OtherSettings(SharedSettings current)) {
      session.frontEnd().databases().learn(current);
      startAgain();
      return;
    }
    end(isHalfDone() ? halfDone(failure.toString()) : RespReply.error(Errors.text(failure)));
  }

  private boolean isHalfDone() { return someDone && command.route().mayWrite(); }

  /** Any other error would tell the client that nothing was done. */
  private static RespReply halfDone(String reason) {
    return RespReply
        .error(Errors.text(new RegionFailure.Unknown("It was done in some regions before it failed: " + reason)));
  }

  private void startAgain() {
    releaseAll();
    start(session, command, over);
  }

  private void end(RespReply reply) {
    releaseAll();
    command.walked(reply, bytes, nanos);
    over.run();
  }
}
