package io.vertikv.txn.coordinate.gather;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.coordinate.step.CommitPhase;
import io.vertikv.txn.region.direct.CopiedRow;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** The units that a {@link GatheredTx} has read, guessed or taken from earlier transactions, and which of them a later reading has found changed. */
public final class KnownUnits {
  /** Objects of one that is known. */
  static final int UNIT_BYTES = 200;

  private final KeyUnits units;
  private final GatheredClock clock;
  /** By which the units are placed: all regions that are asked must have them. */
  private final BooleanSupplier wrote;
  private SharedSettings settings;
  private final Map<Bytes, GatheredUnit> known = new LinkedHashMap<>();
  private long readBytes;
  private long largestBytes;
  private long readings;
  private long changes;
  private boolean hasConditions;
  private boolean hasWatched;
  private boolean hasAwaited;
  /** The units read since the last eviction, and their bytes. */
  private final List<GatheredUnit> cached = new ArrayList<>();
  private long cachedBytes;
  /** Null: no rows of earlier transactions are used. */
  private RecentRows recentRows;
  /** Gives a unit that need not be read, or null. Null: the members do not share this transaction. */
  private Function<Bytes, GatheredUnit> carried;
  /** Gives the first key of a unit that a leader on this store has in memory, or null. */
  private Function<byte[], CopiedRow> copies = _ -> null;
  private final List<GatheredUnit> guessed = new ArrayList<>(0);
  private final List<GatheredUnit> outdated = new ArrayList<>(0);

  KnownUnits(KeyUnits units, SharedSettings settings, GatheredClock clock, BooleanSupplier wrote) {
    this.wrote = wrote;
    this.units = units;
    this.settings = settings;
    this.clock = clock;
  }

  SharedSettings settings() { return settings; }

  /** Between two runs: switches to other settings. False: a key that it has used may lie elsewhere under them, or its writes may be forbidden. */
  public boolean adopt(SharedSettings current) {
    KeyRange ordered = units.ordered();
    if (!all().stream().allMatch(unit -> ordered.contains(unit.start)) && !units.haveSameLayout(settings, current))
      return false;
    if (wrote.getAsBoolean() && !units.haveSameWriter(settings, current)) return false;
    settings = current;
    return true;
  }

  /** As {@link #adopt}, but also during a run, which has placed its keys already. */
  public boolean adoptSameLayout(SharedSettings current) {
    if (!units.haveSameLayout(settings, current) || !units.haveSameWriter(settings, current)) return false;
    settings = current;
    return true;
  }

  /** Before anything is read. @param idsFrom unique ids are greater; if that is above those of the regions, no reading has to change them */
  public void inherit(RecentRows rows, long idsFrom) {
    recentRows = rows;
    clock.beginIdsAfter(idsFrom);
  }

  /** Before anything is read: a unit that is not known is taken from an earlier batch, or else guessed. */
  public void share(Function<Bytes, GatheredUnit> fromEarlier) {
    carried = fromEarlier;
  }

  /** After {@link #share}, for members that write: a unit that no earlier batch holds is copied if possible. */
  public void copyFrom(Function<byte[], CopiedRow> localLeaders) {
    copies = localLeaders;
  }

  boolean isShared() { return carried != null; }

  /** Null: it is not known. */
  GatheredUnit get(Bytes start) { return known.get(start); }

  Collection<GatheredUnit> all() { return known.values(); }

  GatheredUnit getOrCarry(Bytes start) { return getOrCarry(start, false); }

  /** @param beforeRuns no run has used the time yet, so a copied row may advance it */
  GatheredUnit getOrCarry(Bytes start, boolean beforeRuns) {
    GatheredUnit unit = known.get(start);
    if (unit != null || carried == null) return unit;
    unit = carried.apply(start);
    if (unit != null) unit.rows = recentRows.take(unit);
    else unit = copy(start, beforeRuns);
    if (unit != null) known.put(start, unit);
    return unit;
  }

  /** Null: the unit has to be read. */
  private GatheredUnit copy(Bytes start, boolean beforeRuns) {
    CopiedRow row = copies.apply(start.array());
    if (row == null) return null;
    if (beforeRuns) clock.advance(row.clockMillis());
    if (!clock.admits(row)) return null;
    clock.learnUniqueId(row.uniqueId());
    GatheredUnit unit = new GatheredUnit(start.array());
    unit.setValue(row.value());
    unit.setVersion(row.commitTs());
    unit.reading = GatheredUnit.COPIED;
    if (row.value() != null) unit.rows = recentRows.take(start, row.commitTs());
    return unit;
  }

