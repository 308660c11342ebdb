package io.vertikv.txn;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.group.VoterCopies;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.named.NamedLockRequest;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.Origin;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A transaction over sorted maps, for tests of any protocol: every write takes effect at once. */
public class MapTx implements Tx, Execution, RegionAccess, LeaderDuties {
  private static final long LOCKS_OF_TIKV = 13;
  private static final Set<Long> LISTS_OF_TIKV = Set.of(LOCKS_OF_TIKV, 14L);

  private final NavigableMap<byte[], byte[]> data = new TreeMap<>(Arrays::compareUnsigned);
  private final NavigableMap<byte[], Long> versions = new TreeMap<>(Arrays::compareUnsigned);
  /** Of the value that each key has lost last. */
  private final NavigableMap<byte[], Long> deletedVersions = new TreeMap<>(Arrays::compareUnsigned);
  private final NavigableMap<byte[], Long> reminders = new TreeMap<>(Arrays::compareUnsigned);
  private final List<Map.Entry<byte[], Long>> orphans = new ArrayList<>();
  private final long[] counters = new long[64];
  private final List<Runnable> undo = new ArrayList<>();
  private final RandomGenerator random = new Random(42);
  private long readTs;
  private long issuedTs;
  private long safePoint;
  private long nowMillis = 1_700_000_000_000L;
  private long uniqueId = 1000;
  private final AccessCounts tally = new AccessCounts();
  private final List<Runnable> following = new ArrayList<>();
  private final List<byte[]> written = new ArrayList<>();
  private final List<KeyRange> deleted = new ArrayList<>();
  private long writes;
  private Work work = new Work();
  private long skippedMax = Long.MAX_VALUE;
  private final Map<byte[], Object> attachments = new TreeMap<>(Arrays::compareUnsigned);
  private SharedSettings settings = SharedSettings.NONE;
  private long bytesAtOnceMax = Long.MAX_VALUE;
  private byte[] held;
  private boolean awaits;
  private volatile BiConsumer<byte[], Touch> observer = (_, _) -> {};

  /** What was done with a stored key. */
  public enum Touch {
    READ, WRITE, LOCK
  }

  public void observe(BiConsumer<byte[], Touch> observer) { this.observer = observer; }

  /** Returns what puts the data back as it is now, any number of times. */
  public Runnable remember() {
    NavigableMap<byte[], byte[]> rows = new TreeMap<>(data);
    NavigableMap<byte[], Long> due = new TreeMap<>(reminders);
    long[] counted = counters.clone();
    return () -> {
      attachments.clear();
      data.clear();
      data.putAll(rows);
      reminders.clear();
      reminders.putAll(due);
      orphans.clear();
      System.arraycopy(counted, 0, counters, 0, counted.length);
    };
  }

  /** Moves the clock. */
  private boolean keepsHistory;

  public void advance(long millis) { nowMillis += millis; }

  public void clock(long millis) { nowMillis = millis; }

  /** All stored keys, for tests that look at the layout. */
  public NavigableMap<byte[], byte[]> data() { return data; }

  /** Reminders that a deleted range left behind: key and due time. */
  public List<Map.Entry<byte[], Long>> orphans() {
    return orphans;
  }

  /** Due times by key, as reminded. */
  public NavigableMap<byte[], Long> reminders() { return reminders; }

  @Override
  public void await(Waiter place, List<byte[]> keys) { awaits = true; }

  /** Whether the operation that has run wants to wait; asked once for each. */
  public boolean awaits() {
    boolean now = awaits;
    awaits = false;
    return now;
  }

  @Override
  public long bytesAtOnceMax() { return bytesAtOnceMax; }

  public void bytesAtOnceMax(long bytes) { bytesAtOnceMax = bytes; }

  @Override
  public List<OverlayCursor.Entry> writtenIn(KeyRange range) {
    throw new UnsupportedOperationException("no value is large here");
  }

  @Override
  public StagedWrite.Done stage(StagedWrite write) { return null; }

  @Override
  public List<StagedWrite.Done> staged() { return List.of(); }

  @Override
  public AccessCounts tally() { return tally; }

  /** Somebody has the unit that begins with this key in hand; null: nobody has any. */
  public void hold(byte[] unit) {
    held = unit;
  }

  /** What is deleted from here on would be kept for a while. */
  public void keepHistory() { keepsHistory = true; }

