package io.vertikv.server.store;

import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StoreThreadsTest {
  private static final int SECONDS = 10;

  /** Many tasks rely on this, and leave a flag or a claim set when they throw. */
  @Test
  void anExceptionInAnyPoolEndsTheNode() throws InterruptedException {
    BlockingQueue<Throwable> fatal = new LinkedBlockingQueue<>();
    StoreThreads pools = new StoreThreads(null, 1, 1, fatal::add);
    ScriptWorkers scripts = new ScriptWorkers(1, fatal::add);
    try {
      for (Executor pool : List.of(pools.shortJobs(), pools.longJobs(), pools.splits(), pools.space(), pools.commands(),
          scripts, scripts.oneRegion())) {
        RuntimeException defect = new IllegalStateException("a defect");
        pool.execute(() -> {
          throw defect;
        });
        assertSame(defect, fatal.poll(SECONDS, TimeUnit.SECONDS));
      }
    } finally {
      pools.close(SECONDS);
      scripts.close(SECONDS);
    }
  }
}
