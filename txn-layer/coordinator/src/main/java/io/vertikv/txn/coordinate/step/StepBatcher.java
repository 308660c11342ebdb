package io.vertikv.txn.coordinate.step;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.execute.RoundOrder;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Sends steps to the regions of their keys. The steps of one turn of the loop leave together. Steps that are not urgent wait for the next prewrites, with
 * which they share the frames and syncs.
 */
public final class StepBatcher {
  /** A split, or a command on all keys, may wait this long for a record to be forgotten. */
  private static final int POSTPONED_MILLIS_MAX = 10;
  private static final long REPEATED_PERCENT_MIN = 75;

  private final Loop loop;
  private final RegionGateway regions;
  private final RouteCache known;
  private final KeyUnits units;
  /** Tasks that send the steps which are not urgent. */
  private List<Runnable> postponed = new ArrayList<>();
  /** Null: nothing is postponed. */
  private Loop.Cancellable timer;
  private long timerDueNanos;
  private boolean flushes;
  /** Null: the process has no regions. */
  private RoundOrder rounds;
  /** The store's next round waits for the postponed steps. */
  private boolean holdsRound;
  private Set<Long> lastRegions = Set.of();

  public StepBatcher(Loop loop, RegionGateway regions, RouteCache known, KeyUnits units) {
    this.known = known;
    this.units = units;
    this.loop = loop;
    this.regions = regions;
  }

  /** @param then null: the action has its outcome */
  public void ask(Action action, Consumer<RegionFailure> then) {
    ask(action, 0, then);
  }

  /** Sends the step with the next prewrites, or after a short time. */
  void postpone(Decision decision, Consumer<RegionFailure> then) {
    postpone(POSTPONED_MILLIS_MAX, () -> ask(decision, then));
  }

  /** Lets the writes of this store's regions wait for the coordinator's next batch. Call it before the first step. */
  public void shareRounds(RoundOrder ofStore) {
    rounds = ofStore;
  }

  /** Notes the regions of a batch's records. True if the previous batch had most of them too, so that the next one probably will. */
  boolean repeatsRegions(List<byte[]> records) {
    Set<Long> earlier = lastRegions;
    lastRegions = records.stream().map(this::regionOf).collect(Collectors.toSet());
    return 100 * lastRegions.stream().filter(earlier::contains).count() >= REPEATED_PERCENT_MIN * lastRegions.size();
  }

  /** Like {@link #postpone(long, Runnable)}, and the store's other writes wait for the same round. */
  void sendInNextRound(long millisMax, Runnable sendSteps) {
    postpone(millisMax, sendSteps);
    holdsRound = rounds != null;
    if (holdsRound) rounds.expectBatch();
  }

  /** Runs the task before the next prewrite is sent, and at the latest after this time. */
  void postpone(long millisMax, Runnable sendSteps) {
    postponed.add(sendSteps);
    long dueNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
    if (timer != null && timerDueNanos - dueNanos <= 0) return;
    if (timer != null) timer.cancel();
    timerDueNanos = dueNanos;
    timer = loop.schedule(millisMax, this::sendPostponed);
  }

  void sendPostponed() {
    if (timer == null) return;
    timer.cancel();
    timer = null;
    List<Runnable> due = postponed;
    postponed = new ArrayList<>();
    due.forEach(Runnable::run);
    // This task follows the flush of the steps.
    if (holdsRound) loop.execute(rounds::batchSent);
    holdsRound = false;
  }

  /** 0: none is known. */
  public long regionOf(byte[] key) {
    RegionRoute route = known.find(key);
    return route == null ? 0 : route.region();
  }

  /** @param settings by which the action was made, for one that {@link Action#restsOnSettings} */
  public void ask(Action action, long settings, Consumer<RegionFailure> then) {
    if (action instanceof Prewrite) sendPostponed();
    send(new ActionOperation(action, settings, units, failure -> {
      if (failure instanceof RegionFailure.OtherSettings(SharedSettings current)) known.learn(current);
      then.accept(failure);
    }));
  }

  /** It needs no order with any other. */
  public void send(RegionOperation operation) {
    regions.submit(operation);
    if (flushes) return;
    flushes = true;
    loop.execute(() -> {
      flushes = false;
      regions.flush();
    });
  }
}
