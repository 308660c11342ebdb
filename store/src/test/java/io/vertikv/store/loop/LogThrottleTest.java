package io.vertikv.store.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LogThrottleTest {
  @Test
  void oneLinePassesInEachIntervalAndTheOthersAreCounted() {
    LogThrottle throttle = new LogThrottle(100);
    assertTrue(throttle.admits(-5));
    assertEquals("", throttle.takeSuffix());
    assertFalse(throttle.admits(0));
    assertFalse(throttle.admits(94));
    assertFalse(throttle.isSummaryDue(94));
    assertTrue(throttle.isSummaryDue(95));
    assertTrue(throttle.admits(95));
    assertEquals(" (2 more since the last such line)", throttle.takeSuffix());
    assertFalse(throttle.isSummaryDue(1000));
  }
}
