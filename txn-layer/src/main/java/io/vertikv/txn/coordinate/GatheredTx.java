package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.ChainedCursor;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StageRecord;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.ReadRange;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.action.RegionWideChange;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.split.KeyUnits;
import io.vertikv.txn.stage.Stages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * What an operation sees that runs over several regions: the units that were read for it from their leaders. What it misses it
 * asks for, by the same {@link NotInMemory} as at a region: {@link #wanted} says what, and the operation runs again from its start
 * once that is there. It notes which units the operation has touched: nothing of what that rests on may have changed when it
 * takes effect. In an {@link OffLoopRun} a miss blocks instead, and the operation continues.
 */
final class GatheredTx extends BufferedTx {
  /** Nothing lies in it. */
  private static final KeyRange NOWHERE = new KeyRange(new byte[]{0}, new byte[]{0});
  /** Objects of one that is known. */
  private static final int UNIT_BYTES = 200;
  /** As much as a write may touch on its region's loop. */
  private static final int LOOP_ROWS_MAX = 16_384;
  /** Each run repeats the work of the runs before it. */
  private static final int LOOP_RUNS_MAX = 8;
  /** Of the single rows in one reading, roughly. */
  private static final int PREFETCHED_KEY_BYTES_MAX = 1 << 20;
  /** Of values and rows, for an operation that may run long: beyond this it leaves the loop, and there it drops them and reads them again if needed. */
  static final long CACHED_BYTES_MAX = 8L << 20;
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

  /** A unit as it was read last. */
  static final class Unit {
    final byte[] start;
    /** Under the first key; null: there is none, or it was evicted. */
    private byte[] value;
    /** Of the value; -1: there is none. */
    int valueBytes = -1;
    long commitTs;
    /** The others; null: none was read. */
    private UnitRows rows;
    /** Which reading has brought it, from 1; those of one reading are of one moment. */
    long reading;
    /** By the last run. */
    boolean touched;
    boolean written;
    /** It was not read, and counts as absent. */
    boolean assumed;

    private Unit(byte[] start) { this.start = start; }

    boolean there() { return valueBytes >= 0; }

    private boolean isEvicted() { return there() && value == null; }

    /** One that was made and deleted meanwhile is not as it was, though absent both times. */
    private boolean isAs(ReadUnits.Seen seen) {
      return there() == (seen.value() != null) && commitTs == seen.version().commitTs();
    }
  }

  private final KeyUnits units;
  /** By which its operations run: all regions that it asks must have them. */
  private SharedSettings settings;
  /** Null: the operations must not go through regions. */
  private ScannedKeyspace overview;
  private final Map<Bytes, Unit> known = new LinkedHashMap<>();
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
  /** See {@link #readStable}. */
  private boolean stable;
  private boolean blind;
  /** The units read since the last eviction, and their bytes. */
  private final List<Unit> cached = new ArrayList<>();
  private long cachedBytes;
  /** Null: the operation runs on the loop. */
  private OffLoopRun offLoop;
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

  /** @param nowMillis by the clock here; those of the regions may be ahead */
  GatheredTx(KeyUnits units, SharedSettings settings, long nowMillis, long seed, ClusterVersion version) {
    this.version = version;
    this.paged = version.supports(Feature.PAGED_READS);
    this.units = units;
    this.settings = settings;
    this.nowMillis = nowMillis;
    this.seed = seed;
  }

  /** Between two runs: switches to other settings. False: a key that it has used may lie elsewhere under them. */
  boolean adopt(SharedSettings current) {
    KeyRange ordered = units.ordered();
    if (!known.values().stream().allMatch(unit -> ordered.contains(unit.start))) return adoptSameLayout(current);
    settings = current;
    return true;
  }

  /** As {@link #adopt}, but also during a run, which has placed its keys already. */
  boolean adoptSameLayout(SharedSettings current) {
    if (!units.haveSameLayout(settings, current)) return false;
    settings = current;
    return true;
  }

  @Override
  protected SharedSettings agreed() { return settings; }

  @Override
  public boolean settingsMayBeStale() { return true; }

  /** The number of {@link #agreed}. */
  long settingsNumber() {
    return settings.number();
  }

  /** Before anything is read. */
  void readAsOf(long ts, long millis) {
    asOf = ts;
    nowMillis = millis;
    if (ranges != null) ranges.checkNothing();
  }

  /** With {@link #readAsOf}: snapshot isolation. */
  void writeOnSnapshot() { writesOnSnapshot = true; }

  boolean writesOnSnapshot() { return writesOnSnapshot; }

  /** Before anything is read: the operations may scan the {@linkplain KeyUnits#ordered ordered keys}. */
  void readRanges() {
    ranges = new RangeReads(this::miss, seed);
  }

  /** Null: see {@link #readRanges}. */
  RangeReads ranges() { return ranges; }

  /** Of a transaction that only reads a snapshot, between operations: nothing will be compared. */
  void forgetReads() {
    known.clear();
    cached.clear();
    cachedBytes = 0;
    readBytes = 0;
    largestBytes = 0;
  }

  /** For snapshot isolation, before the commit: of the units that it has only read, it rests on these alone. */
  void restOnlyOn(Predicate<byte[]> locked) {
    // A rollback to a savepoint may have undone a write.
    for (Unit unit : known.values()) unit.written = false;
    for (OverlayCursor.Entry entry : written()) known.get(Bytes.of(units.startOf(entry.key()))).written = true;
    for (Unit unit : known.values()) unit.touched &= unit.written || locked.test(unit.start);
  }

  long asOf() { return asOf; }

  /**
   * The operation may go through all regions: whoever runs it keeps others from writing there meanwhile.
   *
   * @param clearing and delete ranges
   */
  void overlook(boolean clearing) {
    mayClear = clearing;
    overview = new ScannedKeyspace(this::miss);
  }

  ScannedKeyspace overview() { return overview; }

  /** What the last run has missed of the regions as a whole; null: nothing. */
  ScannedKeyspace.Missing missing() {
    return overview == null ? null : overview.missing();
  }

  /** The unit's first key is going to be read. */
  void want(byte[] key) {
    Bytes unit = Bytes.of(units.startOf(key));
    Unit its = known.get(unit);
    if (its == null || its.isEvicted()) wanted.putIfAbsent(unit, ReadUnits.Wanted.first(unit.array()));
  }

  /** Instead of {@link #want}, before anything is read: the operation runs as if the unit were absent. */
  void assumeAbsent(byte[] key) {
    blind = true;
    known.computeIfAbsent(Bytes.of(units.startOf(key)), start -> new Unit(start.array())).assumed = true;
  }

  /** True if units are {@linkplain #assumeAbsent assumed to be absent}. */
  boolean isBlind() { return blind; }

  /**
   * After a blind run: whether it would have done the same over any plain values, apart from counting new units. Notifications would say that the keys are
   * new, and unique ids must come from the regions.
   */
  boolean onlyWrotePlainValues() {
    if (!following().isEmpty() || !reminders().isEmpty() || uniqueIds > 0 || !regions().isEmpty()) return false;
    List<OverlayCursor.Entry> written = written();
    for (OverlayCursor.Entry entry : written) {
      if (!known.containsKey(Bytes.of(entry.key())) || entry.value() == null
          || !units.isPlain(entry.key(), entry.value()))
        return false;
    }
    return wrote() && written.size() == known.size();
  }

  /** The operation reads its units after all. */
  void forgetAssumptions() {
    blind = false;
    known.clear();
    wanted.clear();
  }

  /** After each phase of reading. @param all it was the first, and all units had their values when it began */
  void readStable(boolean all) {
    stable = all;
  }

  /** True if the last run saw the state of one moment: the one at which its only reading began. A unit may have expired since, though. */
  boolean isSnapshot() {
    if (!stable) return false;
    for (Unit unit : known.values())
      if (unit.value == null || !units.isUnexpired(unit.start, unit.value, nowMillis)) return false;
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
    Unit unit = known.get(Bytes.of(start));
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
  void evictIfFull() {
    if (ranges != null) ranges.dropPages();
    if (cachedBytes <= CACHED_BYTES_MAX) return;
    for (Unit unit : cached) {
      unit.value = null;
      unit.rows = null;
    }
    cached.clear();
    cachedBytes = 0;
    largestBytes = 0;
  }

  /** The unit's first key is going to be read, whether it is known or not. */
  void wantAgain(byte[] key) {
    wanted.computeIfAbsent(Bytes.of(units.startOf(key)), unit -> ReadUnits.Wanted.first(unit.array()));
  }

  /** What has to be read before the operation can run on; asked for once. */
  List<ReadUnits.Wanted> wanted() {
    List<ReadUnits.Wanted> all = List.copyOf(wanted.values());
    wanted.clear();
    return all;
  }

  /** Takes up what was read. False: something that was known before has changed since. */
  boolean learn(ReadUnits reading) {
    boolean same = true;
    readings++;
    for (ReadUnits.Seen seen : reading.seen()) {
      long bytes = bytesOf(seen);
      readBytes += bytes;
      cachedBytes += bytes;
      Unit unit = known.computeIfAbsent(Bytes.of(seen.unit()), start -> new Unit(start.array()));
      if (unit.value != null) cachedBytes -= unit.value.length;
      cached.add(unit);
      // Rows may be read on a worker, which does not know when an absent key was deleted. The comparison at the end is made on the loop.
      boolean staysAbsent = unit.reading != 0 && !unit.there() && seen.value() == null && seen.rows() != null
          && seen.version().commitTs() == 0;
      if (unit.reading != 0 && !staysAbsent && !unit.isAs(seen)) {
        same = false;
        changes++;
        unit.rows = null;
      }
      unit.value = seen.value();
      unit.valueBytes = seen.value() == null ? -1 : seen.value().length;
      if (!staysAbsent) unit.commitTs = seen.version().commitTs();
      unit.reading = readings;
      if (seen.rows() == null) continue;
      if (unit.rows == null) unit.rows = new UnitRows();
      unit.rows.learn(seen.covered(), seen.rows());
      largestBytes = Math.max(largestBytes, unit.rows.bytes());
    }
    learnClock(reading);
    return same;
  }

  /** Takes up only the region's clock and unique ids. */
  void learnClock(ReadUnits reading) {
    advanceClock(reading.clockMillis());
    uniqueIdsFrom = Math.max(uniqueIdsFrom, reading.uniqueId());
  }

  void learn(ReadRange page) {
    ranges.learn(page);
    advanceClock(page.clockMillis());
  }

  /** Names its records: regions refuse a prewrite that is old by their clocks. */
  long clockMillis() {
    return Math.max(clockMillis, nowMillis());
  }

  /** How often a unit was read again and found changed. */
  long changes() { return changes; }

  void learn(RegionScan regionScan) {
    overview.learn(regionScan);
    advanceClock(regionScan.clockMillis());
  }

  private static long bytesOf(ReadUnits.Seen seen) {
    long bytes = UNIT_BYTES + seen.unit().length + (seen.value() == null ? 0 : seen.value().length);
    if (seen.rows() != null) for (ReadUnits.Row row : seen.rows()) bytes += row.key().length + row.value().length;
    return bytes;
  }

  /** What was ever read and is written, roughly. */
  long bytes() {
    return readBytes + writtenBytes + (ranges == null ? 0 : ranges.bytes());
  }

  /** Of the values and rows that are in memory. */
  long heldBytes() { return cachedBytes; }

  /** What was read of the unit of which most was. */
  long largestBytes() { return largestBytes; }

  /** After the outcome. */
  void forgetWrites() { clear(); }

  /** The operation begins from its start. */
  void begin() {
    clear();
    writtenBytes = 0;
    resetCounters.clear();
    staged.clear();
    if (overview != null) overview.begin();
    for (Unit unit : known.values()) {
      unit.touched = false;
      unit.written = false;
    }
    random = new SplittableRandom(seed);
    uniqueIds = 0;
  }

  // ---- long operations

  /**
   * Before each run on the loop.
   *
   * @param mayLeave the operation can be run again off the loop
   * @param runs     that it has had on the loop
   */
  void runOnLoop(boolean mayLeave, int runs) {
    loopRowsMax = mayLeave ? spentRows() + LOOP_ROWS_MAX : Long.MAX_VALUE;
    leavesLoop = mayLeave && runs + 1 >= LOOP_RUNS_MAX;
  }

  /** After a run on the loop has thrown {@link NotInMemory}: whether the next one belongs on a worker. */
  boolean leavesLoop() {
    return leavesLoop || loopRowsMax != Long.MAX_VALUE
        && cachedBytes + (ranges == null ? 0 : ranges.pageBytes()) > CACHED_BYTES_MAX;
  }

  /** On the worker, right before the operation starts. */
  void runOffLoop(OffLoopRun run) {
    offLoop = run;
    frozenMillis = nowMillis;
    loopRowsMax = Long.MAX_VALUE;
  }

  void endOffLoop() {
    offLoop = null;
    busy = null;
  }

  /** Its node has not compared its clock yet, so the first time that it learns replaces the one that it began with. */
  void distrustClock() {
    clockMayBeWrong = true;
  }

  /** To the time of its node, if that is known. */
  void advanceClock(Loop loop) {
    if (loop.timeTrust() != TimeTrust.UNKNOWN) advanceClock(loop.wallMillis());
  }

  void advanceClock(long millis) {
    if (asOf == 0) nowMillis = clockMayBeWrong ? millis : Math.max(nowMillis, millis);
    else clockMillis = Math.max(clockMillis, millis);
    clockMayBeWrong = false;
  }

  @Override
  public boolean hasTime() { return offLoop != null; }

  @Override
  public void rejectWaiters(String reason) { if (supports(Feature.BUSY_TRANSACTIONS)) busy = reason; }

  /** The error that heartbeats carry for waiting operations; null: they may wait. Any thread. */
  String busy() {
    return busy;
  }

  @Override
  public void takeTime() {
    if (loopRowsMax == Long.MAX_VALUE) return;
    leavesLoop = true;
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
  void stageIn(Stages ofOperation, long aboveBytes) {
    stages = ofOperation;
    bytesAtOnceMax = aboveBytes;
  }

  @Override
  public long bytesAtOnceMax() { return bytesAtOnceMax; }

  @Override
  public List<StagedWrite.Done> staged() { return staged; }

  @Override
  public StagedWrite.Done stage(StagedWrite write) {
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
  List<Unit> touched() {
    List<Unit> touched = new ArrayList<>(known.size());
    for (Unit unit : known.values()) if (unit.touched) touched.add(unit);
    return touched;
  }

  /** Through which the last run has gone. */
  List<ScannedKeyspace.Region> regions() {
    return overview == null ? List.of() : overview.touched();
  }

  /** The one of these that has the unit; null: none. */
  ScannedKeyspace.Region regionOf(Unit unit) {
    return overview == null ? null : overview.touchedWith(unit.start);
  }

  /** The greatest that was given out; 0: none was. */
  long lastUniqueId() {
    return uniqueIds == 0 ? 0 : uniqueIdsFrom + uniqueIds;
  }

  private Unit touch(byte[] start) {
    Unit unit = known.get(Bytes.of(start));
    while (unit == null || unit.isEvicted()) {
      wanted.putIfAbsent(Bytes.of(start), ReadUnits.Wanted.first(start));
      if (offLoop != null && overview != null) overview.readAhead(start).forEach(this::want);
      miss();
      unit = known.get(Bytes.of(start));
    }
    unit.touched = true;
    return unit;
  }

  /** The unit's rows, of which this key is known: whether there is one, and what it holds. */
  private UnitRows rowsAt(byte[] start, byte[] key) {
    Unit unit = known.get(Bytes.of(start));
    UnitRows rows = unit == null || unit.rows == null ? new UnitRows() : unit.rows;
    if (Arrays.equals(rows.knownUntil(key), key)) {
      byte[] end = units.endOf(start);
      wanted.put(Bytes.of(start), paged ? rows.next(start, end, key) : ReadUnits.Wanted.whole(start, end));
      miss();
      return rowsAt(start, key);
    }
    unit.touched = true;
    return rows;
  }

  @Override
  protected byte[] stored(byte[] key) {
    byte[] start = units.startOf(key);
    return Arrays.equals(start, key) ? touch(start).value : rowsAt(start, key).rows().get(key);
  }

  @Override
  protected Cursor storedIn(KeyRange range, Direction direction) {
    if (range.isEmpty()) return NOTHING;
    if (ranges != null && units.ordered().contains(range)) return ranges.cursor(range, direction);
    byte[] start = units.startOf(range.start());
    KeyRange unit = new KeyRange(start, units.endOf(start));
    if (!unit.contains(range)) return walk(range, direction);
    UnitRows rows = rowsAt(start, range.start());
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
        UnitRows rows = rowsAt(unit, rest.start());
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
    touch(units.startOf(key)).written = true;
    writtenBytes += key.length + value.length;
    if (offLoop != null) offLoop.memory().write(KeyState.sizeBytes(key, value));
  }

  @Override
  public Version version(byte[] key) {
    long commitTs = touch(units.startOf(key)).commitTs;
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
  RegionWideChange clearanceOf(KeyRange region) {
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

  @Override
  public Optional<LeaderDuties> leader() { return Optional.empty(); }

  @Override
  public long expiryMillis() { return nowMillis(); }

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

  /** Rows arrive in pages of limited size. */
  @Override
  public Cursor scanBounded(KeyRange range) { return scan(range, Direction.FORWARD); }

  /** A run that is abandoned ends at its next miss. */
  @Override
  public boolean isCancelled() { return false; }
}
