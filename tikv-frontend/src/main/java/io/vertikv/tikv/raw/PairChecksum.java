package io.vertikv.tikv.raw;

import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.txn.ordered.RawValue;
import java.util.stream.LongStream;

/** TiKV's checksum of pairs: the XOR of the CRC-64/XZ of each key followed by its value. */
final class PairChecksum {
  /** {@code Crc64_Xor} */
  static final int ALGORITHM = 0;
  private static final int CHECKSUM = 3;
  private static final int TOTAL_PAIRS = 4;
  private static final int TOTAL_BYTES = 5;
  /** Of ECMA-182, its bits in reverse order. */
  private static final long POLYNOMIAL = 0xC96C5795D7870F42L;
  private static final long[] TABLE = LongStream.range(0, 1 << Byte.SIZE).map(PairChecksum::ofByte).toArray();

  private long sum;
  private long pairs;
  private long bytes;

  private static long ofByte(long value) {
    long crc = value;
    for (int bit = 0; bit < Byte.SIZE; bit++) crc = (crc >>> 1) ^ ((crc & 1) * POLYNOMIAL);
    return crc;
  }

  private static long next(long before, byte[] array, int offset, int length) {
    long crc = before;
    for (int at = offset; at < offset + length; at++) crc = TABLE[((int) crc ^ array[at]) & 0xFF] ^ (crc >>> Byte.SIZE);
    return crc;
  }

  void add(byte[] key, RawValue value) {
    sum ^= ~next(next(-1, key, 0, key.length), value.array(), value.offset(), value.length());
    pairs++;
    bytes += key.length + value.length();
  }

  ProtoWriter toResponse() {
    return new ProtoWriter().number(CHECKSUM, sum).number(TOTAL_PAIRS, pairs).number(TOTAL_BYTES, bytes);
  }
}
