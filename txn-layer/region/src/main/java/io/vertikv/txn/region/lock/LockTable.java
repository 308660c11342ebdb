package io.vertikv.txn.region.lock;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.WatchedRange;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.named.LockQuota;
import io.vertikv.txn.named.NamedLockRequest;
import io.vertikv.txn.named.NamedLocks;
import io.vertikv.txn.region.lock.UnitLock.Mode;
import io.vertikv.txn.region.lock.UnitLock.Use;
import io.vertikv.txn.region.wait.ParkedOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * R6: what transactions hold of this region, in the memory of its leader. A unit's lock hangs on its first
 * key's row, which everybody reads who wants anything of the unit: where nothing is held, looking costs one comparison with null.
 *
 * <p>Of what is <em>prepared</em> the truth are the records that the transactions' operations have written ({@link TransactionRecord}); a
 * new leader begins with what they say ({@link #restore}). What is <em>locked</em> is here and nowhere else, and goes when nothing is heard of
 * the transaction, when it prepares, and when the region is split or loses a range: nobody's correctness rests on it.
 *
 * <p>What an operation changes here is only noted while it runs, and is done by {@link #settle} once its writes stand. Belongs to
 * the region's loop.
 */
public final class LockTable implements Participant {
  /** A record with what it says, as read by {@code LockRecovery}. */
  public record Found(byte[] key, TransactionRecord record) {}

  private final Function<byte[], LockableKey> rows;
  /** By their names. */
  private final Map<Bytes, LockHolder> all = new HashMap<>();
  /** How many of them are remembered by records, and how many of those have not ended. */
  private int remembered;
  private int prepared;
  /** Units that nobody else may read, for scans. */
  private final NavigableMap<byte[], LockableKey> alone = new TreeMap<>(Arrays::compareUnsigned);
  /** Operations that run when nothing is remembered or nothing is prepared any more; until then no transaction begins here. */
  private final List<ParkedOperation> wantEmpty = new ArrayList<>(0);
  private final List<Runnable> noted = new ArrayList<>(0);
  private final List<ParkedOperation> awake = new ArrayList<>(0);
  /** What nobody else may read any more since the operation that runs now: it is going to change. */
  private final List<byte[]> taken = new ArrayList<>(0);
  private boolean tookAll;
  private final LongConsumer uniqueIds;
  private final RegionLock region = new RegionLock();
  private final HeldRanges ranges = new HeldRanges();
  private final RangeWatch watch;
  private final Turns turns;
  private final TurnAccess turnAccess;
  private LockRank rank;
  private boolean coordinatorReports;
  private final NamedLocks<ParkedOperation> named = NamedLocks.ofCluster();
  private final NamedLocks<ParkedOperation> sqlRows;
  private final MonotonicClocks clocks;
  private final LongSupplier version;
  /** The table in which the running operation must wait; null: in neither. */
  private NamedLocks<ParkedOperation> awaitedNames;
  private boolean closed;
  private UnwrittenRecords unwritten = UnwrittenRecords.NONE;
  /** The greatest at which all of the region was read. */
  private long readTs;

  /** 0: none has begun. */
  private long era;
  /** The era has ended, and {@link #eraBeganNanos} is set by the next run. */
  private boolean eraEnded = true;
  private long eraBeganNanos;
  private long quietNanos;
  private long nowNanos;
  /** For whom the operation acts that runs now; null: for nobody. */
  private Bytes actor;
  private LockHolder actors;
  private LockHolder inTheWay;
  /** The unit at which {@link #inTheWay} stopped it; null: the whole region. */
  private byte[] stoppedAt;
  /** The operation that runs has waited for all that it had to. */
  private boolean unstoppable;
  /** It is a step that looks at what is remembered of transactions, and not at data. */
  private boolean participates;

  /**
   * @param rows      finds or makes the row of a key
   * @param uniqueIds raises what the region gives out next
   * @param version   of the region's range
   */
  public LockTable(Function<byte[], LockableKey> rows, LongConsumer uniqueIds, LongSupplier version, Turns turns,
      LockQuota rowLocks, MonotonicClocks clocks) {
    this.clocks = clocks;
    this.sqlRows = NamedLocks.ofRows(rowLocks);
    this.version = version;
    this.turns = turns;
    this.turnAccess = new TurnAccess(turns, rows, this);
    this.watch = new RangeWatch(version);
    this.rows = rows;
    this.uniqueIds = uniqueIds;
  }

  /** Before the first operation. */
  public void count(UnwrittenRecords records) { unwritten = records; }

  // ---- what an operation meets

  /** @param committedNanos since when all writes of the region are committed; the present time if some are not */
  public void beginRun(long nanos, long committedNanos) {
    nowNanos = nanos;
    if (eraEnded) eraBeganNanos = nanos;
    eraEnded = false;
    quietNanos = Math.min(nanos - committedNanos, nanos - eraBeganNanos);
  }

  public void beginOperation() {
    actor = null;
    actors = null;
    inTheWay = null;
    stoppedAt = null;
    unstoppable = false;
    awaitedNames = null;
    participates = false;
    noted.clear();
    taken.clear();
    tookAll = false;
    rank = LockRank.ORDINARY;
    coordinatorReports = false;
    turnAccess.beginOperation();
    watch.beginOperation();
  }

  public TurnAccess turns() { return turnAccess; }

  /** For the operation that has just begun: it was alone, and its effects are installed. */
  public void letPass() {
    unstoppable = true;
  }

  /** True when the operation is a step of a transaction: it never waits for transactions to end. */
  public boolean acts() {
    return actor != null;
  }

  /** First keys of units that the operation has prepared a transaction to change, as far as the region reports them. */
  public List<byte[]> taken() {
    return coordinatorReports ? List.of() : taken;
  }

  /** True if the transaction is going to clear the region, and the region reports that. */
  public boolean tookAll() {
    return tookAll && !coordinatorReports;
  }

  /** For a row that has a lock. */
  public void pass(LockableKey row, boolean writes) {
    // A step that changes data was checked by its prewrite, which never waits for a turn.
    if (!participates) turnAccess.pass(row);
    if (row.lock != null) stopAt(row.lock.inTheWay(actors, writes ? Use.CHANGE : Use.READ), row.key);
  }

  void stopAt(LockHolder other, byte[] unit) {
    if (other != null) stoppedAt = unit;
    stopAt(other);
  }

  /** True if the operation is a step of a transaction that serves a client in its turn. */
  boolean actsInTurn() {
    return rank == LockRank.IN_TURN || actors != null && actors.rank == LockRank.IN_TURN;
  }

  /** True if the operation is a step of the transaction that has closed the region. */
  boolean actsForCloser() {
    return region.isHeldBy(actors);
  }

  /** For a write, when the region {@link #isClosed}. Steps write what they must: whether they may is decided by prewrites. */
  public void passClosed() {
    if (!acts()) stopAt(region.closer());
  }

  /** True while writes have to {@link #passRanges}. */
  public boolean guardsRanges() {
    return watch.isActive() || !ranges.isEmpty();
  }

  /** For a write. Those of steps were checked and noted by their prewrites, or are records, which no range read sees. */
  public void passRanges(byte[] key) {
    if (acts()) return;
    stopAt(ranges.holderOf(key));
    watch.written(key);
  }

  /** A range is deleted as a whole. */
  public void rangeDeleted() { watch.clear(); }

  /** Ends the watching of ranges if none was read for some time. */
  public void endIdleWatch(long nanos) {
    watch.clearIfIdle(nanos);
  }

  public boolean isClosed() { return region.closer() != null; }

  /** For a reading, when the region {@link #isAboutToBeCleared}. */
  public void passClearer() {
    if (!participates && region.clearer() != actors) stopAt(region.clearer());
  }

  public boolean isAboutToBeCleared() { return region.clearer() != null; }

  public Participant participate() {
    participates = true;
    return this;
  }

  /** For a scan, when anything is held. */
  public void pass(KeyRange range) {
    if (isAboutToBeCleared()) passClearer();
    if (!alone.isEmpty()) passPrepared(range);
    if (!participates) turnAccess.pass(range);
  }

  private void passPrepared(KeyRange range) {
    NavigableMap<byte[], LockableKey> part = alone.tailMap(range.start(), true);
    for (LockableKey row : part.values()) {
      if (!range.contains(row.key)) return;
      pass(row, false);
    }
  }

  /** For what rests on every key of the region. */
  public void passAll() {
    pass(KeyRange.ALL);
  }

  /**
   * For what reads all of the region at a timestamp, once later writes get greater ones. Those that are prepared from here on are not waited for, or it
   * would never have its turn.
   */
  public void passPreparedBefore(long ts) {
    readTs = Math.max(readTs, ts);
    if (prepared == 0) return;
    for (LockHolder hold : all.values()) if (hold.prepared && hold.aboveTs < ts) stopAt(hold);
  }

  /** As {@link #passPreparedBefore}, for a reader that is no operation and asks {@link #hasPreparedBefore} instead of waiting. */
  public void readAllAt(long ts) {
    readTs = Math.max(readTs, ts);
  }

  /** Whether a transaction is prepared that may commit at this timestamp or an earlier one. */
  public boolean hasPreparedBefore(long ts) {
    return prepared > 0 && all.values().stream().anyMatch(hold -> hold.prepared && hold.aboveTs < ts);
  }

  /** Says, when it is asked, whether all transactions that are prepared at this call have ended. */
  public BooleanSupplier preparedHaveEnded() {
    if (prepared == 0) return () -> true;
    List<LockHolder> awaited = all.values().stream().filter(hold -> hold.prepared).toList();
    return () -> awaited.stream().noneMatch(hold -> hold.prepared && all.get(hold.name) == hold);
  }

  private void stopAt(LockHolder other) {
    if (other == null || unstoppable) return;
    inTheWay = other;
    throw UnitLocked.INSTANCE;
  }

  /** A copy of the first keys of units that may not be read, for an operation that leaves the loop. */
  public NavigableMap<byte[], LockableKey> unreadable() {
    return unreadableTo(actors);
  }

  /** The units that an operation outside of any transaction may not read. Unlike {@link #unreadable}, also right between operations. */
  public NavigableMap<byte[], LockableKey> unreadableToOutsiders() {
    return unreadableTo(null);
  }

  private NavigableMap<byte[], LockableKey> unreadableTo(LockHolder reader) {
    NavigableMap<byte[], LockableKey> others = new TreeMap<>(alone);
    others.values().removeIf(row -> row.lock.inTheWay(reader, Use.READ) == null);
    return others;
  }

  /** No transaction is remembered, prepared or committed; there may be locks. */
  public boolean isEmpty() {
    return remembered == 0 && unwritten.isEmpty();
  }

  /** Nothing is held, locked or watched, and no operation waits. */
  public boolean isIdle() {
    return all.isEmpty() && wantEmpty.isEmpty() && !watch.isActive() && named.isEmpty() && turns.isEmpty();
  }

  /** SQL's locks on rows stop no operation, so they do not count for {@link #isIdle}. They only need time to pass. */
  public boolean hasSqlRows() {
    return !sqlRows.isEmpty();
  }

  // ---- as a participant

  public void actFor(Bytes name) {
    actor = name;
    actors = all.get(name);
  }

  @Override
  public long era(LongSupplier random) {
    if (era == 0) era = random.getAsLong() | 1;
    return era;
  }

  @Override
  public void endEra() {
    era = 0;
    eraEnded = true;
    quietNanos = 0;
  }

  @Override
  public long quietNanos() { return quietNanos; }

  @Override
  public boolean isCommittedBefore(ReadMark mark, long commitTs) {
    return era != 0 && mark.era() == era && commitTs > 0 && commitTs <= mark.commitTs();
  }

  @Override
  public boolean admits() { return !closed && wantEmpty.isEmpty() && !region.keepsOut(actors); }

  /** @param number for a new closure */
  public long close(long since, boolean patient, long extraSilenceNanos, long number) {
    if (region.isHeldBy(actors)) actors.silentSinceNanos = nowNanos;
    if (since != 0) return since == closedSince() ? since : 0;
    if (closedSince() != 0) return closedSince();
    if (region.hasLetGo(actor)) {
      // The transaction may have given way to these turns, and begins anew with this answer.
      turnAccess.pass(KeyRange.ALL);
      return 0;
    }
    // What is prepared may be about to write, and whoever clears the region would take along what is remembered of the others. Until all
    // have ended, no other transaction begins here.
    if (!isEmpty()) throw UnitLocked.INSTANCE;
    if (isClosed() && patient) stopAt(region.closer());
    if (isClosed()) return 0;
    // A woken client takes its element with a write, which the closure would keep waiting until the turn has expired.
    turnAccess.pass(KeyRange.ALL);
    if (actors == null) actors = new LockHolder(actor, null, nowNanos);
    all.put(actor, actors);
    actors.extraSilenceNanos = extraSilenceNanos;
    region.close(actors, number);
    return number;
  }

  /** Of the transaction that the operation acts for; 0: it has not closed the region. */
  public long closedSince() {
    return region.isHeldBy(actors) ? actors.closedSince : 0;
  }

  @Override
  public boolean isClosedSince(long since) { return since == closedSince(); }

  /** An operation runs alone, whoever has closed the region; that one will find out. Returns those that may run now. */
  public List<ParkedOperation> reopen() {
    return region.reopen();
  }

  /** True when somebody else keeps the unit, or all of the region, from being changed. */
  public boolean keepsFromChange(byte[] unit) {
    return region.keepsOut(actors) || ranges.holderOf(unit) != null || obstacle(List.of(unit)) != null;
  }

  @Override
  public WatchedRange watch(KeyRange range, LongSupplier random) { return watch.watch(range, random, nowNanos); }

  @Override
  public boolean isUnchanged(WatchedRange watched) { return watch.isUnchanged(watched); }

  @Override
  public boolean isFree(List<Held> units) {
    for (Held unit : units) {
      LockableKey row = rows.apply(unit.key());
      if (row.turn != null && !actsInTurn()) return false;
      UnitLock lock = row.lock;
      if (lock != null && lock.inTheWay(actors, unit.alone() ? Use.CHANGE : Use.REST) != null) return false;
      if (unit.alone() && ranges.holderOf(unit.key()) != null) return false;
    }
    return true;
  }

  @Override
  public void hold(byte[] record, List<Held> units, Reach reach) {
    LockHolder locked = actors;
    announce(units);
    tookAll = reach == Reach.ALL_ALONE;
    if (tookAll) watch.clear();
    noted.add(() -> {
      if (locked != null) remove(locked);
      remember(record, units, reach).prepared = true;
      prepared++;
    });
  }

  /** A range read that comes later waits for these units, so the commit need not note them again. */
  private void announce(List<Held> units) {
    for (Held unit : units) if (unit.alone()) taken.add(unit.key());
    // A step that is undone and runs again must not find its own units changed.
    if (watch.isActive()) noted.add(() -> taken.forEach(watch::written));
  }

  @Override
  public void holdRanges(byte[] record, List<KeyRange> read) {
    noted.add(() -> ranges.add(all.get(Bytes.of(record)), read));
  }

  @Override
  public void commitAtOnce(List<Held> units) {
    announce(units);
    forget();
  }

  private LockHolder remember(byte[] record, List<Held> units, Reach reach) {
    LockHolder hold = new LockHolder(Bytes.of(record), record, nowNanos);
    hold.aboveTs = readTs;
    all.put(hold.name, hold);
    remembered++;
    region.prepare(hold, reach);
    for (Held unit : units) take(rows.apply(unit.key()), hold, unit.alone() ? Mode.ALONE : Mode.RESTS);
    return hold;
  }

  @Override
  public byte[] takeUnwrittenRecord() {
    Bytes key = actor;
    byte[] record = unwritten.find(key);
    if (record == null) return null;
    LockHolder hold = new LockHolder(key, key.array(), nowNanos);
    actors = hold;
    noted.add(() -> {
      unwritten.written(key);
      all.put(key, hold);
      remembered++;
    });
    return record;
  }

  /** Returns the operations that have waited for that, and may run now. */
  public List<ParkedOperation> unwrittenRecordsEnded() {
    awake.clear();
    if (remembered == 0) wakeWantEmpty();
    return awake;
  }

  private void take(LockableKey row, LockHolder hold, Mode mode) {
    if (row.lock == null) row.lock = new UnitLock(mode);
    row.lock.add(hold, mode);
    hold.rows.add(row);
    if (mode == Mode.ALONE) alone.put(row.key, row);
  }

  @Override
  public void awaitRelease(byte[] record) {
    LockHolder other = all.get(Bytes.of(record));
    if (other != null && other.prepared) stopAt(other);
  }

  @Override
  public void awaitOlder(byte[] unit, TransactionId id, long millisMax) {
    UnitLock lock = rows.apply(unit).lock;
    LockHolder other = lock == null ? null : lock.inTheWay(actors, Use.CHANGE);
    if (other == null || !other.prepared) return;
    TransactionId holder = TransactionRecord.idOf(other.record);
    if (holder.compareTo(id) < 0 && id.millis() - holder.millis() <= millisMax) stopAt(other);
  }

  @Override
  public void lockAs(LockRank wanted) { rank = wanted; }

  @Override
  public void awaitUnlocked(List<byte[]> units) {
    for (byte[] unit : units) {
      LockableKey row = rows.apply(unit);
      turnAccess.pass(row);
      LockHolder other = row.lock == null ? null : row.lock.inTheWay(actors, Use.CHANGE);
      if (other != null && other.rank == LockRank.BREAKABLE && actsInTurn() && !region.isHeldBy(other))
        noted.add(() -> remove(other));
      else stopAt(other, unit);
    }
  }

  @Override
  public void lock(List<byte[]> units) {
    // It has given up while it waited. Nobody would free these, and those who wait for its silence may give up in turn.
    if (region.hasLetGo(actor)) return;
    Bytes transaction = actor;
    noted.add(() -> {
      LockHolder hold = all.computeIfAbsent(transaction, name -> new LockHolder(name, null, nowNanos));
      hold.silentSinceNanos = nowNanos;
      hold.rank = rank;
      for (byte[] unit : units) {
        LockableKey row = rows.apply(unit);
        if (row.lock == null || !row.lock.isHeldBy(hold)) take(row, hold, Mode.LOCKED);
      }
    });
  }

  @Override
  public NamedLockRequest.Response lockNames(NamedLockRequest request, boolean ofRows, LongSupplier random) {
    NamedLocks<ParkedOperation> table = ofRows ? sqlRows : named;
    NamedLockRequest.Response response = table.ask(request, nowNanos, random);
    if (response != null) return response;
    awaitedNames = table;
    throw UnitLocked.INSTANCE;
  }

  @Override
  public long leaseReading() { return clocks.readingAt(nowNanos); }

  @Override
  public boolean isBefore(long deadline) { return clocks.isBefore(deadline); }

  @Override
  public boolean passRowLock(long name) { return sqlRows.pass(name, nowNanos); }

  @Override
  public long rangeVersion() { return version.getAsLong(); }

  /** Returns the requests for named locks that may run now. */
  public List<ParkedOperation> tickNames(long nanos) {
    awake.clear();
    named.tick(nanos);
    sqlRows.tick(nanos);
    named.drainTo(awake);
    sqlRows.drainTo(awake);
    return awake;
  }

  @Override
  public void unlock() {
    region.letsGo(actor);
    if (actors != null && !actors.isRemembered()) forget();
  }

  @Override
  public boolean hear(List<Wait> waits, String busy) {
    LockHolder hold = actors;
    if (hold == null) return false;
    noted.add(() -> {
      hold.silentSinceNanos = nowNanos;
      hold.waits = waits;
      hold.busy = busy;
    });
    return true;
  }

  @Override
  public Obstacle obstacle(List<byte[]> units) {
    for (byte[] unit : units) {
      UnitLock lock = rows.apply(unit).lock;
      LockHolder other = lock == null ? null : lock.inTheWay(actors, Use.CHANGE);
      if (other != null) return new Obstacle(unit, other.waits);
    }
    return null;
  }

  @Override
  public void leaveChangesToCoordinator() { coordinatorReports = true; }

  @Override
  public void reportChanges() {
    if (actors == null) return;
    for (LockableKey row : actors.rows) if (row.lock.mode() == Mode.ALONE) taken.add(row.key);
    tookAll = region.clearer() == actors;
  }

  @Override
  public void release() {
    LockHolder hold = actors;
    if (hold != null) noted.add(() -> free(hold));
  }

  private void free(LockHolder hold) {
    region.free(hold);
    ranges.remove(hold);
    if (hold.prepared && --prepared == 0) wakeWantEmpty();
    hold.prepared = false;
    for (LockableKey row : hold.rows) {
      if (!row.lock.remove(hold)) continue;
      if (row.lock.mode() == Mode.ALONE) alone.remove(row.key);
      row.lock = null;
    }
    hold.rows.clear();
    awake.addAll(hold.waiters);
    hold.waiters = new ArrayList<>(0);
  }

  @Override
  public void forget() {
    LockHolder hold = actors;
    if (hold != null) noted.add(() -> remove(hold));
  }

  private void remove(LockHolder hold) {
    free(hold);
    if (all.remove(hold.name, hold) && hold.isRemembered() && --remembered == 0) wakeWantEmpty();
  }

  /** Those for whom that is not enough come back. */
  private void wakeWantEmpty() {
    awake.addAll(wantEmpty);
    wantEmpty.clear();
  }

  /** At once: it does no harm when the operation is undone. */
  @Override
  public void raiseUniqueId(long least) { uniqueIds.accept(least); }

  /** The operation's writes stand. Returns those that may run now; the list is this object's own. */
  public List<ParkedOperation> settle(long nanos) {
    awake.clear();
    nowNanos = nanos;
    for (Runnable change : noted) change.run();
    noted.clear();
    named.drainTo(awake);
    sqlRows.drainTo(awake);
    return awake;
  }

  /** The operation's writes were undone. */
  public void undo() {
    noted.clear();
  }

  // ---- who waits

  /** The operation that has just thrown {@link UnitLocked}. */
  public void await(ParkedOperation parked, long nowNanos) {
    turnAccess.parks(parked, nowNanos);
    if (awaitedNames != null) awaitedNames.park(parked);
    else if (inTheWay == null) awaitEmpty(parked, nowNanos);
    else await(parked, inTheWay, stoppedAt, nowNanos);
  }

  /** One that has met a held unit elsewhere than on the loop. False: it may be free by now. */
  public boolean await(ParkedOperation parked, byte[] unit, long nowNanos) {
    LockableKey row = alone.get(unit);
    if (row == null) return false;
    await(parked, row.lock.inTheWay(null, Use.READ), unit, nowNanos);
    return true;
  }

  /**
   * Waiters get a unit's lock in their order. When it passes to the next owner the queue has moved, and the timeout starts again: it is meant for an owner
   * that does not end, not for a long queue.
   */
  private static void await(ParkedOperation parked, LockHolder hold, byte[] unit, long nowNanos) {
    boolean queueMoved = !hold.isRemembered() && unit != null && Arrays.equals(unit, parked.heldAt);
    if (parked.heldSinceNanos == 0 || queueMoved) parked.heldSinceNanos = nowNanos;
    parked.heldAt = unit;
    hold.waiters.add(parked);
  }

  /**
   * For a writing operation that is about to leave the loop, where nobody looks at locks. False: nobody has locked that unit.
   */
  public boolean awaitUnlocked(ParkedOperation parked, LockableKey unit, long nowNanos) {
    LockHolder other = unit.lock == null ? null : unit.lock.inTheWay(null, Use.CHANGE);
    if (other != null) await(parked, other, unit.key, nowNanos);
    return other != null;
  }

  /** The same for the region as a whole. False: it is open. */
  public boolean awaitOpen(ParkedOperation parked, long nowNanos) {
    if (isClosed()) await(parked, region.closer(), null, nowNanos);
    return region.closer() != null;
  }

  /** The operation runs once nothing is prepared. Until then no transaction begins here. */
  public void awaitEmpty(ParkedOperation parked, long nanos) {
    if (parked.heldSinceNanos == 0) parked.heldSinceNanos = nanos;
    wantEmpty.add(parked);
    unwritten.hurry();
  }

  /** No transaction begins here any more, or may again. */
  public void close(boolean closing) {
    closed = closing;
    if (closing) unwritten.hurry();
  }

  /** See {@link #close(boolean)}. */
  public boolean isClosedToTransactions() { return closed; }

  public boolean anybodyWaits() {
    if (!wantEmpty.isEmpty()) return true;
    for (LockHolder hold : all.values()) if (!hold.waiters.isEmpty()) return true;
    return false;
  }

  /**
   * Those that have waited since that time, or longer; they wait no more.
   *
   * @param forLocks whether for transactions that have locked, or for those that are prepared
   */
  public List<ParkedOperation> waitingSince(long nanos, boolean forLocks) {
    List<ParkedOperation> late = new ArrayList<>();
    Predicate<ParkedOperation> isLate = parked -> parked.heldSinceNanos - nanos <= 0 && late.add(parked);
    for (LockHolder hold : all.values()) if (hold.isRemembered() != forLocks) hold.waiters.removeIf(isLate);
    if (!forLocks) wantEmpty.removeIf(isLate);
    return late;
  }

  /** Removes the operations that wait for a slow script, and returns each with its error. */
  public Map<ParkedOperation, String> takeWaitersOfBusy() {
    Map<ParkedOperation, String> refused = new LinkedHashMap<>();
    for (LockHolder hold : all.values()) {
      if (hold.busy == null) continue;
      for (ParkedOperation waiter : hold.waiters) refused.put(waiter, hold.busy);
      hold.waiters.clear();
    }
    return refused;
  }

  // ---- a merge

  /** The transaction that has locked each unit. Empty: one has closed the region, or keys and names take more than so many bytes. */
  public Optional<SortedMap<Bytes, Bytes>> locked(int bytesMax) {
    SortedMap<Bytes, Bytes> owners = new TreeMap<>();
    long bytes = 0;
    for (LockHolder hold : all.values()) {
      if (hold.isRemembered()) continue;
      if (region.isHeldBy(hold)) return Optional.empty();
      for (LockableKey row : hold.rows) {
        bytes += row.key.length + hold.name.array().length;
        if (bytes > bytesMax) return Optional.empty();
        owners.put(Bytes.of(row.key), hold.name);
      }
    }
    return Optional.of(owners);
  }

  /** Takes over what was {@link #locked} in a merged region, before any operation has run on its units. */
  public void adopt(SortedMap<Bytes, Bytes> owners, long nanos) {
    sqlRows.beginAgain(nanos);
    owners.forEach((unit, owner) -> {
      if (region.hasLetGo(owner)) return;
      take(rows.apply(unit.array()), all.computeIfAbsent(owner, name -> new LockHolder(name, null, nanos)),
          Mode.LOCKED);
    });
  }

  // ---- a reign

  /** Leaders may change faster than a silent coordinator is noticed: what is found has been silent since its transaction began. */
  public void restore(List<Found> found, long term, long nanos, long clockMillis) {
    boolean hasSplit = rangeVersion() > RegionEpoch.FIRST.version();
    named.begin(term, hasSplit, nanos);
    sqlRows.begin(term, hasSplit, nanos);
    nowNanos = nanos;
    eraEnded = false;
    eraBeganNanos = nanos;
    for (Found each : found) {
      LockHolder hold = remember(each.key(), each.record().held(), each.record().reach());
      ranges.add(hold, each.record().ranges());
      long ageMillis = Math.max(0, clockMillis - TransactionRecord.idOf(each.key()).millis());
      hold.silentSinceNanos -= TimeUnit.MILLISECONDS.toNanos(ageMillis);
      hold.prepared = each.record().state() == State.PREPARED;
      if (hold.prepared) prepared++;
    }
  }

  /** What was locked by transactions of which nothing was heard since that time is free. Returns those that may run now. */
  public List<ParkedOperation> unlockSilentSince(long nanos) {
    return unlock(hold -> hold.silentSinceNanos + hold.extraSilenceNanos - nanos <= 0);
  }

  /** Ends all locks and closures that are not prepared. Returns those that may run now. */
  public List<ParkedOperation> unlockAll() {
    return unlock(_ -> true);
  }

  private List<ParkedOperation> unlock(Predicate<LockHolder> ends) {
    awake.clear();
    List<LockHolder> silent = new ArrayList<>(0);
    for (LockHolder hold : all.values()) {
      if (!hold.isRemembered() && ends.test(hold)) silent.add(hold);
    }
    silent.forEach(this::remove);
    return awake;
  }

  /** Records of transactions of which nothing was heard since that time, each told of once in so long. */
  public List<byte[]> silentSince(long nanos, long now) {
    if (isEmpty()) return List.of();
    List<byte[]> silent = new ArrayList<>();
    for (LockHolder hold : all.values()) {
      if (!hold.isRemembered() || hold.silentSinceNanos - nanos > 0) continue;
      hold.silentSinceNanos = now;
      silent.add(hold.record);
    }
    return silent;
  }

  /** Leadership is lost. Returns all who waited. */
  public List<ParkedOperation> drop() {
    List<ParkedOperation> waiting = new ArrayList<>(wantEmpty);
    for (LockHolder hold : all.values()) {
      waiting.addAll(hold.waiters);
      hold.waiters = new ArrayList<>(0);
      free(hold);
    }
    named.clear();
    sqlRows.clear();
    named.drainTo(waiting);
    sqlRows.drainTo(waiting);
    all.clear();
    remembered = 0;
    readTs = 0;
    endEra();
    watch.clear();
    alone.clear();
    wantEmpty.clear();
    closed = false;
    beginOperation();
    return waiting;
  }
}
