package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.store.LocalIndex;
import io.vertikv.search.store.LocalStore;
import io.vertikv.search.store.SearchPorts;
import io.vertikv.server.feature.SearchFeature;
import java.util.List;
import java.util.random.RandomGenerator;

/** Search on one incarnation of a store. Each task of a worker is one event, after a random delay. */
public final class SimSearch {
  /** More than a workload creates. */
  public static final int INDEXES_MAX = 100;
  private static final long TIMEOUT_MILLIS = 3_000;
  private static final int[] WORKER_MICROS_MAX = {200, 3_000, 30_000};
  private static final int HEALED_WORKER_MICROS_MAX = 3_000;
  private static final int COMMIT_ROUNDS_MAX = 8;
  private static final int[] BACKLOG_KEYS_MAX = {1, 4, 1_000};

  private final SimStore store;
  private final SimNode node;
  private final RandomGenerator random;
  private final SimIndexStorage storage;
  private final SearchFeature feature;
  private final int workerMicrosMax;
  private long indexerDelayNanos;
  private int tasks;
  private boolean dead;

  /** Each start draws other settings. */
  SimSearch(SimStore store, SimNode node) {
    this.store = store;
    this.node = node;
    random = store.cluster().searchRandom();
    storage = new SimIndexStorage(store, node.indexes(), random);
    workerMicrosMax = any(WORKER_MICROS_MAX);
    feature = new SearchFeature(new SearchPorts(storage, task -> work(task, indexerDelayNanos),
        task -> work(task, 0), TIMEOUT_MILLIS,
        1 + random.nextInt(COMMIT_ROUNDS_MAX), any(BACKLOG_KEYS_MAX), INDEXES_MAX));
  }

  private int any(int[] choices) { return choices[random.nextInt(choices.length)]; }

  private void work(Runnable task, long extraNanos) {
    int microsMax = store.cluster().isCalm() ? Math.min(workerMicrosMax, HEALED_WORKER_MICROS_MAX) : workerMicrosMax;
    long delayNanos = random.nextLong(microsMax * SimScheduler.MICRO) + node.ailments().processorWaitNanos();
    tasks++;
    store.cluster().time().after(delayNanos + extraNanos, () -> node.runOnWorker(() -> {
      tasks--;
      if (!dead) store.engine().countSnapshotsOf(task);
    }));
  }

  /** Each later round of an index waits so much longer for its worker. */
  public void delayIndexers(long millis) {
    indexerDelayNanos = millis * SimScheduler.MILLI;
  }

  SearchFeature feature() { return feature; }

  public SimIndexStorage storage() { return storage; }

  public List<LocalIndex> indexes() { return feature.node().localIndexes(); }

  public SearchMemory memory() { return LocalStore.memoryOf(store.core().store().host()); }

  /** What search still holds or delays, though it has no query; empty: nothing. */
  public String leftOver() {
    if (tasks > 0) return "has a worker that does not rest";
    if (store.engine().countedSnapshots() > 0) return "keeps a snapshot of the engine";
    if (storage.openViews() > indexes().size()) return "keeps " + storage.openViews() + " views";
    if (store.core().store().host().work().usedBytes() != 0) return "keeps work memory";
    if (store.front().delaysWriters()) return "delays writers";
    if (indexes().stream().anyMatch(index -> index.lags() || index.builds()))
      return "has an index that lags or is being built";
    return storage.ids().size() > indexes().size() ? "keeps the files of a dropped index" : "";
  }

  void die() { dead = true; }
}
