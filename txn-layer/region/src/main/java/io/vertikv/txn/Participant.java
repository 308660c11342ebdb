package io.vertikv.txn;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.txn.named.NamedLockRequest;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * A region's part in transactions over several regions, at its leader: which units they hold. For the operations of
 * {@link io.vertikv.txn.action} only. What is changed here takes effect when the operation has run, and not at all when its
 * writes are undone; after a change of leaders it is made anew from the records that those operations have written.
 */
public interface Participant {
  /**
   * A unit (see {@link io.vertikv.txn.split.KeyUnits}) that a transaction holds until it has ended.
   *
   * @param key   the unit's first: whoever reads or changes anything of the unit reads this first
   * @param alone nobody else may read it, since it is going to change; else nobody may change it
   */
  record Held(byte[] key, boolean alone) {}

  /**
   * An operation of another node that a transaction has run; see {@code RequestId}.
   *
   * @param outcome empty: too large to be remembered
   */
  record Request(long stream, long sequence, byte[] outcome) {}

  /** How a transaction's locks relate to the {@linkplain LeaderDuties#takeTurn turns} of blocked clients. */
  enum LockRank {
    /** The transaction waits for turns, and keeps its locks. */
    ORDINARY,
    /** The transaction waits for turns. A client that has a turn takes its locks away, because the two might wait for each other. */
    BREAKABLE,
    /** The transaction serves a client that has a turn, and waits for no turn. */
    IN_TURN
  }

  /** What a prepared transaction keeps others from, beside its units. */
  enum Reach {
    UNITS,
    /** It rests on the whole region: nobody else may write anything there. */
    ALL,
    /** It is about to clear the region: nobody else may even read anything there. */
    ALL_ALONE
  }

  /**
   * A transaction waits until it may lock a unit.
   *
   * @param key    of the unit, for people
   * @param number of its waits: the next one is another
   */
  record Wait(TransactionId transaction, String key, long number) {}

  /** @param waits what the one who has the unit has told last of itself and those that it waits for; empty: it does not wait */
  record Obstacle(byte[] unit, List<Wait> waits) {}

  /**
   * What a coordinator has learned from earlier reads of a region: all versions up to a timestamp are committed.
   *
   * @param era see {@link #era}; 0: none is known
   */
  record ReadMark(long era, long commitTs) {
    public static final ReadMark NONE = new ReadMark(0, 0);
  }

  /**
   * Names a period in which the versions of this region rise with its log. An era ends with the leader's term, and with a commit that writes at an earlier
   * timestamp ({@link LeaderDuties#writeAsOf}).
   *
   * @param random draws the name of a new era
   */
  long era(LongSupplier random);

  /** Takes effect at once, even if the operation is undone. */
  void endEra();

  /** True if this version of a unit was committed before the coordinator learned the mark. */
  boolean isCommittedBefore(ReadMark mark, long commitTs);

  /**
   * For how long before this run the region has been in its era, with all its writes committed. Every committed version that the run
   * sees has been the newest for so long.
   */
  long quietNanos();

  /** False while the region waits to be rid of transactions, to be split or to run an operation alone, and while another transaction has closed it. */
  boolean admits();

  /**
   * From here on the leader notes writes to the range. Takes effect at once.
   *
   * @param random draws the name of a new series of positions
   */
  WatchedRange watch(KeyRange range, LongSupplier random);

  /** True if certainly no key of the range was written, or prepared to be, since it was watched. False does not prove a change. */
  boolean isUnchanged(WatchedRange watched);

  /** True when no other transaction stands in the way of holding these. */
  boolean isFree(List<Held> units);

  /**
   * The transaction holds these from now on, and nothing that it had locked. Everybody else who meets them waits.
   *
   * @param record the key under which the region remembers the transaction
   */
  void hold(byte[] record, List<Held> units, Reach reach);

  /** After {@link #hold}: until the transaction ends, no other client writes a key of these ranges. */
  void holdRanges(byte[] record, List<KeyRange> ranges);

  /** Instead of {@link #hold}: the operation writes the units that are to change, and the transaction's locks are released. */
  void commitAtOnce(List<Held> units);

  /**
   * Returns the encoded record of a joint commit that the operation acts for, if the region remembers that without a row; otherwise null. The
   * operation must write the row, and the region then treats the record like any committed one.
   */
  byte[] takeUnwrittenRecord();

  /** True when no other transaction has written in the region since this one closed it, see {@link LeaderDuties#close}. */
  boolean isClosedSince(long since);

  /** Waits while the transaction with this record is prepared. */
  void awaitRelease(byte[] record);

  /** The same for a transaction that holds the unit, if it is older than {@code id} by no more than so many milliseconds. */
  void awaitOlder(byte[] unit, TransactionId id, long millisMax);

  /** Sets the rank for the {@link #awaitUnlocked} and {@link #lock} of this operation. */
  void lockAs(LockRank rank);

  /** Waits until nobody else holds or has locked one of these. */
  void awaitUnlocked(List<byte[]> units);

  /**
   * Adds these to what the transaction has locked here: others may read them, and neither lock nor change them. Only this leader knows of it, for
   * as long as it hears of the transaction.
   */
  void lock(List<byte[]> units);

  /** Nothing is locked any more; what is held stays so. */
  void unlock();

  /** Takes effect at once. The operation may have to wait, and then runs again. @param ofRows the names stand for keys of this region */
  NamedLockRequest.Response lockNames(NamedLockRequest request, boolean ofRows, LongSupplier random);

  /** The store's {@linkplain MonotonicClocks monotonic clock} at the moment from which {@link #lockNames} counts a lease in this run. */
  long leaseReading();

  /** See {@link MonotonicClocks#isBefore}. */
  boolean isBefore(long deadline);

  /**
   * Takes one of SQL's locks on rows in the strongest mode, and releases it at once. False: a session holds the lock, waits for it, or may
   * still reclaim it.
   */
  boolean passRowLock(long name);

  /** Rises with each split and merge. */
  long rangeVersion();

  /**
   * The transaction is still there. False: it has locked nothing here.
   *
   * @param waits what it says of itself and those that it waits for
   * @param busy  the error for operations that wait for it, because it runs a slow script; null: they may wait
   */
  boolean hear(List<Wait> waits, String busy);

  /** What keeps the transaction from locking these; null: nothing. */
  Obstacle obstacle(List<byte[]> units);

  /** The coordinator reports this transaction's changes to clients that cache keys, so the region does not. */
  void leaveChangesToCoordinator();

  /** The region reports the changes of this prepared transaction, whose coordinator may be gone. */
  void reportChanges();

  /** The transaction holds nothing any more, but is still remembered. */
  void release();

  /** The transaction is over. */
  void forget();

  /** Unique ids given out from here on are greater, see {@link Tx#uniqueId}. */
  void raiseUniqueId(long least);
}