  GatheredUnit guess(byte[] start) {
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

  /** The readings that check what was guessed since the last call. */
  public List<ReadUnits.Wanted> guesses() {
    List<ReadUnits.Wanted> all = guessed.stream().map(unit -> ReadUnits.Wanted.first(unit.start)).toList();
    guessed.clear();
    return all;
  }

  void assumeAbsent(Bytes unit) {
    known.computeIfAbsent(unit, start -> new GatheredUnit(start.array())).assumed = true;
  }

  /** Before the first run of an open transaction. The commit rests on the unit, even if no operation touches it. */
  public void assume(UnitCondition condition) {
    GatheredUnit unit = new GatheredUnit(condition.unit());
    unit.setValue(condition.assumedValue());
    unit.condition = condition;
    unit.touched = true;
    known.put(Bytes.of(unit.start), unit);
    readBytes += UNIT_BYTES + unit.start.length + condition.value().length;
    cachedBytes += condition.value().length;
    hasConditions = true;
  }

  public boolean hasConditions() { return hasConditions; }

  /** False: no reading has found a unit {@linkplain GatheredUnit#awaited awaited}. */
  boolean hasAwaited() {
    return hasAwaited;
  }

  void watch(GatheredUnit unit) {
    unit.watched = true;
    hasWatched = true;
  }

  /** The units whose absent versions a reading must bring. */
  public List<byte[]> watchedAmong(List<ReadUnits.Wanted> wanted) {
    if (!hasWatched) return List.of();
    return wanted.stream().map(each -> known.get(Bytes.of(each.unit()))).filter(unit -> unit != null && unit.watched)
        .map(unit -> unit.start).toList();
  }

  void forgetAssumptions() {
    known.clear();
    guessed.clear();
  }

  /**
   * Takes up what was read. False: something that was known before has changed since.
   *
   * @param quiet the region has had no write since before the first reading of this round was sent
   */
  public boolean learn(ReadUnits reading, boolean quiet) {
    boolean same = true;
    boolean anyNew = false;
    readings++;
    for (ReadUnits.Seen seen : reading.seen()) {
      long bytes = bytesOf(seen);
      readBytes += bytes;
      cachedBytes += bytes;
      Bytes start = Bytes.of(seen.unit());
      GatheredUnit unit = known.computeIfAbsent(start, _ -> new GatheredUnit(seen.unit()));
      if (unit.value != null) cachedBytes -= unit.value.length;
      cached.add(unit);
      anyNew |= unit.reading == 0;
      // Rows may be read on a worker, which does not know when an absent key was deleted. The comparison at the end is made on the loop.
      boolean staysAbsent = unit.reading != 0 && !unit.there() && seen.value() == null && seen.rows() != null
          && seen.version().commitTs() == 0;
      long absentVersion = reading.absentVersion(seen);
      boolean mayHaveCome = unit.mustStayAbsent && (seen.value() != null || absentVersion != unit.absentVersion);
      if (mayHaveCome) unit.mustStayAbsent = false;
      unit.absentVersion = absentVersion;
      if (mayHaveCome || unit.reading != 0 && !staysAbsent && !unit.isAs(seen)) {
        same = false;
        changes++;
        outdate(unit);
      } else if (unit.guessed
          && (reading.isAwaited(seen) || (unit.there() ? !unit.isAs(seen) : seen.value() != null))) {
        outdate(unit);
      }
      unit.awaited = reading.isAwaited(seen);
      hasAwaited |= unit.awaited;
      unit.guessed = false;
      unit.setValue(seen.value());
      if (!staysAbsent) unit.setVersion(seen.version().commitTs());
      unit.reading = readings;
      unit.stable = quiet && seen.value() != null || reading.isStable(seen);
      if (unit.rows == null && unit.there() && recentRows != null) unit.rows = recentRows.take(start, unit.commitTs());
      if (seen.rows() == null) continue;
      if (unit.rows == null) unit.rows = new UnitRows();
      largestBytes = Math.max(largestBytes, unit.rows.bytes());
      unit.rows.learn(seen.covered(), seen.rows());
    }
    clock.learn(reading);
    if (anyNew) clock.noteFirstRead();
    return same;
  }

  private void outdate(GatheredUnit unit) {
    unit.rows = null;
    if (!unit.outdated) outdated.add(unit);
    unit.outdated = true;
  }

  private static long bytesOf(ReadUnits.Seen seen) {
    long bytes = UNIT_BYTES + seen.unit().length + (seen.value() == null ? 0 : seen.value().length);
    if (seen.rows() != null) for (ReadUnits.Row row : seen.rows()) bytes += row.key().length + row.value().length;
    return bytes;
  }

  /** How often a unit was read again and found changed. */
  public long changes() { return changes; }

  long readBytes() { return readBytes; }

  /** Of the values and rows that are in memory. */
  public long heldBytes() { return cachedBytes; }

  /** The most that was read of one unit, without its last page: that is read ahead, and the operation may need only its first row. */
  public long largestBytes() {
    return largestBytes;
  }

  /** Versions stay, so a unit that is read again is still compared with what the operation saw. */
  void evictIfFull() {
    if (cachedBytes <= GatheredTx.CACHED_BYTES_MAX) return;
    for (GatheredUnit unit : cached) {
      unit.value = null;
      unit.rows = null;
    }
    cached.clear();
    cachedBytes = 0;
    largestBytes = 0;
  }

  /** Of a transaction that only reads a snapshot, between operations: nothing will be compared. */
  public void forgetReads() {
    known.clear();
    cached.clear();
    cachedBytes = 0;
    readBytes = 0;
    largestBytes = 0;
  }

  /** Before the members run, or their units are read again. */
  public void beginPass() {
    for (GatheredUnit unit : outdated) unit.outdated = false;
    outdated.clear();
    clock.beginPass();
  }

  /** The units that readings have found changed since {@link #beginPass}. */
  public List<GatheredUnit> outdated() {
    return outdated;
  }

  /** After a reading: false if the runs before it have given out ids that a region has used, or have seen something that may have expired since. */
  public boolean keepsEarlierRuns() {
    if (clock.contradictsPass()) return false;
    if (clock.stoodStill()) return true;
    for (GatheredUnit unit : known.values())
      if (unit.touched && unit.value != null && !clock.isUnexpired(units, unit)) return false;
    return true;
  }

  /** True if these units had their values when their reading was sent, and have not expired since. */
  public boolean areSnapshot(List<GatheredUnit> seen) {
    for (GatheredUnit unit : seen)
      if (!unit.stable || unit.isEvicted() || unit.there() && !clock.isUnexpired(units, unit)) return false;
    return true;
  }

  /** No run has touched any. */
  void begin() {
    for (GatheredUnit unit : known.values()) {
      unit.touched = false;
      unit.written = false;
      unit.touchers = 0;
      unit.writers = 0;
      unit.aliveUntilMillis = GatheredClock.NEVER;
      unit.forgetWrites();
      unit.mustStayAbsent = false;
    }
  }

  /** What the last run rests on. */
  public List<GatheredUnit> touched() {
    List<GatheredUnit> touched = new ArrayList<>(known.size());
    for (GatheredUnit unit : known.values()) if (unit.touched) touched.add(unit);
    return touched;
  }

  /** The touched units that a prewrite has to check and hold. */
  public List<GatheredUnit> toHold() {
    List<GatheredUnit> held = touched();
    held.removeIf(unit -> !unit.written && units.isConstant(unit.start));
    return held;
  }

  /** After the last run, for a unit that was read: the prewrite keeps even readers from it. */
  public void holdAlone(Bytes start) {
    GatheredUnit unit = known.get(start);
    unit.touched = true;
    unit.written = true;
  }

  /** For snapshot isolation, before the commit: of the units that it has only read, it rests on these alone. */
  public void restOnlyOn(List<OverlayCursor.Entry> written, Predicate<byte[]> locked) {
    // A rollback to a savepoint may have undone a write.
    for (GatheredUnit unit : known.values()) unit.written = false;
    for (OverlayCursor.Entry entry : written) known.get(Bytes.of(units.startOf(entry.key()))).written = true;
    for (GatheredUnit unit : known.values()) unit.touched &= unit.written || locked.test(unit.start);
  }

  public List<GatheredUnit> unitsOf(Prewrite part) {
    List<GatheredUnit> ofPart = new ArrayList<>(part.held().size());
    for (Held held : part.held()) ofPart.add(known.get(Bytes.of(held.key())));
    return ofPart;
  }

  /** It is committed: its units become what it has made of them. */
  public void applyWrites(List<OverlayCursor.Entry> written, Function<Bytes, CommitPhase.Part> partOf) {
    for (OverlayCursor.Entry entry : written) {
      Bytes start = Bytes.of(units.startOf(entry.key()));
      GatheredUnit unit = known.get(start);
      unit.writtenBy(partOf.apply(start));
      unit.write(entry.key(), entry.value());
    }
  }

  /** Applies the writes of a joint commit to the units that {@link #keepRows} may keep. No later batch sees the others, since none stays held. */
  public void applyWrites(BufferedTx committed, long commitTs) {
    for (GatheredUnit unit : known.values()) {
      if (!unit.written || unit.rows == null && !unit.computed) continue;
      for (OverlayCursor.Entry entry : committed.writtenIn(new KeyRange(unit.start, units.endOf(unit.start)))) {
        unit.setVersion(commitTs);
        unit.write(entry.key(), entry.value());
      }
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
}
