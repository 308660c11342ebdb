package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.check;
import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.put;
import static java.util.stream.IntStream.range;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.TableExport;
import io.vertikv.store.engine.TableFile;
import io.vertikv.store.engine.TableFolder;
import io.vertikv.store.snapshot.RegionErasure;
import io.vertikv.store.snapshot.device.DiskSnapshots;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.RocksDBException;

@Timeout(120)
class RocksIngestionTest {
  private static final int MIB = 1 << 20;
  private static final int REGIONS = 24;
  private static final int ROWS = 1000;
  private static final int BYTES = 1000;
  private static final RocksConfig CONFIG = BlobConfigs
      .of(new RocksConfig(8 * MIB, MIB, MIB / 2, 4096, 10, MIB / 4, 2, 200));

  @TempDir
  Path folder;
  private RocksEngine source;
  private RocksEngine engine;
  private int exports;

  private record Exported(FamilyRange place, TableFolder folder, List<String> tables) {}

  @BeforeEach
  void open() {
    source = RocksEngine.open(folder.resolve("source"), CONFIG);
    engine = RocksEngine.open(folder.resolve("engine"), CONFIG);
  }

  @AfterEach
  void close() {
    source.close();
    engine.close();
  }

  private static FamilyRange place(int region) {
    return new FamilyRange(Family.WRITE, RandomRows.range(region * ROWS, (region + 1) * ROWS));
  }

  private Exported export(int region, int round, long tableBytes) throws IOException {
    put(source, range(region * ROWS, (region + 1) * ROWS), round, BYTES);
    TableFolder into = DiskSnapshots.open(folder.resolve("snapshots")).create("export" + ++exports);
    try (EngineSnapshot state = source.snapshot();
        TableExport export = state.export(List.of(place(region)), into, tableBytes)) {
      assertFalse(export.advance(Long.MAX_VALUE));
      return new Exported(place(region), into, export.tables().stream().map(TableFile::name).toList());
    }
  }

  private void ingest(Exported region) {
    for (int done = 0; done < region.tables.size();) {
      int taken = engine.ingest(region.place, region.folder, region.tables.subList(done, region.tables.size()));
      if (taken == 0) engine.awaitCompactions();
      done += taken;
      assertEquals(0, engine.stats().load().pressure(), "writers are slowed");
    }
  }

  private List<String> tables() {
    return engine.tables(Family.WRITE).stream().map(EngineTable::name).sorted().toList();
  }

  @Test
  void theMarkOfTheManifestFollowsAnIngestion() throws IOException {
    Path place = folder.resolve("engine");
    Path manifest = place.resolve(Files.readString(place.resolve("CURRENT")).strip());
    long before = Files.size(manifest);
    ingest(export(0, 0, MIB));
    assertTrue(ManifestMark.of(manifest).orElseThrow() > before);
  }

