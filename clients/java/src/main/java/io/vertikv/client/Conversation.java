package io.vertikv.client;

import io.vertikv.client.bus.BusMessage;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/**
 * The commands of one transaction. They run in the order of the calls; those that come while an answer is awaited are sent
 * together after it. If an answer is lost or the client refuses a command, the transaction fails, because a commit would
 * apply only a part of it.
 */
final class Conversation {
  private static final int WAITING_MAX = 10_000;
  private static final long WAITING_BYTES_MAX = BusMessage.BYTES_MAX;
  /** Writes are held back until there are so many commands or bytes. */
  private static final int HELD_MAX = 256;
  private static final long HELD_BYTES_MAX = 256 << 10;
  /** An exchange takes no further command once it has so many commands or bytes. */
  private static final int EXCHANGE_MAX = 1_000;
  private static final long EXCHANGE_BYTES_MAX = 4 << 20;
  /** Shared, because a stack trace for each end costs a short transaction a twentieth of its time. */
  private static final VertikvException ENDED = alreadyEnded();

  /** What a command means for the commit. */
  enum Use {
    BEGIN,
    /** Reads one key, and so at one moment. */
    ATOMIC_READ,
    READ,
    /** Writes, locks, or may do so. */
    WRITE,
    /** Sets a savepoint, returns to one, or releases one. */
    SAVEPOINT,
    END
  }

  /**
   * @param promise null: nobody waits for the reply, so the command is held back
   * @param next for a command that works in pages, makes the next one from a reply, or null after the last page
   */
  private record Asked(List<Buffer> command, Use use, Promise<Reply> promise, Function<Reply, List<Buffer>> next) {
    void fail(VertikvException why) {
      if (promise != null) promise.fail(why);
    }
  }

  private final RawLine line;
  private final RawLine.Link link;
  /** Any error reply fails the transaction. */
  private final boolean strict;
  private final Deque<Asked> waiting = new ArrayDeque<>();
  private long waitingBytes;
  /** Of the waiting commands, those with a promise. */
  private int awaited;
  private boolean asking;
  private boolean sentAny;
  private boolean wrote;
  /** A read that is not atomic counts twice. */
  private long reads;
  private boolean ended;
  private VertikvException over;

  Conversation(RawLine line, boolean strict) {
    this.line = line;
    this.link = line.link();
    this.strict = strict;
  }

  /** Queues BEGIN, which goes out with the first command that is awaited. The future only completes after that. */
  Future<Reply> beginLater(List<Buffer> command) {
    Asked begin = new Asked(command, Use.BEGIN, Promise.promise(), null);
    synchronized (this) {
      queue(begin, false);
      awaited = 0;
    }
    return begin.promise().future();
  }

  /** Sends BEGIN if it is still queued. */
  void beginNow() { send(true); }

  Future<Reply> ask(List<Buffer> command, Use use) { return add(new Asked(command, use, Promise.promise(), null)); }

  /** A write in pages. Later commands wait for its last page. */
  Future<Reply> askInPages(List<Buffer> first, Function<Reply, List<Buffer>> next) {
    return add(new Asked(first, Use.WRITE, Promise.promise(), next));
  }

  /** Holds a command back and succeeds at once. If too much is held, sends it all and succeeds with the answer. */
  Future<Void> hold(List<Buffer> command, Use use) {
    boolean full;
    synchronized (this) {
      full = waiting.size() >= HELD_MAX || waitingBytes + Command.bytes(command) >= HELD_BYTES_MAX;
    }
    return add(new Asked(command, use, full ? Promise.promise() : null, null)).mapEmpty();
  }

  /** Fails the transaction, unless it has ended. */
  Future<Void> abort(VertikvException why) {
    synchronized (this) {
      if (ended) return Future.failedFuture(alreadyEnded());
      if (over != null) return Future.failedFuture(over);
      over = why;
    }
    discard(why);
    return Future.failedFuture(why);
  }

  Future<Reply> end(String command) { return ask(Command.words(command), Use.END); }

