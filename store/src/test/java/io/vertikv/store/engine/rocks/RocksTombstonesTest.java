package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

class RocksTombstonesTest {
  private static final int DELETED = 30_000;

  @TempDir
  Path folder;

  private static byte[] key(int number) { return ByteBuffer.allocate(4).putInt(number).array(); }

  /** One key lives, behind all the dead. */
  private RocksEngine afterAGreatDeletion() {
    RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(256 << 20));
    EngineBatch batch = new EngineBatch();
    for (int i = 0; i <= DELETED; i++) batch.put(Family.WRITE, key(i), key(i));
    engine.write(batch);
    engine.flush();
    batch.clear();
    for (int i = 0; i < DELETED; i++) batch.delete(Family.WRITE, key(i));
    engine.write(batch);
    return engine;
  }

  private static void findsTheLiving(RocksEngine engine, ReadTier tier) {
    try (EngineCursor cursor = engine.cursor(Family.WRITE, KeyRange.ALL, tier)) {
      assertTrue(cursor.next());
      assertArrayEquals(key(DELETED), cursor.key());
    }
  }

  private static void looks(RocksEngine engine) {
    for (int i = 0; i < 2 * RocksTombstones.CALM_LOOKS; i++) engine.compactDeleted();
  }

  @Test
  void aLoopDoesNotStepOverTheDeadAndSoonNobodyHasTo() {
    try (RocksEngine engine = afterAGreatDeletion()) {
      findsTheLiving(engine, ReadTier.DISK);
      assertThrows(NotInMemory.class, () -> findsTheLiving(engine, ReadTier.MEMORY));
      long before = engine.stats().tableFileBytes();
      looks(engine);
      findsTheLiving(engine, ReadTier.DISK);
      findsTheLiving(engine, ReadTier.MEMORY);
      assertTrue(engine.stats().tableFileBytes() < before / 10);
    }
  }

  @Test
  void whatAReaderGaveUpInIsCompactedAtOnce() {
    try (RocksEngine engine = afterAGreatDeletion()) {
      engine.compactDeleted();
      try (EngineSnapshot snapshot = engine.snapshot();
          EngineCursor cursor = snapshot.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK_BOUNDED)) {
        assertSame(NotInMemory.TOMBSTONES, assertThrows(NotInMemory.class, cursor::next));
      }
      engine.compactDeleted();
      findsTheLiving(engine, ReadTier.DISK_BOUNDED);
    }
  }

  @Test
  void theSpaceOfALargeRangeReturnsAlthoughItsPartsAreSmall() {
    try (RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(256 << 20))) {
      EngineBatch batch = new EngineBatch();
      Random random = new Random(1);
      byte[] value = new byte[700];
      for (int i = 0; i <= DELETED; i++) {
        random.nextBytes(value);
        batch.put(Family.WRITE, key(i), value);
      }
      engine.write(batch);
      engine.flush();
      EngineBatch second = new EngineBatch().vacate(new KeyRange(key(DELETED / 2), key(DELETED)));
      engine.write(new EngineBatch().vacate(new KeyRange(key(0), key(DELETED / 2))).append(second).sorted());
      engine.compactDeleted();
      assertTrue(engine.stats().tableFileBytes() < 1 << 20);
      findsTheLiving(engine, ReadTier.DISK);
    }
  }

  @Test
  void aStopBreaksTheCompactionOffWithoutAFailure() {
    try (RocksEngine engine = afterAGreatDeletion()) {
      long before = engine.stats().tableFileBytes();
      engine.endCompactions();
      looks(engine);
      assertTrue(engine.stats().tableFileBytes() >= before);
      findsTheLiving(engine, ReadTier.DISK);
    }
  }

  @Test
  void whatAReaderGaveUpInOnItsWayBackIsCompactedToo() {
    try (RocksEngine engine = afterAGreatDeletion()) {
      engine.write(new EngineBatch().put(Family.WRITE, key(0), key(0)));
      assertSame(NotInMemory.TOMBSTONES, assertThrows(NotInMemory.class, () -> keyBeforeTheLast(engine)));
      engine.compactDeleted();
      assertArrayEquals(key(0), keyBeforeTheLast(engine));
    }
  }

  private static byte[] keyBeforeTheLast(RocksEngine engine) {
    try (EngineCursor cursor = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK_BOUNDED)) {
      assertTrue(cursor.seekBack(key(DELETED - 1)));
      return cursor.key();
    }
  }

  @Test
  @Tag("slow")
  void noCompactionIsChosenForWhichTheDiskHasNoRoom() throws RocksDBException {
    try (RocksEngine engine = afterAGreatDeletion()) {
      engine.flush();
    }
    try (BareDatabase bare = new BareDatabase(folder, RocksConfig.defaults(256 << 20), false)) {
      for (long freeBytes : List.of(1_000L, 1L << 30)) {
        RocksTombstones found = new RocksTombstones(bare.parts.db, bare.parts.handle(Family.WRITE),
            bare.parts.catalogs.get(Family.WRITE));
        assertFalse(found.isCalm());
        found.met(new RocksTombstones.Obstacle(KeyRange.ALL, true));
        assertEquals(freeBytes > 1_000, found.inTheWay(freeBytes).isPresent());
        assertEquals(freeBytes > 1_000, found.range(freeBytes).isPresent());
      }
    }
  }

  @Test
  void fewDeletionsOfLargeValuesAreWorthAFlush() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, RocksConfig.defaults(64 << 20), false)) {
      bare.put(Family.WRITE, 0, 100_000);
      bare.parts.flush();
      RocksTombstones found = bare.parts.tombstones.get(Family.WRITE);
      for (int deletions : List.of(100, 200)) {
        for (int row = deletions - 100; row < deletions; row++)
          bare.parts.db.delete(bare.parts.handle(Family.WRITE), bare.options.write(), key(row));
        assertFalse(found.isCalm());
        assertEquals(deletions == 200, found.wantsFlush());
      }
    }
  }

  @Test
  void aDeletedRangeIsClearedOnlyIfItsNeighboursFitOnTheDiskAndItIsStillEmpty() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, RocksConfig.defaults(256 << 20), false)) {
      for (int row = 0; row < 200; row++) bare.put(Family.WRITE, row, 100_000);
      bare.parts.flush();
      KeyRange range = RandomRows.range(0, 180);
      bare.parts.db.deleteRange(bare.parts.handle(Family.WRITE), bare.options.write(), range.start(), range.end());
      RocksTombstones found = bare.parts.tombstones.get(Family.WRITE);
      RocksSizes sizes = bare.parts.sizes(Family.WRITE);
      assertFalse(found.isWorthClearing(range, sizes, () -> 1 << 20));
      assertTrue(found.isWorthClearing(range, sizes, () -> 8 << 20));
      bare.put(Family.WRITE, 90, 1);
      assertFalse(found.isWorthClearing(range, sizes, () -> 8 << 20));
    }
  }

  /** An export has no listener for damage. */
  @Test
  void aScanGivesUpAmongDeletionsLikeOtherReads() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, RocksConfig.defaults(64 << 20), false);
        RocksReads scan = RocksReads.ofScan(bare.parts.db, bare.parts.families, null)) {
      for (int row = 0; row < 2 * RocksReads.SKIPPED_MAX; row++)
        bare.parts.db.delete(bare.parts.handle(Family.WRITE), bare.options.write(), key(row));
      try (EngineCursor cursor = scan.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK_BOUNDED, new Gate("test"))) {
        assertSame(NotInMemory.TOMBSTONES, assertThrows(NotInMemory.class, cursor::next));
      }
    }
  }

  @Test
  void aCompactionThatMeetsDamageFailsTheEngine() throws IOException {
    try (RocksEngine engine = afterAGreatDeletion()) {
      try (RandomAccessFile table = new RandomAccessFile(
          folder.resolve(engine.tables(Family.WRITE).getFirst().name()).toFile(), "rw")) {
        table.write(new byte[64]);
      }
      assertEquals(EngineFailure.Kind.CORRUPTION, assertThrows(EngineFailure.class, () -> looks(engine)).kind());
    }
  }
}
