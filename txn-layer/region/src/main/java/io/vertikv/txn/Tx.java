package io.vertikv.txn;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import java.util.random.RandomGenerator;

/**
 * What a command needs to read and write keys. Commands are synchronous and pure over it: no futures, no clock, no engine.
 * Reads see the earlier writes of the same transaction. Any method, also of its parts, may throw
 * {@link io.vertikv.store.engine.NotInMemory}: let it pass; the runner loads what is missing and runs the command again
 * from its start, so a command must not keep state outside of the transaction.
 *
 * <p>Neither this interface nor its parts have default methods, so the compiler finds a method that a wrapper does not pass on.
 * Arrays are not copied: neither side may change one after it was handed over.
 */
public interface Tx {
  /**
   * Smaller due times are not times, but name lists of reminders with one purpose. 1 and 13 to 15 are for the layer that owns the keys,
   * the others are for transactions over several regions ({@link io.vertikv.txn.action.TransactionRecord}).
   */
  long DUE_MILLIS_MIN = 16;

  /**
   * The deadline to store for a TTL; 0: none. A replayed write stores deadlines that have passed, and one below {@link #DUE_MILLIS_MIN} would put
   * its key on a list of tasks or of transaction records.
   */
  static long storedDeadline(long millis) {
    return millis == 0 ? 0 : Math.max(millis, DUE_MILLIS_MIN);
  }

  /** Sends the operation on to the region of the key, unless that is this region. For an operation that does not read the key. */
  static void requireInRegion(Tx tx, byte[] key) {
    // A read outside of the region is refused with the current routes.
    if (!tx.region().range().contains(key)) tx.get(key);
  }

  /** The value, or null when absent. */
  byte[] get(byte[] key);

  /** A hint that these keys are about to be read. Where each miss would cost a round trip and a new run, they are fetched together. */
  void prefetch(Iterable<byte[]> keys);

  void put(byte[] key, byte[] value);

  void delete(byte[] key);

  /** Entries of the range in key order (or backwards), without later writes of this transaction. Close it. */
  Cursor scan(KeyRange range, Direction direction);

  /** The newest version of the key, for WATCH: compare with {@link Version#commitTs()} once committed. */
  Version version(byte[] key);

  /**
   * Moves the key's reminder in the region's index of due times: 0 means none. The expiry sweep finds the keys that are due,
   * and the layer that owns a key decides what happens to it.
   */
  void remind(byte[] key, long oldDueMillis, long newDueMillis);

  /** Adds to one of the region's counters, which are exact and are stored with the data. */
  void count(int counter, long delta);

  /**
   * As {@link #count}, for a key that this transaction writes. The count goes to the region of that key, so a region that deletes its keys
   * and resets its counters drops both together.
   */
  void countKey(byte[] key, int counter, long delta);

  /** One clock reading for the whole transaction, milliseconds since 1970; see {@link ExpiryTime} for when it falls. */
  long nowMillis();

  /** The time that TTLs are compared with: {@link #nowMillis}, or 0 if no key expires, as when another server's writes are replayed. */
  long expiryMillis();

  /** A rising number that no other call returns for a key of this region while that key exists. */
  long uniqueId();

  /** A positive number under which a key has never had rows, also if the key was created and deleted since this transaction has read it. */
  long newGeneration();

  /** Seeded per transaction, so that a run can be repeated. */
  RandomGenerator random();

  /** Whether records of this kind may be written: all nodes of the cluster understand them. */
  boolean supports(Feature feature);

  /** Time, memory, savepoints and waiting. */
  Execution execution();

  /** The region as a whole. */
  RegionAccess region();
}
