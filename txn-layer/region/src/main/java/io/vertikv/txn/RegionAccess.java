package io.vertikv.txn;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.List;
import java.util.Optional;

/** What a {@link Tx} sees of its region as a whole: range, indexes, counters and settings. For the operation's thread. */
public interface RegionAccess {
  /**
   * The range that scans, due times, counters and deleted ranges are confined to. A walk over several regions continues from
   * its end, as this transaction sees it. Single keys outside of it cannot be read or written.
   */
  KeyRange range();

  /** True in a transaction over several regions, whose {@link #range} is not that of a region and may be empty. */
  boolean spansRegions();

  /** A forward {@link Tx#scan} that may give up after many deleted rows in all, or among many unapplied ones, with {@link io.vertikv.store.engine.NotInMemory#TOMBSTONES}. */
  Cursor scanBounded(KeyRange range);

  /**
   * Deletes the data of a range in constant time; records of transactions stay. Only in an exclusive operation, or at the end of a
   * transaction that has closed the region.
   *
   * @throws IllegalArgumentException if neither this range nor the region has an end key
   */
  void deleteRange(KeyRange range);

  /**
   * Reminders due between these times, both included, by time and then by key: the cursor's key is the reminded key, its value the
   * due time (u64). After {@link #deleteRange} there may be some whose keys are gone; {@link Tx#remind} with that time drops one.
   *
   * @param fromKey reminders at {@code fromMillis} with a smaller key are skipped; empty: none is
   */
  Cursor due(long fromMillis, byte[] fromKey, long untilMillis);

  /**
   * The keys of all reminders in the engine whose time is before this one, in the same state of the engine as scans read. Empty if there are
   * more than {@code keysMax}, or if this transaction cannot tell at a bounded cost.
   */
  Optional<List<byte[]>> overdue(long nowMillis, int keysMax);

  /** The sum of what was {@linkplain Tx#count counted}. A split divides it by {@link io.vertikv.txn.split.KeyCounting}. */
  long counter(int counter);

  /** Sets the counter to 0. */
  void resetCounter(int counter);

  /** The settings that all regions share, including this transaction's changes. */
  SharedSettings settings();

  /** True if {@link #settings} come from a cache and are not validated at commit. A command that depends on them must read the data. */
  boolean settingsMayBeStale();

  /** Changes {@link #settings} in all regions at once; only in an exclusive operation. */
  void settle(SharedSettings next);

  /** The leases that have not expired; none in a transaction over several regions or at a past timestamp. */
  RetentionLeases leases();

  /**
   * What the region has committed after this timestamp, up to the operation's {@link io.vertikv.txn.region.RegionOperation#asOf}; see
   * {@link io.vertikv.txn.change.ChangeLog#read}. If a part of it is no longer retained this throws: let it pass.
   *
   * @param from what lies before it is left out: the reader has it from an earlier page, or from a region that was merged since
   * @throws IllegalStateException if the operation does not read at a timestamp
   */
  Cursor changes(ChangePosition from, long afterTs);

  /**
   * Lets a read at a timestamp go on although ranges were deleted since: they appear empty. {@link #settings} stay
   * unreadable after they have changed. If the lease does not keep all other versions this throws: let it pass.
   *
   * @return false: no deleted range is missing
   * @throws IllegalStateException if the operation does not read at a timestamp
   */
  boolean ignoreDeletions(Bytes lease);

  /** Empty in a transaction over several regions or at a past timestamp. */
  Optional<LeaderDuties> leader();
}
