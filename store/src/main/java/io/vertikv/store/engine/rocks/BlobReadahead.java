package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the blobs of a range into the operating system's cache before a cursor reads them. RocksDB reads each blob by itself, and the
 * system's own readahead needs several reads to notice a run. But a blob file is in the order of its keys, so the blobs of a
 * range are one run in each file. Only the speed depends on this class, so it leaves every failure to the cursor. Any thread; blocks.
 */
final class BlobReadahead {
  private static final Logger LOG = LoggerFactory.getLogger(BlobReadahead.class);
  /** Reading over a gap of overwritten values of up to this size is cheaper than another read. */
  private static final long GAP_BYTES_MAX = 64 << 10;
  private static final int READ_BYTES = 256 << 10;
  /** Bounds the work for a range of small values, whose tables are read too. */
  private static final int ROW_BYTES = 64;

  /** A part of a blob file; the end is exclusive. */
  record Run(long file, long start, long end) {}

  /** The runs of the first keys of a range. */
  record Window(KeyRange keys, List<Run> runs) {}

  private final Path folder;
  private final Options reading;
  private final TableCatalog catalog;
  private final long windowBytes;

  /** @param windowBytes about so much of each level is read at a time */
  BlobReadahead(Path folder, Options reading, TableCatalog catalog, long windowBytes) {
    this.folder = folder;
    this.reading = reading;
    this.catalog = catalog;
    this.windowBytes = windowBytes;
  }

  /** Returns the first keys of the range, whose blobs were read. */
  KeyRange load(KeyRange ahead) {
    Window window = window(ahead);
    if (window.runs.isEmpty()) return window.keys;
    ByteBuffer buffer = ByteBuffer.allocate(READ_BYTES);
    for (Run run : window.runs) {
      try (FileChannel file = FileChannel.open(BlobFolder.path(folder, run.file))) {
        for (long at = run.start; at < run.end; at += READ_BYTES)
          file.read(buffer.clear().limit((int) Math.min(READ_BYTES, run.end - at)), at);
      } catch (IOException gone) {
        LOG.debug("blob file {} is not read ahead: {}", run.file, gone.toString());
      }
    }
    return window.keys;
  }

  /** The lowest level has most of the values, so it decides first where the window ends. */
  Window window(KeyRange ahead) {
    Search search = new Search(ahead);
    try {
      TableList tables = catalog.recent();
      for (int level = LiveTable.LAST_LEVEL; level >= 0; level--) {
        search.bytes = 0;
        for (LiveTable table : tables.meeting(search.keys, level)) {
          if (level == 0) search.bytes = 0;
          if (table.blobs().bytes() > 0 && table.range().overlaps(search.keys)) search.add(table);
        }
      }
    } catch (RocksDBException unlisted) {
      LOG.debug("no blob is read ahead: {}", unlisted.getMessage());
    }
    search.runs.addAll(search.growing.values());
    return new Window(search.keys, search.runs);
  }

  private final class Search {
    private final List<Run> runs = new ArrayList<>();
    private final Map<Long, Run> growing = new HashMap<>();
    private final BlobFolder blobs = new BlobFolder(folder);
    private final BlobReference reference = new BlobReference();
    private final ByteBuffer value = ByteBuffer.allocate(BlobReference.BYTES_MAX);
    private KeyRange keys;
    private long bytes;

    Search(KeyRange keys) { this.keys = keys; }

    void add(LiveTable table) {
      try (SstFileReader reader = new SstFileReader(reading);
          ReadOptions reads = new ReadOptions().setFillCache(false)) {
        reader.open(folder.resolve(table.name()).toString());
        try (SstFileReaderIterator rows = reader.newIterator(reads)) {
          rows.seek(keys.start());
          while (rows.isValid() && takes(rows)) rows.next();
        }
      } catch (RocksDBException gone) {
        LOG.debug("the blobs of {} are not read ahead: {}", table.name(), gone.getMessage());
      }
    }

    /** False: the row lies behind the window. */
    private boolean takes(SstFileReaderIterator row) {
      byte[] key = row.key();
      if (!keys.contains(key)) return false;
      if (bytes >= windowBytes) {
        keys = new KeyRange(keys.start(), key);
        return false;
      }
      bytes += ROW_BYTES;
      if (!reference.read(value.array(), row.value(value.clear()))) return true;
      if (reference.offset > blobs.size(reference.file) - reference.size) return true;
      bytes += reference.size;
      long record = Math.max(0, reference.offset - key.length - BlobReference.RECORD_HEADER_BYTES);
      add(reference.file, record, reference.offset + reference.size);
      return true;
    }

    private void add(long file, long start, long end) {
      Run run = growing.get(file);
      boolean joins = run != null && start <= run.end + GAP_BYTES_MAX && end >= run.start - GAP_BYTES_MAX;
      if (run != null && !joins) runs.add(run);
      growing.put(file,
          joins ? new Run(file, Math.min(start, run.start), Math.max(end, run.end)) : new Run(file, start, end));
    }
  }
}
