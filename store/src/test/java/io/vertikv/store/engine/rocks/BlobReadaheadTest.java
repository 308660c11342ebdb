package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

class BlobReadaheadTest {
  private static final int MIB = 1 << 20;
  private static final int FILES = 4;
  private static final int ROWS = 4000;
  private static final int BYTES = 1000;
  private static final RocksConfig CONFIG = BlobConfigs
      .of(new RocksConfig(16 * MIB, 8 * MIB, 4 * MIB, 4096, 10, MIB, 2, 200));

  @TempDir
  Path folder;

  @Test
  void theValuesOfARangeAreOneReadInEachBlobFileAndALongRangeIsReadInWindows() throws RocksDBException {
    try (RocksEngine engine = RocksEngine.open(folder, CONFIG)) {
      for (int file = 0; file < FILES; file++) {
        RandomRows.put(engine, IntStream.iterate(file, row -> row < ROWS, row -> row + FILES), 0, BYTES);
        engine.flush();
      }
      engine.compact(Family.WRITE, KeyRange.ALL);
    }
    try (RocksOptions options = new RocksOptions(CONFIG, false, true)) {
      RocksDatabase database = new RocksDatabase(folder, options, () -> Long.MAX_VALUE);
      try {
        BlobReadahead readahead = new BlobReadahead(folder, options.sampling(), database.catalogs.get(Family.WRITE),
            MIB);
        KeyRange region = RandomRows.range(1000, 1500);
        BlobReadahead.Window window = readahead.window(region);
        assertEquals(region, window.keys());
        assertEquals(FILES, window.runs().size());
        assertEquals(520 * BYTES, window.runs().stream().mapToLong(run -> run.end() - run.start()).sum(), 10 * BYTES);
        KeyRange first = readahead.load(RandomRows.range(0, ROWS));
        assertTrue(first.contains(RandomRows.key(900)) && !first.contains(RandomRows.key(1100)), first::toString);
      } finally {
        database.close();
      }
    }
  }

  @Test
  void overwrittenValuesDivideAReadAndSmallValuesAreLeftOut() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false)) {
      for (int row = 0; row < 300; row++) bare.put(Family.WRITE, row, BYTES);
      bare.parts.flush();
      for (int row = 100; row < 200; row++) bare.put(Family.WRITE, row, 10);
      bare.parts.compact(Family.WRITE, KeyRange.ALL);
      bare.put(Family.WRITE, 5, 10);
      bare.parts.flush();
      List<BlobReadahead.Run> runs = bare.parts.readahead.window(RandomRows.range(0, 300)).runs();
      assertEquals(2, runs.size());
      for (BlobReadahead.Run run : runs) assertEquals(104 * BYTES, run.end() - run.start(), 2 * BYTES);
    }
  }
}
