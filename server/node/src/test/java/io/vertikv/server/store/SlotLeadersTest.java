package io.vertikv.server.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.SlotSpan;
import io.vertikv.resp.cluster.ClusterMap.Range;
import io.vertikv.resp.cluster.SlotTable;
import io.vertikv.server.cluster.ClientAddress;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.Succession.Plan;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlotLeadersTest {
  private static final byte[] EDGE = {};
  private static final byte[] SLOT_100 = RedisKeys.slot(0, 100).start();
  private static final byte[] INSIDE_SLOT_100 = RedisKeys.databaseFrom(0, 100, 5).start();
  private static final byte[] SLOT_101 = RedisKeys.slot(0, 101).start();

  private final RouteCache routes = new RouteCache();
  private final SlotLeaders slots = new SlotLeaders(StoreMembership.alone("c"), new ClientAddress("host", 6379, 0));

  private static RegionRoute route(long region, byte[] start, byte[] end, long version, long leader) {
    return new RegionRoute(region, new KeyRange(start, end), new RegionEpoch(version, 1), leader, List.of(leader));
  }

  private static Range range(int first, int last, long leader) { return new Range(first, last, leader, List.of()); }

  private void put(RegionRoute... told) { routes.put(List.of(told)); }

  private void assertMap(long epoch, Range... ranges) {
    slots.look(routes.map(), _ -> true, Plan.SPREAD);
    assertEquals(List.of(ranges), slots.map().ranges());
    assertEquals(epoch, slots.map().epoch());
  }

  @Test
  void theSlotsAndTheEpochFollowSplitsLeadersAndMerges() {
    assertMap(0);
    put(route(1, EDGE, EDGE, 1, 1));
    assertMap(1, range(0, 16_383, 1));
    put(route(1, EDGE, SLOT_100, 2, 1));
    assertMap(2, range(0, 99, 1));
    put(route(2, SLOT_100, INSIDE_SLOT_100, 2, 1), route(3, INSIDE_SLOT_100, SLOT_101, 2, 3),
        route(4, SLOT_101, EDGE, 2, 1));
    assertMap(8, range(0, 99, 1), range(100, 100, 3), range(101, 16_383, 1));
    put(route(2, SLOT_100, INSIDE_SLOT_100, 2, 2));
    put(route(3, INSIDE_SLOT_100, SLOT_101, 2, 4));
    assertMap(8, range(0, 99, 1), range(100, 100, 4), range(101, 16_383, 1));
    assertMap(8, range(0, 99, 1), range(100, 100, 4), range(101, 16_383, 1));
    put(route(2, SLOT_100, EDGE, 9, 2));
    assertMap(11, range(0, 99, 1), range(100, 16_383, 2));
    put(route(2, SLOT_100, EDGE, 9, 3).inTerm(6));
    assertMap(17, range(0, 99, 1), range(100, 16_383, 3));
  }

  private static byte[] quarter(int slot, int quarter) {
    return RedisKeys.databaseFrom(0, slot, quarter * SlotSpan.POSITIONS / 4).start();
  }

  @Test
  void aSlotBelongsToTheStoreThatLeadsMostOfItInAllItsRegions() {
    put(route(1, EDGE, quarter(100, 1), 1, 1), route(2, quarter(100, 1), quarter(100, 2), 1, 2),
        route(3, quarter(100, 2), quarter(100, 3), 1, 3), route(4, quarter(100, 3), quarter(101, 3), 1, 2));
    assertMap(4, range(0, 99, 1), range(100, 101, 2));
    assertFalse(slots.map().slots().at(100).leadsAll());
    put(route(1, EDGE, quarter(100, 1), 1, 2), route(3, quarter(100, 2), quarter(100, 3), 1, 2));
    assertMap(4, range(0, 101, 2));
    assertTrue(slots.map().slots().at(100).leadsAll());
    assertFalse(slots.map().slots().at(101).leadsAll());
  }

  @Test
  void afterAnyChangesTheSlotsAreThoseOfANodeThatHasJustStarted() {
    Random random = new Random(3);
    for (int version = 1; version < 300; version++) {
      int from = random.nextInt(60);
      int to = from + 1 + random.nextInt(9);
      put(route(1 + random.nextInt(30), quarter(from / 4, from % 4), quarter(to / 4, to % 4), version,
          1 + random.nextInt(3)));
      if (random.nextBoolean()) continue;
      slots.look(routes.map(), _ -> true, Plan.SPREAD);
      RouteSlots fresh = new RouteSlots();
      fresh.follow(routes.map());
      for (int slot = 0; slot < 20; slot++) assertEquals(fresh.table().at(slot), slots.map().slots().at(slot));
    }
  }

  /** One list of 16,384 ranges would take 65,536 bytes without the ranges. */
  @ParameterizedTest
  @ValueSource(ints = {16, 16_384})
  void aNewLeaderAllocatesLittleAndNoChangeKeepsTheTable(int regions) {
    IntFunction<byte[]> start = region -> quarter(region * (16_384 / regions), 1);
    routes.put(
        IntStream.range(0, regions).mapToObj(i -> route(i, start.apply(i), start.apply(i + 1), 1, 1 + i % 2)).toList());
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long bytes = 0;
    // The first rounds link lambdas and streams.
    for (int leader = 3; leader < 6; leader++) {
      put(route(7, start.apply(7), start.apply(8), 1, leader));
      long before = threads.getCurrentThreadAllocatedBytes();
      slots.look(routes.map(), _ -> true, Plan.SPREAD);
      bytes = threads.getCurrentThreadAllocatedBytes() - before;
    }
    assertTrue(bytes < 40_000, bytes + " bytes");
    SlotTable table = slots.map().slots();
    assertEquals(5, table.at(7 * (16_384 / regions)).leader());
    put(route(7, start.apply(7), start.apply(8), 1, 5).inTerm(9));
    slots.look(routes.map(), _ -> true, Plan.SPREAD);
    assertSame(table, slots.map().slots());
  }
}
