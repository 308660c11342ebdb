package io.vertikv.txn.coordinate.gather;

import io.vertikv.store.bytes.Bytes;
import java.util.LinkedHashMap;

/**
 * The rows of collections that this coordinator has used lately. They are valid while their unit has the same version, so a transaction that reads the
 * first key needs no further round for them. One transaction at a time has a unit's rows. On the coordinator's loop.
 */
public final class RecentRows {
  private static final long BYTES_MAX = 4 << 20;
  private static final long UNIT_BYTES_MAX = BYTES_MAX / 8;
  /** The objects of a unit. */
  private static final int UNIT_BYTES = 400;

  /** The oldest first. */
  private final LinkedHashMap<Bytes, GatheredUnit> units = new LinkedHashMap<>();
  private long bytes;

  /** Null: none are kept of this version. */
  public UnitRows take(Bytes start, long commitTs) {
    GatheredUnit kept = remove(start);
    return kept != null && kept.commitTs() == commitTs ? kept.rows : null;
  }

  /** The same for a unit that was {@linkplain GatheredUnit#carry carried}, whose version may not be known yet. */
  public UnitRows take(GatheredUnit carried) {
    GatheredUnit kept = remove(Bytes.of(carried.start));
    return kept != null && kept.commitTs() == carried.commitTs() && kept.writer() == carried.writer()
        ? kept.rows
        : null;
  }

  /** Takes the rows from a unit that exists. */
  void keep(GatheredUnit unit) {
    Bytes start = Bytes.of(unit.start);
    remove(start);
    if (sizeOf(unit) > UNIT_BYTES_MAX) return;
    GatheredUnit kept = unit.carry();
    kept.setValue(null);
    kept.rows = unit.rows;
    unit.rows = null;
    kept.rows.forgetPages();
    units.put(start, kept);
    bytes += sizeOf(kept);
    while (bytes > BYTES_MAX) remove(units.firstEntry().getKey());
  }

  private GatheredUnit remove(Bytes start) {
    GatheredUnit kept = units.remove(start);
    if (kept != null) bytes -= sizeOf(kept);
    return kept;
  }

  private static long sizeOf(GatheredUnit unit) { return UNIT_BYTES + unit.start.length + unit.rows.heapBytes(); }
}
