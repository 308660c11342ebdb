package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RocksManifest.BLOCK_BYTES;
import static io.vertikv.store.engine.rocks.RocksManifest.HEADER_BYTES;

import io.vertikv.store.engine.EngineFailure;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.rocksdb.WALRecoveryMode;

/**
 * Tells damage from a torn end in RocksDB's own log, whose fragments are those of {@link RocksManifest}. No recovery mode of RocksDB does
 * that. Its default silently drops all batches from a damaged one on. {@code TolerateCorruptedTailRecords} refuses a wrong checksum, but
 * takes a damaged length for the end of the log. That mode also refuses a record that ends in zeros, which a power cut leaves where the
 * file system has stored the file's new size before its last sectors.
 */
final class RocksLog {
  private static final int SECTOR_BYTES = 512;
  private static final int LENGTH_OFFSET = 4;
  private static final int TYPE_OFFSET = 6;

  private RocksLog() {}

  /** Reads the logs of a closed database. Throws an {@link EngineFailure} of kind CORRUPTION if one is damaged. */
  static WALRecoveryMode recoveryMode(Path folder) {
    File[] logs = folder.toFile().listFiles((_, name) -> name.matches("[0-9]+\\.log"));
    boolean unwritten = false;
    // Opening the database creates the folder, or says what is wrong with it.
    if (logs != null) for (File log : logs) unwritten |= endsUnwritten(log.toPath());
    return unwritten ? WALRecoveryMode.PointInTimeRecovery : WALRecoveryMode.TolerateCorruptedTailRecords;
  }

  private static boolean endsUnwritten(Path file) {
    ByteBuffer log = read(file);
    int zerosFrom = log.limit();
    while (zerosFrom > 0 && log.get(zerosFrom - 1) == 0) zerosFrom--;
    int written = Math.min(log.limit(), Math.ceilDiv(zerosFrom, SECTOR_BYTES) * SECTOR_BYTES);
    int at = 0;
    while (at < zerosFrom && isSound(log, at)) at = next(log, at);
    if (at < zerosFrom && !isTorn(log, at, written))
      throw new EngineFailure(EngineFailure.Kind.CORRUPTION, file + " has a damaged record at byte " + at, null);
    return at < log.limit() && zerosFrom < log.limit();
  }

  private static ByteBuffer read(Path file) {
    try {
      return ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
    } catch (IOException failure) {
      throw new EngineFailure(EngineFailure.Kind.IO, "reading " + file + " failed: " + failure.getMessage(), failure);
    }
  }

  private static boolean isSound(ByteBuffer log, int at) {
    if (at + HEADER_BYTES > log.limit() || end(log, at) > log.limit()) return false;
    CRC32C crc = new CRC32C();
    crc.update(log.slice(at + TYPE_OFFSET, end(log, at) - at - TYPE_OFFSET));
    return RocksManifest.masked(crc) == log.getInt(at);
  }

  /** A fragment whose checksum fits another length was written whole. */
  private static boolean isTorn(ByteBuffer log, int at, int written) {
    if (at + HEADER_BYTES > written) return true;
    if (end(log, at) <= written) return false;
    CRC32C crc = new CRC32C();
    for (int i = at + TYPE_OFFSET; i < log.limit(); i++) {
      crc.update(log.get(i));
      if (RocksManifest.masked(crc) == log.getInt(at)) return false;
    }
    return true;
  }

  private static int end(ByteBuffer log, int at) {
    return at + HEADER_BYTES + Short.toUnsignedInt(log.getShort(at + LENGTH_OFFSET));
  }

  /** The rest of a block is padding if no header fits there. */
  private static int next(ByteBuffer log, int at) {
    int end = end(log, at);
    int rest = BLOCK_BYTES - end % BLOCK_BYTES;
    return rest < HEADER_BYTES ? end + rest : end;
  }
}
