package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.ReadMark;
import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads units, each with its version: its first key only, a page of its other rows, or all of it. All units are read at one moment of the region.
 *
 * <pre>
 * body:    transaction, 16 bytes | as of, timestamp u64, 0: now | count varint | (unit sized | end sized)*      end: of the unit; empty: its first key only
 * outcome: clock ms u64 | unique id u64 | too large u8 | per unit: flags u8 | commit_ts u64 | [value sized] | [count varint | (key sized | value sized)*]
 * flags: 1 there is a first key, 2 rows follow
 * with pages: each unit of the body is followed by from sized | bytes varint, and its rows by until sized
 * with a mark: the body begins with era u64 | commit_ts u64, and the outcome with era u64 | stable u8
 * timed: as with a mark, and stable is followed by quiet nanoseconds varint
 * before a prewrite: the kind and the body of a reading without a mark
 * watched: count varint | unit sized* | the kind and the body of any other reading of the newest state; the outcome ends with an absent version u64 for each
 * </pre>
 */
public final class ReadUnits extends Action {
  /** What the units of one reading may hold together: they are kept in memory twice, and travel in one frame. */
  public static final long BYTES_MAX = 32L << 20;

  /** The clocks of two stores may differ in their rates by 10 %. */
  private static final int CLOCK_RATE_MARGIN = 2;
  /** Far above the resolution of any clock. */
  private static final long CLOCK_RESOLUTION_NANOS = 1_000_000;
  /** A page ends with the whole next key up to this length: a reader that misses just that key then gets a larger page. */
  private static final int WHOLE_END_BYTES_MAX = 1 << 10;
  private static final byte[] NO_END = new byte[0];
  private static final int PRESENT = 1;
  private static final int ROWS = 2;
  private static final int AWAITED = 4;

  /**
   * @param end   where the unit ends, when rows are wanted; empty: only its first key is
   * @param from  where the rows begin
   * @param bytes with the row that exceeds them the page ends; 0: all of the unit is wanted
   */
  public record Wanted(byte[] unit, byte[] end, byte[] from, int bytes) {
    public static Wanted first(byte[] unit) { return whole(unit, NO_END); }

    public static Wanted whole(byte[] unit, byte[] end) { return new Wanted(unit, end, unit, 0); }

    boolean hasRows() { return end.length > 0; }

    boolean isOneRow() {
      return from.length > unit.length && end.length == from.length + 1 && end[from.length] == 0
          && Arrays.equals(from, 0, from.length, end, 0, from.length);
    }
  }

  public record Row(byte[] key, byte[] value) {}

  /**
   * @param value   under the unit's first key; null: there is none
   * @param version certain once the reading has its outcome
   * @param rows    all others in {@code covered}, in order; null: they were not wanted
   */
  public record Seen(byte[] unit, byte[] value, Version version, List<Row> rows, KeyRange covered) {}

  private final TransactionId reader;
  private final long asOf;
  private final List<Wanted> wanted;
  private List<Seen> seen = List.of();
  private long clockMillis;
  private long uniqueId;
  private boolean tooLarge;
  private final Set<Bytes> awaited = new HashSet<>();
  /** Null: the coordinator does not ask whether the units are {@linkplain #isStable stable}. */
  private ReadMark mark;
  private long era;
  private boolean stable;
  /** The coordinator asks for {@link #quietNanos} too. */
  private boolean timed;
  /** For so long before they were read, the units that exist had their values; 0: that is not known. */
  private long quietNanos;
  private boolean announcesPrewrite;
  private List<byte[]> watched = List.of();
  private Map<Bytes, Long> absentVersions = Map.of();

  /** @param reader may hold them */
  public ReadUnits(TransactionId reader, List<Wanted> wanted) {
    this(reader, 0, wanted);
  }

  /** @param asOf the timestamp of the state to be read; 0: the newest */
  public ReadUnits(TransactionId reader, long asOf, List<Wanted> wanted) {
    this.reader = reader;
    this.asOf = asOf;
    this.wanted = wanted;
  }

  /** Of the newest state; see {@link TimestampNeed.BeforePrewrite}. Needs {@link Feature#ANNOUNCED_PREWRITES}. */
  public static ReadUnits beforePrewrite(TransactionId reader, List<Wanted> wanted) {
    ReadUnits reading = new ReadUnits(reader, wanted);
    reading.announcesPrewrite = true;
    return reading;
  }

  /** Of the newest state, and of first keys only. */
  public static ReadUnits marked(TransactionId reader, List<Wanted> wanted, ReadMark mark) {
    ReadUnits reading = new ReadUnits(reader, wanted);
    reading.mark = mark;
    return reading;
  }

