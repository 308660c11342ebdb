package io.vertikv.server.insight;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.engine.HealthListener.WriteStall;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EngineHistoryTest {
  private final EngineHistory history = new EngineHistory();
  private long waitingReads;

  private EngineReport look(long second, long slowedSeconds, long misses) {
    EngineStats.Load load = new EngineStats.Load(40, 300, 100, misses / 4, 0, TimeUnit.SECONDS.toNanos(slowedSeconds),
        0);
    EngineStats stats = new EngineStats(0, 0, 0, 0, 7, 0, 0, WriteStall.NONE, 0, 0, 0, 0, 3 * misses, misses, 0, 0,
        load);
    return history.add(TimeUnit.SECONDS.toNanos(second), stats, 256, waitingReads);
  }

  @Test
  void whatWasCountedBeforeTheFirstLookIsNoRate() {
    assertEquals(new EngineReport(7, 0, 0, 0, 0, 300, 100, 40, 256, 0), look(0, 50, 1_000));
    assertEquals(new EngineReport(7, 0.05, 1_200, 400, 100, 300, 100, 40, 256, 0), look(10, 53, 5_000));
  }

  @Test
  void aPauseCountsForOneMinute() {
    look(0, 0, 0);
    assertEquals(0.5, look(30, 30, 0).slowedShare());
    assertEquals(0.5, look(60, 30, 0).slowedShare());
    assertEquals(0, look(62, 30, 0).slowedShare());
  }

  @Test
  void waitingReadsAreAveragedOverAWholeMinute() {
    waitingReads = 90;
    assertEquals(3, look(0, 0, 0).waitingReads());
    for (int second = 2; second < 60; second += 2) look(second, 0, 0);
    assertEquals(90, look(60, 0, 0).waitingReads());
  }

  @Test
  void aCounterThatFallsGivesNoNegativeShare() {
    look(0, 30, 0);
    assertEquals(0, look(2, 0, 0).slowedShare());
  }

  @Test
  void aReportTravelsInAPulseAndAnOlderNodeHasNone() {
    EngineReport report = new EngineReport(1, 0.25, 2, 3, 4, 5, 6, 7, 8, 9);
    JsonObject sent = new JsonObject(JsonObject.of(EngineReport.FIELD, report.json()).encode());
    assertEquals(Optional.of(report), EngineReport.of(new NodePulse(sent)));
    assertEquals(Optional.empty(), EngineReport.of(new NodePulse(new JsonObject())));
  }
}
