package io.vertikv.tikv.call;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Sends one loop's calls to the leaders of their regions, here or on other stores. Calls of one turn of the loop leave together. For that loop. */
public final class RegionSender {
  private static final int CURRENT_REGIONS_MAX = 64;
  private static final long TIMESTAMP_MILLIS_MAX = 5_000;
  private static final long LOOKUP_NANOS_MIN = 200_000_000;

  /**
   * @param lookup      asks other stores for routes
   * @param timestamps  gives a fresh timestamp, later and on the loop; it waits while the oracle has no leader
   */
  public record Environment(Loop loop, RegionGateway regions, RouteCache routes, RouteSource lookup,
      Consumer<LongConsumer> timestamps, ClusterVersion version, DiskSpace disk) {}

  private final Environment environment;
  private final AtomicLong newestTs;
  private Consumer<String> missingSetup = _ -> {};
  private boolean flushScheduled;
  private long nextLookupNanos;

  /** @param newestTs shared by a node's senders, because a client may get its timestamps through another loop than it sends its calls to */
  public RegionSender(Environment environment, AtomicLong newestTs) {
    this.environment = environment;
    this.newestTs = newestTs;
    nextLookupNanos = environment.loop.nanoTime();
  }

  public Environment environment() { return environment; }

  /** Call it before the first call. */
  public void onMissingSetup(Consumer<String> listener) {
    missingSetup = listener;
  }

  /** Tells the operator of a refusal that TiDB's setup file would have prevented. */
  public void reportMissingSetup(String refusal) {
    missingSetup.accept(refusal);
  }

  /** @param done told once, perhaps within this call */
  public void send(AddressedCall call, Consumer<CallResult> done) {
    CallOperation operation;
    try {
      operation = admit(call, done);
    } catch (CallEnded ended) {
      done.accept(ended.result());
      return;
    } catch (MalformedBytes damaged) {
      done.accept(damaged(call.method(), damaged));
      return;
    }
    environment.regions.submit(operation);
    flushSoon();
  }

  /** {@link #send} as a step of a control path. */
  public LoopPromise<ProtoMessage, CallResult> call(AddressedCall call) {
    return CallResult.promise(done -> send(call, done));
  }

  /** Fetches a fresh timestamp, and tells one of the two once. */
  public void timestamp(Consumer<CallResult> failed, LongConsumer then) {
    AtomicBoolean told = new AtomicBoolean();
    Loop.Cancellable deadline = environment.loop.schedule(TIMESTAMP_MILLIS_MAX, () -> {
      if (!told.getAndSet(true)) failed.accept(RegionMessages.busy("the node gets no timestamps"));
    });
    environment.timestamps.accept(ts -> {
      deadline.cancel();
      noteIssued(ts);
      if (!told.getAndSet(true)) then.accept(ts);
    });
  }

  /** The timestamp comes from the oracle. */
  public void noteIssued(long ts) {
    newestTs.accumulateAndGet(ts, Math::max);
  }

  /** The greatest timestamp that is known to be issued. */
  public long newestTs() { return newestTs.get(); }

  public static CallResult damaged(TikvMethod method, MalformedBytes cause) {
    return new CallResult.Refused("a damaged request of " + method.name() + ": " + cause.getMessage());
  }

  /** Sends a call of our own that has a {@link RegionCall#waiter}. It ends in a later task, perhaps before what it waits for has happened. */
  public WaitHandle await(AddressedCall call, Runnable ended) {
    WaitHandle handle = environment.regions
        .await((WaitingOperation) CallOperation.of(call.method(), call.bounds(), call.room(), call.request(),
            environment.disk, (_, _) -> environment.loop.execute(ended)));
    flushSoon();
    return handle;
  }

  public void withdraw(WaitHandle wait) {
    wait.withdraw();
    flushSoon();
  }

  private CallOperation admit(AddressedCall call, Consumer<CallResult> done) {
    CallOperation operation = CallOperation.of(call.method(), call.bounds(), call.room(), call.request(),
        environment.disk, (result, failure) -> done
            .accept(failure != null ? resultOf(call, failure) : result != null ? result : stale(call)));
    operation.keys(row -> {
      if (!call.bounds().contains(row))
        throw new CallEnded(RegionMessages.keyNotInRegion(call.api().keys().keyAt(row)));
    });
    String lacking = operation.roomLacking(environment.disk);
    if (lacking != null) throw new CallEnded(resultOf(call, new RegionFailure.DiskFull(lacking)));
    return operation;
  }

  private void flushSoon() {
    if (flushScheduled) return;
    flushScheduled = true;
    environment.loop.execute(() -> {
      flushScheduled = false;
      environment.regions.flush();
    });
  }

  /** Asks other stores for routes that may be stale, unless it has just done so. A store hears only of its own replicas. */
  public void lookUp(KeyRange range) {
    long nowNanos = environment.loop.nanoTime();
    if (nowNanos - nextLookupNanos < 0) return;
    nextLookupNanos = nowNanos + LOOKUP_NANOS_MIN;
    environment.lookup.load(range, environment.routes::put);
  }

  private CallResult stale(AddressedCall call) {
    lookUp(call.bounds());
    return RegionMessages.epochNotMatch(call.api(), environment.routes.within(call.bounds(), CURRENT_REGIONS_MAX));
  }

  private CallResult resultOf(AddressedCall call, RegionFailure failure) {
    return switch (failure) {
      case RegionFailure.Unknown(String reason) -> new CallResult.Undetermined(reason);
      case RegionFailure.EpochNotMatch _, RegionFailure.SeveralRegions _ -> stale(call);
      case RegionFailure.NotLeader _ -> unavailable(call, "the region has no leader");
      case RegionFailure.Unavailable(String reason) -> unavailable(call, reason);
      case RegionFailure.Busy(String reason) -> RegionMessages.busy(reason);
      case RegionFailure.OtherSettings _, RegionFailure.LockTimeout _, RegionFailure.Deadlock _,
          RegionFailure.Conflict _, RegionFailure.IdleTimeout _, RegionFailure.TooOld _ ->
        RegionMessages.busy("a transaction of a Redis client holds the keys");
      case RegionFailure.DiskFull(String reason) ->
        CallOperation.failure(decoded(call), CallOperation.diskFull(reason));
      case RegionFailure.Defect(String message) -> CallOperation.failure(decoded(call), "internal error: " + message);
      case RegionFailure.TooLarge(long bytes, long max) ->
        new CallResult.Refused(
            "the call needs " + bytes + " bytes, and the limit is " + max + ": " + decoded(call).sizeAdvice());
    };
  }

  private static RegionCall decoded(AddressedCall call) { return call.method().decoder().apply(call.request()); }

  private CallResult unavailable(AddressedCall call, String reason) {
    RegionRoute route = environment.routes.find(call.bounds().start());
    return RegionMessages.notFound(route == null ? 0 : route.region(), reason);
  }
}
