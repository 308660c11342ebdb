package io.vertikv.txn.region.apply;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.PackedRows;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.batch.RequestGroup;
import io.vertikv.txn.region.once.RequestCodec;
import io.vertikv.txn.region.once.RequestWindow;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** The bytes of an entry and of remembered requests. */
class RegionWriteTest {
  private static final String WITHOUT_REQUESTS = "01 0000000000000007 0000000000000009 01 0101fffffffffffffffe"
      + " 0401610163 01016b0176 02016c 03016b00000000000000000000000000000005";
  private static final String WITH_REQUESTS = "02 0000000000000007 0000000000000009 01"
      + " 01 00000000000000aa 03 0a 034f4b 02 01 03 00 0101fffffffffffffffe"
      + " 0401610163 01016b0176 02016c 03016b00000000000000000000000000000005";
  private static final String EFFECTS = "begin 7 9 true, count 1 -2, range 61-63, put k v, delete l, remind k 0 5";

  private static Batch batch() {
    Batch batch = new Batch(1);
    batch.commitTs = 7;
    batch.count(1, -2);
    batch.deletedRanges.add(new KeyRange(bytes("a"), bytes("c")));
    batch.states.add(row(batch, "k", "v"));
    batch.states.add(row(batch, "l", null));
    batch.reminders.add(new Batch.Reminder(bytes("k"), 0, 5));
    RequestGroup group = new RequestGroup(0xAA);
    group.add(5, bytes("OK"));
    group.add(6, new byte[0]);
    group.add(4, null);
    batch.requests.add(group);
    return batch;
  }

  private static KeyState row(Batch batch, String key, String value) {
    KeyState row = new KeyState(bytes(key), 0);
    row.batch = batch;
    row.value = value == null ? null : bytes(value);
    return row;
  }

  @Test
  void whatIsKeptForTheRecordOfLeasesIsInTheHeadOfTheEntryAndInTheState() {
    Batch batch = new Batch(1);
    batch.commitTs = 7;
    batch.leased = new LeaseNotice(5, 3);
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, 1, 9, KeptHistory.RETAINED, out);
    String hex = "02 0000000000000007 0000000000000009 81 0000000000000005 03 00 00";
    assertEquals(plain(hex), HexFormat.of().formatHex(out.toByteArray()));
    assertEquals(batch.leased, RegionWrite.noticeOf(out.toByteArray()));
    assertEquals("begin 7 9 true", read(hex));

