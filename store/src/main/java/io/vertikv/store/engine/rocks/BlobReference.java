package io.vertikv.store.engine.rocks;

import org.rocksdb.CompressionType;

/**
 * Reads the place of a value in a blob file, which RocksDB gives as the key's value when a table is read outside of a database. Nothing
 * marks a value as a reference, so the caller must check that the file has such a place. One object serves for many rows.
 *
 * <pre>
 * reference   1 u8 | file varint | offset varint | size varint | compression u8
 * </pre>
 */
final class BlobReference {
  static final int BYTES_MAX = 32;
  /** In a blob file, this header and the key precede each value. */
  static final int RECORD_HEADER_BYTES = 32;
  private static final int KIND = 1;

  long file;
  long offset;
  long size;
  private int position;

  /** False: the value has another form. */
  boolean read(byte[] value, int bytes) {
    if (bytes <= 0 || bytes > BYTES_MAX || value[0] != KIND) return false;
    int last = bytes - 1;
    position = 1;
    file = varint(value, last);
    offset = varint(value, last);
    size = varint(value, last);
    boolean knownCompression = value[last] == CompressionType.NO_COMPRESSION.getValue()
        || value[last] == CompressionType.LZ4_COMPRESSION.getValue();
    return position == last && knownCompression && file > 0 && offset > RECORD_HEADER_BYTES && size > 0;
  }

  /** Negative if there is none. A {@code ByteReader} would throw for many values that are no references. */
  private long varint(byte[] value, int end) {
    long number = 0;
    for (int shift = 0; position < end && shift < Long.SIZE; shift += 7) {
      byte next = value[position++];
      number |= (long) (next & 0x7F) << shift;
      if (next >= 0) return number;
    }
    return -1;
  }
}
