package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.RandomRows.key;
import static io.vertikv.store.engine.rocks.RandomRows.put;
import static io.vertikv.store.engine.rocks.RandomRows.value;
import static java.util.stream.IntStream.range;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.TableExport;
import io.vertikv.store.engine.TableFile;
import io.vertikv.store.snapshot.device.DiskSnapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The reads that go past RocksDB's Java API: {@link LazyBlobs} and {@link MemoryGet}. */
class RocksReadsTest {
  private static final int MIB = 1 << 20;
  private static final int ROWS = 2_000;
  private static final int BYTES = 1000;

  private RocksEngine engine;

  @BeforeEach
  void open(@TempDir Path folder) {
    engine = RocksEngine.open(folder,
        BlobConfigs.of(new RocksConfig(32 * MIB, 16 * MIB, 8 * MIB, 4096, 10, MIB, 2, 200)));
    put(engine, range(0, ROWS), 0, BYTES);
    engine.flush();
  }

  @AfterEach
  void close() { engine.close(); }

  private EngineCursor cursor(ReadTier tier) { return engine.cursor(Family.WRITE, RandomRows.range(0, ROWS), tier); }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aCursorReadsOnlyTheBlobsThatAreAskedFor() {
    long misses = engine.stats().cacheMisses();
    try (EngineCursor rows = cursor(ReadTier.DISK)) {
      for (int row = 0; row < ROWS; row++) assertTrue(rows.next() && rows.isValueUnread());
    }
    assertTrue(engine.stats().cacheMisses() - misses < ROWS / 50);
    misses = engine.stats().cacheMisses();
    try (EngineCursor rows = cursor(ReadTier.DISK)) {
      assertTrue(rows.seek(key(7)));
      assertArrayEquals(value(7, 0, BYTES), rows.value());
      assertFalse(rows.isValueUnread());
      assertEquals(BYTES, rows.value(new Span()).length());
    }
    assertEquals(misses + 1, engine.stats().cacheMisses());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aCursorOnALoopPassesBlobsButDoesNotLoadThem() {
    try (EngineCursor rows = cursor(ReadTier.DISK)) {
      assertTrue(rows.next());
      assertEquals(BYTES, rows.value().length);
    }
    // Later rounds get pooled iterators.
    for (int round = 0; round < 3; round++) {
      try (EngineCursor rows = cursor(ReadTier.MEMORY)) {
        assertTrue(rows.next());
        assertArrayEquals(value(0, 0, BYTES), rows.value());
        for (int step = 0; step < 2; step++) assertTrue(rows.next());
        if (round == 0) continue;
        assertSame(NotInMemory.INSTANCE, assertThrows(NotInMemory.class, rows::value));
        assertFalse(rows.next());
      }
    }
  }

  @Test
  void aValueThatIsReadLateIsThatOfTheCursorsStateInBothDirections() {
    put(engine, range(0, ROWS).filter(row -> row % 3 == 0), 0, 20);
    put(engine, IntStream.of(1), 0, 0);
    try (EngineSnapshot snapshot = engine.snapshot();
        EngineCursor back = snapshot.cursor(Family.WRITE, RandomRows.range(0, ROWS), ReadTier.DISK);
        EngineCursor forward = cursor(ReadTier.DISK)) {
      assertTrue(back.seekBack(key(ROWS - 1)) && forward.next());
      put(engine, range(0, ROWS), 1, BYTES);
      engine.compact(Family.WRITE, RandomRows.range(0, ROWS));
      for (int row = 0; row < ROWS; row++) {
        if (row % 5 != 4) {
          assertArrayEquals(firstValue(row), forward.value());
          assertArrayEquals(firstValue(ROWS - 1 - row), back.value());
        }
        assertEquals(row < ROWS - 1, forward.next());
        assertEquals(row < ROWS - 1, back.previous());
      }
    }
  }

  private static byte[] firstValue(int row) { return value(row, 0, row == 1 ? 0 : row % 3 == 0 ? 20 : BYTES); }

  @Test
  void aGetFromMemoryTellsAbsentFromColdAtAllLengths() {
    int[] keyLengths = {1, MemoryGet.KEY_BYTES_MAX - 1, MemoryGet.KEY_BYTES_MAX, MemoryGet.KEY_BYTES_MAX + 1};
    for (int keyBytes : keyLengths) {
      for (int valueBytes : new int[]{0, 1, MemoryGet.VALUE_BYTES_MAX, MemoryGet.VALUE_BYTES_MAX + 1}) {
        byte[] key = value(keyBytes, 0, keyBytes);
        EngineBatch batch = new EngineBatch();
        batch.put(Family.WRITE, key, value(keyBytes, 1, valueBytes));
        engine.write(batch);
        assertArrayEquals(value(keyBytes, 1, valueBytes), engine.get(Family.WRITE, key, ReadTier.MEMORY));
        assertNull(engine.get(Family.META, key, ReadTier.MEMORY));
      }
    }
    assertSame(NotInMemory.INSTANCE,
        assertThrows(NotInMemory.class, () -> engine.get(Family.WRITE, key(9), ReadTier.MEMORY)));
    assertArrayEquals(engine.get(Family.WRITE, key(9), ReadTier.DISK),
        engine.get(Family.WRITE, key(9), ReadTier.MEMORY));
  }

  /** Later rounds get pooled iterators, which have had other bounds. */
  @Test
  void aCursorThatHasSoughtBackwardsGoesForwardWithinItsOwnRange() {
    put(engine, range(0, 100), 1, 20);
    try (EngineCursor all = cursor(ReadTier.DISK)) {
      for (int row = 0; row < ROWS; row++) assertTrue(all.next());
    }
    for (int from = 80; from >= 0; from -= 20) {
      try (EngineCursor rows = engine.cursor(Family.WRITE, RandomRows.range(from, from + 10), ReadTier.MEMORY)) {
        assertTrue(rows.seekBack(key(from + 7)));
        for (int row = from + 8; row < from + 10; row++) {
          assertTrue(rows.next());
          assertArrayEquals(key(row), rows.key());
        }
        assertFalse(rows.next());
        assertFalse(rows.previous(), "it stands nowhere");
      }
    }
  }

  @Test
  void aRangeWithALongEndKeepsThatEnd() {
    byte[] end = Arrays.copyOf(key(1), 600);
    engine.write(new EngineBatch().put(Family.HISTORY, Arrays.copyOf(end, 599), end).put(Family.HISTORY, end, end));
    try (EngineCursor rows = engine.cursor(Family.HISTORY, new KeyRange(key(0), end), ReadTier.MEMORY)) {
      assertTrue(rows.next());
      assertEquals(599, rows.key().length);
      assertFalse(rows.isValueUnread(), "only the clients' family has blobs");
      assertFalse(rows.next());
    }
  }

  @Test
  void anExportOfSeveralRangesInSlicesHasEachRowOnceAndMayBeClosedTwice(@TempDir Path exports) throws IOException {
    List<FamilyRange> ranges = Stream
        .of(RandomRows.range(0, 10), RandomRows.range(ROWS, ROWS + 1), RandomRows.range(50, 70))
        .map(range -> new FamilyRange(Family.WRITE, range)).toList();
    try (EngineSnapshot state = engine.snapshot()) {
      TableExport export = state.export(ranges, DiskSnapshots.open(exports).create("out"), MIB);
      for (int slice = 0; slice < 30; slice++) assertTrue(export.advance(1));
      assertFalse(export.advance(1));
      assertFalse(export.advance(1));
      assertEquals(List.of(10L, 20L), export.tables().stream().map(TableFile::entries).toList());
      export.close();
      export.close();
    }
  }
}
