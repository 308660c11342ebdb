package io.vertikv.store.group;

import io.vertikv.store.loop.Loop;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;

/**
 * Wakes the idle leaders of one loop for stores that have returned, some at a time. An active leader repeats its heartbeats to all
 * peers until the returned one has caught up. If thousands woke together, that store would answer each of them after seconds, and most of its
 * work would be the repetitions. Used only on that loop.
 */
final class PeerReturns {
  /** For each store. */
  static final int ACTIVE_MAX = 128;
  /** A group that stays active for longer is in use, has much to send, or has no replica at that store. */
  private static final long ACTIVE_NANOS_MAX = 2_000_000_000L;
  private static final long STEP_MILLIS = 10;

  private final Loop loop;
  private final LongFunction<RaftGroup> groups;
  private final ObjLongConsumer<RaftGroup> wake;
  private final Map<Long, StoreReturn> byStore = new TreeMap<>();
  private boolean scheduled;

  /**
   * @param groups gives null for a group that has left the loop
   * @param wake   takes a leader, and the store that has returned
   */
  PeerReturns(Loop loop, LongFunction<RaftGroup> groups, ObjLongConsumer<RaftGroup> wake) {
    this.loop = loop;
    this.groups = groups;
    this.wake = wake;
  }

  /** Call {@link #advance} afterwards. */
  void add(long store, RaftGroup leader) {
    byStore.computeIfAbsent(store, StoreReturn::new).waiting.add(leader.id());
  }

  void storeLost(long store) { byStore.remove(store); }

  /** Wakes the leaders for which there is room. */
  void advance() {
    for (StoreReturn each : List.copyOf(byStore.values())) each.advance(loop.nanoTime());
    byStore.values().removeIf(each -> each.waiting.isEmpty());
    if (byStore.isEmpty() || scheduled) return;
    scheduled = true;
    loop.schedule(STEP_MILLIS, () -> {
      scheduled = false;
      advance();
    });
  }

  private final class StoreReturn {
    private final long store;
    /** By id, so the placement group is the first. */
    private final NavigableSet<Long> waiting = new TreeSet<>();
    /** With the times at which they were woken. */
    private final Map<RaftGroup, Long> active = new LinkedHashMap<>();

    StoreReturn(long store) { this.store = store; }

    void advance(long nowNanos) {
      active.entrySet().removeIf(each -> each.getKey().isIdle() || nowNanos - each.getValue() > ACTIVE_NANOS_MAX);
      while (active.size() < ACTIVE_MAX && !waiting.isEmpty()) {
        RaftGroup group = groups.apply(waiting.pollFirst());
        // A write may have woken the group meanwhile.
        if (group == null || !group.liveness().awaitsWakeFor(store)) continue;
        active.put(group, nowNanos);
        wake.accept(group, store);
      }
    }
  }
}
