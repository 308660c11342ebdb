package io.vertikv.txn.region.cache;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PendingIndexTest {
  /** The payload of a batch has one byte for the key of each row, and one for its value; 0: deleted. */
  private final PendingIndex index = new PendingIndex(() -> {}, (payload, each) -> {
    byte[] rows = payload.array();
    for (int at = 0; at < rows.length; at += 2)
      each.accept(new byte[]{rows[at]},
          rows[at + 1] == 0 ? Versioned.ABSENT : new Versioned(new byte[]{rows[at + 1]}, 7));
  });

  private KeyState written(int first, int length) {
    byte[] key = new byte[length];
    key[0] = (byte) first;
    KeyState state = new KeyState(key, 0);
    state.batch = new Batch(1);
    index.add(state);
    return state;
  }

  @Test
  void pendingRowsAreFoundInOrder() {
    KeyState second = written(2, 1);
    KeyState first = written(1, 1);
    KeyState applied = written(3, 1);
    applied.batch = null;
    assertEquals(List.of(first, second), index.in(KeyRange.ALL));
    assertEquals(List.of(second), index.in(new KeyRange(new byte[]{2}, new byte[0])));
  }

  @Test
  void aScanBesideManyRowsLeavesMostUnsortedAndLosesNone() {
    List<KeyState> all = new ArrayList<>();
    for (int length = 1; length <= 3 * PendingIndex.SORTED_AT_ONCE; length++) all.add(written(1, length));
    all.add(written(2, 1));
    KeyRange beside = new KeyRange(new byte[]{2}, new byte[0]);
    assertFalse(index.hasManyUnsorted(beside));
    assertEquals(List.of(all.getLast()), index.in(beside));
    assertTrue(index.hasManyUnsorted(KeyRange.ALL));
    Set<KeyState> told = new HashSet<>();
    index.forEach(told::add);
    assertEquals(Set.copyOf(all), told);
    assertEquals(all, index.in(KeyRange.ALL));
    assertFalse(index.hasManyUnsorted(KeyRange.ALL));
  }

  @Test
  void ofSeveralObjectsOfAKeyTheLatestCounts() {
    KeyState early = written(1, 1);
    index.endBatch(early.batch);
    assertEquals(List.of(early), index.in(KeyRange.ALL));
    KeyState late = written(1, 1);
    index.endBatch(late.batch);
    List<KeyState> told = new ArrayList<>();
    index.forEach(told::add);
    assertEquals(List.of(early, late), told);
    assertEquals(List.of(late), index.in(KeyRange.ALL));
    early.batch.applied = true;
    index.applied(false);
    assertEquals(List.of(late), index.in(KeyRange.ALL));
  }

  /** @param rows as in a payload */
  private Batch proposed(long sequence, byte... rows) {
    Batch batch = new Batch(sequence);
    batch.payload = Bytes.of(rows);
    for (int at = 0; at < rows.length; at += 2) {
      KeyState state = new KeyState(new byte[]{rows[at]}, 0);
      state.value = rows[at + 1] == 0 ? null : new byte[]{rows[at + 1]};
      state.batch = batch;
      batch.states.add(state);
      index.add(state);
    }
    index.endBatch(batch);
    return batch;
  }

  @Test
  @Timeout(60)
  void theObjectsOfACommittedBatchAreReleasedAndMadeAgainForAScan() {
    Batch batch = proposed(1, (byte) 1, (byte) 2);
    WeakReference<KeyState> original = new WeakReference<>(batch.states.getFirst());
    index.releaseCommitted(_ -> {});
    assertEquals(1, batch.states.size(), "the batch is not committed");

    batch.committed = true;
    index.releaseCommitted(_ -> {});
    while (original.get() != null) System.gc();

    KeyState again = index.in(KeyRange.ALL).getFirst();
    assertArrayEquals(new byte[]{2}, again.value);
    assertEquals(7, again.version().commitTs());
  }

  /** The first batch has so many rows that a scan sorts a later batch's row before an earlier one is done. */
  @Test
  void aReleasedRowNeverReplacesALaterOneThatIsSorted() {
    byte[] many = new byte[2 * (PendingIndex.SORTED_AT_ONCE + 2)];
    Arrays.fill(many, (byte) 9);
    many[0] = 1;
    Batch earlier = proposed(1, many);
    proposed(2, (byte) 1, (byte) 2);
    KeyRange one = new KeyRange(new byte[]{1}, new byte[]{2});
    assertArrayEquals(new byte[]{2}, index.in(one).getFirst().value);

    earlier.committed = true;
    index.releaseCommitted(_ -> {});

    assertArrayEquals(new byte[]{2}, index.in(one).getFirst().value);
  }

  @Test
  void releasesAtAnyMomentChangeNothingThatIsShown() {
    SplittableRandom random = new SplittableRandom(1);
    List<Batch> pending = new ArrayList<>();
    for (int sequence = 1; sequence < 20_000; sequence++) {
      byte key = (byte) random.nextInt(8);
      pending.add(proposed(sequence, key, (byte) random.nextInt(50), (byte) (key + 1), (byte) random.nextInt(50)));
      pending.subList(0, random.nextInt(pending.size() + 1)).forEach(batch -> batch.committed = true);
      index.releaseCommitted(_ -> {});
      while (!pending.isEmpty() && pending.getFirst().committed && random.nextInt(20) < pending.size())
        pending.removeFirst().applied = true;
      index.applied(false);
      if (random.nextInt(10) > 0) continue;

      Map<Byte, Byte> expected = new TreeMap<>();
      for (Batch batch : pending) {
        byte[] rows = batch.payload.array();
        for (int at = 0; at < rows.length; at += 2) expected.put(rows[at], rows[at + 1]);
      }
      Map<Byte, Byte> shown = new TreeMap<>();
      Consumer<KeyState> show = row -> shown.put(row.key[0], row.value == null ? 0 : row.value[0]);
      if (random.nextBoolean()) index.forEach(show);
      else index.in(KeyRange.ALL).forEach(show);
      assertEquals(expected, shown);
    }
  }

  @Test
  void manyReleasedRowsAskForTheEngineUntilItHasThem() {
    Batch batch = proposed(1, new byte[2 * 140_000]);
    batch.committed = true;
    assertFalse(index.hasManyReleased());
    index.releaseCommitted(_ -> {});
    assertTrue(index.hasManyReleased());

    batch.applied = true;
    index.applied(false);
    assertFalse(index.hasManyReleased());
  }

  /** Members of sets are parts of keys: a hundred long ones may be all the memory there is. */
  @Test
  @Timeout(60)
  void fewRowsWithLongKeysAreForgottenOnceTheyAreApplied() {
    WeakReference<KeyState> first = new WeakReference<>(applied(1));
    for (int i = 2; i < 10; i++) applied(i);
    while (first.get() != null) System.gc();
  }

  private KeyState applied(int first) {
    KeyState state = written(first, 1 << 20);
    index.endBatch(state.batch);
    assertEquals(List.of(state), index.in(new KeyRange(new byte[]{(byte) first}, new byte[0])));
    state.batch.applied = true;
    index.applied(false);
    return state;
  }

  @Test
  void aReleasedBatchThatTheEngineHasIsNotReadAgain() {
    Batch batch = proposed(1, (byte) 1, (byte) 2);
    batch.committed = true;
    index.releaseCommitted(_ -> {});
    batch.applied = true;
    batch.releaseRows();
    assertEquals(List.of(), index.in(KeyRange.ALL));
  }

  @Test
  void aBatchThatIsAppliedOrDeletesARangeIsNotReleased() {
    List<Batch> released = new ArrayList<>();
    Batch batch = proposed(1, (byte) 1, (byte) 2);
    batch.committed = true;
    batch.deletedRanges.add(KeyRange.prefix(new byte[]{9}));
    index.releaseCommitted(released::add);
    batch.deletedRanges.clear();
    batch.applied = true;
    index.releaseCommitted(released::add);
    assertEquals(List.of(), released);
  }
}
