package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.check;
import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.put;
import static io.vertikv.store.engine.rocks.RandomRows.shuffled;
import static java.util.stream.IntStream.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.ReclaimOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class BlobFilesTest {
  private static final int MIB = 1 << 20;
  private static final int ROWS = 20_000;
  private static final int BYTES = 1000;
  private static final RocksConfig INLINE = new RocksConfig(8 * MIB, 2 * MIB, MIB, 4096, 10, MIB, 2, 200);
  private static final RocksConfig BLOBS = BlobConfigs.of(INLINE);

  @TempDir
  Path folder;

  private static RocksConfig growing(int blobBytesMin, long blobsFromBytes) {
    return new RocksConfig(8 * MIB, 2 * MIB, MIB, 4096, 10, MIB, 2, 200, 0, 1,
        new RocksConfig.Growth(0, blobBytesMin, blobsFromBytes));
  }

  private static long blobBytes(RocksEngine engine) { return engine.stats().load().blobFileBytes(); }

  /** RocksDB's own threads do the work, and do not report its end. */
  private static void lookUntil(RocksEngine engine, BooleanSupplier done) {
    while (!done.getAsBoolean()) {
      engine.compactDeleted();
      engine.awaitCompactions();
    }
  }

  private static void assertBytes(long expected, RocksEngine engine, KeyRange range) {
    assertEquals(expected, engine.approximateBytes(Family.WRITE, range), 0.15 * expected, range.toString());
  }

  @Test
  void aRangeOfFewLargeValuesAmongManySmallOnesHasItsOwnSize() throws IOException {
    for (int start = 0; start < 3; start++) {
      try (RocksEngine engine = RocksEngine.open(folder, BLOBS)) {
        if (start == 0) {
          put(engine, range(0, 100_000), 0, 20);
          put(engine, range(100_000, 100_008), 0, MIB);
          put(engine, range(200_000, 204_000), 0, BYTES);
          engine.compact(Family.WRITE, KeyRange.ALL);
        }
        assertBytes(3 * MIB, engine, RandomRows.range(0, 100_000));
        assertBytes(8 * MIB, engine, RandomRows.range(100_000, 200_000));
        assertBytes(MIB, engine, RandomRows.range(100_003, 100_004));
        assertBytes(2 * MIB, engine, RandomRows.range(201_000, 203_000));
        assertEquals(0, engine.stats().load().blobGarbageBytes(), 4096);
      }
      // The second start reads the saved samples, and the third finds them damaged.
      List<Path> samples;
      try (Stream<Path> files = Files.list(folder.resolve(SampleFiles.FOLDER))) {
        samples = files.toList();
      }
      assertTrue(samples.size() > 0);
      if (start == 1) for (Path sample : samples) Files.write(sample, new byte[]{1, 2, 3, 4, 5, 6});
    }
  }

  /** The member of a large set is a row of the form 1 | timestamp. */
  @Test
  void aRowThatLooksLikeAReferenceIsNotCounted() {
    try (RocksEngine engine = RocksEngine.open(folder, BLOBS)) {
      EngineBatch members = new EngineBatch();
      for (int row = 0; row < ROWS; row++)
        members.put(Family.WRITE, key(row),
            new ByteWriter().u8(1).u64(1_798_880_000_000L + 977L * row << 18).toByteArray());
      engine.write(members);
      put(engine, range(ROWS, ROWS + 2), 0, MIB);
      engine.compact(Family.WRITE, KeyRange.ALL);
      assertBytes(2 * MIB + 200_000, engine, KeyRange.ALL);
    }
  }

  @Test
  void aTableWithTheBlobsOfManyRegionsTellsThemApart() {
    BlobSample.Builder builder = new BlobSample.Builder();
    for (int row = 0; row < 600_000; row++) builder.add(key(row), key(row).length, 20, 100_000);
    BlobSample sample = builder.build();
    for (int from = 0; from < 600_000; from += 1_000)
      assertEquals(100e6, sample.bytesIn(RandomRows.range(from, from + 1_000)), 2.0 * BlobSample.SPACING_BYTES_MAX);
  }

  @Test
  void blobsAreReadThroughTheCache() {
    try (RocksEngine engine = RocksEngine.open(folder, BLOBS)) {
      put(engine, range(0, 2), 0, BYTES);
      engine.flush();
      check(engine, range(0, 1), 0, BYTES);
      long misses = engine.stats().cacheMisses();
      assertNotNull(engine.get(Family.WRITE, key(0), ReadTier.MEMORY));
      assertThrows(NotInMemory.class, () -> engine.get(Family.WRITE, key(1), ReadTier.MEMORY));
      check(engine, range(0, 2), 0, BYTES);
      assertEquals(misses + 1, engine.stats().cacheMisses());
    }
  }

  @Test
  void newValuesAreWrittenOnceAndOverwrittenOnesAreCollected() { overwriteAndAwaitCollection(folder); }

  static void overwriteAndAwaitCollection(Path folder) {
    try (RocksEngine engine = RocksEngine.open(folder, BLOBS)) {
      put(engine, shuffled(ROWS), 0, BYTES);
      engine.compactDeleted();
      engine.compact(Family.WRITE, KeyRange.ALL);
      assertEquals(1.1 * ROWS * BYTES, engine.stats().load().backgroundBytes(), 0.1 * ROWS * BYTES);
      // No file dies as a whole.
      for (int round = 1; round <= 2; round++) put(engine, shuffled(ROWS).filter(row -> row % 2 == 0), round, BYTES);
      engine.compact(Family.WRITE, KeyRange.ALL);
      assertTrue(blobBytes(engine) > 1.5 * ROWS * BYTES);
      lookUntil(engine, () -> blobBytes(engine) < 1.3 * ROWS * BYTES);
      check(engine, range(0, ROWS).filter(row -> row % 2 == 0), 2, BYTES);
      check(engine, range(0, ROWS).filter(row -> row % 2 == 1), 0, BYTES);
    }
  }

  @Test
  void aFolderWithoutBlobFilesGetsThemWhenItHasGrownAndLosesThemOnRequest() {
    try (RocksEngine engine = RocksEngine.open(folder, growing(BYTES / 2, 8 * MIB))) {
      put(engine, range(0, 4_000), 0, BYTES);
      engine.compactDeleted();
      put(engine, range(4_000, 12_000), 0, BYTES);
      engine.flush();
      assertEquals(0, blobBytes(engine));
      engine.compactDeleted();
      put(engine, range(12_000, ROWS), 0, BYTES);
      engine.flush();
      assertTrue(blobBytes(engine) >= 8_000 * BYTES);
      // An estimate misses the blobs of a table that is compacted away while it is sampled.
      CompactionWaits.untilNoneIsDue(engine);
      assertBytes(ROWS * BYTES, engine, KeyRange.ALL);
    }
    try (RocksEngine engine = RocksEngine.open(folder, growing(0, 0))) {
      lookUntil(engine, () -> blobBytes(engine) == 0);
      check(engine, range(0, ROWS), 0, BYTES);
    }
  }

  @Test
  void smallRowsBeginNoBlobFiles() {
    try (RocksEngine engine = RocksEngine.open(folder, growing(BYTES / 2, MIB))) {
      put(engine, range(0, 100_000), 0, 50);
      engine.flush();
      engine.compactDeleted();
      put(engine, range(0, 100), 0, BYTES);
      engine.flush();
      assertEquals(0, blobBytes(engine));
    }
  }

  @Test
  void aFullDiskGetsTheSpaceOfDeletedBlobsBack() {
    try (RocksEngine engine = RocksEngine.open(folder, BLOBS, HealthListener.DEAF, () -> 8 * MIB)) {
      put(engine, shuffled(ROWS), 0, BYTES);
      EngineBatch deletes = new EngineBatch();
      range(0, ROWS).filter(row -> row % 4 > 0).forEach(row -> deletes.delete(Family.WRITE, key(row)));
      engine.write(deletes);
      engine.flush();
      long before = blobBytes(engine);
      ReclaimOutcome given;
      do {
        given = engine.giveBack();
        assertTrue(blobBytes(engine) < before + 4 * MIB);
      } while (given == ReclaimOutcome.SOME);
      assertEquals(ReclaimOutcome.NOTHING, given);
      assertTrue(blobBytes(engine) < ROWS * BYTES / 4 + 4 * MIB);
      check(engine, range(0, ROWS / 4).map(row -> 4 * row), 0, BYTES);
      assertNull(engine.get(Family.WRITE, key(1), ReadTier.DISK));
    }
  }
}
