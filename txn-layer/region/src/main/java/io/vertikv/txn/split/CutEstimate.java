package io.vertikv.txn.split;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.mvcc.MvccCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds where to cut a large region without reading all of it, by a binary search over the engine's estimates of size. Placement orders a split by the
 * same estimates, also one for too many keys. The search reads two rows for each step, however large the region and its units are.
 * Blocks: workers only.
 */
public final class CutEstimate {
  /** The estimates for memtables are rough, and reading a smaller region takes about a second. */
  static final long REGION_BYTES_MIN = 32 << 20;
  /** A cut may miss its place by this part of a piece: half of it for the search, half for finding a border. */
  private static final int TOLERANCE_PART = 10;
  private static final int STEPS_MAX = 64;

  /** A unit's range, with the estimated bytes of the region before each of its ends. */
  private static final class Unit {
    final byte[] start;
    final byte[] end;
    final long startBytes;
    final long endBytes;

    Unit(byte[] start, byte[] end, long startBytes, long endBytes) {
      this.start = start;
      this.end = end;
      this.startBytes = startBytes;
      this.endBytes = endBytes;
    }
  }

  private final Engine engine;
  private final KeyRange range;
  private final KeyUnits units;
  private final long nearBytes;
  private final NavigableSet<byte[]> cuts = new TreeSet<>(Arrays::compareUnsigned);

  private CutEstimate(Engine engine, KeyRange range, KeyUnits units, long pieceBytes) {
    this.engine = engine;
    this.range = range;
    this.units = units;
    nearBytes = pieceBytes / TOLERANCE_PART / 2;
  }

  /** In ascending order, each between two units. Empty if the region is small, or deleted data lies at a cut: see {@link CutSearch}. */
  public static Optional<List<byte[]>> find(Engine engine, KeyRange range, KeyUnits units, int pieces) {
    long bytes = engine.approximateBytes(Family.WRITE, range);
    if (bytes < REGION_BYTES_MIN) return Optional.empty();
    CutEstimate estimate = new CutEstimate(engine, range, units, bytes / pieces);
    Unit unit = null;
    for (int i = 1; i < pieces; i++) {
      long target = bytes * i / pieces;
      if (unit == null || target >= unit.endBytes) unit = estimate.unitAt(target);
      if (unit == null) return Optional.empty();
      if (unit.endBytes - unit.startBytes > estimate.nearBytes) estimate.cutBeside(unit, target);
      else if (!estimate.cutBefore(unit, target)) return Optional.empty();
    }
    return Optional.of(List.copyOf(estimate.cuts));
  }

  /** The start of the range's unit, if it has exactly one. Reads two rows at most. */
  public static Optional<byte[]> onlyUnit(Engine engine, KeyRange range, KeyUnits units) {
    try (EngineCursor rows = engine.cursor(Family.WRITE, range, ReadTier.DISK)) {
      if (!rows.next()) return Optional.empty();
      byte[] start = units.startOf(rows.key());
      byte[] end = units.endOf(start);
      return range.contains(end) && rows.seek(end) ? Optional.empty() : Optional.of(start);
    }
  }

  /** The unit behind the last cut that has about so many bytes of the region before one of its rows; null: none was found. */
  private Unit unitAt(long targetBytes) {
    KeyRange rest = afterLastCut();
    for (int step = 0; step < STEPS_MAX; step++) {
      // Keys that exist skip the gaps between key spaces, and common prefixes.
      byte[] low = firstKey(rest, Direction.FORWARD);
      byte[] high = firstKey(rest, Direction.BACKWARD);
      if (low == null || high == null) return null;
      if (Arrays.equals(units.startOf(low), units.startOf(high))) return unitOf(low);
      byte[] middle = middle(low, high);
      long excess = bytesBefore(middle) - targetBytes;
      if (Math.abs(excess) <= nearBytes) return unitOf(firstKey(new KeyRange(middle, rest.end()), Direction.FORWARD));
      rest = excess < 0 ? new KeyRange(middle, rest.end()) : new KeyRange(rest.start(), middle);
    }
    return null;
  }

  private KeyRange afterLastCut() { return cuts.isEmpty() ? range : new KeyRange(cuts.last(), range.end()); }

  /** @param key null if the row was deleted during the search */
  private Unit unitOf(byte[] key) {
    if (key == null) return null;
    byte[] start = units.startOf(key);
    byte[] end = units.endOf(start);
    return new Unit(start, end, bytesBefore(start), bytesBefore(end));
  }

  private long bytesBefore(byte[] key) {
    KeyRange before = partBefore(range, key);
    return before.isEmpty() ? 0 : engine.approximateBytes(Family.WRITE, before);
  }

  private static KeyRange partBefore(KeyRange whole, byte[] key) {
    return whole.intersect(new KeyRange(whole.start(), key));
  }

  /** Cuts at the last border before a small unit if that is near, or else at its start. False: that is not near either. */
  private boolean cutBefore(Unit unit, long targetBytes) {
    byte[] first = firstKey(partBefore(afterLastCut(), unit.start), Direction.FORWARD);
    if (first == null) return false;
    for (byte[] cut : List.of(cutBetween(first, unit.start), unit.start))
      if (Math.abs(bytesBefore(cut) - targetBytes) <= 2 * nearBytes) return cuts.add(cut);
    return false;
  }

  /** Cuts at the nearer end of a large unit. Takes the other end if the nearer one is cut already, or has no rows beyond it. */
  private void cutBeside(Unit unit, long targetBytes) {
    byte[] before = firstKey(partBefore(range, unit.start), Direction.BACKWARD);
    byte[] after = firstKey(range.intersect(new KeyRange(unit.end, range.end())), Direction.FORWARD);
    List<byte[]> ends = new ArrayList<>();
    if (before != null) ends.add(cutBetween(before, unit.start));
    if (after != null) ends.add(cutBetween(unit.start, units.startOf(after)));
    boolean startIsNearer = targetBytes - unit.startBytes <= unit.endBytes - targetBytes;
    for (byte[] cut : startIsNearer ? ends : ends.reversed()) if (cuts.add(cut)) return;
  }

  private byte[] cutBetween(byte[] before, byte[] start) {
    byte[] border = units.borderBetween(before, start);
    return border == null ? start : border;
  }

  private byte[] firstKey(KeyRange part, Direction direction) {
    if (part.isEmpty()) return null;
    try (Cursor rows = new MvccCursor(engine, part, direction, ReadTier.DISK)) {
      return rows.next() ? rows.key() : null;
    }
  }

  /** Greater than {@code low}, and not greater than {@code high}. */
  private static byte[] middle(byte[] low, byte[] high) {
    int at = Arrays.mismatch(low, high);
    long from = Integer.toUnsignedLong(wordAt(low, at));
    long to = Integer.toUnsignedLong(wordAt(high, at));
    if (to - from < 2) return high;
    return new ByteWriter().raw(low, 0, at).u32((int) ((from + to) / 2)).toByteArray();
  }

  /** Padded with zeros. */
  private static int wordAt(byte[] key, int at) {
    return new ByteReader(Arrays.copyOfRange(key, at, at + Integer.BYTES)).u32();
  }
}
