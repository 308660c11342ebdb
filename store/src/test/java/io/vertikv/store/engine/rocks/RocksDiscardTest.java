package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.ReclaimOutcome;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A byte changes in a table of level 0, which RocksDB itself cannot drop. */
class RocksDiscardTest {
  private static final KeyRange DAMAGED = KeyRange.prefix(new byte[]{'b'});
  private static final int ROWS = 20;
  private static final int BLOCK_BYTES = 32 << 10;

  @TempDir
  Path folder;

  private RocksEngine open() { return RocksEngine.open(folder, NumberedBatches.smallConfig()); }

  private static void writeTable(RocksEngine engine, char prefix) {
    SplittableRandom random = new SplittableRandom(prefix);
    EngineBatch batch = new EngineBatch();
    for (byte i = 0; i < ROWS; i++) {
      byte[] value = new byte[1024];
      random.nextBytes(value);
      batch.put(Family.WRITE, new byte[]{(byte) prefix, i}, value);
    }
    engine.write(batch);
    engine.flush();
  }

  private void flipByte(EngineTable table) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(folder.resolve(table.name()).toFile(), "rw")) {
      file.seek(table.sizeBytes() / 2);
      int before = file.read();
      file.seek(table.sizeBytes() / 2);
      file.write(before ^ 1);
    }
  }

  private static int rows(RocksEngine engine) {
    int count = 0;
    try (EngineCursor all = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK)) {
      while (all.next()) count++;
    }
    return count;
  }

  @Test
  void itIsFoundBehindTheCacheAndDiscardedAndAllElseStays() throws IOException {
    try (RocksEngine engine = open()) {
      writeTable(engine, 'b');
      EngineTable table = engine.tables(Family.WRITE).getFirst();
      assertEquals(Optional.empty(), engine.damageIn(table));
      assertEquals(ROWS, rows(engine));
      flipByte(table);
      assertEquals(ROWS, rows(engine), "from the cache");
      assertTrue(engine.damageIn(table).orElseThrow().contains("checksum mismatch"));
      // Enough for a compaction, which would read the damage.
      for (int i = 0; i < 9; i++) writeTable(engine, 'b');
      engine.write(new EngineBatch().put(Family.WRITE, new byte[]{'c'}, new byte[1]));
      try (EngineSnapshot _ = engine.snapshot()) {
        assertFalse(engine.discard(table));
      }
      assertEquals(0, engine.stats().backgroundErrors());
      engine.write(new EngineBatch().deleteRange(Family.WRITE, DAMAGED));

      assertTrue(engine.discard(table));
      assertEquals(Optional.empty(), engine.damageIn(table));
      engine.compact(Family.WRITE, KeyRange.ALL);
      assertEquals(1, rows(engine));
    }
    try (RocksEngine engine = open()) {
      assertEquals(1, rows(engine));
    }
  }

  @Test
  void aScanLeavesTheCacheAlone() {
    try (RocksEngine engine = open()) {
      writeTable(engine, 'b');
      try (EngineSnapshot snapshot = engine.snapshot();
          EngineCursor scan = snapshot.scan(new FamilyRange(Family.WRITE, DAMAGED))) {
        for (int i = 0; i < ROWS; i++) assertTrue(scan.next());
      }
      assertThrows(NotInMemory.class, () -> engine.get(Family.WRITE, new byte[]{'b', 9}, ReadTier.MEMORY));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3, 7, 10})
  void theEditIsReadWhereverABlockOfTheManifestEnds(int bytesLeft) throws IOException {
    EngineTable table;
    try (RocksEngine engine = open()) {
      writeTable(engine, 'b');
      table = engine.tables(Family.WRITE).getFirst();
      writeTable(engine, 'c');
    }
    Path manifest = folder.resolve(Files.readString(folder.resolve("CURRENT")).strip());
    int fill = BLOCK_BYTES - (int) Files.size(manifest) - 7 - bytesLeft;
    // An edit that changes nothing: an ignorable tag with its length and content.
    byte[] padding = new ByteWriter().varint(0x3fff).sized(new byte[fill - 2 - 3]).toByteArray();
    Files.write(manifest, RocksManifest.framed(padding, Files.size(manifest)), StandardOpenOption.APPEND);
    assertEquals(BLOCK_BYTES - bytesLeft, Files.size(manifest));
    RocksManifest.remove(folder, Family.WRITE, new LiveTable(table.name(), 0, 0, new byte[0], new byte[0], 0, 0, 0));
    try (RocksEngine engine = open()) {
      assertEquals(ROWS, rows(engine));
    }
  }

  /** Damages the oldest tables and lets the engine find them, and then writes enough for a compaction, which would read them. */
  private List<EngineTable> damageBeforeACompaction(RocksEngine engine, int count) throws IOException {
    for (int i = 0; i < count; i++) writeTable(engine, 'b');
    List<EngineTable> damaged = engine.tables(Family.WRITE);
    for (EngineTable table : damaged) {
      flipByte(table);
      assertTrue(engine.damageIn(table).isPresent());
    }
    for (int i = 0; i < RocksOptions.LEVEL_0_FILES; i++) writeTable(engine, 'b');
    return damaged;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void compactionsResumeOnlyWhenTheLastDamagedTableIsDiscarded(int first) throws IOException {
    try (RocksEngine engine = open()) {
      List<EngineTable> damaged = damageBeforeACompaction(engine, 2);
      assertTrue(engine.discard(damaged.get(first)));
      engine.awaitCompactions();
      assertEquals(0, engine.stats().backgroundErrors());
      assertTrue(engine.discard(damaged.get(1 - first)));
      CompactionWaits.untilNoneIsDue(engine);
      assertEquals(1, engine.tables(Family.WRITE).size());
      assertEquals(ROWS, rows(engine));
    }
  }

  @Test
  void aDamagedTableIsCompactedNeitherOnAFullDiskNorWhenRoomReturns() throws IOException {
    try (RocksEngine engine = open()) {
      EngineTable damaged = damageBeforeACompaction(engine, 1).getFirst();
      for (int i = 0; i < 5; i++) {
        assertEquals(ReclaimOutcome.NOTHING, engine.giveBack());
        engine.hasRoom();
        engine.awaitCompactions();
      }
      assertEquals(0, engine.stats().backgroundErrors());
      assertEquals(ReclaimOutcome.NOTHING, engine.giveBack());
      assertTrue(engine.discard(damaged));
      assertEquals(ReclaimOutcome.SOME, engine.giveBack());
    }
  }

  @Test
  @Tag("slow")
  void deletionsAreNotCompactedIntoADamagedTableAndNoRunIsIngestedAboveIt() throws IOException {
    try (RocksEngine engine = open()) {
      EngineTable damaged = damageBeforeACompaction(engine, 1).getFirst();
      EngineBatch deletions = new EngineBatch().vacate(DAMAGED);
      for (int row = 0; row < 20_000; row++)
        deletions.delete(Family.WRITE, new ByteWriter().u8('b').u32(row).toByteArray());
      engine.write(deletions);
      for (int look = 0; look < 2 * RocksTombstones.CALM_LOOKS; look++) engine.compactDeleted();
      assertEquals(0, engine.stats().backgroundErrors());
      assertTrue(engine.damageIn(damaged).isPresent());
      assertFalse(engine.hasRoomForTable(Family.WRITE));
    }
  }

  @Test
  void aTableThatWasCompactedMeanwhileIsDiscardedWithoutALoss() {
    try (RocksEngine engine = open()) {
      writeTable(engine, 'b');
      EngineTable gone = engine.tables(Family.WRITE).getFirst();
      writeTable(engine, 'b');
      engine.compact(Family.WRITE, KeyRange.ALL);
      assertTrue(engine.discard(gone));
      assertEquals(ROWS, rows(engine));
    }
  }

  @Test
  void aDamagedTableOfTheLastRegionIsDroppedAndItsNeighbourStays() throws IOException {
    try (RocksEngine engine = open()) {
      for (char prefix : List.of('a', 'b')) {
        writeTable(engine, prefix);
        engine.compact(Family.WRITE, KeyRange.prefix(new byte[]{(byte) prefix}));
      }
      FamilyRange last = new FamilyRange(Family.WRITE, new KeyRange(DAMAGED.start(), new byte[0]));
      EngineTable table = engine.tables(Family.WRITE).stream().filter(each -> each.overlaps(List.of(last))).findAny()
          .orElseThrow();
      flipByte(table);
      assertTrue(engine.damageIn(table).isPresent());
      engine.dropTables(last);
      assertEquals(Optional.empty(), engine.damageIn(table));
      assertEquals(ROWS, rows(engine));
    }
  }

  @Test
  void aTableThatCannotBeOpenedIsAFailureOfTheDiskAndNoDamage() throws IOException {
    try (RocksEngine engine = open()) {
      writeTable(engine, 'b');
      EngineTable table = engine.tables(Family.WRITE).getFirst();
      Files.delete(folder.resolve(table.name()));
      assertEquals(EngineFailure.Kind.IO, assertThrows(EngineFailure.class, () -> engine.damageIn(table)).kind());
      assertEquals(Optional.empty(), RocksTables.damageAt(folder.resolve(table.name()), List.of(DAMAGED.start())));
    }
  }

  /** The table is in the last level, and no read has found its damage before the compaction reads it. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void aCompactionOfDeletionsThatMeetsDamageFailsTheEngine(boolean diskIsFull) throws IOException {
    try (RocksEngine engine = open()) {
      writeTable(engine, 'b');
      engine.compact(Family.WRITE, KeyRange.ALL);
      flipByte(engine.tables(Family.WRITE).getFirst());
    }
    try (RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(64 << 20))) {
      EngineBatch deletions = new EngineBatch();
      for (int row = 0; row < 10_000; row++)
        deletions.delete(Family.WRITE, new ByteWriter().u8('b').u32(row).toByteArray());
      engine.write(deletions);
      engine.flush();
      EngineFailure failure = assertThrows(EngineFailure.class, () -> {
        for (int look = 0; look < 2 * RocksTombstones.CALM_LOOKS; look++) {
          if (diskIsFull) engine.giveBack();
          else engine.compactDeleted();
        }
      });
      assertEquals(EngineFailure.Kind.CORRUPTION, failure.kind());
    }
  }
}
