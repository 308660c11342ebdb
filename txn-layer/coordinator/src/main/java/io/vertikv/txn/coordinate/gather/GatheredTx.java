package io.vertikv.txn.coordinate.gather;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.ChainedCursor;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.DelegatedCommand;
import io.vertikv.txn.Direction;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StageRecord;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.RegionWideChange;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.batch.EntryLimit;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.split.KeyUnits;
import io.vertikv.txn.stage.Stages;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * What an operation sees that runs over several regions: the units that were read for it from their leaders. What it misses it
 * asks for, by the same {@link NotInMemory} as at a region: {@link UnitAccess#wanted} says what, and the operation runs again from its start
 * once that is there. It notes which units the operation has touched: nothing of what that rests on may have changed when it
 * takes effect. In an {@code OffLoopRun} a miss blocks instead, and the operation continues.
 */
public final class GatheredTx extends BufferedTx {
  /** One call of {@link #countKey}. */
  public record KeyCount(byte[] key, int counter, long delta) {}

  /** Nothing lies in it. */
  private static final KeyRange NOWHERE = new KeyRange(new byte[]{0}, new byte[]{0});
  /** Beyond this nothing is kept for later transactions. */
  private static final long KEPT_BYTES_MAX = 4 << 20;
  /** Of values and rows, for an operation that may run long: beyond this it leaves the loop, and there it drops them and reads them again if needed. */
  public static final long CACHED_BYTES_MAX = 8L << 20;
  private static final Cursor NOTHING = new ChainedCursor(List.of(), null);

  private final KeyUnits units;
  private final long seed;
  private final ClusterVersion version;
  private final GatheredClock clock;
  private final KnownUnits known;
  private final UnitAccess access;
  private final RunPlace place;
  /** Null: the operations must not go through regions. */
  private ScannedKeyspace overview;
  /** Null: the operations cannot read ranges. */
  private RangeReads ranges;
  private RandomGenerator random;
  private long writtenBytes;
  /** It writes, although it reads a snapshot. */
  private boolean writesOnSnapshot;
  private Origin origin;
  private final BitSet resetCounters = new BitSet();
  private List<KeyCount> keyCounts = new ArrayList<>(0);
  /** Null: the operations cannot stage. */
  private Stages stages;
  private long bytesAtOnceMax = Long.MAX_VALUE;
  private final List<StagedWrite.Done> staged = new ArrayList<>(0);

  private Predicate<byte[]> delegable = _ -> false;
  private List<DelegatedCommand> delegated = List.of();
  private List<Long> writeDeadlines = List.of();

  /** @param nowMillis by the clock here; those of the regions may be ahead */
  public GatheredTx(KeyUnits units, SharedSettings settings, long nowMillis, long seed, ClusterVersion version) {
    this.version = version;
    this.units = units;
    this.seed = seed;
    this.clock = new GatheredClock(nowMillis, seed);
    this.known = new KnownUnits(units, settings, clock, this::wrote);
    this.place = new RunPlace(clock);
    this.access = new UnitAccess(units, known, clock, this::miss,
        unit -> hasTime() && overview != null ? overview.readAhead(unit) : List.of());
  }

  public GatheredClock clock() { return clock; }

  public KnownUnits known() { return known; }

  public UnitAccess access() { return access; }

  public RunPlace place() { return place; }

  @Override
  protected SharedSettings agreed() { return known.settings(); }

  @Override
  public boolean settingsMayBeStale() { return true; }

  @Override
  public boolean spansRegions() { return true; }

  /** The number of {@link #agreed}. */
  public long settingsNumber() {
    return agreed().number();
  }

  /** Before anything is read. */
  public void readAsOf(long ts, long millis) {
    clock.readAsOf(ts, millis);
    if (ranges != null) ranges.checkNothing();
  }

  /** With {@link #readAsOf}: snapshot isolation. */
  public void writeOnSnapshot() { writesOnSnapshot = true; }

  public boolean writesOnSnapshot() { return writesOnSnapshot; }

  public void attributeTo(Origin client) { origin = client; }

  /** The client of an open transaction; null unless that client tracks keys. */
  public Origin origin() {
    return origin;
  }

  /** Before anything is read: the operations may scan the {@linkplain KeyUnits#ordered ordered keys}. */
  public void readRanges() {
    ranges = new RangeReads(this::miss, seed);
  }

  /** Null: see {@link #readRanges}. */
  public RangeReads ranges() { return ranges; }

  /**
   * The operation may go through all regions: whoever runs it keeps others from writing there meanwhile.
   * The operation may also delete ranges.
   */
  public void overlook() {
    overview = new ScannedKeyspace(this::miss);
  }

  public ScannedKeyspace overview() { return overview; }

  /** What the last run has missed of the regions as a whole; null: nothing. */
  public ScannedKeyspace.Missing missing() {
    return overview == null ? null : overview.missing();
  }

  /** Through which the last run has gone. */
  public List<ScannedKeyspace.Region> regions() {
    return overview == null ? List.of() : overview.touched();
  }

  /** The one of these that has the unit; null: none. */
  public ScannedKeyspace.Region regionOf(GatheredUnit unit) {
    return overview == null ? null : overview.touchedWith(unit.start);
  }

  /** Off the loop this returns when some or all of what is wanted has been read. */
  private void miss() {
    if (!hasTime()) throw NotInMemory.INSTANCE;
    int before = known.all().size();
    evictIfFull();
    place.worker().fetch();
    place.worker().memory().write((long) KnownUnits.UNIT_BYTES * Math.max(1, known.all().size() - before));
  }

  /** See {@link KnownUnits#evictIfFull}; pages of ranges go in any case. */
  public void evictIfFull() {
    if (ranges != null) ranges.dropPages();
    known.evictIfFull();
  }

  /** What was ever read and is written, roughly. */
  public long bytes() {
    return known.readBytes() + writtenBytes + (ranges == null ? 0 : ranges.bytes());
  }

  /** True if all that it has done is in its units and writes, and takes little memory. */
  public boolean isSmallAndLocal() {
    return regions().isEmpty() && staged.isEmpty() && bytes() <= KEPT_BYTES_MAX;
  }

  /**
   * Before the prewrites are planned: gives them a deadline. Expiry changes no version until the sweep comes, and the sweep passes over locked keys. So a
   * later commit would act on a value that other clients have found expired, or even bring it back.
   *
   * @param excused units whose TTLs count only if the transaction removes or extends them
   */
  public void commitBeforeExpiry(Predicate<byte[]> excused) {
    clock.commitWhileAlive(Math.min(access.aliveUntilMillis(excused), outlastedMillis()));
  }

  /** As {@link #commitBeforeExpiry}, with all units and listed keys excused. */
  public void commitWithoutRevival() {
    clock.commitWhileAlive(outlastedMillis());
  }

  private long outlastedMillis() {
    long millis = GatheredClock.NEVER;
    for (GatheredUnit unit : known.all()) if (unit.written) millis = Math.min(millis, unit.outlastedMillis);
    return millis;
  }

  /** The last moment at which all rows are alive that it has read alive. */
  public long aliveUntilMillis() {
    return access.aliveUntilMillis(_ -> false);
  }

  /** True if a row that it has read alive has expired by the latest time that it knows. */
  public boolean hasOutlivedRead() {
    return aliveUntilMillis() < clock.nowMillis();
  }

  /** After a run during which its time stood still: true if it has read a unit for the first time when a row that it took for alive had expired. */
  public boolean hasReadOnAfterExpiry() {
    return aliveUntilMillis() < clock.lastFirstReadMillis();
  }

  @Override
  public void ignoreTtls(boolean on) { access.ignoreTtls(on); }

  @Override
  public void orderBefore(long deadline) {
    if (!writeDeadlines.contains(deadline))
      writeDeadlines = Stream.concat(writeDeadlines.stream(), Stream.of(deadline)).toList();
  }

  /** Of {@link #orderBefore}. That of a run that was undone stays, which can only cost an attempt. */
  public List<Long> writeDeadlines() {
    return writeDeadlines;
  }

  @Override
  public void reliesOnTtl(byte[] unit, long aliveUntilMillis) { access.reliesOnTtl(unit, aliveUntilMillis); }

  @Override
  protected void reminds(byte[] key, long newDueMillis) {
    writtenBytes += key.length;
    if (hasTime()) place.worker().memory().write(EntryLimit.heapBytesOfReminder(key));
    GatheredUnit unit = newDueMillis == 0 ? null : known.get(Bytes.of(units.startOf(key)));
    if (unit == null || unit.ownTtlMillis <= newDueMillis) return;
    long before = unit.ownTtlMillis;
    unit.ownTtlMillis = newDueMillis;
    undoBy(() -> unit.ownTtlMillis = before);
  }

  /** After the outcome. */
  public void forgetWrites() {
    clear();
    keyCounts.clear();
    delegated = List.of();
  }

  /** The operation begins from its start. */
  public void begin() {
    forgetWrites();
    writtenBytes = 0;
    writeDeadlines = List.of();
    resetCounters.clear();
    staged.clear();
    if (overview != null) overview.begin();
    known.begin();
    random = new SplittableRandom(seed);
    clock.keepIds(0);
  }

  // ---- members of a batch

  public RunFootprint beginMember(long memberSeed) {
    RunFootprint footprint = new RunFootprint(savepoint(), following().size(), clock.idsGiven(), writtenBytes);
    random = new SplittableRandom(memberSeed);
    access.beginMember(footprint);
    place.beginMember();
    if (overview != null) overview.begin();
    return footprint;
  }

  /** The member has run to its end. */
  public void endMember() {
    RunFootprint footprint = access.footprint();
    footprint.wrote = savepoint() > footprint.savepoint;
    footprint.followingEnd = following().size();
  }

  /** Of the last run that has not been undone. */
  public void undo(RunFootprint last) {
    rollbackTo(last.savepoint);
    dropFollowing(last.following);
    clock.keepIds(last.uniqueIds);
    writtenBytes = last.writtenBytes;
    last.withdraw();
    if (overview != null) overview.begin();
  }

  public long writtenBytes() { return writtenBytes; }

  /** After a miss in a shared batch: no reading would help the member there. */
  public boolean needsOwnBatch() {
    return place.needsOwnBatch() || missing() != null;
  }

  /** An operation of an open transaction is answered at once, so only the run of a batch's member is. */
  @Override
  public boolean isProvisional() { return access.footprint() != null; }

  @Override
  public void awaitProvisional(Consumer<Runnable> whenEnded) { place.await(whenEnded); }

  // ---- long operations

  /** After a run on the loop has thrown {@link NotInMemory}: whether the next one belongs on a worker. */
  public boolean leavesLoop() {
    return place.leavesLoop(known.heldBytes() + (ranges == null ? 0 : ranges.pageBytes()) > CACHED_BYTES_MAX);
  }

  @Override
  public boolean hasTime() { return place.worker() != null; }

  @Override
  public void rejectWaiters(String reason) { place.rejectWaiters(reason); }

  @Override
  public void takeTime() { place.takeTime(); }

  @Override
  public void spend(long rows) {
    super.spend(rows);
    place.spent(spentRows());
  }

  @Override
  public void keep(long bytes) {
    if (hasTime()) place.worker().memory().keep(bytes);
    else if (bytes > CACHED_BYTES_MAX) takeTime();
  }

  @Override
  public void dropKept() { if (hasTime()) place.worker().memory().dropKept(); }

  // ---- commands that the leaders run

  /** Before the first run of an operation that has the transaction to itself, and closes no region. */
  public void delegateIf(Predicate<byte[]> ofUnit) {
    delegable = ofUnit;
  }

  @Override
  public boolean mayDelegate(byte[] unit) { return delegable.test(unit); }

  @Override
  public void delegate(List<DelegatedCommand> commands) {
    List<DelegatedCommand> before = delegated;
    delegated = new ArrayList<>(before);
    delegated.addAll(commands);
    undoBy(() -> delegated = before);
  }

  /** In their order. */
  public List<DelegatedCommand> delegated() { return delegated; }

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
    if (known.isShared()) throw place.toOwnBatch();
    // The commit would delete the staged rows with the range.
    if (stages == null || isDeleted(write.recordKey(0))) return null;
    StagedWrite.Done done = stages.find(write, this, this::isUsable);
    if (done == null) {
      // After a miss that the operation has passed over, it may ask for the wrong thing.
      if (access.wantedCount() == 0) stages.want(write);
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
    access.touch(units.startOf(key));
    return StageRecord.decode(access.touch(key).value);
  }

  // ---- keys and regions

  @Override
  public void prefetch(Iterable<byte[]> keys) { access.prefetch(keys); }

  @Override
  protected byte[] stored(byte[] key) { return access.stored(key); }

  @Override
  protected void readsOwn(byte[] key) { if (known.hasAwaited()) access.touchIfAwaited(key); }

  @Override
  protected Cursor storedIn(KeyRange range, Direction direction) {
    if (range.isEmpty()) return NOTHING;
    if (ranges != null && units.ordered().contains(range)) {
      Cursor rows = ranges.cursor(range, direction);
      return clock.asOf() == 0 ? access.notingTtls(rows) : rows;
    }
    byte[] start = units.startOf(range.start());
    if (new KeyRange(start, units.endOf(start)).contains(range)) return access.scan(start, range, direction);
    if (direction == Direction.BACKWARD || overview == null || !range().contains(range)) throw SpansUnits.INSTANCE;
    return overview.scan(range);
  }

  @Override
  protected void writes(byte[] key, byte[] value) {
    access.write(key, value);
    writtenBytes += key.length + value.length;
    if (hasTime()) place.worker().memory().write(KeyState.sizeBytes(key, value));
  }

  @Override
  public Version version(byte[] key) {
    GatheredUnit unit = access.touch(units.startOf(key));
    // Its version would be that of this batch's commit.
    if (access.footprint() != null && access.footprint().followsWriterOf(unit)) throw place.toOwnBatch();
    if (unit.guessed || unit.commitTs() == Version.UNDECIDED) {
      access.wantAgain(key);
      miss();
    }
    long commitTs = unit.commitTs();
    return () -> commitTs;
  }

  @Override
  public long[] absentVersions(List<byte[]> keys) {
    List<GatheredUnit> watched = keys.stream().map(access::touch).toList();
    for (GatheredUnit unit : watched) {
      if (access.footprint() != null && access.footprint().followsWriterOf(unit)) throw place.toOwnBatch();
      known.watch(unit);
    }
    while (wantAbsentVersions(watched)) miss();
    return watched.stream().mapToLong(unit -> unit.absentVersion).toArray();
  }

  /** False: all are known. */
  private boolean wantAbsentVersions(List<GatheredUnit> watched) {
    List<GatheredUnit> missing = watched.stream().filter(unit -> unit.absentVersion == 0).toList();
    for (GatheredUnit unit : missing) access.wantAgain(unit.start);
    return !missing.isEmpty();
  }

  /** Only a success is checked again. A version that a leader does not keep may differ at each reading, so a check of it might never pass. */
  @Override
  public boolean stayedAbsent(List<byte[]> keys, long[] versions) {
    if (!super.stayedAbsent(keys, versions)) return false;
    for (byte[] key : keys) known.get(Bytes.of(key)).mustStayAbsent = true;
    return true;
  }

  @Override
  public KeyRange range() { return overview != null ? units.walkable() : ranges != null ? units.ordered() : NOWHERE; }

  @Override
  public boolean supports(Feature feature) { return version.supports(feature); }

  @Override
  public long nowMillis() { return clock.nowMillis(); }

  @Override
  public long uniqueId() { return clock.uniqueId(); }

  @Override
  public long newGeneration() { return clock.newGeneration(); }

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

  @Override
  public void countKey(byte[] key, int counter, long delta) {
    count(counter, delta);
    keyCounts.add(new KeyCount(key, counter, delta));
    undoBy(() -> keyCounts.removeLast());
  }

  /** The part of {@link #counts} that belongs to keys. */
  public List<KeyCount> keyCounts() { return keyCounts; }

  private void forgetKeyCounts(int counter) {
    if (keyCounts.stream().noneMatch(count -> count.counter() == counter)) return;
    List<KeyCount> before = keyCounts;
    keyCounts = new ArrayList<>(before);
    keyCounts.removeIf(count -> count.counter() == counter);
    undoBy(() -> keyCounts = before);
  }

  /** In each region on its own: nobody need know what they have counted. */
  @Override
  public void resetCounter(int counter) {
    requireAllClosed();
    count(counter, -counted(counter));
    forgetKeyCounts(counter);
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
    // The last region would refuse it only after the commit.
    requireEnd(range);
    requireAllClosed();
    deleteAllIn(range);
  }

  @Override
  public void settle(SharedSettings next) {
    requireAllClosed();
    super.settle(next);
  }

  private void requireAllClosed() {
    if (overview == null) throw SpansUnits.INSTANCE;
    overview.all();
  }
}
