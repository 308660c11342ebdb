package io.vertikv.transfer.standby;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.CopyRuntime;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;

/** Asks the primary for something on another thread, one request at a time, so that the worker need not wait for the round trips. For one thread. */
final class Errand<T> {
  private final CopyRuntime runtime;
  private final String name;
  /** Null: nothing is pending. */
  private CopyJob job;
  private volatile T result;

  Errand(CopyRuntime runtime, String name) {
    this.runtime = runtime;
    this.name = name;
  }

  /** Only while nothing is pending. */
  void start(ClusterLink.Attempt<T> work) {
    result = null;
    job = new CopyJob(runtime, name, () -> result = work.run());
  }

  /** True from {@link #start} until the outcome is taken. */
  boolean isPending() { return job != null; }

  boolean hasOutcome() { return job != null && job.hasEnded(); }

  /** Waits for the pending work, and returns its result or throws its failure. */
  T take() throws IOException {
    job.join();
    CopyJob ended = job;
    job = null;
    ended.await();
    return result;
  }

  /** Stops the pending work and waits for its end, so that its connection is free. Returns a result that it had reached. */
  Optional<T> cancel() throws InterruptedIOException {
    if (job == null) return Optional.empty();
    job.interrupt();
    boolean interrupted = Thread.interrupted();
    try {
      job.join();
    } finally {
      if (interrupted) Thread.currentThread().interrupt();
    }
    job = null;
    return Optional.ofNullable(result);
  }
}