  /** A folder in the place of the table's link makes the link fail, and a sparse table exceeds the free space. */
  @Test
  void aFailedLinkCountsAsAFullDiskOnlyIfTheTableDoesNotFit() throws IOException {
    Exported region = export(0, 0, MIB);
    Path table = region.folder.path(region.tables.getFirst());
    Files.createDirectories(table.resolveSibling(table.getFileName() + ".link").resolve("content"));
    assertEquals(EngineFailure.Kind.IO, assertThrows(EngineFailure.class, () -> ingest(region)).kind());

    try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
      file.setLength(Files.getFileStore(table).getTotalSpace() + 1);
    }
    assertEquals(EngineFailure.Kind.DISK_FULL, assertThrows(EngineFailure.class, () -> ingest(region)).kind());
  }

  /** The regions come in no order, and clients overwrite rows in all that have come. */
  @Test
  void aNewStoreWritesLittleBesidesWhatItReceives() throws IOException {
    int[] regions = RandomRows.shuffled(REGIONS).toArray();
    long clientBytes = 0;
    for (int i = 0; i < REGIONS; i++) {
      Exported region = export(regions[i], 0, MIB);
      try (EngineSnapshot _ = engine.snapshot()) {
        assertEquals(1, engine.ingest(region.place, region.folder, region.tables));
      }
      int come = i + 1;
      put(engine, range(0, 200).map(row -> regions[row % come] * ROWS + row), 0, BYTES);
      clientBytes += 200 * BYTES;
      CompactionWaits.untilNoneIsDue(engine);
    }
    long written = engine.stats().load().backgroundBytes();
    assertTrue(written - clientBytes <= REGIONS * ROWS * BYTES / 2, written + " bytes were written");
    check(engine, range(0, REGIONS * ROWS), 0, BYTES);
  }

  @Test
  void aTableGoesBelowItsNeighboursWithoutAFlushAndIsNotRewrittenAfterASnapshot() throws IOException {
    put(engine, range(0, 1), 0, BYTES);
    put(engine, range(9 * ROWS, 9 * ROWS + 1), 0, BYTES);
    engine.flush();
    put(engine, range(1, 2), 0, BYTES);
    long written = engine.stats().load().backgroundBytes();
    List<String> ingested;
    try (EngineSnapshot _ = engine.snapshot()) {
      ingest(export(3, 0, MIB / 4));
      assertEquals(1, engine.stats().level0FilesMax());
      assertEquals(written, engine.stats().load().backgroundBytes());
      ingested = tables();
      put(engine, range(2, 3), 0, BYTES);
    }
    engine.awaitCompactions();
    assertEquals(ingested, tables());
  }

  @Test
  void aSnapshotFromBeforeTheLastFlushDoesNotSeeTheTables() throws IOException {
    try (EngineSnapshot held = engine.snapshot()) {
      RegionErasure.run(engine, List.of(place(0)));
      ingest(export(0, 0, MIB));
      assertNull(held.get(Family.WRITE, key(0), ReadTier.DISK));
    }
    check(engine, range(0, ROWS), 0, BYTES);
  }

  @Test
  void manyTablesAboveADeletionDoNotSlowWriters() throws IOException {
    put(engine, range(0, ROWS), 0, BYTES);
    RegionErasure.run(engine, List.of(place(0)));
    Exported region = export(0, 1, 16_000);
    assertTrue(region.tables.size() > WritePacer.LEVEL_0_FILES_SLOWEST);
    ingest(region);
    check(engine, range(0, ROWS), 1, BYTES);
  }

  /** Pauses RocksDB's threads, and ingests the same table until level 0 is full: a compaction is pending, and none runs. */
  private static void fillLevel0(RocksDatabase database, Exported region) throws RocksDBException {
    database.db.pauseBackgroundWork();
    while (level0(database).size() < RocksIngestion.LEVEL_0_FILES_MAX) assertEquals(1, offer(database, region));
  }

  private static int offer(RocksDatabase database, Exported region) throws RocksDBException {
    return database.ingest(Family.WRITE, region.folder, region.tables);
  }

  private static List<LiveTable> level0(RocksDatabase database) throws RocksDBException {
    return database.catalogs.get(Family.WRITE).current().level(0);
  }

  private static void runPendingCompaction(RocksDatabase database) throws RocksDBException {
    database.db.continueBackgroundWork();
    database.db.pauseBackgroundWork();
  }

  private static void damage(Path table) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
      file.seek(file.length() / 2);
      file.write(new byte[64]);
    }
  }

  @Test
  void aFullLevelWaitsForACompactionThatHasNotBegun() throws IOException, RocksDBException {
    Exported region = export(0, 0, 2 * MIB);
    try (BareDatabase bare = new BareDatabase(folder.resolve("bare"), CONFIG, true)) {
      fillLevel0(bare.parts, region);
      assertEquals(0, offer(bare.parts, region));
      runPendingCompaction(bare.parts);
      assertEquals(1, offer(bare.parts, region));
    }
  }

  @Test
  void aFullLevelDoesNotWaitWhileTheDiskIsFull() throws IOException, RocksDBException {
    Exported region = export(0, 0, 2 * MIB);
    try (BareDatabase bare = new BareDatabase(folder.resolve("bare"), CONFIG, true)) {
      fillLevel0(bare.parts, region);
      bare.parts.reclaimer.pick(true);
      assertEquals(1, offer(bare.parts, region));
      bare.parts.hasRoom();
      assertEquals(0, offer(bare.parts, region));
    }
  }

  @Test
  void aFullLevelWithADamagedTableDoesNotWait() throws IOException, RocksDBException {
    Exported region = export(0, 0, 2 * MIB);
    damage(region.folder.path(region.tables.getFirst()));
    try (BareDatabase bare = new BareDatabase(folder.resolve("bare"), CONFIG, true)) {
      fillLevel0(bare.parts, region);
      assertTrue(bare.parts.damageIn(level0(bare.parts).getFirst().of(Family.WRITE)).isPresent());
      assertEquals(1, offer(bare.parts, region));
    }
  }

  @Test
  void aFailedCompactionEndsTheWaitWithItsCause() throws IOException, RocksDBException {
    Exported region = export(0, 0, 2 * MIB);
    damage(region.folder.path(region.tables.getFirst()));
    try (BareDatabase bare = new BareDatabase(folder.resolve("bare"), CONFIG, true)) {
      fillLevel0(bare.parts, region);
      runPendingCompaction(bare.parts);
      RocksDBException refusal = assertThrows(RocksDBException.class, () -> offer(bare.parts, region));
      assertEquals(EngineFailure.Kind.CORRUPTION, RocksFailures.kind(refusal.getStatus()));
    }
  }

  /** The region's old rows lie in one table, with values in blob files or not. */
  @ParameterizedTest
  @CsvSource({"true, 10", "true, 1000", "false, 10", "false, 1000"})
  void damageIsInTheWayExactlyIfTheIngestionFailsOnIt(boolean atLevel0, int valueBytes) throws IOException {
    put(engine, range(0, ROWS / 2), 0, valueBytes);
    engine.flush();
    if (!atLevel0) engine.compact(Family.WRITE, place(0).range());
    Exported region = export(0, 1, MIB / 4);
    assertEquals(Optional.empty(), engine.damageInTheWay(region.place, region.folder, region.tables));
    try (RandomAccessFile file = new RandomAccessFile(folder.resolve("engine").resolve(tables().getFirst()).toFile(),
        "rw")) {
      file.write(new byte[64]);
    }
    crash();
    Exported other = export(1, 1, MIB);
    assertEquals(Optional.empty(), engine.damageInTheWay(other.place, other.folder, other.tables));
    ingest(other);
    assertEquals(atLevel0, engine.damageInTheWay(region.place, region.folder, region.tables).isPresent());
    RegionErasure.run(engine, List.of(place(0)));
    Executable ingestion = () -> assertEquals(1,
        engine.ingest(region.place, region.folder, region.tables.subList(0, 1)));
    if (atLevel0) assertEquals(EngineFailure.Kind.CORRUPTION, assertThrows(EngineFailure.class, ingestion).kind());
    else assertDoesNotThrow(ingestion);
  }

  @Test
  void theOldTablesOfAnErasedRangeAreDroppedAndThoseIngestedThereStay() throws IOException {
    for (int region = 0; region < 3; region++) ingest(export(region, 0, MIB / 2));
    List<String> old = engine.tables(Family.WRITE).stream().filter(table -> table.overlaps(List.of(place(1))))
        .map(EngineTable::name)
        .toList();
    engine.compactDeleted();
    RegionErasure.run(engine, List.of(place(1)));
    ingest(export(1, 1, MIB / 2));
    engine.compactDeleted();
    assertEquals(List.of(), tables().stream().filter(old::contains).toList());
    assertTrue(engine.stats().load().backgroundBytes() < ROWS * BYTES / 10);
    for (int start = 0; start < 2; start++) {
      for (int region = 0; region < 3; region++)
        check(engine, range(region * ROWS, (region + 1) * ROWS), region % 2, BYTES);
      crash();
    }
  }

  @Test
  void aDurableBatchSurvivesACrashAloneAndDoesNotComeBackOverLaterOnes() {
    byte[] first = {1};
    byte[] second = {2};
    engine.write(new EngineBatch().put(Family.WRITE, first, first));
    engine.writeDurably(new EngineBatch().put(Family.META, first, first));
    assertEquals(0, engine.stats().load().backgroundBytes());
    crash();
    assertNull(engine.get(Family.WRITE, first, ReadTier.DISK));
    assertArrayEquals(first, engine.get(Family.META, first, ReadTier.DISK));

    engine.writeDurably(
        new EngineBatch().put(Family.META, second, first).deleteRange(Family.WRITE, new KeyRange(first, second)));
    engine.write(new EngineBatch().put(Family.META, second, second).put(Family.WRITE, first, second));
    engine.flush();
    crash();
    assertArrayEquals(second, engine.get(Family.META, second, ReadTier.DISK));
    assertArrayEquals(second, engine.get(Family.WRITE, first, ReadTier.DISK));
  }

  /** A close does not flush. */
  private void crash() {
    engine.close();
    engine = RocksEngine.open(folder.resolve("engine"), CONFIG);
  }

  @Test
  void aLevelThatStaysFullAdmitsOneTableAfterEachOfItsCompactions() throws IOException, RocksDBException {
    Exported region = export(0, 0, 2 * MIB);
    try (BareDatabase bare = new BareDatabase(folder.resolve("bare"), CONFIG, false)) {
      RocksDatabase database = bare.parts;
      ColumnFamilyHandle family = database.handle(Family.WRITE);
      for (int table = 0; table <= RocksIngestion.LEVEL_0_FILES_MAX; table++) {
        bare.put(Family.WRITE, 0, 1);
        database.flush();
      }
      assertEquals(0, database.ingestion.ingest(family, region.folder, region.tables, true));
      LiveTable oldest = level0(database).stream().min(Comparator.comparingLong(LiveTable::number)).orElseThrow();
      try (CompactionOptions options = new CompactionOptions()) {
        database.db.compactFiles(options, family, List.of(oldest.fileName()), LiveTable.LAST_LEVEL, 0, null);
      }
      assertEquals(1, database.ingestion.ingest(family, region.folder, region.tables, true));
      assertEquals(0, database.ingestion.ingest(family, region.folder, region.tables, true));
    }
  }

  @Test
  void theValuesInAnIngestedTableAreNotTakenForBlobs() throws IOException {
    put(engine, range(0, 100), 0, BYTES);
    engine.flush();
    ingest(export(1, 0, MIB));
    engine.compactDeleted();
    assertEquals(100 * BYTES, engine.approximateBytes(Family.WRITE, place(0).range()), 30 * BYTES);
    assertEquals(ROWS * BYTES, engine.approximateBytes(Family.WRITE, place(1).range()), 100 * BYTES);
  }
}
