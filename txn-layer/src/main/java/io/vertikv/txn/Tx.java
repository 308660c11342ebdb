package io.vertikv.txn;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.change.RetentionLeases;
import io.vertikv.txn.region.wait.Waiter;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * What a command may do with the keyspace. Commands are synchronous and pure over it: no futures, no clock, no engine.
 * Reads see the earlier writes of the same transaction. Any method may throw
 * {@link io.vertikv.store.engine.NotInMemory}: let it pass; the runner loads what is missing and runs the command again
 * from its start, so a command must not keep state outside of the transaction.
 *
 * <p>Arrays are not copied: neither side may change one after it was handed over.
 */
public interface Tx {
  /**
   * Due times below are none, but lists: everything that was reminded of for the same purpose. 1 is for the owner of the keys,
   * the others are for transactions over several regions ({@link io.vertikv.txn.action.TransactionRecord}).
   */
  long DUE_MILLIS_MIN = 16;

  /** The value, or null when absent. */
  byte[] get(byte[] key);

  /** These keys are about to be read. Where each miss would cost a round trip and a new run, they are fetched together. */
  default void prefetch(Iterable<byte[]> keys) {}

  void put(byte[] key, byte[] value);

  void delete(byte[] key);

  /**
   * The region's range: what scans, due times, counters and deleted ranges are confined to. Whoever goes through several
   * regions goes on from its end, as of this very transaction. Single keys outside of it cannot be read or written.
   */
  default KeyRange range() {
    return KeyRange.ALL;
  }

  /** Entries of the range in key order (or backwards), as of now, not of later writes of this transaction. Close it. */
  Cursor scan(KeyRange range, Direction direction);

  /** A forward {@link #scan} that may give up in a long run of deleted rows, or among many unapplied ones, with {@link io.vertikv.store.engine.NotInMemory#TOMBSTONES}. */
  default Cursor scanBounded(KeyRange range) {
    return scan(range, Direction.FORWARD);
  }

  /** One clock reading for the whole transaction, milliseconds since 1970; never behind an earlier one of the region. */
  long nowMillis();

  /** The clock that says whether a key's time is over; 0: none is, for who repeats what another server has done. */
  default long expiryMillis() {
    return nowMillis();
  }

  /** Whether records of this kind may be written: all nodes of the cluster understand them. */
  default boolean supports(Feature feature) {
    return false;
  }

  /** A number that no other call ever returns for keys of this region; rising. Names a collection's generation. */
  long uniqueId();

  /** Chance, fixed per transaction so that a run can be repeated. */
  RandomGenerator random();

  /**
   * Moves the key's reminder in the region's index of due times: 0 means none. The expiry sweep is told of keys whose
   * time has come; what it does then is the key's owner's business.
   */
  void remind(byte[] key, long oldDueMillis, long newDueMillis);

  /**
   * Reminders due between these times, both included, earliest first: the cursor's key is the reminded key, its value the
   * due time (u64). After {@link #deleteRange} there may be some whose keys are gone; {@link #remind} with that time drops one.
   */
  default Cursor due(long fromMillis, long untilMillis) { return due(fromMillis, new byte[0], untilMillis); }

  /** The same without those of the first time whose keys are less than this one; reminders of one time come in the order of their keys. */
  Cursor due(long fromMillis, byte[] fromKey, long untilMillis);

  /** Adds to one of the region's counters; kept exactly, with the data. */
  void count(int counter, long delta);

  long counter(int counter);

  /** The counter begins at 0 again. */
  default void resetCounter(int counter) {
    long value = counter(counter);
    if (value != 0) count(counter, -value);
  }

  /** What all regions agree on, as far as this transaction has not changed it. */
  default SharedSettings settings() {
    return SharedSettings.NONE;
  }

  /**
   * True where {@link #settings} are only what was last heard of, and reading proves nothing of them: who rests on them has to look at the data.
   */
  default boolean settingsAreHearsay() {
    return false;
  }

  /** Changes {@link #settings}, in all regions at once; only in an operation that declared itself exclusive. */
  default void settle(SharedSettings next) {
    throw new IllegalStateException("shared settings can be changed only with all regions locked");
  }

  /** The newest version of the key, for WATCH: compare with {@link Version#commitTs()} once committed. */
  Version version(byte[] key);

  /**
   * Deletes the data of a whole range in constant time; what is remembered there of transactions stays. Only in an operation that declared itself exclusive, and at the end of a transaction that has kept
   * all others out of the region.
   */
  void deleteRange(KeyRange range);

  /** A mark to which {@link #rollbackTo} drops later writes; marks nest. */
  int savepoint();

  void rollbackTo(int savepoint);

