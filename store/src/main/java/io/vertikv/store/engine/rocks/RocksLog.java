package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RocksManifest.HEADER_BYTES;

import io.vertikv.store.engine.EngineFailure;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.rocksdb.WALRecoveryMode;

/**
 * Tells damage from a torn end in RocksDB's own log. No recovery mode of RocksDB does that. Its default silently drops all batches from a
 * damaged one on. {@code TolerateCorruptedTailRecords} refuses a wrong checksum, but takes a damaged length for the end of the log. That
 * mode also refuses a record with blank sectors, which a power cut leaves where the file system has stored the file's new size first.
 *
 * <p>Every logged write asks for a sync. RocksDB merges concurrent writes into one record, and syncs it before it appends the next. So only
 * the last record of a log can be unsynced, and any subset of its sectors may be missing. A bad record is damage if no missing sector
 * explains it, or if a later record was begun.
 *
 * <p>Two kinds of damage look exactly like a power cut, and lose batches silently: a shortened file or zeroed sectors, if they leave no
 * trace of a later record; and any damage to a fragment of the last record whose own bytes fill a sector, or end the file, with zeros.
 */
final class RocksLog {
  /** After it has dropped a torn record, RocksDB begins the next log with a batch that has only a sequence number and a count. */
  private static final int EMPTY_RECORD_BYTES = HEADER_BYTES + Long.BYTES + Integer.BYTES;

  private RocksLog() {}

  /** Reads the logs of a closed database. Throws an {@link EngineFailure} of kind CORRUPTION if one is damaged. */
  static WALRecoveryMode recoveryMode(Path folder) {
    boolean blank = false;
    for (File file : files(folder)) {
      LogFragments log = LogFragments.read(file.toPath());
      int unsound = log.firstUnsound();
      if (!isTornFrom(log, unsound))
        throw new EngineFailure(EngineFailure.Kind.CORRUPTION, file + " has a damaged record at byte " + unsound, null);
      // A batch proves that the older logs were synced, or are obsolete. RocksDB must not stop at one of them and drop that batch.
      if (unsound > EMPTY_RECORD_BYTES) blank = false;
      blank |= unsound < log.size()
          && (log.lacksHeader(unsound) || log.hasBlankSector(unsound + HEADER_BYTES, log.size()));
    }
    return blank ? WALRecoveryMode.PointInTimeRecovery : WALRecoveryMode.TolerateCorruptedTailRecords;
  }

  /** Empty if the folder has no log. */
  static OptionalLong oldestNumber(Path folder) {
    return files(folder).stream().mapToLong(RocksLog::number).min();
  }

  /** Empty if no log of the folder has a byte. */
  static OptionalLong newestWrittenNumber(Path folder) {
    return files(folder).stream().filter(log -> log.length() > 0).mapToLong(RocksLog::number).max();
  }

  static Path path(Path folder, long number) { return folder.resolve(String.format(Locale.ROOT, "%06d.log", number)); }

  /** The oldest first. */
  private static List<File> files(Path folder) {
    File[] files = folder.toFile().listFiles((_, name) -> name.matches("[0-9]{1,18}\\.log"));
    // Opening the database creates the folder, or says what is wrong with it.
    if (files == null) return List.of();
    return Arrays.stream(files).sorted(Comparator.comparingLong(RocksLog::number)).toList();
  }

  private static long number(File log) { return Long.parseLong(log.getName().replace(".log", "")); }

  /** Whether the rest of the log can be the remains of one record. That record has one fragment in each block. */
  private static boolean isTornFrom(LogFragments log, int unsound) {
    for (int at = unsound; at < log.size(); at = LogFragments.blockEnd(at))
      if (!canBeOfLastRecord(log, at, at == unsound)) return false;
    return true;
  }

  private static boolean canBeOfLastRecord(LogFragments log, int at, boolean mayBegin) {
    int blockEnd = LogFragments.blockEnd(at);
    if (!log.isSound(at)) {
      if (log.lacksHeader(at)) return log.recordsBetween(at, blockEnd).findAny().isEmpty();
      if (!log.lacksPayload(at)) return false;
    }
    if (log.beginsRecord(at) && !mayBegin) return false;
    return log.endsRecord(at) ? log.end(at) >= log.size() : log.end(at) == blockEnd;
  }
}
