package io.vertikv.store.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicationTimeTest {
  private final ReplicationTime time = new ReplicationTime();

  private void pass(int seconds, int syncMillis, int lagMillis) {
    for (int i = 0; i < seconds; i++)
      time.everySecond(new ProbedStatus.Pace(0, 0, syncMillis, lagMillis, false), List.of());
  }

  @Test
  void aSlowDiskCountsButNeitherAPauseNorAQueueForTheProcessors() {
    pass(10, 2, 0);
    pass(2, 500, 0);
    assertEquals(6, time.millis());
    pass(10, 30, 28);
    assertEquals(6, time.millis());
    pass(10, 30, 0);
    assertEquals(90, time.millis());
  }
}
