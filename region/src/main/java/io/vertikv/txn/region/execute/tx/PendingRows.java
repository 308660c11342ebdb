package io.vertikv.txn.region.execute.tx;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Version;
import io.vertikv.txn.region.cache.PendingIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The rows that were not yet applied when an operation left the loop. After a mass write they are many, so they are sorted only if needed. One worker. */
public final class PendingRows {
  /** @param value null: deleted */
  public record Row(byte[] key, byte[] value, Version version) {}

  /** So many searches through the list cost less than sorting it. */
  private static final int SEARCHES_MAX = 8;

  private final List<Row> rows;
  private int searches;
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

  /**
   * At least those of the range, without sorting many.
   *
   * @throws NotInMemory {@link NotInMemory#TOMBSTONES} if the range has too many
   */
  NavigableMap<byte[], Row> few(KeyRange range) {
    if (rows.size() <= PendingIndex.SORTED_AT_ONCE) return all();
    if (!crowded.contains(range)) {
      crowded = KeyRange.ALL;
      candidates = rows;
    }
    List<Row> inCrowded = new ArrayList<>();
    List<Row> inRange = new ArrayList<>();
    for (Row row : candidates) {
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
}
