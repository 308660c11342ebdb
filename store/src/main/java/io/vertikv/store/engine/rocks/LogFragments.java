package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RocksManifest.BLOCK_BYTES;
import static io.vertikv.store.engine.rocks.RocksManifest.HEADER_BYTES;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.engine.EngineFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * A file of the fragments that {@link RocksManifest} describes, as a power cut may have left it. RocksDB only appends to such a file, so a
 * sector that missed the disk is <i>blank</i>: zeros follow what was written to it earlier. Fragments are named by their positions.
 */
final class LogFragments {
  private static final int SECTOR_BYTES = 512;
  private static final int LENGTH_OFFSET = 4;
  private static final int TYPE_OFFSET = 6;

  private final ByteBuffer bytes;

  /** The bytes begin at the start of a block. */
  LogFragments(byte[] bytes) {
    this.bytes = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  static LogFragments read(Path file) {
    try {
      return new LogFragments(Files.readAllBytes(file));
    } catch (IOException failure) {
      throw new EngineFailure(EngineFailure.Kind.IO, "reading " + file + " failed: " + failure.getMessage(), failure);
    }
  }

  int size() { return bytes.limit(); }

  /** The first fragment that is not sound, or the file's size. */
  int firstUnsound() {
    int at = 0;
    while (isSound(at)) at = next(at);
    return Math.min(at, size());
  }

  boolean isSound(int at) {
    if (at + HEADER_BYTES > size() || end(at) > Math.min(size(), blockEnd(at))) return false;
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(at + TYPE_OFFSET, end(at) - at - TYPE_OFFSET));
    return RocksManifest.masked(crc) == bytes.getInt(at);
  }

  /** The sound fragments that begin a record between two positions. Every byte is tried, since a lost header hides the next one. */
  IntStream recordsBetween(int from, int to) {
    return IntStream.range(from, Math.min(to, size() - TYPE_OFFSET)).filter(at -> beginsRecord(at) && isSound(at));
  }

  /** The payloads of the records that lie wholly before the first unsound fragment. */
  List<ByteBuffer> soundRecords() {
    List<ByteBuffer> records = new ArrayList<>();
    ByteWriter record = null;
    for (int at = 0; isSound(at); at = next(at)) {
      if (beginsRecord(at)) record = new ByteWriter();
      // The bytes may begin within a record.
      if (record == null) continue;
      record.raw(Arrays.copyOfRange(bytes.array(), at + HEADER_BYTES, end(at)));
      if (endsRecord(at)) records.add(ByteBuffer.wrap(record.toByteArray()));
    }
    return records;
  }

  boolean beginsRecord(int at) { return type(at) == RocksManifest.WHOLE || type(at) == RocksManifest.FIRST; }

  boolean endsRecord(int at) { return type(at) == RocksManifest.WHOLE || type(at) == RocksManifest.LAST; }

  private int type(int at) { return bytes.get(at + TYPE_OFFSET); }

  /** Whether the file's end or a blank sector has taken a part of the header. Nothing else is known of such a fragment. */
  boolean lacksHeader(int at) {
    return at + HEADER_BYTES > size() || hasBlankSector(at, at + HEADER_BYTES);
  }

  /** Whether the file's end or a blank sector explains the wrong checksum of a fragment that has its header. */
  boolean lacksPayload(int at) {
    if (end(at) > blockEnd(at) || fitsAnotherLength(at)) return false;
    // RocksDB empties a full buffer between a header and its payload, so a sector may have been stored with the header alone.
    int from = at % BLOCK_BYTES == 0 ? at + HEADER_BYTES : at;
    return end(at) > size() || hasBlankSector(from, end(at));
  }

  /** A fragment whose checksum fits another length was written whole. */
  private boolean fitsAnotherLength(int at) {
    CRC32C crc = new CRC32C();
    for (int i = at + TYPE_OFFSET; i < Math.min(size(), blockEnd(at)); i++) {
      crc.update(bytes.get(i));
      if (RocksManifest.masked(crc) == bytes.getInt(at)) return true;
    }
    return false;
  }

  /** Whether a sector between two positions has only zeros, from the first position on. */
  boolean hasBlankSector(int from, int to) {
    for (int at = from; at < Math.min(to, size()); at = boundaryAfter(at, SECTOR_BYTES)) {
      int end = Math.min(size(), boundaryAfter(at, SECTOR_BYTES));
      if (IntStream.range(at, end).allMatch(i -> bytes.get(i) == 0)) return true;
    }
    return false;
  }

  ByteBuffer payload(int at) { return bytes.slice(at + HEADER_BYTES, end(at) - at - HEADER_BYTES); }

  int end(int at) { return at + HEADER_BYTES + Short.toUnsignedInt(bytes.getShort(at + LENGTH_OFFSET)); }

  /** The rest of a block is padding if no header fits there. */
  private int next(int at) {
    return blockEnd(at) - end(at) < HEADER_BYTES ? blockEnd(at) : end(at);
  }

  static int blockEnd(int at) { return boundaryAfter(at, BLOCK_BYTES); }

  private static int boundaryAfter(int at, int unitBytes) { return (at / unitBytes + 1) * unitBytes; }
}
