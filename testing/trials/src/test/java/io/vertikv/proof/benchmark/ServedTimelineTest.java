package io.vertikv.proof.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ServedTimelineTest {
  /** @param served in each quarter of a second, after 100 in each before the failure */
  private static ServedTimeline timeline(long... served) {
    ServedTimeline timeline = new ServedTimeline(400);
    long total = 0;
    for (int i = 0; i < served.length; i++) {
      total += served[i];
      timeline.add((i + 1) / 4.0, total);
    }
    return timeline;
  }

  @Test
  void theRateIsBackAtTheEndOfTheFirstHalfSecondWithHalfOfIt() {
    ServedTimeline timeline = timeline(0, 0, 0, 0, 20, 50, 50, 80);
    assertEquals(OptionalDouble.of(1.75), timeline.secondsUntilHalf());
    assertEquals("0.00 0.50", timeline.toString());
  }

  @Test
  void aShortBurstIsNoRecovery() {
    assertEquals(OptionalDouble.empty(), timeline(90, 0, 0, 90, 0, 40, 40, 40).secondsUntilHalf());
  }
}
