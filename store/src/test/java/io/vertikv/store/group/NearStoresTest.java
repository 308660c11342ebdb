package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class NearStoresTest {
  private static final long QUICK = NearStores.QUICK_NANOS_MAX;
  private static final long SLOW = QUICK + 1;

  private final NearStores stores = new NearStores();
  private long nowNanos;

  /** The round trips of the first stores, in one round of heartbeats. */
  private boolean areNearAfter(long... tripNanos) {
    for (int i = 0; i < tripNanos.length; i++) stores.answered(i + 1, nowNanos - tripNanos[i], nowNanos);
    stores.judge(nowNanos);
    return stores.areMostNear();
  }

  @Test
  void storesCountAsNearUntilOneHasAnswered() {
    assertTrue(stores.areMostNear());
    assertTrue(areNearAfter());
    assertFalse(areNearAfter(SLOW));
  }

  @Test
  void halfOfTheOtherStoresMustBeNear() {
    assertTrue(areNearAfter(QUICK, SLOW));
    assertFalse(areNearAfter(QUICK, SLOW, SLOW));
    assertTrue(areNearAfter(QUICK, SLOW, SLOW, QUICK));
  }

  @Test
  void oneQuickAnswerOutweighsTheSlowOnesOfSomeMinutes() {
    assertTrue(areNearAfter(QUICK));
    nowNanos += NearStores.REMEMBERED_NANOS;
    assertTrue(areNearAfter(SLOW));
    nowNanos++;
    assertFalse(areNearAfter(SLOW));
  }

  @Test
  void farStoresThatNoLongerAnswerAreForgotten() {
    assertFalse(areNearAfter(QUICK, SLOW, SLOW));
    nowNanos += NearStores.REMEMBERED_NANOS;
    assertFalse(areNearAfter(QUICK));
    nowNanos++;
    assertTrue(areNearAfter(QUICK));
  }

  @Test
  void aStoreIsFarOnlyIfItHasAnsweredAndNeverQuickly() {
    areNearAfter(QUICK, SLOW);
    assertEquals(List.of(true, false, true), List.of(stores.isNear(1), stores.isNear(2), stores.isNear(3)));
  }
}