  @Override
  public boolean keepsHistory() { return keepsHistory; }

  @Override
  public int gapBytesMin() { return Integer.MAX_VALUE; }

  @Override
  public boolean isHeld(byte[] unit) { return Arrays.equals(unit, held); }

  @Override
  public long close(long since, boolean patient, long extraSilenceNanos) { return 1; }

  @Override
  public boolean mayHaveDeleted(byte[] key, long afterTs) { return false; }

  @Override
  public long evictedVersion(byte[] key) { return 0; }

  /** There is nobody else. */
  @Override
  public Participant participant() {
    return new Participant() {
      @Override
      public NamedLockRequest.Response lockNames(NamedLockRequest request, boolean ofRows, LongSupplier random) {
        throw new UnsupportedOperationException("only a region has named locks");
      }

      @Override
      public long leaseReading() { throw new UnsupportedOperationException("only a store has a monotonic clock"); }

      @Override
      public boolean isBefore(long deadline) { return false; }

      @Override
      public boolean passRowLock(long name) {
        throw new UnsupportedOperationException("only a region has named locks");
      }

      @Override
      public byte[] takeUnwrittenRecord() { return null; }

      @Override
      public long rangeVersion() { return 1; }

      @Override
      public long era(LongSupplier random) { return 1; }

      @Override
      public void endEra() {}

      @Override
      public long quietNanos() { return 0; }

      @Override
      public boolean isCommittedBefore(ReadMark mark, long commitTs) { return commitTs <= mark.commitTs(); }

      @Override
      public boolean admits() { return true; }

      @Override
      public boolean isFree(List<Held> units) { return true; }

      @Override
      public void hold(byte[] record, List<Held> units, Reach reach) {}

      @Override
      public WatchedRange watch(KeyRange range, LongSupplier random) { return new WatchedRange(range, 1, writes); }

      @Override
      public boolean isUnchanged(WatchedRange watched) {
        // Records of transactions lie between the keys, and no range read sees them.
        return versions.subMap(watched.range().start(), watched.range().end()).entrySet().stream()
            .allMatch(row -> row.getValue() <= watched.position() || !beginsUnit(row.getKey()));
      }

      @Override
      public void holdRanges(byte[] record, List<KeyRange> ranges) {}

      @Override
      public void commitAtOnce(List<Held> units) {}

      @Override
      public boolean isClosedSince(long since) { return true; }

      @Override
      public void awaitRelease(byte[] record) {}

      @Override
      public void awaitOlder(byte[] unit, TransactionId id, long millisMax) {}

      @Override
      public void awaitUnlocked(List<byte[]> units) {}

      @Override
      public void lock(List<byte[]> units) { units.forEach(unit -> observer.accept(unit, Touch.LOCK)); }

      @Override
      public void unlock() {}

      @Override
      public boolean hear(List<Wait> waits, String busy) { return true; }

      @Override
      public Obstacle obstacle(List<byte[]> units) { return null; }

      @Override
      public void lockAs(LockRank rank) {}

      @Override
      public void leaveChangesToCoordinator() {}

      @Override
      public void reportChanges() {}

      @Override
      public void release() {}

      @Override
      public void forget() {}

      @Override
      public void raiseUniqueId(long least) {}
    };
  }

  @Override
  public byte[] get(byte[] key) {
    observer.accept(key, Touch.READ);
    work.rows++;
    return data.get(key);
  }

  @Override
  public void put(byte[] key, byte[] value) { change(key, value); }

  @Override
  public void delete(byte[] key) { change(key, null); }

  private void change(byte[] key, byte[] value) {
    if (value == null && !data.containsKey(key)) return;
    observer.accept(key, Touch.WRITE);
    written.add(key);
    byte[] before = value == null ? data.remove(key) : data.put(key, value);
    Long version = versions.put(key, ++writes);
    attachments.remove(key);
    long absentVersion = absentVersion(key);
    if (value == null) deletedVersions.put(key, version);
    undo.add(() -> {
      if (value == null) deletedVersions.put(key, absentVersion);
      attachments.remove(key);
      written.removeLast();
      if (before == null) data.remove(key);
      else data.put(key, before);
      if (version == null) versions.remove(key);
      else versions.put(key, version);
    });
  }

  @Override
  public Cursor scan(KeyRange range, Direction direction) { return scan(range, direction, Long.MAX_VALUE); }

