package io.vertikv.placement;

import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Holds what is asked until the test answers it. */
public final class TestTransport implements Transport {
  /** A request under way. */
  public record Asked(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    public void answer(RequestDispatcher.RequestHandler handler) { handler.asked(99, payload, reply::answered); }
  }

  /** One after the other, for ever. */
  public static LongSupplier inTurn(long... stores) {
    AtomicInteger next = new AtomicInteger();
    return () -> stores[next.getAndIncrement() % stores.length];
  }

  private final ArrayDeque<Asked> queued = new ArrayDeque<>();
  private final ArrayDeque<Asked> asked = new ArrayDeque<>();

  /** The oldest request that was flushed; fails when there is none. */
  public Asked take() { return asked.remove(); }

  public int underWay() { return asked.size(); }

  @Override
  public void send(long store, GroupMessage message) { throw new AssertionError("nobody sends messages here"); }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    queued.add(new Asked(store, payload, deadlineNanos, reply));
  }

  @Override
  public void flush() {
    asked.addAll(queued);
    queued.clear();
  }
}
