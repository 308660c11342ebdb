package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.raw.Aggregation;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.output.ReplyMemory;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.ordered.OrderedKeys;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * RAW.AGGREGATE outside of a transaction, or in one that only reads. Several parts of the range are under way at a time, each with one slice,
 * and the slices' replies are merged as they come.
 *
 * <p>A slice names its end and never reaches beyond its part, so no answer is dropped. Each key is counted once, whether or not the
 * routes were right, and also if a slice is sent again. Runs on the session's loop.
 */
final class ParallelAggregate implements FanOut.Task<Void, RespReply> {
  /** Slices of one command that are under way at a time. */
  static final int SLICES_MAX = 8;

  private final Session session;
  private final CommandRun command;
  private final Aggregation aggregation;
  private final long asOf;
  private final Runnable over;
  private final KeyRange range;
  private long nanos;
  private boolean ended;

  private ParallelAggregate(Session session, CommandRun command, long asOf, Runnable over) {
    this.asOf = asOf;
    this.session = session;
    this.command = command;
    this.aggregation = Aggregation.of(command.args());
    this.over = over;
    range = OrderedKeys.RAW.range(command.args().bytes(1), command.args().bytes(2));
  }

  /**
   * @param asOf the timestamp of the snapshot to read; 0: each slice reads the newest state
   * @param over told once, never within this call: the command has its reply
   */
  static void start(Session session, CommandRun command, long asOf, Runnable over) {
    try {
      new ParallelAggregate(session, command, asOf, over).begin();
    } catch (CommandError error) {
      command.walked(RespReply.error(error.text()), 0, 0);
      session.loop().execute(over);
    }
  }

  private void begin() {
    FanOut.over(List.of(range), session.frontEnd().regionRoutes(), this).start(_ -> end(aggregation.reply(null)),
        this::end);
  }

  @Override
  public int window(int taken) { return SLICES_MAX; }

  @Override
  public boolean take(Void answer, KeyRange covered) { return true; }

  @Override
  public LoopPromise<FanOut.Answer<Void>, RespReply> visit(KeyRange part) {
    return (answered, failed) -> new Slices(part, answered, failed).start();
  }

  private void end(RespReply reply) {
    ended = true;
    long bytesMax = session.frontEnd().config().limits().outputBytesMax();
    long bytes = RespEncoder.lengthUpTo(reply, bytesMax);
    command.walked(bytes > bytesMax ? RespReply.error(ReplyMemory.tooLong(bytesMax).text()) : reply, bytes, nanos);
    over.run();
  }

  /** The slices of one part, up to the end of its region. */
  private final class Slices {
    private final KeyRange part;
    /** The raw key before which the part ends; empty: it has all that follow. */
    private final byte[] to;
    private final Consumer<FanOut.Answer<Void>> answered;
    private final Consumer<RespReply> failed;

    Slices(KeyRange part, Consumer<FanOut.Answer<Void>> answered, Consumer<RespReply> failed) {
      this.part = part;
      this.answered = answered;
      this.failed = failed;
      to = OrderedKeys.RAW.keyAt(part.end());
    }

    void start() {
      byte[] from = OrderedKeys.RAW.keyOf(part.start());
      boolean isEmptyCut = !Arrays.equals(part.end(), range.end()) && Arrays.compareUnsigned(to, from) <= 0;
      if (isEmptyCut) reach(part.end());
      else ask(from);
    }

    private void ask(byte[] from) {
      Args args = command.args();
      byte[][] words = new byte[args.count()][];
      Arrays.setAll(words, i -> i == 1 ? from : i == 2 ? to : args.bytes(i));
      CommandRun slice = new CommandRun(command.route(), Args.of(args.db(), words).by(args.caller()),
          session.frontEnd().replyMemory());
      VisitOperation.send(session, ShareRun.asOf(OrderedKeys.RAW.place(from), asOf, slice))
          .start(answer -> merge(answer.value()), failure -> failed.accept(RespReply.error(Errors.text(failure))));
    }

    private void merge(ShareRun slice) {
      nanos += slice.command().nanos();
      if (slice.reply() instanceof RespReply.Failure) failed.accept(slice.reply());
      else if (session.isClosed()) failed.accept(RespReply.error("ERR the connection was closed"));
      else if (!ended) continueAt(aggregation.merge(slice.reply()), slice.end());
    }

    private void continueAt(byte[] next, byte[] regionEnd) {
      byte[] place = next == null ? part.end() : OrderedKeys.RAW.place(next);
      if (FanOut.reaches(place, part.end())) reach(part.end());
      else if (FanOut.reaches(place, regionEnd)) reach(place);
      else ask(next);
    }

    private void reach(byte[] end) { answered.accept(new FanOut.Answer<>(null, end)); }
  }
}
