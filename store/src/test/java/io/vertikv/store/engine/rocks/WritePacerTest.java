package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksDBException;

/** RocksDB compacts nothing here, so each flush leaves a file in level 0. */
class WritePacerTest {
  private static final int MIB = 1 << 20;
  private static final int WRITERS = 2;
  private static final int FILES_HALFWAY = (WritePacer.LEVEL_0_FILES_SLOWED + WritePacer.LEVEL_0_FILES_SLOWEST) / 2;

  @TempDir
  Path folder;

  private static RocksConfig config(long writeBytesPerSecondMax) {
    return new RocksConfig(256 << 20, 128 << 20, 4 << 20, 4096, 10, MIB, 2, 200, writeBytesPerSecondMax, WRITERS,
        new RocksConfig.Growth(0, 0, 0));
  }

  private static void addFiles(BareDatabase bare, int count) throws RocksDBException {
    for (int file = 0; file < count; file++) {
      bare.put(Family.HISTORY, file, 1);
      bare.parts.flush();
    }
  }

  private static void assertPace(double pressure, int bytesPerSecond, WritePacer pacer) {
    assertEquals(pressure, pacer.pressure(), 1e-9);
    assertEquals(bytesPerSecond, (double) pacer.bytesPerSecond() * WRITERS, WRITERS);
  }

  @Test
  void theRateFallsGraduallyAsLevel0FillsAndOnlyWhileCompactionsCanHelp() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, config(0), false)) {
      WritePacer pacer = bare.parts.pacer;
      addFiles(bare, WritePacer.LEVEL_0_FILES_SLOWED);
      pacer.look(0);
      assertPace(0, 0, pacer);
      addFiles(bare, FILES_HALFWAY - WritePacer.LEVEL_0_FILES_SLOWED);
      pacer.look(0);
      assertPace(0.5, 16 * MIB, pacer);
      addFiles(bare, WritePacer.LEVEL_0_FILES_SLOWEST - FILES_HALFWAY + 1);
      pacer.look(0);
      assertPace(1, MIB, pacer);
      assertTrue(bare.options.background().getBytesPerSecond() > 100 * WritePacer.BACKGROUND_RATE_MIN);
      bare.parts.reclaimer.pick(true);
      bare.parts.look();
      assertPace(0, 0, pacer);
    }
  }

  @Test
  void unflushedMemtablesSlowWritersAndNotEveryBatchMeasuresThem() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, config(0), false);
        FlushOptions later = new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
      WritePacer pacer = bare.parts.pacer;
      bare.parts.db.pauseBackgroundWork();
      for (int memtable = 0; memtable < 3; memtable++) {
        bare.put(Family.WRITE, memtable, 1);
        bare.parts.db.flush(later, bare.parts.families);
      }
      pacer.wrote(MIB - 1);
      assertPace(0, 0, pacer);
      pacer.wrote(1);
      assertPace(0.5, 16 * MIB, pacer);
      pacer.wrote(16 * MIB);
      assertEquals(1e9, (double) pacer.slowedNanos(), 1e6);
      bare.parts.db.continueBackgroundWork();
      bare.put(Family.WRITE, 0, 1);
      bare.parts.flush();
      pacer.wrote(100);
      assertPace(0.5, 16 * MIB, pacer);
      pacer.wrote(MIB / 16);
      assertPace(0, 0, pacer);
    }
  }

  @Test
  void theRateOfCompactionsFollowsWritesAndDebtUpToTheCeiling() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, config(1000L * MIB), false)) {
      WritePacer pacer = bare.parts.pacer;
      RateLimiter background = bare.options.background();
      pacer.wrote(20 * MIB);
      pacer.look(0);
      assertEquals(320L * MIB, background.getBytesPerSecond());
      pacer.look(0);
      assertEquals(WritePacer.BACKGROUND_RATE_MIN, background.getBytesPerSecond());
      pacer.look(60 * 500L * MIB);
      assertEquals(500L * MIB, background.getBytesPerSecond());
      pacer.look(60 * 5000L * MIB);
      assertEquals(1000L * MIB, background.getBytesPerSecond());
    }
  }

  /** An engine that opens on a full disk compacts nothing, and its pacer learns that only from the first statistics. */
  @Test
  void theEngineTellsItsWritersTheRate() {
    try (RocksEngine engine = RocksEngine.open(folder, config(0), HealthListener.DEAF, () -> 0)) {
      for (int file = 0; file < FILES_HALFWAY; file++) {
        RandomRows.put(engine, IntStream.of(file), 0, 1);
        engine.flush();
      }
      assertEquals(0, engine.writeBytesPerSecond());
      RandomRows.put(engine, IntStream.of(0), 0, MIB);
      assertEquals(16L * MIB / WRITERS + 1, engine.writeBytesPerSecond());
    }
  }
}
