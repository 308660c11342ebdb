package io.vertikv.redis.type.generic;

import io.vertikv.redis.type.GarbageCollection;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Reminder;
import io.vertikv.redis.type.SweepBatch;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.ordered.RawEntry;

/**
 * Removes keys and fields of hashes whose time has come and that nobody asked for since, in the background: one operation finds reminders that
 * are due, another settles them, looking at each key anew. Correctness does not depend on it, an expired key is invisible
 * anyway; space and DBSIZE's cost do.
 */
public final class ExpirySweep {
  private ExpirySweep() {}

  /** Due reminders, earliest first. Reads only, until it has found enough. */
  public static void find(Tx tx, SweepBatch<Reminder> found) {
    if (isSuspended(tx)) return;
    try (Cursor due = found.behind() == null ? Reminder.expiring(tx) : found.behind().expiringBehind(tx)) {
      while (!found.isFull() && due.next()) {
        Reminder reminder = Reminder.of(due);
        found.add(reminder, reminder.key().length);
      }
    }
  }

  /** When the next reminder will be due, if none is due now; Long.MAX_VALUE: there is none. */
  public static long nextMillis(Tx tx) {
    if (isSuspended(tx) && anyIsDue(tx)) return tx.nowMillis();
    try (Cursor due = Reminder.toExpire(tx)) {
      return due.next() ? Reminder.of(due).dueMillis() : Long.MAX_VALUE;
    }
  }

  private static boolean anyIsDue(Tx tx) {
    try (Cursor due = Reminder.expiring(tx)) {
      return due.next();
    }
  }

  /**
   * Drops stale reminders and expired keys, and moves the reminders of keys whose TTL was extended.
   *
   * @return true when more may be due already; what is in the hands of transactions stays, and there is no use in coming back at once
   */
  public static boolean settle(Tx tx, SweepBatch<Reminder> found) {
    boolean all = true;
    long writtenBytes = 0;
    // An earlier run of this round may have come further.
    found.reach(found.behind());
    if (isSuspended(tx)) return false;
    for (Reminder reminder : found.items()) {
      if (SweepBatch.isEnough(writtenBytes)) return all;
      if (LeaderDuties.of(tx).isHeld(reminder.header())) all = false;
      else writtenBytes += settle(tx, reminder);
      if (all) found.reach(reminder);
    }
    return all && found.isFull();
  }

  /** Returns the bytes that go to the history. */
  private static long settle(Tx tx, Reminder reminder) {
    long deadlineMillis = reminder.deadlineMillis(tx);
    if (deadlineMillis != reminder.dueMillis()) tx.remind(reminder.key(), reminder.dueMillis(), deadlineMillis);
    if (deadlineMillis == 0 || deadlineMillis >= tx.nowMillis()) return 0;
    long keptBytes = LeaderDuties.of(tx).keepsHistory() ? tx.get(reminder.key()).length : 0;
    if (reminder.isOfStage()) GarbageCollection.abandon(tx, reminder.key());
    else if (reminder.isOfField()) removeField(tx, reminder.key());
    else remove(tx, reminder.key());
    return keptBytes;
  }

  /** Somebody repeats what another server has done a while ago, and that may have given a key more time. */
  private static boolean isSuspended(Tx tx) {
    return WriteFence.stopsRemovals(tx);
  }

  private static void removeField(Tx tx, byte[] element) {
    Key key = RedisKeys.keyOf(element);
    RedisHash.removeExpired(tx, key, RedisKeys.subOf(key, element));
  }

  private static void remove(Tx tx, byte[] headerKey) {
    if (OrderedKeys.RAW.contains(headerKey)) RawEntry.at(tx, headerKey).remove();
    else KeyEntry.of(tx, RedisKeys.keyOf(headerKey)).remove();
  }
}
