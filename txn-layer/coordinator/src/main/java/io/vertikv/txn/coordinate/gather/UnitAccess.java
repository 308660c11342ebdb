package io.vertikv.txn.coordinate.gather;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.ChainedCursor;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.split.KeyUnits;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Serves the reads of a {@link GatheredTx} from the {@link KnownUnits}: it marks the units that a run touches, and collects what the run misses. */
public final class UnitAccess {
  /** Of one member of a shared batch: with more it waits for a reading. */
  private static final int GUESSES_MAX = 64;
  /** Of the single rows in one reading, roughly. */
  private static final int PREFETCHED_KEY_BYTES_MAX = 1 << 20;

  private final KeyUnits units;
  private final KnownUnits known;
  private final GatheredClock clock;
  private final Runnable miss;
  private final Function<byte[], List<byte[]>> readAhead;
  /** By unit. */
  private final Map<Bytes, ReadUnits.Wanted> wanted = new LinkedHashMap<>();
  private boolean blind;
  /** How many calls of {@link #ignoreTtls} are in force. */
  private int ignoringTtls;
  /** As {@link GatheredUnit#aliveUntilMillis}, for the rows of range reads and the keys that were listed. */
  private long rangesAliveUntilMillis = GatheredClock.NEVER;
  /** Of the member that runs; null in an open transaction. */
  private RunFootprint footprint;

  /**
   * @param miss      returns when some or all of what is {@link #wanted} has been read, or throws
   * @param readAhead the keys that are worth reading together with a unit that is missed
   */
  UnitAccess(KeyUnits units, KnownUnits known, GatheredClock clock, Runnable miss,
      Function<byte[], List<byte[]>> readAhead) {
    this.units = units;
    this.known = known;
    this.clock = clock;
    this.miss = miss;
    this.readAhead = readAhead;
  }

  /** The unit's first key is going to be read. */
  public void want(byte[] key) {
    want(Bytes.of(units.startOf(key)));
  }

  public void want(Bytes start) { want(start, false); }

  /** As {@link #want(Bytes)}, before all runs, so a row that is copied may advance the transaction's time. */
  public void wantBeforeRuns(Bytes start) {
    want(start, true);
  }

  private void want(Bytes start, boolean beforeRuns) {
    GatheredUnit its = known.getOrCarry(start, beforeRuns);
    if (its == null || its.isEvicted()) wanted.putIfAbsent(start, ReadUnits.Wanted.first(start.array()));
  }

  /** The unit's first key is going to be read, whether it is known or not. */
  public void wantAgain(byte[] key) {
    wanted.computeIfAbsent(Bytes.of(units.startOf(key)), unit -> ReadUnits.Wanted.first(unit.array()));
  }

  /** A script that has missed the rows of one collection will probably miss those of the others that it names. */
  public void wantFirstRows(Bytes start) {
    GatheredUnit unit = known.get(start);
    if (unit == null || unit.value == null || unit.rows != null || !units.hasRows(unit.start, unit.value))
      return;
    wanted.putIfAbsent(start, UnitRows.beginning(unit.start, units.endOf(unit.start)));
  }

  /** The first rows of the collections that were guessed wrongly. Without them the next run would probably end in a miss. */
  public List<ReadUnits.Wanted> rowsOfWrongGuesses() {
    for (GatheredUnit unit : known.outdated()) if (unit.computed) wantFirstRows(Bytes.of(unit.start));
    return wanted();
  }

  public int wantedCount() { return wanted.size(); }

  /** What has to be read before the operation can run on; asked for once. */
  public List<ReadUnits.Wanted> wanted() {
    List<ReadUnits.Wanted> all = List.copyOf(wanted.values());
    wanted.clear();
    return all;
  }

  /** Instead of {@link #want}, before anything is read: the operation runs as if the unit were absent. */
  public void assumeAbsent(Bytes unit) {
    blind = true;
    known.assumeAbsent(unit);
  }

  /** True if units are {@linkplain #assumeAbsent assumed to be absent}. */
  public boolean isBlind() { return blind; }

  /**
   * After a blind run: whether it would have done the same over any plain values, apart from counting new units. Notifications would say that the keys are
   * new, and unique ids must come from the regions.
   */
  public boolean onlyWrotePlainValues(BufferedTx run) {
    if (!run.following().isEmpty() || !run.reminders().isEmpty() || clock.idsGiven() > 0) return false;
    List<OverlayCursor.Entry> written = run.written();
    for (OverlayCursor.Entry entry : written) {
      GatheredUnit unit = known.get(Bytes.of(entry.key()));
      // A region counts only assumed units. After a swap of databases, an operation uses other units than it has named.
      if (unit == null || !unit.assumed) return false;
      if (entry.value() == null || !units.isPlain(entry.key(), entry.value())) return false;
    }
    return run.wrote() && written.size() == known.touched().size();
  }

