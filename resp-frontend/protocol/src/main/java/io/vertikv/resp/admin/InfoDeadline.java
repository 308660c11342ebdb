package io.vertikv.resp.admin;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.LoopPromise;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Limits how long INFO waits for one kind of read. While a read is overdue, no further one is started. So a region without a leader delays
 * few INFOs, and their reads do not pile up. Any thread.
 */
final class InfoDeadline {
  private static final long WAIT_MILLIS_MAX = 1_000;

  private final AtomicInteger overdue = new AtomicInteger();

  /** @param then runs once on the loop, perhaps within this call; empty: the read has failed or is late */
  <T, F> void await(Loop loop, LoopPromise<T, F> read, Consumer<Optional<T>> then) {
    if (overdue.get() > 0) {
      then.accept(Optional.empty());
      return;
    }
    boolean[] late = new boolean[1];
    Loop.Cancellable timer = loop.schedule(WAIT_MILLIS_MAX, () -> {
      late[0] = true;
      overdue.incrementAndGet();
      then.accept(Optional.empty());
    });
    Consumer<Optional<T>> end = outcome -> {
      if (late[0]) {
        overdue.decrementAndGet();
      } else {
        timer.cancel();
        then.accept(outcome);
      }
    };
    read.start(value -> end.accept(Optional.of(value)), _ -> end.accept(Optional.empty()));
  }
}
