package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CostlyConflictsTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final CostlyConflicts conflicts = new CostlyConflicts();
  private long nowNanos = Long.MAX_VALUE - 15 * SECOND;

  /** Notes a conflict, and lets the period pass. */
  private int periodSeconds() {
    conflicts.note(nowNanos);
    int seconds = 0;
    for (; conflicts.areRecent(nowNanos); nowNanos += SECOND) seconds++;
    return seconds;
  }

  @Test
  void thePeriodDoublesWhileConflictsReturnAndIsShortAgainAfterAPause() {
    assertFalse(conflicts.areRecent(nowNanos));
    assertEquals(List.of(10, 20, 40, 80, 80), Stream.generate(this::periodSeconds).limit(5).toList());
    nowNanos += 11 * SECOND;
    assertEquals(10, periodSeconds());
  }

  @Test
  void aConflictWithinThePeriodOnlyRenewsIt() {
    conflicts.note(nowNanos);
    nowNanos += 9 * SECOND;
    assertEquals(10, periodSeconds());
  }
}