    AppliedState state = new AppliedState();
    state.commitTs = 9;
    state.leaseGeneration = 5;
    state.changesFloor = 4;
    String zero = "0000000000000000 ";
    assertEquals(plain("07 0000000000000005 " + zero + "03 " + zero.repeat(2) + "0000000000000009" + zero.repeat(2)
        + "00 00 00 0000000000000004" + zero + "00"), HexFormat.of().formatHex(state.encode()));
    assertEquals(5, AppliedState.decode(state.encode()).leaseGeneration);
    assertEquals(4, AppliedState.decode(state.encode()).changesFloor);
  }

  @Test
  void theBytesOfAnEntryAreThese() {
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch(), 1, 9, KeptHistory.RETAINED, out);
    assertEquals(plain(WITH_REQUESTS), HexFormat.of().formatHex(out.toByteArray()));
    assertEquals("begin 7 9 true, requests 170: 5=OK 6= 4=null, " + EFFECTS.substring(16), read(WITH_REQUESTS));
  }

  @Test
  void aNewRowIsMarkedOnlyIfAllReplicasKnowTheMark() {
    Batch batch = batch();
    batch.states.getFirst().wasAbsent = true;
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, 1, 9, KeptHistory.RETAINED, out);
    assertEquals(plain(WITH_REQUESTS), HexFormat.of().formatHex(out.toByteArray()));

    batch.marksCreatedRows = true;
    out.clear();
    RegionWrite.encode(batch, 1, 9, KeptHistory.RETAINED, out);
    String marked = WITH_REQUESTS.replace("01016b0176", "0c016b0176");
    assertEquals(plain(marked), HexFormat.of().formatHex(out.toByteArray()));
    assertEquals(read(WITH_REQUESTS), read(marked));
  }

  @Test
  void anEntryOfTheFirstVersionIsStillRead() { assertEquals(EFFECTS, read(WITHOUT_REQUESTS)); }

  @Test
  void anEntryOfALaterEpochSaysSo() {
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch(), 300, 9, KeptHistory.RETAINED, out);
    String hex = HexFormat.of().formatHex(out.toByteArray());
    assertEquals("03ac02" + plain(WITH_REQUESTS).substring(2), hex);
    assertEquals("version 300", read(hex).split(", ")[0]);
  }

  @Test
  void theBytesOfATableEntryAreThese() {
    Batch batch = new Batch(1);
    batch.commitTs = 7;
    batch.bulk = Batch.Bulk.filling(new PackedRows().add(List.of(new OverlayCursor.Entry(bytes("a"), bytes("x"))))
        .add(
            List.of(new OverlayCursor.Entry(bytes("b"), bytes("y")), new OverlayCursor.Entry(bytes("c"), bytes("z")))));
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, 1, 9, KeptHistory.NOTHING, out);
    String hex = "4d 0161 026300 02 0000000000000007 0000000000000009 00 00 00 0b 04 01610178 0b 08 01620179 0163017a";
    assertEquals(plain(hex), HexFormat.of().formatHex(out.toByteArray()));
    assertEquals("begin 7 9 false, put a x, put b y, put c z", read(hex));
  }

  @Test
  void whatRegionsAgreeOnIsWrittenLikeThis() {
    Batch batch = new Batch(1);
    batch.commitTs = 7;
    batch.settings = new SharedSettings(300, Bytes.of(new byte[]{1, 2}));
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, 1, 9, KeptHistory.NOTHING, out);
    String hex = "02 0000000000000007 0000000000000009 00 00 00 06 ac02 020102";
    assertEquals(plain(hex), HexFormat.of().formatHex(out.toByteArray()));
    assertEquals("begin 7 9 false, settle 300 0102", read(hex));
  }

  /** Older programs read it as long as the regions have agreed on nothing. */
  @Test
  void aLowerFloorOfRawKeysIsInTheAppliedState() {
    AppliedState state = new AppliedState();
    state.historyFloor = 9;
    state.rawHistoryFloor = 7;
    String zero = "0000000000000000 ";
    assertEquals(plain("04 " + zero.repeat(4) + "0000000000000009 00 00 00 " + zero.repeat(2) + "0000000000000007 00"),
        HexFormat.of().formatHex(state.encode()));
    state.commitTs = 9;
    assertEquals(7, AppliedState.decode(state.encode()).ofChild().rawHistoryFloor);
    state.rawHistoryFloor = 9;
    assertEquals(9, AppliedState.decode(state.encode()).rawHistoryFloor);
  }

  @Test
  void aUniqueIdIsRecordedOnlyWhileItIsAboveTheTimestamp() {
    Batch batch = new Batch(1);
    batch.commitTs = 7;
    for (long id : List.of(7L, 8L)) {
      batch.lastUniqueId = id;
      ByteWriter out = new ByteWriter();
      RegionWrite.encode(batch, 1, 9, KeptHistory.NOTHING, out);
      assertEquals(plain("02 0000000000000007 0000000000000009 00 00 00" + (id == 7 ? "" : " 08 0000000000000008")),
          HexFormat.of().formatHex(out.toByteArray()));
    }
    AppliedState state = new AppliedState();
    state.lastUniqueId = 8;
    String zero = "0000000000000000 ";
    assertEquals(plain("05 " + zero.repeat(5) + "00 00 00 " + zero.repeat(3) + "0000000000000008 00"),
        HexFormat.of().formatHex(state.encode()));
    assertEquals(8, AppliedState.decode(state.encode()).lastUniqueId);
    state.commitTs = 8;
    assertEquals(1, state.encode()[0]);
  }

  @Test
  void aSafePointIsLoggedAndStoredAndOutlivesSplitsAndMerges() {
    Batch batch = new Batch(1);
    batch.commitTs = 7;
    batch.safePoint = 5;
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, 1, 9, KeptHistory.NOTHING, out);
    assertEquals(plain("02 0000000000000007 0000000000000009 00 00 00 09 0000000000000005"),
        HexFormat.of().formatHex(out.toByteArray()));
    AppliedState state = new AppliedState();
    state.safePoint = 5;
    String zero = "0000000000000000 ";
    assertEquals(plain("06 0000000000000005 01 " + zero.repeat(5) + "00"),
        HexFormat.of().formatHex(state.encode()));
    AppliedState left = new AppliedState();
    MergeEffects.join(left, KeyRange.ALL, AppliedState.decode(state.encode()).ofChild(), KeyRange.ALL);
    assertEquals(5, left.safePoint);
  }

  @Test
  void forgottenPartsEndTheEntryAndAreWorthOneByThemselves() {
    Batch batch = new Batch(1);
    batch.commitTs = 7;
    batch.forgottenParts.addAll(List.of(3L, 5L));
    assertFalse(batch.isEmpty());
    ByteWriter out = new ByteWriter();
    RegionWrite.encode(batch, 1, 9, KeptHistory.NOTHING, out);
    String hex = "02 0000000000000007 0000000000000009 00 00 00 0d 0000000000000003 0d 0000000000000005";
    assertEquals(plain(hex), HexFormat.of().formatHex(out.toByteArray()));
    assertEquals("begin 7 9 false, forget 3, forget 5", read(hex));
  }

  @Test
  void theAppliedStateBeginsWithJointRecordsOnlyWhileItHasSome() {
    AppliedState state = new AppliedState();
    state.safePoint = 5;
    state.jointRecords.add(new JointRecord(3, bytes("k"), bytes("v")));
    state.jointRecords.add(new JointRecord(4, bytes("l"), bytes("w")));
    String rest = "06 0000000000000005 01 " + "0000000000000000 ".repeat(5) + "00";
    String hex = plain("08 02 0000000000000003 016b 0176 0000000000000004 016c 0177 " + rest);
    assertEquals(hex, HexFormat.of().formatHex(state.encode()));

    AppliedState read = AppliedState.decode(state.encode());
    assertEquals(hex, HexFormat.of().formatHex(read.encode()));
    read.jointRecords.clear();
    assertEquals(plain(rest), HexFormat.of().formatHex(read.encode()));
    for (int end = 0; end < hex.length(); end += 2) {
      byte[] cut = HexFormat.of().parseHex(hex, 0, end);
      assertThrows(MalformedBytes.class, () -> AppliedState.decode(cut));
    }
  }

  @Test
  void theCodesOfKeptHistoryAreThese() {
    assertEquals(
        List.of(KeptHistory.NOTHING, KeptHistory.RETAINED, KeptHistory.RAW_ON_DEMAND, KeptHistory.ALL_ON_DEMAND),
        IntStream.range(0, 4).mapToObj(KeptHistory::decode).toList());
    assertThrows(MalformedBytes.class, () -> KeptHistory.decode(4));
  }

  @Test
  void theBytesOfTheAppliedStateAreThese() {
    AppliedState state = new AppliedState();
    state.index = 5;
    state.count(0, 3);
    state.counters = new long[]{3};
    String plain = "01 0000000000000005 0000000000000000 0000000000000000 0000000000000000 0000000000000000"
        + "01 0000000000000003";
    assertEquals(plain(plain), HexFormat.of().formatHex(state.encode()));
    state.settings = new SharedSettings(1, Bytes.of(new byte[]{9}));
    String settled = "02 0000000000000005 0000000000000000 0000000000000000 0000000000000000 0000000000000000"
        + "01 01 09 01 0000000000000003";
    assertEquals(plain(settled), HexFormat.of().formatHex(state.encode()));
    AppliedState read = AppliedState.decode(state.encode());
    assertEquals(state.settings, read.settings);
    assertEquals(state.settings, read.ofChild().settings);
    assertEquals(0, read.ofChild().counters.length);
  }

  @Test
  void anEntryOfALaterVersionIsRefused() {
    assertThrows(MalformedBytes.class, () -> read("04" + WITH_REQUESTS.substring(2)));
  }

  @RepeatedTest(20)
  void requestsAreReadAsTheyWereWritten(RepetitionInfo repetition) {
    Random random = new Random(repetition.getCurrentRepetition());
    List<RequestGroup> groups = new ArrayList<>();
    for (int g = random.nextInt(4); g > 0; g--) {
      RequestGroup group = new RequestGroup(random.nextLong());
      for (int i = random.nextInt(1, 20); i > 0; i--) {
        group.add(random.nextLong() >> random.nextInt(64), random.nextInt(5) == 0 ? null : new byte[random.nextInt(9)]);
      }
      groups.add(group);
    }
    byte[] key = RegionKeys.requests(2, 77);
    byte[] record = RequestCodec.record(1_000, groups);
    RequestWindow.Entry read = RequestCodec.entry(key, record);
    assertEquals(told(groups), told(read.groups()));
    assertEquals(77, read.index());
    assertEquals(1_000, read.clockMillis());
    int start = 3;
    for (int end = start; end < record.length; end++) {
      ByteReader cut = new ByteReader(record, start, end - start);
      assertThrows(MalformedBytes.class, () -> RequestCodec.decode(cut));
    }
  }

  @Test
  void theBytesOfFloorsAreThese() {
    RequestWindow window = new RequestWindow(RequestLimits.DEFAULT);
    window.floors().put(0xAAL, 5L);
    window.forgetStreams();
    byte[] record = RequestCodec.floors(window);
    assertEquals(plain("01 01 01 00000000000000aa 0000000000000005"), HexFormat.of().formatHex(record));
    RequestWindow read = new RequestWindow(RequestLimits.DEFAULT);
    RequestCodec.decodeFloors(record, read);
    assertEquals(window.floors(), read.floors());
    assertEquals(window.unsure(), read.unsure());
  }

  private static String plain(String hex) { return hex.replace(" ", ""); }

  private static String told(List<RequestGroup> groups) {
    List<String> all = new ArrayList<>();
    for (RequestGroup group : groups) {
      StringBuilder one = new StringBuilder().append(group.stream()).append(':');
      for (int i = 0; i < group.count(); i++) {
        one.append(' ').append(group.sequence(i)).append('=').append(text(group.outcome(i)));
      }
      all.add(one.toString());
    }
    return String.join("; ", all);
  }

  private static String read(String hex) {
    List<String> told = new ArrayList<>();
    RegionWrite.decode(HexFormat.of().parseHex(plain(hex)), new RegionWrite.Visitor() {
      @Override
      public void retain(RetentionLeases leases) {
        throw new AssertionError("no leases were written");
      }

      @Override
      public void regionVersion(long version) {
        if (version != 1) told.add("version " + version);
      }

      @Override
      public void begin(long commitTs, long clockMillis, KeptHistory kept) {
        told.add("begin " + commitTs + " " + clockMillis + " " + (kept == KeptHistory.RETAINED));
      }

      @Override
      public void requests(List<RequestGroup> done, Span encoded) {
        if (!done.isEmpty()) told.add("requests " + RegionWriteTest.told(done));
      }

      @Override
      public void count(int counter, long delta) { told.add("count " + counter + " " + delta); }

      @Override
      public void asOf(long commitTs) { told.add("as of " + commitTs); }

      @Override
      public void put(Span key, Span value) {
        told.add("put " + text(key.toByteArray()) + " " + text(value.toByteArray()));
      }

      @Override
      public void delete(Span key) { told.add("delete " + text(key.toByteArray())); }

      @Override
      public void remind(byte[] key, long oldDueMillis, long newDueMillis) {
        told.add("remind " + text(key) + " " + oldDueMillis + " " + newDueMillis);
      }

      @Override
      public void forgetPart(long commitTs) { told.add("forget " + commitTs); }

      @Override
      public void deleteRange(KeyRange range) {
        told.add("range " + HexFormat.of().formatHex(range.start()) + "-" + HexFormat.of().formatHex(range.end()));
      }

      @Override
      public void settle(SharedSettings settings) {
        told.add("settle " + settings.number() + " " + settings.content());
      }
    });
    return String.join(", ", told);
  }

  @Test
  void rowsThatFillAGapAreNoTableBesideOtherWrites() {
    for (boolean deletesRange : List.of(false, true)) {
      Batch batch = new Batch(1);
      batch.commitTs = 7;
      batch.bulk = Batch.Bulk.filling(new PackedRows().add(List.of(new OverlayCursor.Entry(bytes("a"), bytes("x")))));
      if (deletesRange) batch.deletedRanges.add(new KeyRange(bytes("b"), bytes("c")));
      else batch.states.add(row(batch, "b", null));
      ByteWriter out = new ByteWriter();
      RegionWrite.encode(batch, 1, 9, KeptHistory.NOTHING, out);
      assertEquals(RegionLogEntry.WRITE_V2, out.toByteArray()[0]);
      String told = read(HexFormat.of().formatHex(out.toByteArray()));
      assertTrue(told.contains("put a x") && told.contains(deletesRange ? "range 62-63" : "delete b"), told);
    }
  }

  @Test
  void aFloorOfChangesAboveTheLastWriteIsStored() {
    AppliedState state = new AppliedState();
    state.commitTs = 5;
    state.changesFloor = 9;
    assertEquals(9, AppliedState.decode(state.encode()).changesFloor);
  }
}
