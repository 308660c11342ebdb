package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;

/**
 * A store's loop as placement sees it: a second takes fifty milliseconds there. Its settings and intervals are made for machines
 * that are away for minutes, and a run lasts seconds.
 *
 * @param speed {@link #SPEED}, but 1 in a sized run
 */
public record PlacementLoop(SimLoop loop, int speed) implements Loop {
  public static final int SPEED = FaultProfile.BACKGROUND_SPEED;

  @Override
  public void execute(Runnable task) { loop.execute(task); }

  @Override
  public void executeAfterIo(Runnable task) { loop.executeAfterIo(task); }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) { return loop.schedule(delayMillis / speed, task); }

  @Override
  public long nanoTime() { return loop.nanoTime() * speed; }

  @Override
  public long wallMillis() { return loop.wallMillis(); }

  @Override
  public TimeTrust timeTrust() { return loop.timeTrust(); }

  @Override
  public boolean inLoop() { return loop.inLoop(); }

  /** With deadlines of this pace. */
  Transport over(Transport transport) {
    return new Way(transport, this);
  }

  private record Way(Transport transport, PlacementLoop pace) implements Transport {
    @Override
    public void send(long store, GroupMessage message) { transport.send(store, message); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      long left = (deadlineNanos - pace.nanoTime()) / pace.speed;
      transport.request(store, payload, pace.loop.nanoTime() + left, reply);
    }

    @Override
    public void flush() { transport.flush(); }
  }
}
