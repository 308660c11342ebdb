package io.vertikv.store.admission;

/**
 * Decides which steps of a connection's open transaction wait for admission. The first one does. The next few pass, so that a transaction is short
 * once it has begun, and they count as work in flight. Beyond them, a transaction with locks passes without being counted: others wait for its
 * end, and if it could fill the window for ever, no new work would enter.
 */
public final class TransactionPass {
  static final int COUNTED_STEPS = 16;

  public enum Entry {
    WAITS, PASSES, UNCOUNTED
  }

  private int steps;

  /** How the next step enters. @param holdsLocks or the step ends the transaction */
  public Entry next(boolean holdsLocks) {
    if (steps > COUNTED_STEPS) return holdsLocks ? Entry.UNCOUNTED : Entry.WAITS;
    return steps == 0 && !holdsLocks ? Entry.WAITS : Entry.PASSES;
  }

  /** A step has entered. */
  public void count() {
    if (steps <= COUNTED_STEPS) steps++;
  }

  public boolean hasBegun() { return steps > 0; }

  /** The next step belongs to another transaction. */
  public void reset() {
    steps = 0;
  }
}
