package io.vertikv.txn.route;

import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.function.Consumer;

/**
 * Runs operations whose keys lie in several regions; on the loop of the {@link RegionRouter} that they were submitted to.
 */
public interface CrossRegionExecutor {
  /**
   * The operation is run here, perhaps several times.
   *
   * @param end told once, never within this call; null: it has its outcome, and everything that it rests on is committed
   */
  void run(RegionOperation operation, Consumer<RegionFailure> end);

  /** One that stays open, over keys of any regions. */
  OpenTransaction begin();
}
