package io.vertikv.search.store;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.store.bytes.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the indexes that a row concerns, by a binary search among their prefixes. Immutable.
 *
 * <p>Every prefix of a name is also a prefix of the last entry that does not sort behind the name. So each entry points to its own longest
 * prefix, and one search finds them all.
 */
public final class CoveredKeys {
  /** {@link Arrays#mismatch(byte[], int, int, byte[], int, int)}; tests count its calls. */
  @FunctionalInterface
  interface Mismatch {
    int of(byte[] first, int firstFrom, int firstTo, byte[] second, int secondFrom, int secondTo);
  }

  private static final class Prefix {
    private final int db;
    private final byte[] bytes;
    private final List<IndexedKeys> indexes = new ArrayList<>(1);
    /** The longest other entry that this one begins with; null: there is none. */
    private Prefix shorter;

    Prefix(IndexedKeys index, byte[] bytes) {
      db = index.db();
      this.bytes = bytes;
      indexes.add(index);
    }

    boolean beginsWith(Prefix other) {
      int length = other.bytes.length;
      return db == other.db && bytes.length >= length && Arrays.equals(bytes, 0, length, other.bytes, 0, length);
    }
  }

  private static final Comparator<Prefix> ORDER = Comparator.<Prefix>comparingInt(prefix -> prefix.db)
      .thenComparing(prefix -> prefix.bytes, Arrays::compareUnsigned);
  private static final byte DATA = RedisKeys.first()[0];

  private final Mismatch mismatch;
  /** In {@link #ORDER}, without repeats. */
  private final Prefix[] prefixes;
  /** The {@link LabelIndex}es, by stored database. */
  private final Map<Integer, IndexedKeys> ofLabels = new HashMap<>();

  public CoveredKeys(List<IndexedKeys> indexes) { this(indexes, Arrays::mismatch); }

  CoveredKeys(List<IndexedKeys> indexes, Mismatch mismatch) {
    this.mismatch = mismatch;
    List<Prefix> all = new ArrayList<>();
    for (IndexedKeys index : indexes) {
      if (index.isOfLabels()) ofLabels.put(index.db(), index);
      else index.prefixes().forEach(bytes -> all.add(new Prefix(index, bytes)));
    }
    all.sort(ORDER);
    prefixes = linked(all).toArray(Prefix[]::new);
  }

  private static List<Prefix> linked(List<Prefix> sorted) {
    List<Prefix> distinct = new ArrayList<>();
    for (Prefix next : sorted) {
      Prefix shorter = distinct.isEmpty() ? null : distinct.getLast();
      while (shorter != null && !next.beginsWith(shorter)) shorter = shorter.shorter;
      next.shorter = shorter;
      if (shorter != null && shorter.bytes.length == next.bytes.length) shorter.indexes.addAll(next.indexes);
      else distinct.add(next);
    }
    return distinct;
  }

  /** True if the row is the header of a key that has the prefix of an index. */
  public boolean isHeader(byte[] row) {
    return longestPrefix(row, 0, row.length) != null;
  }

  /** On the apply thread: whether this write may change a document. @param value null: the row is deleted */
  boolean follows(Span row, Span value) {
    if (longestPrefix(row.bytes(), row.at(), row.length()) != null) return true;
    return !ofLabels.isEmpty() && (value == null && RedisKeys.isStage(row.bytes(), row.at(), row.length())
        || LabelIndex.isLabelsRow(row.bytes(), row.at(), row.length()));
  }

  /** For each index that the rows concern: the headers of the keys whose documents may have changed. */
  Map<IndexedKeys, List<byte[]>> changedHeaders(List<byte[]> rows) {
    Map<IndexedKeys, List<byte[]>> changed = new LinkedHashMap<>();
    for (byte[] row : rows) {
      for (Prefix prefix = longestPrefix(row, 0, row.length); prefix != null; prefix = prefix.shorter)
        for (IndexedKeys index : prefix.indexes) add(changed, index, row);
      if ((LabelIndex.isLabelsRow(row, 0, row.length) || RedisKeys.isStage(row, 0, row.length))
          && ofLabels.get(RedisKeys.databaseAt(row)) instanceof IndexedKeys index)
        add(changed, index, RedisKeys.keyOf(row).header());
    }
    return changed;
  }

  private static void add(Map<IndexedKeys, List<byte[]>> changed, IndexedKeys index, byte[] header) {
    List<byte[]> headers = changed.computeIfAbsent(index, _ -> new ArrayList<>());
    // A key may have several prefixes of one index.
    if (headers.isEmpty() || !Arrays.equals(headers.getLast(), header)) headers.add(header);
  }

  /** Null: the row is not the header of a key with one of the prefixes. Allocates nothing for such a row. */
  private Prefix longestPrefix(byte[] row, int at, int length) {
    int end = at + length;
    if (prefixes.length == 0 || length <= RedisKeys.PLACE_BYTES || row[end - 1] != RedisKeys.HEADER || row[at] != DATA)
      return null;
    int db = RedisKeys.databaseOf(row, at);
    int name = at + RedisKeys.PLACE_BYTES;
    Prefix found = null;
    int foundCommon = 0;
    for (int low = 0, high = prefixes.length - 1; low <= high;) {
      int middle = low + high >>> 1;
      Prefix prefix = prefixes[middle];
      int common = prefix.db == db ? commonBytes(prefix.bytes, row, name, end) : -1;
      if (common < 0 ? prefix.db > db : sortsBehind(prefix.bytes, common, row, name, end)) {
        high = middle - 1;
      } else {
        low = middle + 1;
        found = prefix;
        foundCommon = common;
      }
    }
    while (found != null && found.bytes.length > foundCommon) found = found.shorter;
    return found != null && RedisKeys.isOfKey(Arrays.copyOfRange(row, at, end)) ? found : null;
  }

  private int commonBytes(byte[] prefix, byte[] row, int name, int end) {
    int common = mismatch.of(prefix, 0, prefix.length, row, name, end);
    return common < 0 ? prefix.length : common;
  }

  private static boolean sortsBehind(byte[] prefix, int common, byte[] row, int name, int end) {
    return common < prefix.length
        && (name + common == end || Byte.compareUnsigned(prefix[common], row[name + common]) > 0);
  }
}
