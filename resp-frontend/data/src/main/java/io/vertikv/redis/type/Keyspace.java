package io.vertikv.redis.type;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Tx;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The databases as a whole. */
public final class Keyspace {
  private static final int EXPIRED_MAX = 1_000;

  private Keyspace() {}

  /** Number of living keys: those stored, without the expired ones that the sweep has not yet come to. Of more than {@value #EXPIRED_MAX} the rest counts, as all do in Redis. */
  public static long size(Tx tx, int db) {
    if (isKnownEmpty(tx, db)) return 0;
    long size = tx.region().counter(KeyEntry.keysCounter(db));
    if (tx.execution().tally().countsExpiredKeys()) return size;
    Set<Bytes> seen = new HashSet<>();
    try (Cursor due = Reminder.expiring(tx)) {
      for (int looked = 0; looked < EXPIRED_MAX && due.next(); looked++) {
        byte[] header = Reminder.of(due).header();
        if (!RedisUnits.INSTANCE.contains(header) || RedisKeys.keyOf(header).db() != db || !seen.add(Bytes.of(header)))
          continue;
        byte[] stored = tx.get(header);
        if (stored != null && !KeyEntry.isCounted(tx, header, Header.decode(stored))) size--;
      }
    } catch (NotInMemory slow) {
      // The sweep is at work, and has left many deleted reminders: the count is not worth stepping over them.
      if (slow != NotInMemory.TOMBSTONES) throw slow;
    }
    return size;
  }

  /**
   * True if the counter shows that no key is stored, which saves a walk over deleted ones. After a split below cluster version 24 only the
   * sum of all regions is true.
   */
  public static boolean isKnownEmpty(Tx tx, int db) {
    return tx.region().range().equals(KeyRange.ALL) && tx.region().counter(KeyEntry.keysCounter(db)) == 0;
  }

  /** Reads a key outside the transaction's range, if there is one. That sends the operation to where it sees all regions. */
  public static void requireAll(Tx tx) {
    Tx.requireInRegion(tx, RedisKeys.first());
    Tx.requireInRegion(tx, RedisKeys.last());
  }

  /** The same for the keys of a {@link #slot}. */
  public static void requireSlot(Tx tx, int db, String number) {
    KeyRange slot = slot(db, number);
    Tx.requireInRegion(tx, slot.start());
    if (!slot.unbounded()) Tx.requireInRegion(tx, RedisKeys.lastOf(slot));
  }

  /** The keys of the slot that a client names. If there is no such slot, any region can report that. */
  public static KeyRange slot(int db, String number) {
    boolean exists = number.matches("\\d{1,5}") && Integer.parseInt(number) < KeyHash.SLOTS;
    return exists ? RedisKeys.slot(db, Integer.parseInt(number)) : new KeyRange(RedisKeys.first(), new byte[0]);
  }

  /**
   * Removes what a database has in a range. Reminders stay; the sweep drops them. Only where the operation runs alone.
   *
   * @param part begins and ends between keys. The region's keys outside of it are counted one by one, so they should be few.
   */
  public static void clear(Tx tx, int db, KeyRange part) { clear(tx, RedisKeys.database(db), part, db, db + 1); }

  /** The same for all databases, of which there are {@code count}. */
  public static void clearAll(Tx tx, int count, KeyRange part) {
    clear(tx, RedisKeys.chosenDatabases(), part, 0, count);
  }

  private static void clear(Tx tx, KeyRange databases, KeyRange part, int firstDb, int endDb) {
    // Nothing may be read once a range is deleted.
    Map<Integer, Long> spared = new TreeMap<>();
    for (KeyRange range : databases.without(List.of(part))) count(tx, range, endDb, spared);
    KeyRange deleted = databases.intersect(part);
    if (!deleted.isEmpty()) tx.region().deleteRange(deleted);
    for (int db = firstDb; db < endDb; db++) resetCounters(tx, db);
    spared.forEach(tx::count);
  }

  /** Whether any counter of the region is not 0. There are {@code count} databases. */
  public static boolean hasCounts(Tx tx, int count) {
    return IntStream.range(0, KeyEntry.keysCounter(count)).anyMatch(counter -> tx.region().counter(counter) != 0);
  }

  /** Reads all keys of the region, and returns what each wrong counter lacks. There are {@code count} databases. */
  public static Map<Integer, Long> counterErrors(Tx tx, int count) {
    Map<Integer, Long> errors = new TreeMap<>();
    for (int counter = 0; counter < KeyEntry.keysCounter(count); counter++)
      errors.put(counter, -tx.region().counter(counter));
    count(tx, RedisKeys.chosenDatabases(), count, errors);
    errors.values().removeIf(error -> error == 0);
    return errors;
  }

  /** Adds what the region's stored keys in the range contribute to each counter. */
  private static void count(Tx tx, KeyRange range, int endDb, Map<Integer, Long> counters) {
    try (KeyScan keys = KeyScan.within(tx, range)) {
      while (keys.next() && keys.db() < endDb)
        RedisCounting.count(keys.db(), keys.expireAtMillis(),
            (counter, share) -> counters.merge(counter, share, Long::sum));
    }
  }

  private static void resetCounters(Tx tx, int db) {
    tx.region().resetCounter(KeyEntry.keysCounter(db));
    tx.region().resetCounter(KeyEntry.expiresCounter(db));
    tx.region().resetCounter(KeyEntry.dueCounter(db));
  }
}
