package io.vertikv.placement.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.report.Leadership;
import io.vertikv.placement.report.LedRegion;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionFlow;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.placement.topology.RegionTable;
import io.vertikv.placement.topology.StoreTable;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.region.RegionEpoch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RouteStreamTest {
  private static final long TERM = 7;
  private static final RegionPeers PEERS = RegionPeers.of(new RegionPeer(1, 1, PeerRole.VOTER),
      new RegionPeer(2, 2, PeerRole.VOTER));

  private final RegionTable regions = new RegionTable(new StoreTable(), RegionSlots.NONE);
  private final RouteStream stream = new RouteStream(TERM, regions.routeLog());
  private final List<PlacementAnswer> answers = new ArrayList<>();
  private PlacementRequest.Routes next = new PlacementRequest.Routes(0, 0);
  private int keyPadding;

  private Bytes key(int number) { return new ByteWriter().u32(number).raw(new byte[keyPadding]).toBytes(); }

  private LedRegion report(int region, int end, long version, long leader, long term) {
    RegionDescriptor descriptor = new RegionDescriptor(region, key(region), key(end), new RegionEpoch(version, 1),
        PEERS);
    regions.admit(new RegionReport(descriptor, new Leadership(leader, term), new RegionSize(0, 0), RegionFlow.NONE,
        PeerHealth.GOOD), 0, 0);
    return new LedRegion(descriptor, leader, term);
  }

  private void reportAll(int count) {
    for (int region = 1; region <= count; region++) report(region, region + 1, 1, 1, 5);
  }

  private void ask() { stream.asked(next, 0, answers::add); }

  private List<LedRegion> answer() {
    PlacementAnswer.Routes page = assertInstanceOf(PlacementAnswer.Routes.class, answers.removeFirst());
    next = new PlacementRequest.Routes(page.term(), page.position());
    return page.regions();
  }

  /** Reads pages until a request waits, and returns their sizes. */
  private List<Integer> catchUp() {
    List<Integer> pages = new ArrayList<>();
    for (ask(); !answers.isEmpty(); ask()) pages.add(answer().size());
    return pages;
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 20_000})
  void aChangeCostsAStoreOneAnswerWithOneRegion(int count) {
    reportAll(count);
    catchUp();
    reportAll(count);
    stream.answerDue(1);
    assertEquals(List.of(), answers, "reports without a change");
    LedRegion moved = report(3, 4, 1, 2, 6);
    stream.answerDue(1);
    assertEquals(List.of(moved), answer());
    assertEquals(List.of(), catchUp());
  }

  @Test
  void aStoreThatIsBehindGetsOnlyTheLastChangeOfEachRegionThatStillExists() {
    reportAll(4);
    ask();
    answer();
    for (int term = 6; term < 100; term++) report(1, 2, 1, 1 + term % 2, term);
    report(3, 4, 1, 2, 6);
    LedRegion merged = report(2, 4, 2, 1, 5);
    LedRegion electedAgain = report(1, 2, 1, 2, 101);
    ask();
    assertEquals(List.of(merged, electedAgain), answer());
    assertEquals(3, regions.routeLog().after(0).size());
  }

  @Test
  void aPositionOfAnotherTermBeginsAgainInPages() {
    reportAll(2_500);
    next = new PlacementRequest.Routes(TERM - 1, 2_500);
    assertEquals(List.of(1_024, 1_024, 452), catchUp());
  }

  @Test
  void longKeysMakePagesShorter() {
    keyPadding = 1 << 17;
    reportAll(10);
    assertEquals(List.of(4, 4, 2), catchUp());
  }

  @Test
  void aWaitingRequestIsAnsweredAfterItsTimeAndWhenTheTermEnds() {
    reportAll(2);
    catchUp();
    stream.answerDue(PlacementRequest.Routes.WAIT_MILLIS - 1);
    assertTrue(answers.isEmpty());
    stream.answerDue(PlacementRequest.Routes.WAIT_MILLIS);
    assertEquals(List.of(), answer());
    ask();
    stream.end();
    assertEquals(List.of(new PlacementAnswer.Elsewhere(0)), answers);
  }

  @Test
  void aRequestBeyondThoseThatMayWaitIsAnsweredAtOnceWithoutChanges() {
    reportAll(1);
    catchUp();
    for (int waiting = 1; waiting < 4_096; waiting++) ask();
    assertEquals(List.of(), answers);
    ask();
    assertEquals(List.of(), answer());
  }
}
