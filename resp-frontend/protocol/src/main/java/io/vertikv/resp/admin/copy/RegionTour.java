package io.vertikv.resp.admin.copy;

import io.vertikv.placement.timeline.FeedReport;
import io.vertikv.placement.timeline.Timelines;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.resp.protocol.LongReply;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.session.PendingReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.operation.TaskRun;
import io.vertikv.resp.session.operation.VisitOperation;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A session command that runs {@link RegionTask}s on regions. The failure of a step is an error reply. On the session's loop. */
final class RegionTour {
  private static final Logger LOG = LoggerFactory.getLogger(RegionTour.class);
  private static final RespReply NOT_YET = RespReply.error(ErrorKind.FUTURE_TIMESTAMP.text());
  static final RespReply TOO_OLD = RespReply.error(
      ErrorKind.TOO_OLD.text("That data is not kept: no lease has covered it continuously (a node drops a lease that "
          + "exceeds disk.lease-max), unsafe-recover has given up writes, or a flush, SWAPDB or FUNCTION has ended the "
          + "snapshot. Start over."));
  static final RespReply OTHER_TIMELINE = RespReply.error(ErrorKind.OTHER_TIMELINE.text());
  private static final int WINDOW_MAX = 64;
  /** After a longer reply no batch is sent, since a store would read more than its answer can hold. */
  private static final int BATCHED_REPLY_BYTES_MAX = 1 << 10;

  private final Session session;
  private final ReplyPromise answer;
  /** A part of the reply was sent. */
  private boolean streaming;

  private RegionTour(Session session) {
    this.session = session;
    answer = session.later();
  }

  /** Behind all that the connection has sent before. Returns what the session command is to return. */
  static RespReply begin(Session session, Consumer<RegionTour> first) {
    RegionTour tour = new RegionTour(session);
    session.whenAnswered(() -> first.accept(tour));
    return SessionCommand.LATER;
  }

  /** As {@link #begin}, for a command whose reply is the value or the failure of its steps. */
  static RespReply answer(Session session, Function<RegionTour, LoopPromise<RespReply, RespReply>> steps) {
    return begin(session, tour -> steps.apply(tour).start(tour::reply, tour::reply));
  }

  Session session() { return session; }

  /** In a stream this is a failure, and closes the connection before the announced length. */
  void reply(RespReply reply) {
    if (streaming) {
      LOG.warn("a streamed reply to {} breaks off: {}", session.peerAddress(), reply);
      session.close(CloseReason.BROKEN_STREAM);
      session.delivery().endPages();
    }
    answer.reply(reply);
  }

  /** Runs the task when it may {@link #writeItems}, or ends the command if its reply is discarded. */
  void stream(Runnable task) {
    PendingReply own = session.delivery().firstUnanswered();
    if (own == null || own.silent()) endStream();
    else session.delivery().whenNext(own, task);
  }

  /**
   * Sends some items of an array, and runs the task when they have left memory.
   *
   * @param first the array begins, and has this length
   */
  void writeItems(RespReply items, long length, boolean first, Runnable then) {
    if (session.delivery().isMuted()) {
      endStream();
      return;
    }
    streaming = true;
    long bytes = RespEncoder.lengthUpTo(items, Long.MAX_VALUE);
    session.frontEnd().replyMemory().use(bytes);
    session.delivery().writePage(new LongReply(items, session.state().protocol(), length, first, false), () -> {
      session.frontEnd().replyMemory().use(-bytes);
      then.run();
    });
  }

  void endStream() {
    if (streaming) session.delivery().endPages();
    answer.reply(new RespReply.Several(List.of()));
  }

  /** A fresh timestamp: whatever anybody was told is committed has a smaller one. */
  LoopPromise<Long, RespReply> now() {
    return at(0);
  }

  /** Fails if the timestamp lies ahead: a region that was read there would give out greater ones. */
  LoopPromise<Long, RespReply> at(long ts) {
    return (succeeded, failed) -> {
      OpenTransaction reading = session.frontLoop().begin();
      reading.readAsOf(HistoryScope.NONE, ts, readTs -> {
        if (readTs == 0) {
          failed.accept(NOT_YET);
          return;
        }
        reading.rollBack();
        succeeded.accept(readTs);
      }, failure -> failed.accept(RespReply.error(Errors.text(failure))));
    };
  }

  /** Gives the timeline's id, once the timeline has the positions of the reply on record. */
  LoopPromise<Long, RespReply> confirm(FeedReport report) {
    Timelines timelines = session.frontEnd().timelines();
    return (succeeded, failed) -> timelines.confirm(report, outcome -> session.loop().execute(() -> {
      switch (outcome) {
        case Timelines.Confirmed(long timeline) -> succeeded.accept(timeline);
        case Timelines.OtherTimeline _ -> failed.accept(OTHER_TIMELINE);
        case Timelines.Unconfirmed(String reason) -> failed.accept(RespReply.error(ErrorKind.TRY_AGAIN.text(reason)));
      }
    }));
  }

  /** Gives a fresh timestamp, once all regions have ended the commits that are older. */
  LoopPromise<Long, RespReply> settledNow() {
    return now().then(ts -> survey(StoreFeeds.Wanted.resolving(ts), Set.of())
        .then(found -> over(found.gaps(), () -> ts, new RegionTask.ListLeases(), () -> WINDOW_MAX, (_, _) -> {}))
        .map(_ -> ts));
  }

  StoreFeeds feeds() { return session.frontEnd().storeFeeds(session.loop()); }

