package io.vertikv.store.loop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ThreadWorkerTest {
  /** A store closes its files after the join, so the lane must have ended whatever happens to the waiting thread. */
  @Test
  @Timeout(30)
  void anInterruptDoesNotEndAJoinAndIsKept() {
    Thread waiting = Thread.currentThread();
    AtomicBoolean joining = new AtomicBoolean();
    AtomicBoolean ended = new AtomicBoolean();
    SerialWorker lane = ThreadWorker.start("lane", new SerialWork() {
      @Override
      public long step() {
        // The join has taken the interrupt once the flag is clear again.
        if (!joining.get() || waiting.isInterrupted()) return 1;
        ended.set(true);
        return ENDED;
      }

      @Override
      public boolean hasWork() { return false; }
    }, _ -> {});
    waiting.interrupt();
    joining.set(true);
    lane.join();
    assertTrue(Thread.interrupted());
    assertTrue(ended.get());
  }
}
