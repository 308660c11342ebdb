package io.vertikv.txn.route;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.RequestFailure;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.route.wire.OperationResponse;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way of a front-end loop's operations to leaders in other stores. All regions of a store share one window of bytes, and what is
 * sent to the store in one turn of the loop leaves in one write.
 */
final class RemoteSender {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteSender.class);

  /** The operation was sent and has no answer, so it may have been done. */
  static final RegionFailure LOST = new RegionFailure.Unknown("the connection to the leader was lost");
  static final RegionFailure GARBLED = new RegionFailure.Unknown("the leader's answer was not understood");
  /** A region may always use this fraction of the window, so that a stuck region, which fills the window, does not stop the others. */
  private static final int RESERVED_PART = 16;

  /** Receives the operations that have come back from another store. */
  interface Listener {
    /** @param failure null: the operation is done, and has its outcome */
    void answered(PendingOperation pending, RegionFailure failure);
  }

  /** One store, and the bytes that were sent there and have no answer. */
  static final class Window {
    private final long store;
    private long bytes;

    private Window(long store) { this.store = store; }
  }

  private final Transport transport;
  private final long windowBytes;
  private final Map<Long, Window> windows = new HashMap<>();
  private boolean unsent;

  RemoteSender(Transport transport, long windowBytes) {
    this.transport = transport;
    this.windowBytes = windowBytes;
  }

  Window windowOf(long store) { return windows.computeIfAbsent(store, Window::new); }

  /** @param regionBytes of the operations that the same region has in this window */
  boolean hasRoom(Window window, long regionBytes, PendingOperation pending) {
    int bytes = pending.formBytes();
    return window.bytes + bytes <= windowBytes || regionBytes + bytes <= windowBytes / RESERVED_PART;
  }

  /** Sends an operation that is encoded. */
  void submit(PendingOperation pending, byte[] head, Window window, long answerBy, Listener listener) {
    int bytes = head.length + pending.rest().length();
    window.bytes += bytes;
    pending.flight = new RemoteCall(pending, window, bytes, listener);
    unsent = true;
    transport.request(window.store, head, pending.rest(), answerBy, pending.flight);
  }

  /** Sends a request outside the window, since its answer may take any time. */
  void request(long store, byte[] payload, long answerBy, Transport.ReplyTarget reply) {
    unsent = true;
    transport.request(store, payload, answerBy, reply);
  }

  void flush() {
    if (!unsent) return;
    unsent = false;
    transport.flush();
  }

  /** Gives the operation the outcome in a leader's answer, and returns null; or returns why there is no outcome. */
  static RegionFailure read(long store, byte[] answer, RegionOperation operation) {
    try {
      OperationResponse response = OperationResponse.decode(answer);
      if (response.failure() == null) operation.codec().recall(response.outcome());
      return response.failure();
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} has answered {} with a reply that cannot be decoded: {}", store, operation,
          malformed.getMessage());
      return GARBLED;
    }
  }

  static RegionFailure failureOf(RequestFailure failure) {
    return failure == RequestFailure.NOT_SENT ? new RegionFailure.NotLeader(0) : LOST;
  }

  /** One sending of an operation; only its last sending counts. */
  static final class RemoteCall implements Transport.ReplyTarget {
    private final PendingOperation pending;
    private final Window window;
    private final int bytes;
    private final Listener listener;

    private RemoteCall(PendingOperation pending, Window window, int bytes, Listener listener) {
      this.pending = pending;
      this.window = window;
      this.bytes = bytes;
      this.listener = listener;
    }

    @Override
    public void answered(byte[] payload) {
      window.bytes -= bytes;
      if (pending.flight == this) listener.answered(pending, read(window.store, payload, pending.operation()));
    }

    @Override
    public void failed(RequestFailure failure) {
      window.bytes -= bytes;
      if (pending.flight == this) listener.answered(pending, failureOf(failure));
    }
  }
}
