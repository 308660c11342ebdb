package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.key;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.engine.Family;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.HistogramType;
import org.rocksdb.RocksDBException;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

class RocksTuningTest {
  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;
  private static final long PLENTY = Long.MAX_VALUE;
  private static final RocksConfig CONFIG = new RocksConfig(96 * MIB, MIB, MIB / 2, 4096, 10, MIB, 2, 200, 0, 1,
      new RocksConfig.Growth(32 * MIB, 0, 0));

  @TempDir
  Path folder;

  private static TableList data(long bytes) {
    LiveTable table = new LiveTable("/000001.sst", LiveTable.LAST_LEVEL, bytes, key(0), key(1), 1, bytes / 100, 0);
    return new TableList(List.of(table), 0, 0, true);
  }

  private static RocksTuning tuning(BareDatabase bare, LongConsumer memtablesBytes) {
    return new RocksTuning(bare.parts.db, bare.parts.handle(Family.WRITE), CONFIG, false, memtablesBytes, () -> true);
  }

  private static long memtableBytes(BareDatabase bare) throws RocksDBException {
    return bare.parts.db.getOptions(bare.parts.handle(Family.WRITE)).writeBufferSize();
  }

  @Test
  void memtablesFollowTheDataInLargeStepsWithinMemoryAndFreeSpace() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, true)) {
      List<Long> limits = new ArrayList<>();
      RocksTuning tuning = tuning(bare, limits::add);
      tuning.look(data(GIB), PLENTY);
      assertEquals(MIB / 2, memtableBytes(bare));
      tuning.look(data(16 * GIB), PLENTY);
      assertEquals(4 * MIB, memtableBytes(bare));
      tuning.look(data(20 * GIB), PLENTY);
      assertEquals(4 * MIB, memtableBytes(bare));
      tuning.look(data(2048 * GIB), PLENTY);
      assertEquals(16 * MIB, memtableBytes(bare));
      tuning.look(data(2048 * GIB), 64 * MIB);
      assertEquals(2 * MIB, memtableBytes(bare));
      tuning.look(data(0), PLENTY);
      assertEquals(MIB / 2, memtableBytes(bare));
      assertEquals(List.of(8 * MIB, 32 * MIB, 4 * MIB, MIB), limits);
    }
  }

  @Test
  void sixMemtablesFitIntoTheCache() {
    RocksConfig tight = new RocksConfig(60 * MIB, MIB, MIB / 2, 4096, 10, MIB, 2, 200, 0, 1,
        new RocksConfig.Growth(30 * MIB, 0, 0));
    assertEquals(10 * MIB, RocksTuning.memtableBytes(tight, 2048 * GIB, PLENTY));
  }

  private static TableList dataInBlobs(long bytes) {
    BlobSample.Builder blobs = new BlobSample.Builder();
    blobs.add(key(0), key(0).length, 1, bytes);
    LiveTable table = data(bytes / 20).all().getFirst();
    return new TableList(List.of(table.with(table.numEntries(), 0, blobs.build())), 0, 0, true);
  }

  @Test
  void dataInBlobFilesGetsLargerMemtablesAndFewerTablesInLevel0() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, true)) {
      RocksTuning tuning = tuning(bare, _ -> {});
      tuning.look(dataInBlobs(4 * MIB), PLENTY);
      assertEquals(List.of(MIB / 2, 8L), List.of(memtableBytes(bare), level0Files(bare)));
      tuning.look(dataInBlobs(100 * MIB), PLENTY);
      assertEquals(List.of(3 * MIB / 2, 4L), List.of(memtableBytes(bare), level0Files(bare)));
      tuning.look(dataInBlobs(100 * MIB), 8 * MIB);
      assertEquals(List.of(MIB / 2, 8L), List.of(memtableBytes(bare), level0Files(bare)));
    }
  }

  private static long level0Files(BareDatabase bare) throws RocksDBException {
    return bare.parts.db.getOptions(bare.parts.handle(Family.WRITE)).level0FileNumCompactionTrigger();
  }

  /** Fails if the C API no longer reaches the write buffer manager. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aGrownMemtableFillsOnlyIfTheLimitOfAllIsRaised(boolean raised) throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, true)) {
      tuning(bare, raised ? bare.options::limitMemtables : _ -> {}).look(data(2048 * GIB), PLENTY);
      // A memtable keeps the size with which it was made.
      bare.put(Family.WRITE, 0, 1);
      bare.parts.flush();
      int rows = 3000;
      for (int row = 0; row < rows; row++) bare.put(Family.WRITE, row, 1000);
      long held = bare.parts.db.getLongProperty(bare.parts.handle(Family.WRITE),
          "rocksdb.num-entries-active-mem-table");
      assertEquals(raised, held == rows, held + " rows");
    }
  }

  /** Fails if the C API no longer reaches the statistics, or numbers their levels differently. */
  @Test
  void theStatisticsCountButDoNotTime() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, true)) {
      bare.put(Family.WRITE, 0, 1);
      Statistics statistics = bare.options.statistics();
      assertEquals(1, statistics.getTickerCount(TickerType.NUMBER_KEYS_WRITTEN));
      assertEquals(0, statistics.getHistogramData(HistogramType.DB_WRITE).getCount());
      assertEquals(0, statistics.getHistogramData(HistogramType.BYTES_PER_WRITE).getCount());
    }
  }
}
