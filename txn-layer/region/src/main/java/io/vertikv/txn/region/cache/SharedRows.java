package io.vertikv.txn.region.cache;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.KeyUsage;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.RegionTraffic;
import io.vertikv.txn.region.batch.KeyState;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/**
 * A {@link KeyTable} as other threads read it, under a sequence lock (Boehm, "Can seqlocks get along with programming language memory models?", 2012).
 * The region's loop makes the sequence odd before it changes anything, and even when it has finished a task and serves reads. A reader copies a row and keeps
 * it only if the sequence was the same even number before and after. So neither side ever waits for the other.
 *
 * <p>The table closes itself at each change. A table that was not opened again costs one read through the region's queue, whose turn opens it.
 */
public final class SharedRows {
  /** What reads need of the region besides its rows. @param lease any thread: whether the leader's lease holds at a reading of the clock */
  public record Region(KeyRange range, SharedSettings settings, KeyUsage usage, RegionTraffic traffic,
      LongPredicate lease) {}

  /** One key of a read, and what was found. Belongs to the reader's thread, which reuses it so that a read allocates no row. */
  public static final class Row {
    public SharedRows table;
    public byte[] key;
    /** Null: the key is absent. */
    public byte[] value;
    /** As it was when the row was read. */
    public Region region;
    /** Of the value or of its deletion; 0: none is known. */
    public long commitTs;
    /** The greatest that the region had given out; only after {@link #readForPrewrite}. */
    public long uniqueId;
    private int hash;
    private int address;
    private long sequence;
    private long version;
    private long clears;

    public Row locate(SharedRows in, byte[] of) {
      table = in;
      key = of;
      hash = in.table.hash(of);
      return this;
    }

    /** Drops the references, so that an idle reader keeps no value or closed region in memory. */
    public void forget() {
      table = null;
      key = null;
      value = null;
      region = null;
    }
  }

  /** See {@link #openSequence}. */
  public static final long CLOSED = -1;

  private final KeyTable table;
  private final RowObjects objects;
  private final RowCache cache;
  private final CacheBudget budget;
  /** The time of expiry. Readers advance it too, or a key that one of them has found expired could come back. */
  private final AtomicLong clockMillis = new AtomicLong();
  /** Waits for keys that this process has sent to the region, and that have not ended. The region's loop may not have seen them yet. */
  private final AtomicInteger sentWaits = new AtomicInteger();
  private volatile long sequence = 1;
  /** The sequence of the last batch that is committed. */
  private volatile long committed;
  /** No row has changed since this reading of the monotonic clock, except those that are not committed. */
  private volatile long changedNanos;
  /** Null before the first opening. */
  private volatile Region region;
  // As of the last opening, and guarded by the sequence.
  private boolean hasVoted;
  private boolean hasBlockedClients;
  private long lastUniqueId;
  /** Null: there is none. Only for the region's loop. */
  private List<Runnable> watchers;

  SharedRows(KeyTable table, RowObjects objects, RowCache cache, CacheBudget budget) {
    this.table = table;
    this.objects = objects;
    this.cache = cache;
    this.budget = budget;
  }

  // ---- on the region's loop

  /** Before anything changes that a read depends on. */
  public void close() {
    if (isOdd(sequence)) return;
    sequence++;
    VarHandle.storeStoreFence();
    notifyWatchers();
  }

  /**
   * While the table is open. The watcher runs once, at the next {@link #close} or {@link #notifyWatchers}. That may be in the middle of a
   * change, so the watcher must not use the region.
   */
  public void watch(Runnable watcher) {
    if (watchers == null) watchers = new ArrayList<>(2);
    if (!watchers.contains(watcher)) watchers.add(watcher);
  }

  public void notifyWatchers() {
    if (watchers == null) return;
    List<Runnable> notified = watchers;
    watchers = null;
    notified.forEach(Runnable::run);
  }

  /**
   * Between operations.
   *
   * @param voted the region waits for the end of a joint commit, and allows only {@link #readForPrewrite}
   * @param uniqueId the greatest that the region has given out
   */
  public void open(Region now, boolean voted, boolean blockedClients, long uniqueId) {
    if (!isOdd(sequence)) return;
    if (region != now) region = now;
    hasVoted = voted;
    hasBlockedClients = blockedClients;
    lastUniqueId = uniqueId;
    sequence++;
  }

  /** The region has run nothing between two calls that return the same number, unless that is {@link #CLOSED}. */
  public long openSequence() {
    return isOdd(sequence) || hasVoted ? CLOSED : sequence;
  }

  /** The time comes first, so a reader that finds a row of this batch finds this time too. */
  public void committed(long batch, long nowNanos) {
    changedNanos = nowNanos;
    committed = batch;
  }

