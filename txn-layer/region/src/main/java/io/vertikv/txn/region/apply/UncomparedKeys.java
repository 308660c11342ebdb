package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.Span;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The keys that a leader has applied since its region's replicas were last found equal. Only in memory: all keys count until
 * the leader's first comparison, so followers and single replicas note nothing. Any thread.
 *
 * <p>The leader takes the keys before it proposes a {@link CheckEntry}. A key that is noted meanwhile belongs to an earlier
 * entry, so it may go to this comparison or to the next.
 */
public final class UncomparedKeys {
  private final AtomicReference<KeyPrefixes> rows = new AtomicReference<>(KeyPrefixes.ALL);
  private final AtomicReference<KeyPrefixes> reminders = new AtomicReference<>(KeyPrefixes.ALL);
  private volatile boolean lastWereEqual;

  void rowWritten(Span key) { note(rows, key); }

  void reminderWritten(byte[] key) { note(reminders, Span.whole(key)); }

  private static void note(AtomicReference<KeyPrefixes> keys, Span key) {
    if (!keys.get().contains(key)) keys.updateAndGet(known -> known.with(key));
  }

  /** All keys count again, until the next {@link #take}. */
  public void forget() {
    rows.set(KeyPrefixes.ALL);
    reminders.set(KeyPrefixes.ALL);
  }

  /** Returns what was written since the last call; all keys, unless that call's keys {@link #wereEqual}. */
  public CheckedKeys take() {
    CheckedKeys written = new CheckedKeys(rows.getAndSet(KeyPrefixes.NONE), reminders.getAndSet(KeyPrefixes.NONE));
    boolean complete = lastWereEqual;
    lastWereEqual = false;
    return complete ? written : CheckedKeys.ALL;
  }

  /** The keys that were taken last are equal on all replicas. */
  public void wereEqual() {
    lastWereEqual = true;
  }
}
