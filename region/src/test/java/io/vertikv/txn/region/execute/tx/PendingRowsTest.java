package io.vertikv.txn.region.execute.tx;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.cache.PendingIndex;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PendingRowsTest {
  private static byte[] key(int number) { return ByteBuffer.allocate(4).putInt(number).array(); }

  @Test
  void aBoundedScanGivesUpAmongManyRowsAlsoAfterReadsByKey() {
    List<PendingRows.Row> rows = new ArrayList<>();
    for (int i = 0; i < 3 * PendingIndex.SORTED_AT_ONCE; i++) rows.add(new PendingRows.Row(key(i), null, () -> 1));
    rows.add(new PendingRows.Row(key(7), key(8), () -> 2));
    PendingRows pending = new PendingRows(rows);
    for (int i = 0; i < 20; i++) {
      assertArrayEquals(key(8), pending.get(key(7)).value());
      assertNull(pending.get(key(-1)));
      assertThrows(NotInMemory.class, () -> pending.few(KeyRange.ALL));
      assertEquals(10, pending.few(new KeyRange(key(0), key(10))).size());
    }
  }

  @Test
  void aBoundedScanSortsOnlyThePendingRowsOfItsRange() {
    PendingRows pending = new PendingRows(IntStream.range(10_000, 20_000)
        .mapToObj(i -> new PendingRows.Row(TestOperation.bytes("" + i), null, () -> 0)).toList());
    assertSame(NotInMemory.TOMBSTONES, assertThrows(NotInMemory.class, () -> pending.few(KeyRange.ALL)));
    assertThrows(NotInMemory.class, () -> pending.few(new KeyRange(new byte[0], TestOperation.bytes("15"))));
    for (String prefix : List.of("123", "140", "190", "123"))
      assertEquals(100, pending.few(KeyRange.prefix(TestOperation.bytes(prefix))).size());
    assertEquals(10_000, pending.all().size());
  }
}
