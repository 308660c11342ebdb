package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.range;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.SortedRun;
import io.vertikv.store.engine.TableFolder;
import io.vertikv.store.snapshot.device.DiskSnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.EnvOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;
import org.rocksdb.SstFileWriter;

/** The engine's parts tell a failing disk from damage and from a refusal, and wait for RocksDB's own work. */
class FaultyRocksTest {
  private static final RocksConfig CONFIG = RocksConfig.defaults(64 << 20);

  @TempDir
  Path folder;
  private BareDatabase bare;
  private FaultyRocks db;
  private ColumnFamilyHandle family;
  private TableCatalog catalog;

  @BeforeEach
  void open() throws RocksDBException {
    bare = new BareDatabase(folder, CONFIG, false);
    db = new FaultyRocks(bare.parts.db);
    family = bare.parts.handle(Family.WRITE);
    catalog = bare.parts.catalogs.get(Family.WRITE);
  }

  @AfterEach
  void close() {
    bare.close();
  }

  private void assertFails(RocksDBException failure, RocksCall call) {
    db.failure = failure;
    assertSame(failure, assertThrows(RocksDBException.class, call::run));
    db.failure = null;
  }

  /** A status is missing if the Java API throws by itself. */
  private static List<RocksDBException> failuresOfAnIngestion() {
    return List.of(FaultyRocks.IO, new RocksDBException("without a status"));
  }

  @Test
  void aDeadTableStaysWhileACompactionRunsOrTheDiskFails() throws RocksDBException {
    bare.put(Family.WRITE, 1, 10);
    bare.parts.compact(Family.WRITE, KeyRange.ALL);
    db.delete(family, bare.options.write(), key(1));
    RocksReclaimer reclaimer = new RocksReclaimer(db, bare.parts.families, List.of(), null, () -> 0, Map.of());
    db.properties.put("rocksdb.num-running-compactions", 1L);
    assertFalse(reclaimer.dropDead(bare.parts::flush));
    db.properties.put("rocksdb.num-running-compactions", 0L);
    assertFails(FaultyRocks.IO, () -> reclaimer.dropDead(bare.parts::flush));
    assertTrue(reclaimer.dropDead(bare.parts::flush));
  }

  @Test
  void aFailingDiskIsNotTakenForAGapThatHasRows() {
    VacatedRanges vacated = new VacatedRanges(db, family, catalog);
    vacated.add(range(0, 1), 0);
    vacated.add(range(2, 3), 0);
    assertFails(FaultyRocks.IO, () -> vacated.dropTables(bare.parts::flush));
  }

  @Test
  void theSearchForARunOfDeletionsLeavesOutDamageAndThrowsOtherFailures() throws RocksDBException {
    RocksTombstones damaged = new RocksTombstones(db, family, catalog);
    damaged.met(new RocksTombstones.Obstacle(KeyRange.ALL, true));
    db.failure = FaultyRocks.DAMAGE;
    assertEquals(Optional.empty(), damaged.inTheWay(Long.MAX_VALUE));
    RocksTombstones failing = new RocksTombstones(db, family, catalog);
    failing.met(new RocksTombstones.Obstacle(range(1, 1), true));
    db.failure = FaultyRocks.IO;
    assertEquals(Optional.empty(), failing.inTheWay(Long.MAX_VALUE), "an empty range is not read");
    failing.met(new RocksTombstones.Obstacle(KeyRange.ALL, true));
    assertFails(FaultyRocks.IO, () -> failing.inTheWay(Long.MAX_VALUE));
  }

  @Test
  void onlyAFullDiskMayKeepTheFileOfOptionsFromBeingWritten() {
    RocksCall change = () -> RocksOptions.change(db, family,
        MutableColumnFamilyOptions.builder().setDisableAutoCompactions(true).build());
    assertFails(FaultyRocks.IO, change);
    db.failure = FaultyRocks.NO_SPACE;
    assertDoesNotThrow(change::run);
  }

  @Test
  void aFailedIngestionOfASnapshotIsNotRepeatedAfterAFlush() throws IOException {
    TableFolder from = DiskSnapshots.open(folder.resolve("snapshots")).create("one");
    Files.write(from.path("table"), new byte[1]);
    RocksIngestion ingestion = new RocksIngestion(db, () -> fail("a flush"), bare.parts.mark);
    for (RocksDBException failure : failuresOfAnIngestion())
      assertFails(failure, () -> ingestion.ingest(family, from, List.of("table"), true));
  }

