package io.vertikv.proof.sim.copy;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** The threads and connections of one simulated process: a node, a backup, or clients. */
final class SimProcess implements CopyRuntime {
  /** The process's clock runs so many times as fast, because the standby's intervals are seconds, and a whole run lasts only a few. */
  private static final int SPEED = 10;
  /** As {@link RedisServer#open()} has it. */
  private static final int SILENCE_MILLIS = 60_000;

  private final CopyWorld world;
  private final RandomGenerator random;
  private final int speed;
  private final List<SimThreads.SimThread> threads = new ArrayList<>();
  private final List<SimLink> links = new ArrayList<>();
  private boolean dead;

  SimProcess(CopyWorld world, long seed) { this(world, seed, SPEED); }

  /** @param speed 1 for a process that waits out a deadline on a node's clock */
  SimProcess(CopyWorld world, long seed, int speed) {
    this.speed = speed;
    this.world = world;
    random = new SplittableRandom(seed);
  }

  private long trueNanos(long millis) { return millis * SimScheduler.MILLI / speed; }

  @Override
  public long nanoTime() { return world.time.nowNanos() * speed; }

  @Override
  public void pause(long millis) throws InterruptedIOException { await(() -> false, trueNanos(millis)); }

  private void await(BooleanSupplier condition, long nanos) throws InterruptedIOException {
    if (!world.threads.await(condition, nanos, true) && Thread.currentThread().isInterrupted())
      throw ClusterLink.interrupted();
  }

  @Override
  public Task start(String name, Runnable work) {
    SimThreads.SimThread thread = world.threads.start(name, work);
    threads.removeIf(SimThreads.SimThread::hasEnded);
    threads.add(thread);
    if (dead) thread.kill();
    return new Task() {
      @Override
      public void interrupt() { thread.interrupt(); }

      @Override
      public boolean isAlive() { return !thread.hasEnded(); }

      @Override
      public void join() throws InterruptedIOException { await(thread::hasEnded, SimThreads.FOREVER); }
    };
  }

  @Override
  public Signal newSignal() {
    return new Signal() {
      private boolean raised;

      @Override
      public void raise() { raised = true; }

      @Override
      public void await(long millis) throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) throw ClusterLink.interrupted();
        SimProcess.this.await(() -> raised, trueNanos(millis));
        raised = false;
      }
    };
  }

  @Override
  public RandomGenerator random() { return random; }

  /** From one site to the other. No node has a password. */
  @Override
  public RespLink connect(RedisServer server, int connectMillis, int silenceMillis) throws IOException {
    return open(world.node(server), new SimLink(world.threads, false, trueNanos(silenceMillis), world::isLinkCut));
  }

  /** Sessions of this process's own node. */
  RespLink.Opener inside(SiteNode node) {
    RespLink.Opener sessions = () -> open(node, new SimLink(world.threads, true, SimThreads.FOREVER, () -> false));
    return world.interposed(sessions.in(this));
  }

  /** A client's connections, each to any node of the site. */
  RespLink.Opener to(Site site) {
    return to(site, SILENCE_MILLIS);
  }

  RespLink.Opener to(Site site, int silenceMillis) {
    RespLink.Opener sockets = () -> open(site.anyNode(random),
        new SimLink(world.threads, false, trueNanos(silenceMillis), () -> false));
    return sockets.in(this);
  }

  private RespLink open(SiteNode node, SimLink link) throws IOException {
    if (dead) throw new IOException("the process has died");
    links.removeIf(SimLink::isClosed);
    links.add(link);
    return link.connectTo(node.store());
  }

  /** As SIGKILL: nothing more is sent, and no thread gets beyond its present wait. */
  void kill() {
    dead = true;
    threads.forEach(SimThreads.SimThread::kill);
    links.forEach(SimLink::close);
  }
}
