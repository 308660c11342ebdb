package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.ReclaimOutcome;
import io.vertikv.store.engine.SortedRun;
import io.vertikv.store.engine.TableFolder;
import io.vertikv.store.engine.TableFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * One RocksDB with all families of a store.
 *
 * <p>Durability: nothing is logged here but what {@link #writeDurably} gets.
 * Memtables of all families are flushed atomically, so what a crash leaves is the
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
  private final RocksOptions options;
  /** {@link #discard} replaces it, so its database may be used only inside the gate. */
  private volatile RocksDatabase open;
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
    RocksOptions options = new RocksOptions(config, room, new BlobFolder(folder).oldest() != BlobFolder.NONE);
    try {
      return new RocksEngine(freeBytes, listener, options, folder, room);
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

  private RocksEngine(LongSupplier freeBytes, HealthListener listener, RocksOptions options, Path folder, boolean room)
      throws RocksDBException {
    this.options = options;
    open = new RocksDatabase(folder, options, freeBytes);
    health = new RocksHealth(listener, () -> open.db.write(options.probe(), options.nothing()),
        () -> open.blobRepair.suspect());
    try {
      open.runs.deleteLeftovers();
    } catch (EngineFailure failure) {
      open.close();
      throw failure;
    }
    if (!room) open.reclaimer.pick(true);
  }

  @Override
  public byte[] get(Family family, byte[] key, ReadTier tier) {
    gate.enter();
    try {
      byte[] value = open.reads.get(family, key, tier);
      // RocksDB also flushes by itself, and the caller may cut the Raft log up to this value.
      if (tier == ReadTier.FLUSHED) open.mark.advanceFor(open.properties.versionOfAll());
      return value;
    } catch (RocksDBException e) {
      throw RocksFailures.of("read", e);
    } finally {
      gate.leave();
    }
  }

  @Override
  public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
    gate.enter();
    try {
      return open.reads.cursor(family, range, tier, gate);
    } finally {
      gate.leave();
    }
  }

  @Override
  public EngineSnapshot snapshot() {
    gate.enter();
    return new RocksSnapshot(open.db, open.families, options, gate, open.tombstones, open.readahead);
  }

  @Override
  public void write(EngineBatch batch) { write(batch, false); }

  @Override
  public void writeDurably(EngineBatch batch) { write(batch, true); }

  private void write(EngineBatch batch, boolean durably) {
    if (batch.isEmpty()) return;
    insideOrStop("write", () -> {
      long newestTable = open.catalogs.get(Family.WRITE).newestTable();
      if (durably || !isWorthDirectWrite(batch) || !DirectWrite.wrote(open.db, options.write(), batch)) {
        try (WriteBatch serialized = new WriteBatch(batch.serialized())) {
          open.write(serialized, durably);
        }
      }
      open.properties.wrote(batch.count());
      for (KeyRange range : batch.vacated()) open.vacated.add(range, newestTable);
      open.pacer.wrote(batch.sizeBytes());
    });
  }

  /** A huge batch is left to the Java API, because the collector cannot begin while the C API copies a batch from the heap. */
  private static boolean isWorthDirectWrite(EngineBatch batch) {
    return RocksC.AVAILABLE && batch.sizeBytes() >= DirectWrite.BYTES_MIN && !batch.isHuge();
  }

  @Override
  public long writeBytesPerSecond() { return query("pace", () -> open.pacer.bytesPerSecond()); }

  @Override
  public double writePressure() { return open.pacer.pressure(); }

  @Override
  public void flush() {
    insideOrStop("flush", () -> {
      open.ingestion.flushes();
      open.flush();
    });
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
  public Optional<EngineFailure> damageInTheWay(FamilyRange place, TableFolder from, List<String> tables) {
    return tables.isEmpty() ? Optional.empty() : query("examine", () -> open.damageInTheWay(place, from, tables));
  }

  @Override
  public int ingest(FamilyRange place, TableFolder from, List<String> tables) {
    AtomicInteger taken = new AtomicInteger();
    insideOrStop("ingest", () -> taken.set(open.ingest(place.family(), from, tables)));
    return taken.get();
  }

  @Override
  public boolean hasRoomForTable(Family family) {
    return query("room for a table", () -> open.hasRoomForTable(family));
  }

  @Override
  public boolean ingestRun(EngineBatch batch, SortedRun run) {
    return query("ingest", () -> open.runs.ingest(open.handle(run.family()), batch, run));
  }

  @Override
  public void awaitCompactions() {
    inside("await compactions", () -> {
      open.db.pauseBackgroundWork();
      open.db.continueBackgroundWork();
    });
  }

  @Override
  public void dropTables(FamilyRange place) {
    inside("drop tables", () -> {
      open.pool.dropIdle();
      open.dropTables(place);
    });
  }

  @Override
  public List<EngineTable> tables(Family family) {
    List<EngineTable> all = new ArrayList<>();
    inside("list tables", () -> {
      for (LiveTable table : LiveTables.of(open.db, open.handle(family))) all.add(table.of(family));
    });
    return all;
  }

  @Override
  public Optional<String> damageIn(EngineTable table) {
    return query("reading " + table.name(), () -> open.damageIn(table));
  }

  @Override
  public List<EngineTable> blobFiles() { return query("list blob files", () -> open.blobFiles.all()); }

  @Override
  public Optional<KeyRange> damagedKeysIn(EngineTable blobFile) {
    return query("reading " + blobFile.name(), () -> {
      Optional<KeyRange> keys = open.blobFiles.damagedKeysIn(blobFile);
      keys.ifPresent(damaged -> open.blobRepair.found(blobFile, damaged));
      return keys;
    });
  }

  @Override
  public boolean discard(EngineTable table) {
    // Other threads then wait only for the flush of what they write from here on.
    flush();
    return gate.runExclusively(() -> {
      try {
        open = open.without(table);
      } catch (RocksDBException | IOException | RuntimeException failure) {
        gate.close();
        throw health.failed(new EngineFailure(EngineFailure.Kind.IO, table.name() + " was not discarded", failure));
      }
    });
  }

  /**
   * On a disk that is nearly full: takes one step towards giving back the space of what was deleted, one that needs little room
   * itself. Blocks: workers only. From the first step on there are no other compactions, until {@link #hasRoom}.
   */
  public ReclaimOutcome giveBack() {
    return insideReclaimer(() -> open.giveBack());
  }

  /** The disk has room: RocksDB compacts as it sees fit. */
  public void hasRoom() {
    insideReclaimer(() -> {
      open.hasRoom();
      return ReclaimOutcome.NOTHING;
    });
  }

  /**
   * Fits the options to the data ({@link RocksTuning}), drops the tables of deleted ranges, and compacts where much was deleted
   * ({@link RocksTombstones}). To be called about once a second, while the disk has room, by one worker at a time. Blocks, for long.
   */
  public void compactDeleted() {
    gate.enter();
    try {
      open.compactDeleted();
    } catch (RocksDBException e) {
      if (!compactionsEnded && !RocksFailures.passes(e)) throw health.failed(RocksFailures.of("compaction", e));
    } finally {
      gate.leave();
    }
  }

  /** Before a stop: breaks off what {@link #compactDeleted} does, for good. Any thread. */
  public void endCompactions() {
    compactionsEnded = true;
    inside("end compactions", () -> options.compaction().setCanceled(true));
  }

  private ReclaimOutcome insideReclaimer(RocksQuery<ReclaimOutcome> call) {
    gate.enter();
    try {
      synchronized (open.reclaimer) {
        return call.run();
      }
    } catch (RocksDBException e) {
      if (RocksFailures.passes(e)) return ReclaimOutcome.NO_ROOM;
      throw health.failed(RocksFailures.of("giving back space", e));
    } finally {
      gate.leave();
    }
  }

  private interface RocksQuery<T> {
    T run() throws RocksDBException;
  }

  /** Rewrites the range's files so that nothing deleted is left in them. Blocks, for long: workers only. */
  public void compact(Family family, KeyRange range) {
    inside("compact", () -> open.compact(family, range));
  }

  @Override
  public long approximateBytes(Family family, KeyRange range) {
    return query("sizes", () -> open.sizes(family).bytes(range));
  }

  /** About how many keys lie in the range: by what its tables hold on average, and what memtables do. May block. */
  public long approximateKeys(Family family, KeyRange range) {
    return query("live tables", () -> open.sizes(family).keys(range));
  }

  /**
   * Gauges, and what a look at them brings: the listener hears what is new, and memory and files that only idle
   * iterators hold are let go. To be called about once a second.
   */
  public EngineStats stats() {
    return query("stats", () -> {
      EngineStats stats = open.look();
      health.seen(stats, open.properties.version(Family.META));
      return stats;
    });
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
    open.close();
    options.close();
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

  private <T> T query(String what, RocksQuery<T> call) {
    gate.enter();
    try {
      return call.run();
    } catch (RocksDBException e) {
      throw RocksFailures.of(what, e);
    } finally {
      gate.leave();
    }
  }
}
