package io.vertikv.txn.region.execute.tx;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.VoterCopies;
import io.vertikv.store.region.Region;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.PackedRows;
import io.vertikv.txn.Participant;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Version;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.WriteSize;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.MvccCursor;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.region.KeyOutsideRegion;
import io.vertikv.txn.region.apply.DueCursor;
import io.vertikv.txn.region.batch.EntryLimit;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.lock.UnitLocked;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/**
 * The transaction of an operation that runs on a worker, with reads that may block: over a snapshot of the engine and what
 * was pending when it was detached. Its writes are collected and installed by the executor, which has stood still for it.
 */
public final class DetachedTx extends BufferedTx implements LeaderDuties {
  /** What only the region's loop can hand out; taken before the operation leaves it. */
  public record Moment(Region region, long nowMillis, long firstUniqueId, RandomGenerator random, long[] counters,
      SharedSettings settings, long closedSince, RetentionLeases leases, boolean keepsHistory,
      long safePoint, ClusterVersion version, int gapBytesMin) {}

  static final ToLongFunction<byte[]> NO_ABSENT_VERSIONS = _ -> {
    throw new IllegalStateException("the operation has named no watched key");
  };

  private final EngineReader engine;
  private final PendingRows pending;
  private final NavigableMap<byte[], ?> unreadable;
  private final Moment moment;
  private final WorkMemory memory;
  private ReadTier scanTier = ReadTier.DISK;
  private long uniqueIds;
  private long issuedTs;
  private ToLongFunction<byte[]> absentVersionOf = NO_ABSENT_VERSIONS;
  /** The engine has no row here; null: no such range is known. */
  private KeyRange gap;
  private byte[] held;
  private boolean sawExpiry;
  private boolean sawLeases;
  /** Written by the worker, read by the region's loop. */
  private volatile String busy;
  private volatile boolean cancelled;

  /** @param unreadable first keys of units that transactions over several regions hold */
  public DetachedTx(EngineReader engine, PendingRows pending, NavigableMap<byte[], ?> unreadable,
      Moment moment, WorkBudget work) {
    this.memory = new WorkMemory(work);
    this.engine = engine;
    this.pending = pending;
    this.unreadable = unreadable;
    this.moment = moment;
  }

  /**
   * Repeats all writes on the region's own transaction; deleted ranges come first there, as in its entry.
   *
   * @param mayBypassTable see {@link RegionTx#putInBulk}
   * @return true: they have bypassed the region's table of rows
   */
  public boolean installOn(RegionTx tx, boolean mayBypassTable) {
    deletedRanges().forEach(tx.state()::dropRange);
    boolean mayBypass = mayBypassTable && deletedRanges().isEmpty();
    PackedRows load = mayBypass && gap != null && supports(Feature.TABLE_ENTRIES) ? packedWithin(gap) : null;
    boolean inBulk = load != null && tx.putAsTableFile(load) || installRowsOn(tx, mayBypass);
    cameAndWent().forEach(tx.rows()::noteCameAndWent);
    for (Reminder reminder : reminders()) {
      tx.remind(reminder.key(), reminder.oldDueMillis(), reminder.newDueMillis());
    }
    long[] counts = counts();
    for (int i = 0; i < counts.length; i++) if (counts[i] != 0) tx.count(i, counts[i]);
    if (settled() != null) tx.settle(settled());
    tx.raiseUniqueId(moment.firstUniqueId() + uniqueIds);
    following().forEach(tx::afterCommit);
    return inBulk || !deletedRanges().isEmpty();
  }

  /** True: they are the batch's bulk. */
  private boolean installRowsOn(RegionTx tx, boolean mayBypassTable) {
    List<OverlayCursor.Entry> rows = written();
    boolean isLoad = gap != null && !rows.isEmpty() && gap.contains(rows.getFirst().key())
        && gap.contains(rows.getLast().key());
    if (mayBypassTable && tx.putInBulk(rows, isLoad)) return true;
    for (OverlayCursor.Entry entry : rows) {
      if (entry.value() == null) tx.delete(entry.key());
      else tx.put(entry.key(), entry.value());
    }
    return false;
  }

  /** The unit at which the run ended because somebody holds it, or its version is not fixed; null: none. */
  public byte[] held() {
    return held;
  }

  private void require(byte[] key) {
    if (!range().contains(key)) throw KeyOutsideRegion.INSTANCE;
  }

  private void stopAt(byte[] unit) {
    held = unit;
    throw UnitLocked.INSTANCE;
  }

  @Override
  protected byte[] stored(byte[] key) {
    require(key);
    if (!unreadable.isEmpty() && unreadable.containsKey(key)) stopAt(key);
    PendingRows.Row row = pending.get(key);
    if (row != null) return row.value();
    return gap != null && gap.contains(key) ? null : MvccReader.newest(engine, key, ReadTier.DISK).value();
  }

  @Override
  public SharedSettings agreed() { return moment.settings(); }

  @Override
  public RetentionLeases leases() {
    sawLeases = true;
    return moment.leases();
  }

