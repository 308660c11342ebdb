package io.vertikv.txn.route.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteTreeTest {
  private static RegionRoute route(long region) {
    return new RegionRoute(region, KeyRange.ALL, RegionEpoch.FIRST, 1, List.of());
  }

  private static List<RouteTree> nodes(RouteTree root) {
    List<RouteTree> nodes = new ArrayList<>(List.of(root));
    for (int i = 0; i < nodes.size(); i++) nodes.addAll(nodes.get(i).children());
    return nodes;
  }

  @ParameterizedTest
  @CsvSource({"16, 1", "5000, 3", "500000, 4"})
  void aChangeOfOneRouteCopiesOneNodeOfEachLevel(int count, int levels) {
    List<RegionRoute> routes = LongStream.range(0, count).mapToObj(RouteTreeTest::route).toList();
    RouteTree before = RouteTree.empty(RouteTree.Order.REGION).with(List.of(), routes);
    RouteChanges change = new RouteChanges(List.of(routes.get(count / 3)), List.of(route(count / 3)));
    RouteTree after = before.with(change.removed(), change.added());
    Set<RouteTree> old = new HashSet<>(nodes(before));
    assertEquals(levels, nodes(after).stream().filter(node -> !old.contains(node)).count());
    assertEquals(change, after.changesSince(before));
  }

  @Test
  void aTreeWhoseRoutesAreAllRemovedIsEmpty() {
    List<RegionRoute> routes = LongStream.range(0, 100).mapToObj(RouteTreeTest::route).toList();
    RouteTree tree = RouteTree.empty(RouteTree.Order.REGION).with(List.of(), routes).with(routes, List.of());
    assertEquals(0, tree.count());
    assertNull(tree.region(1));
  }
}
