package io.vertikv.store.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotBudgetTest {
  private final SnapshotBudget twoAtOnce = new SnapshotBudget(SnapshotConfig.of(0, 2, 0));

  @Test
  void sendsOfAllLoopsTakeTurnsInTheOrderOfTheirRequests() {
    List<String> started = new ArrayList<>();
    for (String send : List.of("a1", "a2", "b1", "a3")) twoAtOnce.acquireSend(() -> started.add(send));
    assertEquals(List.of("a1", "a2"), started);
    twoAtOnce.releaseSend();
    assertEquals(List.of("a1", "a2", "b1"), started);
    for (int i = 0; i < 3; i++) twoAtOnce.releaseSend();
    for (String send : List.of("c1", "c2", "c3")) twoAtOnce.acquireSend(() -> started.add(send));
    assertEquals(List.of("a1", "a2", "b1", "a3", "c1", "c2"), started);
  }

  @Test
  void aThirdReceiveIsRefusedUntilOneEnds() {
    assertTrue(twoAtOnce.tryAcquireReceive());
    assertTrue(twoAtOnce.tryAcquireReceive());
    assertFalse(twoAtOnce.tryAcquireReceive());
    twoAtOnce.releaseReceive();
    assertTrue(twoAtOnce.tryAcquireReceive());
  }
}
