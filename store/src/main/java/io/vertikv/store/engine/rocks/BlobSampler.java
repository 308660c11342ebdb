package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.ByteReader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.rocksdb.CompressionType;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/**
 * Reads a table once to make its {@link BlobSample}. It reads no blob: outside of a database, RocksDB gives a blob's reference as the
 * key's value. Nothing marks a value as a reference, so a value counts as one if it has exactly that form.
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

  private final byte[] key = new byte[BlobSample.KEY_BYTES_MAX];
  private final byte[] value = new byte[REFERENCE_BYTES_MAX];
  private final ByteBuffer keyBuffer = ByteBuffer.wrap(key);
  private final ByteBuffer valueBuffer = ByteBuffer.wrap(value);
  private final BlobSample.Builder sample = new BlobSample.Builder();
  private int position;

  private BlobSampler() {}

  /** @param inlineBytesMax a table with a longer value before its first blob was written without blob files, and is not read on */
  static BlobSample of(Path table, Options options, int inlineBytesMax) throws RocksDBException {
    try (SstFileReader reader = new SstFileReader(options);
        ReadOptions reads = new ReadOptions().setFillCache(false).setReadaheadSize(READAHEAD_BYTES)) {
      reader.open(table.toString());
      try (SstFileReaderIterator entries = reader.newIterator(reads)) {
        return new BlobSampler().read(entries, inlineBytesMax);
      }
    }
  }

  private BlobSample read(SstFileReaderIterator entries, int inlineBytesMax) throws RocksDBException {
    for (entries.seekToFirst(); entries.isValid(); entries.next()) {
      int valueBytes = entries.value(valueBuffer.clear());
      if (valueBytes > inlineBytesMax && sample.isEmpty()) return BlobSample.NONE;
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
    if (position != last || !knownCompression || file <= 0 || offset <= RECORD_HEADER_BYTES || size <= 0
        || size > Integer.MAX_VALUE)
      return;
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
