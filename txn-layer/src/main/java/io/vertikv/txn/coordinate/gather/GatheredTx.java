package io.vertikv.txn.coordinate.gather;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.ChainedCursor;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StageRecord;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadRange;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.action.RegionWideChange;
import io.vertikv.txn.coordinate.step.CommitPhase;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.execute.WorkMemory;
import io.vertikv.txn.split.KeyUnits;
import io.vertikv.txn.stage.Stages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * What an operation sees that runs over several regions: the units that were read for it from their leaders. What it misses it
 * asks for, by the same {@link NotInMemory} as at a region: {@link #wanted} says what, and the operation runs again from its start
 * once that is there. It notes which units the operation has touched: nothing of what that rests on may have changed when it
 * takes effect. In an {@code OffLoopRun} a miss blocks instead, and the operation continues.
 */
public final class GatheredTx extends BufferedTx {
  /** Nothing lies in it. */
  private static final KeyRange NOWHERE = new KeyRange(new byte[]{0}, new byte[]{0});
  /** Objects of one that is known. */
  private static final int UNIT_BYTES = 200;
  /** As much as a write may touch on its region's loop. */
  private static final int LOOP_ROWS_MAX = 16_384;
  /** Of one member of a shared batch: with more it waits for a reading. */
  private static final int GUESSES_MAX = 64;
  /** Beyond this nothing is kept for later transactions. */
  private static final long KEPT_BYTES_MAX = 4 << 20;
  /** Each run repeats the work of the runs before it. */
  private static final int LOOP_RUNS_MAX = 8;
  /** Of the single rows in one reading, roughly. */
  private static final int PREFETCHED_KEY_BYTES_MAX = 1 << 20;
  /** Of values and rows, for an operation that may run long: beyond this it leaves the loop, and there it drops them and reads them again if needed. */
  public static final long CACHED_BYTES_MAX = 8L << 20;
  private static final Cursor NOTHING = new Cursor() {
    @Override
    public boolean next() { return false; }

    @Override
    public byte[] key() { throw new IllegalStateException("there is no entry"); }

    @Override
    public byte[] value() { return key(); }

    @Override
    public void close() {}
  };

  /** The thread on which an operation runs that has left the loop. */
  public interface Worker {
    /** Blocks until some or all of what is wanted has been read. If that fails, it throws through the operation. */
    void fetch();

    WorkMemory memory();
  }

  private final KeyUnits units;
  /** By which its operations run: all regions that it asks must have them. */
  private SharedSettings settings;
  /** Null: the operations must not go through regions. */
  private ScannedKeyspace overview;
  private final Map<Bytes, GatheredUnit> known = new LinkedHashMap<>();
  /** Null: the operations cannot read ranges. */
  private RangeReads ranges;
  /** By unit. */
  private final Map<Bytes, ReadUnits.Wanted> wanted = new LinkedHashMap<>();
  private final long seed;
  private final ClusterVersion version;
  /** All regions answer with pages. */
  private final boolean paged;
  private RandomGenerator random;
  private long nowMillis;
  private boolean clockMayBeWrong;
  private long uniqueIdsFrom;
  private long uniqueIds;
  private long regionsUniqueId;
  private long readBytes;
  private long writtenBytes;
  /** The latest of the regions' clocks; {@link #nowMillis} stands still in a snapshot. */
  private long clockMillis;
  /** It writes, although it reads a snapshot. */
  private boolean writesOnSnapshot;
  private long largestBytes;
  /** Of the state that is read; 0: the newest. */
  private long asOf;
  /** It may delete ranges: all regions understand that. */
  private boolean mayClear;
  private final BitSet resetCounters = new BitSet();
  private long readings;
  private long changes;
  private boolean blind;
  /** The units read since the last eviction, and their bytes. */
  private final List<GatheredUnit> cached = new ArrayList<>();
  private long cachedBytes;
  /** Null: the operation runs on the loop. */
  private Worker offLoop;
  /** What {@link #nowMillis} was when that run started: it must not change within a run. */
  private long frozenMillis;
  /** The operation leaves the loop when it has spent more. */
  private long loopRowsMax = Long.MAX_VALUE;
  private boolean leavesLoop;
  /** Written by the worker, read by the loop. */
  private volatile String busy;
  /** Null: the operations cannot stage. */
  private Stages stages;
  private long bytesAtOnceMax = Long.MAX_VALUE;
  private final List<StagedWrite.Done> staged = new ArrayList<>(0);
  /** Null: no rows of earlier transactions are used. */
  private RecentRows recentRows;
  /** Gives a unit that need not be read, or null. Null: the members do not share this transaction. */
  private Function<Bytes, GatheredUnit> carried;
  /** Of the member that runs; null in an open transaction. */
  private RunFootprint footprint;
  private final List<GatheredUnit> guessed = new ArrayList<>(0);
  private final List<GatheredUnit> outdated = new ArrayList<>(0);
  /** As they were in the last pass over the members. */
  private long passMillis;
  private long passIdsFrom;
  private boolean tookTime;
  private boolean needsOwnBatch;

  /** @param nowMillis by the clock here; those of the regions may be ahead */
  public GatheredTx(KeyUnits units, SharedSettings settings, long nowMillis, long seed, ClusterVersion version) {
    this.version = version;
    this.paged = version.supports(Feature.PAGED_READS);
    this.units = units;
    this.settings = settings;
    this.nowMillis = nowMillis;
    this.seed = seed;
  }

  /** Between two runs: switches to other settings. False: a key that it has used may lie elsewhere under them. */
  public boolean adopt(SharedSettings current) {
    KeyRange ordered = units.ordered();
    if (!known.values().stream().allMatch(unit -> ordered.contains(unit.start))) return adoptSameLayout(current);
    settings = current;
    return true;
  }

  /** As {@link #adopt}, but also during a run, which has placed its keys already. */
  public boolean adoptSameLayout(SharedSettings current) {
    if (!units.haveSameLayout(settings, current)) return false;
    settings = current;
    return true;
  }

  @Override
  protected SharedSettings agreed() { return settings; }

  @Override
  public boolean settingsMayBeStale() { return true; }

  /** The number of {@link #agreed}. */
  public long settingsNumber() {
    return settings.number();
  }

  /** Before anything is read. */
  public void readAsOf(long ts, long millis) {
    asOf = ts;
    nowMillis = millis;
    if (ranges != null) ranges.checkNothing();
  }

  /** With {@link #readAsOf}: snapshot isolation. */
  public void writeOnSnapshot() { writesOnSnapshot = true; }

  public boolean writesOnSnapshot() { return writesOnSnapshot; }

  /** Before anything is read: the operations may scan the {@linkplain KeyUnits#ordered ordered keys}. */
  public void readRanges() {
    ranges = new RangeReads(this::miss, seed);
  }

  /** Null: see {@link #readRanges}. */
  public RangeReads ranges() { return ranges; }

  /** Of a transaction that only reads a snapshot, between operations: nothing will be compared. */
  public void forgetReads() {
    known.clear();
    cached.clear();
    cachedBytes = 0;
    readBytes = 0;
    largestBytes = 0;
  }

  /** For snapshot isolation, before the commit: of the units that it has only read, it rests on these alone. */
  public void restOnlyOn(Predicate<byte[]> locked) {
    // A rollback to a savepoint may have undone a write.
    for (GatheredUnit unit : known.values()) unit.written = false;
    for (OverlayCursor.Entry entry : written()) known.get(Bytes.of(units.startOf(entry.key()))).written = true;
    for (GatheredUnit unit : known.values()) unit.touched &= unit.written || locked.test(unit.start);
  }

  public long asOf() { return asOf; }

  /**
   * The operation may go through all regions: whoever runs it keeps others from writing there meanwhile.
   *
   * @param clearing and delete ranges
   */
  public void overlook(boolean clearing) {
    mayClear = clearing;
    overview = new ScannedKeyspace(this::miss);
  }

  public ScannedKeyspace overview() { return overview; }

  /** What the last run has missed of the regions as a whole; null: nothing. */
  public ScannedKeyspace.Missing missing() {
    return overview == null ? null : overview.missing();
  }

  /** The unit's first key is going to be read. */
  public void want(byte[] key) {
    want(Bytes.of(units.startOf(key)));
  }

  public void want(Bytes start) {
    GatheredUnit its = knownOrCarried(start);
    if (its == null || its.isEvicted()) wanted.putIfAbsent(start, ReadUnits.Wanted.first(start.array()));
  }

  private GatheredUnit knownOrCarried(Bytes start) {
    GatheredUnit unit = known.get(start);
    if (unit != null || carried == null) return unit;
    unit = carried.apply(start);
    if (unit == null) return null;
    unit.rows = recentRows.take(unit);
    known.put(start, unit);
    return unit;
  }

  /** A script that has missed the rows of one collection will probably miss those of the others that it names. */
  public void wantFirstRows(Bytes start) {
    GatheredUnit unit = known.get(start);
    if (!paged || unit == null || unit.value == null || unit.rows != null || !units.hasRows(unit.start, unit.value))
      return;
    wanted.putIfAbsent(start, UnitRows.beginning(unit.start, units.endOf(unit.start)));
  }

  /** The first rows of the collections that were guessed wrongly. Without them the next run would probably end in a miss. */
  public List<ReadUnits.Wanted> rowsOfWrongGuesses() {
    for (GatheredUnit unit : outdated) if (unit.computed) wantFirstRows(Bytes.of(unit.start));
    return wanted();
  }

  /** Instead of {@link #want}, before anything is read: the operation runs as if the unit were absent. */
  public void assumeAbsent(Bytes unit) {
    blind = true;
    known.computeIfAbsent(unit, start -> new GatheredUnit(start.array())).assumed = true;
  }

  /** True if units are {@linkplain #assumeAbsent assumed to be absent}. */
  public boolean isBlind() { return blind; }

  /**
   * After a blind run: whether it would have done the same over any plain values, apart from counting new units. Notifications would say that the keys are
   * new, and unique ids must come from the regions.
   */
  public boolean onlyWrotePlainValues() {
    if (!following().isEmpty() || !reminders().isEmpty() || uniqueIds > 0 || !regions().isEmpty()) return false;
    List<OverlayCursor.Entry> written = written();
    for (OverlayCursor.Entry entry : written) {
      if (!known.containsKey(Bytes.of(entry.key())) || entry.value() == null
          || !units.isPlain(entry.key(), entry.value()))
        return false;
    }
    return wrote() && written.size() == touched().size();
  }

  /** The operation reads its units after all. */
  public void forgetAssumptions() {
    if (!blind) return;
    blind = false;
    known.clear();
    guessed.clear();
    wanted.clear();
  }

  /** True if these units had their values when their reading was sent, and have not expired since. */
  public boolean areSnapshot(List<GatheredUnit> seen) {
    for (GatheredUnit unit : seen)
      if (!unit.stable || unit.value == null || !units.isUnexpired(unit.start, unit.value, nowMillis)) return false;
    return true;
  }

  @Override
  public void prefetch(Iterable<byte[]> keys) {
    for (byte[] key : keys) {
      want(key);
      if (paged && (long) wanted.size() * key.length < PREFETCHED_KEY_BYTES_MAX) wantRow(key);
    }
    if (!wanted.isEmpty()) miss();
  }

  private void wantRow(byte[] key) {
    byte[] start = units.startOf(key);
    if (Arrays.equals(start, key)) return;
    GatheredUnit unit = known.get(Bytes.of(start));
    // Rows under a new unique id have other keys in each run. Only a page covers those too.
    if (unit != null && unit.written && uniqueIds > 0) return;
    if (unit == null || unit.rows == null || Arrays.equals(unit.rows.knownUntil(key), key))
      wanted.putIfAbsent(Bytes.of(key), UnitRows.single(start, key));
  }

  /** Off the loop this returns when some or all of what is wanted has been read. */
  private void miss() {
    if (offLoop == null) throw NotInMemory.INSTANCE;
    int before = known.size();
    evictIfFull();
    offLoop.fetch();
    offLoop.memory().write((long) UNIT_BYTES * Math.max(1, known.size() - before));
  }

  /** Versions stay, so a unit that is read again is still compared with what the operation saw. */
  public void evictIfFull() {
    if (ranges != null) ranges.dropPages();
    if (cachedBytes <= CACHED_BYTES_MAX) return;
    for (GatheredUnit unit : cached) {
      unit.value = null;
      unit.rows = null;
    }
    cached.clear();
    cachedBytes = 0;
    largestBytes = 0;
  }

  /** The unit's first key is going to be read, whether it is known or not. */
  public void wantAgain(byte[] key) {
    wanted.computeIfAbsent(Bytes.of(units.startOf(key)), unit -> ReadUnits.Wanted.first(unit.array()));
  }

  public int wantedCount() { return wanted.size(); }

  /** What has to be read before the operation can run on; asked for once. */
  public List<ReadUnits.Wanted> wanted() {
    List<ReadUnits.Wanted> all = List.copyOf(wanted.values());
    wanted.clear();
    return all;
  }

  /** Takes up what was read. False: something that was known before has changed since. */
  public boolean learn(ReadUnits reading) {
    boolean same = true;
    readings++;
    for (ReadUnits.Seen seen : reading.seen()) {
      long bytes = bytesOf(seen);
      readBytes += bytes;
      cachedBytes += bytes;
      Bytes start = Bytes.of(seen.unit());
      GatheredUnit unit = known.computeIfAbsent(start, _ -> new GatheredUnit(seen.unit()));
      if (unit.value != null) cachedBytes -= unit.value.length;
      cached.add(unit);
      // Rows may be read on a worker, which does not know when an absent key was deleted. The comparison at the end is made on the loop.
      boolean staysAbsent = unit.reading != 0 && !unit.there() && seen.value() == null && seen.rows() != null
          && seen.version().commitTs() == 0;
      if (unit.reading != 0 && !staysAbsent && !unit.isAs(seen)) {
        same = false;
        changes++;
        outdate(unit);
      } else if (unit.guessed && (unit.there() ? !unit.isAs(seen) : seen.value() != null)) {
        outdate(unit);
      }
      unit.guessed = false;
      unit.setValue(seen.value());
      if (!staysAbsent) unit.setVersion(seen.version().commitTs());
      unit.reading = readings;
      unit.stable = reading.isStable(seen);
      if (unit.rows == null && unit.there() && recentRows != null) unit.rows = recentRows.take(start, unit.commitTs());
      if (seen.rows() == null) continue;
      if (unit.rows == null) unit.rows = new UnitRows();
      unit.rows.learn(seen.covered(), seen.rows());
      largestBytes = Math.max(largestBytes, unit.rows.bytes());
    }
    learnClock(reading);
    return same;
  }

  private void outdate(GatheredUnit unit) {
    unit.rows = null;
    if (!unit.outdated) outdated.add(unit);
    unit.outdated = true;
  }

  /** Takes up only the region's clock and unique ids. */
  public void learnClock(ReadUnits reading) {
    advanceClock(reading.clockMillis());
    uniqueIdsFrom = Math.max(uniqueIdsFrom, reading.uniqueId());
    regionsUniqueId = Math.max(regionsUniqueId, reading.uniqueId());
  }

  public void learn(ReadRange page) {
    ranges.learn(page);
    advanceClock(page.clockMillis());
  }

  /** Names its records: regions refuse a prewrite that is old by their clocks. */
  public long clockMillis() {
    return Math.max(clockMillis, nowMillis());
  }

  /** How often a unit was read again and found changed. */
  public long changes() { return changes; }

  public void learn(RegionScan regionScan) {
    overview.learn(regionScan);
    advanceClock(regionScan.clockMillis());
  }

  private static long bytesOf(ReadUnits.Seen seen) {
    long bytes = UNIT_BYTES + seen.unit().length + (seen.value() == null ? 0 : seen.value().length);
    if (seen.rows() != null) for (ReadUnits.Row row : seen.rows()) bytes += row.key().length + row.value().length;
    return bytes;
  }

  /** What was ever read and is written, roughly. */
  public long bytes() {
    return readBytes + writtenBytes + (ranges == null ? 0 : ranges.bytes());
  }

  /** Of the values and rows that are in memory. */
  public long heldBytes() { return cachedBytes; }

  /** What was read of the unit of which most was. */
  public long largestBytes() { return largestBytes; }

  /** After the outcome. */
  public void forgetWrites() { clear(); }

  /** The operation begins from its start. */
  public void begin() {
    clear();
    writtenBytes = 0;
    resetCounters.clear();
    staged.clear();
    if (overview != null) overview.begin();
    for (GatheredUnit unit : known.values()) {
      unit.touched = false;
      unit.written = false;
      unit.touchers = 0;
      unit.writers = 0;
      unit.created = null;
    }
    random = new SplittableRandom(seed);
    uniqueIds = 0;
  }

  // ---- members of a batch

  /** Before anything is read. @param idsFrom unique ids are greater; if that is above those of the regions, no reading has to change them */
  public void inherit(RecentRows rows, long idsFrom) {
    recentRows = rows;
    uniqueIdsFrom = idsFrom;
  }

  /** Before anything is read: a unit that is not known is taken from an earlier batch, or else guessed. */
  public void share(Function<Bytes, GatheredUnit> fromEarlier) {
    carried = fromEarlier;
  }

  /** Before the members run, or their units are read again. */
  public void beginPass() {
    for (GatheredUnit unit : outdated) unit.outdated = false;
    outdated.clear();
    passMillis = nowMillis;
    passIdsFrom = uniqueIdsFrom;
  }

  /** The units that readings have found changed since {@link #beginPass}. */
  public List<GatheredUnit> outdated() {
    return outdated;
  }

  /** After a reading: false if the runs before it have given out ids that a region has used, or have seen something that may have expired since. */
  public boolean keepsEarlierRuns() {
    if (uniqueIds > 0 && uniqueIdsFrom != passIdsFrom || nowMillis < passMillis) return false;
    if (nowMillis == passMillis) return true;
    for (GatheredUnit unit : known.values())
      if (unit.touched && unit.value != null && !units.isUnexpired(unit.start, unit.value, nowMillis)) return false;
    return true;
  }

  public RunFootprint beginMember(long memberSeed) {
    footprint = new RunFootprint(savepoint(), following().size(), uniqueIds, writtenBytes);
    random = new SplittableRandom(memberSeed);
    tookTime = false;
    needsOwnBatch = false;
    if (overview != null) overview.begin();
    return footprint;
  }

  /** The member has run to its end. */
  public void endMember() {
    footprint.wrote = savepoint() > footprint.savepoint;
    footprint.followingEnd = following().size();
  }

  /** Of the last run that has not been undone. */
  public void undo(RunFootprint last) {
    rollbackTo(last.savepoint);
    following().subList(last.following, following().size()).clear();
    uniqueIds = last.uniqueIds;
    writtenBytes = last.writtenBytes;
    last.withdraw();
    if (overview != null) overview.begin();
  }

  public List<Runnable> followingOf(RunFootprint run) { return following().subList(run.following, run.followingEnd); }

  public long writtenBytes() { return writtenBytes; }

  /** After a miss in a shared batch: the member is too slow for the loop. */
  public boolean tookTime() {
    return tookTime;
  }

  /** After a miss in a shared batch: no reading would help the member there. */
  public boolean needsOwnBatch() {
    return needsOwnBatch || missing() != null;
  }

  /** The readings that check what was guessed since the last call. */
  public List<ReadUnits.Wanted> guesses() {
    List<ReadUnits.Wanted> all = guessed.stream().map(unit -> ReadUnits.Wanted.first(unit.start)).toList();
    guessed.clear();
    return all;
  }

  /** A value that the last run has put under this first key of an absent unit; null: none. */
  public byte[] createdValue(byte[] key) {
    GatheredUnit unit = footprint == null ? null : known.get(Bytes.of(key));
    return unit == null || unit.writers < 2 ? null : unit.created;
  }

  /** After the last run, for a unit that was read: the prewrite keeps even readers from it. */
  public void holdAlone(Bytes start) {
    GatheredUnit unit = known.get(start);
    unit.touched = true;
    unit.written = true;
  }

  public List<GatheredUnit> unitsOf(Prewrite part) {
    return part.held().stream().map(held -> known.get(Bytes.of(held.key()))).toList();
  }

  /** True if all that it has done is in its units and writes, and takes little memory. */
  public boolean isSmallAndLocal() {
    return regions().isEmpty() && staged.isEmpty() && bytes() <= KEPT_BYTES_MAX;
  }

  /** It is committed: its units become what it has made of them. */
  public void applyWrites(Function<Bytes, CommitPhase.Part> partOf) {
    for (OverlayCursor.Entry entry : written()) {
      Bytes start = Bytes.of(units.startOf(entry.key()));
      GatheredUnit unit = known.get(start);
      unit.writtenBy(partOf.apply(start));
      if (Arrays.equals(unit.start, entry.key())) unit.setValue(entry.value());
      else if (unit.rows != null) unit.rows.write(entry.key(), entry.value());
    }
  }

  /** At its end. */
  public void keepRows() {
    for (GatheredUnit unit : known.values()) {
      if (unit.value == null) continue;
      if (unit.rows == null ? unit.computed : units.changesOnlyWithVersion(unit.start, unit.value))
        recentRows.keep(unit);
    }
  }

  // ---- long operations

  /**
   * Before each run on the loop.
   *
   * @param mayLeave the operation can be run again off the loop
   * @param runs     that it has had on the loop
   */
  public void runOnLoop(boolean mayLeave, int runs) {
    loopRowsMax = mayLeave ? spentRows() + LOOP_ROWS_MAX : Long.MAX_VALUE;
    leavesLoop = mayLeave && runs + 1 >= LOOP_RUNS_MAX;
  }

  /** After a run on the loop has thrown {@link NotInMemory}: whether the next one belongs on a worker. */
  public boolean leavesLoop() {
    return leavesLoop || loopRowsMax != Long.MAX_VALUE
        && cachedBytes + (ranges == null ? 0 : ranges.pageBytes()) > CACHED_BYTES_MAX;
  }

  /** On the worker, right before the operation starts. */
  public void runOffLoop(Worker run) {
    offLoop = run;
    frozenMillis = nowMillis;
    loopRowsMax = Long.MAX_VALUE;
  }

  public void endOffLoop() {
    offLoop = null;
    busy = null;
  }

  /** Its node has not compared its clock yet, so the first time that it learns replaces the one that it began with. */
  public void distrustClock() {
    clockMayBeWrong = true;
  }

  /** To the time of its node, if that is known. */
  public void advanceClock(Loop loop) {
    if (loop.timeTrust() != TimeTrust.UNKNOWN) advanceClock(loop.wallMillis());
  }

  public void advanceClock(long millis) {
    if (asOf == 0) nowMillis = clockMayBeWrong ? millis : Math.max(nowMillis, millis);
    else clockMillis = Math.max(clockMillis, millis);
    clockMayBeWrong = false;
  }

  @Override
  public boolean hasTime() { return offLoop != null; }

  @Override
  public void rejectWaiters(String reason) { if (supports(Feature.BUSY_TRANSACTIONS)) busy = reason; }

  /** The error that heartbeats carry for waiting operations; null: they may wait. Any thread. */
  public String busy() {
    return busy;
  }

  @Override
  public void takeTime() {
    if (loopRowsMax == Long.MAX_VALUE) return;
    leavesLoop = true;
    tookTime = true;
    throw NotInMemory.INSTANCE;
  }

  @Override
  public void spend(long rows) {
    super.spend(rows);
    if (spentRows() > loopRowsMax) takeTime();
  }

  @Override
  public void keep(long bytes) {
    if (offLoop != null) offLoop.memory().keep(bytes);
    else if (bytes > CACHED_BYTES_MAX) takeTime();
  }

  @Override
  public void dropKept() { if (offLoop != null) offLoop.memory().dropKept(); }

  // ---- large values

  /** @param ofOperation null: the operations only learn which values are large */
  public void stageIn(Stages ofOperation, long aboveBytes) {
    stages = ofOperation;
    bytesAtOnceMax = aboveBytes;
  }

  @Override
  public long bytesAtOnceMax() { return bytesAtOnceMax; }

  @Override
  public List<StagedWrite.Done> staged() { return staged; }

  @Override
  public StagedWrite.Done stage(StagedWrite write) {
    if (carried != null) throw toOwnBatch();
    // The commit would delete the staged rows with the range.
    if (stages == null || isDeleted(write.recordKey(0))) return null;
    StagedWrite.Done done = stages.find(write, this, this::isUsable);
    if (done == null) {
      // After a miss that the operation has passed over, it may ask for the wrong thing.
      if (wanted.isEmpty()) stages.want(write);
      miss();
      throw NotInMemory.INSTANCE;
    }
    recordOf(done).delete(this, write.recordKey(done.id()));
    staged.add(done);
    undoBy(staged::removeLast);
    return done;
  }

  private boolean isUsable(StagedWrite.Done done) {
    if (staged.stream().anyMatch(taken -> taken.id() == done.id())) return false;
    StageRecord record = recordOf(done);
    return record != null && record.result().length > 0;
  }

  /** The prewrite checks and holds the record like a unit, because a flush or its deadline deletes it without a change of its unit's version. */
  private StageRecord recordOf(StagedWrite.Done done) {
    byte[] key = done.write().recordKey(done.id());
    touch(units.startOf(key));
    return StageRecord.decode(touch(key).value);
  }

  // ---- what a run touches

  /** What the last run rests on. */
  public List<GatheredUnit> touched() {
    List<GatheredUnit> touched = new ArrayList<>(known.size());
    for (GatheredUnit unit : known.values()) if (unit.touched) touched.add(unit);
    return touched;
  }

  /** Through which the last run has gone. */
  public List<ScannedKeyspace.Region> regions() {
    return overview == null ? List.of() : overview.touched();
  }

  /** The one of these that has the unit; null: none. */
  public ScannedKeyspace.Region regionOf(GatheredUnit unit) {
    return overview == null ? null : overview.touchedWith(unit.start);
  }

  /** The greatest that was given out; 0: none was. */
  public long lastUniqueId() {
    return uniqueIds == 0 ? 0 : uniqueIdsFrom + uniqueIds;
  }

  /** No unit that it has read or written has rows under a greater one. */
  public long greatestUniqueId() {
    return Math.max(regionsUniqueId, lastUniqueId());
  }

  private GatheredUnit touch(byte[] start) {
    GatheredUnit unit = knownOrCarried(Bytes.of(start));
    // A node drops its loaded libraries when it finds none.
    if (unit == null && carried != null && footprint.guesses < GUESSES_MAX && !units.isReadMostly(start))
      unit = guess(start);
    while (unit == null || unit.isEvicted()) {
      wanted.putIfAbsent(Bytes.of(start), ReadUnits.Wanted.first(start));
      if (offLoop != null && overview != null) overview.readAhead(start).forEach(this::want);
      miss();
      unit = known.get(Bytes.of(start));
    }
    return touched(unit);
  }

  private GatheredUnit touched(GatheredUnit unit) {
    unit.touched = true;
    if (footprint != null) footprint.touch(unit);
    return unit;
  }

  private GatheredUnit guess(byte[] start) {
    GatheredUnit unit = new GatheredUnit(start);
    GatheredUnit last = recentRows.takeAsGuess(Bytes.of(start));
    if (last != null) {
      unit.setValue(last.value);
      unit.setVersion(last.commitTs());
      unit.rows = last.rows;
    }
    unit.guessed = true;
    unit.computed = true;
    known.put(Bytes.of(start), unit);
    guessed.add(unit);
    return unit;
  }

  /** A member of a shared batch runs again whenever an earlier one has missed a row or guessed wrong. */
  @Override
  public void affectsOutside() {
    if (carried != null) throw toOwnBatch();
  }

  private NotInMemory toOwnBatch() {
    needsOwnBatch = true;
    return NotInMemory.INSTANCE;
  }

  /** The unit's rows, of which this key is known: whether there is one, and what it holds. */
  private UnitRows rowsAt(byte[] start, byte[] key, boolean scans) {
    GatheredUnit unit = knownOrCarried(Bytes.of(start));
    UnitRows rows = unit == null || unit.rows == null ? new UnitRows() : unit.rows;
    if (Arrays.equals(rows.knownUntil(key), key)) {
      if (unit == null || !isOfNewId(start, key)) {
        wantRows(start, key, rows, scans);
        miss();
        return rowsAt(start, key, scans);
      }
      rows.learnEmpty(units.rowsOfSameId(start, key));
      unit.rows = rows;
    }
    touched(unit);
    return rows;
  }

  /** Nothing is stored under an id that this transaction has given out. */
  private boolean isOfNewId(byte[] start, byte[] key) {
    long id = uniqueIds == 0 ? 0 : units.uniqueIdOf(start, key);
    return id > uniqueIdsFrom && id <= uniqueIdsFrom + uniqueIds;
  }

  /** The members of a shared batch miss many places at once, so each gets little. */
  private void wantRows(byte[] start, byte[] key, UnitRows rows, boolean scans) {
    byte[] end = units.endOf(start);
    if (!paged) {
      wanted.put(Bytes.of(start), ReadUnits.Wanted.whole(start, end));
    } else if (carried == null) {
      wanted.put(Bytes.of(start), rows.next(start, end, key));
    } else {
      if (rows.isUnread()) wanted.put(Bytes.of(start), UnitRows.beginning(start, end));
      wanted.put(Bytes.of(key), scans ? rows.nextSmall(start, end, key) : UnitRows.single(start, key));
    }
  }

  @Override
  protected byte[] stored(byte[] key) {
    byte[] start = units.startOf(key);
    return Arrays.equals(start, key) ? touch(start).value : rowsAt(start, key, false).rows().get(key);
  }

  @Override
  protected Cursor storedIn(KeyRange range, Direction direction) {
    if (range.isEmpty()) return NOTHING;
    if (ranges != null && units.ordered().contains(range)) return ranges.cursor(range, direction);
    byte[] start = units.startOf(range.start());
    KeyRange unit = new KeyRange(start, units.endOf(start));
    if (!unit.contains(range)) return walk(range, direction);
    UnitRows rows = rowsAt(start, range.start(), true);
    KeyRange known = range.intersect(new KeyRange(range.start(), rows.knownUntil(range.start())));
    if (known.equals(range)) return rows.cursor(range, direction);
    if (direction == Direction.FORWARD) return new PageByPage(start, rows.cursor(known, direction), known.end(), range);
    KeyRange rest = new KeyRange(known.end(), range.end());
    return new ChainedCursor(List.of(rest, known),
        piece -> piece == known ? rows.cursor(known, direction) : storedIn(rest, direction));
  }

  /** A forward scan within a unit that misses the next page when it gets there. It keeps no earlier page from eviction. */
  private final class PageByPage implements Cursor {
    private final byte[] unit;
    private Cursor page;
    private KeyRange rest;

    PageByPage(byte[] unit, Cursor first, byte[] firstEnd, KeyRange range) {
      this.unit = unit;
      page = first;
      rest = new KeyRange(firstEnd, range.end());
    }

    @Override
    public boolean next() {
      while (!page.next()) {
        if (rest.isEmpty()) return false;
        UnitRows rows = rowsAt(unit, rest.start(), true);
        KeyRange known = rest.intersect(new KeyRange(rest.start(), rows.knownUntil(rest.start())));
        page = rows.cursor(known, Direction.FORWARD);
        rest = new KeyRange(known.end(), rest.end());
      }
      return true;
    }

    @Override
    public byte[] key() { return page.key(); }

    @Override
    public byte[] value() { return page.value(); }

    @Override
    public void close() { page.close(); }
  }

  private Cursor walk(KeyRange range, Direction direction) {
    if (direction == Direction.BACKWARD || overview == null || !range().contains(range)) throw SpansUnits.INSTANCE;
    return overview.scan(range);
  }

  @Override
  protected void writes(byte[] key, byte[] value) {
    GatheredUnit unit = touch(units.startOf(key));
    unit.written = true;
    if (footprint != null) footprint.write(unit);
    if (!unit.there() && value.length > 0 && Arrays.equals(key, unit.start)) unit.created = value;
    writtenBytes += key.length + value.length;
    if (offLoop != null) offLoop.memory().write(KeyState.sizeBytes(key, value));
  }

  @Override
  public Version version(byte[] key) {
    GatheredUnit unit = touch(units.startOf(key));
    // Its version would be that of this batch's commit.
    if (footprint != null && footprint.followsWriterOf(unit)) throw toOwnBatch();
    if (unit.guessed || unit.commitTs() == Version.UNDECIDED) {
      wantAgain(key);
      miss();
    }
    long commitTs = unit.commitTs();
    return () -> commitTs;
  }

  @Override
  public KeyRange range() { return overview != null ? units.walkable() : ranges != null ? units.ordered() : NOWHERE; }

  @Override
  public boolean supports(Feature feature) { return version.supports(feature); }

  @Override
  public long nowMillis() { return offLoop == null ? nowMillis : frozenMillis; }

  @Override
  public long uniqueId() { return uniqueIdsFrom + ++uniqueIds; }

  @Override
  public RandomGenerator random() { return random; }

  /** What should have gone and is still there is counted with the others. */
  @Override
  public Cursor due(long fromMillis, byte[] fromKey, long untilMillis) {
    if (overview == null) throw SpansUnits.INSTANCE;
    return NOTHING;
  }

  @Override
  public long counter(int counter) {
    if (overview == null) throw SpansUnits.INSTANCE;
    return resetCounters.get(counter) ? counted(counter) : overview.count(counter) + counted(counter);
  }

  /** In each region on its own: nobody need know what they have counted. */
  @Override
  public void resetCounter(int counter) {
    requireAllClosed();
    count(counter, -counted(counter));
    if (resetCounters.get(counter)) return;
    resetCounters.set(counter);
    undoBy(() -> resetCounters.clear(counter));
  }

  /** What begins at 0 again in each region, and what is deleted there; before all that is written and counted. */
  public RegionWideChange clearanceOf(KeyRange region) {
    List<KeyRange> ranges = deletedRanges().stream().map(region::intersect).filter(part -> !part.isEmpty()).toList();
    return new RegionWideChange(ranges, resetCounters.stream().boxed().toList(),
        settled() == null ? SharedSettings.NONE : settled());
  }

  @Override
  public void deleteRange(KeyRange range) {
    requireAllClosed();
    deleteAllIn(range);
  }

  @Override
  public void settle(SharedSettings next) {
    requireAllClosed();
    super.settle(next);
  }

  private void requireAllClosed() {
    if (!mayClear) throw SpansUnits.INSTANCE;
    overview.all();
  }
}
