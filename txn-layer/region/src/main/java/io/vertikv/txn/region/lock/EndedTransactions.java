package io.vertikv.txn.region.lock;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.action.TransactionRecord.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Where the records lie of transactions that have ended and of which somebody may still ask: they outlast the data around them. Whoever found nothing
 * would say that the transaction was rolled back, and do it once more. Changes on the apply thread; any thread may look.
 */
public final class EndedTransactions {
  private final NavigableSet<byte[]> records = new ConcurrentSkipListSet<>(Arrays::compareUnsigned);

  public static boolean isOne(long dueMillis) {
    return dueMillis == State.COMMITTED.dueMillis() || dueMillis == State.ROLLED_BACK.dueMillis();
  }

  public boolean isEmpty() { return records.isEmpty(); }

  public void add(byte[] record) { records.add(record); }

  /** A reminder was moved. */
  public void moved(byte[] key, long oldDueMillis, long newDueMillis) {
    if (isOne(newDueMillis)) records.add(key);
    else if (isOne(oldDueMillis)) records.remove(key);
  }

  public List<byte[]> in(KeyRange range) {
    NavigableSet<byte[]> from = records.tailSet(range.start(), true);
    return new ArrayList<>(range.unbounded() ? from : from.headSet(range.end(), false));
  }

  /** The rest is another region's. */
  public void confine(KeyRange range) {
    records.removeIf(record -> !range.contains(record));
  }
}
