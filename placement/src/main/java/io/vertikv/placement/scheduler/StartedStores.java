package io.vertikv.placement.scheduler;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.topology.StoreEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets balancing give leaders only gradually to a store whose process has just started. Java compiles a leader's code only while that code
 * runs, and until then the store is several times slower than the others.
 *
 * <p>The store's share rises evenly for {@link SlowStores#RETURN_MILLIS}, not counting the time in which its replicas catch up. It is not limited
 * while the cluster has little load, or if no other store has run for clearly longer. A new placement leader knows of no earlier start.
 */
public final class StartedStores {
  /** Stores whose starts are closer together are equally new. */
  private static final long SAME_START_MILLIS = 15_000;

  private static final class Start {
    final long startMillis;
    /** For how long the store has been able to take leaders. */
    long ableMillis;
    double share = 1;

    Start(long runningMillis, long now) {
      startMillis = now - runningMillis;
      ableMillis = runningMillis;
    }
  }

  /** By store. */
  private final Map<Long, Start> starts = new HashMap<>();
  private long lastMillis;

  public StartedStores(long now) { lastMillis = now; }

  /** A store has registered, whose process has run for so long. */
  public void registered(long store, long runningMillis, long now) {
    starts.put(store, new Start(runningMillis, now));
  }

  /** The part of its even share of leaders that balancing may give the store, as of the last {@link #advance}: above 0, and 1 as a rule. */
  public double leaderShare(long store) {
    Start start = starts.get(store);
    return start == null ? 1 : start.share;
  }

  /** Before each round of the schedulers. */
  public void advance(ClusterView view) {
    long elapsedMillis = view.now() - lastMillis;
    lastMillis = view.now();
    if (starts.values().stream().allMatch(start -> start.share == 1 && start.ableMillis >= SlowStores.RETURN_MILLIS))
      return;
    List<StoreEntry> leading = view.stores().stream()
        .filter(store -> store.report() != null && view.wantsLeaders(store))
        .toList();
    boolean loaded = leading.stream().mapToLong(view::leaderLoad).average().orElse(0) >= view
        .get(PlacementSetting.HOT_LOAD_MIN);
    long earliestMillis = leading.stream().mapToLong(store -> startMillis(store.id())).min().orElse(Long.MAX_VALUE);
    starts.forEach((id, start) -> {
      StoreEntry store = view.store(id);
      if (store == null || !ClusterView.isCatchingUp(store)) start.ableMillis += elapsedMillis;
      boolean newer = start.startMillis - SAME_START_MILLIS > earliestMillis;
      start.share = loaded && newer ? Math.min(1, (start.ableMillis + 1.0) / SlowStores.RETURN_MILLIS) : 1;
    });
    starts.entrySet()
        .removeIf(each -> each.getValue().ableMillis >= SlowStores.RETURN_MILLIS && view.store(each.getKey()) == null);
  }

  /** When the store's process has started; the least number for a start before this placement leader's. */
  public long startMillis(long store) {
    Start start = starts.get(store);
    return start == null ? Long.MIN_VALUE : start.startMillis;
  }
}
