package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.check;
import static io.vertikv.store.engine.rocks.RandomRows.put;
import static java.util.stream.IntStream.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.TableExport;
import io.vertikv.store.snapshot.RegionErasure;
import io.vertikv.store.snapshot.device.DiskSnapshots;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.CompressionType;
import org.rocksdb.RocksDBException;

/** Bytes change in the middle of a blob file that three regions share. */
@Timeout(120)
class BlobRepairTest {
  private static final int MIB = 1 << 20;
  private static final int ROWS = 900;
  private static final int BYTES = 1000;
  /** In a blob file, behind the magic number, the version, the family and the flags. */
  private static final int HEADER_COMPRESSION_OFFSET = 13;
  private static final FamilyRange MIDDLE = new FamilyRange(Family.WRITE, RandomRows.range(ROWS / 3, 2 * ROWS / 3));
  private static final RocksConfig CONFIG = BlobConfigs
      .of(new RocksConfig(16 * MIB, 8 * MIB, 4 * MIB, 4096, 10, MIB, 2, 200));

  @TempDir
  Path folder;
  @TempDir
  Path snapshots;
  private Path blobs;

  @BeforeEach
  void fill() throws IOException {
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      put(engine, range(0, ROWS), 0, BYTES);
      engine.compact(Family.WRITE, KeyRange.ALL);
    }
    try (Stream<Path> files = Files.list(folder)) {
      blobs = files.filter(file -> file.toString().endsWith(".blob")).findAny().orElseThrow();
    }
  }

  private void damage(long at) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(blobs.toFile(), "rw")) {
      file.seek(at);
      int before = file.read();
      file.seek(at);
      file.write(~before);
    }
  }

  /** Makes garbage in newer files, so that the oldest file is collected. */
  private static void overwriteOthers(RocksEngine engine) {
    for (int round = 0; round < 4; round++) {
      put(engine, range(ROWS + round, 2 * ROWS), 0, BYTES);
      engine.flush();
    }
    engine.compact(Family.WRITE, RandomRows.range(ROWS, 2 * ROWS));
  }

  private void collect(RocksEngine engine) {
    while (Files.exists(blobs)) {
      engine.compactDeleted();
      engine.stats();
      engine.flush();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8, 12, 13, 20, 30, 500_000})
  void damageThatTheScrubFindsSuspendsTheCollection(int offset) throws IOException {
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      assertTrue(engine.damagedKeysIn(engine.blobFiles().getFirst()).isEmpty());
      assertFalse(Files.exists(folder.resolve(BlobRepair.SUSPECT_FILE)));
      damage(offset);
      assertTrue(engine.damagedKeysIn(engine.blobFiles().getFirst()).isPresent());
      assertTrue(Files.exists(folder.resolve(BlobRepair.SUSPECT_FILE)));
    }
  }

  @Test
  void onlyNewDamageBeginsTheCheckOfAllFilesAgain() throws IOException {
    damage(Files.size(blobs) / 2);
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      EngineTable damaged = engine.blobFiles().getFirst();
      put(engine, range(ROWS, 2 * ROWS), 0, BYTES);
      engine.flush();
      assertTrue(engine.damagedKeysIn(damaged).isPresent());
      engine.compactDeleted();
      // From here on a check fails, because it cannot read the other file.
      Path other = engine.blobFiles().stream().map(file -> folder.resolve(file.name()))
          .filter(file -> !file.equals(blobs)).findAny().orElseThrow();
      Files.delete(other);
      Files.createDirectory(other);
      assertTrue(engine.damagedKeysIn(damaged).isPresent());
      engine.compactDeleted();
      damage(Files.size(blobs) / 4);
      assertTrue(engine.damagedKeysIn(damaged).isPresent());
      assertEquals(EngineFailure.Kind.IO, assertThrows(EngineFailure.class, engine::compactDeleted).kind());
    }
  }

  @Test
  void theReplicaIsErasedAndTheFileIsCollectedWithoutAFailure() throws IOException {
    damage(Files.size(blobs) / 2);
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      try (EngineSnapshot state = engine.snapshot();
          TableExport export = state.export(List.of(MIDDLE), DiskSnapshots.open(snapshots).create("out"), MIB)) {
        assertEquals(EngineFailure.Kind.CORRUPTION,
            assertThrows(EngineFailure.class, () -> export.advance(MIB)).kind());
      }
      engine.dropTables(MIDDLE);
      RegionErasure.run(engine, List.of(MIDDLE));
      overwriteOthers(engine);
      collect(engine);
      assertEquals(0, engine.stats().backgroundErrors());
      check(engine, range(0, 2 * ROWS).filter(row -> row < ROWS / 3 || row >= 2 * ROWS / 3), 0, BYTES);
    }
  }

  @Test
  void aCollectionThatMeetsTheDamageFailsOnlyOnce() throws IOException {
    damage(Files.size(blobs) / 2);
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      overwriteOthers(engine);
      assertEquals(EngineFailure.Kind.CORRUPTION, assertThrows(EngineFailure.class, () -> collect(engine)).kind());
    }
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      for (int look = 0; look < 3; look++) {
        engine.compactDeleted();
        engine.awaitCompactions();
      }
      assertTrue(Files.exists(folder.resolve(BlobRepair.SUSPECT_FILE)));
      put(engine, range(ROWS / 2 - 1, ROWS / 2 + 1), 0, BYTES);
      collect(engine);
      assertFalse(Files.exists(folder.resolve(BlobRepair.SUSPECT_FILE)));
      assertEquals(0, engine.stats().backgroundErrors());
      check(engine, range(0, 2 * ROWS), 0, BYTES);
    }
  }

  /** The search for the end of the deleted rows reads the first living one. */
  @Test
  void aDamagedValueBehindManyDeletedRowsDoesNotStopTheEngine() throws IOException {
    damage(BYTES / 2);
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      EngineBatch deletions = new EngineBatch();
      for (int row = 0; row < 2 * RocksReads.SKIPPED_MAX; row++)
        deletions.delete(Family.WRITE, new ByteWriter().u8('a').u32(row).toByteArray());
      engine.write(deletions);
      try (EngineCursor rows = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK_BOUNDED)) {
        assertSame(NotInMemory.TOMBSTONES, assertThrows(NotInMemory.class, rows::next));
      }
      engine.compactDeleted();
      check(engine, range(1, ROWS), 0, BYTES);
      assertEquals(EngineFailure.Kind.CORRUPTION,
          assertThrows(EngineFailure.class, () -> check(engine, range(0, 1), 0, BYTES)).kind());
    }
  }

  /** The search for dead tables reads the first living row of each, from the highest keys down. */
  @Test
  void aDamagedFirstValueOnAFullDiskKeepsItsTableAndLetsDeadOnesGo() throws IOException {
    damage(BYTES / 2);
    AtomicLong freeBytes = new AtomicLong(Long.MAX_VALUE);
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG, HealthListener.DEAF, freeBytes::get)) {
      EngineTable damaged = engine.tables(Family.WRITE).getFirst();
      byte[] dead = {'a'};
      byte[] living = {'b'};
      for (byte[] key : List.of(dead, living)) {
        engine.write(new EngineBatch().put(Family.WRITE, key, key));
        engine.compact(Family.WRITE, KeyRange.prefix(key));
      }
      engine.write(new EngineBatch().delete(Family.WRITE, dead));
      freeBytes.set(0);
      for (int i = 0; i < 20; i++) engine.giveBack();
      List<EngineTable> left = engine.tables(Family.WRITE);
      assertTrue(left.stream().anyMatch(table -> table.name().equals(damaged.name())));
      assertEquals(3, left.size(), "the damaged table, the living one and the deletion");
      check(engine, range(1, ROWS), 0, BYTES);
    }
  }

  /** The compaction would keep the reference to the damaged value for that snapshot. */
  @Test
  void theCollectionStaysSuspendedWhileASnapshotCanReadTheDamagedValue() throws IOException {
    damage(Files.size(blobs) / 2);
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      assertTrue(engine.damagedKeysIn(engine.blobFiles().getFirst()).isPresent());
      try (EngineSnapshot _ = engine.snapshot()) {
        put(engine, range(ROWS / 2 - 2, ROWS / 2 + 2), 0, BYTES);
        for (int look = 0; look < 3; look++) engine.compactDeleted();
        assertTrue(Files.exists(folder.resolve(BlobRepair.SUSPECT_FILE)));
      }
      engine.compactDeleted();
      assertFalse(Files.exists(folder.resolve(BlobRepair.SUSPECT_FILE)));
      check(engine, range(0, ROWS), 0, BYTES);
    }
  }

  /** The version, the last field of the header, and the footer. */
  @Test
  void damageToTheFrameOfAFileConcernsAllKeys() throws IOException {
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      for (long at : List.of(4L, 25L, Files.size(blobs) - 10)) {
        damage(at);
        assertEquals(Optional.of(KeyRange.ALL), engine.damagedKeysIn(engine.blobFiles().getFirst()), "byte " + at);
        damage(at);
      }
    }
  }

  @Test
  void damageThatIsSuspectedDuringTheLastRepairIsLookedFor() throws IOException, RocksDBException {
    damage(Files.size(blobs) / 2);
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false)) {
      for (int row = ROWS / 2 - 2; row < ROWS / 2 + 2; row++) bare.put(Family.WRITE, row, 1);
      BlobRepair repair = bare.parts.blobRepair;
      repair.suspect();
      repair.look(_ -> repair.suspect());
      assertFalse(repair.mayCollect());
      repair.look(_ -> {});
      assertTrue(repair.mayCollect());
    }
  }

  /** The file grows by a hole, which takes no space. */
  @Test
  void theCheckOfLargeFilesIsSpreadOverLooksAndNothingIsRepairedBeforeItsEnd() throws IOException, RocksDBException {
    damage(0);
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false)) {
      bare.put(Family.WRITE, ROWS, BYTES);
      bare.parts.flush();
      try (RandomAccessFile file = new RandomAccessFile(blobs.toFile(), "rw")) {
        file.setLength(128 * MIB);
      }
      for (int row = 0; row < ROWS; row++) bare.put(Family.WRITE, row, 1);
      List<KeyRange> compacted = new ArrayList<>();
      BlobRepair repair = bare.parts.blobRepair;
      repair.suspect();
      repair.look(compacted::add);
      assertEquals(List.of(), compacted);
      assertFalse(repair.mayCollect());
      repair.look(compacted::add);
      assertEquals(List.of(KeyRange.ALL), compacted);
      assertTrue(repair.mayCollect());
    }
  }

  @Test
  void aFailingDiskIsNotTakenForADamagedValue() throws IOException, RocksDBException {
    damage(0);
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false)) {
      FaultyRocks db = new FaultyRocks(bare.parts.db);
      db.failure = FaultyRocks.IO;
      BlobRepair repair = new BlobRepair(db, bare.parts.handle(Family.WRITE), folder, bare.parts.blobFiles);
      repair.suspect();
      assertSame(FaultyRocks.IO, assertThrows(RocksDBException.class, () -> repair.look(_ -> {})));
    }
  }

  @Test
  void aSuspicionEndsAtOnceWithoutBlobFiles() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(snapshots, CONFIG, false)) {
      bare.parts.blobRepair.suspect();
      bare.parts.blobRepair.look(_ -> {});
      assertTrue(bare.parts.blobRepair.mayCollect());
    }
  }

  /** One bit turns the code of LZ4 into that of no compression. */
  @Test
  void aHeaderThatNamesNoCompressionConcernsAllKeys() throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(blobs.toFile(), "rw")) {
      file.seek(HEADER_COMPRESSION_OFFSET);
      file.write(CompressionType.NO_COMPRESSION.getValue());
    }

    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      assertEquals(EngineFailure.Kind.CORRUPTION,
          assertThrows(EngineFailure.class, () -> check(engine, range(0, 1), 0, BYTES)).kind());
      assertEquals(Optional.of(KeyRange.ALL), engine.damagedKeysIn(engine.blobFiles().getFirst()));
    }
  }
}
