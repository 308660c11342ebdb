package io.vertikv.txn.split;

import static io.vertikv.txn.split.CutSearchTest.UNITS;
import static io.vertikv.txn.split.CutSearchTest.unit;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.rocks.RocksConfig;
import io.vertikv.store.engine.rocks.RocksEngine;
import io.vertikv.txn.region.CountedReads;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On RocksDB, with the keys of {@link CutSearchTest}. */
class CutEstimateTest {
  private static final int ROW_BYTES = 1_000;
  private static final int ROWS = (int) (CutEstimate.REGION_BYTES_MIN * 3 / 2 / ROW_BYTES);

  private final SplittableRandom random = new SplittableRandom(1);
  private RocksEngine engine;
  private final CountedReads reads = new CountedReads();

  @BeforeEach
  void open(@TempDir Path folder) { engine = RocksEngine.open(folder, RocksConfig.defaults(256 << 20)); }

  @AfterEach
  void close() { engine.close(); }

  private static byte[] key(int unit) { return ByteBuffer.allocate(Integer.BYTES).putInt(unit).array(); }

  private void put(int firstUnit, int units, int parts) {
    EngineBatch batch = new EngineBatch();
    byte[] value = new byte[ROW_BYTES];
    for (int row = 0; row < units * parts; row++) {
      random.nextBytes(value);
      batch.put(Family.WRITE,
          ByteBuffer.allocate(Long.BYTES).putInt(firstUnit + row / parts).putInt(row % parts).array(), value);
    }
    engine.write(batch);
    engine.flush();
  }

  private Optional<List<byte[]>> find(KeyRange range, int pieces) {
    return CutEstimate.find(reads.of(engine), range, UNITS, pieces);
  }

  @Test
  void piecesHaveAboutTheSameSizeDespiteGapsBetweenTheKeys() {
    int far = 0x7000_0000;
    put(0, ROWS / 4, 2);
    put(far, ROWS / 4, 2);
    List<byte[]> cuts = find(KeyRange.ALL, 3).orElseThrow();
    int piece = ROWS / 2 / 3;
    assertEquals(2, cuts.size());
    assertEquals(piece, unit(cuts.get(0)), piece / 10.0);
    assertEquals(2 * piece - ROWS / 4, unit(cuts.get(1)) - far, piece / 10.0);
    for (byte[] cut : cuts) assertEquals(3, cut.length, "a border");
    assertTrue(reads.rows < 100, reads.rows + " rows");
  }

  @Test
  @Tag("slow")
  void onlyTheRangeCounts() {
    put(0, 2 * ROWS, 1);
    int first = ROWS / 4;
    byte[] cut = find(new KeyRange(key(first), key(first + ROWS)), 2).orElseThrow().getFirst();
    assertEquals(first + ROWS / 2, unit(cut), ROWS / 20.0);
    assertEquals(Optional.empty(), find(new KeyRange(key(0), key(ROWS / 2)), 2), "a small region");
  }

  @Test
  void withoutABorderTheCutIsTheStartOfAUnit() {
    put(0, 200, ROWS / 200);
    byte[] cut = find(KeyRange.ALL, 2).orElseThrow().getFirst();
    assertEquals(Integer.BYTES, cut.length);
    assertEquals(100, unit(cut), 10);
  }

  private List<Integer> unitsAtCuts(KeyRange range, int pieces) {
    return find(range, pieces).orElseThrow().stream().map(CutSearchTest::unit).toList();
  }

  @Test
  void aLargeUnitIsCutFreeAndNotReadWhateverItsSize() {
    put(0, 100, 1);
    put(101, 100, 1);
    KeyRange fromIt = new KeyRange(key(100), new byte[0]);
    KeyRange upToIt = new KeyRange(new byte[0], key(101));
    for (int rows : List.of(ROWS, 2 * ROWS)) {
      put(100, 1, rows);
      reads.rows = 0;
      assertEquals(List.of(100, 101), unitsAtCuts(KeyRange.ALL, 10));
      assertTrue(reads.rows < 100, reads.rows + " rows");
      assertEquals(List.of(101), unitsAtCuts(fromIt, 2));
      assertEquals(List.of(100), unitsAtCuts(upToIt, 2));

      reads.rows = 0;
      assertArrayEquals(key(100),
          CutEstimate.onlyUnit(reads.of(engine), fromIt.intersect(upToIt), UNITS).orElseThrow());
      assertEquals(1, reads.rows);
      assertEquals(Optional.empty(), CutEstimate.onlyUnit(engine, fromIt, UNITS));
      assertEquals(Optional.empty(), CutEstimate.onlyUnit(engine, upToIt, UNITS));

      reads.rows = 0;
      List<byte[]> cuts = CutSearch.find(reads.of(engine), KeyRange.ALL, UNITS, CutSearch.Weight.BYTES, 10);
      assertEquals(List.of(100, 101), cuts.stream().map(CutSearchTest::unit).toList());
      assertEquals(200 + CutSearch.UNIT_BYTES_READ / ROW_BYTES, reads.rows, 20.0);

      assertEquals(List.of(100), CutSearch.find(engine, upToIt, UNITS, CutSearch.Weight.BYTES, 2).stream()
          .map(CutSearchTest::unit).toList());
      assertEquals(100, unit(CutSearch.find(engine, KeyRange.ALL, UNITS, CutSearch.Weight.UNITS, 2).getFirst()), 2);
    }
  }

  @Test
  void thereIsNoEstimateWithinDeletedData() {
    put(0, ROWS, 1);
    engine.write(new EngineBatch().deleteRange(Family.WRITE, new KeyRange(key(0), key(ROWS * 3 / 4))));
    assertEquals(Optional.empty(), find(KeyRange.ALL, 2));
    engine.write(new EngineBatch().deleteRange(Family.WRITE, new KeyRange(key(0), key(ROWS))));
    assertEquals(Optional.empty(), find(KeyRange.ALL, 2));
  }
}
