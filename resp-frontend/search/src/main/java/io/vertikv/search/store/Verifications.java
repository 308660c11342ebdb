package io.vertikv.search.store;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/** Runs the verifications of a store's indexes one after the other, since each reads whole files. Any thread. */
final class Verifications implements Executor {
  private final Executor threads;
  /** The first one is running. Each index has at most one here. */
  private final Queue<Runnable> due = new ArrayDeque<>();

  Verifications(Executor threads) { this.threads = threads; }

  @Override
  public synchronized void execute(Runnable verification) {
    due.add(verification);
    if (due.size() == 1) threads.execute(() -> {
      for (Runnable next = verification; next != null; next = afterFirst()) next.run();
    });
  }

  private synchronized Runnable afterFirst() {
    due.remove();
    return due.peek();
  }
}
