package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import java.util.Arrays;
import java.util.List;

/**
 * A table file that the database has at a moment. Its keys lie from {@code smallestKey} to {@code largestKey}, inclusive;
 * the bounds are wider than that if {@link LiveTables} has shortened them.
 *
 * @param size in bytes
 */
record LiveTable(String fileName, int level, long size, byte[] smallestKey, byte[] largestKey, long largestSeqno,
    long numEntries, long numDeletions, BlobSample blobs) {
  static final int LAST_LEVEL = 6;

  /** As RocksDB lists it: the counts may be 0, and the blobs are not known. {@link TableCatalog} adds both. */
  LiveTable(String fileName, int level, long size, byte[] smallestKey, byte[] largestKey, long largestSeqno,
      long numEntries, long numDeletions) {
    this(fileName, level, size, smallestKey, largestKey, largestSeqno, numEntries, numDeletions, BlobSample.NONE);
  }

  LiveTable with(long entries, long deletions, BlobSample sample) {
    return new LiveTable(fileName, level, size, smallestKey, largestKey, largestSeqno, entries, deletions, sample);
  }

  /** RocksDB numbers its files as it begins them, and never gives a number again. */
  long number() {
    return numberOf(fileName);
  }

  static long numberOf(String path) {
    int start = Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1;
    return Long.parseLong(path, start, path.lastIndexOf('.'), 10);
  }

  /** Within the database's folder. */
  String name() { return fileName.substring(fileName.lastIndexOf('/') + 1); }

  KeyRange range() { return new KeyRange(smallestKey, Arrays.copyOf(largestKey, largestKey.length + 1)); }

  EngineTable of(Family family) { return new EngineTable(name(), new FamilyRange(family, range()), size); }

  static long size(List<LiveTable> tables) { return tables.stream().mapToLong(LiveTable::size).sum(); }
}
