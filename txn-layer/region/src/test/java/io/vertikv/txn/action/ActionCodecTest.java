package io.vertikv.txn.action;

import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.DelegatedCommand;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.WatchedRange;
import io.vertikv.txn.region.SingleKeys;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps of transactions that go through regions, and what regions remember of them, byte by byte. */
class ActionCodecTest {
  private static final TransactionId ID = new TransactionId(1, 2);
  private static final String ID_HEX = "0000000000000001 0000000000000002";
  /** A plain prewrite of one unit, without what it expects. */
  private static final String PREWRITE_HEX = "02" + ID_HEX + "0000000000000000 11 6b" + ID_HEX
      + "02 01 70 00 01 01 6b 01 00 0000000000000000 00 00 00";
  private static final Effects NO_EFFECTS = new Effects(List.of(), List.of(), List.of(), 0);
  private static final TransactionRecord PREPARED = TransactionRecord.prepared(new byte[]{'p'}, List.of(),
      List.of(new Held(new byte[]{'k'}, true)), NO_EFFECTS);

  private static byte[] hex(String text) { return HexFormat.of().parseHex(text.replace(" ", "")); }

  private static byte[] written(Action action) {
    ByteWriter out = new ByteWriter();
    action.writeTo(out);
    return out.toByteArray();
  }

  private static Action read(byte[] bytes) { return Action.read(new ByteReader(bytes), new SingleKeys()); }

  @Test
  void aSurveyIsWrittenLikeThis() {
    KeyRange range = new KeyRange(new byte[]{'a'}, new byte[]{'z'});
    byte[] first = hex("06" + ID_HEX + "01 61 01 7a 0000000000000000 03 00");
    assertArrayEquals(first,
        written(
            new RegionScan(new SingleKeys(), ID, new RegionScan.Query(range, true, 0, true, RegionScan.NO_COUNTER))));
    byte[] later = hex("06" + ID_HEX + "01 61 01 7a 0000000000000007 00 04");
    assertArrayEquals(later,
        written(new RegionScan(new SingleKeys(), ID, new RegionScan.Query(range, false, 7, false, 3))));
    byte[] lasting = hex("06" + ID_HEX + "01 61 01 7a 0000000000000000 04 04");
    assertArrayEquals(lasting,
        written(new RegionScan(new SingleKeys(), ID, new RegionScan.Query(range, false, 0, false, 3)).lasting()));
    for (byte[] each : List.of(first, later, lasting)) assertArrayEquals(each, written(read(each)));
    assertThrows(MalformedBytes.class, () -> read(hex("06" + ID_HEX + "01 61 01 7a 0000000000000000 08 00")));
  }

  @Test
  void aHeartbeatEndsWithItsErrorOnlyIfItIsBusy() {
    byte[] plain = hex("05" + ID_HEX + "01 6b 00 00");
    byte[] busy = hex("09" + ID_HEX + "01 6b 00 00 02 4e 4f");
    assertArrayEquals(plain, written(new TransactionHeartbeat(ID, new byte[]{'k'}, List.of(), List.of(), null)));
    assertArrayEquals(busy, written(new TransactionHeartbeat(ID, new byte[]{'k'}, List.of(), List.of(), "NO")));
    for (byte[] each : List.of(plain, busy)) assertArrayEquals(each, written(read(each)));
  }

  @Test
  void whatASurveyHasFoundComesBack() {
    byte[] outcome = hex("0000000000000007 0000000000000009 00 01 6d 0000000000000003 01 63 01 01 61 01 31");
    RegionScan regionScan = (RegionScan) read(hex("06" + ID_HEX + "01 61 01 7a 0000000000000000 01 01"));
    regionScan.readOutcome(new ByteReader(outcome));
    assertEquals(List.of(7L, 9L, 3L), List.of(regionScan.closedSince(), regionScan.clockMillis(), regionScan.count()));
    assertEquals(new KeyRange(new byte[0], new byte[]{'m'}), regionScan.region());
    assertEquals(new KeyRange(new byte[]{'a'}, new byte[]{'c'}), regionScan.page());
    ByteWriter out = new ByteWriter();
    regionScan.writeOutcome(out);
    assertArrayEquals(outcome, out.toByteArray());
  }

