package io.vertikv.txn.coordinate.joint;

import io.vertikv.store.loop.Loop;

/**
 * Pauses a coordinator's replicated joint commits while its regions keep declining them, as all do when the oracle is on another store. A batch that
 * expects to commit jointly waits for its predecessors, which two phases need not do. On the coordinator's loop.
 */
public final class JointDeclines {
  private static final int IN_A_ROW_MAX = 4;
  private static final long PAUSE_NANOS = 500_000_000;

  private final Loop loop;
  private int inARow;
  private long pauseEndNanos;

  public JointDeclines(Loop loop) { this.loop = loop; }

  public void committed() { inARow = 0; }

  public void declined() {
    if (inARow < IN_A_ROW_MAX) inARow++;
    pauseEndNanos = loop.nanoTime() + PAUSE_NANOS;
  }

  public boolean isPaused() { return inARow == IN_A_ROW_MAX && loop.nanoTime() - pauseEndNanos < 0; }
}
