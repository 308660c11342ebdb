package io.vertikv.client.lock;

import io.vertikv.client.FailureCode;
import io.vertikv.client.Reply;
import io.vertikv.client.VertikvException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends the requests of a {@link LockOwner}, and renews its lease. One request of the caller at a time, from any thread. Futures are
 * completed under the monitor.
 */
public final class LockChannel implements Locks {
  /** A request is sent again after so many renewal times: its leader may be gone, and the next one waits only briefly. */
  private static final int TICKS_PER_COPY = 2;
  private static final int IN_FLIGHT_MAX = 16;
  private static final long SILENCE_NANOS_MAX = 15_000_000_000L;

  private final LockLink link;
  private final LockOwner owner;
  private final Object monitor;
  private final Consumer<List<Reply>> observer;
  private LockOwner.Call call;
  private Promise<LockOwner.Result> taking = Promise.promise();
  private Promise<Void> releasing = Promise.promise();
  private int ticks;
  private int inFlight;
  private long ticksLeft;
  private boolean ticking;
  private boolean lost;
  private boolean closed;

  /** @param id see {@link LockOwner#id} */
  public LockChannel(LockLink link, long id) {
    this(link, new LockOwner(id), new Object(), reply -> {});
  }

  /**
   * @param monitor guards this channel. A caller with a monitor of its own passes that, so that no two are taken in different orders
   * @param observer sees each reply that counts before the owner does, under the monitor
   */
  public LockChannel(LockLink link, LockOwner owner, Object monitor, Consumer<List<Reply>> observer) {
    this.link = link;
    this.owner = owner;
    this.monitor = monitor;
    this.observer = observer;
  }

  @Override
  public Future<LockOwner.Result> take(List<LockClaim> claims, boolean waits) {
    return ask(() -> owner.want(claims, waits));
  }

  /** See {@link LockOwner#lease}. */
  public Future<LockOwner.Result> lease(LockClaim claim) {
    return ask(() -> owner.lease(claim));
  }

  private Future<LockOwner.Result> ask(Runnable wish) {
    synchronized (monitor) {
      ticksLeft = 0;
      if (lost) return Future.succeededFuture(LockOwner.Result.LOST);
      Promise<LockOwner.Result> result = Promise.promise();
      taking = result;
      wish.run();
      sendNext();
      return result.future();
    }
  }

  @Override
  public Future<Void> release(Collection<LockClaim> claims) {
    synchronized (monitor) {
      ticksLeft = 0;
      owner.release(claims);
      if (!owner.hasWork()) return Future.succeededFuture();
      if (releasing.future().isComplete()) releasing = Promise.promise();
      Future<Void> released = releasing.future();
      sendNext();
      return released;
    }
  }

  @Override
  public Future<LockOwner.Result> confirm() { return take(List.of(), false); }

  @Override
  public boolean isCertain() {
    synchronized (monitor) {
      return !lost && owner.isCertain(link.nanoTime());
    }
  }

  @Override
  public void forgetLoss() {
    synchronized (monitor) {
      lost = false;
    }
  }

  /** All locks are lost after this time, unless this is called again. 0: never. */
  public void giveUpAfter(long millis) {
    synchronized (monitor) {
      ticksLeft = millis / LockOwner.RENEW_MILLIS;
    }
  }

  /** What is still held ends with the lease. */
  public void close() {
    synchronized (monitor) {
      closed = true;
    }
  }

  /** Under the monitor. The locks come from that channel, and are given up when its own are. */
  void inheritLimit(LockChannel from) {
    ticksLeft = from.ticksLeft;
  }

  /** Under the monitor. False if it holds nothing, has nothing to send, and has no loss to report. */
  boolean isInUse() {
    return lost || owner.hasWork() || !owner.held().isEmpty();
  }

  /** Under the monitor, after the owner has been changed from outside. */
  void sendNext() {
    call = owner.next(link.nanoTime());
    ticks = 0;
    keepTicking();
    send(call);
  }

  private void keepTicking() {
    if (!ticking) link.after(LockOwner.RENEW_MILLIS, this::tick);
    ticking = true;
  }

  private void send(LockOwner.Call sent) {
    if (closed || inFlight == IN_FLIGHT_MAX) return;
    inFlight++;
    link.ask(sent.arguments()).onComplete(reply -> answered(sent, reply.items()), failure -> failed(sent, failure));
  }

  private void tick() {
    synchronized (monitor) {
      ticking = false;
      if (closed || (!owner.hasWork() && owner.held().isEmpty())) return;
      keepTicking();
      if (ticksLeft > 0 && --ticksLeft == 0) {
        lost = true;
        owner.release(List.copyOf(owner.held()));
      }
      if (!owner.awaits(call)) sendNext();
      else if (++ticks % TICKS_PER_COPY == 0) send(call);
      if (ticks > 2 * TICKS_PER_COPY) releasing.tryComplete();
    }
  }

  private void answered(LockOwner.Call sent, List<Reply> reply) {
    synchronized (monitor) {
      inFlight--;
      if (owner.awaits(sent)) observer.accept(reply);
      if (!owner.awaits(sent)) return;
      LockOwner.Result result = owner.answered(sent, reply.get(0).text(), reply.get(1).integer(),
          reply.get(2).integer(),
          link.nanoTime());
      lost |= result == LockOwner.Result.LOST;
      // The next request replaces the promise, and a callback below may make that request.
      Promise<LockOwner.Result> asked = taking;
      if (!owner.hasWork()) releasing.tryComplete();
      // After TAKEN, only a late copy can have left a lock, which the next request or renewal releases.
      else if (result != LockOwner.Result.TAKEN) sendNext();
      if (result != null) asked.tryComplete(result);
    }
  }

  private void failed(LockOwner.Call sent, Throwable failure) {
    synchronized (monitor) {
      inFlight--;
      if (!owner.awaits(sent)) return;
      Promise<LockOwner.Result> asked = taking;
      releasing.tryComplete();
      boolean mayPass = failure instanceof VertikvException refusal && refusal.code() != FailureCode.ERROR
          && refusal.code() != FailureCode.NOT_AUTHENTICATED;
      if (!mayPass || link.nanoTime() - sent.sentNanos() > SILENCE_NANOS_MAX) asked.tryFail(failure);
    }
  }
}
