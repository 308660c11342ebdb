package io.vertikv.search.store;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.OrderedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.txn.mvcc.CommitRecord;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The keys that an index covers, as they are stored. Immutable. */
public final class IndexedKeys {
  private final int db;
  private final IndexSpec spec;
  private final byte[] database;
  /** As they appear in a header. */
  private final byte[][] prefixes;
  private final List<KeyRange> ranges;

  /** @param db as stored */
  public IndexedKeys(int db, IndexSpec spec) {
    this.db = db;
    this.spec = spec;
    database = RedisKeys.database(db).start();
    prefixes = spec.prefixes().stream().map(prefix -> OrderedBytes.escape(prefix.array()))
        .map(escaped -> Arrays.copyOf(escaped, escaped.length - OrderedBytes.TERMINATOR_BYTES)).toArray(byte[][]::new);
    ranges = new RangeSet(spec.prefixes().stream().map(this::rangeOf).toList()).ranges();
  }

  /** All keys that begin with a whole hash tag lie in its slot. */
  private KeyRange rangeOf(Bytes prefix) {
    String text = new String(prefix.array(), StandardCharsets.ISO_8859_1);
    int open = text.indexOf('{');
    boolean hasTag = open >= 0 && text.indexOf('}', open) > open + 1;
    return hasTag ? RedisKeys.slot(db, KeyHash.slot(prefix.array())) : RedisKeys.database(db);
  }

  public int db() { return db; }

  public IndexSpec spec() { return spec; }

  /** Where the keys may lie, in order. */
  public List<KeyRange> ranges() { return ranges; }

  /** True for the built-in {@link LabelIndex}. */
  public boolean isOfLabels() { return LabelIndex.isId(spec.id()); }

  /** On the apply thread: whether this write may change a document. @param value null: the row is deleted */
  boolean follows(Span row, Span value) {
    if (!isOfLabels()) return isHeader(row.bytes(), row.at(), row.length());
    return value == null && RedisKeys.isStage(row.bytes(), row.at(), row.length())
        || LabelIndex.isLabelsRow(row.bytes(), row.at(), row.length());
  }

  /** The headers of the keys whose documents may have changed. @param rows that any index {@link #follows} */
  List<byte[]> changedHeaders(List<byte[]> rows) {
    if (!isOfLabels()) return rows.stream().filter(this::isHeader).toList();
    return rows.stream().filter(row -> startsWith(row, 0, row.length, database))
        .filter(row -> LabelIndex.isLabelsRow(row, 0, row.length) || RedisKeys.isStage(row, 0, row.length))
        .map(row -> RedisKeys.keyOf(row).header()).toList();
  }

  /** For a build: false if the row at the cursor, whose key is given, is no header of a key with a document. */
  boolean mayHaveDocument(byte[] row, EngineCursor rows) {
    return isHeader(row) && (!isOfLabels() || LabelIndex.mayHaveLabels(CommitRecord.value(rows.value())));
  }

  public boolean isHeader(byte[] row) { return isHeader(row, 0, row.length); }

  /** True if the row is the header of one of the keys. */
  boolean isHeader(byte[] bytes, int at, int length) {
    int end = at + length;
    if (length <= RedisKeys.PLACE_BYTES || bytes[end - 1] != RedisKeys.HEADER || !startsWith(bytes, at, end, database))
      return false;
    for (byte[] prefix : prefixes)
      if (startsWith(bytes, at + RedisKeys.PLACE_BYTES, end, prefix))
        return RedisKeys.isOfKey(Arrays.copyOfRange(bytes, at, end));
    return false;
  }

  private static boolean startsWith(byte[] bytes, int at, int end, byte[] prefix) {
    return end - at >= prefix.length && Arrays.equals(bytes, at, at + prefix.length, prefix, 0, prefix.length);
  }
}
