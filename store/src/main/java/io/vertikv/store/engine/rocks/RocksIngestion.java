package io.vertikv.store.engine.rocks;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.TableFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Adds finished tables to the database, so that they are rewritten as seldom as possible and writers do not wait for them.
 *
 * <p>RocksDB puts a table into the lowest level that has a gap for it and lies above all keys and deletions of its range. On a new store
 * that is mostly the last level. Above deleted data it is level 0, so tables are taken only as fast as compactions empty that level.
 *
 * <p>While a snapshot is open, RocksDB hides a new table from it with a sequence number. It later rewrites each such table of the last
 * level, only to clear that number, and moves all large values to blob files on the way. So a table is hidden only from the snapshots that
 * may read its range, which are those from before the last explicit flush.
 *
 * <p>One thread at a time, except {@link #flushes}.
 */
final class RocksIngestion {
  /** Leaves room for two flushes before writers are slowed. */
  static final int LEVEL_0_FILES_MAX = WritePacer.LEVEL_0_FILES_SLOWED - 2;
  private static final long DEBT_BYTES_MAX = WritePacer.DEBT_BYTES_SLOWED / 2;

  private final RocksDB db;
  private final RocksCall flush;
  private final ManifestMark mark;
  private final AtomicLong sequenceAtFlush = new AtomicLong(-1);
  /** By family: the files of level 0 at the last attempt. */
  private final Map<ColumnFamilyHandle, Integer> level0Files = new HashMap<>();
  /** The failed flushes and compactions at the last attempt. */
  private long failures;

  RocksIngestion(RocksDB db, RocksCall flush, ManifestMark mark) {
    this.db = db;
    this.flush = flush;
    this.mark = mark;
  }

  /** The engine's user asks for a flush. Any thread. */
  void flushes() {
    sequenceAtFlush.accumulateAndGet(db.getLatestSequenceNumber(), Math::max);
  }

  /**
   * See {@link io.vertikv.store.engine.Engine#ingest}.
   *
   * @param compacting whether RocksDB may begin compactions of the family
   */
  int ingest(ColumnFamilyHandle family, TableFolder from, List<String> tables, boolean compacting)
      throws RocksDBException {
    List<String> taken = tables.subList(0, Math.min(tables.size(), room(family, compacting)));
    if (taken.isEmpty()) return 0;
    try {
      add(family, from, taken, false);
    } catch (RocksDBException refused) {
      if (refused.getStatus() == null || refused.getStatus().getCode() != Status.Code.InvalidArgument) throw refused;
      // The range's deletion is still in a memtable. RocksDB would stop all writers for its own flush.
      flush.run();
      add(family, from, taken, true);
    }
    mark.advance();
    return taken.size();
  }

  /** How many tables the family takes now, if all of them went to level 0. */
  private int room(ColumnFamilyHandle family, boolean compacting) throws RocksDBException {
    int files = Integer.parseInt(db.getProperty(family, "rocksdb.num-files-at-level0"));
    Integer before = level0Files.put(family, files);
    long failuresBefore = failures;
    failures = db.getLongProperty("rocksdb.background-errors");
    boolean indebted = db.getLongProperty(family, "rocksdb.estimate-pending-compaction-bytes") > DEBT_BYTES_MAX;
    if (files < LEVEL_0_FILES_MAX && !indebted) return LEVEL_0_FILES_MAX - files;
    // Writers may keep the level full for good, so each of its compactions admits one table.
    boolean compacted = before != null && files < before;
    // A compaction that has failed stays pending. If RocksDB has stopped for good, it refuses the table and gives the cause.
    boolean failed = failures > failuresBefore;
    return compacted || failed || !expectsCompaction(family, compacting) ? 1 : 0;
  }

  /** A compaction is pending until a thread begins it, and then it runs: read in this order, the two properties cannot both miss it. */
  private boolean expectsCompaction(ColumnFamilyHandle family, boolean compacting) throws RocksDBException {
    return (compacting && db.getLongProperty(family, "rocksdb.compaction-pending") > 0)
        || db.getLongProperty("rocksdb.num-running-compactions") > 0;
  }

  private void add(ColumnFamilyHandle family, TableFolder from, List<String> tables, boolean mayFlush)
      throws RocksDBException {
    List<String> links = new ArrayList<>();
    for (String table : tables) links.add(link(from.path(table)).toString());
    try (IngestExternalFileOptions moving = new IngestExternalFileOptions()) {
      moving.setMoveFiles(true).setAllowBlockingFlush(mayFlush)
          .setSnapshotConsistency(RocksSnapshot.oldestSequence(db) <= sequenceAtFlush.get());
      db.ingestExternalFile(family, links, moving);
    }
  }

  /** RocksDB moves what it ingests; it gets a second name of the file, or a copy where there are no links. */
  private static Path link(Path table) {
    Path link = table.resolveSibling(table.getFileName() + ".link");
    try {
      Files.deleteIfExists(link);
      try {
        return Files.createLink(link, table);
      } catch (FileSystemException | UnsupportedOperationException noLinks) {
        return Files.copy(table, link);
      }
    } catch (IOException e) {
      // Java does not tell a full disk from other failures, and the message is in the system's language.
      File file = table.toFile();
      EngineFailure.Kind kind = file.getUsableSpace() < file.length()
          ? EngineFailure.Kind.DISK_FULL
          : EngineFailure.Kind.IO;
      throw new EngineFailure(kind, "ingest of " + table.getFileName() + ": " + e.getMessage(), e);
    }
  }
}
