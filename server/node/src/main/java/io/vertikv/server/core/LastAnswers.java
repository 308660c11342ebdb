package io.vertikv.server.core;

import io.vertikv.store.health.ReplicationTime;
import io.vertikv.store.loop.Loop;
import java.util.function.BiConsumer;

/**
 * Lets a stopping store answer the operations that other stores have sent. It goes on coordinating their transactions after it has handed over
 * its leaders. If it ended then, their keys would stay locked for seconds, and a reply that is too long to be remembered would be lost.
 * For one stop; on the home loop.
 */
final class LastAnswers {
  private static final long LINGER_MILLIS_MIN = 100;

  private final RegionLoops loops;
  private final Loop home;
  private final ReplicationTime transactionTime;
  private final Runnable done;
  private int busyLoops;
  private boolean hasEnded;

  LastAnswers(RegionLoops loops, ReplicationTime transactionTime, Runnable done) {
    this.loops = loops;
    this.transactionTime = transactionTime;
    this.done = done;
    home = loops.home().loop();
  }

  /** @param whenAnswered is called on each loop, and runs the task when that loop's present operations are answered */
  void await(long millisMax, BiConsumer<StoreLoop, Runnable> whenAnswered) {
    home.schedule(millisMax, this::end);
    busyLoops = loops.all().size();
    loops.onEach(each -> whenAnswered.accept(each, () -> home.execute(this::loopHasAnswered)));
  }

  private void loopHasAnswered() {
    // The last answers are still on their way, and a transaction releases its keys only after its answer.
    if (--busyLoops == 0) home.schedule(Math.max(LINGER_MILLIS_MIN, transactionTime.millis()), this::end);
  }

  private void end() {
    if (hasEnded) return;
    hasEnded = true;
    done.run();
  }
}
