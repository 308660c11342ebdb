package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.store.group.LogRetention.Retained;
import io.vertikv.store.raftlog.LogUsage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogPressureTest {
  private static final LogBounds BOUNDS = new LogBounds(1000, 8000, 100, 60, false);
  private static final Map<String, Retained> LOGS = Map.of(
      "small region", new Retained(900, 5, 1000, true),
      "follower", new Retained(1000, 5, 8000, false),
      "large region", new Retained(2000, 80, 9000, true),
      "nearly up to date", new Retained(50, 1, 1000, true));

  private static List<String> cut(long fileBytes, long liveBytes, long entries) {
    return new LogPressure(new LogUsage(fileBytes, liveBytes, entries, 0, 0), BOUNDS)
        .toCut(List.copyOf(LOGS.keySet()), LOGS::get);
  }

  @Test
  void nothingIsCutBelowTheBounds() {
    assertFalse(new LogPressure(new LogUsage(7000, 7000, 100, 0, 0), BOUNDS).isPresent());
  }

  @Test
  void theLogsThatCostMostBesideTheirSnapshotsAreCutFirstAndNoMoreThanNeeded() {
    assertEquals(List.of("small region"), cut(7001, 3500, 91));
    assertEquals(List.of("small region", "follower"), cut(7001, 4000, 91));
  }

  @Test
  void atTheBoundOnlyTheCheapestLogsAreSpared() {
    assertEquals(List.of("small region", "follower", "large region"), cut(8000, 4000, 91));
  }

  @Test
  void anIndexThatIsTooLargeCutsTheLogWithMostEntriesBesideItsSnapshot() {
    assertEquals(List.of("large region"), cut(5000, 4000, 150));
  }
}
