package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Wait;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.client.BlockedCommand;
import io.vertikv.resp.session.client.SpreadWait;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.loop.Backoff;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.role.OperationTrait;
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
 * If its keys lie in several regions, it stays at the leader of each ({@link SpreadWait}), and takes its element with a look in its turn.
 *
 * <p>Its time ends here, but it is answered only when the leader has let it go: so nothing is taken for a client that has been told there was nothing.
 * Meanwhile the connection takes no further command.
 */
public final class BlockingOperation extends DataReply implements BlockedCommand, WaitOperation.End {
  public static final CommandError UNBLOCKED = new CommandError("UNBLOCKED client unblocked via CLIENT UNBLOCK");
  private static final long AGAIN_MILLIS = 100;
  /** The first pause after a refused wait in several regions. The refusal has usually corrected a route, and meanwhile the client stands in no line. */
  private static final long FIRST_AGAIN_MILLIS = 2;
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
  /** Where it stays, if its keys lie in one region; null: nowhere. */
  private WaitOperation stay;
  /** The command's wait in several regions, until the look that follows has ended; null: it has none. */
  private SpreadWait spread;
  /** How many of its waits in several regions have failed. */
  private int failedSpreads;
  /** One of several regions has said that there is something. */
  private boolean signalled;
  /** Names its turns; null until it first waits in several regions. */
  private TransactionId ticket;
  /** What the present look runs, if the client has a turn or {@linkplain #inquire inquires}; null otherwise. */
  private WaitRun inTurn;
  /** Of a relative wait, as its first run has found them; see {@link Wait#lastWords}. */
  private List<byte[]> lastWords = List.of();
  /** Under this name it may have been served; null: it was not. */
  private RequestId doubted;
  private boolean over;

