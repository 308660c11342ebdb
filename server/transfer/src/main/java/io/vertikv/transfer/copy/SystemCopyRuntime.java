package io.vertikv.transfer.copy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** The operating system's clock, threads, random numbers and sockets. */
final class SystemCopyRuntime implements CopyRuntime {
  private record PlatformTask(Thread thread) implements Task {
    @Override
    public void interrupt() { thread.interrupt(); }

    @Override
    public boolean isAlive() { return thread.isAlive(); }

    @Override
    public void join() throws InterruptedIOException {
      try {
        thread.join();
      } catch (InterruptedException interrupted) {
        throw ClusterLink.interrupted();
      }
    }
  }

  private record SemaphoreSignal(Semaphore raised) implements Signal {
    @Override
    public void raise() { raised.release(); }

    @Override
    public void await(long millis) throws InterruptedIOException {
      try {
        if (raised.tryAcquire(millis, TimeUnit.MILLISECONDS)) raised.drainPermits();
      } catch (InterruptedException interrupted) {
        throw ClusterLink.interrupted();
      }
    }
  }

  private final SecureRandom random = new SecureRandom();

  @Override
  public Signal newSignal() { return new SemaphoreSignal(new Semaphore(0)); }

  @Override
  public long nanoTime() { return System.nanoTime(); }

  @Override
  public void pause(long millis) throws InterruptedIOException { ClusterLink.pause(millis); }

  @Override
  public Task start(String name, Runnable work) {
    return new PlatformTask(Thread.ofPlatform().daemon().name(name).start(work));
  }

  @Override
  public RandomGenerator random() { return random; }

  @Override
  public RespLink connect(RedisServer server, int connectMillis, int silenceMillis) throws IOException {
    return server.open(connectMillis, silenceMillis);
  }
}
