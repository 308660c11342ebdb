package io.vertikv.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.txn.region.VirtualRegionLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FirstReportsTest {
  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final long startNanos = loop.nanoTime();
  private final List<String> events = new ArrayList<>();

  private long millis() { return TimeUnit.NANOSECONDS.toMillis(loop.nanoTime() - startNanos); }

  private void runForAMinute(long readyAtMillis) {
    new FirstReports(loop, () -> {
      events.add("step at " + millis());
      return millis() < readyAtMillis;
    }, () -> events.add("look")).start();
    loop.elapse(60_000);
  }

  @Test
  void aStoreReportsEvery50MillisUntilItIsReadyAndLooksAfterEachStep() {
    runForAMinute(100);
    assertEquals(List.of("step at 0", "look", "step at 50", "look", "step at 100", "look"), events);
  }

  @Test
  void aStoreThatDoesNotBecomeReadyStopsAfterFiveSeconds() {
    runForAMinute(Long.MAX_VALUE);
    assertEquals(List.of("step at 5000", "look"), events.subList(events.size() - 2, events.size()));
  }
}