  @Test
  void aPrewriteSaysSinceWhenItsRegionIsClosed() {
    byte[] key = new ByteWriter().u8('k').raw(ID.toByteArray()).toByteArray();
    byte[] bytes = written(new Prewrite(ID, 7, key, PREPARED.restingOnAll(), List.of(new Prewrite.Expected(true, 5))));
    assertArrayEquals(hex("02" + ID_HEX + "0000000000000007 11 6b" + ID_HEX
        + "02 01 70 00 01 01 6b 01 01 0000000000000000 00 00 00 01 0000000000000005"), bytes);
    assertArrayEquals(bytes, written(read(bytes)));
  }

  @Test
  void theDeadlineOfABatchComesBeforeAllElse() {
    byte[] key = new ByteWriter().u8('k').raw(ID.toByteArray()).toByteArray();
    List<Prewrite.Expected> expected = List.of(new Prewrite.Expected(true, 5));
    for (Prewrite prewrite : List.of(new Prewrite(ID, key, PREPARED, expected),
        new Prewrite(ID, key, PREPARED, expected).after(List.of(key)),
        Prewrite.blind(ID, key, PREPARED, List.of(Prewrite.Expected.NOT_READ), new SingleKeys()))) {
      byte[] bytes = hex("18 0000000000000009" + HexFormat.of().formatHex(written(prewrite)));
      assertArrayEquals(bytes, written(prewrite.until(9)));
      assertArrayEquals(bytes, written(read(bytes)));
    }
    assertThrows(MalformedBytes.class, () -> read(hex("18 0000000000000009 18 0000000000000009")));

    Prewrite late = new Prewrite(ID, key, PREPARED, expected);
    late.readOutcome(new ByteReader(hex("05")));
    assertEquals(Prewrite.Verdict.LATE, late.verdict());
  }

  @Test
  void theDeadlinesOfConnectionsComeBeforeThatOfABatch() {
    byte[] key = new ByteWriter().u8('k').raw(ID.toByteArray()).toByteArray();
    Prewrite prewrite = new Prewrite(ID, key, PREPARED, List.of(new Prewrite.Expected(true, 5))).until(9);
    String plain = HexFormat.of().formatHex(written(prewrite));
    String deadlines = "1a 02 0000000000000007 0000000000000008";
    byte[] bytes = hex(deadlines + plain);
    assertArrayEquals(bytes, written(prewrite.before(List.of(7L, 8L))));
    assertArrayEquals(bytes, written(read(bytes)));
    for (String malformed : List.of(deadlines, deadlines + deadlines + plain, "1a 00" + plain))
      assertThrows(MalformedBytes.class, () -> read(hex(malformed)));
  }

  @Test
  void theOutcomeOfAPrewriteMayHaveItsTimestamp() {
    Prewrite prewrite = new Prewrite(ID, new byte[]{'k'}, PREPARED, List.of());
    prewrite.readOutcome(new ByteReader(hex("80 0000000000000009")));
    assertEquals(Prewrite.Verdict.PREPARED, prewrite.verdict());
    assertEquals(9, prewrite.ts());
    ByteWriter out = new ByteWriter();
    prewrite.writeOutcome(out);
    assertArrayEquals(hex("80 0000000000000009"), out.toByteArray());

    prewrite.readOutcome(new ByteReader(hex("00")));
    assertEquals(0, prewrite.ts());
  }

