package io.vertikv.resp.evict;

import io.vertikv.redis.datatype.RowSample;
import io.vertikv.redis.type.GarbageCollection;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.RedisUnits;
import io.vertikv.redis.type.Removals;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.region.journal.RegionView;
import io.vertikv.txn.region.journal.WrittenRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.BooleanSupplier;

/**
 * The exact size of a region's keys, as MEMORY USAGE counts it: the headers, and the rows of the generation that each names. So garbage and staged
 * rows do not count. After one scan, only the rows that were written are compared between two views. A counter in the write path would have to
 * read each row before it is overwritten. Blocks; one worker at a time.
 */
final class LiveSize {
  private static final int TRIMMED_ROWS_MAX = 4096;

  private volatile boolean cancelled;
  private long bytes;
  private long leastBytes;
  /** By the task of a sweep: the size of its value when the task was first seen. */
  private Map<Bytes, Long> sweptValueBytes = Map.of();
  private long keys;
  private long expiringKeys;
  /** A trimmed stream leaves garbage within its generation. */
  private boolean mayHaveTrimmed;
  /** A large removal hides parts of a value until they are swept. */
  private boolean mayHaveRemovals;

  long bytes() { return bytes; }

  long evictableKeys(EvictionPolicy policy) {
    return policy.mayEvict(false) ? keys : policy.mayEvict(true) ? expiringKeys : 0;
  }

  /** False: {@link #bytes} is also the lower bound of the size, until a row is written. */
  boolean mayHideRows() {
    return mayHaveTrimmed || mayHaveRemovals;
  }

  /** Ends a scan early, which makes the figures useless. Any thread. */
  void cancel() { cancelled = true; }

  void count(RegionView view) {
    List<KeyRange> parts = List.of();
    try (Cursor rows = view.scan(view.range().intersect(RedisKeys.chosenDatabases()))) {
      while (!cancelled && rows.next()) {
        byte[] key = rows.key();
        if (RedisKeys.isOfKey(key)) parts = countHeader(key, rows.value(), 1);
        else if (contains(parts, key)) bytes += rowBytes(key, rows.value());
      }
    }
  }

  /** @param written see {@link WrittenRows#sorted} */
  void advance(RegionView before, RegionView after, NavigableMap<Bytes, Integer> written) {
    leastBytes = bytes;
    byte[] unit = null;
    List<KeyRange> keptParts = List.of();
    for (Map.Entry<Bytes, Integer> row : written.entrySet()) {
      byte[] key = row.getKey().array();
      if (RedisKeys.isOfKey(key)) {
        unit = key;
        keptParts = compareHeader(before, after, key, row.getValue());
        continue;
      }
      mayHaveRemovals = true;
      byte[] header = RedisUnits.INSTANCE.startOf(key);
      if (!Arrays.equals(header, unit)) {
        unit = header;
        byte[] unchanged = after.get(header);
        keptParts = unchanged == null ? List.of() : partsOf(header, Header.decode(unchanged));
      }
      if (!contains(keptParts, key)) continue;
      byte[] old = before.get(key);
      bytes += rowBytes(key, after.get(key)) - rowBytes(key, old);
      lowerLeast(key, old, row.getValue());
    }
  }

  /** Returns the parts that the key has had all the time. Others are counted here, as a whole. */
  private List<KeyRange> compareHeader(RegionView before, RegionView after, byte[] key, int shortest) {
    byte[] old = before.get(key);
    List<KeyRange> oldParts = countHeader(key, old, -1);
    List<KeyRange> newParts = countHeader(key, after.get(key), 1);
    lowerLeast(key, old, shortest);
    if (shortest != WrittenRows.DELETED && oldParts.equals(newParts)) return newParts;
    long droppedBytes = weigh(before, oldParts, () -> !cancelled);
    leastBytes -= droppedBytes;
    bytes += weigh(after, newParts, () -> !cancelled) - droppedBytes;
    return List.of();
  }

  private List<KeyRange> countHeader(byte[] key, byte[] value, int sign) {
    if (value == null) return List.of();
    Header header = Header.decode(value);
    bytes += sign * rowBytes(key, value);
    keys += sign;
    if (header.expires()) expiringKeys += sign;
    mayHaveTrimmed |= header.type() == ValueType.STREAM;
    mayHaveRemovals |= header.encoding().hasParts();
    return partsOf(key, header);
  }

  private void lowerLeast(byte[] key, byte[] old, int shortest) {
    if (old != null)
      leastBytes -= shortest == WrittenRows.DELETED ? rowBytes(key, old) : Math.max(0, old.length - shortest);
  }

  /** A lower bound of the size at all times between the last two views. */
  long leastBytes(RegionView last) {
    long least = Math.max(0, leastBytes - hiddenBytesMax(last));
    if (!mayHaveTrimmed) return least;
    List<KeyRange> trimmed = new ArrayList<>();
    int[] rowsLeft = {TRIMMED_ROWS_MAX};
    last.tasks(GarbageCollection.DUE_MILLIS, task -> {
      KeyRange range = RedisKeys.rangeOf(task);
      if (range != null && --rowsLeft[0] > 0) trimmed.add(range);
    });
    mayHaveTrimmed = !trimmed.isEmpty();
    long trimmedBytes = weigh(last, trimmed, () -> --rowsLeft[0] > 0);
    return rowsLeft[0] > 0 ? Math.max(0, least - trimmedBytes) : 0;
  }

  /** How much a large removal has freed is known only after its sweep, so its whole value is left out until then. */
  private long hiddenBytesMax(RegionView view) {
    if (!mayHaveRemovals) return 0;
    Map<Bytes, Long> known = sweptValueBytes;
    sweptValueBytes = new HashMap<>();
    // By the value's first row: one value may have several removals.
    Map<Bytes, Long> values = new HashMap<>();
    List<byte[]> tasks = new ArrayList<>();
    view.tasks(Removals.DUE_MILLIS, tasks::add);
    mayHaveRemovals = !tasks.isEmpty();
    for (byte[] task : tasks) {
      List<KeyRange> parts = RedisKeys.parts(RedisKeys.keyOf(task), RedisKeys.generationOf(task));
      Long weighed = known.get(Bytes.of(task));
      long bytes = weighed != null ? weighed : weigh(view, parts, () -> !cancelled);
      sweptValueBytes.put(Bytes.of(task), bytes);
      values.merge(Bytes.of(parts.getFirst().start()), bytes, Math::max);
    }
    return values.values().stream().mapToLong(Long::longValue).sum();
  }

  /** @param goesOn asked before each row */
  static long weigh(RegionView view, List<KeyRange> ranges, BooleanSupplier goesOn) {
    long sum = 0;
    for (KeyRange range : ranges) {
      try (Cursor rows = view.scan(range)) {
        while (goesOn.getAsBoolean() && rows.next()) sum += rowBytes(rows.key(), rows.value());
      }
    }
    return sum;
  }

  static List<KeyRange> partsOf(byte[] headerKey, Header header) {
    if (!header.encoding().hasParts()) return List.of();
    return RedisKeys.parts(RedisKeys.keyOf(headerKey), header.generation());
  }

  static long rowBytes(byte[] key, byte[] value) {
    return value == null ? 0 : RowSample.bytes(key, value);
  }

  private static boolean contains(List<KeyRange> ranges, byte[] key) {
    for (KeyRange range : ranges) if (range.contains(key)) return true;
    return false;
  }
}