  @Override
  public Cursor scanBounded(KeyRange range) { return scan(range, Direction.FORWARD, skippedMax); }

  private Cursor scan(KeyRange range, Direction direction, long skippedInAllMax) {
    // Keys that have a version and no value stand for the engine's tombstones.
    NavigableMap<byte[], ?> keys = skippedMax == Long.MAX_VALUE ? data : versions;
    NavigableMap<byte[], ?> part = range.unbounded()
        ? keys.tailMap(range.start(), true)
        : keys.subMap(range.start(), true, range.isEmpty() ? range.start() : range.end(), false);
    List<Map.Entry<byte[], byte[]>> copy = new ArrayList<>();
    part.forEach((key, value) -> copy.add(new SimpleEntry<>(key, keys == data ? (byte[]) value : data.get(key))));
    copy.forEach(row -> observer.accept(row.getKey(), Touch.READ));
    return new MapCursor((direction == Direction.FORWARD ? copy : copy.reversed()).iterator(), skippedInAllMax);
  }

  /** What commands have done since {@link #resetWork}. */
  public static final class Work {
    /** Read by key or by a cursor, or announced by {@link Execution#spend}. */
    public long rows;
    public long keptBytes;
    public boolean sawExpiry;
    /** Deleted rows that cursors have stepped over, after {@link #skipAtMost}. */
    public long skipped;
  }

  public Work work() { return work; }

  public void resetWork() { work = new Work(); }

  /** From here on cursors step over deleted rows, and a bounded one gives up after so many in all. */
  public void skipAtMost(long rows) {
    skippedMax = rows;
  }

  @Override
  public void spend(long rows) { work.rows += rows; }

  @Override
  public void keep(long bytes) { work.keptBytes += bytes; }

  private final class MapCursor implements Cursor {
    private final Iterator<Map.Entry<byte[], byte[]>> entries;
    private final long skippedInAllMax;
    private long skipped;
    private Map.Entry<byte[], byte[]> at;

    MapCursor(Iterator<Map.Entry<byte[], byte[]>> entries, long skippedInAllMax) {
      this.entries = entries;
      this.skippedInAllMax = skippedInAllMax;
    }

    @Override
    public boolean next() {
      work.rows++;
      for (; entries.hasNext(); skipped++, work.skipped++) {
        if (skipped > skippedInAllMax) throw NotInMemory.TOMBSTONES;
        at = entries.next();
        if (at.getValue() != null) return true;
      }
      at = null;
      return false;
    }

    @Override
    public byte[] key() { return at.getKey(); }

    @Override
    public byte[] value() { return at.getValue(); }

    @Override
    public void close() {}
  }

  @Override
  public boolean supports(Feature feature) { return true; }

  @Override
  public long nowMillis() { return nowMillis; }

  @Override
  public long uniqueId() { return ++uniqueId; }

  @Override
  public long newGeneration() { return uniqueId(); }

  @Override
  public RandomGenerator random() { return random; }

  @Override
  public void remind(byte[] key, long oldDueMillis, long newDueMillis) {
    if (newDueMillis == 0 && forget(key, oldDueMillis)) return;
    if (hasEarlyReminder(key, oldDueMillis)) {
      moveEarly(key, oldDueMillis, newDueMillis);
      return;
    }
    Long stored = reminders.get(key);
    // A restore removes a lock's reminder without reading the lock. As in the real index, that does nothing if there is none.
    if (stored == null && oldDueMillis == LOCKS_OF_TIKV) {
      remind(key, 0, newDueMillis);
      return;
    }
    if ((stored == null ? 0 : stored) != oldDueMillis) {
      throw new AssertionError("reminder is " + stored + ", not " + oldDueMillis);
    }
    // The index holds keys under due times: the same pair twice is one entry.
    forget(key, newDueMillis);
    setReminder(key, newDueMillis);
    undo.add(() -> setReminder(key, oldDueMillis));
  }

  /** True if the key's value allows for a reminder at several times, of which this is one. */
  protected boolean hasEarlyReminder(byte[] key, long dueMillis) {
    return false;
  }

  /** False for a row that no read of a range sees. */
  protected boolean beginsUnit(byte[] row) { return true; }

