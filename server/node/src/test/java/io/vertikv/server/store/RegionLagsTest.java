package io.vertikv.server.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RegionLagsTest {
  @Test
  void aLagCountsUntilItsRegionCatchesUpOrLeaves() {
    RegionLags lags = new RegionLags();
    AtomicLong behind = new AtomicLong(50_000);
    lags.measure(1, behind::get);
    lags.measure(2, () -> 7);
    for (long region = 3; region < 2_000; region++) lags.measure(region, () -> 0);
    assertEquals(50_000, lags.worst());
    behind.set(0);
    assertEquals(7, lags.worst());
    lags.remove(2);
    assertEquals(0, lags.worst());
  }
}
