package io.vertikv.tikv.pushdown;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LongPlanGateTest {
  private final LongPlanGate gate = new LongPlanGate();

  @Test
  void aPageWaitsOnlyWhileTheLimitAppliesAndIsReached() {
    gate.limit(1, () -> false);
    assertFalse(gate.run(this::anotherPageWaits));
    gate.limit(1, () -> true);
    assertFalse(anotherPageWaits());
    assertTrue(gate.run(this::anotherPageWaits));
  }

  @Test
  void aPageThatFailsGivesItsPlaceBack() {
    gate.limit(1, () -> true);
    assertThrows(NumberFormatException.class, () -> gate.run(() -> Integer.valueOf("x")));
    assertFalse(anotherPageWaits());
  }

  /** Returns when that page has run, which it does even if no place becomes free. */
  private boolean anotherPageWaits() {
    AtomicBoolean ran = new AtomicBoolean();
    Thread worker = Thread.ofPlatform().start(() -> gate.run(() -> ran.getAndSet(true)));
    boolean waited = false;
    while (worker.isAlive()) waited |= worker.getState() == Thread.State.TIMED_WAITING;
    assertTrue(ran.get());
    return waited;
  }
}
