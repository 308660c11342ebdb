package io.vertikv.store.engine.rocks;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/**
 * Reads a table once to make its {@link BlobSample}. It reads no blob: outside of a database, RocksDB gives a blob's reference as the
 * key's value. Nothing marks a value as a reference, so a value counts as one if it has exactly that form and points into a blob file.
 * A row with an empty value often has the form, but its timestamp begins with a number that RocksDB has used up when it creates a database.
 */
final class BlobSampler {
  private static final long READAHEAD_BYTES = 1 << 20;
  /** A table refers only to blob files that were begun before it was finished. */
  private static final int FILES_DURING_ONE_TABLE = 512;
  /** A property of the tables that come from snapshots, which hold their values themselves. */
  private static final String INGESTED = "rocksdb.external_sst_file.version";

  private final BlobFolder blobs;
  private final byte[] key = new byte[BlobSample.KEY_BYTES_MAX];
  private final byte[] value = new byte[BlobReference.BYTES_MAX];
  private final ByteBuffer keyBuffer = ByteBuffer.wrap(key);
  private final ByteBuffer valueBuffer = ByteBuffer.wrap(value);
  private final BlobSample.Builder sample = new BlobSample.Builder();
  private final BlobReference reference = new BlobReference();

  private BlobSampler(BlobFolder blobs) { this.blobs = blobs; }

  /** @throws RocksDBException also if the table is gone when it has been read, because some of its blob files may have gone before */
  static BlobSample of(Path table, Options options, BlobFolder blobs) throws RocksDBException {
    if (LiveTable.numberOf(table.toString()) + FILES_DURING_ONE_TABLE < blobs.oldest()) return BlobSample.NONE;
    try (SstFileReader reader = new SstFileReader(options);
        ReadOptions reads = new ReadOptions().setFillCache(false).setReadaheadSize(READAHEAD_BYTES)) {
      reader.open(table.toString());
      if (reader.getTableProperties().getUserCollectedProperties().containsKey(INGESTED)) return BlobSample.NONE;
      try (SstFileReaderIterator entries = reader.newIterator(reads)) {
        BlobSample sample = new BlobSampler(blobs).read(entries);
        if (!Files.exists(table)) throw new RocksDBException("it was compacted meanwhile");
        return sample;
      }
    }
  }

  private BlobSample read(SstFileReaderIterator entries) throws RocksDBException {
    for (entries.seekToFirst(); entries.isValid(); entries.next()) {
      if (reference.read(value, entries.value(valueBuffer.clear()))) take(entries);
    }
    entries.status();
    return sample.build();
  }

  private void take(SstFileReaderIterator entries) {
    if (reference.offset > blobs.size(reference.file) - reference.size) return;
    int keyBytes = entries.key(keyBuffer.clear());
    sample.add(key, keyBytes, reference.file, reference.size + keyBytes + BlobReference.RECORD_HEADER_BYTES);
  }
}
