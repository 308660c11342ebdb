package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.TrialFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The threads of a load that runs until it is closed, one for each client. */
final class ClientThreads implements AutoCloseable {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean stopped;

  /** @param client must return once {@link #isStopped} */
  void start(Runnable client) {
    clients.add(threads.submit(client));
  }

  boolean isStopped() { return stopped; }

  void requireRunning() {
    for (Future<?> client : clients) {
      if (client.state() == Future.State.FAILED)
        throw new TrialFailed("a client has failed: " + client.exceptionNow(), client.exceptionNow());
    }
  }

  @Override
  public void close() {
    stopped = true;
    threads.close();
  }
}
