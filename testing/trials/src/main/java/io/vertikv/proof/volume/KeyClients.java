package io.vertikv.proof.volume;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongUnaryOperator;

/** Connections that share one job, each on its own thread and with one batch under way. A batch with an error is sent again. */
public final class KeyClients implements AutoCloseable {
  private static final Duration REFUSED_MAX = Duration.ofMinutes(2);
  private static final int RETRY_MILLIS = 50;

  /**
   * One command for many keys.
   *
   * @param indexes gives the key for each position below {@code count}
   */
  public record KeyJob(KeyPipeline.Verb verb, SeededKeys keys, long count, LongUnaryOperator indexes) {
    /** For the keys from one index up to, but not including, another. */
    public static KeyJob range(KeyPipeline.Verb verb, SeededKeys keys, long from, long to) {
      return new KeyJob(verb, keys, to - from, position -> from + position);
    }
  }

  /**
   * How the commands are sent.
   *
   * @param batch        the commands that a connection sends before it reads their replies
   * @param perSecondMax commands of all connections together
   */
  public record Pipelining(int connections, int batch, double perSecondMax) {
    public Pipelining(int connections, int batch) { this(connections, batch, Double.POSITIVE_INFINITY); }
  }

  private final KeyJob job;
  private final int batch;
  private final double perSecondMax;
  private final long startedNanos = System.nanoTime();
  private final CountDownLatch running;
  private final AtomicLong taken = new AtomicLong();
  private final AtomicLong answered = new AtomicLong();
  private final AtomicLong longestWaitNanos = new AtomicLong();
  private final AtomicLong refusedBatches = new AtomicLong();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile String lastRefusal = "";
  private volatile boolean stopped;

  private KeyClients(KeyJob job, Pipelining pipelining) {
    this.job = job;
    batch = pipelining.batch();
    perSecondMax = pipelining.perSecondMax();
    running = new CountDownLatch(pipelining.connections());
  }

  public static KeyClients start(int port, Credentials login, KeyJob job, Pipelining pipelining) {
    KeyClients clients = new KeyClients(job, pipelining);
    for (int i = 0; i < pipelining.connections(); i++)
      Thread.ofPlatform().daemon().name("volume client " + i).start(() -> clients.work(port, login));
    return clients;
  }

  private void work(int port, Credentials login) {
    try (KeyPipeline pipeline = KeyPipeline.connect(port, login, job.verb(), job.keys(), batch)) {
      for (long first = taken.getAndAdd(batch); first < job.count() && !stopped; first = taken.getAndAdd(batch))
        send(pipeline, first, (int) Math.min(batch, job.count() - first));
    } catch (IOException | InterruptedException | RuntimeException | Error failed) {
      failure.compareAndSet(null, failed);
      stopped = true;
    } finally {
      running.countDown();
    }
  }

  private void send(KeyPipeline pipeline, long first, int count) throws IOException, InterruptedException {
    TimeUnit.NANOSECONDS.sleep(startedNanos + (long) (first * 1e9 / perSecondMax) - System.nanoTime());
    long beganNanos = System.nanoTime();
    while (true) {
      Optional<String> refusal = pipeline.exchange(job.indexes(), first, count);
      if (refusal.isEmpty()) break;
      lastRefusal = refusal.get();
      refusedBatches.incrementAndGet();
      if (System.nanoTime() - beganNanos > REFUSED_MAX.toNanos())
        throw new TrialFailed("the node goes on refusing a batch: " + refusal.get());
      Thread.sleep(RETRY_MILLIS);
    }
    longestWaitNanos.accumulateAndGet(System.nanoTime() - beganNanos, Math::max);
    answered.addAndGet(count);
  }

  /** Returns whether the job has ended within this time. @throws TrialFailed if a connection has failed, or a reply was wrong */
  boolean endsWithin(long millis) throws InterruptedException {
    boolean ended = running.await(millis, TimeUnit.MILLISECONDS);
    if (failure.get() instanceof Throwable failed) throw new TrialFailed(job.verb() + " failed", failed);
    return ended;
  }

  /** Sends no further batch, and waits for the replies to those under way. */
  public void finish() throws InterruptedException {
    stopped = true;
    if (!endsWithin(KeyPipeline.TIMEOUT_MILLIS)) throw new TrialFailed("the node does not answer " + job.verb());
  }

  public long answered() { return answered.get(); }

  /** The longest time that a batch has taken since the previous call. */
  long takeLongestWaitNanos() {
    return longestWaitNanos.getAndSet(0);
  }

  long refusedBatches() { return refusedBatches.get(); }

  String lastRefusal() { return lastRefusal; }

  @Override
  public void close() { stopped = true; }
}