  /**
   * The operation acts for a transaction: what that holds under this name does not stop it.
   *
   * @param name of the transaction, or the key of the record that it has here
   */
  default void actFor(Bytes name) {}

  /** The region's part in transactions over several regions; only its leader has one. */
  default Participant participant() {
    throw new IllegalStateException("only a region's leader takes part in transactions over several regions");
  }

  /**
   * The transaction that the operation acts for keeps all others from writing in the region, until it has ended or its leader has heard nothing of it for a
   * while. At once, and whatever becomes of the operation. Waits until no other transaction is prepared in the region.
   *
   * @param since   0: the region is to be closed; else: is it still closed since then?
   * @param patient waits for another who has closed it
   * @return since when, as a number that no other closure of the region has; 0: it is not
   */
  default long close(long since, boolean patient) {
    throw new IllegalStateException("only a region's leader keeps others from writing");
  }

  /** True when what is replaced can be read for a while; then what a transaction writes has one commit_ts in all regions. */
  default boolean keepsHistory() {
    return false;
  }

  /** Those that have not lapsed; none where the transaction is not one region's. */
  default RetentionLeases leases() {
    return RetentionLeases.NONE;
  }

  /** Replaces {@link #leases}. They hold for the entries behind this one. */
  default void retain(RetentionLeases next) {
    throw new IllegalStateException("only a region's leader changes its leases");
  }

  /**
   * For an operation that reads {@linkplain io.vertikv.txn.region.RegionOperation#asOf as of} a timestamp: what the region has committed behind this one
   * and up to that, see {@link io.vertikv.txn.change.ChangeLog#read}. Where not all of it is kept this throws: let it pass.
   */
  default Cursor changes(long afterTs) {
    throw new IllegalStateException("changes are read up to a timestamp");
  }

  /** What the operation writes from here on became visible at this timestamp, before that of its batch; 0: with its batch. */
  default void writeAsOf(long commitTs) {}

  /**
   * Whether a transaction keeps others from changing the unit that begins with this key: for work that may as well be done later, and should not wait.
   */
  default boolean isHeld(byte[] unit) {
    return false;
  }

  /**
   * For an operation that has found nothing and left no writes: it waits until one of the keys is written, and is run again then. Without effect where
   * nobody can wait: it completes with what it has.
   *
   * @param place always the same one of this operation
   */
  default void await(Waiter place, List<byte[]> keys) {}

  /**
   * The stores that have all that was committed in the region when the operation was first run there: the leader's own may be among them, and each has it
   * durably, as it syncs. Where there are fewer than wanted, the operation waits, and is run again when there are so many; as with {@link #await}, once it is
   * withdrawn it completes with what there is.
   *
   * @param place always the same one of this operation, which has no other
   * @param key   that must lie in the region
   */
  default Set<Long> copies(Waiter place, byte[] key, int wanted) {
    throw new IllegalStateException("only a region's leader knows what other stores have");
  }

  /**
   * Runs the task once all that this transaction has written is committed, behind what was committed before; where the operation was run, on
   * the loop of whoever ran it. Never, when it turns out not to be committed, nobody learns whether it was, or the operation runs anew.
   */
  default void afterCommit(Runnable task) {}

  /** True when nobody but operations of the same region waits for this one, if at all: it may compute for seconds. */
  default boolean hasTime() {
    return false;
  }

  /**
   * The command is about to compute for as long as it takes to read so many rows, some microseconds each. Reads count by themselves; this is for work on
   * the elements within a row, or on what is only written. Once it adds up to too much for an event loop, this does {@link #takeTime}.
   */
  default void spend(long rows) {}

  /** The rows read, written and {@linkplain #spend spent} so far, where it {@link #hasTime}: a measure of work that does not depend on the machine. */
  default long spentRows() {
    return 0;
  }

  /** The operation is about to take long. Where it can be run again {@link #hasTime with time}, this throws: let it pass. */
  default void takeTime() {}

  /**
   * The operation has taken so long that nobody is to wait for it any more. Clients whose operations do are refused with {@link io.vertikv.txn.region.RegionFailure.Busy}, until it ends.
   *
   * @param reason as they are told it
   */
  default void letNobodyWait(String reason) {}

  /** True when nothing will come of the operation, whatever it does: one that takes long may as well end. */
  default boolean isVain() {
    return false;
  }

  /**
   * The command keeps so many bytes more in memory, beside what it writes: members that it gathers, parts that it has read. Say it before they pile up.
   * Where there is no room this throws: let it pass, the whole operation is refused.
   */
  default void keep(long bytes) {}

  /** A command has ended, and with it all that it has {@linkplain #keep kept}. */
  default void dropKept() {}

  /** Where what is come upon is counted; one that nobody reads, unless a transaction keeps its own. */
  default AccessCounts tally() {
    return new AccessCounts();
  }
}
