package io.vertikv.store.group;

import io.vertikv.raft.support.StoreSupport;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The {@link StoreSupport} for each other store, for as long as this store's process runs. Any thread. */
public final class StoreSupports {
  private final Map<Long, StoreSupport> byStore = new ConcurrentHashMap<>();
  private final long firstEpoch;

  /** @param random any number that is drawn anew at each start of the process */
  public StoreSupports(long random) {
    firstEpoch = (random >>> 2) + 1;
  }

  public StoreSupport of(long store) {
    return byStore.computeIfAbsent(store, _ -> new StoreSupport(firstEpoch));
  }

  /**
   * Ends the epochs that closed replicas have promised. Call it before a replica is opened again, and before the clock is read for its
   * node: the new node waits for one election timeout, as after a restart, and that covers only the extensions up to its construction.
   */
  public void endAbandonedEpochs() {
    byStore.values().forEach(StoreSupport::endIfAbandoned);
  }
}
