package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Wait;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.client.BlockedCommand;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A command that waits when it finds nothing: BLPOP. It <em>looks</em>, as any other command does, wherever its keys lie. If there is nothing it
 * <em>stays</em> at their leader, which runs it as soon as somebody has written one of them. Should it come back from there with nothing, because
 * the leader or the region is another one by now, it looks again. Where nothing of the connection is under way it goes to stay at once, and is run there first.
 *
 * <pre>
 *   looks ── found ──────────────────────────────► answered
 *     │ ▲                                             ▲
 *     ▼ └── sent back, or one of several regions      │
 *   stays ── served, or its time is over and it was withdrawn
 * </pre>
 *
 * Its time ends here, but it is answered only when the leader has let it go: so nothing is taken for a client that has been told there was nothing.
 * Meanwhile the connection takes no further command.
 */
public final class BlockingOperation extends DataReply implements BlockedCommand, WaitOperation.End {
  public static final CommandError UNBLOCKED = new CommandError("UNBLOCKED client unblocked via CLIENT UNBLOCK");
  private static final long AGAIN_MILLIS = 100;
  /** What an awaited key takes here and at its leader, beside three copies of its name; measured: 584. */
  private static final int KEY_BYTES = 600;
  public static final long TIMER_MILLIS_MAX = 86_400_000;

  private final Wait wait;
  private Args args;
  private final long sinceNanos;
  private CommandRun run;
  /** It has begun to wait: its keys are registered, and its timeout runs. */
  private boolean blocked;
  /** It is included in blocked_clients. */
  private boolean counted;
  /** It was run, and found nothing. From there on what is in its way is waited for. */
  private boolean waits;
  private long timeoutMillis;
  private Loop.Cancellable timer;
  private Release release;
  /** What it is answered when it is released with an error. */
  private CommandError error = UNBLOCKED;
  /** CLIENT UNBLOCK hears whether it was in time. */
  private Consumer<Boolean> unblocker;
  /** Where it stays; several where its keys lie in several regions. */
  private final List<WaitOperation> stays = new ArrayList<>(1);
  private boolean spreads;
  /** One of several regions has said that there is something. */
  private boolean signalled;
  /** The position of the key for which it has a turn; {@link WaitRun#WHOLE}: it has none. */
  private int turnAt = WaitRun.WHOLE;
  /** Of a relative wait, as its first run has found them; see {@link Wait#lastWords}. */
  private List<byte[]> lastWords = List.of();
  /** Under this name it may have been served; null: it was not. */
  private RequestId doubted;
  private boolean over;

  public BlockingOperation(Session session, BoundCommand route, Args args) {
    super(session, route, false);
    this.wait = route.command.waits();
    this.args = args;
    this.run = new CommandRun(route, args, session.frontEnd().replyMemory());
    this.sinceNanos = session.loop().nanoTime();
  }

  /** What the command keeps in memory while it waits. */
  public static long bytesOf(Args args) {
    // Nearly all arguments are keys, or belong to one.
    return 3 * args.totalBytes() + (long) KEY_BYTES * (args.count() - 2);
  }

  /** It has its place in the line of replies. */
  public void begin() {
    boolean alone = !session.hasEarlier();
    session.intake().waits(bytesOf(args));
    session.blocks(this);
    // Its time may be over by now: then it must not be sent where nobody would withdraw it.
    if (alone && !wait.isOptional() && isTimed() && release == null) stay(WaitRun.WHOLE, 0);
    else session.frontLoop().submit(this);
  }

  /** False: what it says of its time is an error, or comes behind another one. */
  private boolean isTimed() {
    try {
      block();
      return true;
    } catch (CommandError malformed) {
      return false;
    }
  }

  @Override
  public boolean isBlocked() { return blocked && !over; }

  // It looks.

  @Override
  public Mode mode() { return route.mode; }

  @Override
  public void keys(Consumer<byte[]> each) { run.keys(session.frontEnd().databases().latest(), each); }

  @Override
  public void run(Tx tx) {
    began();
    Databases databases = session.frontEnd().databases().at(tx);
    run.run(tx, databases, session.frontEnd().events(), session.frontEnd().config().limits().outputBytesMax());
    if (wait.isRelative(args)) lastWords = run.lastWords(tx, databases);
    ended();
    run.took(ranNanos());
  }

