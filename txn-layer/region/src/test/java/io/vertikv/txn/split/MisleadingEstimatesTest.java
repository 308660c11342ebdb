package io.vertikv.txn.split;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.region.FaultyEngine;
import io.vertikv.txn.region.Rows;
import io.vertikv.txn.region.SingleKeys;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cuts where the estimates do not fit the rows, or the rows go away during the search. */
class MisleadingEstimatesTest {
  private static final long BYTES = CutEstimate.REGION_BYTES_MIN;
  private static final int UNITS = 800;

  private final FaultyEngine engine = new FaultyEngine(new MemoryEngine());

  private static byte[] key(int unit) { return ByteBuffer.allocate(Integer.BYTES).putInt(unit).array(); }

  private void store(Stream<byte[]> keys) {
    EngineBatch batch = new EngineBatch();
    keys.forEach(key -> batch.put(Family.WRITE, key, new byte[16]));
    engine.write(batch);
  }

  /** Each of the units seems to have the same size, whether it exists or not. */
  private void storeOfEvenUnits(IntStream units) {
    store(units.mapToObj(MisleadingEstimatesTest::key));
    engine.estimates = range -> ((range.unbounded() ? UNITS : CutSearchTest.unit(range.end()))
        - CutSearchTest.unit(range.start())) * BYTES / UNITS;
  }

  private Optional<List<Integer>> halves() {
    return CutEstimate.find(engine, KeyRange.ALL, CutSearchTest.UNITS, 2)
        .map(cuts -> cuts.stream().map(CutSearchTest::unit).toList());
  }

  @Test
  void aBorderThatIsFarIsPassedOver() {
    storeOfEvenUnits(IntStream.range(0, UNITS));
    assertEquals(UNITS / 2.0, halves().orElseThrow().getFirst(), UNITS / 20.0);
  }

  @Test
  void thereIsNoEstimateIfTheRowsAroundTheMiddleAreDeleted() {
    storeOfEvenUnits(IntStream.of(0, UNITS - 1));
    assertEquals(Optional.empty(), halves());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void thereIsNoEstimateIfTheRegionIsFlushedDuringTheSearch(int beforeCursor) {
    storeOfEvenUnits(IntStream.range(0, UNITS));
    AtomicInteger cursors = new AtomicInteger();
    engine.beforeCursor = () -> {
      if (cursors.incrementAndGet() == beforeCursor)
        engine.write(new EngineBatch().deleteRange(Family.WRITE, new KeyRange(key(0), key(UNITS))));
    };
    assertEquals(Optional.empty(), halves());
  }

  @Test
  void twoKeysWithNothingBetweenThemAreParted() {
    int second = 1 << 24;
    store(Stream.of(key(second - 1), key(second)));
    engine.estimates = range -> BYTES * Rows.count(engine, Family.WRITE, range);
    assertEquals(Optional.of(List.of(second)), halves());
  }

  @Test
  void aSearchThatDropsOneKeyAtEachStepIsGivenUp() {
    store(IntStream.range(0, 200).mapToObj(length -> bytes("a".repeat(length) + "b")));
    engine.estimates = _ -> BYTES;
    assertEquals(Optional.empty(), CutEstimate.find(engine, KeyRange.ALL, new SingleKeys(), 2));
  }

  @Test
  void theWalkEndsWithALargeLastUnit() {
    store(Stream.of(key(0), key(1), new byte[]{0, 0, 0, 1, 2}));
    engine.write(new EngineBatch().put(Family.WRITE, key(1), new byte[(int) CutSearch.UNIT_BYTES_READ]));
    engine.estimates = _ -> BYTES;
    for (KeyRange range : List.of(KeyRange.ALL, new KeyRange(key(0), key(2))))
      assertArrayEquals(key(1),
          CutSearch.find(engine, range, CutSearchTest.UNITS, CutSearch.Weight.BYTES, 2).getFirst());
  }
}