  /** As {@link #marked}, and the region also reports how long it has had no write. Needs {@link Feature#QUIET_READS}. */
  public static ReadUnits timed(TransactionId reader, List<Wanted> wanted, ReadMark mark) {
    ReadUnits reading = marked(reader, wanted, mark);
    reading.timed = true;
    return reading;
  }

  /** A reading with its outcome, for first keys that were read without the region's queue and found {@linkplain #isQuietSince quiet}. */
  public static ReadUnits ofQuietRows(TransactionId reader, List<Wanted> wanted, QuietRows found) {
    ReadUnits reading = new ReadUnits(reader, wanted);
    reading.seen = new ArrayList<>(wanted.size());
    for (int i = 0; i < wanted.size(); i++) {
      Wanted unit = wanted.get(i);
      QuietRows.Row row = found.rows().get(i);
      reading.seen.add(new Seen(unit.unit(), row.value(), row::commitTs, null, new KeyRange(unit.from(), NO_END)));
    }
    reading.clockMillis = found.clockMillis();
    reading.stable = true;
    return reading;
  }

  /**
   * Before it is sent. Needs {@link Feature#ABSENT_VERSIONS}, unless the list is empty.
   *
   * @param units among the wanted ones: their {@link #absentVersion} is wanted too
   */
  public void watch(List<byte[]> units) { watched = units; }

  public List<byte[]> watched() { return watched; }

  @Override
  public boolean restsOnSettings() { return true; }

  @Override
  public boolean writes() { return false; }

  @Override
  public long asOf() { return asOf; }

  @Override
  public TimestampNeed timestampNeed() {
    return announcesPrewrite ? new TimestampNeed.BeforePrewrite(reader) : TimestampNeed.FRESH;
  }

  @Override
  public void keys(Consumer<byte[]> each) { for (Wanted unit : wanted) each.accept(unit.unit()); }

  @Override
  public void run(Tx tx) {
    List<Seen> found = new ArrayList<>(wanted.size());
    long bytes = 0;
    tooLarge = false;
    awaited.clear();
    LeaderDuties waiters = tx.supports(Feature.RESERVED_TURNS) ? tx.region().leader().orElse(null) : null;
    // A read at a past timestamp meets no locks.
    tx.region().leader().ifPresent(leader -> leader.actFor(reader.name()));
    for (Wanted unit : wanted) {
      byte[] value = tx.get(unit.unit());
      if (value != null && !unit.hasRows()) tx.execution().tally().used(unit.unit());
      List<Row> rows = unit.hasRows() ? new ArrayList<>() : null;
      byte[] until = rows == null ? NO_END : read(tx, unit, unit.bytes() > 0 ? unit.bytes() : BYTES_MAX - bytes, rows);
      if (value != null) bytes += value.length;
      if (rows != null) for (Row row : rows) bytes += row.key().length + row.value().length;
      // One page is bounded by its size and its last row, which may be a field and a value of 16 MiB each.
      if (bytes > BYTES_MAX && (wanted.size() > 1 || unit.bytes() == 0)) {
        tooLarge = true;
        found.clear();
        break;
      }
      if (waiters != null && waiters.isAwaited(unit.unit())) awaited.add(Bytes.of(unit.unit()));
      found.add(new Seen(unit.unit(), value, tx.version(unit.unit()), rows, new KeyRange(unit.from(), until)));
    }
    seen = found;
    if (!watched.isEmpty()) setAbsentVersions(tx.execution().absentVersions(watched));
    clockMillis = tx.nowMillis();
    // Whoever reads the past makes nothing new.
    uniqueId = asOf == 0 ? tx.uniqueId() : 0;
    if (mark != null) compareWithMark(tx);
  }

  private void setAbsentVersions(long[] ofWatched) {
    absentVersions = HashMap.newHashMap(ofWatched.length);
    for (int i = 0; i < ofWatched.length; i++) absentVersions.put(Bytes.of(watched.get(i)), ofWatched[i]);
  }

  /** After the units were read: a participant no longer waits for a transaction that is about to clear the region. */
  private void compareWithMark(Tx tx) {
    Participant region = LeaderDuties.of(tx).participant();
    era = region.era(() -> tx.random().nextLong());
    stable = !tooLarge;
    // An absent unit has no version that says when it was deleted.
    for (Seen unit : seen) stable &= unit.value() != null && region.isCommittedBefore(mark, unit.version().commitTs());
    quietNanos = timed ? Math.max(0, region.quietNanos()) : 0;
    for (Seen unit : seen) {
      // An earlier operation of this run may have written the unit.
      long commitTs = unit.version().commitTs();
      if (unit.value() != null && (commitTs <= 0 || commitTs == Version.UNDECIDED)) quietNanos = 0;
    }
  }