  /** The operation reads its units after all. */
  public void forgetAssumptions() {
    if (!blind) return;
    blind = false;
    known.forgetAssumptions();
    wanted.clear();
  }

  void prefetch(Iterable<byte[]> keys) {
    for (byte[] key : keys) {
      want(key);
      if ((long) wanted.size() * key.length < PREFETCHED_KEY_BYTES_MAX) wantRow(key);
    }
    if (!wanted.isEmpty()) miss.run();
  }

  private void wantRow(byte[] key) {
    byte[] start = units.startOf(key);
    if (Arrays.equals(start, key)) return;
    GatheredUnit unit = known.get(Bytes.of(start));
    // Rows under a new unique id have other keys in each run. Only a page covers those too.
    if (unit != null && unit.written && clock.idsGiven() > 0) return;
    if (unit == null || unit.rows == null || Arrays.equals(unit.rows.knownUntil(key), key))
      wanted.putIfAbsent(Bytes.of(key), UnitRows.single(start, key));
  }

  RunFootprint footprint() { return footprint; }

  void beginMember(RunFootprint run) {
    footprint = run;
    ignoringTtls = 0;
    // Only a member that runs alone lists keys.
    rangesAliveUntilMillis = GatheredClock.NEVER;
  }

  GatheredUnit touch(byte[] start) {
    GatheredUnit unit = known.getOrCarry(Bytes.of(start));
    // A node drops its loaded libraries when it finds none.
    if (unit == null && known.isShared() && footprint.guesses < GUESSES_MAX && !units.isReadMostly(start))
      unit = known.guess(start);
    while (unit == null || unit.isEvicted()) {
      wanted.putIfAbsent(Bytes.of(start), ReadUnits.Wanted.first(start));
      readAhead.apply(start).forEach(this::want);
      miss.run();
      unit = known.get(Bytes.of(start));
    }
    return touched(unit);
  }

  /**
   * For a read of a key that was written, perhaps by an earlier member. The footprint must show that the run has seen what a blocked client is to take
   * first. The write has touched the unit already, so the transaction rests on nothing more.
   */
  void touchIfAwaited(byte[] key) {
    GatheredUnit unit = known.get(Bytes.of(units.startOf(key)));
    if (unit.awaited) touched(unit);
  }

  private GatheredUnit touched(GatheredUnit unit) {
    unit.touched = true;
    if (footprint != null) footprint.touch(unit);
    return unit;
  }

  void write(byte[] key, byte[] value) {
    GatheredUnit unit = touch(units.startOf(key));
    unit.written = true;
    if (footprint != null) footprint.write(unit);
    // A deletion brings nothing back. Nor does a write that has not relied on a running TTL.
    if (value.length > 0 && unit.aliveUntilMillis != GatheredClock.NEVER && notesTtls(unit))
      noteOutlasted(unit, key, value);
  }

  /** See {@link io.vertikv.txn.Execution#ignoreTtls}. It ends at the latest when the next member begins. */
  void ignoreTtls(boolean on) {
    ignoringTtls += on ? 1 : -1;
  }

  /** The value of a condition is not a stored one. */
  private boolean notesTtls(GatheredUnit unit) {
    return ignoringTtls == 0 && unit.value != null && (unit.condition == null || unit.reading != 0);
  }

  /** Notes the TTL of the committed row, if that row is alive or was when it was read, and the new value outlasts it. */
  private void noteOutlasted(GatheredUnit unit, byte[] key, byte[] value) {
    boolean isFirst = Arrays.equals(key, unit.start);
    byte[] row = isFirst ? unit.value : unit.rows == null ? null : unit.rows.rows().get(key);
    long before = row == null ? 0 : units.expireAtMillis(unit.start, unit.value, key, row);
    if (before == 0 || before < Math.min(clock.nowMillis(), unit.aliveUntilMillis)) return;
    long after = units.expireAtMillis(unit.start, isFirst ? value : unit.value, key, value);
    if (after == 0 || after > before) unit.outlastedMillis = Math.min(unit.outlastedMillis, before);
  }

  byte[] stored(byte[] key) {
    byte[] start = units.startOf(key);
    if (Arrays.equals(start, key)) {
      GatheredUnit unit = touch(start);
      if (notesTtls(unit)) noteRead(unit, unit.value, key, unit.value);
      return unit.value;
    }
    byte[] row = rowsAt(start, key, false).rows().get(key);
    GatheredUnit unit = known.get(Bytes.of(start));
    if (row != null && notesTtls(unit)) noteRead(unit, unit.value, key, row);
    return row;
  }

  /** @param first the value under the unit's first key */
  private void noteRead(GatheredUnit unit, byte[] first, byte[] key, byte[] row) {
    unit.aliveUntilMillis = noteTtl(unit.aliveUntilMillis, units.expireAtMillis(unit.start, first, key, row));
  }