  /** As in the real index, to remove an absent entry does nothing, and one that is not removed stays beside the new one. */
  private void moveEarly(byte[] key, long oldDueMillis, long newDueMillis) {
    long before = reminders.getOrDefault(key, 0L);
    forget(key, oldDueMillis);
    if (before != oldDueMillis && newDueMillis == 0) return;
    if (before != 0 && before != oldDueMillis && before != newDueMillis) orphans.add(Map.entry(key, before));
    forget(key, newDueMillis);
    setReminder(key, newDueMillis);
    undo.add(() -> setReminder(key, before));
  }

  /** True when it was one whose key a deleted range held. */
  private boolean forget(byte[] key, long dueMillis) {
    return orphans.removeIf(o -> Arrays.equals(o.getKey(), key) && o.getValue() == dueMillis);
  }

  private void setReminder(byte[] key, long dueMillis) {
    if (dueMillis == 0) reminders.remove(key);
    else reminders.put(key, dueMillis);
  }

  @Override
  public Cursor due(long fromMillis, byte[] fromKey, long untilMillis) {
    List<Map.Entry<byte[], byte[]>> due = new ArrayList<>();
    Stream.concat(reminders.entrySet().stream(), orphans.stream())
        .filter(e -> e.getValue() >= fromMillis && e.getValue() <= untilMillis)
        .filter(e -> e.getValue() > fromMillis || Arrays.compareUnsigned(e.getKey(), fromKey) >= 0)
        .sorted(Map.Entry.<byte[], Long>comparingByValue().thenComparing(Map.Entry::getKey, Arrays::compareUnsigned))
        .forEach(e -> due.add(Map.entry(e.getKey(), new ByteWriter(8).u64(e.getValue()).toByteArray())));
    return new MapCursor(due.iterator(), 0);
  }

  @Override
  public Optional<List<byte[]>> overdue(long nowMillis, int keysMax) { return Optional.empty(); }

  @Override
  public void countKey(byte[] key, int counter, long delta) { count(counter, delta); }

  @Override
  public void count(int counter, long delta) {
    counters[counter] += delta;
    undo.add(() -> counters[counter] -= delta);
  }

  @Override
  public long counter(int counter) { return counters[counter]; }

  @Override
  public Version version(byte[] key) {
    observer.accept(key, Touch.READ);
    long version = versions.getOrDefault(key, 0L);
    return () -> version;
  }

  private long absentVersion(byte[] key) { return deletedVersions.getOrDefault(key, -1L); }

  @Override
  public long[] absentVersions(List<byte[]> keys) { return keys.stream().mapToLong(this::absentVersion).toArray(); }

  @Override
  public boolean stayedAbsent(List<byte[]> keys, long[] expected) {
    return Arrays.equals(absentVersions(keys), expected);
  }

  @Override
  public void deleteRange(KeyRange range) {
    List<byte[]> keys = new ArrayList<>();
    for (byte[] key : data.tailMap(range.start(), true).keySet()) if (range.contains(key)) keys.add(key);
    keys.forEach(this::delete);
    deleted.add(range);
    undo.add(deleted::removeLast);
    // A transaction that deletes a range knows of its own record there, and of what reminds of it.
    reminders.entrySet().removeIf(e -> range.contains(e.getKey())
        && (e.getValue() >= DUE_MILLIS_MIN || LISTS_OF_TIKV.contains(e.getValue()))
        && orphans.add(Map.entry(e.getKey(), e.getValue())));
  }

  /** What was written so far stays: the end of an operation. */
  public void commit() {
    undo.clear();
    written.clear();
    deleted.clear();
  }

  /** What tells of everything that was changed since the last commit; null: nothing was. */
  public Runnable changes(Origin origin, CommittedChanges.Listener told) {
    if (told == null || undo.isEmpty()) return null;
    List<byte[]> keys = List.copyOf(written);
    List<KeyRange> ranges = List.copyOf(deleted);
    return () -> told.changed(origin, keys, ranges);
  }

  @Override
  public boolean isProvisional() { return false; }

  @Override
  public void awaitProvisional(Consumer<Runnable> whenEnded) {}

  @Override
  public boolean mayDelegate(byte[] unit) { return false; }

  @Override
  public void delegate(List<DelegatedCommand> commands) { throw new IllegalStateException("no unit may be delegated"); }

  @Override
  public void attach(byte[] key, Object derived, int heapBytes) { attachments.put(key, derived); }

  @Override
  public Object attached(byte[] key) { return attachments.get(key); }