  /**
   * True if the units that exist had their present values already at a moment of the coordinator; once the reading has its outcome.
   *
   * @param agoNanos the time from that moment until now, by the coordinator's clock
   */
  public boolean wasQuietSince(long agoNanos) { return isQuietSince(quietNanos, agoNanos); }

  /** Whether a time without writes, by the clock of a region's leader, reaches back to a moment of the coordinator. */
  public static boolean isQuietSince(long quietNanos, long agoNanos) {
    return quietNanos > CLOCK_RATE_MARGIN * agoNanos + CLOCK_RESOLUTION_NANOS;
  }

  /** True if all units had their present values already when the coordinator learned the mark. */
  public boolean stable() {
    return stable;
  }

  /** The same for one of them. */
  public boolean isStable(Seen unit) {
    if (stable()) return true;
    long commitTs = unit.version().commitTs();
    return mark != null && era == mark.era() && unit.value() != null && commitTs > 0 && commitTs <= mark.commitTs();
  }

  /** What this reading proves of its region, once it has its outcome. */
  public ReadMark newMark() {
    long commitTs = 0;
    for (Seen unit : seen) if (unit.value() != null) commitTs = Math.max(commitTs, unit.version().commitTs());
    return new ReadMark(era, commitTs);
  }

  /** Goes one row beyond what there is room for; returns where the next page begins. */
  private byte[] read(Tx tx, Wanted unit, long bytesMax, List<Row> rows) {
    if (unit.isOneRow()) {
      // A scan would need the engine, and open a cursor there.
      byte[] value = row(tx, unit);
      if (value != null) rows.add(new Row(unit.from(), value));
      return unit.end();
    }
    long bytes = 0;
    try (Cursor cursor = tx.scan(new KeyRange(unit.from(), unit.end()), Direction.FORWARD)) {
      while (cursor.next()) {
        if (bytes > bytesMax) return endOfPage(rows, cursor.key());
        Row row = new Row(cursor.key(), cursor.value());
        if (rows.isEmpty() && Arrays.equals(row.key(), unit.unit())) continue;
        rows.add(row);
        bytes += row.key().length + row.value().length;
      }
    }
    return unit.end();
  }

  /** A long key is cut behind the first byte in which it differs from the last row's. In full it could double the outcome. */
  private static byte[] endOfPage(List<Row> rows, byte[] nextKey) {
    if (nextKey.length <= WHOLE_END_BYTES_MAX) return nextKey;
    return Arrays.copyOf(nextKey, Arrays.mismatch(rows.getLast().key(), nextKey) + 1);
  }

  /** After a miss it tries all single rows, so that they are loaded together. One run for each would take quadratic time. */
  private byte[] row(Tx tx, Wanted unit) {
    try {
      return tx.get(unit.from());
    } catch (NotInMemory cold) {
      for (Wanted other : wanted) if (other != unit && other.isOneRow()) request(tx, other.from());
      throw cold;
    }
  }

  private static void request(Tx tx, byte[] key) {
    try {
      tx.get(key);
    } catch (NotInMemory _) {
      // The region has noted the row.
    }
  }

  private boolean hasPages() {
    for (Wanted unit : wanted) if (unit.bytes() > 0) return true;
    return false;
  }

  public List<Seen> seen() { return seen; }

  /** True if a blocked client was waiting for the unit. */
  public boolean isAwaited(Seen unit) {
    return !awaited.isEmpty() && awaited.contains(Bytes.of(unit.unit()));
  }

  /** See {@link io.vertikv.txn.Execution#absentVersions}; 0: the unit is not {@link #watched}. */
  public long absentVersion(Seen unit) {
    return absentVersions.isEmpty() ? 0 : absentVersions.getOrDefault(Bytes.of(unit.unit()), 0L);
  }

  /** Of the region; never goes back. */
  public long clockMillis() { return clockMillis; }

  /** Greater than all that were given out for the region's keys. */
  public long uniqueId() { return uniqueId; }

  /** The units hold more than {@link #BYTES_MAX}: nothing was {@link #seen}. */
  public boolean tooLarge() {
    return tooLarge;
  }

  @Override
  public void writeTo(ByteWriter out) {
    boolean pages = hasPages();
    if (!watched.isEmpty()) ActionCodec.keys(watched, out.u8(READ_WATCHED));
    if (announcesPrewrite) out.u8(READ_BEFORE_PREWRITE);
    if (mark == null) out.u8(pages ? READ_PAGES : READ_UNITS);
    else out.u8(timed ? READ_TIMED : READ_MARKED).u64(mark.era()).u64(mark.commitTs());
    out.raw(reader.toByteArray()).u64(asOf).varint(wanted.size());
    for (Wanted unit : wanted) {
      out.sized(unit.unit()).sized(unit.end());
      if (pages) out.sized(unit.from()).varint(unit.bytes());
    }
  }

