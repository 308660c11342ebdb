package io.vertikv.placement.scheduler;

import static io.vertikv.placement.SmallCluster.GIB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.placement.SmallCluster;
import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.operator.OperatorGoal;
import io.vertikv.store.group.Succession;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Store 1 is being removed and leads a region, whose replica no other store can take. */
class WaitingRemovalTest {
  private final SmallCluster cluster = new SmallCluster(4);
  private final SchedulerCounts tally = new SchedulerCounts();

  @BeforeEach
  void remove() {
    cluster.region(1, 1, 2, 3, 4);
    cluster.apply(new ClusterCommand.ChangeLife(1, StoreLife.REMOVING));
    assertEquals(StoreLife.REMOVING, cluster.stores.get(1).record().life());
  }

  @Test
  void theStoreLosesItsLeadersWhenItIsSlow() {
    SlowStores slow = new SlowStores();
    assertNull(slow.propose(cluster.view(), tally));

    cluster.hear(1, 1000 * GIB, 900 * GIB, 100);

    assertInstanceOf(OperatorGoal.MoveLeader.class, slow.propose(cluster.view(), tally).wish());
  }

  @Test
  void itsLeadersAreGatheredToo() {
    LeaderLayout onSecond = new LeaderLayout(new Succession.Plan(2, 3), _ -> 0, 0);
    ClusterView view = new ClusterView(cluster.state,
        new ClusterView.SoftTables(cluster.stores, cluster.regions, cluster.operators, onSecond), _ -> 1,
        new SplittableRandom(1), cluster.now);

    assertEquals(new OperatorGoal.MoveLeader(2), GatherLeaders.propose(view, tally).wish());
  }
}
