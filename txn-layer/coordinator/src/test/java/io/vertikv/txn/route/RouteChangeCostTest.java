package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteMap;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts what a change of routes costs the cache and a router. A change, and the search for it, copy the entries of each node that
 * they visit, so the allocated bytes bound the visited nodes.
 */
class RouteChangeCostTest {
  private static final int CHANNELS = 2_500;
  private static final int CHANGES = 20;
  private static final int LOOKUPS = 20_000;
  /** An array of 5,000 routes with the heads of their bounds would be 100,000 bytes. */
  private static final long CHANGE_BYTES_MAX = 50_000;
  private static final List<Long> STORES = List.of(1L, 2L, 3L);

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final RegionsCluster cluster = new RegionsCluster(RouteCluster.keeping(1, 2 * CHANNELS));
  private int regions;

  private RegionRoute route(long region, int from, int to, long version, long leader) {
    return new RegionRoute(region, new KeyRange(key(from), key(to)), new RegionEpoch(version, 1), leader, STORES);
  }

  private byte[] key(int number) {
    return number == 0 || number == 2 * regions ? new byte[0] : ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  /** The router adopts the routes, and opens a channel to the region. */
  private void use(long region) {
    cluster.router.whereLed(region).submit(Note.read(""));
  }

  @Test
  void aChangeAmong5000RoutesVisitsOnlyItsChannelsAndNodes() { countChanges(5_000); }

  @Test
  @Tag("slow")
  void aChangeAmong500000RoutesVisitsOnlyItsChannelsAndNodes() { countChanges(500_000); }

  private void countChanges(int count) {
    regions = count;
    // Region n has the keys 2n and 2n + 1.
    cluster.cache.put(IntStream.range(0, count).mapToObj(n -> route(n, 2 * n, 2 * n + 2, 2, 2)).toList());
    for (int i = 0; i < CHANNELS; i++) use((long) i * count / CHANNELS);
    long bytes = 0;
    // The first round links lambdas and streams.
    for (int i = 0; i <= CHANGES; i++) {
      int n = i * 100 * (count / CHANNELS);
      long newLeader = bytesOf(route(n, 2 * n, 2 * n + 2, 2, 3));
      long split = bytesOf(route(n, 2 * n, 2 * n + 1, 3, 3), route(count + i, 2 * n + 1, 2 * n + 2, 3, 3));
      long merge = bytesOf(route(n, 2 * n, 2 * n + 2, 4, 3));
      if (i > 0) bytes += newLeader + split + merge;
    }
    assertTrue(bytes / (3 * CHANGES) < CHANGE_BYTES_MAX, bytes / (3 * CHANGES) + " bytes for a change");
    assertLookupsAllocateNothing(cluster.cache.map());
  }

  /** @param told routes of which only the first has a channel */
  private long bytesOf(RegionRoute... told) {
    long updated = cluster.router.channelsUpdated();
    long before = threads.getCurrentThreadAllocatedBytes();
    cluster.cache.put(List.of(told));
    use(told[0].region());
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertEquals(1, cluster.router.channelsUpdated() - updated);
    assertNull(cluster.cache.unknown());
    return bytes;
  }

  private void assertLookupsAllocateNothing(RouteMap map) {
    byte[] key = key(regions);
    long found = 0;
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < LOOKUPS; i++) found += map.region(map.find(key).region()).region();
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertEquals((long) LOOKUPS * regions / 2, found);
    assertTrue(bytes < LOOKUPS, bytes + " bytes");
  }
}
