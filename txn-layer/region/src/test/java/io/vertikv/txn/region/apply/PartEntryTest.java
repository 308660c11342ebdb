package io.vertikv.txn.region.apply;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.batch.RequestGroup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes of the entries of a replicated joint commit. Each replica derives the prewrite itself, so its bytes are pinned too. */
class PartEntryTest {
  private static final String HELD = " 03 016b01 016c01 016d00 ";
  private static final String COMMITTED = " 03 03 0170 00 0000000000000007 ";
  private static final String PREFIX = "4e 22 0000000000000007 0172 0d" + COMMITTED + HELD;
  private static final String TIMES = " 0000000000000007 0000000000000009 ";
  private static final String ID_AND_FORGOTTEN = " 08 0000000000000008 0d 0000000000000003";
  private static final String PART = PREFIX + "02" + TIMES + "01"
      + " 01 00000000000000aa 02 0a 034f4b 02 00" // requests
      + " 01 01fffffffffffffffe" // counts
      + " 01 016b 0176 02 016c 03 016b 0000000000000000 0000000000000005" + ID_AND_FORGOTTEN;
  private static final String PREPARED = " 06 02 0170 00" + HELD + "00 0000000000000008"
      + " 02 016b 01 0176 016c 00" // writes
      + " 01 016b 0000000000000000 0000000000000005" // reminders
      + " 01 01fffffffffffffffe" // counts
      + " 02 00000000000000aa 05 024f4b 00000000000000aa 06 00"; // requests
  private static final String REMINDER_OF_RECORD = " 03 0172 0000000000000000 0000000000000002";

  /** A part with the record "r", which writes nothing. */
  private static Batch emptyPart(String primary, List<byte[]> others) {
    List<Held> held = List.of(new Held(bytes("k"), true), new Held(bytes("l"), true), new Held(bytes("m"), false));
    TransactionRecord committed = TransactionRecord.prepared(bytes(primary), others, held, Effects.NONE).committed(7);
    Batch batch = new Batch(1);
    batch.commitTs = 7;
    batch.partPrefix = PartEntry.prefix(new JointRecord(7, bytes("r"), committed.encode()), held);
    return batch;
  }

  private static Batch part() {
    Batch batch = emptyPart("p", List.of());
    batch.count(1, -2);
    batch.states.add(row(batch, "k", bytes("v")));
    batch.states.add(row(batch, "l", null));
    batch.reminders.add(new Batch.Reminder(bytes("k"), 0, 5));
    RequestGroup requests = new RequestGroup(0xAA);
    requests.add(5, bytes("OK"));
    requests.add(6, null);
    batch.requests.add(requests);
    batch.lastUniqueId = 8;
    batch.forgottenParts.add(3L);
    return batch;
  }

  private static KeyState row(Batch batch, String key, byte[] value) {
    KeyState row = new KeyState(bytes(key), 0);
    row.batch = batch;
    row.value = value;
    return row;
  }

