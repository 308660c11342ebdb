package io.vertikv.placement.tso;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.ids.IdWindow;
import io.vertikv.placement.ids.RequestKey;
import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.placement.lease.StoredLeases;
import io.vertikv.placement.timeline.Timeline;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.ReadTier;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class OracleFormatTest {
  private static final String KEY = "00112233445566778899aabbccddeeff";
  private static final RequestKey REQUEST = RequestKey.of(hex(KEY));
  private static final String NUMBERS = "0000000000000009 0000000000000002 0000018bcfe56800";
  private static final String IDS = "0000000000000066 0001" + KEY + "0000000000000065";
  private static final String CLUSTER = "02" + IDS
      + "00 0000000000000001 00 03 047a6f6e65 047261636b 04686f7374 08 0102030405060708 0000 0000";
  private static final String STATE = "03 " + NUMBERS + CLUSTER;
  private static final PlacementState APPLIED = new PlacementState(9, 2, 1_700_000_000_000L,
      ClusterState.PAUSED.with(IdWindow.EMPTY.with(REQUEST)));

  private static byte[] hex(String text) { return HexFormat.of().parseHex(text.replace(" ", "")); }

  /** Every shorter text is refused, and one that is longer. */
  private static void refusesOtherLengths(byte[] whole, Function<byte[], ?> decode) {
    assertDoesNotThrow(() -> decode.apply(whole));
    for (int length = 0; length <= whole.length + 1; length++) {
      byte[] other = Arrays.copyOf(whole, length);
      if (length != whole.length) assertThrows(MalformedBytes.class, () -> decode.apply(other), "length " + length);
    }
  }

  @Test
  void theStatesBytesArePinned() {
    assertArrayEquals(hex(STATE), PlacementState.encode(APPLIED));
    assertEquals(APPLIED, PlacementState.decode(hex(STATE)));
    refusesOtherLengths(hex(STATE), PlacementState::decode);
    assertThrows(MalformedBytes.class, () -> PlacementState.decode(hex("06" + STATE.substring(2))));
  }

  @Test
  void theBytesOfTheRecordOfLeasesArePinned() {
    String leases = "0000000000000007 03 02 abcd";
    StoredLeases stored = new StoredLeases(new LeaseNotice(7, 3), Bytes.of(hex("abcd")));
    PlacementState state = new PlacementState(9, 2, APPLIED.limitMillis(), APPLIED.cluster(), Timeline.NONE, stored);
    assertArrayEquals(hex("05" + leases + STATE), PlacementState.encode(state));
    assertEquals(state, PlacementState.decode(hex("05" + leases + STATE)));
    assertArrayEquals(hex("02 06" + leases), PlacementEntry.encode(new PlacementEntry.Leases(stored)));
    assertEquals(new PlacementEntry.Leases(stored), PlacementEntry.decode(hex("02 06" + leases)));
    pinned("02 05 0000000000000009 0002 0000000000000007 03",
        new TimestampWire.Answer.Given(new TimestampRun(9, 2), stored.notice()));
  }

  @Test
  void theTimelinesBytesArePinned() {
    String state = "04" + NUMBERS + "01 00000000000000ab 0000000000000005 0000000000000006 0000000000000007" + CLUSTER;
    PlacementState branched = new PlacementState(9, 2, APPLIED.limitMillis(), APPLIED.cluster(),
        new Timeline(List.of(new Timeline.Branch(0xAB, 5, 6, 7))));
    assertArrayEquals(hex(state), PlacementState.encode(branched));
    assertEquals(branched, PlacementState.decode(hex(state)));
    refusesOtherLengths(hex(state), PlacementState::decode);
    Map.of("02 04 00000000000000ab 0000000000000005", new PlacementEntry.NewBranch(0xAB, 5),
        "02 05 02 0000000000000006 0000000000000007", new PlacementEntry.Reached(List.of(6L, 7L)))
        .forEach((text, entry) -> {
          assertArrayEquals(hex(text), PlacementEntry.encode(entry));
          assertEquals(entry, PlacementEntry.decode(hex(text)));
          refusesOtherLengths(hex(text), PlacementEntry::decode);
        });
  }

  @Test
  void aDataFolderOfAnEarlierVersionIsReadAndSchedulesNothing() {
    assertEquals(APPLIED, PlacementState.decode(hex("02" + NUMBERS + IDS)), "before there was a record of the cluster");
    refusesOtherLengths(hex("02" + NUMBERS + IDS), PlacementState::decode);
    PlacementState first = new PlacementState(9, 2, 1_700_000_000_000L, ClusterState.PAUSED);
    assertEquals(first, PlacementState.decode(hex("01" + NUMBERS)), "before there were ids");
    assertEquals(ClusterState.PAUSED, PlacementState.read(new MemoryEngine(), ReadTier.DISK).cluster(),
        "killed before its first flush: the log begins as it does for those that have flushed");
    for (SchedulerName scheduler : SchedulerName.values())
      assertFalse(first.cluster().config().runs(scheduler), scheduler.label());
  }

  @Test
  void idsThatWereNotGivenAreRefused() {
    assertThrows(MalformedBytes.class, () -> PlacementState.decode(hex(STATE.replace("66 0001", "65 0001"))));
    assertThrows(MalformedBytes.class, () -> PlacementState.decode(hex("02" + NUMBERS + "0000000000000064 0000")));
    assertThrows(MalformedBytes.class, () -> PlacementState.decode(hex("02" + NUMBERS + "0000000000000066 0101")));
  }

  @Test
  void theEntriesBytesArePinned() {
    PlacementEntry limit = new PlacementEntry.Limit(1_700_000_000_000L);
    assertArrayEquals(hex("02 01 0000018bcfe56800"), PlacementEntry.encode(limit));
    assertEquals(limit, PlacementEntry.decode(hex("02 01 0000018bcfe56800")));
    assertEquals(limit, PlacementEntry.decode(hex("01 0000018bcfe56800")));
    assertArrayEquals(hex("02 02" + KEY), PlacementEntry.encode(new PlacementEntry.NewId(REQUEST)));
    assertEquals(new PlacementEntry.NewId(REQUEST), PlacementEntry.decode(hex("02 02" + KEY)));
    refusesOtherLengths(hex("02 02" + KEY), PlacementEntry::decode);
    PlacementEntry forget = new PlacementEntry.Cluster(new ClusterCommand.ForgetStore(5));
    assertArrayEquals(hex("02 03 0a 0104 0000000000000005"), PlacementEntry.encode(forget));
    assertEquals(forget, PlacementEntry.decode(hex("02 03 0a 0104 0000000000000005")));
    refusesOtherLengths(PlacementEntry.encode(forget), PlacementEntry::decode);
    assertThrows(MalformedBytes.class, () -> PlacementEntry.decode(hex("02 06" + KEY)));
    assertThrows(MalformedBytes.class, () -> PlacementEntry.decode(hex("03 02" + KEY)));
  }

  @Test
  void requestAndAnswersForTimestampsArePinned() {
    assertArrayEquals(hex("03 02 0005"), TimestampWire.request(5));
    assertEquals(5, TimestampWire.count(hex("03 02 0005")));
    refusesOtherLengths(hex("03 02 0005"), TimestampWire::count);
    for (String bad : List.of("03 01 0005", "03 02 0000", "03 02 8001", "04 02 0005")) {
      assertThrows(MalformedBytes.class, () -> TimestampWire.count(hex(bad)), bad);
    }
    pinned("02 01 0000000000000007 0002", new TimestampWire.Answer.Given(new TimestampRun(7, 2)));
    refusesOtherLengths(hex("02 01 0000000000000007 0002"), TimestampWire::answer);
    pinned("02 02 0000000000000003", new TimestampWire.Answer.Elsewhere(3));
    pinned("02 03", new TimestampWire.Answer.NotNow());
    pinned("02 04 02 6e6f", new TimestampWire.Answer.Refused("no"));
    for (String bad : List.of("01 03", "02 05", "02 01 0000000000000007 0000", "02 01 0000000000000000 0001",
        "02 01 7fffffffffffffff 0002")) {
      assertThrows(MalformedBytes.class, () -> TimestampWire.answer(hex(bad)), bad);
    }
  }

  private static void pinned(String text, TimestampWire.Answer answer) {
    assertArrayEquals(hex(text), TimestampWire.encode(answer));
    assertEquals(answer, TimestampWire.answer(hex(text)));
  }

  @Test
  void aRequestThatIsNotUnderstoodIsRefusedByName() {
    byte[][] said = {null};
    new ScriptedGroup(1).store(1).timestampServer().asked(2, hex("03 07 01"), answer -> said[0] = answer);
    assertEquals(new TimestampWire.Answer.Refused("timestamp message of version 7"), TimestampWire.answer(said[0]));
  }

  @Test
  void anEntryOrAnswerOfAnUnknownKindIsRefused() {
    assertThrows(MalformedBytes.class, () -> PlacementEntry.decode(hex("02 7f")));
    assertThrows(MalformedBytes.class, () -> TimestampWire.answer(hex("02 7f")));
  }
}
