package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.TableFolder;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** A range of one family whose data has been deleted, and the files that still hold what was. */
final class RocksPlace {
  private final RocksDB db;
  private final ColumnFamilyHandle handle;
  private final RocksOptions options;
  private final KeyRange range;

  RocksPlace(RocksDB db, ColumnFamilyHandle handle, RocksOptions options, KeyRange range) {
    this.db = db;
    this.handle = handle;
    this.options = options;
    this.range = range;
  }

  /**
   * Rids the range of files, deletions included. Whole files are dropped only while no snapshot is held: an older one could
   * still want to see what was deleted. Iterators keep the files they read, and snapshots taken from now on see the
   * deletion.
   */
  void clear() throws RocksDBException {
    byte[] end = range.unbounded() ? null : range.end();
    if (db.getLongProperty("rocksdb.num-snapshots") == 0) {
      dropTables();
      deleteWhatCameBack();
    }
    // Forced: the deletion alone would be moved to the bottom as it is, and hold up whatever is ingested above it.
    try (CompactRangeOptions gently = new CompactRangeOptions().setExclusiveManualCompaction(false)
        .setBottommostLevelCompaction(BottommostLevelCompaction.kForce)) {
      db.compactRange(handle, range.start(), end, gently);
    }
  }

  /**
   * Puts finished tables into a family. RocksDB ingests into one family atomically (one edit of its manifest, synced), and
   * into several one after the other: whoever restores a region guards against a crash in between.
   *
   * <p>An ingested file goes to the lowest level where nothing of its range lies above it. What a range deletion left behind,
   * and the deletion itself, would keep it in level 0, where a few dozen of files stop all writers. So the place is cleared
   * first.
   */
  void ingest(TableFolder from, List<String> tables) throws RocksDBException {
    clear();
    List<String> links = new ArrayList<>();
    for (String table : tables) links.add(link(from.path(table)).toString());
    try (IngestExternalFileOptions moving = new IngestExternalFileOptions().setMoveFiles(true)
        .setWriteGlobalSeqno(false)) {
      db.ingestExternalFile(handle, links, moving);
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
      throw new EngineFailure(EngineFailure.Kind.IO, "ingest of " + table.getFileName() + ": " + e.getMessage(), e);
    }
  }

  /** Whole files below level 0. */
  void dropTables() throws RocksDBException {
    db.deleteFilesInRanges(handle, Arrays.asList(range.start(), range.unbounded() ? null : range.end()), false);
  }

  /**
   * A dropped file may have held the deletion of entries in a deeper file that reaches beyond the range and stayed: they
   * would rise again. The compaction that follows flushes this deletion, with all families: a flush of one alone would
   * tear batches apart.
   */
  private void deleteWhatCameBack() throws RocksDBException {
    byte[] last = null;
    try (ReadOptions reads = new ReadOptions().setTotalOrderSeek(true).setFillCache(false);
        RocksIterator entries = db.newIterator(handle, reads)) {
      if (range.unbounded()) entries.seekToLast();
      else entries.seekForPrev(range.end());
      if (entries.isValid() && !range.unbounded() && Arrays.equals(entries.key(), range.end())) entries.prev();
      entries.status();
      if (entries.isValid() && range.contains(entries.key())) last = entries.key();
    }
    if (last == null) return;
    db.deleteRange(handle, options.write(), range.start(), Arrays.copyOf(last, last.length + 1));
  }
}
