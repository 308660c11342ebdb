package io.vertikv.txn.region.execute.tx;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Version;
import io.vertikv.txn.region.cache.PendingIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The rows that were not yet applied when an operation left the loop. After a mass write they are many, so they are sorted only if needed. One worker. */
public final class PendingRows {
  /**
   * A row as the loop has left it.
   *
   * @param value   null: deleted
   * @param version null: it is not fixed yet
   */
  public record Row(byte[] key, byte[] value, Version version) {}

  /** So many searches through the list cost less than sorting it. */
  private static final int SEARCHES_MAX = 8;
  /** So many passes of bounded scans through the list cost about as much as sorting it. */
  private static final int PASSES_MAX = 32;

  private final List<Row> rows;
  private int searches;
  /** How many rows all bounded scans have looked at in the unsorted list. */
  private long examined;
  /** Null: not yet needed. */
  private NavigableMap<byte[], Row> sorted;
  /** The last range with too many rows. Its parts are asked for next, and all its rows are among the candidates. */
  private KeyRange crowded = KeyRange.ALL;
  private List<Row> candidates;

  public PendingRows(List<Row> rows) {
    this.rows = rows;
    candidates = rows;
  }

  NavigableMap<byte[], Row> all() {
    if (sorted == null) {
      sorted = new TreeMap<>(Arrays::compareUnsigned);
      for (Row row : rows) sorted.put(row.key, row);
    }
    return sorted;
  }

  /** Null: the key has none. */
  Row get(byte[] key) {
    if (sorted != null || ++searches > SEARCHES_MAX) return all().get(key);
    for (Row row : rows.reversed()) if (Arrays.equals(row.key, key)) return row;
    return null;
  }

  /** The rows of a range. Once the list is sorted, a scan costs only as much as it goes through. */
  Iterator<OverlayCursor.Entry> scan(KeyRange range, Direction direction) {
    NavigableMap<byte[], Row> part = BufferedTx.part(all(), range);
    return new Entries(direction == Direction.FORWARD ? part : part.descendingMap(), Integer.MAX_VALUE);
  }

  /**
   * The rows of a range, forwards. The scan gives up with {@link NotInMemory#TOMBSTONES} instead of sorting many rows, or of passing many
   * deleted ones.
   */
  Iterator<OverlayCursor.Entry> scanBounded(KeyRange range) {
    boolean usesAll = sorted != null || rows.size() <= PendingIndex.SORTED_AT_ONCE
        || examined > (long) PASSES_MAX * rows.size();
    return new Entries(usesAll ? BufferedTx.part(all(), range) : sortFew(range), PendingIndex.SORTED_AT_ONCE);
  }

  private NavigableMap<byte[], Row> sortFew(KeyRange range) {
    if (!crowded.contains(range)) {
      crowded = KeyRange.ALL;
      candidates = rows;
    }
    List<Row> inCrowded = new ArrayList<>();
    List<Row> inRange = new ArrayList<>();
    for (Row row : candidates) {
      examined++;
      if (!crowded.contains(row.key)) continue;
      inCrowded.add(row);
      if (range.contains(row.key)) inRange.add(row);
      if (inRange.size() > PendingIndex.SORTED_AT_ONCE) {
        crowded = range;
        throw NotInMemory.TOMBSTONES;
      }
    }
    candidates = inCrowded;
    return new PendingRows(inRange).all();
  }

  private static final class Entries implements Iterator<OverlayCursor.Entry> {
    private final Iterator<Row> rows;
    private int deletedLeft;

    Entries(NavigableMap<byte[], Row> rows, int deletedMax) {
      this.rows = rows.values().iterator();
      deletedLeft = deletedMax;
    }

    @Override
    public boolean hasNext() { return rows.hasNext(); }

    @Override
    public OverlayCursor.Entry next() {
      Row row = rows.next();
      if (row.value == null && --deletedLeft < 0) throw NotInMemory.TOMBSTONES;
      return new OverlayCursor.Entry(row.key, row.value);
    }
  }
}