  @Override
  public void change(byte[] key, Draft draft, Runnable undoChange) {
    put(key, draft.encode());
    Runnable undoPut = undo.removeLast();
    undo.add(() -> {
      undoPut.run();
      undoChange.run();
    });
    attachments.put(key, draft);
  }

  @Override
  public Draft draftOf(byte[] key) { return attached(key) instanceof Draft draft ? draft : null; }

  @Override
  public void afterCommit(Runnable task) { following.add(task); }

  /** What is to be done behind the operation; forgotten here. */
  public List<Runnable> following() {
    List<Runnable> taken = List.copyOf(following);
    following.clear();
    return taken;
  }

  @Override
  public SharedSettings settings() { return settings; }

  @Override
  public void settle(SharedSettings next) {
    SharedSettings before = settings;
    settings = next;
    undo.add(() -> settings = before);
  }

  @Override
  public int savepoint() { return undo.size(); }

  @Override
  public void rollbackTo(int savepoint) {
    while (undo.size() > savepoint) undo.removeLast().run();
  }

  @Override
  public Execution execution() { return this; }

  @Override
  public RegionAccess region() { return this; }

  @Override
  public Optional<LeaderDuties> leader() { return Optional.of(this); }

  @Override
  public long expiryMillis() { return nowMillis(); }

  @Override
  public void prefetch(Iterable<byte[]> keys) {}

  @Override
  public void resetCounter(int counter) {
    long value = counter(counter);
    if (value != 0) count(counter, -value);
  }

  @Override
  public boolean settingsMayBeStale() { return false; }

  @Override
  public boolean spansRegions() { return false; }

  @Override
  public boolean ignoreDeletions(Bytes lease) {
    throw new IllegalStateException("only a read at a timestamp can ignore deletions");
  }

  @Override
  public Cursor changes(ChangePosition from, long afterTs) {
    throw new IllegalStateException("changes are read up to a timestamp");
  }

  @Override
  public RetentionLeases leases() { return RetentionLeases.NONE; }

  @Override
  public KeyRange range() { return KeyRange.ALL; }

  @Override
  public boolean hasTime() { return false; }

  @Override
  public void takeTime() {}

  @Override
  public long spentRows() { return 0; }

  @Override
  public void rejectWaiters(String reason) {}

  @Override
  public void seesExpiry() { work.sawExpiry = true; }

  @Override
  public void ignoreTtls(boolean on) {}

  @Override
  public void orderBefore(long deadline) {}

  @Override
  public void reliesOnTtl(byte[] unit, long aliveUntilMillis) {}

  @Override
  public boolean isCancelled() { return false; }

  @Override
  public void dropKept() {}

  @Override
  public void actFor(Bytes name) {}

  @Override
  public void writeAsOf(long commitTs) {}

  @Override
  public void requireFit(WriteSize commit, List<KeyRange> cleared) {}

  @Override
  public void commitsRecord(byte[] key, int largestValueBytes) {}

  @Override
  public void noteRead(long ts) { readTs = Math.max(readTs, ts); }

  @Override
  public long readTs() { return readTs; }

  public void noteIssued(long ts) {
    issuedTs = Math.max(issuedTs, ts);
    noteRead(ts);
  }

  @Override
  public long issuedTs() { return issuedTs; }

  @Override
  public long safePoint() { return safePoint; }

  @Override
  public void raiseSafePoint(long ts) { safePoint = Math.max(safePoint, ts); }

  @Override
  public List<byte[]> unappliedIn(KeyRange range) { return List.of(); }

  @Override
  public void retain(RetentionLeases next) { throw new UnsupportedOperationException(); }

  @Override
  public boolean leasesAreSealed() { return false; }

  @Override
  public RetentionLeases sealLeases() { throw new UnsupportedOperationException(); }

  @Override
  public void announceLeases(LeaseNotice notice) { throw new UnsupportedOperationException(); }

  @Override
  public void forceEntry() { throw new UnsupportedOperationException(); }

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
  public boolean isNew(Participant.Request request) { throw new UnsupportedOperationException(); }

  @Override
  public void remember(Participant.Request request) { throw new UnsupportedOperationException(); }

  @Override
  public Set<Long> copies(Waiter place, byte[] key, int wanted) { throw new UnsupportedOperationException(); }

  @Override
  public List<VoterCopies> voterCopies(Waiter place) { throw new UnsupportedOperationException(); }
}
