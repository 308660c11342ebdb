package io.vertikv.txn.route;

import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.function.Consumer;

/**
 * Runs operations whose keys lie in several regions; on the loop of the {@link RegionRouter} that they were submitted to.
 */
public interface CrossRegionExecutor {
  /**
   * The operation is run on this loop or another one, perhaps several times.
   *
   * @param end told once, on this loop, never within this call; null: it has its outcome, and everything that it rests on is committed
   */
  void run(RegionOperation operation, Consumer<RegionFailure> end);

  /**
   * Runs the members of another node's handover, and {@linkplain Handover#noteEnd notes their ends}. It may leave the last ones, or all, to that node.
   *
   * @param end as above; a failure means that an outcome is not known
   */
  void takeOver(Handover handover, Consumer<RegionFailure> end);

  /** True while a further operation of this lane would be run behind those that it has just been given. */
  boolean collects(Lane lane);

  /** One that stays open, over keys of any regions. */
  OpenTransaction begin();
}