  /**
   * Commits with as few round trips as possible. A transaction that wrote nothing needs no check if all its reads are of one
   * moment, and a serializable one that consists of one write is that write.
   *
   * @param readsSnapshot the transaction reads at its start
   */
  Future<Void> commit(boolean readsSnapshot) {
    boolean needsNoCommit;
    Asked onlyWrite;
    synchronized (this) {
      boolean quiet = !ended && over == null && !asking && awaited == 0;
      needsNoCommit = quiet && !wrote && (readsSnapshot || reads <= 1);
      onlyWrite = quiet && wrote && !sentAny && !readsSnapshot && waiting.size() == 2 ? waiting.getLast() : null;
      ended |= needsNoCommit || onlyWrite != null;
    }
    if (!needsNoCommit && onlyWrite == null) return end("COMMIT").mapEmpty();
    discard(ENDED);
    return needsNoCommit ? Future.succeededFuture() : line.ask(onlyWrite.command(), RawLine.Effect.WRITE).mapEmpty();
  }

  /** Drops what has not been sent. Waits for the node only if the transaction may hold locks. */
  Future<Void> rollBack() {
    boolean mayHoldLocks;
    List<Asked> dropped;
    synchronized (this) {
      if (ended) return Future.succeededFuture();
      mayHoldLocks = over == null && sentAny && (wrote || asking);
      dropped = takeAll();
      if (!mayHoldLocks) ended = true;
    }
    Future<Void> done = mayHoldLocks ? end("ROLLBACK").<Void>mapEmpty().otherwiseEmpty() : Future.succeededFuture();
    if (!mayHoldLocks) discard(ENDED);
    dropped.forEach(asked -> asked.fail(alreadyEnded()));
    return done;
  }

  private Future<Reply> add(Asked asked) {
    VertikvException refused;
    synchronized (this) {
      if (ended) return Future.failedFuture(alreadyEnded());
      if (over != null) return Future.failedFuture(over);
      refused = refusal(asked);
      if (refused != null) over = refused;
      else queue(asked, false);
    }
    if (refused != null) {
      discard(refused);
      return Future.failedFuture(refused);
    }
    if (asked.promise() == null) return Future.succeededFuture();
    send(false);
    return asked.promise().future();
  }

  private VertikvException refusal(Asked asked) {
    if (asked.use() == Use.END) return null;
    long bytes = Command.bytes(asked.command());
    if (bytes >= WAITING_BYTES_MAX) return Command.tooLarge();
    if (waiting.size() < WAITING_MAX && waitingBytes + bytes <= WAITING_BYTES_MAX) return null;
    return new VertikvException(FailureCode.BUSY, "BUSY More than " + WAITING_MAX + " commands or " + WAITING_BYTES_MAX
        + " bytes wait for earlier ones, so the transaction is discarded. Nothing was done.");
  }

  private void queue(Asked asked, boolean first) {
    if (first) waiting.addFirst(asked);
    else waiting.addLast(asked);
    waitingBytes += Command.bytes(asked.command());
    if (asked.promise() != null) awaited++;
    ended |= asked.use() == Use.END;
    wrote |= asked.use() == Use.WRITE;
    reads += asked.use() == Use.ATOMIC_READ ? 1 : asked.use() == Use.READ ? 2 : 0;
  }

  private void send(boolean begins) {
    List<Asked> now;
    synchronized (this) {
      if (asking || waiting.isEmpty() || awaited == 0 && !(begins && !sentAny)) return;
      now = takeExchange();
      asking = true;
      sentAny = true;
    }
    boolean last = now.get(now.size() - 1).use() == Use.END;
    link.exchange(now.stream().map(Asked::command).toList(), last, strict).onComplete(
        replies -> answered(now, replies),
        failure -> failed(now, last ? (VertikvException) failure : nothingDone((VertikvException) failure)));
  }

