package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.ByteReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.CompressionType;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/**
 * Reads a table once to make its {@link BlobSample}. It reads no blob: outside of a database, RocksDB gives a blob's reference as the
 * key's value. Nothing marks a value as a reference, so a value counts as one if it has exactly that form and points into a blob file.
 * A row with an empty value often has the form, but its timestamp begins with a number that RocksDB has used up when it creates a database.
 *
 * <pre>
 * reference   1 u8 | file varint | offset varint | size varint | compression u8
 * </pre>
 */
final class BlobSampler {
  private static final int REFERENCE = 1;
  private static final int REFERENCE_BYTES_MAX = 32;
  /** In a blob file, this header and the key precede each value. */
  private static final int RECORD_HEADER_BYTES = 32;
  private static final long READAHEAD_BYTES = 1 << 20;
  /** A table refers only to blob files that were begun before it was finished. */
  private static final int FILES_DURING_ONE_TABLE = 512;
  /** A property of the tables that come from snapshots, which hold their values themselves. */
  private static final String INGESTED = "rocksdb.external_sst_file.version";

  private final BlobFolder blobs;
  private final byte[] key = new byte[BlobSample.KEY_BYTES_MAX];
  private final byte[] value = new byte[REFERENCE_BYTES_MAX];
  private final ByteBuffer keyBuffer = ByteBuffer.wrap(key);
  private final ByteBuffer valueBuffer = ByteBuffer.wrap(value);
  private final BlobSample.Builder sample = new BlobSample.Builder();
  private int position;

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
      int valueBytes = entries.value(valueBuffer.clear());
      if (valueBytes > 0 && valueBytes <= REFERENCE_BYTES_MAX && value[0] == REFERENCE) take(entries, valueBytes - 1);
    }
    entries.status();
    return sample.build();
  }

  private void take(SstFileReaderIterator entries, int last) {
    position = 1;
    long file = varint(last);
    long offset = varint(last);
    long size = varint(last);
    boolean knownCompression = value[last] == CompressionType.NO_COMPRESSION.getValue()
        || value[last] == CompressionType.LZ4_COMPRESSION.getValue();
    if (position != last || !knownCompression || offset <= RECORD_HEADER_BYTES || size <= 0) return;
    if (offset > blobs.size(file) - size) return;
    int keyBytes = entries.key(keyBuffer.clear());
    sample.add(key, keyBytes, file, size + keyBytes + RECORD_HEADER_BYTES);
  }

  /** Negative if there is none. Not {@link ByteReader}'s, which would throw for many values that are no references. */
  private long varint(int end) {
    long number = 0;
    for (int shift = 0; position < end && shift < Long.SIZE; shift += 7) {
      byte next = value[position++];
      number |= (long) (next & 0x7F) << shift;
      if (next >= 0) return number;
    }
    return -1;
  }
}
