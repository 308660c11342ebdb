package io.vertikv.resp.events;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Latch;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Extends a node's CLIENT PAUSE to the {@link RemovalPause} of every store, because the node's clients see the keys of all regions.
 *
 * <p>A pause ends with the process that has it. So a store holds another's pause for a few seconds only, and the pausing node repeats its request
 * once a second. That also reaches a store that has restarted. On the home loop, except for {@link #announce}.
 *
 * <pre>
 * request   kind u8 = 33 | version u8 = 1 | milliseconds varint; 0: the pause has ended
 * answer    empty, when the removals that were under way have ended
 * </pre>
 */
public final class SharedPause implements RequestDispatcher.RequestHandler {
  static final long HOLD_MILLIS_MAX = 10_000;
  private static final int VERSION = 1;
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long LOOK_MILLIS = 1;

  /**
   * @param transport  of the home loop
   * @param others     the stores that understand the request
   * @param leftMillis the rest of this node's pause; 0: it has none
   */
  public record Ports(long store, Loop home, Transport transport, Supplier<List<Long>> others,
      LongSupplier leftMillis) {}

  private final RemovalPause removals;
  private final Ports ports;
  private final StoreRequests requests;
  /** The timer that ends each store's pause here, by that store's id. */
  private final Map<Long, Loop.Cancellable> pauses = new HashMap<>();

  public SharedPause(RemovalPause removals, Ports ports) {
    this.removals = removals;
    this.ports = ports;
    requests = StoreRequests.within(ANSWER_NANOS, ports.home, ports.transport);
    removals.share(this);
  }

  /** About once a second. */
  public void tick() {
    if (ports.leftMillis.getAsLong() > 0) tellAll(() -> {});
  }

  /** There is a new connection with the store, which may have restarted during this node's pause. */
  public void connected(long store) {
    long millis = holdMillis();
    if (millis == 0 || !ports.others.get().contains(store)) return;
    tell(store, millis, () -> {});
    ports.transport.flush();
  }

  void announce(Loop caller, Runnable then) { ports.home.execute(() -> tellAll(() -> caller.execute(then))); }

  private long holdMillis() { return Math.min(ports.leftMillis.getAsLong(), HOLD_MILLIS_MAX); }

  private void tellAll(Runnable then) {
    long millis = holdMillis();
    Latch latch = new Latch(ports.home, then);
    for (long store : ports.others.get()) {
      latch.expect();
      tell(store, millis, latch::heard);
    }
    ports.transport.flush();
    hold(ports.store, millis, latch::heard);
  }

  /** A failure needs no handling: the next tick repeats a pause, and a pause whose end is lost runs out. */
  private void tell(long store, long millis, Runnable over) {
    requests.queue(store, request(millis), StoreRequests.AS_BYTES).start(_ -> over.run(), _ -> over.run());
  }

  static byte[] request(long millis) {
    return new ByteWriter().u8(RequestKind.CLIENT_PAUSE.code()).u8(VERSION).varint(millis).toByteArray();
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    ByteReader in = new ByteReader(payload, 1, payload.length - 1);
    int version = in.u8();
    if (version != VERSION) throw new MalformedBytes("a pause of version " + version);
    long millis = in.varint();
    in.expectEnd();
    hold(fromStore, Math.clamp(millis, 0, HOLD_MILLIS_MAX), () -> {
      answer.accept(new byte[0]);
      ports.transport.flush();
    });
  }

  private void hold(long store, long millis, Runnable then) {
    Loop.Cancellable earlier = millis == 0
        ? pauses.remove(store)
        : pauses.put(store, ports.home.schedule(millis, () -> hold(store, 0, () -> {})));
    if (earlier != null) earlier.cancel();
    removals.pause(!pauses.isEmpty());
    awaitRemovals(ports.home.nanoTime() + ANSWER_NANOS, then);
  }

  private void awaitRemovals(long deadlineNanos, Runnable then) {
    if (removals.isPaused() && removals.isRemoving() && ports.home.nanoTime() - deadlineNanos < 0)
      ports.home.schedule(LOOK_MILLIS, () -> awaitRemovals(deadlineNanos, then));
    else then.run();
  }
}
