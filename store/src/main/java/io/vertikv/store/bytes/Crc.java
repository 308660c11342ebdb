package io.vertikv.store.bytes;

import java.util.zip.CRC32C;

/** CRC-32C, the checksum of stored records and of transfers. Any thread. */
public final class Crc {
  private Crc() {}

  public static int of(byte[] bytes) { return of(bytes, 0, bytes.length); }

  public static int of(byte[] bytes, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }
}
