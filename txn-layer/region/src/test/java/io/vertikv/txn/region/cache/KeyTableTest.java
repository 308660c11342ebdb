package io.vertikv.txn.region.cache;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The row "header" has been used twice in the open batch, and another row after it. */
class KeyTableTest {
  private final KeyTable table = new KeyTable(new CacheBudget(1 << 20), 1, new UnappliedBatches());
  private KeyState header;

  @BeforeEach
  void useRows() {
    header = table.insert(bytes("header"), table.hash(bytes("header")));
    table.fill(header, new Versioned(bytes("old"), 1));
    table.find(bytes("header"), header.hash);
    table.insert(bytes("member"), table.hash(bytes("member")));
  }

  @Test
  void aHotRowIsFoundByTheBytesOfItsKey() {
    assertSame(header, table.recent(bytes("header")));
    assertNull(table.recent(bytes("heades")));
  }

  @Test
  void aHotRowIsForgottenAtTheEndOfItsBatch() {
    table.endBatch();
    assertNull(table.recent(bytes("header")));
  }

  @Test
  void aHotRowIsForgottenWhenItIsEvictedWithinAnOperation() {
    table.objects().evict(header);
    assertNull(table.recent(bytes("header")));
  }

  @Test
  void aHotRowIsForgottenWhenItIsReplaced() {
    table.replace(bytes("header"), new Versioned(bytes("new"), 2));
    assertNull(table.recent(bytes("header")));
  }

  @Test
  void aHotRowIsForgottenWhenTheTableIsCleared() {
    table.clear();
    assertNull(table.recent(bytes("header")));
  }

  @Test
  void everyByteOfAKeyChangesItsHash() {
    for (int length = 1; length <= 33; length++) {
      Set<Integer> hashes = new HashSet<>(Set.of(table.hash(new byte[length])));
      for (int at = 0; at < length; at++) {
        byte[] key = new byte[length];
        key[at] = 1;
        hashes.add(table.hash(key));
      }
      assertEquals(1 + length, hashes.size(), "length " + length);
    }
  }

  @Test
  void keysWithTheSameHashKeepTheirOwnRows() {
    RowObjects objects = new RowObjects(_ -> {});
    List<KeyState> rows = List.of(new KeyState(new byte[]{1}, 7), new KeyState(new byte[]{2}, 7));
    rows.forEach(objects::add);
    for (KeyState row : rows) assertSame(row, objects.find(row.key, 7));
    assertNull(objects.find(new byte[]{3}, 7));
  }

  @Test
  void aLookAheadFindsTheValueOfAHotRow() {
    assertArrayEquals(bytes("old"), table.shortValue(bytes("header")));
  }

  @Test
  void aValueStaysWhileItIsUsedReadOrNotInTheEngine() {
    assertFalse(header.hasEvictableValue());
    header.used = false;
    assertTrue(header.hasEvictableValue());
    header.beingRead = true;
    assertFalse(header.hasEvictableValue());
    header.beingRead = false;
    header.batch = new Batch(1);
    assertFalse(header.hasEvictableValue());
  }

  @Test
  void slotsWhoseHashesShareALongPrefixAreAllKept() {
    RowSlots slots = new RowSlots();
    int count = 25_000;
    for (int hash = 0; hash < count; hash++) slots.add(hash, 1);
    assertEquals(count, Arrays.stream(slots.of(0)).filter(slot -> slot != 0).count());
  }
}
