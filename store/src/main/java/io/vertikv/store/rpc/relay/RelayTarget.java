package io.vertikv.store.rpc.relay;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestDispatcher;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes relayed requests to a loop's handlers as requests of their origin. The handlers are told that the origin is
 * disconnected when either link on its way breaks. Used only on that loop.
 */
public final class RelayTarget implements RequestDispatcher.RequestHandler {

  private static final Logger LOG = LoggerFactory.getLogger(RelayTarget.class);
  /** Enough of a request to find its group. */
  private static final int HEAD_BYTES = 64;

  private final RequestDispatcher handlers;
  private final LongConsumer gone;
  /** By relay: the origins whose requests it has brought. */
  private final Map<Long, Set<Long>> origins = new HashMap<>();

  /** @param gone calls {@link RequestDispatcher#relayLost} on all loops */
  public RelayTarget(RequestDispatcher handlers, LongConsumer gone) {
    this.handlers = handlers;
    this.gone = gone;
  }

  @Override
  public long groupOf(byte[] payload) {
    ByteReader request = RelayWire.readDelivery(payload).request();
    return handlers.groupOf(request.raw(Math.min(HEAD_BYTES, request.remaining())));
  }

  @Override
  public void asked(long relay, byte[] payload, Consumer<byte[]> answer) {
    RelayWire.Delivery delivery;
    try {
      delivery = RelayWire.readDelivery(payload);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} relayed a request that cannot be decoded: {}", relay, malformed.getMessage());
      return;
    }
    byte[] request = delivery.request().rest();
    if (delivery.gone()) gone.accept(delivery.origin());
    if (request.length == 0) {
      answer.accept(request);
    } else if (RelayWire.isRelayable(request)) {
      origins.computeIfAbsent(relay, _ -> new TreeSet<>()).add(delivery.origin());
      handlers.asked(delivery.origin(), request, answer);
    }
  }

  @Override
  public void disconnected(long relay) {
    Set<Long> lost = origins.remove(relay);
    if (lost != null) lost.forEach(handlers::relayLost);
  }
}