  /** See {@link StoreFeeds#survey}. */
  LoopPromise<StoreFeeds.Found, RespReply> survey(StoreFeeds.Wanted wanted, Set<Long> favoured) {
    return (succeeded, failed) -> feeds().survey(wanted, favoured, outcome -> {
      switch (outcome) {
        case StoreFeeds.Found found -> succeeded.accept(found);
        case StoreFeeds.Dropped _ -> failed.accept(TOO_OLD);
      }
    });
  }

  /** Whether a step has failed only because a region or the placement group cannot answer at present. */
  static boolean isPassing(RespReply failure) {
    return failure.is(ErrorKind.TRY_AGAIN) || failure.is(ErrorKind.BUSY) || failure.is(ErrorKind.LOCK_TIMEOUT)
        || failure.is(ErrorKind.UNKNOWN);
  }

  /** Runs the task in the key's region. */
  LoopPromise<TaskRun, RespReply> one(byte[] key, long asOf, RegionTask task) {
    return visit(key, asOf, task).map(FanOut.Answer::value);
  }

  private LoopPromise<FanOut.Answer<TaskRun>, RespReply> visit(byte[] key, long asOf, RegionTask task) {
    return (succeeded, failed) -> VisitOperation.send(session, new TaskRun(key, asOf, task)).start(visited -> {
      if (visited.value().reply() instanceof RespReply.Failure refusal) failed.accept(refusal);
      else succeeded.accept(visited);
    }, failure -> failed.accept(errorOf(failure)));
  }

  private static RespReply errorOf(RegionFailure failure) {
    return failure instanceof RegionFailure.TooOld ? TOO_OLD : RespReply.error(Errors.text(failure));
  }

  /** Runs the task on the newest data of all regions, and ignores their replies unless one is an error. */
  LoopPromise<Void, RespReply> all(RegionTask task) {
    return all(() -> 0, task, (_, _) -> {});
  }

  /** For a task with short replies. @param each receives a region's reply and its range, from left to right */
  LoopPromise<Void, RespReply> all(LongSupplier asOf, RegionTask task, BiConsumer<RespReply, KeyRange> each) {
    return all(asOf, task, () -> WINDOW_MAX, each);
  }

  /** The first region is asked alone, so it may refuse the task for all. @param windowMax of regions that are asked at a time */
  LoopPromise<Void, RespReply> all(LongSupplier asOf, RegionTask task, IntSupplier windowMax,
      BiConsumer<RespReply, KeyRange> each) {
    return over(List.of(KeyRange.ALL), asOf, task, windowMax, each);
  }

  /** Visits the regions of some ranges, which are in order. The last region of a range may reach beyond it. */
  LoopPromise<Void, RespReply> over(List<KeyRange> ranges, LongSupplier asOf, RegionTask task, IntSupplier windowMax,
      BiConsumer<RespReply, KeyRange> each) {
    return over(ranges, asOf, task, windowMax, _ -> {}, each);
  }

  /** For a task that writes and answers 1 or 0. After a merge a region may be visited twice, and the dropped answer may be the 1. */
  LoopPromise<Boolean, RespReply> changesAny(RegionTask task) {
    boolean[] changed = {false};
    return over(List.of(KeyRange.ALL), () -> 0, task, () -> WINDOW_MAX,
        reply -> changed[0] |= ((RespReply.Int) reply).value() != 0,
        (_, _) -> {})
        .map(_ -> changed[0]);
  }

  /** @param arrived receives every reply of a task that writes at once, also one that is dropped */
  private LoopPromise<Void, RespReply> over(List<KeyRange> ranges, LongSupplier asOf, RegionTask task,
      IntSupplier windowMax, Consumer<RespReply> arrived,
      BiConsumer<RespReply, KeyRange> each) {
    return FanOut.over(ranges, session.frontEnd().regionRoutes(), new FanOut.Task<TaskRun, RespReply>() {
      private boolean lastReplyIsShort;

      @Override
      public LoopPromise<FanOut.Answer<TaskRun>, RespReply> visit(KeyRange part) {
        return RegionTour.this.visit(part.start(), asOf.getAsLong(), task).map(visited -> {
          arrived.accept(visited.value().reply());
          return visited;
        });
      }

      @Override
      public boolean take(TaskRun visit, KeyRange covered) {
        lastReplyIsShort = RespEncoder.lengthUpTo(visit.reply(), BATCHED_REPLY_BYTES_MAX) <= BATCHED_REPLY_BYTES_MAX;
        each.accept(visit.reply(), covered);
        return true;
      }

      @Override
      public int batchWindow(int taken) {
        return lastReplyIsShort && windowMax.getAsInt() > 1 ? FanOut.BATCH_MAX : 0;
      }

      @Override
      public LoopPromise<Map<Integer, FanOut.Answer<TaskRun>>, RespReply> visitInBatch(List<KeyRange> parts) {
        List<TaskRun> visits = parts.stream().map(part -> new TaskRun(part.start(), asOf.getAsLong(), task)).toList();
        return (succeeded, failed) -> VisitOperation.sendInBatch(session, visits).start(answers -> {
          answers.values().forEach(visited -> arrived.accept(visited.value().reply()));
          succeeded.accept(answers);
        }, failure -> failed.accept(errorOf(failure)));
      }

      @Override
      public int window(int taken) { return FanOut.growingWindow(taken, windowMax.getAsInt()); }

      @Override
      public boolean writes() { return task.writes(); }
    }).map(_ -> null);
  }
}
