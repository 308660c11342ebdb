package io.vertikv.txn.region.execute;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.region.cache.PendingIndex;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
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
}
