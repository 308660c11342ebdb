package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.rocksdb.CompressionType;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Lists the blob files of a database, and verifies one from its beginning to its end. RocksDB verifies a value only when it reads it
 * for its key. The records of a file are in the order of their keys. Any thread; calls block.
 *
 * <pre>
 * file     magic u32 | version u32 = 1 | family u32 | flags u8 | compression u8 | 16 zeros | record* | footer
 * record   key length u64 | value length u64 | 8 bytes | checksum of these u32 | checksum of key and value u32 | key | value
 * footer   28 bytes | checksum of these u32
 *          little-endian; checksums are masked CRC-32C
 * </pre>
 */
final class BlobFiles {
  private static final int MAGIC = 0x248f37;
  private static final int VERSION = 1;
  private static final int FILE_HEADER_BYTES = 30;
  private static final int RECORD_HEADER_BYTES = 32;
  private static final int FOOTER_BYTES = 32;
  private static final int BUFFER_BYTES = 256 << 10;
  /** A key may have megabytes, and its beginning is enough for a bound. */
  private static final int BOUND_BYTES_MAX = 256;
  private static final byte[] OPEN_END = new byte[0];

  private final RocksDB db;
  private final Path folder;

  BlobFiles(RocksDB db, Path folder) {
    this.db = db;
    this.folder = folder;
  }

  /** Without the files that a flush or a compaction is still writing. */
  List<EngineTable> all() throws RocksDBException {
    FamilyRange place = new FamilyRange(Family.WRITE, KeyRange.ALL);
    return db.getLiveFiles(false).files.stream().filter(path -> path.endsWith(".blob"))
        .map(path -> path.substring(path.lastIndexOf('/') + 1))
        .map(name -> new EngineTable(name, place, folder.resolve(name).toFile().length())).toList();
  }

  Optional<KeyRange> damagedKeysIn(EngineTable file) {
    try (DataInputStream in = new DataInputStream(
        new BufferedInputStream(Files.newInputStream(folder.resolve(file.name())), BUFFER_BYTES))) {
      return damagedKeys(in, file.sizeBytes());
    } catch (NoSuchFileException collected) {
      return Optional.empty();
    } catch (EOFException cutOff) {
      return Optional.of(KeyRange.ALL);
    } catch (IOException failure) {
      throw new EngineFailure(EngineFailure.Kind.IO, "reading " + file.name() + " failed: " + failure.getMessage(),
          failure);
    }
  }

  /** The key of a damaged record may be damaged too, so the range reaches from the sound record before to the sound one after. */
  private static Optional<KeyRange> damagedKeys(DataInputStream in, long fileBytes) throws IOException {
    if (!isSound(read(in, FILE_HEADER_BYTES))) return Optional.of(KeyRange.ALL);
    byte[] buffer = new byte[BUFFER_BYTES];
    byte[] lastSound = OPEN_END;
    KeyRange damaged = null;
    for (long left = fileBytes - FILE_HEADER_BYTES - FOOTER_BYTES; left > 0;) {
      ByteBuffer header = read(in, RECORD_HEADER_BYTES);
      KeyRange rest = new KeyRange(damaged == null ? lastSound : damaged.start(), OPEN_END);
      // Without its lengths, the records behind this one cannot be found.
      if (!hasChecksumAt(header, RECORD_HEADER_BYTES - 2 * Integer.BYTES)) return Optional.of(rest);
      long keyBytes = header.getLong();
      long bytes = keyBytes + header.getLong();
      byte[] key = new byte[(int) Math.min(keyBytes, BOUND_BYTES_MAX)];
      in.readFully(key);
      if (checksum(key, in, bytes - key.length, buffer) != header.getInt(RECORD_HEADER_BYTES - Integer.BYTES)) {
        damaged = rest;
      } else {
        lastSound = key;
        if (damaged != null && damaged.unbounded())
          damaged = new KeyRange(damaged.start(), KeyRange.successorOfPrefix(key));
      }
      left -= RECORD_HEADER_BYTES + bytes;
    }
    return hasChecksumAt(read(in, FOOTER_BYTES), FOOTER_BYTES - Integer.BYTES)
        ? Optional.ofNullable(damaged)
        : Optional.of(KeyRange.ALL);
  }

  /** A file's header has no checksum, and RocksDB reads no value if one of these fields is wrong. */
  private static boolean isSound(ByteBuffer header) {
    if (header.getInt() != MAGIC || header.getInt() != VERSION || header.getInt() != Family.WRITE.id()) return false;
    if ((header.get() & 1) != 0) return false;
    // Every release has written LZ4, and RocksDB compares this field with the compression that a value's reference names.
    return header.get() == CompressionType.LZ4_COMPRESSION.getValue() && header.getLong() == 0 && header.getLong() == 0;
  }

  private static ByteBuffer read(DataInputStream in, int count) throws IOException {
    byte[] bytes = new byte[count];
    in.readFully(bytes);
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static boolean hasChecksumAt(ByteBuffer bytes, int position) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(0, position));
    return RocksManifest.masked(crc) == bytes.getInt(position);
  }

  /** Of the first bytes and so many more from the file. */
  private static int checksum(byte[] first, DataInputStream in, long more, byte[] buffer) throws IOException {
    CRC32C crc = new CRC32C();
    crc.update(first);
    for (long left = more; left > 0; left -= buffer.length) {
      int count = (int) Math.min(left, buffer.length);
      in.readFully(buffer, 0, count);
      crc.update(buffer, 0, count);
    }
    return RocksManifest.masked(crc);
  }
}
