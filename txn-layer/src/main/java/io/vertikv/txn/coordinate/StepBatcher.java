package io.vertikv.txn.coordinate;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.function.Consumer;

/** Sends steps to the regions of their keys; those of one turn of the loop leave together. */
final class StepBatcher {
  private final Loop loop;
  private final RegionGateway regions;
  private final RouteCache known;
  private boolean flushes;

  StepBatcher(Loop loop, RegionGateway regions, RouteCache known) {
    this.known = known;
    this.loop = loop;
    this.regions = regions;
  }

  /** @param then null: the action has its outcome */
  void ask(Action action, Consumer<RegionFailure> then) {
    ask(action, 0, then);
  }

  /** @param settings by which the action was made, for one that {@link Action#restsOnSettings} */
  void ask(Action action, long settings, Consumer<RegionFailure> then) {
    regions.submit(new ActionOperation(action, settings, failure -> {
      if (failure instanceof RegionFailure.OtherSettings(SharedSettings current)) known.learn(current);
      then.accept(failure);
    }));
    if (flushes) return;
    flushes = true;
    loop.execute(() -> {
      flushes = false;
      regions.flush();
    });
  }
}
