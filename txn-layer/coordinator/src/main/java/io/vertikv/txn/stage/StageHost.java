package io.vertikv.txn.stage;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.route.LeaderChannel;
import io.vertikv.txn.split.KeyUnits;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * What {@link Stages} need from one attempt of their operation. For the coordinator's loop.
 *
 * @param locker    has locked the sources
 * @param steps     sends a step to its region, and tells its failure or null
 * @param stepBytes the memory for the rows of one step
 */
public record StageHost(Loop loop, KeyUnits units, RandomGenerator random, TransactionId locker,
    BiConsumer<Action, Consumer<RegionFailure>> steps, long stepBytes) {
  /** Longer than a client waits for a leader, because minutes of work may be at stake. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long RETRY_MILLIS = 20;

  /** Repeats the step through failovers, splits and merges. Its failure is never {@link RegionFailure.Unknown}: no client can see what it wrote. */
  void ask(Action step, Consumer<RegionFailure> then) {
    ask(step, loop.nanoTime(), then);
  }

  private void ask(Action step, long sinceNanos, Consumer<RegionFailure> then) {
    steps.accept(step, failure -> {
      if (!isTemporary(failure)) then.accept(failure);
      else if (loop.nanoTime() - sinceNanos < PATIENCE_NANOS)
        loop.schedule(RETRY_MILLIS, () -> ask(step, sinceNanos, then));
      else then.accept(new RegionFailure.Unavailable("no leader was reached in time"));
    });
  }

  private static boolean isTemporary(RegionFailure failure) {
    return LeaderChannel.bounces(failure) || failure instanceof RegionFailure.EpochNotMatch
        || failure instanceof RegionFailure.SeveralRegions
        || failure instanceof RegionFailure.Busy busy && !busy.isReplyTooLong();
  }
}
