package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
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

  @Test
  void nothingIsReadBeyondTheEndOfABlobFile() throws RocksDBException, IOException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false)) {
      for (int row = 0; row < 300; row++) bare.put(Family.WRITE, row, BYTES);
      bare.parts.flush();
      long file = bare.parts.readahead.window(KeyRange.ALL).runs().getFirst().file();
      try (RandomAccessFile cut = new RandomAccessFile(BlobFolder.path(folder, file).toFile(), "rw")) {
        cut.setLength(100 * BYTES);
      }
      assertEquals(99 * BYTES, bare.parts.readahead.window(KeyRange.ALL).runs().getFirst().end(), BYTES);
    }
  }

  /** The last level is searched first. */
  @Test
  void valuesFarBeforeThoseOfALowerLevelAreAnotherRead() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false);
        CompactionOptions small = new CompactionOptions().setOutputFileSizeLimit(1)) {
      ColumnFamilyHandle family = bare.parts.handle(Family.WRITE);
      TableCatalog catalog = bare.parts.catalogs.get(Family.WRITE);
      for (int row = 0; row < 1_000; row++) bare.put(Family.WRITE, row, BYTES);
      bare.parts.flush();
      for (int level : List.of(LiveTable.LAST_LEVEL - 1, LiveTable.LAST_LEVEL)) {
        String last = catalog.current().meeting(KeyRange.ALL).getLast().fileName();
        bare.parts.db.compactFiles(small, family, List.of(last), level, 0, null);
      }
      assertEquals(2, bare.parts.readahead.window(KeyRange.ALL).runs().size());
    }
  }

  @Test
  void aTableFarOlderThanAllBlobFilesIsNotRead() throws IOException, RocksDBException {
    Files.createFile(BlobFolder.path(folder, 1_000));
    assertSame(BlobSample.NONE, BlobSampler.of(folder.resolve("000001.sst"), null, new BlobFolder(folder)));
  }

  @Test
  @Tag("slow")
  void theSizesOfBlobFilesAreRememberedUpToALimit() throws IOException {
    BlobFolder blobs = new BlobFolder(folder);
    assertEquals(0, blobs.size(0));
    Files.write(BlobFolder.path(folder, 0), new byte[7]);
    assertEquals(0, blobs.size(0));
    for (int file = 1; file <= 1 << 17; file++) assertEquals(0, blobs.size(file));
    assertEquals(7, blobs.size(0));
  }

  @Test
  void aWindowThatEndsInOneTableLeavesOutTheLaterTablesOfItsLevel() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false);
        CompactionOptions small = new CompactionOptions().setOutputFileSizeLimit(1)) {
      TableCatalog catalog = bare.parts.catalogs.get(Family.WRITE);
      for (int row = 0; row < 1_000; row++) bare.put(Family.WRITE, row, BYTES);
      bare.parts.flush();
      bare.parts.db.compactFiles(small, bare.parts.handle(Family.WRITE),
          List.of(catalog.current().all().getFirst().fileName()), LiveTable.LAST_LEVEL, 0, null);
      assertTrue(catalog.current().all().size() > 1);

      BlobReadahead.Window window = new BlobReadahead(folder, bare.options.sampling(), catalog, 10 * BYTES)
          .window(RandomRows.range(0, 1_000));

      assertEquals(RandomRows.range(0, 10), window.keys());
      assertEquals(1, window.runs().size());
      assertEquals(10.4 * BYTES, (double) window.runs().getFirst().end(), BYTES / 2.0);
    }
  }

  /** RocksDB opens the table by its name. The same name in another file system then looks like a table that was deleted meanwhile. */
  @Test
  void aTableThatIsGoneAfterItsReadingGivesNoSample() throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, CONFIG, false)) {
      bare.put(Family.WRITE, 1, BYTES);
      bare.parts.flush();
      Path table = folder.resolve(bare.parts.catalogs.get(Family.WRITE).current().all().getFirst().name());
      Path gone = FileSystems.getFileSystem(URI.create("jrt:/")).getPath(table.toString());

      assertTrue(BlobSampler.of(table, bare.options.sampling(), new BlobFolder(folder)).bytes() > 0);
      assertEquals("it was compacted meanwhile", assertThrows(RocksDBException.class,
          () -> BlobSampler.of(gone, bare.options.sampling(), new BlobFolder(folder))).getMessage());
    }
  }
}
