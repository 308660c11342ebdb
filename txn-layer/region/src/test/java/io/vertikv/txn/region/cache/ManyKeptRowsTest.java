package io.vertikv.txn.region.cache;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.mvcc.Versioned;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** The loop does not handle very many rows in one task. */
class ManyKeptRowsTest {
  private static final int MANY = (1 << 16) + 1;

  private final KeyTable from = newTable();
  private final KeyTable to = newTable();

  private static KeyTable newTable() { return new KeyTable(new CacheBudget(1 << 30), 1, new UnappliedBatches()); }

  private static byte[] key(int number) { return ByteBuffer.allocate(Integer.BYTES).putInt(number).array(); }

  @Test
  void tooManyObjectsAreLeftBehindAndTheirKeysAreNotTakenForAbsent() {
    from.complete();
    for (int i = 0; i < MANY; i++) from.insert(key(i), from.hash(key(i))).value = key(i);
    assertTrue(KeptRows.of(from).addTo(to, true));
    assertEquals(0, to.count());
    assertFalse(to.isAbsent(key(0)));
  }

  @Test
  void aLargeTableCopiesPageByPageAndKeepsItsNewerRows() {
    for (int i = 0; i <= MANY; i++) from.offer(key(i), new Versioned(bytes("old"), 1));
    for (int i = 0; i < MANY; i++) to.offer(key(i), new Versioned(bytes("new"), 2));
    KeptRows kept = KeptRows.of(from);
    int calls = 1;
    while (!kept.addTo(to, true)) calls++;
    assertTrue(calls > 1);
    assertArrayEquals(bytes("new"), to.shortValue(key(0)));
    assertArrayEquals(bytes("old"), to.shortValue(key(MANY)));
  }
}
