package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksDeletedLimitTest {
  private static final int KEYS = 30_000;
  private static final int LIVE_EVERY = 1_000;

  private static byte[] key(int number) { return ByteBuffer.allocate(4).putInt(number).array(); }

  private static int entriesReached(RocksEngine engine, ReadTier tier, boolean limited) {
    int count = 0;
    try (EngineCursor cursor = engine.cursor(Family.WRITE, KeyRange.ALL, tier)) {
      if (limited) cursor.limitDeleted();
      while (cursor.next()) count++;
    } catch (NotInMemory gaveUp) {
      assertEquals(NotInMemory.TOMBSTONES, gaveUp);
    }
    return count;
  }

  @Test
  void aCursorDoesNotCountWhatAnotherCursorOfItsThreadStepsOver(@TempDir Path folder) {
    try (RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(256 << 20))) {
      EngineBatch batch = new EngineBatch();
      for (int i = 0; i < 3; i++) batch.put(Family.WRITE, key(i), key(i));
      for (int i = 0; i < KEYS; i++) batch.put(Family.TTL, key(i), key(i)).delete(Family.TTL, key(i));
      engine.write(batch.delete(Family.WRITE, key(1)));
      try (EngineCursor page = engine.cursor(Family.WRITE, KeyRange.ALL, ReadTier.DISK_BOUNDED);
          EngineCursor reminders = engine.cursor(Family.TTL, KeyRange.ALL, ReadTier.DISK)) {
        page.limitDeleted();
        assertTrue(page.next());
        assertFalse(reminders.next());
        assertTrue(page.next());
        assertEquals(1, page.deletedPassed());
      }
    }
  }

  @Test
  void aLimitedCursorCountsTheDeletedEntriesOfAllItsMoves(@TempDir Path folder) {
    try (RocksEngine engine = RocksEngine.open(folder, RocksConfig.defaults(256 << 20))) {
      EngineBatch batch = new EngineBatch();
      for (int i = 0; i < KEYS; i++) batch.put(Family.WRITE, key(i), key(i));
      for (int i = 0; i < KEYS; i++) if (i % LIVE_EVERY != 0) batch.delete(Family.WRITE, key(i));
      engine.write(batch);
      for (ReadTier tier : List.of(ReadTier.MEMORY, ReadTier.DISK_BOUNDED)) {
        assertEquals(1 + RocksReads.SKIPPED_MAX / (LIVE_EVERY - 1), entriesReached(engine, tier, true));
        assertEquals(KEYS / LIVE_EVERY, entriesReached(engine, tier, false));
      }
    }
  }
}
