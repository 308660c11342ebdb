package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/**
 * Replaced versions in the order of what replaced them, dropped when that has fallen behind the safe point. Bounded: when
 * it is full the oldest is forgotten and left to the collector's scan, as is all of it in a restart. Of the apply thread.
 */
final class HistoryGarbage {
  /** How much is dropped beside one write, so that a long queue does not make one write slow. */
  private static final int DROPS_PER_CALL = 4096;
  private static final long DROPPED_BYTES_PER_CALL = 1 << 20;
  /** Memory of an entry beside its key. */
  private static final int ENTRY_BYTES = 48;

  private record Replaced(long untilTs, byte[] historyKey) {}

  private final ArrayDeque<Replaced> queue = new ArrayDeque<>();
  private final int entriesMax;
  private final LongSupplier bytesMax;
  private long bytes;
  private volatile boolean moreDue;
  private long forgotten;
  private volatile long oldestTs = Long.MAX_VALUE;

  HistoryGarbage(int entriesMax, LongSupplier bytesMax) {
    this.entriesMax = entriesMax;
    this.bytesMax = bytesMax;
  }

  /** @param untilTs never smaller than in an earlier call */
  void add(long untilTs, byte[] historyKey) {
    long room = bytesMax.getAsLong();
    while (queue.size() >= entriesMax || bytes + (long) ENTRY_BYTES * queue.size() > room) {
      poll();
      forgotten = forgotten + 1;
    }
    queue.add(new Replaced(untilTs, historyKey));
    bytes += historyKey.length;
    noteOldest();
  }

  /** True when anything was dropped. */
  boolean collect(long safePoint, EngineBatch batch) {
    int drops = 0;
    long enough = bytes - DROPPED_BYTES_PER_CALL;
    while (drops < DROPS_PER_CALL && bytes > enough && isDue(safePoint)) {
      batch.delete(Family.HISTORY, poll());
      drops++;
    }
    noteOldest();
    if (moreDue || drops > 0) moreDue = isDue(safePoint);
    return drops > 0;
  }

  private boolean isDue(long safePoint) { return !queue.isEmpty() && queue.peek().untilTs() <= safePoint; }

  /** Any thread, a moment's view: the last {@link #collect} left versions that may go. */
  boolean hasMoreDue() {
    return moreDue;
  }

  private byte[] poll() {
    byte[] key = queue.poll().historyKey();
    bytes -= key.length;
    return key;
  }

  /** What lies elsewhere belongs to another region from now on, and is left to its scan. */
  void confine(KeyRange history) {
    queue.removeIf(replaced -> !history.contains(replaced.historyKey()));
    bytes = queue.stream().mapToLong(replaced -> replaced.historyKey().length).sum();
    noteOldest();
  }

  private void noteOldest() {
    long ts = queue.isEmpty() ? Long.MAX_VALUE : queue.peek().untilTs();
    if (ts != oldestTs) oldestTs = ts;
  }

  /** Any thread, a moment's view: when the oldest version was replaced; the largest number if there is none. */
  long oldestTs() {
    return oldestTs;
  }

  /** Any thread, a moment's view. */
  boolean isEmpty() { return oldestTs == Long.MAX_VALUE; }

  long forgotten() { return forgotten; }
}