  /** The region has rows that another leader or another region has committed, at any time until now. */
  public void inherited(long nowNanos) {
    close();
    changedNanos = nowNanos;
  }

  private static boolean isOdd(long sequence) { return (sequence & 1) != 0; }

  // ---- any thread

  /** Returns the region's time of expiry, which has followed this reading of the wall clock. */
  public long advanceClock(ExpiryTime time) {
    while (true) {
      long last = clockMillis.get();
      long next = time.after(last);
      if (next == last || clockMillis.compareAndSet(last, next)) return next;
    }
  }

  /** The latest time of expiry at which anything has run in the region or has read it. Does not advance that time. */
  public long latestMillis(ExpiryTime time) {
    long last = clockMillis.get();
    return Math.min(last, time.after(last));
  }

  public void raiseClock(long leastMillis) {
    if (clockMillis.get() < leastMillis) clockMillis.accumulateAndGet(leastMillis, Math::max);
  }

  /** The rows that were read before this call have had their values since this reading of the monotonic clock. */
  public long changedNanos() {
    return changedNanos;
  }

  /** Counts a wait for keys from before it is sent until its end. Its client counts as blocked at once, so no copy may overtake the wait. */
  public void countSentWaits(int change) {
    sentWaits.addAndGet(change);
  }

  /** False if the store has so few rows that they lie in the processor's cache anyway. */
  public boolean gainsByPrefetch() {
    return budget.exceedsProcessorCache();
  }

  /** False: the row is not in memory, not committed or about to be changed by a transaction, or the table is closed. */
  public boolean read(Row row) {
    row.sequence = sequence;
    // A joint commit may be decided already, and a region that it has only read may have served later writes.
    return !isOdd(row.sequence) && !hasVoted && copyUntouched(row, Integer.MAX_VALUE);
  }

  /** As {@link #read}, for a reader that compares the row's version later. Also false for a longer value, and while a client is blocked on any key of the region. */
  public boolean readForPrewrite(Row row, int valueBytesMax) {
    row.sequence = sequence;
    row.uniqueId = lastUniqueId;
    return !isOdd(row.sequence) && !hasBlockedClients && sentWaits.get() == 0 && copyUntouched(row, valueBytesMax);
  }

  private boolean copyUntouched(Row row, int valueBytesMax) {
    row.region = region;
    row.clears = table.clears();
    boolean found;
    try {
      found = copy(row, valueBytesMax);
    } catch (IndexOutOfBoundsException | IllegalArgumentException | NullPointerException failure) {
      // A table that is being changed may show addresses and lengths that do not fit together.
      if (isUntouchedSince(row)) throw failure;
      return false;
    }
    return isUntouchedSince(row) && found;
  }

  private boolean isUntouchedSince(Row row) {
    VarHandle.acquireFence();
    return sequence == row.sequence;
  }

  private boolean copy(Row row, int valueBytesMax) {
    KeyState state = objects.find(row.key, row.hash);
    if (state != null) {
      if (!state.known() || state.isAboutToChange() || state.batch != null && state.batch.sequence > committed)
        return false;
      byte[] value = state.value;
      if (value != null && value.length > valueBytesMax) return false;
      if (!state.referenced) state.referenced = true;
      return found(row, value, state.valueTs());
    }
    int address = cache.find(row.key, row.hash);
    if (address == RowCache.NONE)
      return table.isAbsent(row.hash) && row.region.range.contains(row.key) && found(row, null, 0);
    return cache.batch(address) <= committed && cache.valueBytes(address) <= valueBytesMax
        && found(row, cache.value(address), cache.commitTs(address));
  }

  /** A key without a version can be written, deleted and look the same again, but only after an eviction. */
  private boolean found(Row row, byte[] value, long commitTs) {
    row.value = value;
    row.commitTs = commitTs;
    row.version = commitTs != 0 ? commitTs : Long.MIN_VALUE + table.evictions();
    return true;
  }

  /** Of a row that was read: true if it has had that value from then until this call. */
  public boolean isUnchanged(Row row) {
    if (sequence == row.sequence) return true;
    long version = row.version;
    long clears = row.clears;
    Region before = row.region;
    return read(row) && row.version == version && row.clears == clears && row.region == before;
  }

  /** See {@link RowCache#prefetch}; for rows that were located, in any tables. */
  public static long prefetch(Row[] rows, int count) {
    long sum = 0;
    for (int i = 0; i < count; i++) sum += rows[i].table.cache.touchSlot(rows[i].hash);
    for (int i = 0; i < count; i++) rows[i].address = rows[i].table.cache.probableAddress(rows[i].hash);
    for (int i = 0; i < count; i++) sum += rows[i].table.cache.touchRow(rows[i].address);
    return sum;
  }
}