  public BlockingOperation(Session session, BoundCommand route, Args args) {
    super(session, route, false);
    this.wait = route.command.waits();
    this.args = args;
    this.run = newRun();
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
    if (alone && !wait.isOptional() && isTimed() && release == null) stay(0);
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

  @Override
  public Mode mode() { return route.mode; }

  @Override
  public void keys(Consumer<byte[]> each) { looking().keys(session.frontEnd().databases().latest(), each); }

  @Override
  public boolean is(OperationTrait trait) { return inTurn == null ? super.is(trait) : inTurn.is(trait); }

  private OperationRun looking() { return inTurn == null ? run : inTurn; }

  @Override
  public void run(Tx tx) {
    began();
    NodeDatabases maps = session.frontEnd().databases();
    looking().run(tx, maps, session.frontEnd().events(), session.frontEnd().config().limits().outputBytesMax());
    if (wait.isRelative(args)) lastWords = run.lastWords(tx, maps.at(tx));
    ended();
    looking().took(ranNanos());
  }

  @Override
  void writeOperation(ByteWriter out) {
    if (inTurn != null) inTurn.writeTo(out);
    else
      run.writeTo(
          OperationCodec.begin(wait.isRelative(args) ? OperationCodec.FIRST_LOOK : OperationCodec.COMMAND, out));
  }

  @Override
  public byte[] outcome() {
    return wait.isRelative(args)
        ? OperationCodec.outcome(out -> OperationCodec.write(run, lastWords, out))
        : OperationCodec.outcome(looking()::writeOutcome);
  }

  @Override
  void recalled(ByteReader outcome) {
    looking().readOutcome(outcome);
    if (wait.isRelative(args)) lastWords = OperationCodec.all(outcome, ByteReader::sized);
  }

  @Override
  public void completed() {
    boolean inquired = doubted != null && inTurn != null;
    doubted = null;
    boolean hadTurn = inTurn != null;
    if (hadTurn) KeyRequests.copyOutcome(inTurn.command(), run);
    inTurn = null;
    endSpread();
    if (run.foundNothing() && wait.isRelative(args)) args = args.endingWith(lastWords);
    // To wait on beside a key that has something would be to look for ever.
    boolean otherType = waits && !signalled && !wait.endsWithKey() && run.reply().is(ErrorKind.WRONG_TYPE);
    if (over) return;
    if (!run.foundNothing() && !otherType) finish(run);
    else if (inquired) lookAgain();
    else if (release != null) let();
    else if (hadTurn) look();
    else stay();
  }

  @Override
  public void failed(RegionFailure failure) {
    // A busy leader still reserves the key. If the client passed its turn on, a later command would take the element.
    if (inTurn != null && failure instanceof RegionFailure.Busy && !over && release == null) {
      session.loop().schedule(AGAIN_MILLIS, this::lookAgain);
      return;
    }
    inTurn = null;
    endSpread();
    if (over) return;
    if (WaitOperation.neverRan(failure) && waits) {
      if (release == null) session.loop().schedule(AGAIN_MILLIS, this::lookAgain);
      else let();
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
    if (nobodyHears || release != null && waits) let();
    else look();
  }

  private void look() {
    run = newRun();
    if (doubted == null) session.frontLoop().submit(this);
    else session.frontLoop().submitAgain(this, doubted);
  }

  /**
   * Asks whether a wait without an answer was served. The command itself would take an element if it was not, perhaps seconds after its client has
   * left. So a step without any effect is sent under the wait's name: the step ends a turn that no client has.
   */
  private void inquire(RequestId name) {
    doubted = name;
    if (session.frontEnd().supports(Feature.RESERVED_TURNS)) {
      List<Integer> keys = new ArrayList<>();
      wait.keys().each(args, keys::add);
      inTurn = new WaitRun(newRun(), keys.getFirst(), waitedNanos(), WaitRun.Step.PASS_TURN, WaitRun.NO_TICKET);
    }
    look();
  }

  private CommandRun newRun() { return new CommandRun(route, args, session.frontEnd().replyMemory()); }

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
    else stay(waitedNanos());
  }

  private long waitedNanos() { return Math.max(1, session.loop().nanoTime() - sinceNanos); }

  private void stay(long waitedNanos) {
    stay = WaitOperation.begin(session, this,
        new WaitRun(newRun(), WaitRun.WHOLE, waitedNanos, WaitRun.Step.WAIT, null), this);
    if (!stay.sent().isRefused()) countAsBlocked();
  }

  /** Only after it is sent to its lines: a client that sees it in blocked_clients must queue behind it. */
  private void countAsBlocked() {
    if (!counted) session.frontEnd().clients().blocked(1);
    counted = true;
  }

  private void stayInSeveralRegions() {
    if (ticket == null) ticket = new TransactionId(session.loop().wallMillis() - waitedNanos() / 1_000_000, sinceNanos);
    spread = new KeyRequests(session, this, newRun(), ticket, this::waitedNanos, new SpreadEnd()).begin();
    countAsBlocked();
  }

  private void endSpread() {
    if (spread != null) spread.close();
    spread = null;
  }

  /** Hears how the wait in several regions ends. */
  private final class SpreadEnd implements KeyRequests.Listener {
    @Override
    public void read(CommandRun done) { finish(done); }

    @Override
    public void ready(WaitRun turn) {
      signalled = true;
      inTurn = turn;
      look();
    }

    @Override
    public void interrupted(boolean failed) {
      if (failed) lookAfterFailedSpread();
      else lookAgain();
    }
  }

  private void lookAfterFailedSpread() {
    session.loop().schedule(Backoff.millisAfter(failedSpreads++, FIRST_AGAIN_MILLIS, AGAIN_MILLIS), this::lookAgain);
  }

  private void tick() {
    long leftMillis = timeoutMillis - (session.loop().nanoTime() - sinceNanos) / 1_000_000;
    if (leftMillis <= 0) release(Release.TIMEOUT);
    else timer = session.loop().schedule(Math.min(leftMillis, TIMER_MILLIS_MAX), this::tick);
  }

  @Override
  public void completed(WaitOperation done) {
    stay = null;
    if (over) return;
    if (done.command().foundNothing()) {
      waits = true;
      lookAgain();
    } else {
      finish(done.command());
    }
  }

  @Override
  public void failed(WaitOperation done, RegionFailure why) {
    stay = null;
    if (over) return;
    if (waits && !(why instanceof RegionFailure.SeveralRegions)) countAsBlocked();
    if (!waits && !(why instanceof RegionFailure.Unknown)) {
      // It was never run: whatever is the matter, a look tells it.
      lookAgain();
    } else if (why instanceof RegionFailure.SeveralRegions) {
      if (release == null) stayInSeveralRegions();
      else let();
    } else if (why instanceof RegionFailure.Unknown && route.mode == Mode.READ) {
      lookAgain();
    } else if (why instanceof RegionFailure.Unknown && done.sent().name() != null) {
      inquire(done.sent().name());
    } else if (why instanceof RegionFailure.Busy) {
      refuse(why);
    } else if (WaitOperation.neverRan(why)) {
      lookAgain();
    } else {
      refuse(why);
    }
  }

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
    if (spread != null && !spread.isDecided()) let();
    else if (stay != null) stay.sent().withdraw();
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
    endSpread();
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
