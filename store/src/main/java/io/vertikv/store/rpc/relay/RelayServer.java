package io.vertikv.store.rpc.relay;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.RequestFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards other stores' requests to their targets, and returns the answer or the failure. All go over the home loop's links,
 * which keeps their order. It holds no bytes itself, so the links' queues bound them. Used only on the home loop.
 */
public final class RelayServer implements RequestDispatcher.RequestHandler {

  /** Keeps a relay from joining two stores of which one would refuse the other. */
  @FunctionalInterface
  public interface Rule {
    boolean allows(long origin, long target);
  }

  private static final Logger LOG = LoggerFactory.getLogger(RelayServer.class);
  /** Half of what a link may have unanswered; the rest is for this store's own requests. */
  static final int REQUESTS_MAX = RpcConfig.defaults().limits().requestsMax() / 2;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long NOTICE_NANOS = 3_000_000_000L;

  private final Loop loop;
  private final Transport transport;
  private final Rule rule;
  /** By origin: the targets that have got requests without a deadline, which may wait there for the origin's clients. */
  private final Map<Long, Set<Long>> waitedAt = new HashMap<>();
  private int unanswered;

  public RelayServer(Loop loop, Transport transport, Rule rule) {
    this.loop = loop;
    this.transport = transport;
    this.rule = rule;
  }

  @Override
  public void asked(long origin, byte[] payload, Consumer<byte[]> answer) {
    try {
      forward(origin, RelayWire.readForward(payload), answer);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a request to relay that cannot be decoded: {}", origin, malformed.getMessage());
      answer.accept(RelayWire.failed(RequestFailure.NOT_SENT));
    }
    transport.flush();
  }

  private void forward(long origin, RelayWire.Forward forward, Consumer<byte[]> answer) {
    byte[] request = forward.request().rest();
    if (unanswered >= REQUESTS_MAX || !RelayWire.isRelayable(request) || !rule.allows(origin, forward.target())) {
      answer.accept(RelayWire.failed(RequestFailure.NOT_SENT));
      return;
    }
    long deadlineNanos = Transport.NO_DEADLINE;
    if (forward.timeoutMillis() != 0) deadlineNanos = loop.nanoTime() + forward.timeoutMillis() * NANOS_PER_MILLI;
    else waitedAt.computeIfAbsent(origin, _ -> new TreeSet<>()).add(forward.target());
    send(forward.target(), RelayWire.delivery(origin, request), deadlineNanos, answer);
  }

  /** The targets have no link to the origin that could break. Without a notice they would go on serving its blocked clients. */
  @Override
  public void disconnected(long origin) {
    Set<Long> targets = waitedAt.remove(origin);
    if (targets == null) return;
    for (long target : targets) send(target, RelayWire.gone(origin), loop.nanoTime() + NOTICE_NANOS, _ -> {});
    transport.flush();
  }

  private void send(long target, byte[] payload, long deadlineNanos, Consumer<byte[]> answer) {
    unanswered++;
    transport.request(target, payload, deadlineNanos, new Transport.ReplyTarget() {

      @Override
      public void answered(byte[] bytes) {
        if (bytes.length > RelayWire.PAYLOAD_BYTES_MAX) failed(RequestFailure.LOST);
        else end(RelayWire.answered(bytes));
      }

      @Override
      public void failed(RequestFailure failure) { end(RelayWire.failed(failure)); }

      private void end(byte[] bytes) {
        unanswered--;
        answer.accept(bytes);
        transport.flush();
      }
    });
  }
}
