package io.vertikv.txn;

import io.vertikv.store.bytes.KeyRange;
import java.util.List;
import java.util.function.Consumer;

/** How the operation of a {@link Tx} is run: its savepoints, its time and memory, and what follows it. For the operation's thread. */
public interface Execution {
  /** A mark to which {@link #rollbackTo} drops later writes; marks nest. */
  int savepoint();

  void rollbackTo(int savepoint);

  /** True if the operation runs on a worker and may compute for seconds. It delays at most operations of the same region. */
  boolean hasTime();

  /** Announces long work. If the operation can be run again {@linkplain #hasTime on a worker}, this throws: let it pass. */
  void takeTime();

  /** True if a run that has returned may still be discarded and repeated, because it rests on guesses or meets a conflict. */
  boolean isProvisional();

  /**
   * The operation needs something in which another transaction makes {@link ProvisionalChange}s. If the operation can be run again when that has
   * ended, this throws: let it pass. Otherwise the operation must do without.
   *
   * @param whenEnded takes a task, and runs it on any thread once the other transaction has ended
   */
  void awaitProvisional(Consumer<Runnable> whenEnded);

  /**
   * Announces work that takes as long as reading so many rows, some microseconds each. Reads are counted automatically; this is for work on
   * the elements within a row, or on rows that are only written. Once the sum is too much for an event loop, this calls {@link #takeTime}.
   */
  void spend(long rows);

  /** A running count of rows read, written and {@linkplain #spend spent}, which does not depend on the machine. May be 0 on an event loop. */
  long spentRows();

  /**
   * Until the operation ends, clients that would wait for it get {@link io.vertikv.txn.region.RegionFailure.Busy}. Applies only on a worker.
   *
   * @param reason the error that they get
   */
  void rejectWaiters(String reason);

  /**
   * Announces that the outcome may rest on a deadline that has passed. A read beside an exclusive operation then waits for that one and runs again,
   * because it has an earlier time, at which it may still extend the TTL (R8).
   */
  void seesExpiry();

  /**
   * While this is on, the outcome does not depend on whether the rows that are read have expired, so the commit need not precede the end of their TTLs.
   * Calls nest. Turn it off in a {@code finally} block.
   */
  void ignoreTtls(boolean on);

  /**
   * The operation has found that a deadline on a store's {@linkplain io.vertikv.store.health.MonotonicClocks monotonic clock} has not passed, and
   * must not be ordered after it. A run at a region has its place in the order already. A coordinator passes the deadline on to its prewrites.
   * Needs {@link io.vertikv.store.version.Feature#WRITE_DEADLINES}.
   */
  void orderBefore(long deadline);

  /**
   * Announces that the outcome rests on a key that is alive, so the commit must precede its expiry. Reading a row implies that for the row's own TTL.
   * This is for a key that was only listed, or that ends with the last of its rows.
   *
   * @param unit             the key's first row
   * @param aliveUntilMillis the last moment at which the key is certainly alive
   */
  void reliesOnTtl(byte[] unit, long aliveUntilMillis);

  /** True if the outcome will be discarded, so that a long operation may stop. */
  boolean isCancelled();

  /**
   * Reserves memory that the command holds beside its writes, such as collected members. Call it before allocating.
   * If there is no room this throws: let it pass, the whole operation is refused.
   */
  void keep(long bytes);

  /** Releases all that was {@linkplain #keep reserved}, at the end of a command. */
  void dropKept();

  /**
   * Leaves an object with a row that the operation has just written, to save later operations the work of building it. It is dropped when
   * the row is written again, when the write is undone, and whenever memory is short. Only the loop of a region's leader keeps any,
   * for rows that are written often.
   */
  void attach(byte[] key, Object derived, int heapBytes);

  /** What is {@linkplain #attach attached} to a row that the operation has read, or null. */
  Object attached(byte[] key);

  /**
   * Writes a row with a draft that the operation has just changed. The row must have been read, or be {@linkplain #attached known}, to hold what the
   * draft held before.
   *
   * @param undo takes the change back from the draft
   */
  void change(byte[] key, Draft draft, Runnable undo);

  /** The draft that a row follows, or null. Counts as a read, but only if there is one. */
  Draft draftOf(byte[] key);

  /** A value whose rows take more memory than this, with {@link StagedWrite#ROW_BYTES} for each, is better {@linkplain #stage staged}. */
  long bytesAtOnceMax();

  /**
   * The rows in the range that this operation has written so far; a null value: deleted. A row that it changed through a {@link Draft} may be missing.
   * May take time in proportion to all its writes.
   */
  List<OverlayCursor.Entry> writtenIn(KeyRange range);

  /**
   * Takes over rows that were made of the committed state of their sources; the caller must refer to them. Until they are stored this throws: let it pass.
   *
   * @return null if that is impossible, as in an open transaction
   */
  StagedWrite.Done stage(StagedWrite write);

  /** What {@link #stage} has returned in this run. */
  List<StagedWrite.Done> staged();

  /**
   * For an operation that has found nothing and left no writes: it waits until one of the keys is written, and then runs again.
   * Only the loop of a region's leader has waiters; elsewhere the operation completes with its present outcome.
   *
   * @param place the same object in each run of the operation
   */
  void await(Waiter place, List<byte[]> keys);

  /**
   * Runs the task once the writes of this transaction are committed, in commit order, on the loop that ran the operation,
   * and before the operation completes. The task is dropped if the commit fails, if its outcome is unknown, or if the operation runs again.
   * An {@link Announcement} also keeps its order among those of other loops and nodes.
   */
  void afterCommit(Runnable task);

  /** True if the operation may {@link #delegate} commands on the unit with this first key. */
  boolean mayDelegate(byte[] unit);

  /**
   * Leaves commands to the leaders of their units, which run them as a part of this transaction, in this order and without expiry. The operation must
   * not touch those units itself. If a command fails there, the operation runs again, and may not delegate that command's unit.
   */
  void delegate(List<DelegatedCommand> commands);

  /**
   * For WATCH: the version that each key has while it is absent. It changes whenever the key is deleted, also if the key's row is forgotten, and it
   * may change at other times, as with the leader. A key that exists, and is deleted without another write, usually keeps its {@link Tx#version}.
   * Needs {@link io.vertikv.store.version.Feature#ABSENT_VERSIONS}.
   *
   * @param keys first keys of units, which the operation also reads, and names as {@link io.vertikv.txn.region.RegionOperation#watchedKeys}
   */
  long[] absentVersions(List<byte[]> keys);

  /** For EXEC: whether these absent keys still have those {@link #absentVersions}. If so, that holds until the transaction takes effect. */
  boolean stayedAbsent(List<byte[]> keys, long[] versions);

  /** Where hits, misses and key events are recorded. */
  AccessCounts tally();
}
