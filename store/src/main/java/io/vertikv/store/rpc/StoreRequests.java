package io.vertikv.store.rpc;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.LoopPromise;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests to other stores, with a deadline and a decoded answer. For the transport's loop, and for control paths: the path of a GET or
 * SET calls {@link Transport#request} itself.
 *
 * <p>Each request ends once, in a later task. A decoder refuses an answer by throwing {@link MalformedBytes}, which is logged here and
 * becomes {@link NoAnswer.Undecodable}. Any other exception of a decoder, and every exception of a handler, passes to the loop.
 */
public final class StoreRequests {
  /** The decoder of an answer that is only a receipt, or that its handler reads. */
  public static final Function<byte[], byte[]> AS_BYTES = Function.identity();
  private static final Logger LOG = LoggerFactory.getLogger(StoreRequests.class);

  private final Transport transport;
  private final LongSupplier deadlineNanos;

  private StoreRequests(Transport transport, LongSupplier deadlineNanos) {
    this.transport = transport;
    this.deadlineNanos = deadlineNanos;
  }

  /** Requests that each wait so long for their answer, from the moment at which they start. */
  public static StoreRequests within(long answerNanos, Loop loop, Transport transport) {
    return new StoreRequests(transport, () -> loop.nanoTime() + answerNanos);
  }

  /** Requests that share a deadline on the loop's monotonic clock. */
  public static StoreRequests until(long deadlineNanos, Transport transport) {
    return new StoreRequests(transport, () -> deadlineNanos);
  }

  /** Sends the request and flushes the transport, each time that the promise is started. */
  public <A> LoopPromise<A, NoAnswer> ask(long store, byte[] request, Function<byte[], A> decoder) {
    return (answered, failed) -> {
      send(store, request, decoder, answered, failed);
      transport.flush();
    };
  }

  /** As {@link #ask}, but the request leaves only with the transport's next flush. */
  public <A> LoopPromise<A, NoAnswer> queue(long store, byte[] request, Function<byte[], A> decoder) {
    return (answered, failed) -> send(store, request, decoder, answered, failed);
  }

  /** Sends the request to the stores at once, in their order, and flushes once. A store's handler does not wait for the other stores. */
  public <A> void askAll(Collection<Long> stores, byte[] request, Function<byte[], A> decoder,
      BiConsumer<Long, A> answered, BiConsumer<Long, NoAnswer> failed) {
    for (long store : stores)
      send(store, request, decoder, answer -> answered.accept(store, answer), failure -> failed.accept(store, failure));
    transport.flush();
  }

  private <A> void send(long store, byte[] request, Function<byte[], A> decoder, Consumer<A> answered,
      Consumer<NoAnswer> failed) {
    // The callback keeps only the kind, because a request may be large.
    RequestKind kind = RequestKind.of(request);
    transport.request(store, request, deadlineNanos.getAsLong(), new ReplyCallbacks(payload -> {
      A answer;
      try {
        answer = decoder.apply(payload);
      } catch (MalformedBytes malformed) {
        LOG.warn("the answer of store {} to a request of kind {} cannot be decoded: {}", store, kind,
            malformed.getMessage());
        failed.accept(new NoAnswer.Undecodable(malformed.getMessage()));
        return;
      }
      answered.accept(answer);
    }, failed::accept));
  }
}
