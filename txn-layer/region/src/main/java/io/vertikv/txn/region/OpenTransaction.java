package io.vertikv.txn.region;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.mvcc.HistoryScope;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * A transaction that stays open while its operations are answered, one after the other: each sees what the earlier ones have
 * written, nobody else does. They take effect together, when it is committed, or not at all. Of one loop.
 */
public interface OpenTransaction extends RegionGateway {
  /** So long nothing may be asked of one that has locked something; then it fails with {@link RegionFailure.IdleTimeout}. */
  long IDLE_MILLIS_MAX = 60_000;

  /**
   * From now on an operation that may write locks its keys before it reads them, and waits for others who have: what it finds stays as it is until
   * the transaction ends. It fails with {@link RegionFailure.LockTimeout} or {@link RegionFailure.Deadlock}.
   */
  void lockFirst();

  /** Limits {@link #lockFirst} to some units, by their first keys. The others are read without a lock, and checked at the commit. */
  void lockOnly(Predicate<byte[]> units);

  /**
   * Before anything is submitted: it reads the state of one moment, the same in all regions, and waits for nobody who has only locked. Whoever has
   * written before, or was told of a write, finds it. What it submits must only read. It fails with {@link RegionFailure.TooOld} once that state is
   * not kept any more.
   *
   * @param scope  the keys whose history the stores are asked to keep until it ends
   * @param moment a timestamp; 0 or less: so many milliseconds ago
   * @param told   its timestamp, once; 0: it has not come yet, and the transaction is of no use
   * @param failed is called instead if the cluster gives no timestamp in time
   */
  void readAsOf(HistoryScope scope, long moment, LongConsumer told, Consumer<RegionFailure> failed);

  /**
   * As {@link #readAsOf} of this moment, for a reader that stays within a range of stored keys. Only the regions of that range keep
   * history, and only their stores are waited for.
   */
  void readRange(KeyRange range, LongConsumer told, Consumer<RegionFailure> failed);

  /**
   * Before anything is submitted: snapshot isolation. It reads as after {@link #readAsOf} of this moment, and may write. The commit checks only
   * that no other client has written, since then, what it has written or locked.
   */
  void isolateOnSnapshot(HistoryScope scope, LongConsumer told, Consumer<RegionFailure> failed);

  /** Returns to a state of the transaction. Its reads and locks since then stay, because the client has seen their results. */
  interface Savepoint {
    /** In the order of the operations. Savepoints that were set after this one must not be used any more. */
    void rollBack();
  }

  /** The state after all that was submitted so far. */
  Savepoint savepoint();

  /** True if its snapshot covers only raw keys; the caller refuses commands on others. */
  boolean onlyRawKeys();

  boolean onlyReads();

  /** The timestamp of its snapshot; 0: it reads the newest state. */
  long asOf();

  /**
   * Ends it, when all that was submitted has been answered. An operation that was refused has spoiled it: then nothing is done, and the failure is that
   * operation's.
   *
   * @param end told once; null: everything has taken effect. {@link RegionFailure.Conflict}: somebody has changed what it had read,
   *        and nothing was done
   */
  void commit(Consumer<RegionFailure> end);

  /**
   * Before {@link #commit}: a region refuses the writes, as after a conflict, unless it knows that this time has not come. So a lease can end
   * although a commit of its holder is still on its way. Needs {@link io.vertikv.store.version.Feature#SQL_LEASES}.
   *
   * @param millis on a store's {@linkplain io.vertikv.store.health.MonotonicClocks monotonic clock}, or a wall time, which each region
   *        compares with its own
   */
  void commitBefore(long millis);

  /**
   * The transaction does not read these units. Its operations see what the conditions assume, and its commit fails as after a conflict
   * unless it has written and all conditions hold. Needs {@link io.vertikv.store.version.Feature#COMMIT_CONDITIONS}.
   *
   * @return false if the transaction has a snapshot, operations or conditions already; then nothing is done
   */
  boolean assume(List<UnitCondition> conditions);

  /** Before {@link #commit}, if the client tracks keys: the transaction's changes are reported as that client's. */
  void attributeTo(Origin client);

  /** Ends it, when all that was submitted has been answered, and nothing takes effect. */
  void rollBack();

  /** Memory for what it has read and written. */
  long bytes();

  /** Its later operations and its commit fail with this, and its locks are released. */
  void spoil(RegionFailure failure);
}
