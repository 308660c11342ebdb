package io.vertikv.sql.store;

import io.vertx.core.Vertx;
import java.util.concurrent.locks.LockSupport;

/** Timers, and the way in which a connection's thread waits. The simulator has its own, which runs one thread at a time in virtual time. */
public interface ThreadScheduler {
  /** Any thread. Returns what cancels the timer. */
  Runnable after(long millis, Runnable task);

  /** As {@link LockSupport#park()}. */
  void park();

  /** As {@link LockSupport#unpark}. */
  void unpark(Thread thread);

  static ThreadScheduler of(Vertx vertx) {
    return new ThreadScheduler() {
      @Override
      public Runnable after(long millis, Runnable task) {
        long timer = vertx.setTimer(millis, _ -> task.run());
        return () -> vertx.cancelTimer(timer);
      }

      @Override
      public void park() { LockSupport.park(); }

      @Override
      public void unpark(Thread thread) { LockSupport.unpark(thread); }
    };
  }
}
