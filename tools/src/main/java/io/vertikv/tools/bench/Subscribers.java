package io.vertikv.tools.bench;

import io.netty.channel.ChannelFuture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Connections that have subscribed to the channel of the test {@code publish}, and read what comes, on a loop of their own. */
final class Subscribers implements AutoCloseable {
  static final String CHANNEL = "bench";
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final Loops loops = new Loops(1);
  private final RunEvents events;

  private Subscribers(int count) { events = new RunEvents(count); }

  static Subscribers open(Target target, int count) throws InterruptedException {
    Subscribers all = new Subscribers(count);
    List<ChannelFuture> connecting = new ArrayList<>();
    List<List<String>> greeting = new ArrayList<>(target.greeting());
    greeting.add(List.of("SUBSCRIBE", CHANNEL));
    byte[] bytes = Target.encode(greeting);
    for (int i = 0; i < count; i++)
      connecting.add(all.loops.connect(target, BenchConnection.idle(all.events, bytes, greeting.size())));
    for (ChannelFuture each : connecting)
      if (!each.await(ANSWER_NANOS, TimeUnit.NANOSECONDS) || !each.isSuccess()) {
        all.close();
        throw new BenchFailed("cannot connect to " + target.host() + ":" + target.port() + ": " + each.cause(),
            each.cause());
      }
    if (count > 0 && !all.events.awaitReady(ANSWER_NANOS)) {
      all.close();
      throw new BenchFailed("some subscribers were not answered");
    }
    return all;
  }

  /** Throws {@link BenchFailed} when one has lost its connection: the server works for fewer from there on. */
  void requireAll() throws InterruptedException {
    events.awaitEnded(0);
  }

  @Override
  public void close() { loops.close(); }
}
