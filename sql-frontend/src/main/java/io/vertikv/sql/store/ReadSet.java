package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.sql.storage.StorageReader;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * What a serializable transaction has read, as digests. If the same reads give the same data at a later moment, the transaction may as well
 * have run then. A return to a savepoint forgets nothing, because the client has seen the data.
 */
final class ReadSet {
  private static final int ENTRY_BYTES = 200;
  /** The limits of the requests that are under way at once. */
  private static final int BATCH_KEYS = 1_000;
  private static final int BATCH_RANGES = 16;
  private static final int BATCH_BYTES = 1 << 20;

  private sealed interface Read {}

  private record KeyRead(Buffer key, long digest, int valueBytes) implements Read {}

  private record RangeRead(RawRange range, long digest, long valueBytes) implements Read {}

  private record CountRead(RawRange range, long count) implements Read {}

  private final SessionLocks locks;
  private final MessageDigest digest = StoredCatalog.sha256();
  private final SequencedSet<Read> reads = new LinkedHashSet<>();
  private long heldBytes;

  ReadSet(SessionLocks locks) { this.locks = locks; }

  int size() { return reads.size(); }

  /** @param values null where a key is absent */
  void addKeys(List<Buffer> keys, List<Buffer> values) {
    for (int i = 0; i < keys.size(); i++)
      add(new KeyRead(keys.get(i), digestOf(values.get(i)), values.get(i) == null ? 0 : values.get(i).length()));
  }

  /** @param entries all of the range, in ascending order */
  void addRange(RawRange range, List<KeyValue> entries) {
    feed(entries);
    add(new RangeRead(range, finish(), entries.stream().mapToLong(entry -> entry.value().length()).sum()));
  }

  void addCount(RawRange range, long count) { add(new CountRead(range, count)); }

  private void add(Read read) {
    if (reads.contains(read)) return;
    locks.shared().memory().take(bytes(read), heldBytes);
    heldBytes += bytes(read);
    reads.add(read);
  }

  private static long bytes(Read read) {
    return ENTRY_BYTES + switch (read) {
      case KeyRead key -> key.key.length();
      case RangeRead(RawRange range, _, _) -> range.from().length() + range.to().length();
      case CountRead(RawRange range, _) -> range.from().length() + range.to().length();
    };
  }

  /** An estimate of what {@link #holds} reads. */
  long bytesToRepeat() {
    return reads.stream().mapToLong(read -> switch (read) {
      case KeyRead key -> key.valueBytes;
      case RangeRead range -> range.valueBytes;
      case CountRead count -> count.count * ENTRY_BYTES;
    }).sum();
  }

  /** Whether all reads are of tables and indexes with these ids. */
  boolean areWithin(Set<Long> ids) {
    return reads.stream().allMatch(read -> ids.contains(SqlKeys.idOf(switch (read) {
      case KeyRead key -> key.key;
      case RangeRead range -> range.range.from();
      case CountRead count -> count.range.from();
    })));
  }

  /** Forgets all but the first reads. */
  void truncate(int size) {
    while (reads.size() > size) {
      long bytes = bytes(reads.removeLast());
      heldBytes -= bytes;
      locks.shared().memory().give(bytes);
    }
  }

  /** Whether each read was of a key, and has given the value that the function gives. @param checked null for other keys */
  boolean areAll(Function<Buffer, KeyValue> checked) {
    return reads.stream().allMatch(read -> read instanceof KeyRead key
        && checked.apply(key.key) instanceof KeyValue known && digestOf(known.value()) == key.digest);
  }

  /**
   * Whether the first reads give the same data again.
   *
   * @param checked gives the value of a key that the caller checks itself, or null
   */
  boolean holds(StorageReader reader, int size, Function<Buffer, KeyValue> checked) {
    List<KeyRead> keys = new ArrayList<>();
    List<BooleanSupplier> ranges = new ArrayList<>();
    long valueBytes = 0;
    for (Read read : reads.stream().limit(size).toList()) {
      switch (read) {
        case KeyRead key -> {
          KeyValue known = checked.apply(key.key);
          if (known != null && digestOf(known.value()) != key.digest) return false;
          if (known == null) keys.add(key);
          valueBytes += key.valueBytes;
        }
        case RangeRead range -> {
          Future<Scan.Page> first = reader.page(Scan.of(range.range));
          ranges.add(() -> holds(reader, range, first));
          valueBytes += range.valueBytes;
        }
        case CountRead(RawRange range, long count) -> {
          Future<Long> counted = reader.count(range);
          ranges.add(() -> locks.waits().await(counted) == count);
        }
      }
      if (keys.size() < BATCH_KEYS && ranges.size() < BATCH_RANGES && valueBytes < BATCH_BYTES) continue;
      if (!batchHolds(reader, keys, ranges)) return false;
      keys.clear();
      ranges.clear();
      valueBytes = 0;
    }
    return batchHolds(reader, keys, ranges);
  }

  private boolean batchHolds(StorageReader reader, List<KeyRead> keys, List<BooleanSupplier> ranges) {
    if (!keys.isEmpty()) {
      List<Buffer> values = locks.waits().await(reader.getAll(keys.stream().map(KeyRead::key).toList()));
      for (int i = 0; i < keys.size(); i++) if (digestOf(values.get(i)) != keys.get(i).digest) return false;
    }
    return ranges.stream().allMatch(BooleanSupplier::getAsBoolean);
  }

  private boolean holds(StorageReader reader, RangeRead read, Future<Scan.Page> first) {
    try {
      for (Future<Scan.Page> next = first; next != null;) {
        Scan.Page page = locks.waits().await(next);
        feed(page.entries());
        next = page.rest() == null ? null : reader.page(page.rest());
      }
      return finish() == read.digest;
    } finally {
      digest.reset();
    }
  }

  private long digestOf(Buffer value) {
    if (value != null) feed(value);
    return finish();
  }

  private void feed(List<KeyValue> entries) {
    for (KeyValue entry : entries) {
      feed(entry.key());
      feed(entry.value());
    }
  }

  private void feed(Buffer bytes) {
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length()).array());
    digest.update(bytes.getBytes());
  }

  private long finish() { return ByteBuffer.wrap(digest.digest()).getLong(); }
}
