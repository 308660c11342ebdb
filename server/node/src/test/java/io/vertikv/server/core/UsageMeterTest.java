package io.vertikv.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.report.Traffic;
import io.vertikv.txn.region.cache.CacheBudget;
import io.vertikv.txn.region.execute.ColdReads;
import io.vertikv.txn.region.replica.ClientWorkers;
import org.junit.jupiter.api.Test;

class UsageMeterTest {
  private static final long SECOND = 1_000_000_000;
  private static final CacheBudget.Readings EMPTY = new CacheBudget.Readings(0, 0, 0);

  private long nanos;
  private final UsageMeter meter = new UsageMeter(
      new ClientWorkers(new ColdReads(null, Runnable::run, 1, () -> nanos), Runnable::run, Runnable::run), () -> nanos);

  @Test
  void itReportsSharesAndRatesOfTheLastSeconds() {
    for (int second = 0; second < 10; second++) {
      meter.everySecond(new double[]{0.9, 0.5}, new CacheBudget.Readings(0.8, 100L * second, 5_000L * second));
      meter.workers().commands().execute(() -> nanos += SECOND / 4);
      meter.workers().scripts().execute(() -> nanos += SECOND / 4);
      nanos += SECOND / 2;
    }
    assertEquals(new StoreUsage(700, 250, 800, new Traffic(100, 5_000)), meter.usage());
    for (int second = 0; second < 6; second++, nanos += SECOND)
      meter.everySecond(new double[]{0, 0}, new CacheBudget.Readings(0, 1_000, 50_000));
    assertEquals(StoreUsage.NONE, meter.usage());
  }

  @Test
  void anOverloadIsWorthAReportInTheSecondInWhichItIsMeasured() {
    for (int load = 705; load <= StoreUsage.FULL; load += 5) {
      for (int second = 0; second < 10; second++, nanos += SECOND) meter.everySecond(new double[]{0}, EMPTY);
      StoreUsage reported = meter.usage();
      // The share is smoothed as in BusyTime.
      for (double share = 0; meter.usage().loopsPermille() < StoreUsage.OVERLOAD_PERMILLE; nanos += SECOND) {
        share = (share + (double) load / StoreUsage.FULL) / 2;
        meter.everySecond(new double[]{share}, EMPTY);
        if (meter.usage().differsFrom(reported)) reported = meter.usage();
      }
      assertEquals(meter.usage(), reported, "at a load of " + load + " permille");
    }
  }

  @Test
  void theEndOfAFewLargeMissesIsWorthAReport() {
    StoreUsage missing = new StoreUsage(0, 0, 0, new Traffic(12, 1 << 20));

    assertTrue(StoreUsage.NONE.differsFrom(missing));
    assertFalse(missing.differsFrom(missing));
    assertFalse(StoreUsage.NONE.differsFrom(StoreUsage.NONE));
  }

  @Test
  void aTaskThatFailsCountsAndSharesEndAtTheWhole() {
    meter.everySecond(new double[]{0}, EMPTY);
    assertEquals(StoreUsage.NONE, meter.usage());
    assertThrows(IllegalStateException.class, () -> meter.workers().commands().execute(() -> {
      nanos += SECOND;
      throw new IllegalStateException();
    }));
    meter.everySecond(new double[]{0}, new CacheBudget.Readings(1.3, 0, 0));
    assertEquals(new StoreUsage(0, StoreUsage.FULL, StoreUsage.FULL, Traffic.NONE), meter.usage());
  }
}
