package io.vertikv.server.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.server.cluster.ClientAddress;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.Succession.Plan;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Which of three nodes answers cluster clients for all keys. They began to serve in the order of their stores. */
class SeniorityTest {
  private static final List<RegionRoute> ROUTES = List
      .of(new RegionRoute(1, KeyRange.ALL, new RegionEpoch(1, 1), 3, List.of(1L, 2L, 3L)));

  private final RouteCache routes = new RouteCache();
  private final Map<Long, ClientAddress> announced = new HashMap<>();
  private final List<SlotLeaders> nodes = List.of(start(1), start(2), start(3));
  private Plan plan = Plan.SPREAD;

  private SlotLeaders start(long store) {
    StoreMembership member = new StoreMembership("c", new StoreIdentity(1, store, 1), new TreeSet<>(Set.of(1L, 2L, 3L)),
        Map::of, listener -> {}, departed -> {},
        new StoreMembership.Clients(() -> announced, at -> announced.put(store, at)),
        StoreMembership.alone("c").authentication(), false);
    ClientAddress address = new ClientAddress("host" + store, 6379, 0);
    SlotLeaders node = new SlotLeaders(member, address);
    node.openTo(address.with(5000, 100 * store));
    return node;
  }

  /** The senior as each node sees it. @param cutOff 0: none */
  private List<Long> seniors(long cutOff) {
    routes.put(ROUTES);
    List<Long> seniors = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      long self = i + 1;
      nodes.get(i).look(routes.map(), other -> self != cutOff && other != cutOff, plan);
      seniors.add(nodes.get(i).map().senior().store());
    }
    return seniors;
  }

  @Test
  void aSeniorThatWasCutOffStaysBehindItsSuccessor() {
    assertEquals(List.of(1L, 1L, 1L), seniors(0));
    assertEquals(List.of(1L, 2L, 2L), seniors(1));
    assertEquals(List.of(2L, 2L, 2L), seniors(0));
  }

  @Test
  void aNodeThatWasCutOffDoesNotBecomeTheSenior() {
    seniors(0);
    assertEquals(List.of(1L, 1L, 3L), seniors(3));
    assertEquals(List.of(1L, 1L, 1L), seniors(0));
  }

  private List<Long> masters(long cutOff) {
    seniors(cutOff);
    return nodes.stream().map(node -> node.map().master().store()).toList();
  }

  @Test
  void sentinelsMasterFollowsTheLeadingStoreAndTheSeniorDoesNot() {
    assertEquals(List.of(1L, 1L, 1L), masters(0));
    plan = new Plan(3, 2);
    assertEquals(List.of(3L, 3L, 3L), masters(0));
    assertEquals(List.of(2L, 2L, 3L), masters(3));
    plan = new Plan(2, 3).spread();
    assertEquals(List.of(2L, 2L, 2L), masters(0));
    assertEquals(List.of(1L, 2L, 1L), masters(2));
    assertEquals(List.of(1L, 1L, 1L), seniors(0));
  }

  @Test
  void aSeniorThatStopsIsSucceededAtOnce() {
    seniors(0);
    nodes.getFirst().close();
    assertEquals(List.of(1L, 2L, 2L), seniors(0));
  }
}
