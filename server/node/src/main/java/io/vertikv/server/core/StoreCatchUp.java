package io.vertikv.server.core;

import io.vertikv.store.group.catchup.CatchUpProgress;
import io.vertikv.store.group.catchup.CatchUpReports;
import io.vertikv.store.group.catchup.StoreLag;
import io.vertikv.store.health.PeerProbes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.version.Feature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The store's part in the catching up of stores, its own included. Used only on the home loop, except for {@link #progress}. */
final class StoreCatchUp {
  private final SharedStore store;
  private final PeerProbes probes;
  private final CatchUpReports reports;
  private final List<LoopLags> lags = new ArrayList<>();

  StoreCatchUp(SharedStore store, RegionLoops loops, StorePlacement placement, PeerProbes probes) {
    this.store = store;
    this.probes = probes;
    Loop home = store.ports().links().home();
    reports = new CatchUpReports(home, store.ports().links().transport(home));
    store.handle(RequestKind.CATCH_UP, reports);
    for (StoreLoop each : loops.all()) {
      lags.add(new LoopLags(store.ports().store(), placement.of(each)::regionBytes));
      each.observeWith(lags.getLast());
    }
  }

  CatchUpProgress progress() { return reports.progress(); }

  void everySecond() {
    NodePorts ports = store.ports();
    if (ports.member().isAlone()) return;
    store.catchUpBudget().shareWith(probes.answers().entrySet().stream()
        .filter(answer -> answer.getValue().status().leaders() > 0).map(Map.Entry::getKey).collect(Collectors.toSet()));
    Map<Long, StoreLag> byStore = new HashMap<>();
    for (LoopLags loop : lags) loop.byStore().forEach((id, lag) -> byStore.merge(id, lag, StoreLag::plus));
    reports.sumUp(Objects.requireNonNullElse(byStore.remove(ports.store()), StoreLag.NONE));
    byStore.keySet().removeIf(other -> !ports.links().reaches(other));
    if (ports.version().supports(Feature.LOG_RETENTION)) reports.send(byStore);
  }
}
