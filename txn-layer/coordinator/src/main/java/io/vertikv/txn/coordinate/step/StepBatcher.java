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
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Sends steps to the regions of their keys; those of one turn of the loop leave together. Those that are not urgent wait for one that needs a log entry there anyway. */
public final class StepBatcher {
  /** A split, or a command on all keys, may wait this long for a record to be forgotten, and longer while prewrites are expected. */
  private static final int POSTPONED_MILLIS_MAX = 10;

  private final Loop loop;
  private final RegionGateway regions;
  private final RouteCache known;
  private final KeyUnits units;
  /** By region. */
  private final Map<Long, List<Runnable>> postponed = new LinkedHashMap<>();
  private final List<Runnable> carried = new ArrayList<>();
  /** Until when prewrites are expected; null: none are. */
  private Loop.Cancellable expected;
  private boolean flushes;
  private boolean timerSet;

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

  /** Sends the step with the next prewrite in its region, or after a short time. */
  void postpone(Decision decision, Consumer<RegionFailure> then) {
    postponed.computeIfAbsent(regionOf(decision.key()), _ -> new ArrayList<>()).add(() -> ask(decision, then));
    if (timerSet) return;
    timerSet = true;
    loop.schedule(POSTPONED_MILLIS_MAX, () -> {
      timerSet = false;
      if (expected == null) sendPostponed();
    });
  }

  /** Until they come, or this time is over, steps that are not urgent wait for them: together they take one entry, sync and message. */
  public void expectPrewrites(long millis) {
    if (expected == null) expected = loop.schedule(millis, this::sendCarried);
  }

  boolean expectsPrewrites() { return expected != null; }

  /** Only while it {@link #expectsPrewrites}. The task runs before the first of them is sent. */
  void carry(Runnable sends) {
    carried.add(sends);
  }

  private void sendCarried() {
    expected.cancel();
    expected = null;
    carried.forEach(Runnable::run);
    carried.clear();
    sendPostponed();
  }

  private void sendPostponed() {
    List.copyOf(postponed.keySet()).forEach(this::sendPostponed);
  }

  private void sendPostponed(long region) {
    List<Runnable> waiting = postponed.remove(region);
    if (waiting != null) waiting.forEach(Runnable::run);
  }

  /** 0: none is known. */
  public long regionOf(byte[] key) {
    RegionRoute route = known.find(key);
    return route == null ? 0 : route.region();
  }

  /** @param settings by which the action was made, for one that {@link Action#restsOnSettings} */
  public void ask(Action action, long settings, Consumer<RegionFailure> then) {
    if (action instanceof Prewrite && expected != null) sendCarried();
    if (action instanceof Prewrite prewrite && !postponed.isEmpty()) sendPostponed(regionOf(prewrite.key()));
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
