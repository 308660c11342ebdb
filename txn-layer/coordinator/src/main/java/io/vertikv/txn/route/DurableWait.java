package io.vertikv.txn.route;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.ReplicationWaitHandle;
import java.util.List;
import java.util.function.Function;

/**
 * Waits until all that any region has committed is on the disks of a majority of its replicas. That is so once every store has synced its log,
 * which takes one request for each. Only if a store does not answer soon are the regions asked which stores they rest on. For one loop.
 */
final class DurableWait implements ReplicationWaitHandle {
  private static final long STORES_MILLIS = 200;

  private final Function<Runnable, ReplicationWaitHandle> askRegions;
  private final Runnable done;
  private final Loop.Cancellable timer;
  /** Null until the regions are asked. */
  private ReplicationWaitHandle regions;
  private int unsynced;
  private boolean over;

  /** @param askRegions begins the wait that visits all regions, with the task for its end */
  DurableWait(Loop loop, Function<Runnable, ReplicationWaitHandle> askRegions, Runnable done) {
    this.askRegions = askRegions;
    this.done = done;
    timer = loop.schedule(STORES_MILLIS, this::turnToRegions);
  }

  /** @param stores all of the cluster */
  void begin(StoreSyncs syncs, List<Long> stores) {
    unsynced = stores.size();
    for (long store : stores) {
      syncs.ask(store, synced -> {
        if (!synced) turnToRegions();
        else if (--unsynced == 0) end();
      });
    }
  }

  private void turnToRegions() {
    if (!over && regions == null) regions = askRegions.apply(this::end);
  }

  @Override
  public void withdraw() { end(); }

  private void end() {
    if (over) return;
    leave();
    done.run();
  }

  @Override
  public void leave() {
    over = true;
    timer.cancel();
    if (regions != null) regions.leave();
  }
}