  @Test
  void stepsOnRangesAreWrittenLikeThis() {
    KeyRange range = new KeyRange(new byte[]{'a'}, new byte[]{'z'});
    List<WatchedRange> watched = List.of(new WatchedRange(range, 7, 9));
    String watchedHex = "01 01 61 01 7a 0000000000000007 09";
    byte[] check = hex("0d" + watchedHex);
    assertArrayEquals(check, written(new CheckRanges(watched)));
    assertArrayEquals(hex("0c 0000000000000005 01 61 01 7a 01 0a 01 6d"), written(
        new ReadRange(new SingleKeys(), 5, new ReadRange.Query(range, Direction.BACKWARD, 10), new byte[]{'m'})));
    byte[] key = new ByteWriter().u8('k').raw(ID.toByteArray()).toByteArray();
    byte[] prewrite = hex("0e 01 0000000000000003" + watchedHex + ID_HEX + "0000000000000000 11 6b" + ID_HEX
        + "02 01 70 00 01 01 6b 01 00 0000000000000000 00 00 00 01 0000000000000005");
    assertArrayEquals(prewrite, written(
        Prewrite.of(new Prewrite.Open(true, 3, watched, 0, List.of()), ID, key, PREPARED,
            List.of(new Prewrite.Expected(true, 5)))));
    byte[] withDeadline = hex("15 0000000000000009" + HexFormat.of().formatHex(prewrite, 1, prewrite.length));
    assertArrayEquals(withDeadline, written(
        Prewrite.of(new Prewrite.Open(true, 3, watched, 9, List.of()), ID, key, PREPARED,
            List.of(new Prewrite.Expected(true, 5)))));
    for (byte[] each : List.of(check, prewrite, withDeadline)) assertArrayEquals(each, written(read(each)));
    assertThrows(MalformedBytes.class, () -> read(hex("0d 00")));
    assertThrows(MalformedBytes.class, () -> read(hex("0c 0000000000000005 01 61 01 7a 01 00 01 6d")));
  }

  @Test
  void aPrewriteWithConditionsIsWrittenLikeThis() {
    byte[] key = new ByteWriter().u8('k').raw(ID.toByteArray()).toByteArray();
    UnitCondition condition = new UnitCondition(new byte[]{'k'}, UnitCondition.Kind.EQUAL, new byte[]{'v'}, 6);
    byte[] bytes = hex("16 01 01 6b 01 01 76 0000000000000006 0000000000000009 01 0000000000000000 00" + ID_HEX
        + "0000000000000000 11 6b" + ID_HEX
        + "02 01 70 00 01 01 6b 01 00 0000000000000000 00 00 00 02 0000000000000000");
    assertArrayEquals(bytes, written(Prewrite.of(new Prewrite.Open(true, 0, List.of(), 9, List.of(condition)), ID, key,
        PREPARED, List.of(Prewrite.Expected.NOT_READ))));
    assertArrayEquals(bytes, written(read(bytes)));
    assertThrows(MalformedBytes.class, () -> read(hex("16 01 01 6b 04")));
  }

  @Test
  void aRecordEndsWithTheRangesThatWereRead() {
    List<KeyRange> ranges = List.of(new KeyRange(new byte[]{'a'}, new byte[]{'z'}));
    byte[] bytes = hex("05 02 01 70 00 01 01 6b 01 00 0000000000000000 00 00 00 01 01 61 01 7a");
    assertArrayEquals(bytes, PREPARED.restingOn(ranges).encode());
    assertEquals(ranges, TransactionRecord.decode(bytes).ranges());
  }

  @Test
  void recordsOfOlderVersionsRestOnUnitsOnly() {
    assertArrayEquals(hex("03 02 01 70 00 01 01 6b 01 01 0000000000000000 00 00 00"),
        PREPARED.restingOnAll().encode());
    assertTrue(TransactionRecord.decode(PREPARED.restingOnAll().encode()).all());
    assertFalse(TransactionRecord.decode(PREPARED.encode()).all());
    for (String version : List.of("01", "02")) {
      TransactionRecord old = TransactionRecord
          .decode(hex(version + "02 01 70 00 01 01 6b 01 0000000000000000 00 00 00"));
      assertFalse(old.all());
      assertEquals(1, old.held().size());
    }
    assertThrows(MalformedBytes.class, () -> TransactionRecord.decode(hex("04 04 00 00")));
    assertThrows(MalformedBytes.class, () -> TransactionRecord.decode(hex("05 02 01 70 00 00 00")));
  }

  @Test
  void aBlindPrewriteIsWrittenLikeThis() {
    byte[] key = new ByteWriter().u8('k').raw(ID.toByteArray()).toByteArray();
    byte[] step = hex("0a" + ID_HEX + "0000000000000000 11 6b" + ID_HEX
        + "02 01 70 00 01 01 6b 01 00 0000000000000000 00 00 00 02 0000000000000000");

    assertArrayEquals(step,
        written(Prewrite.blind(ID, key, PREPARED, List.of(Prewrite.Expected.NOT_READ), new SingleKeys())));
    assertArrayEquals(step, written(read(step)));
  }

