package io.vertikv.txn.coordinate;

import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.RunPlace;
import io.vertikv.txn.coordinate.gather.SpansUnits;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.execute.tx.WorkMemory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One run of a long operation over several regions, on a worker. On the loop an operation starts again after each miss, which is quadratic when one key
 * leads to the next. Here the worker blocks while the loop fetches what is missing, and then continues.
 *
 * <p>The worker and the loop take turns with the {@link GatheredTx}; they never use it at the same time.
 */
final class OffLoopRun implements RunPlace.Worker {
  /** Brings what the transaction wants; on the loop. The first call comes before the operation starts. */
  interface Fetcher {
    /** @param then null: the run may continue */
    void fetch(Consumer<RegionFailure> then);
  }

  /** The operation itself needs what no transaction can give. A fetch fails with an equal value when regions have moved. */
  static final RegionFailure IMPOSSIBLE = new RegionFailure.SeveralRegions();
  private static final RegionFailure STOPPING = new RegionFailure.Unavailable("the node is stopping");

  private final Coordinator home;
  private final GatheredTx tx;
  private final RegionOperation operation;
  private final Fetcher fetcher;
  private final WorkMemory memory;
  /** Why a fetch has ended the run; null: none has. */
  private volatile RegionFailure failure;

  OffLoopRun(Coordinator home, GatheredTx tx, RegionOperation operation, Fetcher fetcher) {
    this.home = home;
    this.tx = tx;
    this.operation = operation;
    this.fetcher = fetcher;
    this.memory = new WorkMemory(home.work());
  }

  /**
   * @param afterRun on the worker, if the operation has run to its end: more work that grows with the transaction. False: the operation runs again at the
   *                 present time, and keeps the worker and all that it has read
   * @param then     on the loop; null: it has
   */
  void start(BooleanSupplier afterRun, Consumer<RegionFailure> then) {
    home.workers().execute(() -> {
      RegionFailure outcome = run(afterRun);
      home.loop().execute(() -> then.accept(outcome));
    });
  }

  private RegionFailure run(BooleanSupplier afterRun) {
    try {
      fetch();
      do {
        runOperation();
      } while (failure == null && !afterRun.getAsBoolean());
      return failure;
    } catch (WorkMemory.Lacking lacking) {
      return lacking.failure();
    } catch (SpansUnits impossible) {
      return failure != null ? failure : IMPOSSIBLE;
    } catch (RuntimeException defect) {
      if (failure != null) return failure;
      Coordinator.LOG.error("an operation over several regions failed: {}", operation, defect);
      return new RegionFailure.Defect(String.valueOf(defect.getMessage()));
    }
  }

  private void runOperation() {
    long startedNanos = home.loop().nanoTime();
    tx.clock().advance(home.loop());
    long startedMillis = tx.nowMillis();
    tx.place().runOffLoop(this);
    try {
      memory.run(operation, tx);
    } finally {
      tx.place().endOffLoop();
    }
    // Regions refuse the prewrites of an old transaction.
    tx.clock().advance(startedMillis + TimeUnit.NANOSECONDS.toMillis(home.loop().nanoTime() - startedNanos));
  }

  @Override
  public void fetch() {
    if (failure == null && !home.workers().await(this::fetchOnLoop)) failure = STOPPING;
    if (failure != null) throw NotInMemory.INSTANCE;
  }

  private void fetchOnLoop(Runnable resume) {
    home.loop().execute(() -> fetcher.fetch(outcome -> {
      failure = outcome;
      resume.run();
    }));
  }

  @Override
  public WorkMemory memory() { return memory; }
}
