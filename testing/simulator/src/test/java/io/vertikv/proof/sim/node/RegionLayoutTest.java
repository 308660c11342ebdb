package io.vertikv.proof.sim.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.ledger.FoundedRegion;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegionLayoutTest {
  /** The last size has more regions than there are slots. */
  @ParameterizedTest
  @CsvSource({"3, 1", "5, 7", "100, 20000"})
  void regionsCoverTheKeysAndAreSpreadEvenlyOverEachZone(int stores, int count) {
    ClusterSize size = new ClusterSize(stores, count);
    List<FoundedRegion> regions = RegionLayout.spread(size);
    assertEquals(count, regions.stream().map(FoundedRegion::id).distinct().count());
    assertEquals(StoreGroups.FIRST_REGION, regions.getFirst().id());
    assertEquals(Set.of(1L, 2L, 3L), Set.copyOf(regions.getFirst().stores()));

    byte[] end = new byte[0];
    int[] replicas = new int[stores + 1];
    for (FoundedRegion region : regions) {
      KeyRange range = region.record().range();
      assertArrayEquals(end, range.start());
      assertTrue(range.unbounded() || Arrays.compareUnsigned(range.start(), range.end()) < 0);
      end = range.end();
      assertEquals(List.of(0L, 1L, 2L), region.stores().stream().map(store -> store % ClusterSize.ZONES).toList());
      for (long store : region.stores()) replicas[(int) store]++;
    }
    assertEquals(0, end.length);

    for (int zone = 0; zone < ClusterSize.ZONES; zone++) {
      IntSummaryStatistics held = size.storesIn(zone).stream().mapToInt(store -> replicas[store.intValue()])
          .summaryStatistics();
      assertTrue(held.getMax() - held.getMin() <= 1, held::toString);
    }
  }
}