  @Test
  void aReadingWithAMarkIsWrittenLikeThis() {
    String head = "0b 0000000000000003 0000000000000004" + ID_HEX + "0000000000000000 01 01 6b";
    ReadUnits reading = ReadUnits.marked(ID, List.of(ReadUnits.Wanted.first(new byte[]{'k'})),
        new Participant.ReadMark(3, 4));
    assertArrayEquals(hex(head + "00"), written(reading));
    assertArrayEquals(hex(head + "00"), written(read(hex(head + "00"))));
    assertThrows(MalformedBytes.class, () -> read(hex(head + "01 7a")));

    byte[] outcome = hex("0000000000000003 01 0000000000000009 0000000000000008 00 01 0000000000000002 01 76");
    reading.readOutcome(new ByteReader(outcome));
    ByteWriter out = new ByteWriter();
    reading.writeOutcome(out);
    assertArrayEquals(outcome, out.toByteArray());
    assertTrue(reading.stable());
    assertEquals(new Participant.ReadMark(3, 2), reading.newMark());
  }

  @Test
  void aReadingBeforeAPrewriteIsWrittenLikeThis() {
    byte[] step = hex("17 01" + ID_HEX + "0000000000000000 01 01 6b 00");
    assertArrayEquals(step, written(ReadUnits.beforePrewrite(ID, List.of(ReadUnits.Wanted.first(new byte[]{'k'})))));
    assertArrayEquals(step, written(read(step)));
    assertEquals(new TimestampNeed.BeforePrewrite(ID), read(step).timestampNeed());
    assertThrows(MalformedBytes.class, () -> read(hex("17 01" + ID_HEX + "0000000000000007 01 01 6b 00")));
    assertThrows(MalformedBytes.class, () -> read(hex("17 17 01" + ID_HEX + "0000000000000000 01 01 6b 00")));
  }

  @Test
  void aReadingOfWatchedUnitsIsWrittenLikeThis() {
    byte[] step = hex("19 01 01 6b 17 01" + ID_HEX + "0000000000000000 01 01 6b 00");
    ReadUnits reading = ReadUnits.beforePrewrite(ID, List.of(ReadUnits.Wanted.first(new byte[]{'k'})));
    reading.watch(List.of(new byte[]{'k'}));
    assertArrayEquals(step, written(reading));
    assertArrayEquals(step, written(read(step)));
    assertThrows(MalformedBytes.class, () -> read(hex("19 01 01 6b 01" + ID_HEX + "0000000000000007 01 01 6b 00")));
    assertThrows(MalformedBytes.class, () -> read(hex("19 00 19 00 01" + ID_HEX + "0000000000000000 01 01 6b 00")));

    byte[] outcome = hex("0000000000000009 0000000000000008 00 00 0000000000000000 fffffffffffffffe");
    reading.readOutcome(new ByteReader(outcome));
    ByteWriter out = new ByteWriter();
    reading.writeOutcome(out);
    assertArrayEquals(outcome, out.toByteArray());
    assertEquals(-2, reading.absentVersion(reading.seen().getFirst()));
  }

  @Test
  void aTimedReadingIsWrittenLikeThis() {
    byte[] step = hex("12 0000000000000003 0000000000000004" + ID_HEX + "0000000000000000 01 01 6b 00");
    ReadUnits reading = ReadUnits.timed(ID, List.of(ReadUnits.Wanted.first(new byte[]{'k'})),
        new Participant.ReadMark(3, 4));
    assertArrayEquals(step, written(reading));
    assertArrayEquals(step, written(read(step)));

    // The region was quiet for 2,097,152 ns.
    byte[] outcome = hex("0000000000000003 00 80808001 0000000000000009 0000000000000008 00 01 0000000000000002 01 76");
    reading.readOutcome(new ByteReader(outcome));
    ByteWriter out = new ByteWriter();
    reading.writeOutcome(out);
    assertArrayEquals(outcome, out.toByteArray());
    assertTrue(reading.wasQuietSince(500_000));
    assertFalse(reading.wasQuietSince(600_000));
  }