  static ReadUnits readWatchedFrom(ByteReader in) {
    List<byte[]> watched = ActionCodec.keys(in);
    int kind = in.u8();
    ReadUnits reading = switch (kind) {
      case READ_UNITS, READ_PAGES -> readFrom(in, kind == READ_PAGES);
      case READ_MARKED, READ_TIMED -> readMarkedFrom(in, kind == READ_TIMED);
      case READ_BEFORE_PREWRITE -> readBeforePrewriteFrom(in);
      default -> throw new MalformedBytes("a step of kind " + kind + " has watched units");
    };
    if (reading.asOf != 0) throw new MalformedBytes("a reading of the past has watched units");
    reading.watched = watched;
    return reading;
  }

  static ReadUnits readBeforePrewriteFrom(ByteReader in) {
    int kind = in.u8();
    if (kind != READ_UNITS && kind != READ_PAGES)
      throw new MalformedBytes("a step of kind " + kind + " announces a prewrite");
    ReadUnits reading = readFrom(in, kind == READ_PAGES);
    if (reading.asOf != 0) throw new MalformedBytes("a reading of the past announces a prewrite");
    reading.announcesPrewrite = true;
    return reading;
  }

  static ReadUnits readMarkedFrom(ByteReader in, boolean timed) {
    ReadMark mark = new ReadMark(in.u64(), in.u64());
    ReadUnits reading = readFrom(in, false);
    boolean firstKeys = reading.asOf == 0;
    for (Wanted unit : reading.wanted) firstKeys &= !unit.hasRows();
    if (!firstKeys) throw new MalformedBytes("a reading with a mark wants more than the newest first keys");
    reading.mark = mark;
    reading.timed = timed;
    return reading;
  }

  static ReadUnits readFrom(ByteReader in, boolean pages) {
    TransactionId reader = TransactionId.read(in);
    long asOf = in.u64();
    List<Wanted> wanted = ActionCodec.list(in, from -> pages
        ? new Wanted(from.sized(), from.sized(), from.sized(), (int) from.varint())
        : Wanted.whole(from.sized(), from.sized()));
    return new ReadUnits(reader, asOf, wanted);
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    boolean pages = hasPages();
    if (mark != null) out.u64(era).u8(stable ? 1 : 0);
    if (timed) out.varint(quietNanos);
    out.u64(clockMillis).u64(uniqueId).u8(tooLarge ? 1 : 0);
    for (Seen unit : seen) {
      out.u8((unit.value() == null ? 0 : PRESENT) | (unit.rows() == null ? 0 : ROWS) | (isAwaited(unit) ? AWAITED : 0));
      out.u64(unit.version().commitTs());
      if (unit.value() != null) out.sized(unit.value());
      if (unit.rows() == null) continue;
      ActionCodec.rows(unit.rows(), out);
      if (pages) out.sized(unit.covered().end());
    }
    if (!tooLarge) for (byte[] unit : watched) out.u64(absentVersions.get(Bytes.of(unit)));
  }

  @Override
  public void readOutcome(ByteReader in) {
    if (mark != null) {
      era = in.u64();
      stable = in.u8() != 0;
    }
    if (timed) quietNanos = in.varint();
    clockMillis = in.u64();
    uniqueId = in.u64();
    tooLarge = in.u8() != 0;
    seen = new ArrayList<>();
    if (tooLarge) return;
    boolean pages = hasPages();
    for (Wanted unit : wanted) seen.add(seen(unit, pages, in));
    if (!watched.isEmpty()) setAbsentVersions(watched.stream().mapToLong(_ -> in.u64()).toArray());
  }

  private Seen seen(Wanted unit, boolean pages, ByteReader in) {
    int flags = in.u8();
    if (flags > (PRESENT | ROWS | AWAITED)) throw new MalformedBytes("unknown flags " + flags);
    if ((flags & AWAITED) != 0) awaited.add(Bytes.of(unit.unit()));
    long commitTs = in.u64();
    byte[] value = (flags & PRESENT) == 0 ? null : in.sized();
    List<Row> rows = (flags & ROWS) == 0 ? null : ActionCodec.rows(in);
    byte[] until = rows != null && pages ? in.sized() : unit.end();
    return new Seen(unit.unit(), value, () -> commitTs, rows, new KeyRange(unit.from(), until));
  }
}
