package io.vertikv.server.core;

import io.vertikv.resp.events.ExpiredKeys;
import io.vertikv.resp.server.Housekeeping;
import io.vertikv.resp.server.SweepTurns;
import io.vertikv.server.config.CleaningConfig;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Housekeeping for each region that is served here, for as long as it is. Called on the region's loop. */
final class StoreHousekeeping {
  private record Running(Loop loop, Housekeeping housekeeping) {}

  private final Function<RegionHost.Hosted, RegionGateway> gateways;
  private final CleaningConfig config;
  private final ExpiredKeys expired;
  /** By region. */
  private final Map<Long, Running> regions = new ConcurrentHashMap<>();
  private final Map<Loop, SweepTurns> turns = new ConcurrentHashMap<>();
  private volatile boolean stopped;

  /** @param gateways to a region, where it is led here only */
  StoreHousekeeping(Function<RegionHost.Hosted, RegionGateway> gateways, CleaningConfig config, ExpiredKeys expired) {
    this.gateways = gateways;
    this.config = config;
    this.expired = expired;
  }

  void begins(RegionHost.Hosted region) {
    ends(region);
    Housekeeping.Pace pace = new Housekeeping.Pace(config.expiryIntervalMillis(), config.expiryBatchKeys());
    Housekeeping housekeeping = new Housekeeping(region.loop(), turns.computeIfAbsent(region.loop(), SweepTurns::new),
        gateways.apply(region), region.executor()::remindersApplied, pace, expired);
    regions.put(region.id(), new Running(region.loop(), housekeeping));
    // Checked afterwards, so that a concurrent stop cannot miss it.
    if (!stopped) housekeeping.start();
  }

  /** The region may have changed. */
  void wake(RegionHost.Hosted region) {
    Running running = regions.get(region.id());
    if (running != null && running.loop == region.loop()) running.housekeeping.wake();
  }

  void ends(RegionHost.Hosted region) {
    Running running = regions.remove(region.id());
    if (running != null) running.housekeeping.stop();
  }

  /** Any thread. */
  void stop() {
    stopped = true;
    regions.values().forEach(each -> each.loop.execute(each.housekeeping::stop));
  }
}
