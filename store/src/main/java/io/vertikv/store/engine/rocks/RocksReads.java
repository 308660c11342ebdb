package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import java.util.List;
import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/** Reads of the newest state or of one snapshot. Its user stands in a {@link Gate} during every call. */
final class RocksReads implements AutoCloseable {
  private static final long SCAN_READAHEAD_BYTES = 2 << 20;
  /** A step of a cursor that passes more deleted or replaced entries takes as long as a disk would, and ends as it would there. */
  static final long SKIPPED_MAX = 4096;

  private final RocksDB db;
  private final List<ColumnFamilyHandle> families;
  private final Snapshot snapshot;
  private final IteratorPool pool;
  private final boolean scan;
  private final Map<Family, RocksTombstones> tombstones;
  private final ReadOptions memory;
  private final ReadOptions disk;
  private final ReadOptions bounded;
  private final ReadOptions flushed;

  static RocksReads ofNewest(RocksDB db, List<ColumnFamilyHandle> families, IteratorPool pool,
      Map<Family, RocksTombstones> tombstones) {
    return new RocksReads(db, families, null, pool, false, tombstones);
  }

  /** A snapshot's reads do not use the pool: its iterators stay at one state and are few. */
  static RocksReads ofSnapshot(RocksDB db, List<ColumnFamilyHandle> families, Snapshot snapshot,
      Map<Family, RocksTombstones> tombstones) {
    return new RocksReads(db, families, snapshot, null, false, tombstones);
  }

  /** For reading everything once: what is read on the way is not worth keeping. */
  static RocksReads ofScan(RocksDB db, List<ColumnFamilyHandle> families, Snapshot snapshot) {
    return new RocksReads(db, families, snapshot, null, true, Map.of());
  }

  private RocksReads(RocksDB db, List<ColumnFamilyHandle> families, Snapshot snapshot, IteratorPool pool,
      boolean scan, Map<Family, RocksTombstones> tombstones) {
    this.tombstones = tombstones;
    this.db = db;
    this.families = families;
    this.snapshot = snapshot;
    this.pool = pool;
    this.scan = scan;
    memory = options(org.rocksdb.ReadTier.BLOCK_CACHE_TIER).setMaxSkippableInternalKeys(SKIPPED_MAX);
    disk = options(org.rocksdb.ReadTier.READ_ALL_TIER);
    bounded = options(org.rocksdb.ReadTier.READ_ALL_TIER).setMaxSkippableInternalKeys(SKIPPED_MAX);
    flushed = options(org.rocksdb.ReadTier.PERSISTED_TIER);
  }

  byte[] get(Family family, byte[] key, ReadTier tier) {
    if (tier == ReadTier.FLUSHED && snapshot != null)
      throw new IllegalArgumentException("a snapshot has no disk state");
    try {
      ColumnFamilyHandle handle = families.get(family.ordinal());
      if (tier == ReadTier.MEMORY && RocksC.AVAILABLE) return MemoryGet.get(db, handle, memory, key);
      return db.get(handle, options(tier), key);
    } catch (RocksDBException e) {
      throw RocksFailures.ofRead(e);
    }
  }

  /** Enters the engine's gate for the cursor's whole life. */
  EngineCursor cursor(Family family, KeyRange range, ReadTier tier, Gate engineGate) {
    if (tier == ReadTier.FLUSHED) throw new IllegalArgumentException("a cursor cannot skip memtables");
    engineGate.enter();
    boolean opened = false;
    try {
      RocksCursor cursor = new RocksCursor(this, family, range, tier, engineGate);
      opened = true;
      return cursor;
    } catch (RocksDBException e) {
      throw RocksFailures.ofRead(e);
    } finally {
      if (!opened) engineGate.leave();
    }
  }

  BoundedIterator iterator(Family family, KeyRange range, ReadTier tier) throws RocksDBException {
    if (pool != null) return pool.borrow(family, range, tier, options(tier));
    return BoundedIterator.fresh(db, families.get(family.ordinal()), options(tier), range);
  }

  /** True if iterators leave blobs unread. A scan uses every value. */
  boolean hasLazyBlobs() {
    return !scan && LazyBlobs.AVAILABLE;
  }

  /** Makes the first call of {@link MemoryGet}, which takes milliseconds that an event loop should not spend. */
  void warmUp() throws RocksDBException {
    if (!RocksC.AVAILABLE) return;
    try {
      MemoryGet.get(db, families.get(Family.META.ordinal()), memory, new byte[0]);
    } catch (NotInMemory _) {
      // Any outcome has linked the function.
    }
  }

  /** The counters of the calling thread's reads. They are switched on for that thread, at an increment for each entry. */
  PerfContext counters() {
    db.setPerfLevel(PerfLevel.ENABLE_COUNT);
    return db.getPerfContext();
  }

  /** A cursor gave up among deleted entries. Only clients' data counts: the other families are walked in the background. */
  void gaveUp(Family family, RocksTombstones.Obstacle obstacle) {
    if (family == Family.WRITE && tombstones.containsKey(family)) tombstones.get(family).met(obstacle);
  }

  void done(Family family, ReadTier tier, BoundedIterator iterator) {
    if (pool == null) iterator.close();
    else pool.giveBack(family, tier, iterator);
  }

  @Override
  public void close() {
    memory.close();
    disk.close();
    bounded.close();
    flushed.close();
  }

  private ReadOptions options(ReadTier tier) {
    return switch (tier) {
      case MEMORY -> memory;
      case DISK -> disk;
      case DISK_BOUNDED -> bounded;
      case FLUSHED -> flushed;
    };
  }

  private ReadOptions options(org.rocksdb.ReadTier tier) {
    ReadOptions options = new ReadOptions().setReadTier(tier).setBackgroundPurgeOnIteratorCleanup(true);
    if (scan) options.setFillCache(false).setReadaheadSize(SCAN_READAHEAD_BYTES);
    if (hasLazyBlobs()) LazyBlobs.allow(options);
    return snapshot == null ? options : options.setSnapshot(snapshot);
  }
}
