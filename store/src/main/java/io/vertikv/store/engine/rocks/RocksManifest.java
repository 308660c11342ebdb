package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.engine.Family;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Removes a table from a closed database, as {@code ldb unsafe_remove_sst_file} does. RocksDB's Java and C interfaces
 * cannot remove a table of level 0 without reading it. Its MANIFEST is a log of edits in a format that it keeps stable,
 * and ignores an edit that a crash has cut off.
 *
 * <pre>
 * edit      200 varint | family varint | 6 varint | level varint | file number varint
 * fragment  masked CRC-32C of type and payload u32 | length u16 | type u8 | payload      little-endian
 * </pre>
 */
final class RocksManifest {
  private static final int FAMILY_TAG = 200;
  private static final int DELETED_FILE_TAG = 6;
  /** No fragment crosses the end of a block. */
  static final int BLOCK_BYTES = 32 << 10;
  static final int HEADER_BYTES = 7;
  static final int WHOLE = 1;
  static final int FIRST = 2;
  static final int LAST = 4;
  private static final int MASK_ROTATION = 15;
  private static final int MASK_DELTA = 0xa282ead8;

  private RocksManifest() {}

  /** Durable when it returns. The next open deletes the file. */
  static void remove(Path folder, Family family, LiveTable table) throws IOException {
    byte[] edit = new ByteWriter().varint(FAMILY_TAG).varint(family.id()).varint(DELETED_FILE_TAG).varint(table.level())
        .varint(table.number()).toByteArray();
    Path manifest = folder.resolve(Files.readString(folder.resolve("CURRENT")).strip());
    Files.write(manifest, framed(edit, Files.size(manifest)), StandardOpenOption.APPEND, StandardOpenOption.SYNC);
  }

  /** The bytes that append a short edit to a log of this length. */
  static byte[] framed(byte[] edit, long logBytes) {
    int room = BLOCK_BYTES - (int) (logBytes % BLOCK_BYTES) - HEADER_BYTES;
    ByteWriter out = new ByteWriter();
    if (room < 0) out.raw(new byte[room + HEADER_BYTES]);
    if (room < 0 || room >= edit.length) return out.raw(fragment(WHOLE, edit)).toByteArray();
    return out.raw(fragment(FIRST, Arrays.copyOf(edit, room)))
        .raw(fragment(LAST, Arrays.copyOfRange(edit, room, edit.length))).toByteArray();
  }

  private static byte[] fragment(int type, byte[] payload) {
    CRC32C crc = new CRC32C();
    crc.update(type);
    crc.update(payload);
    return ByteBuffer.allocate(HEADER_BYTES + payload.length).order(ByteOrder.LITTLE_ENDIAN).putInt(masked(crc))
        .putShort((short) payload.length).put((byte) type).put(payload).array();
  }

  /** A checksum as RocksDB stores it. */
  static int masked(CRC32C crc) {
    return Integer.rotateRight((int) crc.getValue(), MASK_ROTATION) + MASK_DELTA;
  }
}
