package io.vertikv.txn;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@link SortedWrites} after a load of several chunks. */
class PackedWritesTest {
  private static final int ROWS = 20_000;
  private static final List<Integer> ALL = IntStream.range(0, ROWS).boxed().toList();
  private final SortedWrites writes = new SortedWrites();

  private static byte[] bytes(int number) { return new ByteWriter().u32(number).toByteArray(); }

  @BeforeEach
  void load() {
    writes.packFromHere();
    for (int row = 0; row < ROWS; row++) {
      writes.put(bytes(row), bytes(-1));
      assertArrayEquals(bytes(-1), writes.put(bytes(row), bytes(row)));
    }
  }

  private List<Integer> packedValues() {
    List<Integer> values = new ArrayList<>();
    writes.packedWithin(KeyRange.ALL).forEach((_, value) -> values.add(new ByteReader(value.toByteArray()).u32()));
    return values;
  }

  @Test
  void theChunksHoldTheNewestValueOfEachKey() {
    assertTrue(writes.packedWithin(KeyRange.ALL).chunks().size() > 2);
    assertEquals(ALL, packedValues());
    assertEquals(ALL, writes.list().stream().map(row -> new ByteReader(row.value()).u32()).toList());
  }

  @Test
  void aPackedRowCanBeReadAndWrittenAgain() {
    assertArrayEquals(bytes(7), writes.put(bytes(7), bytes(8)));
    assertArrayEquals(bytes(8), writes.put(bytes(7), bytes(7)));
    assertArrayEquals(bytes(9), writes.get(bytes(9)));
    assertEquals(ALL, packedValues());
  }

  @Test
  void rowsOutsideOfTheGapAndDeletionsMakeNoTable() {
    assertNull(writes.packedWithin(new KeyRange(bytes(1), bytes(ROWS))));
    assertNull(writes.packedWithin(new KeyRange(bytes(0), bytes(ROWS - 1))));
    writes.put(bytes(ROWS), SortedWrites.DELETED);
    for (int row = ROWS + 1; row < 2 * ROWS; row++) writes.put(bytes(row), bytes(row));
    assertNull(writes.packedWithin(KeyRange.ALL));
  }

  @Test
  void writesFromBeforeASecondLoadAreKept() {
    writes.packFromHere();
    assertEquals(ALL, packedValues());
    assertArrayEquals(bytes(7), writes.get(bytes(7)));
    writes.packFromHere();
    assertEquals(ALL, packedValues());
  }
}
