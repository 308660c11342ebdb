package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReclaimOutcome;
import io.vertikv.store.engine.TableFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * One opening of the database, with everything that holds its handles. Its user stands in the engine's {@link Gate}.
 */
final class RocksDatabase {
  /** The readahead of all exports must fit into the operating system's cache, whose size is about that of the engine's. */
  private static final int CACHE_PER_READAHEAD = 16;
  private static final long READAHEAD_BYTES_MAX = 256 << 20;

  final RocksDB db;
  /** By {@link Family#ordinal}. */
  final List<ColumnFamilyHandle> families;
  final IteratorPool pool;
  final RocksReads reads;
  final RocksProperties properties;
  final WritePacer pacer;
  final VacatedRanges vacated;
  final RocksIngestion ingestion;
  final ManifestMark mark;
  final BlobRepair blobRepair;
  final BlobReadahead readahead;
  final Map<Family, TableCatalog> catalogs = new EnumMap<>(Family.class);
  final RocksReclaimer reclaimer;
  final BlobFiles blobFiles;
  final Map<Family, RocksTombstones> tombstones = new EnumMap<>(Family.class);
  private final Path folder;
  private final RocksOptions options;
  private final LongSupplier freeBytes;
  private final RocksFamilies handles;
  private final RocksTuning tuning;
  private final NeededLog neededLog;
  final RunTables runs;
  /** Runs are ingested under the read lock. The write lock is for code that lists tables, and then drops or compacts them. */
  private final ReadWriteLock tableSet = new ReentrantReadWriteLock();
  /** By name: the damaged tables of level 0. Any compaction of their families would read them and stop the store, so there is none. */
  private final Map<String, Family> damagedAtTop = new ConcurrentHashMap<>();

  RocksDatabase(Path folder, RocksOptions options, LongSupplier freeBytes) throws RocksDBException {
    this.folder = folder;
    this.options = options;
    this.freeBytes = freeBytes;
    handles = RocksFamilies.open(folder, options);
    db = handles.db();
    families = handles.handles();
    RocksConfig config = options.config();
    for (Family family : Family.values())
      catalogs.put(family, new TableCatalog(db, handle(family), folder, options.sampling()));
    mark = new ManifestMark(folder);
    mark.advance();
    neededLog = new NeededLog(folder);
    ingestion = new RocksIngestion(db, this::flush, mark);
    runs = new RunTables(db, families, options, folder, freeBytes, tableSet.readLock());
    blobFiles = new BlobFiles(db, folder);
    blobRepair = new BlobRepair(db, handle(Family.WRITE), folder, blobFiles);
    readahead = new BlobReadahead(folder, options.sampling(), catalogs.get(Family.WRITE),
        Math.min(config.cacheBytes() / CACHE_PER_READAHEAD, READAHEAD_BYTES_MAX));
    tuning = new RocksTuning(db, handle(Family.WRITE), config, options.blobs(), options::limitMemtables,
        blobRepair::mayCollect);
    pacer = new WritePacer(db, families, config, options.background());
    vacated = new VacatedRanges(db, handle(Family.WRITE), catalogs.get(Family.WRITE));
    reclaimer = new RocksReclaimer(db, families, List.copyOf(catalogs.values()), tuning, freeBytes, damagedAtTop);
    pool = new IteratorPool(db, families);
    reads = RocksReads.ofNewest(db, families, pool, tombstones);
    reads.warmUp();
    properties = new RocksProperties(db, families, options);
    for (Family family : List.of(Family.WRITE, Family.HISTORY, Family.TTL)) {
      tombstones.put(family, new RocksTombstones(db, handle(family), catalogs.get(family)));
    }
  }

  ColumnFamilyHandle handle(Family family) { return families.get(family.ordinal()); }

  RocksSizes sizes(Family family) { return new RocksSizes(db, handle(family), catalogs.get(family)); }

