package io.vertikv.search.store;

import io.vertikv.redis.type.KeyScan;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The ranges that an index has yet to read from the rows. For the index's worker. */
final class PendingBuild {
  /** A slice ends after so many rows or documents, because queries of finished ranges wait for it. */
  private static final int ROWS_MAX = 4096;
  private static final int DOCUMENTS_MAX = 128;
  /** A seek costs about as much as so many steps over the parts of a value. */
  private static final int STEPS_MAX = 8;

  private final IndexedKeys keys;
  private final RangeSet pending;
  /** The part of {@link #pending} whose rows could not be read. */
  private RangeSet postponed = new RangeSet(List.of());
  /** Null, or the range of the next slice. */
  private KeyRange preferred;

  PendingBuild(IndexedKeys keys, List<KeyRange> pending) {
    this.keys = keys;
    this.pending = new RangeSet(pending);
  }

  /** The share of the ranges that is not pending. Keys lie in hash order, so a range has keys in proportion to its places. */
  static double builtShare(RangeSet pending, List<KeyRange> ranges) {
    if (!pending.overlapsAny(ranges)) return 1;
    double missing = ranges.stream().flatMap(range -> pending.within(range).stream()).mapToDouble(PendingBuild::places)
        .sum();
    return Math.min(Math.nextDown(1f),
        1 - missing / Math.max(1, ranges.stream().mapToDouble(PendingBuild::places).sum()));
  }

  private static double places(KeyRange range) {
    boolean endsDatabase = RedisKeys.databaseAt(range.end()) != RedisKeys.databaseAt(range.start());
    return (endsDatabase ? KeyScan.PLACES : Math.min(KeyScan.PLACES, RedisKeys.placeAt(range.end())))
        - Math.min(KeyScan.PLACES, RedisKeys.placeAt(range.start()));
  }

  RangeSet pending() { return pending; }

  void add(KeyRange range) {
    pending.add(range);
    postponed.remove(range);
  }

  void prefer(KeyRange range) { preferred = range; }

  void postpone(KeyRange range) {
    pending.add(range);
    postponed.add(range);
  }

  void retryPostponed() { postponed = new RangeSet(List.of()); }

  /**
   * The range to go on with; null: there is none.
   *
   * @param wanted   come first
   * @param arriving are left out
   */
  KeyRange next(List<KeyRange> wanted, List<KeyRange> arriving) {
    if (pending.isEmpty()) return null;
    RangeSet ready = new RangeSet(pending.ranges());
    postponed.ranges().forEach(ready::remove);
    arriving.forEach(ready::remove);
    List<KeyRange> order = Stream.of(Stream.ofNullable(preferred), wanted.stream(), Stream.of(KeyRange.ALL))
        .flatMap(Function.identity()).toList();
    preferred = null;
    return order.stream().flatMap(range -> ready.within(range).stream()).findFirst().orElse(null);
  }

  /** Takes the beginning of the range out of the pending ones, and returns its headers. The caller must index them. Blocks. */
  List<byte[]> takeSlice(KeyRange range, EngineSnapshot snapshot) {
    List<byte[]> headers = new ArrayList<>();
    try (EngineCursor rows = snapshot.scan(new FamilyRange(Family.WRITE, range))) {
      boolean more = rows.next();
      for (int read = 0, parts = 0; more && read < ROWS_MAX && headers.size() < DOCUMENTS_MAX; read++) {
        byte[] row = rows.key();
        if (keys.mayHaveDocument(row, rows)) headers.add(row);
        parts = RedisKeys.isHeader(row) ? 0 : parts + 1;
        more = parts < STEPS_MAX ? rows.next() : rows.seek(RedisKeys.behind(row));
      }
      pending.remove(new KeyRange(range.start(), more ? rows.key() : range.end()));
    }
    return headers;
  }
}