  /** A TTL that the transaction has set itself does not count: it would end anew in each attempt. */
  void reliesOnTtl(byte[] start, long aliveUntilMillis) {
    if (ignoringTtls > 0) return;
    GatheredUnit unit = known.get(Bytes.of(start));
    if (unit == null) rangesAliveUntilMillis = noteTtl(rangesAliveUntilMillis, aliveUntilMillis);
    else if (aliveUntilMillis < unit.ownTtlMillis)
      unit.aliveUntilMillis = noteTtl(unit.aliveUntilMillis, aliveUntilMillis);
  }

  /** Returns the earlier of the two ends, unless the TTL is not running. */
  private long noteTtl(long soFarMillis, long expireAtMillis) {
    if (expireAtMillis == 0 || expireAtMillis < clock.nowMillis()) return soFarMillis;
    if (footprint != null) footprint.noteTtl(expireAtMillis);
    return Math.min(soFarMillis, expireAtMillis);
  }

  /** Returns a cursor over the same rows of a range read that notes their TTLs. */
  Cursor notingTtls(Cursor ofRange) {
    return new NotingCursor(ofRange, (key, row) -> {
      if (Arrays.equals(units.startOf(key), key))
        rangesAliveUntilMillis = noteTtl(rangesAliveUntilMillis, units.expireAtMillis(key, row, key, row));
    });
  }

  /** The last moment at which all rows are alive that were alive when they were read. @param excused units that do not count */
  long aliveUntilMillis(Predicate<byte[]> excused) {
    long millis = rangesAliveUntilMillis;
    for (GatheredUnit unit : known.all())
      if (unit.aliveUntilMillis < millis && !excused.test(unit.start)) millis = unit.aliveUntilMillis;
    return millis;
  }

  /** The unit's rows, of which this key is known: whether there is one, and what it holds. */
  private UnitRows rowsAt(byte[] start, byte[] key, boolean scans) {
    GatheredUnit unit = known.getOrCarry(Bytes.of(start));
    UnitRows rows = unit == null || unit.rows == null ? new UnitRows() : unit.rows;
    if (Arrays.equals(rows.knownUntil(key), key)) {
      if (unit == null || !isOfNewId(start, key)) {
        wantRows(start, key, rows, scans);
        miss.run();
        return rowsAt(start, key, scans);
      }
      rows.learnEmpty(units.rowsOfSameId(start, key));
      unit.rows = rows;
    }
    touched(unit);
    return rows;
  }

  /** Nothing is stored under a generation that this transaction has given out. */
  private boolean isOfNewId(byte[] start, byte[] key) {
    return clock.idsGiven() > 0 && clock.hasGiven(units.uniqueIdOf(start, key));
  }

  /** The members of a shared batch miss many places at once, so each gets little. */
  private void wantRows(byte[] start, byte[] key, UnitRows rows, boolean scans) {
    byte[] end = units.endOf(start);
    if (!known.isShared()) {
      wanted.put(Bytes.of(start), rows.next(start, end, key));
    } else {
      if (rows.isUnread()) wanted.put(Bytes.of(start), UnitRows.beginning(start, end));
      wanted.put(Bytes.of(key), scans ? rows.nextSmall(start, end, key) : UnitRows.single(start, key));
    }
  }

  /** Of a range that is not empty and lies in the unit with this first key. */
  Cursor scan(byte[] start, KeyRange range, Direction direction) {
    Cursor rows = scanRows(start, range, direction);
    GatheredUnit unit = known.get(Bytes.of(start));
    // The unit's value may be evicted during the scan.
    byte[] first = unit.value;
    if (!notesTtls(unit) || clock.isUnexpired(units, unit)) return rows;
    return new NotingCursor(rows, (key, row) -> noteRead(unit, first, key, row));
  }

  private Cursor scanRows(byte[] start, KeyRange range, Direction direction) {
    UnitRows rows = rowsAt(start, range.start(), true);
    KeyRange read = range.intersect(new KeyRange(range.start(), rows.knownUntil(range.start())));
    if (read.equals(range)) return rows.cursor(range, direction);
    if (direction == Direction.FORWARD) return new PageByPage(start, rows.cursor(read, direction), read.end(), range);
    KeyRange rest = new KeyRange(read.end(), range.end());
    return new ChainedCursor(List.of(rest, read),
        piece -> piece == read ? rows.cursor(read, direction) : scanRows(start, rest, direction));
  }

  /** Shows each row that it passes to a listener. */
  private record NotingCursor(Cursor rows, BiConsumer<byte[], byte[]> listener) implements Cursor {
    @Override
    public boolean next() {
      if (!rows.next()) return false;
      listener.accept(rows.key(), rows.value());
      return true;
    }

    @Override
    public byte[] key() { return rows.key(); }

    @Override
    public byte[] value() { return rows.value(); }

    @Override
    public void close() { rows.close(); }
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
}