  private static byte[] encode(Batch batch, long regionVersion) {
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, regionVersion, 9, KeptHistory.RETAINED, out);
    return out.toByteArray();
  }

  private static byte[] parse(String hex) { return HexFormat.of().parseHex(hex.replace(" ", "")); }

  private static void assertBytes(String hex, byte[] actual) {
    assertEquals(hex.replace(" ", ""), HexFormat.of().formatHex(actual));
  }

  private static LogEntry entry(byte[] bytes) {
    return new LogEntry(12, 3, EntryKind.COMMAND, new EntryBytes(Bytes.of(bytes)));
  }

  @Test
  void theBytesOfAPartAreThese() {
    assertBytes(PART, encode(part(), 1));
    JointRecord record = PartEntry.recordOf(parse(PART));
    assertEquals(7, record.commitTs());
    assertEquals("r", text(record.key()));
    assertBytes(COMMITTED, record.record());
  }

  @Test
  void aPartInDoubtIsACopyWithAnotherCode() {
    byte[] logged = parse(PART);
    assertEquals(entry(parse("4f" + PART.substring(2))), PartEntry.inDoubt(entry(logged)));
    assertBytes(PART, logged);
  }

  @Test
  void theBytesOfThePrewriteOfAPartInDoubtAreThese() {
    assertBytes("02" + TIMES + "01 00 00 01 0172 55" + PREPARED + REMINDER_OF_RECORD + ID_AND_FORGOTTEN,
        PartEntry.asPrewrite(parse("4f" + PART.substring(2))));
  }

  @Test
  void aCreatedRowIsAnOrdinaryWriteOfTheRecord() {
    Batch batch = part();
    batch.marksCreatedRows = true;
    batch.states.getFirst().wasAbsent = true;
    assertBytes(PART.replace("01 016b 0176 02", "0c 016b 0176 02"), encode(batch, 1));
    assertArrayEquals(PartEntry.asPrewrite(parse(PART)), PartEntry.asPrewrite(encode(batch, 1)));
  }

  @Test
  void thePrewriteOfAPrimaryNamesTheOthersAndKeepsTheEpochAndTheNoticeOfLeases() {
    Batch batch = emptyPart("", List.of(bytes("s"), bytes("t")));
    batch.leased = new LeaseNotice(5, 3);
    String prepared = " 03 02 00 02 0173 0174" + HELD + "00 0000000000000000 00 00 00";
    assertBytes("03 ac02" + TIMES + "81 0000000000000005 03 00 00 01 0172 1e" + prepared + REMINDER_OF_RECORD,
        PartEntry.asPrewrite(encode(batch, 300)));
  }

  @Test
  void aPartWithAnEffectThatNoRecordHasIsMalformed() {
    List<Consumer<Batch>> effects = List.of(batch -> batch.deletedRanges.add(new KeyRange(bytes("a"), bytes("c"))),
        batch -> batch.settings = new SharedSettings(1, Bytes.utf8("s")), batch -> batch.safePoint = 5,
        batch -> batch.leases = RetentionLeases.NONE, batch -> batch.states.getFirst().asOf = 4);
    for (Consumer<Batch> effect : effects) {
      Batch batch = part();
      effect.accept(batch);
      byte[] entry = encode(batch, 1);
      assertThrows(MalformedBytes.class, () -> PartEntry.asPrewrite(entry));
    }
  }

  /** A write has no length of its own, so one that ends between two effects is valid. */
  @Test
  void aPartThatIsCutOffBeforeItsEffectsIsMalformed() {
    byte[] whole = encode(emptyPart("p", List.of()), 1);
    for (int end = 1; end < whole.length; end++) {
      byte[] cut = Arrays.copyOf(whole, end);
      assertThrows(MalformedBytes.class, () -> PartEntry.asPrewrite(cut), end + " bytes");
    }
  }

  @Test
  void theBytesOfAClosingEntryAreThese() {
    String hex = "51 02 0000000000000003 0000000000000005";
    assertBytes(hex, ClosingEntry.payload(List.of(3L, 5L)).bytes().array());
    assertEquals(List.of(3L, 5L), ClosingEntry.forgottenBy(parse(hex)));
    assertBytes("51 00", ClosingEntry.payload(List.of()).bytes().array());
    assertEquals(List.of(), ClosingEntry.forgottenBy(parse("51 00")));
  }

  @Test
  void aClosingEntryOfAnotherLengthIsMalformed() {
    byte[] whole = ClosingEntry.payload(List.of(3L, 5L)).bytes().array();
    for (int end = 1; end <= whole.length + 1; end++) {
      byte[] other = Arrays.copyOf(whole, end);
      if (end != whole.length) assertThrows(MalformedBytes.class, () -> ClosingEntry.forgottenBy(other));
    }
  }

  @Test
  void aCacheTakesTheRowsOfAPartOnlyIfThatIsNotInDoubt() {
    List<String> keys = new ArrayList<>();
    assertFalse(WrittenVersions.read(PartEntry.inDoubt(entry(parse(PART))), (key, _) -> keys.add(text(key))));
    assertEquals(List.of(), keys);
    assertTrue(WrittenVersions.read(entry(parse(PART)), (key, _) -> keys.add(text(key))));
    assertEquals(List.of("k", "l"), keys);
  }

  @Test
  void aCacheOutlivesOnlyTheOtherEntriesThatChangeNoRow() {
    BiConsumer<byte[], Versioned> none = (_, _) -> fail();
    for (EntryBytes kept : List.of(CheckEntry.payload(), ClosingEntry.payload(List.of(3L))))
      assertTrue(WrittenVersions.read(new LogEntry(12, 3, EntryKind.COMMAND, kept), none));
    for (int kind : new int[]{RegionLogEntry.SPLIT, RegionLogEntry.COUNTED_DIVISION, RegionLogEntry.TAKE_OVER, 0x7f})
      assertFalse(WrittenVersions.read(entry(new byte[]{(byte) kind}), none));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCacheLearnsTheRowsOfAPartUnlessItDeletesARange(boolean deletesRange) {
    Batch batch = part();
    if (deletesRange) batch.deletedRanges.add(new KeyRange(bytes("a"), bytes("c")));
    List<String> keys = new ArrayList<>();
    assertEquals(!deletesRange, WrittenVersions.read(entry(encode(batch, 1)), (key, _) -> keys.add(text(key))));
    assertEquals(List.of("k", "l"), keys);
  }
}
