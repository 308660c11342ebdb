package io.vertikv.proof.doubles.snapshot;

/** Counts the steps of a store, on the disk and in the engine, and lets it die before any of them. */
public final class PowerSwitch {
  private int stepsLeft = Integer.MAX_VALUE;
  private int steps;

  public static final class PowerCut extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PowerCut() { super("power cut"); }
  }

  /** Everything fails after so many more steps, until {@link #on}. */
  public void cutAfter(int steps) {
    stepsLeft = steps;
  }

  public void on() { stepsLeft = Integer.MAX_VALUE; }

  public int steps() { return steps; }

  public void step() {
    steps++;
    if (stepsLeft == Integer.MAX_VALUE) return;
    if (stepsLeft <= 0) throw new PowerCut();
    stepsLeft--;
  }
}
