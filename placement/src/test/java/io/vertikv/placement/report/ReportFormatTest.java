package io.vertikv.placement.report;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.region.RegionEpoch;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportFormatTest {
  private static final RegionPeers PEERS = RegionPeers.of(new RegionPeer(11, 1, PeerRole.VOTER),
      new RegionPeer(12, 2, PeerRole.LEARNER));
  private static final RegionDescriptor REGION = new RegionDescriptor(7, Bytes.utf8("a"), Bytes.EMPTY,
      new RegionEpoch(3, 4), PEERS);

  private static byte[] hex(String text) { return HexFormat.of().parseHex(text.replace(" ", "")); }

  private static void refusesOtherLengths(byte[] whole, Function<byte[], ?> decode) {
    for (int length = 0; length <= whole.length + 1; length++) {
      byte[] other = Arrays.copyOf(whole, length);
      if (length != whole.length) assertThrows(MalformedBytes.class, () -> decode.apply(other), "length " + length);
    }
  }

  @Test
  void theRegionReportsBytesArePinned() {
    RegionReport report = new RegionReport(REGION, new Leadership(11, 5), new RegionSize(300, 2),
        new RegionFlow(new Traffic(1, 2), new Traffic(3, 4), 1000, List.of(new LoadBucket(Bytes.utf8("b"), 9))),
        new PeerHealth(List.of(), List.of(12L)));
    String text = "01 0000000000000007 01 61 00 0000000000000003 0000000000000004 02"
        + "000000000000000b 0000000000000001 01 000000000000000c 0000000000000002 02"
        + "000000000000000b 0000000000000005 ac02 02 01 02 03 04 e807 01 01 62 09 00 01 000000000000000c";
    assertArrayEquals(hex(text), ReportCodec.encode(report),
        () -> HexFormat.of().formatHex(ReportCodec.encode(report)));
    assertEquals(report, ReportCodec.regionReport(hex(text)));
    refusesOtherLengths(hex(text), ReportCodec::regionReport);
    RegionReport ofOneKey = new RegionReport(REGION, report.leader(), new RegionSize(300, 2, true), report.flow(),
        report.health());
    assertArrayEquals(hex("02" + text.substring(2)), ReportCodec.encode(ofOneKey));
    assertEquals(ofOneKey, ReportCodec.regionReport(ReportCodec.encode(ofOneKey)));
    RegionFlow flow = report.flow();
    RegionReport busy = report.with(new RegionFlow(flow.read(), flow.write(), 1000, flow.buckets(), 600));
    assertArrayEquals(hex(text + "d804"), ReportCodec.encode(busy));
    assertEquals(busy, ReportCodec.regionReport(hex(text + "d804")));
    assertThrows(MalformedBytes.class,
        () -> ReportCodec
            .regionReport(hex(text.replace("000000000000000b 0000000000000005", "000000000000000c 0000000000000005"))),
        "a learner cannot lead");
  }

  @Test
  void theStoreReportsBytesArePinned() {
    StoreReport report = new StoreReport(3, new StoreReport.Disk(300, 100, 200), 4, 2,
        new StoreReport.Condition(80, 1));
    String text = "01 0000000000000003 ac02 64 c801 04 02 50 01";
    assertArrayEquals(hex(text), ReportCodec.encode(report));
    assertEquals(report, ReportCodec.storeReport(hex(text)));
    refusesOtherLengths(hex(text), ReportCodec::storeReport);
    StoreReport loops = new StoreReport(3, report.disk(), 4, 2, new StoreReport.Condition(80, 1, 16));
    assertArrayEquals(hex(text + "10"), ReportCodec.encode(loops));
    assertEquals(loops, ReportCodec.storeReport(hex(text + "10")));
    assertThrows(MalformedBytes.class, () -> ReportCodec.storeReport(hex(text.replace(" 50 ", " 65 "))));
  }

  @Test
  void theUsageFollowsTheLoopsOfAStoreReport() {
    StoreReport report = new StoreReport(3, new StoreReport.Disk(300, 100, 200), 4, 2,
        new StoreReport.Condition(80, 1, 1, new StoreUsage(1000, 5, 6, new Traffic(7, 300))));
    String text = "01 0000000000000003 ac02 64 c801 04 02 50 01 01 e807 05 06 07 ac02";
    assertArrayEquals(hex(text), ReportCodec.encode(report));
    assertEquals(report, ReportCodec.storeReport(hex(text)));
    for (String wrong : List.of(text.replace("e807", "e907"), text.replace(" 07 ac02", ""), text + "00"))
      assertThrows(MalformedBytes.class, () -> ReportCodec.storeReport(hex(wrong)));
  }

  @Test
  void peersOfAJointPhaseAreReadFromTheMembership() {
    Membership joint = new Membership(PeerSet.of(1, 2, 4), PeerSet.of(1, 2, 3, 5), PeerSet.of(6), PeerSet.of(5));
    RegionPeers peers = RegionPeers.of(joint,
        PeerAddresses.of(Map.of(1L, 10L, 2L, 20L, 3L, 30L, 4L, 40L, 5L, 50L, 6L, 60L)));
    assertEquals("1@10 2@20 3@30:outgoing 4@40:incoming 5@50:demoting 6@60:learner", peers.toString());
    assertEquals("1@10 2@20 4@40 5@50:learner 6@60:learner", peers.afterJoint().toString());
    assertEquals(3, peers.voters());
  }

  private static void malformed(String reason, Executable decode) {
    String said = assertThrows(MalformedBytes.class, decode).getMessage();
    assertTrue(said.contains(reason), said);
  }

  @ParameterizedTest
  @CsvSource({"0000000000000007, 0000000000000000, region 0", "01 61 00, 01 61 01 61, is empty",
      "04 02 000000000000000b, 04 00 000000000000000b, without peers",
      "04 02 000000000000000b, 04 41 000000000000000b, 65 peers",
      "02 000000000000000b, 02 0000000000000000, peer 0", "0000000000000001 01, 0000000000000000 01, on store 0",
      "0000000000000001 01, 0000000000000001 09, role 9", "01 000000000000000c, 01 000000000000000b, peer twice",
      "ac02, ffffffffffffffffff01, negative size", "ad02, ffffffffffffffffff01, negative size",
      "ae02, ffffffffffffffffff01, negative traffic", "af02, ffffffffffffffffff01, negative traffic",
      "e807, ffffffffffffffffff01, negative interval", "d804, ffffffffffffffffff01, negative interval",
      "b002, ffffffffffffffffff01, negative load", "01 63, 01 62, out of order"})
  void aRegionReportWithAnImpossibleValueIsMalformed(String right, String wrong, String reason) {
    String text = "01 0000000000000007 01 61 00 0000000000000003 0000000000000004 02 "
        + "000000000000000b 0000000000000001 01 000000000000000c 0000000000000002 02 "
        + "000000000000000b 0000000000000005 ac02 ad02 ae02 af02 03 04 e807 02 01 62 b002 01 63 01 00 00 d804";
    assertEquals(REGION, ReportCodec.regionReport(hex(text)).region());
    malformed(reason, () -> ReportCodec.regionReport(hex(text.replace(right, wrong))));
  }

  @ParameterizedTest
  @CsvSource({"0000000000000003, 0000000000000000, of store 0", "ac02, ffffffffffffffffff01, negative disk",
      "64, ffffffffffffffffff01, negative disk", "c801, ffffffffffffffffff01, negative disk",
      "04, ffffffffffffffffff01, a count of -1", "04, 8080808008, a count of 2147483648", "50, 00, slow score 0"})
  void aStoreReportWithAnImpossibleValueIsMalformed(String right, String wrong, String reason) {
    String text = "01 0000000000000003 ac02 64 c801 04 02 50 01";
    malformed(reason, () -> ReportCodec.storeReport(hex(text.replace(right, wrong))));
  }

  @Test
  void noReportIsMadeOfImpossibleValues() {
    StoreReport.Disk disk = new StoreReport.Disk(3, 1, 2);
    RegionPeer[] crowd = LongStream.rangeClosed(1, Membership.PEERS_MAX + 1)
        .mapToObj(id -> new RegionPeer(id, id, PeerRole.VOTER)).toArray(RegionPeer[]::new);
    List<LoadBucket> buckets = IntStream.rangeClosed(0, RegionFlow.BUCKETS_MAX)
        .mapToObj(i -> new LoadBucket(Bytes.utf8("k" + (100 + i)), 1)).toList();
    List<Executable> impossible = List.of(() -> new StoreReport(1, disk, -1, 0, StoreReport.Condition.GOOD),
        () -> new StoreReport(1, disk, 0, -1, StoreReport.Condition.GOOD), () -> new StoreUsage(-1, 0, 0, Traffic.NONE),
        () -> RegionPeers.of(crowd), () -> new RegionFlow(Traffic.NONE, Traffic.NONE, 1, buckets),
        () -> new RegionReport(REGION, new Leadership(12, 1), RegionSize.EMPTY, RegionFlow.NONE, PeerHealth.GOOD),
        () -> new RegionReport(REGION, new Leadership(13, 1), RegionSize.EMPTY, RegionFlow.NONE, PeerHealth.GOOD));
    for (Executable each : impossible) assertThrows(IllegalArgumentException.class, each);
  }

  @Test
  void trafficWithoutAnIntervalIsNoLoadAndBusyTimeAloneIsNotIdle() {
    assertEquals(0, new Traffic(5, 5).loadPerSecond(100, 0));
    assertFalse(new RegionFlow(Traffic.NONE, Traffic.NONE, 1_000, List.of(), 1).isIdle());
  }

  @Test
  void aRegionContainsItsStartAndNoKeyBeforeIt() {
    assertTrue(REGION.contains(REGION.start()));
    assertFalse(REGION.contains(Bytes.EMPTY));
  }
}
