package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RocksManifest.BLOCK_BYTES;
import static io.vertikv.store.engine.rocks.RocksManifest.HEADER_BYTES;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.file.AtomicFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what a power cut has left of an unsynced write to RocksDB's MANIFEST. RocksDB ignores an edit that the file's end cuts off. But
 * it refuses an edit with a blank sector, and skips the rest of the block after a blank header, to go on with the edits of the next block.
 *
 * <p>Each write is synced before the next begins, and before RocksDB acts on it. It may have several edits, such as one for each family
 * of a flush. RocksDB stamps each edit with its next file number, which seldom changes within one write. So a hole counts as damage if
 * two numbers follow it, if more follows it than a write has, if it lies below the {@link ManifestMark}, or if RocksDB has deleted a log
 * that only a lost edit can have released. Other zeroed sectors cannot be told from a power cut.
 */
final class ManifestEnd {
  private static final Logger LOG = LoggerFactory.getLogger(ManifestEnd.class);
  private static final String DROPPED_FILE = "TORN";
  /** Only the file's end is read, which is far more than one write has. */
  private static final int READ_BYTES_MAX = 16 << 20;
  /** A flush of all families writes a few KiB. A longer write with a hole is refused. */
  private static final int DROPPED_BYTES_MAX = 64 << 10;
  private static final int LOG_NUMBER_TAG = 2;
  private static final int NEXT_FILE_TAG = 3;
  private static final int PREVIOUS_LOG_TAG = 9;
  private static final int OLDEST_LOG_TAG = 10;
  private static final int LAST_FAMILY_TAG = 203;
  private static final String PREFIX = "MANIFEST-";

  private ManifestEnd() {}

  /** For a closed database. Throws an {@link EngineFailure} of kind CORRUPTION if the end is damaged. */
  static void dropIfTorn(Path folder) {
    Path current = folder.resolve("CURRENT");
    try {
      // Opening the database creates these files, or says what is wrong with them.
      if (!Files.isRegularFile(current)) return;
      String name = Files.readString(current, StandardCharsets.ISO_8859_1).strip();
      if (name.matches(PREFIX + "[0-9]{1,18}") && Files.isRegularFile(folder.resolve(name)))
        check(folder.resolve(name));
    } catch (IOException failure) {
      throw new EngineFailure(EngineFailure.Kind.IO,
          "checking the MANIFEST in " + folder + " failed: " + failure.getMessage(),
          failure);
    }
  }

  private static void check(Path manifest) throws IOException {
    OptionalLong synced = ManifestMark.of(manifest);
    if (synced.isEmpty()) return;
    try (RandomAccessFile file = new RandomAccessFile(manifest.toFile(), "rw")) {
      if (file.length() < synced.getAsLong()) {
        throw new EngineFailure(EngineFailure.Kind.CORRUPTION,
            manifest + " has " + file.length() + " bytes, but " + synced.getAsLong() + " were synced", null);
      }
      long from = Math.max(0, file.length() - READ_BYTES_MAX) / BLOCK_BYTES * BLOCK_BYTES;
      byte[] bytes = new byte[(int) (file.length() - from)];
      file.seek(from);
      file.readFully(bytes);
      LogFragments edits = new LogFragments(bytes);
      requireLogs(manifest, edits, from == 0);
      int unsound = edits.firstUnsound();
      if (unsound + HEADER_BYTES > edits.size()) return;
      if (from + unsound < synced.getAsLong() || !isTornFrom(edits, unsound)) {
        throw new EngineFailure(EngineFailure.Kind.CORRUPTION,
            manifest + " has a damaged record at byte " + (from + unsound),
            null);
      }
      if (!edits.lacksHeader(unsound) && edits.end(unsound) > edits.size()) return;
      // The cut is for good, and a start may still find that it was damage.
      AtomicFiles.replace(manifest.resolveSibling(DROPPED_FILE), Arrays.copyOfRange(bytes, unsound, bytes.length));
      LOG.warn("{} ends with a torn write, whose last {} bytes are dropped", manifest, edits.size() - unsound);
      file.setLength(from + unsound);
      file.getFD().sync();
    }
  }

  /**
   * The last edit of a flush names the oldest log that is still needed, and RocksDB deletes the older ones once that edit is synced. If a
   * needed log is gone, a synced flush is lost, and with it the durable batches of that log. The MANIFEST does not say whether a log had
   * a batch, so a folder without any log is judged by the {@link NeededLog}.
   */
  private static void requireLogs(Path manifest, LogFragments edits, boolean areAll) throws IOException {
    OptionalLong named = edits.soundRecords().stream().flatMapToLong(edit -> field(edit, OLDEST_LOG_TAG)).max();
    if (named.isEmpty() && !areAll) return;
    // A start names a number that no log has. It makes its log before its MANIFEST, and all files share one counter.
    long needed = Math.max(named.orElse(0), Long.parseLong(manifest.getFileName().toString().replace(PREFIX, "")));
    long oldest = RocksLog.oldestNumber(manifest.getParent()).orElse(0);
    if (oldest > needed) {
      throw new EngineFailure(EngineFailure.Kind.CORRUPTION,
          manifest + " has lost a synced flush, after which the logs before number " + oldest + " were deleted", null);
    }
    OptionalLong noted = NeededLog.of(manifest.getParent());
    if (noted.isEmpty() || noted.getAsLong() < named.orElse(0)) return;
    Path log = RocksLog.path(manifest.getParent(), noted.getAsLong());
    if (Files.notExists(log)) {
      throw new EngineFailure(EngineFailure.Kind.CORRUPTION,
          log + " is missing: it is RocksDB's write-ahead log, and has synced writes that no other file has", null);
    }
  }

  private static boolean isTornFrom(LogFragments edits, int unsound) {
    if (edits.size() - unsound > DROPPED_BYTES_MAX || !(edits.lacksHeader(unsound) || edits.lacksPayload(unsound)))
      return false;
    return edits.recordsBetween(unsound, edits.size()).mapToObj(edits::payload)
        .flatMapToLong(edit -> field(edit, NEXT_FILE_TAG))
        .distinct().count() <= 1;
  }

  /** One of the numbers with which an edit begins. Empty if the edit lacks it, or the bytes end before. */
  private static LongStream field(ByteBuffer edit, int wantedTag) {
    while (true) {
      long tag = varint(edit);
      long value = varint(edit);
      if (tag == wantedTag && value >= 0) return LongStream.of(value);
      if (tag != LOG_NUMBER_TAG && tag != PREVIOUS_LOG_TAG && tag != NEXT_FILE_TAG && tag != LAST_FAMILY_TAG)
        return LongStream.empty();
    }
  }

  /** Returns -1 at the end of the bytes. */
  private static long varint(ByteBuffer bytes) {
    long value = 0;
    for (int shift = 0; bytes.hasRemaining(); shift += 7) {
      byte next = bytes.get();
      value |= (next & 0x7FL) << shift;
      if (next >= 0) return value;
    }
    return -1;
  }
}
