package io.vertikv.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.cache.RouteCache;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RemoteRoutesTest {
  private static final int REGIONS = 3_000;

  private final RouteCache routes = new RouteCache();
  private final Set<Long> reached = new HashSet<>(Set.of(1L, 2L, 3L));
  private final Set<Long> held = new HashSet<>();
  private final List<KeyRange> asked = new ArrayList<>();
  private final RemoteRoutes remote = new RemoteRoutes(4, routes, this::replica, (range, done) -> {
    asked.add(range);
    done.accept(List.of());
  }, reached::contains, () -> {});
  private int visited;

  private LocalReplica replica(long region) {
    visited++;
    return held.contains(region) ? new LocalReplica(region, 4, null, null, null, null, null) : null;
  }

  private static byte[] key(int number) {
    return number % REGIONS == 0 ? new byte[0] : ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  private static KeyRange range(int from, int to) { return new KeyRange(key(from), key(to)); }

  private static RegionRoute route(int region, long leader) {
    return new RegionRoute(region, range(region, region + 1), RegionEpoch.FIRST, leader, List.of(1L, 2L, 3L));
  }

  private List<KeyRange> look() {
    asked.clear();
    remote.look();
    return asked;
  }

  @BeforeEach
  void threeStoresLeadInTurn() {
    routes.put(IntStream.range(0, REGIONS).mapToObj(region -> route(region, 1 + region % 3)).toList());
  }

  @Test
  void aLookVisitsNoRouteWhileAllLeadersAreReached() {
    for (long region = 0; region < REGIONS; region++) held.add(region);
    routes.put(List.of(route(5, 4)));
    assertEquals(List.of(), look());
    assertTrue(remote.leadersReached());
    assertEquals(0, visited);
  }

  @Test
  void aRouteThatNamesThisStoreWithoutAReplicaIsAskedForIfNoLeaderIsReached() {
    routes.put(List.of(new RegionRoute(0, KeyRange.ALL, new RegionEpoch(2, 1), 4, List.of(4L))));
    assertEquals(List.of(KeyRange.ALL), look());
  }

  @Test
  void theLastRegionWithNeitherAReachableLeaderNorAReplicaHereIsAskedFor() {
    reached.removeAll(Set.of(1L, 2L));
    assertEquals(List.of(range(2_998, 2_999)), look());
    held.add(2_998L);
    assertEquals(List.of(range(2_997, 2_998)), look());
    routes.put(List.of(route(2_997, 3)));
    assertEquals(List.of(range(2_995, 2_996)), look());
    assertTrue(remote.leadersReached());
  }

  @Test
  void aGapIsAskedForFirst() {
    reached.remove(1L);
    routes.put(List.of(new RegionRoute(7, range(9, 10), new RegionEpoch(2, 1), 2, List.of(2L))));
    assertEquals(List.of(range(7, 8)), look());
  }

  @Test
  void aStoreThatHasLostItsLastRegionDoesNotCountAsAReachedLeader() {
    reached.retainAll(Set.of(3L));
    look();
    routes.put(List.of(new RegionRoute(0, KeyRange.ALL, new RegionEpoch(2, 1), 1, List.of(1L))));
    assertEquals(List.of(KeyRange.ALL), look());
    assertFalse(remote.leadersReached());
  }
}
