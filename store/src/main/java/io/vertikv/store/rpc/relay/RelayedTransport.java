package io.vertikv.store.rpc.relay;

import io.vertikv.store.bytes.Span;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * A loop's transport that sends a request through a relay while the loop's direct link is down.
 *
 * <p>When the link returns, requests follow those that are still unanswered, so that they do not overtake them. That ends when
 * {@link RelayRoutes} drops the relay, which, like a change of the relay, counts as a new connection.
 */
public final class RelayedTransport implements Transport {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Loop loop;
  private final Transport direct;
  private final LongPredicate linked;
  private final RelayRoutes routes;
  /** Relayed requests, by target. */
  private final Map<Long, Integer> unanswered = new HashMap<>();

  /** @param linked whether the loop's direct link to a store is open */
  public RelayedTransport(Loop loop, Transport direct, LongPredicate linked, RelayRoutes routes) {
    this.loop = loop;
    this.direct = direct;
    this.linked = linked;
    this.routes = routes;
  }

  @Override
  public void send(long store, GroupMessage message) { direct.send(store, message); }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    long relay = routes.relayTo(store);
    if (relay == 0 || !RelayWire.isRelayable(payload) || linked.test(store) && !unanswered.containsKey(store)) {
      direct.request(store, payload, deadlineNanos, reply);
      return;
    }
    unanswered.merge(store, 1, Integer::sum);
    direct.request(relay, RelayWire.forward(store, timeoutMillis(deadlineNanos), payload), deadlineNanos,
        new Relayed(store, reply));
  }

  @Override
  public void request(long store, byte[] head, Span rest, long deadlineNanos, ReplyTarget reply) {
    if (routes.relayTo(store) == 0) direct.request(store, head, rest, deadlineNanos, reply);
    else Transport.super.request(store, head, rest, deadlineNanos, reply);
  }

  /** The stores' monotonic clocks cannot be compared, so the relay gets the time that is left. */
  private int timeoutMillis(long deadlineNanos) {
    if (deadlineNanos == NO_DEADLINE) return 0;
    return Math.clamp(Math.ceilDiv(deadlineNanos - loop.nanoTime(), NANOS_PER_MILLI), 1, Integer.MAX_VALUE);
  }

  @Override
  public void flush() { direct.flush(); }

  private final class Relayed implements ReplyTarget {

    private final long store;
    private final ReplyTarget reply;

    Relayed(long store, ReplyTarget reply) {
      this.store = store;
      this.reply = reply;
    }

    @Override
    public void answered(byte[] answer) {
      ended();
      RelayWire.reply(answer, reply);
    }

    /** What the relay did not get, the target did not get; what the relay may have got, it may have forwarded. */
    @Override
    public void failed(RequestFailure failure) {
      ended();
      reply.failed(failure);
    }

    private void ended() { unanswered.computeIfPresent(store, (_, count) -> count == 1 ? null : count - 1); }
  }
}
