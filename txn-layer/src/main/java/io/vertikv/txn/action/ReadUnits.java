package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads units, each with its version: its first key only, or all of it. All units are read at one moment of the region.
 *
 * <pre>
 * body:    transaction, 16 bytes | as of, timestamp u64, 0: now | count varint | (unit sized | end sized)*      end: of the unit; empty: its first key only
 * outcome: clock ms u64 | unique id u64 | too large u8 | per unit: flags u8 | commit_ts u64 | [value sized] | [count varint | (key sized | value sized)*]
 * flags: 1 there is a first key, 2 all of the unit follows
 * </pre>
 */
public final class ReadUnits extends Action {
  /** What the units of one reading may hold together: they are kept in memory twice, and travel in one frame. */
  public static final long BYTES_MAX = 32L << 20;

  private static final byte[] NO_END = new byte[0];
  private static final int PRESENT = 1;
  private static final int WHOLE = 2;

  /** @param end where the unit ends, when all of it is wanted; empty: only its first key is */
  public record Wanted(byte[] unit, byte[] end) {
    public static Wanted first(byte[] unit) { return new Wanted(unit, NO_END); }

    boolean whole() { return end.length > 0; }
  }

  public record Row(byte[] key, byte[] value) {}

  /**
   * @param value   under the unit's first key; null: there is none
   * @param version certain once the reading has its outcome
   * @param rows    all others, in order; null: they were not wanted
   */
  public record Seen(byte[] unit, byte[] value, Version version, List<Row> rows) {}

  private final TransactionId reader;
  private final long asOf;
  private final List<Wanted> wanted;
  private List<Seen> seen = List.of();
  private long clockMillis;
  private long uniqueId;
  private boolean tooLarge;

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

  @Override
  public boolean restsOnSettings() { return true; }

  @Override
  public boolean writes() { return false; }

  @Override
  public long asOf() { return asOf; }

  @Override
  public void keys(Consumer<byte[]> each) { for (Wanted unit : wanted) each.accept(unit.unit()); }

  @Override
  public void run(Tx tx) {
    List<Seen> found = new ArrayList<>(wanted.size());
    long bytes = 0;
    tooLarge = false;
    tx.actFor(reader.name());
    for (Wanted unit : wanted) {
      byte[] value = tx.get(unit.unit());
      List<Row> rows = unit.whole() ? rows(tx, unit, BYTES_MAX - bytes) : null;
      if (value != null) bytes += value.length;
      if (rows != null) for (Row row : rows) bytes += row.key().length + row.value().length;
      if (bytes > BYTES_MAX) {
        tooLarge = true;
        found.clear();
        break;
      }
      found.add(new Seen(unit.unit(), value, tx.version(unit.unit()), rows));
    }
    seen = found;
    clockMillis = tx.nowMillis();
    // Whoever reads the past makes nothing new.
    uniqueId = asOf == 0 ? tx.uniqueId() : 0;
  }

  /** Goes one row beyond what there is room for. */
  private static List<Row> rows(Tx tx, Wanted unit, long bytesMax) {
    List<Row> rows = new ArrayList<>();
    long bytes = 0;
    try (Cursor cursor = tx.scan(new KeyRange(unit.unit(), unit.end()), Direction.FORWARD)) {
      while (bytes <= bytesMax && cursor.next()) {
        Row row = new Row(cursor.key(), cursor.value());
        if (rows.isEmpty() && Arrays.equals(row.key(), unit.unit())) continue;
        rows.add(row);
        bytes += row.key().length + row.value().length;
      }
    }
    return rows;
  }

  public List<Seen> seen() { return seen; }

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
    out.u8(READ_UNITS).raw(reader.toByteArray()).u64(asOf).varint(wanted.size());
    for (Wanted unit : wanted) out.sized(unit.unit()).sized(unit.end());
  }

  static ReadUnits readFrom(ByteReader in) {
    TransactionId reader = TransactionId.read(in);
    long asOf = in.u64();
    int count = ActionCodec.count(in);
    List<Wanted> wanted = new ArrayList<>(count);
    for (int i = 0; i < count; i++) wanted.add(new Wanted(in.sized(), in.sized()));
    return new ReadUnits(reader, asOf, wanted);
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    out.u64(clockMillis).u64(uniqueId).u8(tooLarge ? 1 : 0);
    for (Seen unit : seen) {
      out.u8((unit.value() == null ? 0 : PRESENT) | (unit.rows() == null ? 0 : WHOLE));
      out.u64(unit.version().commitTs());
      if (unit.value() != null) out.sized(unit.value());
      if (unit.rows() == null) continue;
      out.varint(unit.rows().size());
      for (Row row : unit.rows()) out.sized(row.key()).sized(row.value());
    }
  }

  @Override
  public void readOutcome(ByteReader in) {
    clockMillis = in.u64();
    uniqueId = in.u64();
    tooLarge = in.u8() != 0;
    seen = new ArrayList<>();
    if (tooLarge) return;
    for (Wanted unit : wanted) seen.add(seen(unit.unit(), in));
  }

  private static Seen seen(byte[] unit, ByteReader in) {
    int flags = in.u8();
    if (flags > (PRESENT | WHOLE)) throw new MalformedBytes("unknown flags " + flags);
    long commitTs = in.u64();
    byte[] value = (flags & PRESENT) == 0 ? null : in.sized();
    List<Row> rows = null;
    if ((flags & WHOLE) != 0) {
      int count = ActionCodec.count(in);
      rows = new ArrayList<>(count);
      for (int i = 0; i < count; i++) rows.add(new Row(in.sized(), in.sized()));
    }
    return new Seen(unit, value, () -> commitTs, rows);
  }
}
