package io.vertikv.placement.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.DemandRole;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.version.NodeVersion;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ClusterFormatTest {
  private static final String STORE = "03 613a31" + "03 613a32" + "00" + "01 04 7a6f6e65 02 7a31";
  private static final String RULE = "01 02 7231 01 6b 00 0007 01" + "02 01 01" + "04 7a6f6e65 01 01 02 7a31"
      + "01 04 7261636b";
  private static final PlacementRule RULE_VALUE = new PlacementRule("r1", Bytes.utf8("k"), Bytes.EMPTY, 7,
      List.of(new Demand(DemandRole.LEADER, 1, List.of(LabelConstraint.in("zone", "z1")), List.of("rack"))));
  private static final ClusterCommand.PutStore PUT = new ClusterCommand.PutStore(5,
      new StoreAddresses("a:1", "a:2", ""),
      StoreLabels.of("zone", "z1"));

  private static final String BARRIER = "02 6231 0000000000000007 0000000000000009";
  private static final GcBarrier BARRIER_VALUE = new GcBarrier("b1", 7, 9);

  private static byte[] hex(String text) { return HexFormat.of().parseHex(text.replace(" ", "")); }

  private static void pinned(String text, ClusterCommand command) {
    assertArrayEquals(hex(text), ClusterCommandCodec.encode(command),
        () -> HexFormat.of().formatHex(ClusterCommandCodec.encode(command)));
    assertEquals(command, ClusterCommandCodec.decode(hex(text)));
    refusesOtherLengths(hex(text), ClusterCommandCodec::decode);
  }

  /** Every shorter text is refused, and one that is longer. */
  private static void refusesOtherLengths(byte[] whole, Function<byte[], ?> decode) {
    for (int length = 0; length <= whole.length + 1; length++) {
      byte[] other = Arrays.copyOf(whole, length);
      if (length != whole.length) assertThrows(MalformedBytes.class, () -> decode.apply(other), "length " + length);
    }
  }

  @Test
  void theCommandsBytesArePinned() {
    pinned("01 01 0000000000000005" + STORE, PUT);
    pinned("01 10 0000000000000005" + STORE + "02 6b76 0000000000000003",
        new ClusterCommand.PutNamedStore(PUT, "kv", 3));
    pinned("01 02 0000000000000005 03", new ClusterCommand.ChangeLife(5, StoreLife.REMOVING));
    pinned("01 03 0000000000000005 01", new ClusterCommand.DrainStore(5, true));
    pinned("01 04 0000000000000005", new ClusterCommand.ForgetStore(5));
    pinned("01 05 0000000000000002 02 0001 05 0002 d00f",
        new ClusterCommand.Configure(2,
            Map.of(PlacementSetting.REPLICAS, 5L, PlacementSetting.DISCONNECTED_AFTER_MILLIS, 2000L)));
    pinned("01 06 02 04 7a6f6e65 04 686f7374", new ClusterCommand.SetLabelLevels(List.of("zone", "host")));
    pinned("01 07 08 01", new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, true));
    pinned("01 08" + RULE, new ClusterCommand.PutRule(RULE_VALUE));
    pinned("01 09 02 7231", new ClusterCommand.RemoveRule("r1"));
    pinned("01 0a" + BARRIER + "0000000000000001", new ClusterCommand.PutBarrier(BARRIER_VALUE, 1));
    pinned("01 0b 00001000", new ClusterCommand.ReserveIds(4096));
    pinned("01 0c 0000000000000005", new ClusterCommand.ExpelStore(5));
    pinned("01 0d 02 6221", new ClusterCommand.RemoveBarrier("b!"));
    pinned("01 0e 0002 0002 0000000000000005 0000000000000007",
        new ClusterCommand.RaiseVersion(2, new TreeSet<>(List.of(5L, 7L))));
    pinned("01 0f 0000000000000005 0002 03 312e32", new ClusterCommand.PutVersion(5, new NodeVersion("1.2", 2)));
  }

  @Test
  void whatIsNoCommandIsRefused() {
    for (String bad : List.of("02 04 0000000000000005", "01 11", "01 02 0000000000000005 05",
        "01 03 0000000000000005 02",
        "01 05 0000000000000002 01 00ff 05", "01 05 0000000000000002 02 0001 05 0001 05", "01 07 09 01")) {
      assertThrows(MalformedBytes.class, () -> ClusterCommandCodec.decode(hex(bad)), bad);
    }
  }

  @Test
  void theStatesBytesArePinned() {
    ClusterState state = ClusterState.EMPTY.apply(PUT).state().apply(new ClusterCommand.PutRule(RULE_VALUE)).state()
        .apply(new ClusterCommand.Configure(1, Map.of(PlacementSetting.REPLICAS, 5L))).state()
        .apply(new ClusterCommand.PutBarrier(BARRIER_VALUE, 1)).state();
    String text = "02 0000000000000065 0000 01" + BARRIER
        + "0000000000000002 01 0001 05 03 04 7a6f6e65 04 7261636b 04 686f7374"
        + "01 08 0001" + RULE + "0001 0000000000000005" + STORE + "01 00";
    assertArrayEquals(hex(text), ClusterStateCodec.encode(state),
        () -> HexFormat.of().formatHex(ClusterStateCodec.encode(state)));
    assertEquals(state, ClusterStateCodec.decode(hex(text)));
    refusesOtherLengths(hex(text), ClusterStateCodec::decode);
    assertThrows(MalformedBytes.class, () -> ClusterStateCodec.decode(hex("03" + text.substring(2))));
  }

  /** Programs of 503a928 read version 2, and must be able to until the first raise. */
  @Test
  void versionsAreInTheStateOnceTheClustersHasRisen() {
    ClusterState before = ClusterState.EMPTY.apply(PUT).state();
    ClusterState after = before.apply(new ClusterCommand.RaiseVersion(2, new TreeSet<>(List.of(5L)))).state()
        .apply(new ClusterCommand.PutVersion(5, new NodeVersion("1.2", 2))).state();
    String old = HexFormat.of().formatHex(ClusterStateCodec.encode(before));
    String now = HexFormat.of().formatHex(ClusterStateCodec.encode(after));
    assertEquals("02", old.substring(0, 2));
    assertEquals("03" + old.substring(2) + "0002" + "0001" + "0000000000000005" + "0002" + "03312e32", now);
    assertEquals(after, ClusterStateCodec.decode(hex(now)));
    refusesOtherLengths(hex(now), ClusterStateCodec::decode);
  }

  @Test
  void namesAreInTheStateOnceAStoreHasOne() {
    ClusterState before = ClusterState.EMPTY.apply(PUT).state()
        .apply(new ClusterCommand.RaiseVersion(10, new TreeSet<>(List.of(5L)))).state();
    ClusterState after = before.apply(new ClusterCommand.PutNamedStore(PUT, "kv", 0)).state();
    String old = HexFormat.of().formatHex(ClusterStateCodec.encode(before));
    String now = HexFormat.of().formatHex(ClusterStateCodec.encode(after));
    assertEquals("03", old.substring(0, 2));
    assertEquals("04" + old.substring(2) + "026b76", now);
    assertEquals(after, ClusterStateCodec.decode(hex(now)));
    refusesOtherLengths(hex(now), ClusterStateCodec::decode);
  }

  @Test
  void pinnedBoundariesAreInTheStateOnceThereAreAny() {
    ClusterCommand pin = new ClusterCommand.PinBoundaries(List.of(Bytes.utf8("ab")), true);
    pinned("01 14 00000001 026162 01", pin);
    ClusterState before = ClusterState.EMPTY.apply(new ClusterCommand.PutNamedStore(PUT, "kv", 0)).state();
    ClusterState after = before.apply(pin).state();
    String old = HexFormat.of().formatHex(ClusterStateCodec.encode(before));
    String now = HexFormat.of().formatHex(ClusterStateCodec.encode(after));
    assertEquals("05" + old.substring(2) + "00000001" + "026162", now);
    assertEquals(after, ClusterStateCodec.decode(hex(now)));
    refusesOtherLengths(hex(now), ClusterStateCodec::decode);
  }

  @Test
  void gatewaysHaveTheirOwnCommandsAndAreInTheStateOnceThereIsOne() {
    ClusterCommand.PutStore gateway = new ClusterCommand.PutStore(5, PUT.addresses(), PUT.labels(), true);
    pinned("01 11 0000000000000005" + STORE, gateway);
    pinned("01 12 0000000000000005" + STORE + "02 6b76 0000000000000003",
        new ClusterCommand.PutNamedStore(gateway, "kv", 3));
    ClusterState before = ClusterState.EMPTY.apply(new ClusterCommand.PutNamedStore(PUT, "kv", 0)).state()
        .apply(new ClusterCommand.ChangeLife(5, StoreLife.SERVING)).state();
    ClusterState after = ClusterState.EMPTY.apply(new ClusterCommand.PutNamedStore(gateway, "kv", 0)).state();
    String now = HexFormat.of().formatHex(ClusterStateCodec.encode(after));
    assertEquals("06" + HexFormat.of().formatHex(ClusterStateCodec.encode(before)).substring(2) + "0000000001", now);
    assertEquals(after, ClusterStateCodec.decode(hex(now)));
    refusesOtherLengths(hex(now), ClusterStateCodec::decode);
  }

  @Test
  void growthAndHeldReplicasAreInTheStateFromTheirClusterVersionOn() {
    pinned("01 15 0000000000000002", new ClusterCommand.EndHold(2));
    ClusterCommand second = new ClusterCommand.PutStore(6, new StoreAddresses("b", "", ""), PUT.labels());
    ClusterCommand lower = new ClusterCommand.Configure(0, Map.of(PlacementSetting.REPLICAS, 1L));
    ClusterState old = ClusterState.founded(1).apply(PUT).state().apply(second).state();
    ClusterState grown = old.apply(new ClusterCommand.RaiseVersion(13, new TreeSet<>(List.of(5L, 6L)))).state();
    assertEquals(2, ClusterStateCodec.encode(ClusterState.EMPTY.apply(PUT).state().apply(second).state().apply(lower)
        .state())[0]);
    Map.of(grown, "01 0000000000000000 00 0000", grown.apply(lower).state(), "00 0000000000000001 02 0001 00 00 02")
        .forEach((state, end) -> {
          String now = HexFormat.of().formatHex(ClusterStateCodec.encode(state));
          assertTrue(now.startsWith("07") && now.endsWith(end.replace(" ", "")), now);
          assertEquals(state, ClusterStateCodec.decode(hex(now)));
          refusesOtherLengths(hex(now), ClusterStateCodec::decode);
        });
  }

  @Test
  void aStateFromBeforeThereWereBarriersIsRead() {
    String ids = "0000000000000065 0000";
    String rest = "0000000000000002 00 00 00 0000 0000";
    assertEquals(ClusterStateCodec.decode(hex("02" + ids + "00" + rest)),
        ClusterStateCodec.decode(hex("01" + ids + "0000000000000000" + rest)));
  }

  private static void malformed(String reason, Executable decode) {
    String said = assertThrows(MalformedBytes.class, decode).getMessage();
    assertTrue(said.contains(reason), said);
  }

  @Test
  void aCommandWhoseValuesBreakTheirRulesIsMalformed() {
    pinned("01 14 00000001 026162 00", new ClusterCommand.PinBoundaries(List.of(Bytes.utf8("ab")), false));
    String put = "01 01 0000000000000005";
    Map.of("01 63", "of kind 99",
        put + "00 00 00 00", "without an address",
        put + "8002" + "61".repeat(256) + "00 00 00", "longer than 255",
        put + "0161 00 00 02 0161 0162 0161 0163", "label is named twice",
        put + "0161 00 00 01 0161 00", "value of label a",
        "01 0e 0002 0002 0000000000000005 0000000000000005", "id is there twice",
        "01 14 ffffffff 01", "-1 keys",
        "01 08" + RULE.replace("02 01 01", "09 01 01"), "role 9",
        "01 08" + RULE.replace("7a6f6e65 01", "7a6f6e65 09"), "test 9",
        "01 08" + RULE.replace("0007", "ffff"), "priority")
        .forEach((text, reason) -> malformed(reason, () -> ClusterCommandCodec.decode(hex(text))));
  }

  @Test
  void aStateWhoseValuesBreakTheirRulesIsMalformed() {
    String head = "0000000000000065 0000 00 0000000000000002";
    String version = "0000000000000005 0002 00";
    Map.of("00", "of version 0",
        "08", "of version 8",
        "02" + head + "01 0001 00 00 00 0000 0000", "replicas must be",
        "02" + head + "00 00 02 08 08 0000 0000", "scheduler is named twice",
        "02" + head + "00 00 00 0002" + RULE + RULE + "0000", "a rule is there twice",
        "03" + head + "00 00 00 0000 0000 0002 0002" + version + version, "version of a store is there twice")
        .forEach((text, reason) -> malformed(reason, () -> ClusterStateCodec.decode(hex(text))));
  }
}