  /** True if the operation has relied on leases that keep fewer kinds of data than these. */
  public boolean hasMissed(RetentionLeases now) {
    return sawLeases && (now.kindBits() & ~moment.leases().kindBits()) != 0;
  }

  /** Other regions would not hear of it. */
  @Override
  public void settle(SharedSettings next) {
    if (!range().equals(KeyRange.ALL)) throw KeyOutsideRegion.INSTANCE;
    super.settle(next);
  }

  @Override
  protected void writes(byte[] key, byte[] value) {
    require(key);
    memory.write(KeyState.sizeBytes(key, value));
  }

  @Override
  protected void reminds(byte[] key, long newDueMillis) { memory.write(EntryLimit.heapBytesOfReminder(key)); }

  @Override
  public void keep(long bytes) { memory.keep(bytes); }

  @Override
  public void dropKept() { memory.dropKept(); }

  @Override
  public long bytesAtOnceMax() { return memory.bytesAtOnceMax(); }

  /** Only a coordinator can, so the operation is sent back like one that needs another region. */
  @Override
  public StagedWrite.Done stage(StagedWrite write) { throw KeyOutsideRegion.INSTANCE; }

  public WorkMemory memory() { return memory; }

  @Override
  public KeyRange range() { return moment.region().range(); }

  @Override
  public Cursor scanBounded(KeyRange range) {
    scanTier = ReadTier.DISK_BOUNDED;
    try {
      return scan(range, Direction.FORWARD);
    } finally {
      scanTier = ReadTier.DISK;
    }
  }

  @Override
  protected Cursor storedIn(KeyRange wanted, Direction direction) {
    KeyRange range = range().intersect(wanted);
    if (!unreadable.isEmpty()) {
      NavigableMap<byte[], ?> stops = part(unreadable, range);
      if (!stops.isEmpty()) stopAt(stops.firstKey());
    }
    Iterator<OverlayCursor.Entry> over = scanTier == ReadTier.DISK
        ? pending.scan(range, direction)
        : pending.scanBounded(range);
    MvccCursor below = new MvccCursor(engine, range, direction, scanTier);
    if (scanTier == ReadTier.DISK_BOUNDED) below.limitDeleted();
    if (over.hasNext()) return new OverlayCursor(over, below, direction);
    return direction == Direction.FORWARD ? findingGap(range, below) : below;
  }

  /** An operation that fills an empty range then reads nothing from the engine for its keys. */
  private Cursor findingGap(KeyRange range, Cursor rows) {
    boolean bounded = scanTier == ReadTier.DISK_BOUNDED;
    return new Cursor() {
      private boolean started;
      /** The first key, which the engine's cursor gives only once. */
      private byte[] first;

      @Override
      public boolean next() {
        boolean found = rows.next();
        first = found && !started ? rows.key() : null;
        if (!started && gap == null) {
          gap = found ? new KeyRange(range.start(), first.clone()) : range;
          // A load looks for its gap with a bounded scan, and few other writes begin with one.
          if (bounded && supports(Feature.TABLE_ENTRIES)) expectLoad();
        }
        started = true;
        return found;
      }

      @Override
      public byte[] key() { return first == null ? rows.key() : first; }

      @Override
      public byte[] value() { return rows.value(); }

      @Override
      public Span value(Span into) { return rows.value(into); }

      @Override
      public boolean isValueUnread() { return rows.isValueUnread(); }

      @Override
      public long deletedPassed() { return rows.deletedPassed(); }

      @Override
      public void close() { rows.close(); }
    };
  }

  /** It was closed, or not, before the operation left the loop. */
  @Override
  public long close(long since, boolean patient, long extraSilenceNanos) {
    return since == 0 || since == moment.closedSince() ? moment.closedSince() : 0;
  }

  @Override
  public void rejectWaiters(String reason) { busy = reason; }

  @Override
  public void seesExpiry() { sawExpiry = true; }

  public boolean sawExpiry() { return sawExpiry; }

  @Override
  public boolean isCancelled() { return cancelled; }

  /** On the region's loop: the outcome will be discarded. */
  public void cancel() { cancelled = true; }

  /** The error for operations that would wait for this one; null: they may wait. Any thread. */
  public String busy() {
    return busy;
  }

  @Override
  public boolean supports(Feature feature) { return moment.version().supports(feature); }

  @Override
  public long nowMillis() { return moment.nowMillis(); }

  @Override
  public long uniqueId() { return moment.firstUniqueId() + ++uniqueIds; }

  @Override
  public RandomGenerator random() { return moment.random(); }

  @Override
  public Cursor due(long fromMillis, byte[] fromKey, long untilMillis) {
    return DueCursor.of(moment.region(), engine, fromMillis, fromKey, untilMillis, ReadTier.DISK);
  }

  @Override
  public Optional<List<byte[]>> overdue(long nowMillis, int keysMax) {
    List<byte[]> keys = new ArrayList<>();
    if (nowMillis <= DUE_MILLIS_MIN) return Optional.of(keys);
    try (Cursor due = DueCursor.of(moment.region(), engine, DUE_MILLIS_MIN, new byte[0], nowMillis - 1,
        ReadTier.DISK_BOUNDED)) {
      while (due.next()) {
        if (keys.size() == keysMax) return Optional.empty();
        keys.add(due.key());
      }
      return Optional.of(keys);
    } catch (NotInMemory _) {
      // The sweep has left many deleted reminders.
      return Optional.empty();
    }
  }