  /** Only these two are of a new kind: what clears nothing is written as ever. */
  @Test
  void whatClearsARegionIsWrittenLikeThis() {
    RegionWideChange clearance = new RegionWideChange(List.of(new KeyRange(new byte[]{'a'}, new byte[0])), List.of(3),
        new SharedSettings(2, Bytes.of(new byte[]{5, 6})));
    TransactionRecord clearing = TransactionRecord.prepared(new byte[]{'p'}, List.of(), List.of(),
        new Effects(List.of(), List.of(), List.of(), 0, clearance)).restingOnAll();
    byte[] stored = hex("04 02 01 70 00 00 01 0000000000000000 00 00 00 01 01 61 00 01 03 02 02 05 06");
    assertArrayEquals(stored, clearing.encode());
    assertArrayEquals(stored, TransactionRecord.decode(stored).encode());
    byte[] key = new ByteWriter().u8('k').raw(ID.toByteArray()).toByteArray();
    byte[] step = hex("07" + ID_HEX + "0000000000000007 11 6b" + ID_HEX
        + "02 01 70 00 00 01 0000000000000000 00 00 00 01 01 61 00 01 03 02 02 05 06");
    assertArrayEquals(step, written(new Prewrite(ID, 7, key, clearing, List.of())));
    assertArrayEquals(step, written(read(step)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"7f | a step of unknown kind",
      "03 05 00 0000000000000000 10" + ID_HEX + " | no decision", "03 00 00 0000000000000000 01 6b | no decision",
      "04 06" + ID_HEX + "01 01 6b | a lock of nothing", "04 00" + ID_HEX + "00 | a lock of nothing",
      "0c 0000000000000005 01 61 01 7a 01 818001 01 6d | a read of 16385 rows",
      "0c 0000000000000005 01 61 01 7a 01 0a 01 7a | a read of 10 rows",
      "0c 0000000000000005 01 41 01 7a 01 0a 01 6d | a read of 10 rows",
      "0b" + ID_HEX + ID_HEX + "0000000000000007 01 01 6b 00 | a reading with a mark"})
  void aStepThatCannotBeRunIsRefused(String step, String reason) {
    String message = assertThrows(MalformedBytes.class, () -> read(hex(step))).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void aCommittedRecordOfTheFirstVersionHasNoTimestamp() {
    TransactionRecord old = TransactionRecord.decode(hex("01 03 01 70 00"));
    assertEquals(TransactionRecord.State.COMMITTED, old.state());
    assertEquals(0, old.commitTs());
  }

  @ParameterizedTest
  @ValueSource(strings = {"00 04 00 00", "07 04 00 00", "03 09 00 00"})
  void aRecordOfAnUnknownVersionOrStateIsRefused(String record) {
    assertThrows(MalformedBytes.class, () -> TransactionRecord.decode(hex(record)));
  }

  @Test
  void onlyAPreparedRecordHasValuesAlsoInAnOlderVersion() {
    List<String> values = new ArrayList<>();
    TransactionRecord.forEachValue(hex("02 02 01 70 00 01 01 6b 01 0000000000000000 01 01 6b 01 01 76 00 00"),
        (key, value) -> values.add(text(key) + "=" + text(value.toByteArray())));
    assertEquals(List.of("k=v"), values);
    assertThrows(MalformedBytes.class,
        () -> TransactionRecord.forEachValue(PREPARED.committed(5).encode(), (_, _) -> {}));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"10 00 00 07 | predecessors of a step of kind 7",
      "13 00 | a share without commands",
      "02" + ID_HEX + "0000000000000000 10" + ID_HEX + "04 00 00 | prepares nothing",
      "02" + ID_HEX + "0000000000000000 01 6b 02 00 00 00 00 0000000000000000 00 00 00 | prepares nothing",
      "10 01 01 70 00" + PREWRITE_HEX + "03 0000000000000001 | no predecessor 1",
      "10 01 01 70 00" + PREWRITE_HEX + "03 ffffffffffffffff | no predecessor -1",
      "11" + ID_HEX + "0000000000000003 7f 00 | an unknown code 127"})
  void aStepThatContradictsItselfIsRefused(String step, String reason) {
    aStepThatCannotBeRunIsRefused(step, reason);
  }

  @Test
  void anOutcomeOfAnUnknownFormIsRefused() {
    byte[] unit = {'k'};
    Map.of(new Prewrite(ID, unit, PREPARED, List.of()), "06", new ReadUnits(ID, List.of(ReadUnits.Wanted.first(unit))),
        ID_HEX + "00 08 0000000000000000", new TransactionHeartbeat(ID, unit, List.of(), List.of(), null),
        "01 00 ff7f" + "00".repeat(1 << 14))
        .forEach((step, outcome) -> assertThrows(MalformedBytes.class,
            () -> step.readOutcome(new ByteReader(hex(outcome)))));
  }

  @Test
  void aDeadlineKeepsTheClearanceOrTheShareOfItsPrewrite() {
    byte[] key = new ByteWriter().u8('k').raw(ID.toByteArray()).toByteArray();
    TransactionRecord clearing = TransactionRecord.prepared(new byte[]{'p'}, List.of(), List.of(),
        NO_EFFECTS.after(new RegionWideChange(List.of(KeyRange.ALL), List.of(), SharedSettings.NONE)));
    for (Prewrite prewrite : List.of(new Prewrite(ID, 7, key, clearing, List.of()),
        new Prewrite(ID, key, PREPARED, List.of(new Prewrite.Expected(true, 5)))
            .running(List.of(new DelegatedCommand(new byte[]{'u'}, new byte[]{'c'})), new SingleKeys()))) {
      byte[] bytes = written(prewrite.until(9));
      assertArrayEquals(bytes, written(read(bytes)));
    }
  }

  @Test
  void theRowsOfAWholeUnitComeBackWithoutTheEndOfAPage() {
    ReadUnits reading = new ReadUnits(ID, List.of(ReadUnits.Wanted.whole(new byte[]{'k'}, new byte[]{'l'})));
    byte[] outcome = hex(ID_HEX + "00 03 0000000000000002 01 76 01 02 6b01 01 77");
    reading.readOutcome(new ByteReader(outcome));
    ByteWriter out = new ByteWriter();
    reading.writeOutcome(out);
    assertArrayEquals(outcome, out.toByteArray());
  }

  @Test
  void deadlinesBeforeAnotherStepThanAPrewriteAreMalformed() {
    assertThrows(MalformedBytes.class, () -> read(hex("1a 01 0000000000000007 05" + ID_HEX + "01 6b 00 00")));
  }

  @Test
  void aBlindPrewriteMayHaveReadAUnit() {
    byte[] key = new ByteWriter().u8('k').raw(ID.toByteArray()).toByteArray();
    byte[] bytes = written(
        Prewrite.blind(ID, key, PREPARED, List.of(new Prewrite.Expected(true, 5)), new SingleKeys()));
    assertArrayEquals(bytes, written(read(bytes)));
  }

  @Test
  void everyKindOfReadingAndNoOtherStepMayWatchUnits() {
    byte[] unit = {'k'};
    List<ReadUnits.Wanted> first = List.of(ReadUnits.Wanted.first(unit));
    Participant.ReadMark mark = new Participant.ReadMark(5, 10);
    for (ReadUnits reading : List.of(new ReadUnits(ID, first), ReadUnits.beforePrewrite(ID, first),
        new ReadUnits(ID, List.of(new ReadUnits.Wanted(unit, new byte[]{'l'}, unit, 100))),
        ReadUnits.marked(ID, first, mark), ReadUnits.timed(ID, first, mark))) {
      byte[] bytes = hex("19 01 01 6b" + HexFormat.of().formatHex(written(reading)));
      reading.watch(List.of(unit));
      assertArrayEquals(bytes, written(reading));
      assertArrayEquals(bytes, written(read(bytes)));
    }
    assertThrows(MalformedBytes.class, () -> read(hex("19 01 01 6b 05" + ID_HEX + "01 6b 00 00")));
  }
}
