package io.vertikv.txn.region.apply;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CopyingEntryTest {
  private static final int LARGE = CopyingEntry.VALUE_BYTES_MIN;
  private static final String HEAD = " 02 0000000000000007 0000000000000009 00 00 00 ";

  /** The prepared records that the region has. */
  private final List<OverlayCursor.Entry> records = new ArrayList<>();

  /** A value of this length, which repeats the letter. */
  private static Effects.Write write(String key, String letter, int length) {
    return new Effects.Write(bytes(key), bytes(letter.repeat(length)));
  }

  private static Effects.Write delete(String key) { return new Effects.Write(bytes(key), null); }

  private void prepare(String key, Effects.Write... writes) {
    Effects effects = new Effects(List.of(writes), List.of(), List.of(), 0);
    records.add(new OverlayCursor.Entry(bytes(key),
        TransactionRecord.prepared(new byte[0], List.of(), List.of(), effects).encode()));
  }

  private byte[] row(byte[] key) {
    return records.stream().filter(row -> Arrays.equals(row.key(), key)).map(OverlayCursor.Entry::value).findFirst()
        .orElse(null);
  }

  private static Bytes batchOf(Effects.Write... writes) {
    Batch batch = new Batch(1);
    batch.commitTs = 7;
    for (Effects.Write write : writes) {
      KeyState row = new KeyState(write.key(), 0);
      row.batch = batch;
      row.value = write.value();
      batch.states.add(row);
    }
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, 1, 9, KeptHistory.NOTHING, out);
    return out.toBytes();
  }

  /** Returns the entry, after a check that it expands to the write. */
  private byte[] entryOf(Effects.Write... writes) {
    Bytes write = batchOf(writes);
    byte[] entry = CopyingEntry.of(write, records).array();
    assertArrayEquals(write.array(), CopyingEntry.expand(entry, this::row));
    return entry;
  }

  private static void assertBytes(String hex, byte[] actual) {
    assertEquals(hex.replace(" ", ""), HexFormat.of().formatHex(actual));
  }

  private void assertMalformed(byte[] entry) {
    assertThrows(MalformedBytes.class, () -> CopyingEntry.expand(entry, this::row));
  }

  @Test
  void theBytesOfAnEntryAreThese() {
    prepare("r", write("k", "v", LARGE), delete("l"));
    assertBytes("50 01 19" + HEAD + "01 016b 8008 0172 14 8008 02 016c", entryOf(write("k", "v", LARGE), delete("l")));
  }

  @Test
  void aRecordIsNamedOnlyIfThePreviousPieceIsOfAnotherOne() {
    prepare("r", write("k", "v", LARGE), write("l", "w", LARGE), write("n", "y", LARGE));
    prepare("s", write("m", "x", LARGE));
    assertBytes("50 04 19" + HEAD + "01 016b 8008 0172 14 8008" // k
        + " 05 01 016c 8008 00 9908 8008" // l
        + " 05 01 016d 8008 0173 14 8008" // m
        + " 05 01 016e 8008 0172 9e10 8008", // n
        entryOf(write("k", "v", LARGE), write("l", "w", LARGE), write("m", "x", LARGE), write("n", "y", LARGE)));
  }

  @Test
  void aWriteWithoutALargeValueOfTheRecordsStaysAsItIs() {
    prepare("r", write("k", "v", LARGE - 1), write("l", "w", LARGE));
    Bytes write = batchOf(write("k", "v", LARGE - 1), delete("l"), write("m", "w", LARGE));
    assertSame(write, CopyingEntry.of(write, records));
  }

  @ParameterizedTest
  @CsvSource({"w, 0", "v, 1"})
  void aValueThatALaterOperationOfTheBatchHasReplacedIsLoggedInFull(String letter, int longer) {
    prepare("r", write("k", "v", LARGE), write("l", "x", LARGE));
    byte[] entry = entryOf(write("k", letter, LARGE + longer), write("l", "x", LARGE));
    assertEquals(LARGE, entry.length, 50);
  }

  @Test
  void valuesAreFoundBehindTheKeysOfARecordAndBeforeItsRequests() {
    Effects effects = new Effects(List.of(delete("j"), write("k", "v", LARGE)), List.of(), List.of(), 8)
        .answering(List.of(new Participant.Request(1, 2, bytes("OK"))));
    records.add(new OverlayCursor.Entry(bytes("r"), TransactionRecord
        .prepared(bytes("p"), List.of(bytes("s")), List.of(new Held(bytes("k"), true)), effects).encode()));
    assertTrue(entryOf(delete("j"), write("k", "v", LARGE)).length < 50);
  }

  @Test
  void anEntryWhoseRecordIsMissingOrTooShortIsMalformed() {
    prepare("r", write("k", "v", LARGE));
    prepare("s", write("l", "w", LARGE));
    byte[] entry = entryOf(write("k", "v", LARGE), write("l", "w", LARGE));
    records.removeLast();
    assertMalformed(entry);
    prepare("s", write("l", "w", LARGE / 2));
    assertMalformed(entry);
  }

  @ParameterizedTest
  @ValueSource(strings = {"50 01 00 00 00 01", "50 01 00 0172 ffffffffffffffffff01 01",
      "50 01 00 0172 00 ffffffffffffffffff01", "50 01 00 0172 8080808010 01"})
  void aPieceWithoutARowOrWithBoundsOutsideItIsMalformed(String hex) {
    prepare("r", write("k", "v", LARGE));
    assertMalformed(HexFormat.of().parseHex(hex.replace(" ", "")));
  }

  /** The last literal, which has no length of its own, is empty here. */
  @Test
  void anEntryThatIsCutOffIsMalformed() {
    prepare("r", write("k", "v", LARGE), write("l", "w", LARGE));
    byte[] entry = entryOf(write("k", "v", LARGE), write("l", "w", LARGE));
    for (int end = 1; end < entry.length; end++) assertMalformed(Arrays.copyOf(entry, end));
  }

  @Test
  void aWriteStaysAsItIsIfItsRecordsHaveOnlySmallValues() {
    prepare("r", write("k", "v", LARGE - 1));
    Bytes write = batchOf(write("k", "v", LARGE - 1));
    assertSame(write, CopyingEntry.of(write, records));
  }
}
