package io.vertikv.store.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EngineBatchTest {
  private static final KeyRange A_TO_C = new KeyRange(utf8("a"), utf8("c"));

  /** A change here is a change of what RocksDB must read. */
  @Test
  void theBytesOfEveryKindOfChangeArePinned() {
    EngineBatch batch = new EngineBatch();
    batch.put(Family.META, utf8("k"), utf8("vv")).put(Family.WRITE, utf8("k"), utf8(""));
    batch.delete(Family.META, utf8("k")).delete(Family.HISTORY, utf8("k"));
    batch.deleteOnce(Family.META, utf8("k")).deleteOnce(Family.HISTORY, utf8("k"));
    batch.deleteRange(Family.META, A_TO_C).deleteRange(Family.TTL, A_TO_C);
    String expected = "0000000000000000" + "08000000" // sequence, count
        + "01" + "016b" + "027676" // put, family 0
        + "05" + "01" + "016b" + "00" // put, family 1
        + "00" + "016b" + "04" + "02" + "016b" // delete
        + "07" + "016b" + "08" + "02" + "016b" // deleteOnce
        + "0f" + "0161" + "0163" + "0e" + "06" + "0161" + "0163"; // deleteRange
    assertEquals(expected, HexFormat.of().formatHex(batch.toByteArray()));
    assertEquals(expected.length() / 2, batch.sizeBytes());
  }

  /** The layout of docs/internals/formats.md, "The engine". */
  @Test
  void theExampleInTheDocumentsIsTrue() {
    EngineBatch batch = new EngineBatch().put(Family.META, utf8("k"), utf8("vv")).delete(Family.META, utf8("k"));
    batch.put(Family.WRITE, utf8("k"), utf8("")).deleteOnce(Family.HISTORY, utf8("k")).deleteRange(Family.TTL, A_TO_C);
    String shown = "0000000000000000 05000000 01 01 6b 02 76 76 00 01 6b 05 01 01 6b 00 08 02 01 6b 0e 06 01 61 01 63";
    assertEquals(shown.replace(" ", ""), HexFormat.of().formatHex(batch.toByteArray()));
  }

  @Test
  void longLengthsAreVarints() {
    byte[] bytes = new EngineBatch().put(Family.META, new byte[300], new byte[0]).toByteArray();
    assertEquals("01ac02", HexFormat.of().formatHex(bytes, 12, 15));
  }

  @Test
  void changesComeBackInOrder() {
    EngineBatch batch = new EngineBatch();
    batch.put(Family.WRITE, utf8("a"), utf8("1")).deleteRange(Family.WRITE, A_TO_C).deleteOnce(Family.HISTORY,
        utf8("l"));
    batch.delete(Family.META, utf8("m"));
    assertEquals(List.of("put WRITE 61 31", "range WRITE [61, 63)", "once HISTORY 6c", "delete META 6d"), seen(batch));
    assertEquals(4, batch.count());
  }

  @Test
  void whatWasAddedSinceCanBeTakenOutAgain() {
    EngineBatch batch = new EngineBatch().put(Family.META, utf8("a"), utf8("1"));
    byte[] before = batch.toByteArray();
    int sizeBytes = batch.sizeBytes();
    batch.put(Family.WRITE, utf8("b"), new byte[5_000]).delete(Family.META, utf8("a"));
    batch.cutBack(sizeBytes, 1);
    assertArrayEquals(before, batch.toByteArray());
    assertEquals(List.of("put META 61 31"), seen(batch));
  }

  @Test
  void aRangeWhoseDeletionIsTakenOutIsNotVacated() {
    EngineBatch batch = new EngineBatch().delete(Family.META, utf8("m"));
    int sizeBytes = batch.sizeBytes();
    batch.vacate(A_TO_C).append(new EngineBatch().vacate(new KeyRange(utf8("y"), utf8("z"))));
    batch.cutBack(sizeBytes, 1);
    assertEquals(List.of(), batch.vacated());
    assertEquals(List.of("delete META 6d"), seen(batch));
  }

  @Test
  void aClearedBatchIsAsNew() {
    EngineBatch batch = new EngineBatch().put(Family.WRITE, new byte[100], new byte[10_000]);
    batch.clear();
    assertArrayEquals(new EngineBatch().toByteArray(), batch.toByteArray());
    assertEquals(0, batch.count());
    assertEquals(List.of(), seen(batch));
  }

  private static void fillAndClear(EngineBatch batch, int times, int valueBytes) {
    byte[] value = new byte[valueBytes];
    for (int i = 0; i < times; i++) batch.put(Family.WRITE, utf8("k"), value).clear();
  }

  @Test
  void aLargeBufferIsKeptOnlyWhileLargeBatchesRecur() {
    EngineBatch batch = new EngineBatch();
    fillAndClear(batch, 1, 6 << 20);
    byte[] large = batch.buffer();
    for (int i = 0; i < 3; i++) {
      fillAndClear(batch, 200, 100);
      fillAndClear(batch, 1, 4 << 20);
    }
    assertSame(large, batch.buffer());
    fillAndClear(batch, 256, 100);
    byte[] small = batch.buffer();
    assertEquals(1 << 20, small.length);
    fillAndClear(batch, 600, 100);
    assertSame(small, batch.buffer());
    assertArrayEquals(new EngineBatch().toByteArray(), batch.toByteArray());
  }

  @Test
  void anAppendedBatchFollows() {
    EngineBatch first = new EngineBatch().put(Family.META, utf8("a"), utf8("1"));
    EngineBatch second = new EngineBatch().delete(Family.META, utf8("a")).put(Family.TTL, utf8("t"), utf8(""));
    List<String> expected = new ArrayList<>(seen(first));
    expected.addAll(seen(second));
    assertEquals(expected, seen(first.append(second)));
    assertEquals(3, first.count());
  }

  @Test
  void aRangeWithoutAnEndIsRefusedAndAnEmptyOneIsNothing() {
    EngineBatch batch = new EngineBatch();
    assertThrows(IllegalArgumentException.class, () -> batch.deleteRange(Family.WRITE, KeyRange.ALL));
    batch.deleteRange(Family.WRITE, new KeyRange(utf8("b"), utf8("b"))).deleteRange(Family.WRITE,
        new KeyRange(utf8("c"), utf8("b")));
    assertEquals(0, batch.count());
  }

  @Test
  void whatGoesInComesOut() {
    Random random = new Random(7);
    for (int round = 0; round < 200; round++) {
      EngineBatch batch = new EngineBatch();
      List<String> expected = new ArrayList<>();
      for (int i = random.nextInt(20); i > 0; i--) {
        Family family = Family.values()[random.nextInt(Family.values().length)];
        byte[] key = bytes(random, 400);
        byte[] value = bytes(random, 20_000);
        batch.put(family, key, value);
        expected.add("put " + family + " " + Bytes.of(key) + " " + Bytes.of(value));
      }
      assertEquals(expected, seen(batch));
    }
  }

  private static byte[] bytes(Random random, int lengthMax) {
    byte[] bytes = new byte[random.nextInt(lengthMax)];
    random.nextBytes(bytes);
    return bytes;
  }

  private static List<String> seen(EngineBatch batch) {
    List<String> seen = new ArrayList<>();
    batch.forEach(new EngineBatch.Visitor() {
      @Override
      public void put(Family family, byte[] key, byte[] value) {
        seen.add("put " + family + " " + Bytes.of(key) + " " + Bytes.of(value));
      }

      @Override
      public void delete(Family family, byte[] key) { seen.add("delete " + family + " " + Bytes.of(key)); }

      @Override
      public void deleteOnce(Family family, byte[] key) { seen.add("once " + family + " " + Bytes.of(key)); }

      @Override
      public void deleteRange(Family family, KeyRange range) { seen.add("range " + family + " " + range); }
    });
    return seen;
  }

  private static byte[] utf8(String text) { return text.getBytes(StandardCharsets.UTF_8); }

  @Test
  void anEmptyRangeIsNotVacated() {
    assertEquals(List.of(), new EngineBatch().vacate(new KeyRange(utf8("c"), utf8("b"))).vacated());
  }

  @Test
  void aRunWithADeletionOrARowOfAnotherFamilyIsRefused() {
    int from = new EngineBatch().sizeBytes();
    for (EngineBatch batch : List.of(new EngineBatch().delete(Family.WRITE, utf8("a")),
        new EngineBatch().put(Family.TTL, utf8("a"), utf8("1")))) {
      SortedRun run = new SortedRun(Family.WRITE, from, batch.sizeBytes(), 1, A_TO_C, Bytes.utf8("1"));
      assertThrows(IllegalStateException.class, () -> batch.forEachRow(run, (_, _) -> {}));
    }
  }

  @Test
  void anIdThatWasNeverGivenNamesNoFamily() {
    for (long id : List.of(-1L, 3L, 7L, 1L << 32)) assertNull(Family.of(id));
  }

  @Test
  void aLargeBufferIsKeptOnlyWhileManyChangesUseIt() {
    EngineBatch batch = new EngineBatch();
    batch.expect(13 << 20);
    byte[] large = batch.buffer();
    for (int valueBytes : List.of(500, 1)) {
      for (int i = 0; i < 10_000; i++) batch.put(Family.WRITE, new byte[1], new byte[valueBytes]);
      batch.clear();
      assertEquals(valueBytes == 500, batch.buffer() == large);
    }
  }

  @Test
  void aBatchWithMoreChangesThanTheSortCanNumberKeepsItsOrder() {
    EngineBatch batch = new EngineBatch().delete(Family.WRITE, new byte[]{2});
    byte[] lower = {1};
    for (int i = 0; i < FamilyChanges.CHANGES_MAX; i++) batch.delete(Family.WRITE, lower);
    assertSame(batch, batch.sorted());
  }

  @Test
  void aChangeWithAnUnknownTagOrFamilyIsMalformed() {
    int tagAt = new EngineBatch().sizeBytes();
    for (int at : List.of(tagAt, tagAt + 1)) {
      EngineBatch batch = new EngineBatch().delete(Family.WRITE, utf8("a"));
      batch.buffer()[at] = 0x7E;
      String said = assertThrows(MalformedBytes.class, () -> seen(batch)).getMessage();
      assertEquals("write batch: unknown " + (at == tagAt ? "tag" : "family") + " 126", said);
    }
  }
}
