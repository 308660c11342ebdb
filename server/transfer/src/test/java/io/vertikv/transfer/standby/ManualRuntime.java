package io.vertikv.transfer.standby;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Time passes only in pauses, and a thread runs when it is joined. For one thread. */
final class ManualRuntime implements CopyRuntime {
  /** What {@link #connect} opens links to. */
  @FunctionalInterface
  interface Network {
    RespLink open(RedisServer server) throws IOException;
  }

  private static final class ManualTask implements Task {
    private final String name;
    private final Runnable work;
    private boolean alive = true;

    ManualTask(String name, Runnable work) {
      this.name = name;
      this.work = work;
    }

    @Override
    public void interrupt() { alive = false; }

    @Override
    public boolean isAlive() { return alive; }

    @Override
    public void join() {
      if (alive) work.run();
      alive = false;
    }
  }

  private final Network network;
  private final List<ManualTask> threads = new ArrayList<>();
  private final RandomGenerator random = new Random(1);
  private long nowNanos;
  private Runnable afterPause = () -> {};

  ManualRuntime(Network network) { this.network = network; }

  /** How many were started. */
  int threads() { return threads.size(); }

  /** Runs the waiting threads of this name to their ends. */
  void run(String name) {
    for (ManualTask thread : List.copyOf(threads)) if (thread.name.equals(name)) thread.join();
  }

  void afterEachPause(Runnable action) { afterPause = action; }

  void pass(long millis) { nowNanos += TimeUnit.MILLISECONDS.toNanos(millis); }

  @Override
  public long nanoTime() { return nowNanos; }

  @Override
  public void pause(long millis) throws InterruptedIOException {
    pass(millis);
    afterPause.run();
    if (Thread.currentThread().isInterrupted()) throw ClusterLink.interrupted();
  }

  @Override
  public Task start(String name, Runnable work) {
    threads.add(new ManualTask(name, work));
    return threads.getLast();
  }

  @Override
  public RespLink connect(RedisServer server, int connectMillis, int silenceMillis) throws IOException {
    return network.open(server);
  }

  @Override
  public Signal newSignal() { throw new UnsupportedOperationException(); }

  @Override
  public RandomGenerator random() { return random; }
}
