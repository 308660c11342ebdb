package io.vertikv.tools.bench;

import io.netty.channel.ChannelFuture;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Opens connections that say something once and then nothing, and asks what they cost the server. */
final class IdleConnections {
  private static final int AT_A_TIME = 200;
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(60);

  /**
   * @param settleNanos what opening them has set going at the server may take so long
   * @param restNanos the server's CPU time is measured over so long, without them and with them
   */
  record Plan(int connections, long settleNanos, long restNanos) {}

  /**
   * What they cost.
   *
   * @param bytesEach resident memory per connection while all are open
   * @param shareBefore of a processor that the server used at rest before they came
   * @param share the same while all are open
   */
  record Costs(double bytesEach, double shareBefore, double share) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT,
          "%.0f bytes per connection; CPU at rest %.1f %% of a core, %.1f %% without them",
          bytesEach, 100 * share, 100 * shareBefore);
    }
  }

  private final Target target;
  private final Plan plan;
  private final long serverPid;
  private final RunEvents events;

  private IdleConnections(Target target, Plan plan, long serverPid) {
    this.target = target;
    this.plan = plan;
    this.serverPid = serverPid;
    this.events = new RunEvents(plan.connections);
  }

  /** @param first what each of them asks, with its own number; it may have no answer. Null: nothing but the greeting */
  static Costs measure(Target target, Plan plan, RequestTemplate first, long serverPid) throws InterruptedException {
    return new IdleConnections(target, plan, serverPid).measure(first);
  }

  private Costs measure(RequestTemplate first) throws InterruptedException {
    double shareBefore = shareAtRest();
    long bytesBefore = ProcessUsage.of(serverPid).residentBytes();
    try (Loops loops = new Loops(1)) {
      open(loops, first);
      events.awaitEnded(plan.settleNanos);
      double share = shareAtRest();
      long bytes = ProcessUsage.of(serverPid).residentBytes() - bytesBefore;
      return new Costs(bytes / (double) plan.connections, shareBefore, share);
    }
  }

  /** Throws {@link BenchFailed} when a connection is lost or refused meanwhile: none ever ends otherwise. */
  private double shareAtRest() throws InterruptedException {
    long cpuNanos = ProcessUsage.of(serverPid).cpuNanos();
    long fromNanos = System.nanoTime();
    events.awaitEnded(plan.restNanos);
    return (ProcessUsage.of(serverPid).cpuNanos() - cpuNanos) / (double) (System.nanoTime() - fromNanos);
  }

  private void open(Loops loops, RequestTemplate first) throws InterruptedException {
    List<ChannelFuture> connecting = new ArrayList<>();
    for (int i = 0; i < plan.connections; i++) {
      connecting.add(loops.connect(target, BenchConnection.idle(events, greeting(first, i), target.greeting().size())));
      if (connecting.size() == AT_A_TIME) awaitAll(connecting); // the server's backlog is short
    }
    awaitAll(connecting);
    if (!events.awaitReady(ANSWER_NANOS)) throw new BenchFailed("some connections were not answered");
  }

  private byte[] greeting(RequestTemplate first, int number) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(Target.encode(target.greeting()));
    if (first == null) return out.toByteArray();
    RequestBatch request = new RequestBatch(RequestMix.only("idle", first), () -> number, new SplittableRandom(number),
        1);
    request.fill(1);
    out.write(request.bytes(), 0, request.length());
    return out.toByteArray();
  }

  private void awaitAll(List<ChannelFuture> connecting) throws InterruptedException {
    for (ChannelFuture each : connecting) {
      if (!each.await(ANSWER_NANOS, TimeUnit.NANOSECONDS) || !each.isSuccess())
        throw new BenchFailed("cannot connect to " + target.host() + ":" + target.port() + " any more: " + each.cause(),
            each.cause());
    }
    connecting.clear();
  }
}
