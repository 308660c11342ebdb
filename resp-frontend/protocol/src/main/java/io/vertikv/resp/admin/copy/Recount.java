package io.vertikv.resp.admin.copy;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.change.CounterTask;
import io.vertikv.resp.session.Session;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.store.version.Feature;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * DEBUG RECOUNT: makes each region's counters true for its own keys, which splits below cluster version 24 did not. A pass reads the
 * regions one at a time, and then corrects those that are wrong. Only a pass that finds nothing proves the result.
 *
 * <p>The errors of two regions usually cancel, so DBSIZE is wrong between their corrections. That is why the corrections are sent together,
 * and why a node does not start this by itself.
 */
public final class Recount {
  private static final int PASSES_MAX = 4;
  private static final CommandError TOO_EARLY = new CommandError(
      "ERR DEBUG RECOUNT needs cluster version " + Feature.DIVIDED_COUNTERS.since());
  private static final RespReply UNSETTLED = RespReply
      .error(ErrorKind.TRY_AGAIN.text("flushes, merges or another recount keep changing the counts"));

  private record WrongRegion(byte[] start, CounterTask.Correct correction) {}

  private final RegionTour tour;
  private long corrections;

  private Recount(RegionTour tour) { this.tour = tour; }

  /** The reply is the number of corrections. */
  public static RespReply run(Session session) {
    if (!session.frontEnd().supports(Feature.DIVIDED_COUNTERS)) throw TOO_EARLY;
    return RegionTour.answer(session, tour -> new Recount(tour).pass(PASSES_MAX));
  }

  private LoopPromise<RespReply, RespReply> pass(int passesLeft) {
    Queue<WrongRegion> wrong = new ArrayDeque<>();
    CounterTask verify = new CounterTask.Verify(tour.session().frontEnd().databases().count());
    return tour.all(() -> 0, verify, () -> 1, (errors, covered) -> {
      CounterTask.Correct correction = CounterTask.Correct.of(errors);
      if (!correction.corrections().isEmpty()) wrong.add(new WrongRegion(covered.start(), correction));
    }).then(_ -> {
      if (wrong.isEmpty()) return LoopPromise.of(RespReply.integer(corrections));
      if (passesLeft == 1) return LoopPromise.failure(UNSETTLED);
      return correct(wrong).then(_ -> pass(passesLeft - 1));
    });
  }

  private LoopPromise<Void, RespReply> correct(Queue<WrongRegion> wrong) {
    return (succeeded, failed) -> {
      WrongRegion next = wrong.poll();
      if (next == null) {
        succeeded.accept(null);
        return;
      }
      corrections++;
      tour.one(next.start, 0, next.correction).start(_ -> correct(wrong).start(succeeded, failed), failed);
    };
  }
}
