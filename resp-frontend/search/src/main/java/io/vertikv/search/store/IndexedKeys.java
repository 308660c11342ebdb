package io.vertikv.search.store;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.OrderedBytes;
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

  /** As they appear in a header. */
  List<byte[]> prefixes() { return List.of(prefixes); }

  /** For a build: false if the row at the cursor, whose key is given, is no header of a key with a document. */
  boolean mayHaveDocument(byte[] row, EngineCursor rows) {
    return isHeader(row) && (!isOfLabels() || LabelIndex.mayHaveLabels(CommitRecord.value(rows.value())));
  }

  /** True if the row is the header of one of the keys. */
  public boolean isHeader(byte[] row) {
    if (row.length <= RedisKeys.PLACE_BYTES || row[row.length - 1] != RedisKeys.HEADER || !startsWith(row, 0, database))
      return false;
    for (byte[] prefix : prefixes) if (startsWith(row, RedisKeys.PLACE_BYTES, prefix)) return RedisKeys.isOfKey(row);
    return false;
  }

  private static boolean startsWith(byte[] bytes, int at, byte[] prefix) {
    return bytes.length - at >= prefix.length && Arrays.equals(bytes, at, at + prefix.length, prefix, 0, prefix.length);
  }
}
