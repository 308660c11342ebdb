package io.vertikv.placement.topology;

import static io.vertikv.placement.SmallCluster.learner;
import static io.vertikv.placement.SmallCluster.voter;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.store.region.RegionEpoch;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Store 2 has two peers of region 2, of which one is being removed. */
class RegionBagTest {
  private static final RegionEpoch LATER = new RegionEpoch(1, 2);

  private final SmallCluster cluster = new SmallCluster(2);
  private final StoreEntry second = cluster.stores.get(2);

  private void moveAway(long region) {
    cluster.report(region, LATER, 100 * region + 1, PeerHealth.GOOD, voter(100 * region + 1, 1));
  }

  private static List<Long> ids(RegionBag bag) {
    return IntStream.range(0, bag.size()).mapToObj(position -> bag.at(position).id()).sorted().toList();
  }

  @Test
  void twoFollowersOfOneRegionLeaveWithoutAnother() {
    cluster.region(1, 1, 2);
    cluster.report(2, RegionEpoch.FIRST, 201, PeerHealth.GOOD, voter(201, 1), voter(202, 2), learner(203, 2));
    moveAway(1);
    cluster.region(3, 1, 2);
    moveAway(2);
    assertEquals(List.of(3L), ids(second.followers()));
  }

  @Test
  void aLeaderIsNotTakenForTheFollowerThatHasTheSamePlaceInTheOtherBag() {
    cluster.region(1, 2, 1);
    cluster.region(3, 1, 2);
    cluster.report(2, RegionEpoch.FIRST, 203, PeerHealth.GOOD, voter(201, 1), voter(202, 2), voter(203, 2));
    moveAway(1);
    cluster.region(4, 2, 1);
    moveAway(2);
    assertEquals(List.of(4L), ids(second.leaders()));
    assertEquals(List.of(3L), ids(second.followers()));
  }
}
