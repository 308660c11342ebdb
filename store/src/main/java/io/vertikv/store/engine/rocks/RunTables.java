package io.vertikv.store.engine.rocks;

import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.SortedRun;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Writes {@link SortedRun}s into table files, and ingests them. This runs on apply threads, so it never waits for a flush or a compaction:
 * it refuses the run instead. Any thread.
 */
final class RunTables {
  /** RocksDB ignores files with this ending. */
  static final String SUFFIX = ".run";
  /** A flush of the memtables must still fit after the largest run. */
  static final long FREE_BYTES_MIN = 512 << 20;
  /**
   * The tables of runs are smaller than RocksDB's own, no compaction joins those of the last level, and each change of the files takes time
   * in proportion to their number. So the family may have only so many more tables than its size explains.
   */
  private static final int EXTRA_TABLES_MAX = 8_192;

  private final RocksDB db;
  private final List<ColumnFamilyHandle> families;
  private final RocksOptions options;
  private final Path folder;
  private final LongSupplier freeBytes;
  private final Lock adding;
  private final AtomicLong numbers = new AtomicLong();

  /** @param adding is held while a table is added */
  RunTables(RocksDB db, List<ColumnFamilyHandle> families, RocksOptions options, Path folder, LongSupplier freeBytes,
      Lock adding) {
    this.db = db;
    this.families = families;
    this.options = options;
    this.folder = folder;
    this.freeBytes = freeBytes;
    this.adding = adding;
  }

  /** Deletes the files that a crash has left. Only while this process has the database open, and ingests nothing. */
  void deleteLeftovers() {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
      for (Path file : files) Files.delete(file);
    } catch (IOException | DirectoryIteratorException failure) {
      throw new EngineFailure(EngineFailure.Kind.IO, "unfinished tables cannot be deleted: " + failure, failure);
    }
  }

  boolean hasRoom(ColumnFamilyHandle family, TableList tables) throws RocksDBException {
    long usualTables = tables.sums().tableBytes() / options.config().tableFileBytes();
    // Above deleted data, a table goes to level 0.
    int atTop = Integer.parseInt(db.getProperty(family, "rocksdb.num-files-at-level0"));
    return atTop < RocksIngestion.LEVEL_0_FILES_MAX
        && tables.all().size() < usualTables + EXTRA_TABLES_MAX && freeBytes.getAsLong() >= FREE_BYTES_MIN;
  }

  /** See {@link io.vertikv.store.engine.Engine#ingestRun}. */
  boolean ingest(ColumnFamilyHandle family, EngineBatch batch, SortedRun run) throws RocksDBException {
    Path file = folder.resolve(numbers.incrementAndGet() + SUFFIX);
    try {
      try (RocksTables.Table table = RocksTables.writer(options, run.family(), file)) {
        table.putAll(batch, run);
        table.finish();
      }
      if (!adding.tryLock()) return false;
      try {
        return add(family, file);
      } finally {
        adding.unlock();
      }
    } finally {
      delete(file);
    }
  }

  private boolean add(ColumnFamilyHandle family, Path file) throws RocksDBException {
    try (IngestExternalFileOptions moving = new IngestExternalFileOptions()) {
      moving.setMoveFiles(true).setAllowBlockingFlush(false).setSnapshotConsistency(true);
      db.ingestExternalFile(family, List.of(file.toString()), moving);
      return true;
    } catch (RocksDBException refused) {
      if (refused.getStatus() == null || refused.getStatus().getCode() != Status.Code.InvalidArgument) throw refused;
      beginFlush(family);
      return false;
    }
  }

  /** A memtable has a deletion in the run's range. That is mostly a deleted range, which the following runs would meet too. */
  private void beginFlush(ColumnFamilyHandle family) throws RocksDBException {
    if (db.getLongProperty(family, "rocksdb.num-immutable-mem-table") > 0) return;
    try (FlushOptions background = new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
      db.flush(background, families);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException failure) {
      throw new EngineFailure(EngineFailure.Kind.IO, file.getFileName() + " cannot be deleted: " + failure, failure);
    }
  }
}