  /** See {@link RocksEngine#stats}. */
  EngineStats look() throws RocksDBException {
    pool.dropIdle();
    catalogs.values().forEach(TableCatalog::secondPassed);
    pacer.compacting(!reclaimer.picks() && damagedAtTop.isEmpty());
    pacer.look(db.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes"));
    return properties.read(pacer, catalogs.values().stream().map(TableCatalog::known).toList());
  }

  void write(WriteBatch batch, boolean durably) throws RocksDBException {
    if (!durably) {
      db.write(options.write(), batch);
      return;
    }
    long versionBefore = properties.versionOfAll();
    db.write(options.durable(), batch);
    neededLog.wrote(versionBefore, properties.versionOfAll());
  }

  void flush() throws RocksDBException {
    try (FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
      db.flush(wait, families);
    }
    mark.advance();
  }

  /** See {@link RocksEngine#ingest}. */
  int ingest(Family family, TableFolder from, List<String> tables) throws RocksDBException {
    synchronized (reclaimer) {
      return ingestion.ingest(handle(family), from, tables, !reclaimer.picks() && !damagedAtTop.containsValue(family));
    }
  }

  /**
   * See {@link RocksEngine#damageInTheWay}. To find a new table's level, RocksDB seeks its first key in the overlapping tables, from level 0
   * down to the first level that has data or a deletion there. The erasure of a range thus hides all damage except that of level 0.
   */
  Optional<EngineFailure> damageInTheWay(FamilyRange place, TableFolder from, List<String> tables)
      throws RocksDBException {
    List<byte[]> firstKeys = new ArrayList<>();
    for (String table : tables) firstKeys.add(RocksTables.firstKey(from.path(table)));
    return LiveTables.of(db, handle(place.family())).stream()
        .filter(live -> live.level() == 0 && live.range().overlaps(place.range()))
        .flatMap(live -> RocksTables.damageAt(folder.resolve(live.name()), firstKeys).stream()).findFirst();
  }

  /** See {@link RocksEngine#hasRoomForTable}. */
  boolean hasRoomForTable(Family family) throws RocksDBException {
    return !reclaimer.picks() && damagedAtTop.isEmpty() && runs.hasRoom(handle(family), catalogs.get(family).known());
  }

  /** See {@link RocksEngine#giveBack}. */
  ReclaimOutcome giveBack() throws RocksDBException {
    tableSet.writeLock().lock();
    try {
      return reclaim();
    } finally {
      tableSet.writeLock().unlock();
    }
  }

  private ReclaimOutcome reclaim() throws RocksDBException {
    pool.dropIdle();
    reclaimer.pick(true);
    if (!reclaimer.isAlone()) return ReclaimOutcome.NOTHING;
    if (reclaimer.isDropDue() && properties.unflushed()) reclaimer.dropDead(this::flush);
    ReclaimOutcome given = reclaimer.step();
    return given != ReclaimOutcome.SOME && reclaimer.isLastLookDue() && reclaimer.dropDead(this::flushDeletions)
        ? ReclaimOutcome.SOME
        : given;
  }

  /** See {@link RocksEngine#hasRoom}. */
  void hasRoom() throws RocksDBException { reclaimer.pick(false); }

  private void flushDeletions() throws RocksDBException {
    if (properties.unflushed()) flush();
  }

  /** See {@link RocksEngine#compactDeleted}. */
  void compactDeleted() throws RocksDBException {
    synchronized (reclaimer) {
      tuning.look(catalogs.get(Family.WRITE).recent(), freeBytes.getAsLong());
    }
    if (!damagedAtTop.containsValue(Family.WRITE)) {
      clearVacated();
      blobRepair.look(this::compactWithoutBlobs);
    }
    for (Map.Entry<Family, RocksTombstones> each : tombstones.entrySet()) {
      if (damagedAtTop.containsValue(each.getKey())) continue;
      boolean calm = each.getValue().isCalm();
      Optional<KeyRange> inTheWay = each.getValue().inTheWay(freeBytes.getAsLong());
      if (inTheWay.isPresent()) compact(each.getKey(), inTheWay.get());
      else if (calm) compactDeleted(each.getKey(), each.getValue());
    }
  }

  /** One compaction at most, so that the other work of a look goes on. */
  private void clearVacated() throws RocksDBException {
    if (vacated.hasWaiting()) dropVacatedTables();
    for (KeyRange range = vacated.nextDropped(); range != null; range = vacated.nextDropped()) {
      if (!tombstones.get(Family.WRITE).isWorthClearing(range, sizes(Family.WRITE), freeBytes)) continue;
      compact(Family.WRITE, range);
      return;
    }
  }

  private void dropVacatedTables() throws RocksDBException {
    synchronized (reclaimer) {
      tableSet.writeLock().lock();
      try {
        vacated.dropTables(this::flush);
      } finally {
        tableSet.writeLock().unlock();
      }
    }
  }

  private void compactDeleted(Family family, RocksTombstones found) throws RocksDBException {
    if (found.wantsFlush()) {
      flush();
      return;
    }
    Optional<KeyRange> range = found.range(freeBytes.getAsLong());
    if (range.isPresent()) compact(family, range.get());
  }

  void compact(Family family, KeyRange range) throws RocksDBException {
    db.compactRange(handle(family), range.start(), range.unbounded() ? null : range.end(), options.compaction());
  }

  /** The collection may have been suspended since the options were last fitted. */
  private void compactWithoutBlobs(KeyRange range) throws RocksDBException {
    synchronized (reclaimer) {
      tuning.collectBlobs(0);
    }
    compact(Family.WRITE, range);
  }

  /** See {@link RocksEngine#dropTables}. RocksDB leaves level 0 alone. The damage may be in a blob file, which stays. */
  void dropTables(FamilyRange place) throws RocksDBException {
    if (db.getLongProperty(handle(place.family()), "rocksdb.num-blob-files") > 0) blobRepair.suspect();
    KeyRange range = place.range();
    db.deleteFilesInRanges(handle(place.family()), Arrays.asList(range.start(), range.unbounded() ? null : range.end()),
        false);
  }

  /** See {@link RocksEngine#damageIn}. */
  Optional<String> damageIn(EngineTable table) throws RocksDBException {
    Optional<RocksDBException> failure = RocksTables.verify(folder.resolve(table.name()));
    // A compaction may have deleted the file.
    Optional<LiveTable> live = failure.isEmpty() ? Optional.empty() : live(table);
    if (live.isPresent() && RocksFailures.kind(failure.get().getStatus()) != EngineFailure.Kind.CORRUPTION)
      throw failure.get();
    suspendCompactions(table, live.isPresent() && live.get().level() == 0);
    return live.map(_ -> failure.get().getMessage());
  }

  private void suspendCompactions(EngineTable cause, boolean suspended) throws RocksDBException {
    Family family = cause.place().family();
    boolean changed = suspended
        ? damagedAtTop.putIfAbsent(cause.name(), family) == null
        : damagedAtTop.remove(cause.name(), family);
    if (!changed) return;
    synchronized (reclaimer) {
      reclaimer.fitCompactions(family);
    }
  }

  private Optional<LiveTable> live(EngineTable table) throws RocksDBException {
    return LiveTables.of(db, handle(table.place().family())).stream().filter(each -> each.name().equals(table.name()))
        .findAny();
  }

  /** Closes this one, and opens the database again without the table. No other thread may be in the gate. */
  RocksDatabase without(EngineTable table) throws RocksDBException, IOException {
    flush();
    // The edit names the table's level, which a compaction could still change.
    db.cancelAllBackgroundWork(true);
    Optional<LiveTable> live = live(table);
    close();
    if (live.isPresent()) RocksManifest.remove(folder, table.place().family(), live.get());
    // A compaction that began with the opening could read another damaged table, or not fit on the disk.
    options.disableCompactionsAtOpening();
    RocksDatabase next = new RocksDatabase(folder, options, freeBytes);
    next.damagedAtTop.putAll(damagedAtTop);
    next.damagedAtTop.remove(table.name());
    next.reclaimer.pick(true);
    next.reclaimer.pick(reclaimer.picks());
    return next;
  }

  void close() {
    pool.close();
    reads.close();
    handles.close();
  }
}
