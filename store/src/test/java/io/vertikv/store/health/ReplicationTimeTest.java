package io.vertikv.store.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReplicationTimeTest {
  private final ReplicationTime time = new ReplicationTime();

  private void pass(int seconds, int syncMillis, int lagMillis) {
    for (int i = 0; i < seconds; i++)
      time.everySecond(new ProbedStatus.Pace(0, 0, syncMillis, lagMillis, false), Map.of());
  }

  /** Both stores have this lag. */
  private void probe(int seconds, int roundTripMillis, int lagMillis) {
    ProbedStatus.Pace pace = new ProbedStatus.Pace(0, 0, 0, lagMillis, false);
    PeerProbes.Answer answer = new PeerProbes.Answer(new ProbedStatus(null, pace, 0, null), 0, 0,
        TimeUnit.MILLISECONDS.toNanos(roundTripMillis), 0);
    for (int i = 0; i < seconds; i++) time.everySecond(pace, Map.of(2L, answer));
  }

  @Test
  void aRoundTripThatBusyLoopsLengthenIsNoDistance() {
    probe(10, 1, 0);
    probe(50, 14, 3);
    assertEquals(8, time.millis());
  }

  @Test
  void aLongerDistanceCountsAfterFiveQuietSecondsAndStaysUnderLoad() {
    probe(10, 1, 0);
    probe(5, 30, 0);
    assertEquals(240, time.millis());
    probe(20, 50, 3);
    assertEquals(240, time.millis());
    probe(1, 1, 0);
    assertEquals(8, time.millis());
  }

  @Test
  void aLongLagHidesADistanceOnlyWhileItLasts() {
    probe(10, 30, 0);
    probe(3, 31, 15);
    probe(1, 34, 1);
    assertEquals(240, time.millis());
  }

  @Test
  void aLongerDistanceCountsAfterAMinuteIfTheLoopsAlwaysLag() {
    probe(10, 1, 0);
    probe(60, 32, 1);
    assertEquals(240, time.millis());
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
