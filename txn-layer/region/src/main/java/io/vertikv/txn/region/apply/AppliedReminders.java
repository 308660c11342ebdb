package io.vertikv.txn.region.apply;

import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.txn.region.lock.EndedTransactions;

/**
 * A region's reminders: the {@link DueIndex}, and what it says about transactions over several regions. The record of such a transaction has a
 * reminder whose due time stands for its state ({@link LockRecovery}). Belongs to the apply thread, unless a method says otherwise.
 */
final class AppliedReminders {
  private final DueIndex index;
  private final EndedTransactions ended;
  /** The number of transactions that are under way in the region. */
  private volatile int transactions;

  AppliedReminders(long region, EngineReader engine, LoadedRegion loaded, UncomparedKeys uncompared) {
    this.index = new DueIndex(region, engine, loaded.partitions(), uncompared);
    this.ended = loaded.ended();
    this.transactions = loaded.transactions();
  }

  DueIndex index() { return index; }

  /** Any thread. */
  EndedTransactions ended() { return ended; }

  /** Any thread. */
  boolean hasTransactions() { return transactions > 0; }

  /** Moves the key's reminder; a time of 0 is none. */
  void move(byte[] key, long oldDueMillis, long newDueMillis, EngineBatch out) {
    int change = LockRecovery.change(oldDueMillis, newDueMillis);
    if (change != 0) transactions = transactions + change;
    ended.moved(key, oldDueMillis, newDueMillis);
    index.remind(key, oldDueMillis, newDueMillis, out);
  }

  /** Adds the reminders and transactions of the right region of a merge. */
  void takeOver(LoadedRegion right, EngineBatch out) {
    index.takeOver(right.partitions(), out);
    right.ended().in(right.record().range()).forEach(ended::add);
    transactions = transactions + right.transactions();
  }
}
