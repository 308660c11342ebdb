package io.vertikv.store.rpc;

import io.vertikv.store.bytes.MalformedBytes;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Hands requests of other stores to whoever knows about their kind; one for each loop, only for that loop. */
public final class RequestDispatcher {
  /** Answers requests of one kind. */
  public interface RequestHandler {
    /**
     * @param payload whole, its first byte is the kind
     * @param answer takes the reply, now or later, at most once; without one the asker waits until its deadline
     */
    void asked(long fromStore, byte[] payload, Consumer<byte[]> answer);

    /**
     * The group on whose loop the request must be handled; 0: the home loop. Called from any thread.
     *
     * @throws MalformedBytes if the payload is too short
     */
    default long groupOf(byte[] payload) { return 0; }

    /** The connection to the store broke: answers that it still waits for may be for nobody. */
    default void disconnected(long store) {}
  }

  private final Map<RequestKind, RequestHandler> handlers = new EnumMap<>(RequestKind.class);

  public void place(RequestKind kind, RequestHandler handler) {
    if (handlers.putIfAbsent(kind, handler) != null) throw new IllegalStateException("two answer requests of " + kind);
  }

  /** @throws IllegalStateException if a kind of request has no handler */
  public void requireAllKinds() {
    Set<RequestKind> missing = EnumSet.allOf(RequestKind.class);
    missing.removeAll(handlers.keySet());
    if (!missing.isEmpty()) throw new IllegalStateException("no handler for requests of " + missing);
  }

  /** The group on whose loop the request must be handled; 0: the home loop. Any thread, once all handlers are registered. */
  public long groupOf(byte[] payload) {
    RequestHandler handler = handlers.get(RequestKind.of(payload));
    try {
      return handler == null ? 0 : handler.groupOf(payload);
    } catch (MalformedBytes tooShort) {
      // The home loop's handler reports the error.
      return 0;
    }
  }

  public void disconnected(long store) {
    handlers.values().forEach(handler -> handler.disconnected(store));
  }

  /** The way from the store through a relay has broken, which says nothing about the direct link. */
  public void relayLost(long store) {
    handlers.forEach((kind, handler) -> {
      if (kind.isRelayable()) handler.disconnected(store);
    });
  }

  /** What nobody here knows stays without an answer. */
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    RequestHandler handler = handlers.get(RequestKind.of(payload));
    if (handler != null) handler.asked(fromStore, payload, answer);
  }
}
