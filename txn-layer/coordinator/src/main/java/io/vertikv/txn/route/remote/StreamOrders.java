package io.vertikv.txn.route.remote;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;

/**
 * The {@link StreamOrder}s of the regions of one loop, as long as they are in use. Each new order removes old ones, so there is no timer.
 *
 * <p>To forget an order is safe. Its attempt then has a gap, so the rest is refused and sent again. It is also free once the sender has
 * all answers, because the sender's next operation begins a new attempt.
 */
final class StreamOrders {
  /** After so long the sender has received the last answer. */
  private static final long IDLE_NANOS = 1_000_000_000;
  /** After so long an order is forgotten however few there are: its region may be merged, or its stream's process gone. */
  private static final long ABANDONED_NANOS = 60 * IDLE_NANOS;
  /** With so many times the orders that are kept anyway, the oldest are forgotten even if they are in use. */
  private static final int HARD_LIMIT_FACTOR = 64;
  /** More than one, so that the table shrinks after a burst. */
  private static final int VISITS_PER_NEW_ORDER = 2;

  private record Key(long region, long stream) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Key key && region == key.region && stream == key.stream;
    }

    @Override
    public int hashCode() { return Long.hashCode(region + stream); }
  }

  private final int keptCount;
  private final BooleanSupplier idleAttemptsEnd;
  /** The least recently used first. */
  private final SequencedMap<Key, StreamOrder> orders = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<Long, StreamOrder.Lanes> lanesByStream = new HashMap<>();

  /**
   * @param keptCount       so many orders are kept until they have been idle for a minute
   * @param idleAttemptsEnd whether all senders end an attempt when they have its answers; if not, idle orders are kept up to the hard limit
   */
  StreamOrders(int keptCount, BooleanSupplier idleAttemptsEnd) {
    this.keptCount = keptCount;
    this.idleAttemptsEnd = idleAttemptsEnd;
  }

  int count() { return orders.size(); }

  /** The order for an operation that has arrived. */
  StreamOrder of(long region, long stream, long nowNanos) {
    Key key = new Key(region, stream);
    StreamOrder order = orders.get(key);
    if (order == null) {
      StreamOrder.Lanes lanes = lanesByStream.computeIfAbsent(stream, _ -> new StreamOrder.Lanes());
      lanes.users++;
      makeRoom(nowNanos);
      order = new StreamOrder(lanes);
      orders.put(key, order);
    }
    order.usedNanos = nowNanos;
    return order;
  }

  private void makeRoom(long nowNanos) {
    if (orders.size() >= (long) HARD_LIMIT_FACTOR * keptCount) removeOldest();
    for (int i = 0; i < VISITS_PER_NEW_ORDER && !orders.isEmpty() && idleAttemptsEnd.getAsBoolean(); i++) {
      long keptNanos = orders.size() >= keptCount ? IDLE_NANOS : ABANDONED_NANOS;
      Map.Entry<Key, StreamOrder> oldest = orders.firstEntry();
      if (oldest.getValue().underWay > 0) orders.putLast(oldest.getKey(), oldest.getValue());
      else if (nowNanos - oldest.getValue().usedNanos >= keptNanos) removeOldest();
      else return;
    }
  }

  private void removeOldest() {
    Map.Entry<Key, StreamOrder> oldest = orders.pollFirstEntry();
    if (--oldest.getValue().lanes().users == 0) lanesByStream.remove(oldest.getKey().stream());
  }
}
