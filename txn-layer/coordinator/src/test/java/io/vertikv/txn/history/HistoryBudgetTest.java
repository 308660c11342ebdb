package io.vertikv.txn.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class HistoryBudgetTest {
  private static final long GIB = 1L << 30;

  private final HistoryBudget budget = new HistoryBudget();

  @Test
  void onlyAsMuchIsGivenUpAsBringsTheRestWithinTheLimit() {
    assertFalse(budget.enforce(5, 10, 40, 100));
    assertFalse(budget.enforce(5, 20, 100, 100));
    assertEquals(100, budget.heldBytes());

    assertTrue(budget.enforce(5, 30, 130, 100));
    assertEquals(10, budget.abandonedTs());
    assertEquals(90, budget.heldBytes());
  }

  @Test
  void whatWasReplacedBeforeTheOldestSnapshotDoesNotCount() {
    for (long second = 1; second <= 10; second++) assertFalse(budget.enforce(second - 1, second, 80 * second, 100));
    assertFalse(budget.enforce(Long.MAX_VALUE, 11, 10_000, 100));
    assertEquals(0, budget.heldBytes());
    assertEquals(0, budget.abandonedTs());
  }

  @Test
  void theAutomaticLimitFollowsTheDisk() {
    assertEquals(7, HistoryBudget.bytesMax(7, 100 * GIB, 50 * GIB));
    assertEquals(Long.MAX_VALUE, HistoryBudget.bytesMax(0, 0, 0), "the disk is not known yet");
    assertEquals(10 * GIB, HistoryBudget.bytesMax(0, 100 * GIB, 50 * GIB));
    assertEquals(GIB, HistoryBudget.bytesMax(0, 100 * GIB, GIB));
    assertEquals(64 << 20, HistoryBudget.bytesMax(0, 100 * GIB, -GIB));
  }
}
