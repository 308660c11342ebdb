package io.vertikv.txn.region.cache;

import io.vertikv.txn.region.batch.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The batches of a region that are proposed and not yet in the engine, in log order. Belongs to the region's loop. */
public final class UnappliedBatches {
  private final ArrayList<Batch> batches = new ArrayList<>();
  /** So many of the first are committed. */
  private int committed;
  private long payloadBytes;

  public boolean isEmpty() { return batches.isEmpty(); }

  public Stream<Batch> stream() { return batches.stream(); }

  public long payloadBytes() { return payloadBytes; }

  /** Null: there is none. */
  public Batch youngest() { return batches.isEmpty() ? null : batches.getLast(); }

  /** Null: all are committed. */
  public Batch youngestUncommitted() {
    return committed == batches.size() ? null : batches.getLast();
  }

  /** The engine has all proposed batches up to this sequence. */
  public long appliedUpTo() {
    return batches.isEmpty() ? Long.MAX_VALUE : batches.getFirst().sequence - 1;
  }

  /** The proposed batch with this sequence; null: it is applied. */
  public Batch find(long sequence) {
    if (sequence <= appliedUpTo()) return null;
    // Few sequences are skipped, and a search would wait for memory at each of a thousand batches that it passes.
    int high = (int) Math.min(batches.size() - 1, sequence - batches.getFirst().sequence);
    int low = batches.get(high).sequence == sequence ? high : 0;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (batches.get(middle).sequence < sequence) low = middle + 1;
      else high = middle;
    }
    return batches.get(low);
  }

  /** The same if it is not committed; else null. */
  public Batch findUncommitted(long sequence) {
    return committed == batches.size() || sequence < batches.get(committed).sequence ? null : find(sequence);
  }

  public void add(Batch proposed) {
    batches.add(proposed);
    payloadBytes += proposed.payload.length();
  }

  /** The next batch up to this index of the log that was not returned before; or null. */
  public Batch nextCommitted(long commitIndex) {
    return committed < batches.size() && batches.get(committed).index <= commitIndex ? batches.get(committed++) : null;
  }

  /** Removes those up to this index of the log. */
  public void applied(long appliedIndex, Consumer<Batch> each) {
    int count = 0;
    for (; count < batches.size() && batches.get(count).index <= appliedIndex; count++) {
      Batch done = batches.get(count);
      done.applied = true;
      payloadBytes -= done.payload.length();
      each.accept(done);
      done.releaseRows();
    }
    batches.subList(0, count).clear();
    committed = Math.max(0, committed - count);
  }

  /** Removes all, and returns them. */
  public List<Batch> drop() {
    List<Batch> dropped = List.copyOf(batches);
    batches.clear();
    committed = 0;
    payloadBytes = 0;
    return dropped;
  }
}
