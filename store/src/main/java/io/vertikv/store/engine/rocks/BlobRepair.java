package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the collection of blob files away from damaged values. The collection copies every value that a table refers to, also a deleted
 * one, and a damaged value then ends the process, at each start anew. No other compaction reads blob files.
 *
 * <p>So at any sign of damage the collection is suspended, across restarts, and all blob files are checked. Once the keys of a damaged
 * value can be read again, because they were overwritten or their replica was replaced, a compaction removes the references to it.
 */
final class BlobRepair {
  /** In the database's folder, while the collection is suspended. */
  static final String SUSPECT_FILE = "BLOBS-SUSPECT";
  private static final Logger LOG = LoggerFactory.getLogger(BlobRepair.class);
  private static final long CHECKED_BYTES_PER_LOOK = 128 << 20;
  private static final int LOOKS_PER_RETRY = 60;
  private static final long UNREADABLE = -1;

  interface Compaction {
    void run(KeyRange range) throws RocksDBException;
  }

  private final RocksDB db;
  private final ColumnFamilyHandle family;
  private final Path folder;
  private final BlobFiles files;
  private volatile boolean suspended;
  /** Guarded by this object's lock: there is a sign of damage that the running check may have missed. */
  private boolean checkAgain;
  /** Guarded by this object's lock: by file, the damage that was reported since the collection was suspended. */
  private final Map<String, KeyRange> reported = new HashMap<>();
  /** The following fields belong to the thread that looks. */
  private final Queue<EngineTable> unchecked = new ArrayDeque<>();
  private final Queue<KeyRange> damaged = new ArrayDeque<>();
  /** The sequence number at which the first damaged range could be read. */
  private long readableAt = UNREADABLE;
  private int restLooks;

  BlobRepair(RocksDB db, ColumnFamilyHandle family, Path folder, BlobFiles files) {
    this.files = files;
    this.db = db;
    this.family = family;
    this.folder = folder;
    suspended = Files.exists(folder.resolve(SUSPECT_FILE));
    checkAgain = suspended;
  }

  /** Any thread. */
  boolean mayCollect() { return !suspended; }

  /** Something is damaged, perhaps a blob file. Any thread. */
  synchronized void suspect() {
    suspended = true;
    checkAgain = true;
    try {
      Files.write(folder.resolve(SUSPECT_FILE), new byte[0]);
    } catch (IOException failure) {
      LOG.warn("the next start will collect blob files without checking them first: {}", failure.toString());
    }
  }

  /** The scrub reports damage again and again until it is repaired, and only the first report is a reason for a check. Any thread. */
  synchronized void found(EngineTable file, KeyRange keys) {
    if (!keys.equals(reported.put(file.name(), keys))) suspect();
  }

  /** About once a second, by one thread at a time, after the collection was turned off. Blocks. */
  void look(Compaction compaction) throws RocksDBException {
    if (!suspended) return;
    if (takeCheckAgain()) beginCheck();
    checkSome();
    if (unchecked.isEmpty() && !damaged.isEmpty()) repairFirst(compaction);
    if (unchecked.isEmpty() && damaged.isEmpty()) resume();
  }

  private synchronized boolean takeCheckAgain() {
    boolean wanted = checkAgain;
    checkAgain = false;
    return wanted;
  }

  private synchronized void resume() {
    if (checkAgain) return;
    suspended = false;
    reported.clear();
    try {
      Files.deleteIfExists(folder.resolve(SUSPECT_FILE));
    } catch (IOException failure) {
      LOG.warn("the next start will check the blob files again: {}", failure.toString());
    }
  }

  private void beginCheck() throws RocksDBException {
    unchecked.clear();
    damaged.clear();
    readableAt = UNREADABLE;
    restLooks = 0;
    if (unchecked.addAll(files.all()))
      LOG.info("{} blob files are checked for damage before their collection goes on", unchecked.size());
  }

  private void checkSome() {
    for (long bytes = 0; bytes < CHECKED_BYTES_PER_LOOK && !unchecked.isEmpty();) {
      EngineTable file = unchecked.remove();
      bytes += file.sizeBytes();
      files.damagedKeysIn(file).ifPresent(keys -> {
        LOG.warn("the blob file {} is damaged", file.name());
        damaged.add(keys);
      });
    }
  }

  private void repairFirst(Compaction compaction) throws RocksDBException {
    if (readableAt == UNREADABLE) {
      if (--restLooks > 0) return;
      if (!isReadable(damaged.element())) {
        LOG.warn(
            "a replica has a damaged value, and blob files are not collected until it is replaced: run `vertikv ctl check`");
        restLooks = LOOKS_PER_RETRY;
        return;
      }
      readableAt = db.getLatestSequenceNumber();
    }
    // A compaction keeps what an older snapshot sees.
    if (RocksSnapshot.oldestSequence(db) < readableAt) return;
    compaction.run(damaged.element());
    damaged.remove();
    readableAt = UNREADABLE;
  }

  private boolean isReadable(KeyRange range) throws RocksDBException {
    try (ReadOptions options = new ReadOptions().setFillCache(false);
        BoundedIterator bounded = BoundedIterator.fresh(db, family, options, range)) {
      RocksIterator rows = bounded.iterator();
      rows.seekToFirst();
      while (rows.isValid()) rows.next();
      rows.status();
      return true;
    } catch (RocksDBException failure) {
      if (RocksFailures.kind(failure.getStatus()) != EngineFailure.Kind.CORRUPTION) throw failure;
      return false;
    }
  }
}
