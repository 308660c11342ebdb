package io.vertikv.txn.region.execute;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.CountedReplica;
import io.vertikv.txn.region.RangeDigest;
import io.vertikv.txn.region.SharedLease;
import io.vertikv.txn.region.apply.DueCursor;
import io.vertikv.txn.region.cache.SharedRows;
import java.util.Arrays;
import java.util.Set;

/**
 * A copy of a leader's counters, for sums over thousands of regions. The copy holds while the sequence of the region's {@link SharedRows}
 * stays the same, so operations pay nothing for it, and a region that has run nothing is not looked into. Valid for one reign.
 */
final class ReplicaCounters implements CountedReplica {
  private static final long NEVER = Long.MAX_VALUE;
  /** A due time that lies before any other. */
  private static final long UNKNOWN = Long.MIN_VALUE;

  private final RegionExecutor executor;
  private final RaftGroup group;
  private final EngineReader engine;
  private final SharedRows rows;
  /** The rows' sequence when the copy was made; {@link SharedRows#CLOSED}: the copy is made anew at each refresh. */
  private long sequence = SharedRows.CLOSED;
  private KeyRange range;
  private long digest;
  private SharedSettings settings;
  /** Null: they are not settled. */
  private long[] counters;
  private long nextDueMillis = UNKNOWN;
  /** {@link RegionExecutor#remindersApplied} when {@link #nextDueMillis} was read. */
  private long reminders = -1;

  ReplicaCounters(RegionExecutor executor, RaftGroup group, EngineReader engine) {
    this.executor = executor;
    this.group = group;
    this.engine = engine;
    rows = executor.runner().sharedRows();
  }

  @Override
  public boolean refresh() {
    if (sequence != SharedRows.CLOSED && sequence == rows.openSequence()) return false;
    sequence = SharedRows.CLOSED;
    if (range == null || !range.equals(executor.region().range())) {
      range = executor.region().range();
      digest = RangeDigest.of(range);
      reminders = -1;
    }
    settings = executor.runner().agreedSettings();
    long[] settled = executor.runner().settledCounters();
    counters = settled == null ? null : withoutTrailingZeros(settled);
    if (settled == null) return true;
    long applied = executor.remindersApplied();
    if (applied < 0 || applied != reminders || nextDueMillis == UNKNOWN) nextDueMillis = readNextDueMillis();
    reminders = applied;
    if (applied >= 0 && nextDueMillis != UNKNOWN) sequence = rows.openSequence();
    return true;
  }

  private static long[] withoutTrailingZeros(long[] values) {
    int length = values.length;
    while (length > 0 && values[length - 1] == 0) length--;
    return Arrays.copyOf(values, length);
  }

  private long readNextDueMillis() {
    try (Cursor due = DueCursor.of(executor.region(), engine, Tx.DUE_MILLIS_MIN, new byte[0], NEVER, ReadTier.MEMORY)) {
      return due.next() ? new ByteReader(due.value()).u64() : NEVER;
    } catch (NotInMemory | EngineFailure _) {
      // An operation counts the region instead. It loads what is missing, or reports the damage.
      return UNKNOWN;
    }
  }

  @Override
  public KeyRange range() { return range; }

  @Override
  public long digest() { return digest; }

  @Override
  public SharedSettings settings() { return settings; }

  @Override
  public long[] exactCounters(ExpiryTime time, long nowNanos) {
    if (counters == null || nextDueMillis != NEVER && nextDueMillis < rows.advanceClock(time)) return null;
    return group.leaseHolds(nowNanos) ? counters : null;
  }

  @Override
  public Settled watch(Runnable changed) {
    if (sequence == SharedRows.CLOSED || sequence != rows.openSequence()) return null;
    SharedLease lease = executor.settledWatch().watch(changed);
    return lease == null ? null : new Settled(counters, nextDueMillis, lease);
  }

  @Override
  public long[] lastKnownCounters(long ownStore, Set<Long> liveStores) {
    if (group.isEmpty() || group.isRetired()) return null;
    long reporter = group.leaderStore();
    if (!liveStores.contains(reporter))
      reporter = executor.route().stores().stream().filter(liveStores::contains).min(Long::compare).orElse(0L);
    // The apply thread may be changing the array, which costs an estimate at most the entry that is being applied.
    return reporter == ownStore ? withoutTrailingZeros(executor.applied().applier().state().counters) : null;
  }
}
