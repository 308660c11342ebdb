package io.vertikv.server.core;

import io.vertikv.store.loop.Loop;
import java.util.function.BooleanSupplier;

/**
 * Repeats a starting store's exchange with placement in short steps. Readiness needs half a dozen steps that depend on each other:
 * registration, the reports of the store and of its regions, ids, and placement's answer. At the usual pace each would take a second. On the
 * home loop.
 */
final class FirstReports {
  private static final long STEP_MILLIS = 50;
  /** Then the store waits for something else than these steps, such as another store or its own catching up. */
  private static final long NANOS_MAX = 5_000_000_000L;

  private final Loop loop;
  private final BooleanSupplier step;
  private final Runnable afterStep;

  /** @param step returns whether another one is needed */
  FirstReports(Loop loop, BooleanSupplier step, Runnable afterStep) {
    this.loop = loop;
    this.step = step;
    this.afterStep = afterStep;
  }

  void start() { advance(loop.nanoTime() + NANOS_MAX); }

  private void advance(long deadlineNanos) {
    boolean goesOn = step.getAsBoolean();
    afterStep.run();
    if (goesOn && loop.nanoTime() - deadlineNanos < 0) loop.schedule(STEP_MILLIS, () -> advance(deadlineNanos));
  }
}
