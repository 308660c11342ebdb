package io.vertikv.server.core;

import io.vertikv.resp.events.ExpiredKeys;
import io.vertikv.resp.server.Housekeeping;
import io.vertikv.server.config.CleaningConfig;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongFunction;

/** Housekeeping for each region that is served here, for as long as it is. On the store's loop. */
final class StoreHousekeeping {
  private static final long IDLE_MILLIS = 1_000;
  private static final int REGIONS_PER_IDLE = 250;

  private final LongFunction<RegionGateway> gateways;
  private final CleaningConfig config;
  private final ExpiredKeys expired;
  /** By region. */
  private final Map<Long, Housekeeping> regions = new HashMap<>();
  private boolean stopped;

  /** @param gateways to a region, where it is led here only */
  StoreHousekeeping(LongFunction<RegionGateway> gateways, CleaningConfig config, ExpiredKeys expired) {
    this.gateways = gateways;
    this.config = config;
    this.expired = expired;
  }

  void begins(RegionHost.Hosted region) {
    if (stopped) return;
    Housekeeping.Pace pace = new Housekeeping.Pace(config.expiryIntervalMillis(), config.expiryBatchKeys(),
        this::idleMillis);
    Housekeeping housekeeping = new Housekeeping(region.loop(), gateways.apply(region.id()),
        region.executor()::writesApplied, pace, expired);
    Housekeeping before = regions.put(region.id(), housekeeping);
    if (before != null) before.stop();
    housekeeping.start();
  }

  /** Of thousands of regions each is looked at the more seldom. */
  private long idleMillis() {
    return IDLE_MILLIS * (1 + regions.size() / REGIONS_PER_IDLE);
  }

  void ends(RegionHost.Hosted region) {
    Housekeeping housekeeping = regions.remove(region.id());
    if (housekeeping != null) housekeeping.stop();
  }

  void stop() {
    stopped = true;
    regions.values().forEach(Housekeeping::stop);
    regions.clear();
  }
}
