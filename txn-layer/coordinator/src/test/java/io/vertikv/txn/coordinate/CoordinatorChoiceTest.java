package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.RegionLeader;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The choice at store 1. Region n has the keys that begin with byte n. */
class CoordinatorChoiceTest {
  private final RouteCache routes = new RouteCache();
  private final CoordinatorChoice choice = new CoordinatorChoice(1, _ -> null, routes);
  private long term;

  private void lead(long... storeByRegion) {
    term++;
    routes.put(IntStream.range(0, storeByRegion.length).mapToObj(i -> new RegionRoute(i + 1,
        new KeyRange(unit(i).array(), unit(i + 1).array()), new RegionEpoch(1, 1), storeByRegion[i],
        List.of(1L, 2L, 3L), term)).toList());
  }

  private static Bytes unit(int region) { return Bytes.of(new byte[]{(byte) region}); }

  private Bytes chosen(int... regions) {
    return choice.unitOfCoordinator(units(regions));
  }

  @Test
  void theMainStoreCoordinatesIfItLeadsHalfOfTheUnits() {
    lead(1, 3, 2, 2, 2, 2, 2, 2);

    assertEquals(unit(2), chosen(2, 3));
    assertEquals(unit(5), chosen(0, 5));
    assertNull(chosen(0, 1, 5));
  }

  @Test
  void withSpreadLeadersOnlyTheSoleLeaderOfManyRegionsCoordinates() {
    lead(1, 2, 3, 1, 2, 3, 1, 2, 3, 1, 2, 3);

    assertNull(chosen(1, 4));
    assertNull(chosen(1, 1, 4, 4));
    assertNull(chosen(1, 4, 7, 10, 2));
    assertEquals(unit(1), chosen(1, 4, 7, 10));
    assertNull(chosen(0, 3, 6, 9));
  }

  private static List<Bytes> units(int... regions) {
    return IntStream.of(regions).mapToObj(CoordinatorChoiceTest::unit).toList();
  }

  @Test
  void withFewSpreadRegionsTheLeaderWithTheLowestIdCollects() {
    lead(3, 2, 3, 2, 3, 2);
    assertTrue(choice.hasFewSpreadRegions());
    assertEquals(routes.find(unit(1).array()), choice.regionOfCollector(false));

    lead(3, 2, 1, 3, 2, 1);
    assertTrue(choice.isOwnStore(choice.regionOfCollector(false).leaderStore()));

    lead(3, 3, 3, 3, 3, 2);
    assertFalse(choice.hasFewSpreadRegions());
    assertNull(choice.regionOfCollector(false));

    lead(IntStream.range(0, 65).mapToLong(region -> 2 + region % 2).toArray());
    assertNull(choice.regionOfCollector(false));
  }

  @Test
  void againstConflictsManyRegionsHaveACollectorButNotManyStores() {
    lead(IntStream.range(0, 100).mapToLong(region -> 2 + region % 5).toArray());
    assertEquals(2, choice.regionOfCollector(true).leaderStore());

    lead(IntStream.range(0, 100).mapToLong(region -> 2 + region % 7).toArray());
    assertNull(choice.regionOfCollector(true));
  }

  @Test
  void theChoiceFollowsTheLeaders() {
    lead(1, 1, 1, 1);
    assertNull(chosen(0, 1));
    lead(3, 3, 3, 3);
    assertEquals(unit(0), chosen(0, 1));
  }

  @Test
  void thereIsNoCollectorWhileNoLeaderIsKnown() {
    lead(0, 0, 0, 0);
    assertNull(choice.regionOfCollector(true));
  }

  @Test
  void thereIsNoCollectorOnceTheReplicaHereKnowsAnotherLeaderThanTheRoute() {
    RegionLeader view = new RegionLeader();
    CoordinatorChoice informed = new CoordinatorChoice(1,
        region -> new LocalReplica(region, 1, null, null, null, null, view), routes);
    lead(2, 3, 2, 3);
    view.is(2);
    assertEquals(2, informed.regionOfCollector(false).leaderStore());
    view.is(3);
    assertNull(informed.regionOfCollector(false));
  }
}
