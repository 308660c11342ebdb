package io.vertikv.sql.store;

import io.vertikv.client.RawRange;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.type.SqlValues;
import io.vertx.core.buffer.Buffer;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Reads by an index that is newer than the transaction's snapshot. The snapshot lacks its entries, so they are computed from the rows. */
final class LateIndex {
  private static final long ENTRY_BYTES = 100;

  private LateIndex() {}

  /** Gives the rows of ranges that do not overlap, in the index's order or backwards, and then null. */
  static Supplier<Object[]> rows(TableLayout table, IndexLayout index, Supplier<Object[]> all, List<RawRange> ranges,
      boolean backwards) {
    NavigableMap<Buffer, Buffer> ends = new TreeMap<>(SqlKeys.ORDER);
    for (RawRange range : ranges) ends.put(range.from(), range.to());
    NavigableMap<Buffer, Object[]> found = new TreeMap<>(SqlKeys.ORDER);
    for (Object[] row = all.get(); row != null; row = all.get()) {
      if (index.refuses(index.valuesOf(row))) continue;
      Buffer rowKey = table.keyOf(row);
      // The rows of the snapshot need not be unique in the index.
      Buffer key = index.prefix(index.valuesOf(row)).copy().appendBuffer(rowKey);
      Buffer from = ends.floorKey(key);
      if (from == null || SqlKeys.ORDER.compare(key, ends.get(from)) >= 0) continue;
      RunningWork.hold(ENTRY_BYTES + key.length() + SqlValues.bytes(row));
      found.put(key, row);
    }
    Iterator<Object[]> rows = (backwards ? found.descendingMap() : found).values().iterator();
    return () -> rows.hasNext() ? rows.next() : null;
  }
}
