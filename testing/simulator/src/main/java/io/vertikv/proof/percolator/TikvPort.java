package io.vertikv.proof.percolator;

import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.tikv.call.TikvApi;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** A client's way to a cluster. Each callback runs once, later, within a bounded time, and on the one thread that makes the calls. */
public interface TikvPort {
  /** In place of a timestamp: the call broke or took too long. */
  long NO_ANSWER = -1;

  /**
   * @param end    exclusive; empty: there is none
   * @param leader a store; 0: none is known
   */
  record Located(long id, long confVersion, long version, String start, String end, long leader, List<Long> stores) {
    boolean contains(String key) { return start.compareTo(key) <= 0 && (end.isEmpty() || key.compareTo(end) < 0); }

    Located ledBy(long store) { return new Located(id, confVersion, version, start, end, store, stores); }
  }

  /** @param done gets null if the call broke or took too long, so that it may take effect at any time */
  void call(long store, KvRpc method, byte[] request, Consumer<ProtoMessage> done);

  /** True if {@link KvRpc#COPROCESSOR} may be called. It is answered in the form that nodes send each other. */
  default boolean runsPlans() {
    return false;
  }

  void timestamp(LongConsumer done);

  /** Asks any store for its resolved timestamp. */
  void resolvedTimestamp(LongConsumer done);

  /** @param done gets null if there is no answer */
  void locate(TikvApi api, String key, Consumer<Located> done);

  /**
   * Sets a service's safe point, or removes it with a TTL of 0.
   *
   * @param done gets the least of all safe points; if that is later than the given one, nothing was set
   */
  void holdSafePoint(String service, long ttlSeconds, long ts, LongConsumer done);

  void after(long millis, Runnable task);
}
