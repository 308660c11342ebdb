package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConflictWindowTest {
  private static final int BATCHES = 10_000;

  private final ConflictWindow window = new ConflictWindow();

  /** Two batches of n members each conflict with a chance of about n squared over this number. */
  @ParameterizedTest
  @ValueSource(ints = {1_000, 10_000, 100_000})
  void mostBatchesCommitWithAnyNumberOfKeys(int pairsPerConflict) {
    SplittableRandom random = new SplittableRandom(1);
    int lost = 0;
    long committedMembers = 0;
    for (int i = 0; i < BATCHES; i++) {
      int members = Math.min(256, window.room());
      if (random.nextInt(pairsPerConflict) < members * members) {
        window.lost(members);
        lost++;
      } else {
        window.committed();
        committedMembers += members;
      }
    }
    assertTrue(lost < BATCHES / 5, lost + " batches have lost");
    assertTrue(committedMembers > BATCHES * Math.sqrt(pairsPerConflict) / 5, committedMembers + " members");
  }

  @Test
  void locksAreTriedAfterALossAndWhileMostBatchesFindABusyUnit() {
    window.lost(ConflictWindow.COSTLY_MEMBERS_MIN - 1);
    assertFalse(window.expectsConflicts());
    window.lost(100);
    for (int batch = 0; batch < 100; batch++) {
      assertTrue(window.expectsConflicts());
      window.triedLocks(50, batch % 3 == 0 ? 0 : 1);
    }
    for (int batch = 0; batch < 30; batch++) window.triedLocks(50, batch % 3 == 0 ? 1 : 0);
    assertFalse(window.expectsConflicts());
  }

  @Test
  void aBatchThatMostMembersLeaveHalvesTheLimit() {
    window.triedLocks(100, 50);
    assertFalse(window.isLimited());
    window.triedLocks(100, 51);
    assertEquals(50, window.room());
  }

  @Test
  void theLimitCountsMembersInFlightAndEndsWithoutConflicts() {
    window.lost(ConflictWindow.COSTLY_MEMBERS_MIN - 1);
    assertFalse(window.isLimited());
    window.lost(100);
    window.started(30);
    assertEquals(20, window.room());
    window.passed(30);
    assertEquals(50, window.room());
    for (int i = 0; i < 30; i++) window.committed();
    assertFalse(window.isLimited());
  }
}
