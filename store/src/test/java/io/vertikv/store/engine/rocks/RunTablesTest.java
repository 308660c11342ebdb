package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.SortedRun;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;

/** When the engine refuses a run, whose rows are then written with their batch. */
class RunTablesTest {
  private static final RocksConfig CONFIG = RocksConfig.defaults(64 << 20);

  @TempDir
  Path folder;

  @Test
  void aDiskThatIsNearlyFullTakesNoRun() {
    AtomicLong freeBytes = new AtomicLong(1L << 40);
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG, HealthListener.DEAF, freeBytes::get)) {
      engine.giveBack();
      assertFalse(engine.hasRoomForTable(Family.WRITE), "the reclaimer picks the compactions");
      engine.hasRoom();
      assertTrue(engine.hasRoomForTable(Family.WRITE));
      freeBytes.set(RunTables.FREE_BYTES_MIN - 1);
      assertFalse(engine.hasRoomForTable(Family.WRITE));
    }
  }

  @Test
  void aFamilyWithTooManyTablesTakesNoRun() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false)) {
      LiveTable tiny = new LiveTable("/000001.sst", LiveTable.LAST_LEVEL, 1, key(0), key(0), 0, 1, 0);
      assertFalse(bare.parts.runs.hasRoom(bare.parts.handle(Family.WRITE),
          new TableList(Collections.nCopies(10_000, tiny), 0, 0, true)));
      for (int table = 0; table < RocksIngestion.LEVEL_0_FILES_MAX; table++) {
        assertTrue(bare.parts.hasRoomForTable(Family.WRITE));
        bare.put(Family.WRITE, table, 1);
        bare.parts.flush();
      }
      assertFalse(bare.parts.hasRoomForTable(Family.WRITE));
    }
  }

  @Test
  void aRunDoesNotWaitWhileTablesAreBeingDropped() throws RocksDBException {
    EngineBatch batch = new EngineBatch();
    int from = batch.sizeBytes();
    batch.put(Family.WRITE, key(1), key(1));
    SortedRun run = new SortedRun(Family.WRITE, from, batch.sizeBytes(), 1, range(1, 2), Bytes.of(key(1)));
    ReadWriteLock tableSet = new StampedLock().asReadWriteLock();
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false)) {
      ColumnFamilyHandle family = bare.parts.handle(Family.WRITE);
      RunTables runs = new RunTables(bare.parts.db, bare.parts.families, bare.options, folder, () -> Long.MAX_VALUE,
          tableSet.readLock());
      tableSet.writeLock().lock();
      try {
        assertFalse(runs.ingest(family, batch, run));
      } finally {
        tableSet.writeLock().unlock();
      }
      assertNull(bare.parts.db.get(family, key(1)));
      assertEquals(List.of(), List.of(folder.toFile().list((_, name) -> name.endsWith(RunTables.SUFFIX))));
      assertTrue(runs.ingest(family, batch, run));
    }
  }
}