  /**
   * No write goes with BEGIN: if the node refused BEGIN, the write would take effect outside of a transaction. No savepoint command
   * goes with COMMIT: a node may refuse one and still commit, and writes that were to be undone would take effect.
   */
  private List<Asked> takeExchange() {
    List<Asked> now = new ArrayList<>();
    long bytes = 0;
    while (!waiting.isEmpty() && now.size() < EXCHANGE_MAX) {
      Asked next = waiting.getFirst();
      long own = Command.bytes(next.command());
      if (!now.isEmpty() && (bytes + own > EXCHANGE_BYTES_MAX || !sentAny && next.use() == Use.WRITE)) break;
      if (next.use() == Use.END && now.stream().anyMatch(each -> each.use() == Use.SAVEPOINT)) break;
      now.add(waiting.removeFirst());
      bytes += own;
      if (next.promise() != null && next.use() != Use.BEGIN) awaited--;
      if (next.next() != null) break;
    }
    waitingBytes -= bytes;
    return now;
  }

  /** Nothing takes effect before the last command, and that was not sent. */
  private static VertikvException nothingDone(VertikvException failure) {
    return failure.code().nothingDone()
        ? failure
        : new VertikvException(FailureCode.TRY_AGAIN,
            "TRYAGAIN The server did not answer, so the transaction is discarded. Nothing was done.", failure);
  }

  private void answered(List<Asked> commands, List<Reply> replies) {
    VertikvException failure = fatal(commands, replies);
    if (failure != null) {
      failed(commands, failure);
      return;
    }
    int done = commands.size();
    Asked last = commands.get(done - 1);
    List<Buffer> page = last.next() == null ? null : last.next().apply(replies.get(done - 1));
    VertikvException discarded;
    boolean interrupted;
    synchronized (this) {
      asking = false;
      discarded = over;
      interrupted = page != null && over != null;
      if (page != null && over == null) queue(new Asked(page, Use.WRITE, last.promise(), last.next()), true);
    }
    if (discarded != null) link.abandon();
    else send(false);
    for (int i = 0; i < (page == null ? done : done - 1); i++)
      if (commands.get(i).promise() != null) Line.outcome(replies.get(i)).onComplete(commands.get(i).promise());
    if (interrupted) last.fail(discarded);
  }

  /** The error reply that fails the whole transaction; null if there is none. */
  private VertikvException fatal(List<Asked> commands, List<Reply> replies) {
    int last = commands.size() - 1;
    boolean ends = commands.get(last).use() == Use.END;
    for (int i = 0; i <= last; i++) {
      if (!(replies.get(i) instanceof Reply.Failure failure)) continue;
      if (!strict && commands.get(i).use() != Use.BEGIN) continue;
      if (!ends) return nothingDone(failure.cause());
      if (replies.get(last) instanceof Reply.Failure end)
        return end.cause().code().nothingDone() ? nothingDone(failure.cause()) : end.cause();
      if (commands.get(i).use() != Use.WRITE) continue;
      return new VertikvException(FailureCode.UNKNOWN,
          "UNKNOWN The transaction has committed although one of its writes failed.", failure.cause());
    }
    return null;
  }

  private void failed(List<Asked> commands, VertikvException why) {
    synchronized (this) {
      asking = false;
    }
    discard(why, commands);
  }

  private void discard(VertikvException why) { discard(why, List.of()); }

  /** If an exchange is under way, its completion abandons the session. */
  private void discard(VertikvException why, List<Asked> sent) {
    List<Asked> never;
    boolean idle;
    synchronized (this) {
      over = why;
      idle = !asking;
      never = takeAll();
    }
    if (idle) link.abandon();
    sent.forEach(asked -> asked.fail(why));
    never.forEach(asked -> asked.fail(why));
  }

  private List<Asked> takeAll() {
    List<Asked> all = List.copyOf(waiting);
    waiting.clear();
    waitingBytes = 0;
    awaited = 0;
    return all;
  }

  private static VertikvException alreadyEnded() {
    return new VertikvException(FailureCode.ERROR, "ERR the transaction has already been ended");
  }
}
