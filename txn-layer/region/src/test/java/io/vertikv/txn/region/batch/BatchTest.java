package io.vertikv.txn.region.batch;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.region.apply.KeptHistory;
import io.vertikv.txn.region.apply.RegionWrite;
import org.junit.jupiter.api.Test;

/** What a batch and the notes of its deletes say of rows. */
class BatchTest {
  private final Batch batch = new Batch(1);
  private final RecentDeletes deletes = new RecentDeletes();

  private byte[] entry() {
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, 1, 9, KeptHistory.NOTHING, out);
    return out.toByteArray();
  }

  @Test
  void aDeleteThatWasRolledBackIsNeitherLoggedNorNoted() {
    batch.commitTs = 7;
    byte[] empty = entry();
    KeyState row = new KeyState(bytes("k"), 5);
    row.commitTs = 6;
    batch.states.add(row);
    assertTrue(batch.isEmpty());
    assertEquals(0, batch.loggedBytes());
    assertArrayEquals(empty, entry());
    deletes.note(batch);
    assertFalse(deletes.mayHave(row.hash, 1));
  }

  @Test
  void aDeleteIsRememberedWhenAnotherKeyTakesItsSlot() {
    deletes.note(5, 10);
    deletes.note(5 + RecentDeletes.SLOTS, 20);
    assertTrue(deletes.mayHave(5, 9));
    assertFalse(deletes.mayHave(5, 10));
    assertTrue(deletes.mayHave(5 + RecentDeletes.SLOTS, 19));
    assertFalse(deletes.mayHave(5 + RecentDeletes.SLOTS, 20));
  }
}
