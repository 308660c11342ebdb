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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * RAW.AGGREGATE outside of a transaction, or in one that only reads. Several parts of the range are under way at a time, each with one slice,
 * and the slices' replies are merged as they come. Many parts go in rounds: each round is a batch with the next slice of every part.
 *
 * <p>A slice names its end and never reaches beyond its part, so no answer is dropped. Each key is counted once, whether or not the
 * routes were right, and also if a slice is sent again. Runs on the session's loop.
 */
final class ParallelAggregate implements FanOut.Task<Void, RespReply> {
  /** Slices of one command that are under way at a time outside of batches. */
  static final int SLICES_MAX = 8;
  private static final RespReply CLOSED = RespReply.error("ERR the connection was closed");

  private final Session session;
  private final CommandRun command;
  private final Aggregation aggregation;
  private final long asOf;
  private final Runnable over;
  private final KeyRange range;
  /** The parts that a batch has left as gaps, with their progress. */
  private final Map<KeyRange, Slices> gaps = new HashMap<>();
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
    Slices begun = gaps.remove(part);
    Slices slices = begun == null ? new Slices(part) : begun;
    return (answered, failed) -> finish(slices, answered, failed);
  }

  private void finish(Slices slices, Consumer<FanOut.Answer<Void>> answered, Consumer<RespReply> failed) {
    if (slices.answer != null) {
      answered.accept(slices.answer);
      return;
    }
    VisitOperation.send(session, slices.next()).start(sent -> {
      if (sent.value().reply() instanceof RespReply.Failure error) {
        failed.accept(error);
      } else if (session.isClosed()) {
        failed.accept(CLOSED);
      } else if (!ended) {
        slices.merge(sent.value());
        finish(slices, answered, failed);
      }
    }, failure -> failed.accept(RespReply.error(Errors.text(failure))));
  }

  @Override
  public int batchWindow(int taken) { return FanOut.BATCH_MAX; }

  @Override
  public LoopPromise<Map<Integer, FanOut.Answer<Void>>, RespReply> visitInBatch(List<KeyRange> parts) {
    List<Slices> all = parts.stream().map(Slices::new).toList();
    return (answered, failed) -> runRounds(all, () -> answered.accept(answersOf(all)), failed);
  }

  /** A part that a round leaves out takes no part in later rounds, so a store that does not answer delays only one. */
  private void runRounds(List<Slices> parts, Runnable then, Consumer<RespReply> failed) {
    List<Slices> open = parts.stream().filter(slices -> slices.answer == null).toList();
    if (open.isEmpty()) {
      then.run();
      return;
    }
    List<ShareRun> round = open.stream().map(Slices::next).toList();
    VisitOperation.sendInBatch(session, round).start(answers -> {
      List<Slices> merged = new ArrayList<>();
      for (int i = 0; i < open.size(); i++) {
        if (!answers.containsKey(i)) continue;
        open.get(i).merge(round.get(i));
        merged.add(open.get(i));
      }
      // An error will probably end the command, so its part must not wait for further rounds.
      boolean hasError = round.stream().anyMatch(slice -> slice.reply() instanceof RespReply.Failure);
      if (session.isClosed()) failed.accept(CLOSED);
      else if (hasError || ended) then.run();
      else runRounds(merged, then, failed);
    }, failure -> failed.accept(RespReply.error(Errors.text(failure))));
  }

  private Map<Integer, FanOut.Answer<Void>> answersOf(List<Slices> parts) {
    Map<Integer, FanOut.Answer<Void>> answers = new HashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      Slices slices = parts.get(i);
      if (slices.answer == null) gaps.put(slices.part, slices);
      else answers.put(i, slices.answer);
    }
    return answers;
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
    /** The raw key at which the next slice begins. */
    private byte[] from;
    /** Null: a further slice is needed. */
    private FanOut.Answer<Void> answer;

    Slices(KeyRange part) {
      this.part = part;
      from = OrderedKeys.RAW.keyOf(part.start());
      to = OrderedKeys.RAW.keyAt(part.end());
      boolean isEmptyCut = !Arrays.equals(part.end(), range.end()) && Arrays.compareUnsigned(to, from) <= 0;
      if (isEmptyCut) reach(part.end());
    }

    ShareRun next() {
      Args args = command.args();
      byte[][] words = new byte[args.count()][];
      Arrays.setAll(words, i -> i == 1 ? from : i == 2 ? to : args.bytes(i));
      CommandRun slice = new CommandRun(command.route(), Args.of(args.db(), words).by(args.caller()),
          session.frontEnd().replyMemory());
      return ShareRun.asOf(OrderedKeys.RAW.place(from), asOf, slice);
    }

    void merge(ShareRun slice) {
      nanos += slice.command().nanos();
      from = aggregation.merge(slice.reply());
      byte[] place = from == null ? part.end() : OrderedKeys.RAW.place(from);
      if (FanOut.reaches(place, part.end())) reach(part.end());
      else if (FanOut.reaches(place, slice.end())) reach(place);
    }

    private void reach(byte[] end) { answer = new FanOut.Answer<>(null, end); }
  }
}
