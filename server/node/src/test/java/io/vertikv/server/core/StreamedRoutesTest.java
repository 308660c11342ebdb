package io.vertikv.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.host.PlacementRequest;
import io.vertikv.placement.report.LedRegion;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamedRoutesTest {
  private static final RegionPeers PEERS = RegionPeers.of(new RegionPeer(1, 1, PeerRole.VOTER),
      new RegionPeer(2, 2, PeerRole.VOTER));

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final RouteCache routes = new RouteCache();
  private final List<PlacementRequest> asked = new ArrayList<>();
  private Consumer<PlacementAnswer> waiting;
  private int notified;
  private long position;
  private final StreamedRoutes stream = new StreamedRoutes(loop, (request, _, done) -> {
    asked.add(request);
    waiting = done;
  }, routes, () -> notified++);

  private static LedRegion region(long id, String start, String end, long version, long leader, long term) {
    return new LedRegion(
        new RegionDescriptor(id, Bytes.utf8(start), Bytes.utf8(end), new RegionEpoch(version, 1), PEERS), leader, term);
  }

  private void answer(LedRegion... regions) {
    waiting.accept(new PlacementAnswer.Routes(9, ++position, List.of(regions)));
    loop.elapse(StreamedRoutes.PAUSE_MILLIS);
  }

  private List<Long> regions() { return routes.routes().stream().map(RegionRoute::region).toList(); }

  @BeforeEach
  void oneRegionIsKnown() {
    stream.everySecond();
    answer(region(1, "", "", 1, 1, 5));
  }

  @Test
  void oneRequestIsUnderWayAndAFailedOneIsRepeatedInTheNextSecond() {
    stream.everySecond();
    waiting.accept(new PlacementAnswer.NotNow("no leader"));
    loop.elapse(StreamedRoutes.PAUSE_MILLIS);
    assertEquals(List.of(new PlacementRequest.Routes(0, 0), new PlacementRequest.Routes(9, 1)), asked);
    stream.everySecond();
    assertEquals(List.of(new PlacementRequest.Routes(9, 1)), asked.subList(2, asked.size()));
  }

  @Test
  void anEarlierTermChangesNothing() {
    answer(region(1, "", "", 1, 2, 7));
    answer(region(1, "", "", 1, 1, 6));
    assertEquals(2, routes.map().only().leaderStore());
  }

  @Test
  void thePartsOfASplitReplaceTheOldRouteTogether() {
    answer(region(1, "", "f", 3, 1, 5));
    answer(region(3, "m", "", 3, 1, 1));
    assertEquals(1, routes.map().only().region());
    answer(region(2, "f", "m", 3, 2, 1));
    assertEquals(List.of(1L, 2L, 3L), regions());
    assertEquals(2, notified);
  }

  @Test
  void aPartWithoutALeaderDelaysOnlyItsOwnSplitAndOnlyForSeconds() {
    answer(region(1, "", "m", 2, 1, 5), region(2, "m", "", 2, 1, 1));
    answer(region(3, "f", "m", 3, 1, 1), region(2, "m", "", 2, 2, 2));
    for (int i = 0; i < StreamedRoutes.HOLD_SECONDS; i++) stream.everySecond();
    assertEquals(List.of(1L, 2L), regions());
    assertEquals(2, routes.map().region(2).leaderStore());
    stream.everySecond();
    assertEquals(List.of(3L, 2L), regions());
  }

  @Test
  void aMergedRegionThatIsHeldBackHoldsBackTheRestOfItsNeighbour() {
    answer(region(1, "", "f", 2, 1, 5), region(2, "f", "", 2, 1, 1));
    answer(region(3, "c", "m", 5, 1, 1), region(4, "m", "", 3, 1, 1));
    assertEquals(List.of(1L, 2L), regions());
    answer(region(1, "", "c", 3, 1, 5));
    assertEquals(List.of(1L, 3L, 4L), regions());
    assertNull(routes.unknown());
  }
}
