package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.engine.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;

class RocksConfigTest {
  private static final long MIB = 1 << 20;

  @TempDir
  Path folder;

  @Test
  void theDefaultsArePinned() {
    assertEquals(new RocksConfig(256 * MIB, 64 * MIB, 32 * MIB, 4096, 12, 32 * MIB, 2, 1000),
        RocksConfig.defaults(256 * MIB));
  }

  @Test
  void everyBudgetFromTheLeastGivesAConfigurationThatOpens() {
    for (long mib : new long[]{16, 17, 100, 4096, 1 << 20}) {
      RocksConfig config = RocksConfig.defaults(mib * MIB);
      assertEquals(mib * MIB, config.cacheBytes());
      assertTrue(config.memtableBytes() <= mib * MIB / 4, config::toString);
      RocksEngine.open(folder, config).close();
    }
  }

  @Test
  void nonsenseIsRefusedByName() {
    assertRefused("memoryBytes", () -> RocksConfig.defaults(15 * MIB));
    assertRefused("cacheBytes", () -> config(MIB, MIB, MIB, 4096, 2));
    assertRefused("memtablesBytesMax", () -> config(16 * MIB, 16 * MIB, MIB, 4096, 2));
    assertRefused("memtableBytes", () -> config(16 * MIB, 4 * MIB, 8 * MIB, 4096, 2));
    assertRefused("blockBytes", () -> config(16 * MIB, 4 * MIB, MIB, 10, 2));
    assertRefused("backgroundJobs", () -> config(16 * MIB, 4 * MIB, MIB, 4096, 1));
  }

  @Test
  void theLibraryIsUnpackedOnceAndAgainWhenItIsNotTheJars() throws IOException {
    Path library = RocksNatives.extract(folder);
    long size = Files.size(library);
    assertEquals(library, RocksNatives.extract(folder));
    Files.write(library, new byte[10]);
    RocksNatives.extract(folder);
    assertEquals(size, Files.size(library));
    RocksNatives.load(folder);
    try (var files = Files.list(folder)) {
      assertEquals(1, files.count());
    }
  }

  private static RocksConfig config(long cache, long memtables, long memtable, int block, int jobs) {
    return new RocksConfig(cache, memtables, memtable, block, 10, MIB, jobs, 64);
  }

  private static void assertRefused(String field, Runnable attempt) {
    String message = assertThrows(IllegalArgumentException.class, attempt::run).getMessage();
    assertTrue(message.startsWith(field + " = "), message);
  }

  @Test
  void tablesHaveFiltersOnlyIfBitsAreGivenForThem(@TempDir Path folder) throws RocksDBException {
    for (int bits : List.of(0, 10)) {
      RocksConfig config = new RocksConfig(8 << 20, 1 << 20, 256 << 10, 4096, bits, 1 << 20, 2, 100);
      try (BareDatabase bare = new BareDatabase(folder.resolve("bits" + bits), config, false)) {
        for (Family family : Family.values()) bare.put(family, 1, 10);
        bare.parts.flush();
        long filterBytes = 0;
        for (ColumnFamilyHandle family : bare.parts.families)
          for (TableProperties table : bare.parts.db.getPropertiesOfAllTables(family).values())
            filterBytes += table.getFilterSize();
        assertEquals(bits > 0, filterBytes > 0);
      }
    }
  }

  @Test
  void aFolderWithoutTheLibraryAndASymbolThatTheLibraryLacksAreNoFailures() throws IOException {
    RocksNatives.load(folder.resolve("absent"));

    assertFalse(RocksC.exports("rocksdb_no_such_function"));
  }
}
