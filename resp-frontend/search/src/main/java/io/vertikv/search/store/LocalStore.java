package io.vertikv.search.store;

import io.vertikv.search.index.SearchMemory;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.txn.region.execute.EngineBarrier;
import io.vertikv.txn.region.execute.tx.WorkBudget;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The store whose rows are indexed.
 *
 * @param syncsLater   true: writes are applied before the log has them on disk
 * @param isGateway    true: the store never has a replica
 * @param leads        whether the store leads any region; any thread
 * @param workers      for short jobs on the engine
 * @param afterApplies runs a task on the home loop once the engine has all batches that the apply threads had begun
 */
public record LocalStore(Engine engine, RegionHost replicas, boolean syncsLater, boolean isGateway,
    BooleanSupplier leads, Executor workers, Consumer<Runnable> afterApplies, EngineBarrier.Prepared prepared,
    BackgroundShare background) {
  /** Quarantines the replica of a row that cannot be read. Any thread. */
  public void reportDamage(byte[] row, EngineFailure damage) {
    RegionHost.Hosted replica = row == null ? null : replicas.regionOf(row);
    if (replica != null && damage.kind() == EngineFailure.Kind.CORRUPTION) replica.guard().broke(damage);
  }

  public SearchMemory memory() { return memoryOf(replicas); }

  /** The store's {@code memory.work}. */
  public static SearchMemory memoryOf(RegionHost replicas) {
    WorkBudget work = replicas.work();
    return new SearchMemory() {
      @Override
      public boolean take(long bytes) { return work.take(0, bytes); }

      @Override
      public void giveBack(long bytes) { work.giveBack(bytes); }

      @Override
      public long bytesMax() { return work.bytesMax(); }
    };
  }
}
