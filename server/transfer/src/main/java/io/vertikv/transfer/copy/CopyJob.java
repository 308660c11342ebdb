package io.vertikv.transfer.copy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** Work on a thread of its own, whose failure is thrown to the thread that waits for it. Any thread. */
public final class CopyJob {
  @FunctionalInterface
  public interface Body {
    void run() throws IOException;
  }

  /** The work for one of several numbered items. */
  @FunctionalInterface
  public interface Step {
    void run(int item) throws IOException;
  }

  private final String name;
  private final FutureTask<Void> outcome;
  private final CopyRuntime.Task thread;

  /** Starts the work. */
  public CopyJob(CopyRuntime runtime, String name, Body work) {
    this.name = name;
    outcome = new FutureTask<>(() -> {
      work.run();
      return null;
    });
    thread = runtime.start(name, outcome);
  }

  /** Runs the step for the items from 0 on, on several threads, and waits. After a failure no further item is begun. */
  public static void forEach(CopyRuntime runtime, String name, int threads, int items, Step step) throws IOException {
    if (threads < 1) throw new IllegalArgumentException("threads must be at least 1: " + threads);
    AtomicInteger next = new AtomicInteger();
    List<CopyJob> jobs = new ArrayList<>();
    try {
      while (jobs.size() < Math.min(threads, items)) {
        jobs.add(new CopyJob(runtime, name, () -> {
          try {
            for (int item; (item = next.getAndIncrement()) < items;) step.run(item);
          } finally {
            next.set(items);
          }
        }));
      }
      for (CopyJob job : jobs) job.await();
    } finally {
      next.set(items);
      jobs.forEach(CopyJob::interrupt);
    }
  }

  /** Waits until the work has ended, with or without success. */
  public void join() throws InterruptedIOException {
    thread.join();
  }

  /** Waits until the work has ended, and throws its failure. */
  public void await() throws IOException {
    join();
    if (outcome.state() != Future.State.FAILED) return;
    Throwable failure = outcome.exceptionNow();
    throw failure instanceof IOException io ? io : new IOException("the " + name + " has failed: " + failure, failure);
  }

  public boolean hasEnded() { return !thread.isAlive(); }

  public void interrupt() { thread.interrupt(); }
}