  @Override
  void writeOperation(ByteWriter out) {
    run.writeTo(OperationCodec.begin(wait.isRelative(args) ? OperationCodec.FIRST_LOOK : OperationCodec.COMMAND, out));
  }

  @Override
  public byte[] outcome() {
    return wait.isRelative(args)
        ? OperationCodec.outcome(out -> OperationCodec.write(run, lastWords, out))
        : OperationCodec.outcome(run::writeOutcome);
  }

  @Override
  void recalled(ByteReader outcome) {
    run.readOutcome(outcome);
    if (wait.isRelative(args)) lastWords = OperationCodec.all(outcome, ByteReader::sized);
  }

  @Override
  public void completed() {
    doubted = null;
    passTurn();
    if (run.foundNothing() && wait.isRelative(args)) args = args.endingWith(lastWords);
    // To wait on beside a key that has something would be to look for ever.
    boolean otherType = waits && !signalled && !wait.endsWithKey() && run.reply().is(ErrorKind.WRONG_TYPE);
    if (over) return;
    if (!run.foundNothing() && !otherType) finish(run);
    else if (release != null) let();
    else stay();
  }

  @Override
  public void failed(RegionFailure failure) {
    passTurn();
    if (over) return;
    if (neverRan(failure) && (waits || doubted != null)) {
      if (release == null) session.loop().schedule(AGAIN_MILLIS, this::lookAgain);
      else if (doubted == null) let();
      else refuse(new RegionFailure.Unknown("its leader was lost, and no other one could be asked in time"));
    } else {
      refuse(failure);
    }
  }

  private void refuse(RegionFailure failure) {
    RespReply reply = RespReply.error(Errors.text(failure));
    run.countFailure(session, reply);
    end(reply);
  }

  private void lookAgain() {
    if (over) return;
    boolean nobodyHears = release == Release.CLOSE || release == Release.GONE;
    if (nobodyHears || release != null && waits && doubted == null) let();
    else look();
  }

  private void look() {
    run = new CommandRun(route, args, session.frontEnd().replyMemory());
    if (doubted == null) session.frontLoop().submit(this);
    else session.frontLoop().submitAgain(this, doubted);
  }

  /** What keeps a command that waits from running keeps it only for a while. */
  private static boolean neverRan(RegionFailure failure) {
    return switch (failure) {
      case RegionFailure.NotLeader _, RegionFailure.Unavailable _, RegionFailure.EpochNotMatch _,
          RegionFailure.OtherSettings _, RegionFailure.SeveralRegions _, RegionFailure.LockTimeout _,
          RegionFailure.Conflict _, RegionFailure.Busy _ ->
        true;
      case RegionFailure.Unknown _, RegionFailure.TooOld _, RegionFailure.Deadlock _, RegionFailure.IdleTimeout _,
          RegionFailure.DiskFull _, RegionFailure.Defect _, RegionFailure.TooLarge _ ->
        false;
    };
  }

  // It stays.

  private void block() {
    timeoutMillis = wait.timeoutMillis(args);
    blocked = true;
    lightens();
    session.frontEnd().clients().waitedKeys().add(args, wait.keys(), timeoutMillis > 0);
    if (timeoutMillis > 0) tick();
  }

  private void stay() {
    waits = true;
    signalled = false;
    if (!blocked) block();
    if (release != null) let();
    else if (spreads) wait.keys().each(args, this::stay);
    else stay(WaitRun.WHOLE);
  }

  private void stay(int only) { stay(only, Math.max(1, session.loop().nanoTime() - sinceNanos)); }

  private void stay(int only, long waitedNanos) {
    boolean inTurn = only != WaitRun.WHOLE && session.frontEnd().supports(Feature.WAITING_IN_TURN);
    stays.add(send(only, waitedNanos, inTurn && route.mode != Mode.READ ? WaitRun.Turn.TAKES : WaitRun.Turn.NONE));
    // Only after it is sent: a client on another loop that sees it in blocked_clients must queue behind it.
    if (!counted) session.frontEnd().clients().blocked(1);
    counted = true;
  }

  private WaitOperation send(int only, long waitedNanos, WaitRun.Turn turn) {
    CommandRun command = new CommandRun(route, args, session.frontEnd().replyMemory());
    return WaitOperation.begin(session, new WaitRun(command, only, waitedNanos, turn), this);
  }

