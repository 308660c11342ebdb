package io.vertikv.placement.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.placement.operator.OperatorKind;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.group.Succession;
import io.vertikv.store.region.RegionEpoch;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeadingStoreChoiceTest {
  private final SmallCluster cluster = new SmallCluster(3);
  private final LeadingStoreChoice choice = new LeadingStoreChoice(Succession.Plan.SPREAD, _ -> 0, cluster.now);

  private long leading() { return choice.choose(cluster.view().stores(), cluster.view()).leading(); }

  @Test
  void theStoreWithMostLeadersIsChosenIfAllStoresAreDistant() {
    cluster.region(1, 2, 1, 3);
    choice.distant(Set.of(1L, 2L, 3L));
    assertEquals(2, leading());
  }

  @Test
  void aTransferByHandIsRememberedWhileItIsUnderWayAndDoesNotCountUntilThen() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    cluster.region(2, 1, 2, 3);
    cluster.add(1, OperatorKind.ADMIN, new OperatorGoal.MoveLeader(2));
    choice.transferred(1, 2);
    choice.forgetEndedTransfers(cluster.view());
    assertEquals(1, leading());
    cluster.report(1, new RegionEpoch(1, 2), 102, PeerHealth.GOOD, SmallCluster.peers(region));
    assertTrue(choice.isTransferred(cluster.regions.get(1)));
  }

  @Test
  void aRegionThatWasSentToTheLeadingStoreMovesOnWithTheOthers() {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    choice.transferred(1, 1);
    assertEquals(1, leading());
    assertFalse(choice.isTransferred(region));
  }

  @Test
  void aTransferOfARegionThatIsGoneIsForgotten() {
    choice.transferred(1, 2);
    choice.forgetEndedTransfers(cluster.view());
    assertFalse(choice.isTransferred(cluster.region(1, 2, 1, 3)));
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, false"})
  void aTransferThatHasEndedIsRememberedOnlyIfItHasSucceeded(long toStore, boolean remembered) {
    RegionEntry region = cluster.region(1, 1, 2, 3);
    choice.transferred(1, toStore);
    choice.forgetEndedTransfers(cluster.view());
    cluster.report(1, new RegionEpoch(1, 2), 100 + toStore, PeerHealth.GOOD, SmallCluster.peers(region));
    assertEquals(remembered, choice.isTransferred(cluster.regions.get(1)));
  }
}