  @Test
  void aSnapshotWaitsWhileCompactionsAreFarBehind() throws RocksDBException {
    db.properties.put("rocksdb.estimate-pending-compaction-bytes", Long.MAX_VALUE);
    db.properties.put("rocksdb.compaction-pending", 1L);
    RocksIngestion ingestion = new RocksIngestion(db, bare.parts::flush, bare.parts.mark);
    assertEquals(0, ingestion.ingest(family, null, List.of("table"), true));
  }

  private boolean ingestRun() throws RocksDBException {
    EngineBatch batch = new EngineBatch();
    int from = batch.sizeBytes();
    batch.put(Family.WRITE, key(1), key(1));
    SortedRun run = new SortedRun(Family.WRITE, from, batch.sizeBytes(), 1, range(1, 2), Bytes.of(key(1)));
    return new RunTables(db, bare.parts.families, bare.options, folder, () -> Long.MAX_VALUE, new ReentrantLock())
        .ingest(family, batch, run);
  }

  @Test
  void aFailedIngestionOfARunIsNotTakenForARefusal() {
    for (RocksDBException failure : failuresOfAnIngestion()) assertFails(failure, this::ingestRun);
  }

  @Test
  void aRefusedRunBeginsNoSecondFlush() throws RocksDBException {
    db.delete(family, bare.options.write(), key(1));
    db.properties.put("rocksdb.num-immutable-mem-table", 1L);
    assertFalse(ingestRun());
    assertEquals(1, db.getLongProperty(family, "rocksdb.num-entries-active-mem-table"));
  }

  @Test
  void anEstimateDoesNotWaitForTheListingOfAnotherThread() throws RocksDBException {
    TableCatalog shared = new TableCatalog(db, family, folder, bare.options.sampling());
    TableList before = shared.current();
    bare.put(Family.WRITE, 1, 10);
    bare.parts.flush();
    FutureTask<TableList> estimate = new FutureTask<>(shared::recent);
    db.onProperty = () -> {
      Thread.ofVirtual().start(estimate);
      assertSame(before, assertDoesNotThrow(() -> estimate.get(30, TimeUnit.SECONDS)));
    };
    assertEquals(1, shared.current().all().size());
  }

  /** RocksDB refuses a timestamp for a family that has none. */
  @Test
  void aFailedReadFromMemoryIsNotTakenForOneThatNeedsTheDisk() {
    try (Slice timestamp = new Slice(new byte[8]); ReadOptions options = new ReadOptions().setTimestamp(timestamp)) {
      assertThrows(RocksDBException.class, () -> MemoryGet.get(bare.parts.db, family, options, key(1)));
    }
  }

  @Test
  void aCursorThatCannotBeOpenedLeavesTheGateAndNoIterator() {
    Gate gate = new Gate("the test");
    db.failure = FaultyRocks.IO;
    try (IteratorPool pool = new IteratorPool(db, bare.parts.families);
        RocksReads reads = RocksReads.ofNewest(db, bare.parts.families, pool, Map.of())) {
      assertThrows(EngineFailure.class, () -> reads.cursor(Family.WRITE, range(0, 1), ReadTier.DISK, gate).close());
    }
    assertEquals(0, gate.inside());
    assertEquals(0, db.openIterators);
  }

  @Test
  void aCursorOnAPooledIteratorEndsWithItsRangeThoughRocksDbGoesOn() throws RocksDBException {
    for (int row = 0; row < 3; row++) bare.put(Family.WRITE, row, 10);
    db.ignoresBounds = true;
    try (IteratorPool pool = new IteratorPool(db, bare.parts.families);
        RocksReads reads = RocksReads.ofNewest(db, bare.parts.families, pool, Map.of());
        EngineCursor rows = reads.cursor(Family.WRITE, range(1, 2), ReadTier.DISK, new Gate("the test"))) {
      assertTrue(rows.seek(key(1)));
      assertFalse(rows.next());
      assertTrue(rows.seekBack(key(1)));
      assertFalse(rows.previous());
    }
  }

  @Test
  void aTableOfASnapshotWithoutAnyRowIsRefused() throws RocksDBException {
    Path table = folder.resolve("table");
    try (EnvOptions files = new EnvOptions();
        SstFileWriter writer = new SstFileWriter(files, bare.options.table(Family.WRITE))) {
      writer.open(table.toString());
      writer.delete(key(5));
      writer.finish();
    }

    EngineFailure refusal = assertThrows(EngineFailure.class, () -> RocksTables
        .requireInside(new FamilyRange(Family.WRITE, range(0, 1)), table, bare.options.table(Family.WRITE)));

    assertEquals(EngineFailure.Kind.CORRUPTION, refusal.kind());
  }
}
