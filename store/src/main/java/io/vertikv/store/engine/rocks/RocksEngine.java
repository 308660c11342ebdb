package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.ReclaimOutcome;
import io.vertikv.store.engine.TableFolder;
import io.vertikv.store.engine.TableFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * One RocksDB with all families of a store.
 *
 * <p>Durability: nothing is logged here. Memtables of all families are flushed atomically, so what a crash leaves is the
 * state at some batch boundary, and {@link ReadTier#FLUSHED} reads of META tell which.
 *
 * <p>Ownership: every native object has one owner and is freed in order: cursors and snapshots by their users, then
 * here reads, family handles, database, options. Everything that touches the database holds a place in {@link Gate}
 * meanwhile, cursors and snapshots for their whole life. {@link #close} lets nobody in, waits for those inside, and
 * when one does not leave it reports that instead of freeing memory in use.
 */
public final class RocksEngine implements Engine {
  private static final long CLOSE_WAIT_MILLIS = 10_000;
  private final RocksHealth health;
  private final RocksReclaimer reclaimer;
  private final RocksOptions options;
  private final RocksFamilies database;
  private final RocksDB db;
  /** By {@link Family#ordinal}. */
  private final List<ColumnFamilyHandle> families;
  private final IteratorPool pool;
  private final RocksReads reads;
  private final RocksProperties properties;
  private final RocksSizes sizes;
  private final LongSupplier freeBytes;
  private final Map<Family, RocksTombstones> tombstones = new EnumMap<>(Family.class);
  private volatile boolean compactionsEnded;
  private final Gate gate = new Gate("engine");
  private final AtomicBoolean freed = new AtomicBoolean();

  public static RocksEngine open(Path folder, RocksConfig config) { return open(folder, config, HealthListener.DEAF); }

  /**
   * Opens or creates the database in the folder; a second process is refused by RocksDB's own lock. With little room on the disk
   * nothing is compacted until {@link #giveBack} or {@link #hasRoom} is called.
   */
  public static RocksEngine open(Path folder, RocksConfig config, HealthListener listener) {
    return open(folder, config, listener, () -> freeBytes(folder));
  }

  static RocksEngine open(Path folder, RocksConfig config, HealthListener listener, LongSupplier freeBytes) {
    RocksDB.loadLibrary();
    boolean room = freeBytes.getAsLong() > RocksOptions.compactionBytes(config);
    RocksOptions options = new RocksOptions(config, room);
    try {
      return new RocksEngine(freeBytes, listener, options, RocksFamilies.open(folder, options), room);
    } catch (RocksDBException e) {
      options.close();
      throw RocksFailures.of("open " + folder, e);
    } catch (EngineFailure e) {
      options.close();
      throw e;
    }
  }

  /** Plenty where the folder is not even found: then it is not for want of room that something fails. */
  private static long freeBytes(Path folder) {
    try {
      return Files.getFileStore(folder).getUsableSpace();
    } catch (IOException gone) {
      return Long.MAX_VALUE;
    }
  }

  private RocksEngine(LongSupplier freeBytes, HealthListener listener, RocksOptions options, RocksFamilies database,
      boolean room) throws RocksDBException {
    health = new RocksHealth(listener, () -> database.db().write(options.probe(), options.nothing()));
    reclaimer = new RocksReclaimer(database.db(), database.handles(), freeBytes);
    if (!room) reclaimer.pick(true);
    this.options = options;
    this.database = database;
    this.db = database.db();
    this.families = database.handles();
    pool = new IteratorPool(db, families);
    reads = RocksReads.ofNewest(db, families, pool, tombstones);
    properties = new RocksProperties(db, families, options);
    sizes = new RocksSizes(db);
    this.freeBytes = freeBytes;
    for (Family family : List.of(Family.WRITE, Family.HISTORY, Family.TTL)) {
      tombstones.put(family, new RocksTombstones(db, families.get(family.ordinal())));
    }
  }

  @Override
  public byte[] get(Family family, byte[] key, ReadTier tier) {
    gate.enter();
    try {
      return reads.get(family, key, tier);
    } finally {
      gate.leave();
    }
  }

  @Override
  public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
    return reads.cursor(family, range, tier, gate);
  }

  @Override
  public EngineSnapshot snapshot() {
    gate.enter();
    return new RocksSnapshot(db, families, options, gate, tombstones);
  }

  @Override
  public void write(EngineBatch batch) {
    if (batch.isEmpty()) return;
    insideOrStop("write", () -> {
      try (WriteBatch serialized = new WriteBatch(batch.serialized())) {
        db.write(options.write(), serialized);
      }
    });
    properties.wrote(batch.count());
  }

  @Override
  public void flush() {
    insideOrStop("flush", this::flushNow);
  }

  private void flushNow() throws RocksDBException {
    try (FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
      db.flush(wait, families);
    }
  }

  @Override
  public TableFormat tableFormat() { return TableFormat.ROCKS; }

  @Override
  public void examine(FamilyRange place, TableFolder from, List<String> tables) {
    inside("examine", () -> {
      for (String table : tables) {
        RocksTables.requireInside(place, from.path(table), options.table(place.family()));
      }
    });
  }

  @Override
  public void ingest(FamilyRange place, TableFolder from, List<String> tables) {
    flush();
    insideOrStop("ingest", () -> {
      pool.dropIdle();
      ColumnFamilyHandle handle = families.get(place.family().ordinal());
      synchronized (reclaimer) {
        new RocksIngest(db, handle, place(place.family(), place.range())).run(from, tables);
      }
    });
  }

  @Override
  public void dropTables(FamilyRange place) {
    inside("drop tables", () -> {
      pool.dropIdle();
      place(place.family(), place.range()).dropTables();
    });
  }

  /**
   * Gives back the disk space of a range that has been deleted: drops the files that lie inside it and compacts the
   * rest. While a snapshot is held, files are only compacted. Blocks, for long: workers only.
   */
  public void reclaim(Family family, KeyRange range) {
    inside("reclaim", () -> {
      pool.dropIdle();
      place(family, range).clear();
    });
  }

  /**
   * On a disk that is nearly full: takes one step towards giving back the space of what was deleted, one that needs little room
   * itself. Blocks: workers only. From the first step on there are no other compactions, until {@link #hasRoom}.
   */
  public ReclaimOutcome giveBack() {
    pool.dropIdle();
    return insideReclaimer(() -> {
      reclaimer.pick(true);
      if (!reclaimer.isAlone()) return ReclaimOutcome.NOTHING;
      if (reclaimer.isDropDue() && properties.unflushed()) reclaimer.dropDead(this::flushNow);
      ReclaimOutcome given = reclaimer.step();
      return given != ReclaimOutcome.SOME && reclaimer.isLastLookDue() && reclaimer.dropDead(this::flushDeletions)
          ? ReclaimOutcome.SOME
          : given;
    });
  }

  private void flushDeletions() throws RocksDBException {
    if (properties.unflushed()) flushNow();
  }

  /** The disk has room: RocksDB compacts as it sees fit. */
  public void hasRoom() {
    insideReclaimer(() -> {
      reclaimer.pick(false);
      return ReclaimOutcome.NOTHING;
    });
  }

  /**
   * Compacts where much was deleted, and the deleting has ebbed or readers are slowed down ({@link RocksTombstones}). To be called about once a second, while the disk has room, by one
   * worker at a time. Blocks, for long.
   */
  public void compactDeleted() {
    gate.enter();
    try {
      for (Map.Entry<Family, RocksTombstones> each : tombstones.entrySet()) {
        ColumnFamilyHandle family = families.get(each.getKey().ordinal());
        boolean calm = each.getValue().isCalm();
        Optional<KeyRange> inTheWay = each.getValue().inTheWay(freeBytes.getAsLong());
        if (inTheWay.isPresent()) compact(family, inTheWay.get());
        else if (calm) compactDeleted(family, each.getValue());
      }
    } catch (RocksDBException e) {
      if (!compactionsEnded && !RocksFailures.passes(e)) throw health.failed(RocksFailures.of("compaction", e));
    } finally {
      gate.leave();
    }
  }

  private void compactDeleted(ColumnFamilyHandle family, RocksTombstones found) throws RocksDBException {
    if (found.wantsFlush()) {
      flushNow();
      return;
    }
    Optional<KeyRange> range = found.range(freeBytes.getAsLong());
    if (range.isPresent()) compact(family, range.get());
  }

  /** Before a stop: breaks off what {@link #compactDeleted} does, for good. Any thread. */
  public void endCompactions() {
    compactionsEnded = true;
    inside("end compactions", () -> options.compaction().setCanceled(true));
  }

  private ReclaimOutcome insideReclaimer(ReclaimerCall call) {
    gate.enter();
    try {
      synchronized (reclaimer) {
        return call.run();
      }
    } catch (RocksDBException e) {
      if (RocksFailures.passes(e)) return ReclaimOutcome.NO_ROOM;
      throw health.failed(RocksFailures.of("giving back space", e));
    } finally {
      gate.leave();
    }
  }

  private interface ReclaimerCall {
    ReclaimOutcome run() throws RocksDBException;
  }

  /** Rewrites the range's files so that nothing deleted is left in them. Blocks, for long: workers only. */
  public void compact(Family family, KeyRange range) {
    inside("compact", () -> compact(families.get(family.ordinal()), range));
  }

  /** About how many bytes the range takes on disk and in memtables. */
  public long approximateBytes(Family family, KeyRange range) {
    gate.enter();
    try {
      return sizes.bytes(families.get(family.ordinal()), range);
    } finally {
      gate.leave();
    }
  }

  /** About how many keys lie in each of the ranges: by what its tables hold on average, and what memtables do. May block. */
  public long[] approximateKeys(Family family, List<KeyRange> ranges) {
    gate.enter();
    try {
      return sizes.keys(families.get(family.ordinal()), ranges);
    } catch (RocksDBException e) {
      throw RocksFailures.of("live tables", e);
    } finally {
      gate.leave();
    }
  }

  /** A copy of the database in a folder that must not exist, made of hard links; flushes first. */
  public void checkpoint(Path folder) {
    inside("checkpoint", () -> {
      try (Checkpoint checkpoint = Checkpoint.create(db)) {
        checkpoint.createCheckpoint(folder.toString());
      }
    });
  }

  /**
   * Gauges, and what a look at them brings: the listener hears what is new, and memory and files that only idle
   * iterators hold are let go. To be called about once a second.
   */
  public EngineStats stats() {
    gate.enter();
    try {
      pool.dropIdle();
      EngineStats stats = properties.read();
      health.seen(stats, properties.version(Family.META));
      return stats;
    } catch (RocksDBException e) {
      throw RocksFailures.of("stats", e);
    } finally {
      gate.leave();
    }
  }

  /** Does not flush: call {@link #flush} before a clean stop. May be called again after it failed. */
  @Override
  public void close() { close(CLOSE_WAIT_MILLIS); }

  void close(long waitMillis) {
    gate.close();
    if (!gate.awaitEmpty(waitMillis)) {
      throw new IllegalStateException(gate.inside() + " reads, cursors or snapshots of the engine are still open");
    }
    if (!freed.compareAndSet(false, true)) return;
    pool.close();
    reads.close();
    database.close();
    options.close();
  }

  private void compact(ColumnFamilyHandle handle, KeyRange range) throws RocksDBException {
    db.compactRange(handle, range.start(), range.unbounded() ? null : range.end(), options.compaction());
  }

  private RocksPlace place(Family family, KeyRange range) {
    return new RocksPlace(db, families.get(family.ordinal()), options, range);
  }

  /** What fails here leaves the engine unable to go on, unless it is for want of room. */
  private void insideOrStop(String what, RocksCall call) {
    try {
      inside(what, call);
    } catch (EngineFailure e) {
      throw e.kind() == EngineFailure.Kind.DISK_FULL ? e : health.failed(e);
    }
  }

  private void inside(String what, RocksCall call) {
    gate.enter();
    try {
      call.run();
    } catch (RocksDBException e) {
      throw RocksFailures.of(what, e);
    } finally {
      gate.leave();
    }
  }

  private interface RocksCall {
    void run() throws RocksDBException;
  }
}
