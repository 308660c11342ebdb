package io.vertikv.client.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class LockOwnerTest {
  private static final long SECOND = 1_000_000_000;

  private static boolean keepsLock(long newTerm, long nanos) {
    LockOwner owner = new LockOwner(1);
    owner.want(List.of(new LockClaim(1, LockClaim.Mode.EXCLUSIVE)), true);
    assertEquals(LockOwner.Result.GRANTED, owner.answered(owner.next(0), "GRANTED", 7, 1, 0));
    assertNull(owner.answered(owner.next(nanos), "FORGOTTEN", 0, newTerm, nanos));
    return owner.answered(owner.next(nanos), "GRANTED", 9, newTerm, nanos) != LockOwner.Result.LOST;
  }

  @Test
  void aRefusedTryIsUndoneUnlessTheSameLockIsWantedNext() {
    assertEquals("WAIT", verbAfterRefusedTry(1));
    assertEquals("KEEP", verbAfterRefusedTry(2));
  }

  private static String verbAfterRefusedTry(long nextName) {
    LockOwner owner = new LockOwner(1);
    owner.want(List.of(new LockClaim(1, LockClaim.Mode.EXCLUSIVE)), false);
    assertEquals(LockOwner.Result.TAKEN, owner.answered(owner.next(0), "TAKEN", 7, 1, 0));
    owner.want(List.of(new LockClaim(nextName, LockClaim.Mode.EXCLUSIVE)), true);
    return owner.next(0).arguments().get(4);
  }

  @Test
  void aReclaimedLockCountsOnlyIfNoOtherOwnerCanHaveHadIt() {
    assertTrue(keepsLock(2, 4 * SECOND));
    assertFalse(keepsLock(2, 5 * SECOND), "the lease may have ended");
    assertTrue(keepsLock(3, SECOND));
    assertFalse(keepsLock(3, 2 * SECOND), "a leader in between may have ended its grace period");
  }
}