  @Override
  public long counter(int counter) {
    if (!unreadable.isEmpty()) stopAt(unreadable.firstKey());
    long[] before = moment.counters();
    return counted(counter) + (counter < before.length ? before[counter] : 0);
  }

  @Override
  public Version version(byte[] key) {
    require(key);
    PendingRows.Row row = pending.get(key);
    if (row != null) {
      if (row.version() == null) stopAt(key);
      return row.version();
    }
    // Only the number: WATCH keeps a version for long, and would keep the value with it.
    long commitTs = MvccReader.newest(engine, key, ReadTier.DISK).commitTs();
    return () -> commitTs;
  }

  /** Sets the {@link #absentVersions}, before the operation leaves the loop. */
  public void noteAbsentVersions(ToLongFunction<byte[]> ofKey) {
    absentVersionOf = ofKey;
  }

  @Override
  public long[] absentVersions(List<byte[]> keys) {
    keys.forEach(this::require);
    return keys.stream().mapToLong(absentVersionOf).toArray();
  }

  @Override
  public void deleteRange(KeyRange wanted) {
    KeyRange range = deletablePart(wanted);
    if (range.isEmpty()) return;
    List<OverlayCursor.Entry> kept = new ArrayList<>();
    try (Cursor ended = due(State.COMMITTED.dueMillis(), new byte[0], State.ROLLED_BACK.dueMillis())) {
      while (ended.next()) {
        if (range.contains(ended.key())) kept.add(new OverlayCursor.Entry(ended.key(), get(ended.key())));
      }
    }
    deleteAllIn(range);
    for (OverlayCursor.Entry record : kept) if (record.value() != null) put(record.key(), record.value());
  }

  @Override
  public Optional<LeaderDuties> leader() { return Optional.of(this); }

  @Override
  public boolean keepsHistory() { return moment.keepsHistory(); }

  @Override
  public int gapBytesMin() { return moment.gapBytesMin(); }

  /** Other locks are met when the writes are installed. */
  @Override
  public boolean isHeld(byte[] unit) { return unreadable.containsKey(unit); }

  /** A worker checks no locks: {@link #unreadable} was chosen on the loop. */
  @Override
  public void actFor(Bytes name) {}

  @Override
  public Participant participant() { throw onlyOnLoop(); }

  @Override
  public void writeAsOf(long commitTs) { throw onlyOnLoop(); }

  @Override
  public void requireFit(WriteSize commit, List<KeyRange> cleared) { throw onlyOnLoop(); }

  @Override
  public void commitsRecord(byte[] key, int largestValueBytes) { throw onlyOnLoop(); }

  @Override
  public boolean mayHaveDeleted(byte[] key, long afterTs) { throw onlyOnLoop(); }

  @Override
  public long evictedVersion(byte[] key) { throw onlyOnLoop(); }

  @Override
  public void noteRead(long ts) {}

  @Override
  public long readTs() { return Long.MAX_VALUE; }

  /** Sets {@link #issuedTs}, before the operation leaves the loop. */
  public void noteIssued(long ts) {
    issuedTs = ts;
  }

  @Override
  public long issuedTs() { return issuedTs; }

  @Override
  public long safePoint() { return moment.safePoint(); }

  @Override
  public void raiseSafePoint(long ts) { throw onlyOnLoop(); }

  @Override
  public List<byte[]> unappliedIn(KeyRange range) { return List.copyOf(part(pending.all(), range).keySet()); }

  @Override
  public void retain(RetentionLeases next) { throw onlyOnLoop(); }

  @Override
  public boolean leasesAreSealed() { throw onlyOnLoop(); }

  @Override
  public RetentionLeases sealLeases() { throw onlyOnLoop(); }

  @Override
  public void announceLeases(LeaseNotice notice) { throw onlyOnLoop(); }

  @Override
  public void forceEntry() { throw onlyOnLoop(); }

  @Override
  public boolean isAwaited(byte[] key) { return false; }

  @Override
  public void takeTurn(byte[] key, TransactionId ticket) {}

  @Override
  public boolean isTurnOfAnother(byte[] key) { return false; }

  @Override
  public boolean enterTurn(byte[] key, TransactionId ticket) { return true; }

  @Override
  public void passTurn(byte[] key, TransactionId ticket) {}

  @Override
  public boolean isNew(Participant.Request request) { throw onlyOnLoop(); }

  @Override
  public void remember(Participant.Request request) { throw onlyOnLoop(); }

  @Override
  public Set<Long> copies(Waiter place, byte[] key, int wanted) { throw onlyOnLoop(); }

  @Override
  public List<VoterCopies> voterCopies(Waiter place) { throw onlyOnLoop(); }

  private static IllegalStateException onlyOnLoop() {
    return new IllegalStateException("this operation must run on its region's loop");
  }
}
