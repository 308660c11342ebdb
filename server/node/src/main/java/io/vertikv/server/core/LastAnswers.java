package io.vertikv.server.core;

import io.vertikv.store.loop.Loop;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Lets a stopping store answer the operations that other stores have sent. It goes on coordinating their transactions after it has handed over
 * its leaders. If it ended then, their keys would stay locked for seconds, and a reply that is too long to be remembered would be lost.
 * For one stop; on the home loop.
 */
final class LastAnswers {
  private static final long LINGER_MILLIS_MIN = 100;

  private final Loop home;
  private final LongSupplier transactionMillis;
  private final Runnable done;
  private int busyLoops;
  private boolean hasEnded;

  LastAnswers(Loop home, LongSupplier transactionMillis, Runnable done) {
    this.home = home;
    this.transactionMillis = transactionMillis;
    this.done = done;
  }

  /** @param whenAnswered runs its task once for each of the loops, on any thread, when that loop's present operations are answered */
  void await(long millisMax, int loops, Consumer<Runnable> whenAnswered) {
    home.schedule(millisMax, this::end);
    busyLoops = loops;
    whenAnswered.accept(() -> home.execute(this::loopHasAnswered));
  }

  private void loopHasAnswered() {
    // The last answers are still on their way, and a transaction releases its keys only after its answer.
    if (--busyLoops == 0) home.schedule(Math.max(LINGER_MILLIS_MIN, transactionMillis.getAsLong()), this::end);
  }

  private void end() {
    if (hasEnded) return;
    hasEnded = true;
    done.run();
  }
}
