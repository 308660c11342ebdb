package io.vertikv.txn.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadUnitsTest {
  private static final int LONG_KEY_BYTES = 32 << 10;
  private static final byte[] UNIT = bytes("u");
  private static final byte[] END = bytes("v");

  private final MapTx tx = new MapTx();

  private static byte[] bytes(String text) { return text.getBytes(StandardCharsets.US_ASCII); }

  /** Stores the keys, reads them in pages of one row, and returns the length of the longest outcome. */
  private int readInPages(List<String> keys) {
    for (String key : keys) tx.data().put(bytes(key), new byte[0]);
    List<String> read = new ArrayList<>();
    int longest = 0;
    for (byte[] from = UNIT; !Arrays.equals(from, END);) {
      ReadUnits page = new ReadUnits(new TransactionId(1, 2), List.of(new ReadUnits.Wanted(UNIT, END, from, 1)));
      page.run(tx);
      ByteWriter outcome = new ByteWriter();
      page.writeOutcome(outcome);
      longest = Math.max(longest, outcome.toByteArray().length);
      ReadUnits.Seen seen = page.seen().getFirst();
      assertEquals(1, seen.rows().size());
      assertTrue(seen.covered().contains(seen.rows().getFirst().key()));
      read.add(new String(seen.rows().getFirst().key(), StandardCharsets.US_ASCII));
      from = seen.covered().end();
    }
    assertEquals(keys, read);
    return longest;
  }

  @Test
  void aPageDoesNotCarryTheLongKeyOfTheNextRow() {
    int longest = readInPages(
        Stream.of("ua", "uba", "ubb", "uc").map(start -> start + "-".repeat(LONG_KEY_BYTES)).toList());
    assertTrue(longest < LONG_KEY_BYTES + 100, longest + " bytes");
  }

  @Test
  void pagesPartKeysThatDifferOnlyAtTheirEnds() {
    readInPages(Stream.of("", "a", "aaa", "b").map(end -> "u" + "-".repeat(LONG_KEY_BYTES) + end).toList());
  }

  /** All rows share one array, so the test needs little memory. */
  @ParameterizedTest
  @CsvSource({"1, 0, true", "2, 2147483647, true", "1, 2147483647, false"})
  void onlyASinglePageMayExceedTheLimitOfAReading(int units, int pageBytes, boolean tooLarge) {
    byte[] value = new byte[1 << 20];
    for (int i = 0; i <= ReadUnits.BYTES_MAX / value.length; i++) tx.data().put(bytes("u" + i), value);
    List<ReadUnits.Wanted> wanted = Collections.nCopies(units, new ReadUnits.Wanted(UNIT, END, UNIT, pageBytes));
    ReadUnits reading = new ReadUnits(new TransactionId(1, 2), wanted);
    reading.run(tx);
    assertEquals(tooLarge, reading.tooLarge());
    assertEquals(tooLarge, reading.seen().isEmpty());
    if (!tooLarge) return;
    ByteWriter outcome = new ByteWriter();
    reading.writeOutcome(outcome);
    ReadUnits atCoordinator = new ReadUnits(new TransactionId(1, 2), wanted);
    atCoordinator.readOutcome(new ByteReader(outcome.toByteArray()));
    assertTrue(atCoordinator.tooLarge());
  }

  @Test
  void aRangeThatOnlyLooksLikeOneRowIsScanned() {
    for (String key : List.of("ua", "ua\0", "uaa")) tx.data().put(bytes(key), new byte[0]);
    Map.of("ua\0", 1, "ua\1", 2, "ub\0", 3).forEach((end, rows) -> {
      ReadUnits page = new ReadUnits(new TransactionId(1, 2),
          List.of(new ReadUnits.Wanted(UNIT, bytes(end), bytes("ua"), 100)));
      page.run(tx);
      assertEquals(rows, page.seen().getFirst().rows().size());
    });
  }

  @ParameterizedTest
  @CsvSource({"5, 10, true", "5, 11, false", "6, 10, false", "5, 0, false", "5, -1, false"})
  void aUnitIsStableOnlyWithAKnownVersionFromBeforeTheMark(long era, long commitTs, boolean stable) {
    ReadUnits reading = ReadUnits.marked(new TransactionId(1, 2), List.of(ReadUnits.Wanted.first(UNIT)),
        new Participant.ReadMark(5, 10));
    reading.readOutcome(new ByteReader(
        new ByteWriter().u64(era).u8(0).u64(0).u64(0).u8(0).u8(1).u64(commitTs).sized(UNIT).toByteArray()));
    assertEquals(stable, reading.isStable(reading.seen().getFirst()));
    assertFalse(reading.isStable(new ReadUnits.Seen(UNIT, null, () -> commitTs, null, KeyRange.ALL)), "an absent unit");
  }
}
