package io.vertikv.client.lock;

import io.vertikv.client.FailureCode;
import io.vertikv.client.Reply;
import io.vertikv.client.VertikvException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Sends the requests of a {@link LockOwner}, and renews its lease. One request of the caller at a time, from any thread. */
public final class LockChannel {
  /** A request is sent again after so many renewal times: its leader may be gone, and the next one waits only briefly. */
  private static final int TICKS_PER_COPY = 2;
  private static final int IN_FLIGHT_MAX = 16;
  private static final long SILENCE_NANOS_MAX = 15_000_000_000L;

  private final Vertx vertx;
  private final Function<List<String>, Future<Reply>> requests;
  private final LongSupplier nanos;
  private final LockOwner owner;
  private LockOwner.Call call;
  private Promise<LockOwner.Result> taking = Promise.promise();
  private Promise<Void> releasing = Promise.promise();
  private int ticks;
  private int inFlight;
  private long ticksLeft;
  private boolean ticking;
  private boolean lost;
  private boolean closed;

  /** @param requests sends the arguments of SQL.LOGIN @param id random @param nanos a monotonic clock */
  public LockChannel(Vertx vertx, Function<List<String>, Future<Reply>> requests, long id, LongSupplier nanos) {
    this.vertx = vertx;
    this.requests = requests;
    this.nanos = nanos;
    owner = new LockOwner(id);
  }

  /** See {@link LockOwner#want}. A caller that gives up calls {@link #release}. */
  public synchronized Future<LockOwner.Result> take(List<LockClaim> claims, boolean waits) {
    ticksLeft = 0;
    if (lost) return Future.succeededFuture(LockOwner.Result.LOST);
    taking = Promise.promise();
    owner.want(claims, waits);
    sendNext();
    return taking.future();
  }

  /** Never fails: if the leader is not reached within a short time, the locks are released later. */
  public synchronized Future<Void> release(Collection<LockClaim> claims) {
    ticksLeft = 0;
    owner.release(claims);
    if (!owner.hasWork()) return Future.succeededFuture();
    releasing = Promise.promise();
    sendNext();
    return releasing.future();
  }

  /** True if no other owner can have got any of the locks that were granted. */
  public synchronized boolean isCertain() {
    return !lost && owner.isCertain(nanos.getAsLong());
  }

  /** The caller relies on no lock any more, so a loss is no longer reported. */
  public synchronized void forgetLoss() {
    lost = false;
  }

  /** All locks are lost after this time, unless this is called again. 0: never. */
  public synchronized void giveUpAfter(long millis) {
    ticksLeft = millis / LockOwner.RENEW_MILLIS;
  }

  /** What is still held ends with the lease. */
  public synchronized void close() { closed = true; }

  private void sendNext() {
    call = owner.next(nanos.getAsLong());
    ticks = 0;
    keepTicking();
    send(call);
  }

  private void keepTicking() {
    if (!ticking) vertx.setTimer(LockOwner.RENEW_MILLIS, timer -> tick());
    ticking = true;
  }

  private void send(LockOwner.Call sent) {
    if (closed || inFlight == IN_FLIGHT_MAX) return;
    inFlight++;
    requests.apply(sent.arguments()).onComplete(reply -> answered(sent, reply.items()), failure -> failed(sent, failure));
  }

  private synchronized void tick() {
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

  private synchronized void answered(LockOwner.Call sent, List<Reply> reply) {
    inFlight--;
    if (!owner.awaits(sent)) return;
    LockOwner.Result result = owner.answered(sent, reply.get(0).text(), reply.get(1).integer(), reply.get(2).integer(),
        nanos.getAsLong());
    lost |= result == LockOwner.Result.LOST;
    if (result != null) taking.tryComplete(result);
    if (!owner.hasWork()) releasing.tryComplete();
    // After TAKEN, only a late copy can have left a lock, which the next request or renewal releases.
    else if (result != LockOwner.Result.TAKEN) sendNext();
  }

  private synchronized void failed(LockOwner.Call sent, Throwable failure) {
    inFlight--;
    if (!owner.awaits(sent)) return;
    releasing.tryComplete();
    boolean mayPass = failure instanceof VertikvException refusal && refusal.code() != FailureCode.ERROR
        && refusal.code() != FailureCode.NOT_AUTHENTICATED;
    if (!mayPass || nanos.getAsLong() - sent.sentNanos() > SILENCE_NANOS_MAX) taking.tryFail(failure);
  }
}