  private void passTurn() {
    pass(turnAt);
    turnAt = WaitRun.WHOLE;
  }

  /** If that is lost, the leader ends the turn after a second. */
  private void pass(int keyAt) {
    if (keyAt != WaitRun.WHOLE) send(keyAt, 1, WaitRun.Turn.PASSES);
  }

  private void tick() {
    long leftMillis = timeoutMillis - (session.loop().nanoTime() - sinceNanos) / 1_000_000;
    if (leftMillis <= 0) release(Release.TIMEOUT);
    else timer = session.loop().schedule(Math.min(leftMillis, TIMER_MILLIS_MAX), this::tick);
  }

  @Override
  public void completed(WaitOperation stay) {
    if (over || !stays.remove(stay)) {
      pass(stay.turnAt());
      return;
    }
    boolean served = !stay.command().foundNothing();
    if (spreads) {
      turnAt = stay.turnAt();
      signalled = served;
      withdrawAll();
      lookAgain();
    } else if (served) {
      finish(stay.command());
    } else {
      waits = true;
      lookAgain();
    }
  }

  @Override
  public void failed(WaitOperation stay, RegionFailure why) {
    if (over || !stays.remove(stay)) return;
    if (spreads) {
      withdrawAll();
      session.loop().schedule(AGAIN_MILLIS, this::lookAgain);
    } else if (!waits && !(why instanceof RegionFailure.Unknown)) {
      // It was never run: whatever is the matter, a look tells it.
      lookAgain();
    } else if (why instanceof RegionFailure.SeveralRegions) {
      spreads = true;
      stay();
    } else if (why instanceof RegionFailure.Unknown && route.mode == Mode.READ) {
      lookAgain();
    } else if (why instanceof RegionFailure.Unknown && stay.sent().name() != null) {
      doubted = stay.sent().name();
      look();
    } else if (why instanceof RegionFailure.Busy) {
      refuse(why);
    } else if (neverRan(why)) {
      lookAgain();
    } else {
      refuse(why);
    }
  }

  /** What comes of them is not heard any more: they have taken nothing. */
  private void withdrawAll() {
    for (WaitOperation each : stays) each.sent().withdraw();
    stays.clear();
    spreads = false;
  }

  // Its end.

  @Override
  public void unblock(Release how, Consumer<Boolean> told) {
    if (!isBlocked() || release != null) {
      told.accept(false);
      return;
    }
    unblocker = told;
    release(how);
  }

  @Override
  public void release(Release how) {
    if (over || release != null) return;
    release = how;
    if (spreads) {
      withdrawAll();
      let();
    } else {
      for (WaitOperation each : stays) each.sent().withdraw();
    }
  }

  @Override
  public void checkAgain() {
    CommandError refusal = over || release != null ? null : session.login().refusal(route, args, false);
    if (refusal == null) return;
    error = refusal;
    release(Release.ERROR);
  }

  @Override
  public void leave() {
    if (over) return;
    release(Release.GONE);
    if (!over) close();
  }

  /** Nothing was taken. */
  private void let() {
    switch (release) {
      case TIMEOUT -> {
        run.count(session);
        end(RespReply.NIL_ARRAY);
      }
      case ERROR -> {
        RespReply reply = RespReply.error(error.text());
        run.countFailure(session, reply);
        end(reply);
      }
      case CLOSE -> {
        session.closeAfterReplies();
        end(RespReply.NIL_ARRAY);
      }
      case GONE -> close();
    }
  }

  private void finish(CommandRun done) {
    if (release == Release.TIMEOUT || release == Release.ERROR) release = null;
    done.count(session);
    end(done.reply());
  }

  private void end(RespReply reply) {
    close();
    if (blocked) waited();
    answer(reply);
    session.unblocked();
  }

  private void close() {
    over = true;
    passTurn();
    session.intake().waits(0);
    if (timer != null) timer.cancel();
    if (counted) session.frontEnd().clients().blocked(-1);
    if (blocked) {
      session.frontEnd().clients().waitedKeys().remove(args, wait.keys(), timeoutMillis > 0);
    }
    if (unblocker != null) unblocker.accept(release != null);
  }

  /** One that ends with its connection has no reply. */
  @Override
  public boolean silent() {
    return super.silent() || release == Release.CLOSE && reply() == RespReply.NIL_ARRAY;
  }
}
