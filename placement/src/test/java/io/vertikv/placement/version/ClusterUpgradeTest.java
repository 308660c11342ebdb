package io.vertikv.placement.version;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ClusterUpgradeTest {
  private static final NodeVersion OLD = new NodeVersion("1.0", Feature.FLOOR);
  private static final NodeVersion NEW = UpgradingCluster.NEW;

  private static void upgrade(UpgradingCluster cluster, int... stores) {
    for (int store : stores) {
      cluster.node(store).stop();
      cluster.seconds(2);
      assertTrue(cluster.node(store).start(NEW));
      cluster.lead(store);
      cluster.seconds(3);
    }
  }

  private static void expect(UpgradingCluster cluster, int version) {
    assertEquals(version, cluster.record().versions().cluster());
    for (UpgradingCluster.Node node : cluster.nodes) {
      assertEquals(version, node.cluster.number(), "store " + node.store);
      assertEquals(version, node.remembered, "store " + node.store);
      assertEquals(version, node.format, "store " + node.store);
    }
  }

  @Test
  void theVersionRisesWhenTheLastStoreIsUpgradedAndNotBefore() {
    UpgradingCluster cluster = new UpgradingCluster(3, OLD);
    cluster.seconds(3);
    upgrade(cluster, 2, 3);
    expect(cluster, Feature.FLOOR);
    assertEquals(List.of(1L), cluster.node(3).heldBackBy());
    assertFalse(cluster.node(3).cluster.supports(Feature.TIMELINES));
    upgrade(cluster, 1);
    cluster.seconds(3);
    expect(cluster, Feature.NEWEST);
    assertTrue(cluster.node(3).cluster.supports(Feature.TIMELINES));
    assertEquals(List.of(), cluster.node(1).heldBackBy());
  }

  @Test
  void dataFromBelowTheFloorAcceptsNoLastReleaseUntilPlacementHasRaisedIt() {
    UpgradingCluster cluster = new UpgradingCluster(3, NEW);
    UpgradingCluster.Node node = cluster.node(2);
    node.remembered = 12;
    node.start(NEW);
    assertEquals(Feature.FLOOR, node.cluster.number());
    assertTrue(node.cluster.objection(1, OLD).endsWith(ClusterVersion.ADVICE));
    assertNull(node.cluster.objection(1, NEW));
    assertEquals(Feature.FLOOR, node.format, "the last release may open a folder that has met no peer");
    node.connect(1);
    assertFalse(node.start(OLD));
    assertEquals(12, node.remembered);
    cluster.seconds(4);
    expect(cluster, Feature.NEWEST);
  }

  @Test
  void aNewStoreFindsOutThatItsClusterIsBelowTheFloor() {
    UpgradingCluster cluster = new UpgradingCluster(3, OLD);
    UpgradingCluster.Node added = cluster.node(3);
    added.start(NEW);
    added.connect(1);
    assertNull(added.cluster.objection(1, OLD));
    cluster.node(2).format = 12;
    cluster.node(2).remembered = 12;
    cluster.node(2).start(OLD);
    added.connect(2);
    assertTrue(added.cluster.objection(1, OLD).endsWith(ClusterVersion.ADVICE + "; then restart this node"));
  }

  @Test
  void whoeverIsUpgradedMayGoBackUntilAllAre() {
    UpgradingCluster cluster = new UpgradingCluster(3, OLD);
    upgrade(cluster, 2, 3);
    cluster.node(3).stop();
    assertTrue(cluster.node(3).start(OLD));
    upgrade(cluster, 1);
    expect(cluster, Feature.FLOOR);
    upgrade(cluster, 3);
    cluster.seconds(3);
    expect(cluster, Feature.NEWEST);
    cluster.node(2).stop();
    assertFalse(cluster.node(2).start(OLD));
  }

  @Test
  void noStoreCanGoBackOnceTheFirstNewEntryIsOnItsWay() {
    UpgradingCluster cluster = new UpgradingCluster(3, OLD);
    upgrade(cluster, 1, 2);
    cluster.node(3).stop();
    cluster.node(3).start(NEW);
    while (cluster.record().versions().cluster() == Feature.FLOOR) {
      boolean all = cluster.nodes.stream().allMatch(node -> node.format == Feature.NEWEST);
      cluster.seconds(1);
      if (cluster.record().versions().cluster() > Feature.FLOOR) assertTrue(all, "a rise before every store was ready");
    }
  }

  @Test
  void aStoreThatIsDownHoldsTheVersionBackUntilItIsUpgradedOrRemoved() {
    UpgradingCluster cluster = new UpgradingCluster(4, OLD);
    cluster.node(4).stop();
    upgrade(cluster, 1, 2, 3);
    cluster.seconds(10);
    assertEquals(Feature.FLOOR, cluster.record().versions().cluster());
    assertEquals(List.of(4L), cluster.node(3).heldBackBy());
    cluster.command(new ClusterCommand.ExpelStore(4));
    cluster.seconds(3);
    assertEquals(Feature.FLOOR, cluster.record().versions().cluster(), "it may still hold replicas");
    cluster.command(new ClusterCommand.ChangeLife(4, StoreLife.REMOVED));
    cluster.seconds(3);
    assertEquals(Feature.NEWEST, cluster.record().versions().cluster());
  }

  @Test
  void aStoreThatComesInTheMiddleIsAskedFirst() {
    UpgradingCluster cluster = new UpgradingCluster(4, NEW);
    cluster.command(new ClusterCommand.ChangeLife(4, StoreLife.REMOVING));
    cluster.command(new ClusterCommand.ChangeLife(4, StoreLife.REMOVED));
    cluster.command(new ClusterCommand.ForgetStore(4));
    ClusterCommand.RaiseVersion early = new ClusterCommand.RaiseVersion(Feature.NEWEST,
        new TreeSet<>(cluster.record().stores().keySet()));
    cluster.register(4);
    cluster.command(early);
    assertEquals(Feature.FLOOR, cluster.record().versions().cluster());
    cluster.seconds(4);
    expect(cluster, Feature.NEWEST);
  }

  @Test
  void aDiskThatCannotWriteItDownIsAskedAgain() {
    UpgradingCluster cluster = new UpgradingCluster(3, NEW);
    cluster.node(2).diskFails = true;
    cluster.seconds(5);
    assertEquals(Feature.FLOOR, cluster.record().versions().cluster());
    assertEquals(List.of(2L), cluster.node(1).heldBackBy());
    cluster.node(2).diskFails = false;
    cluster.seconds(4);
    expect(cluster, Feature.NEWEST);
  }

  @Test
  void theRecordSaysWhatEachStoreRunsAlsoWhenItIsDown() {
    UpgradingCluster cluster = new UpgradingCluster(3, NEW);
    cluster.seconds(10);
    assertEquals(Set.of(1L, 2L, 3L), cluster.record().versions().stores().keySet());
    int entries = cluster.group.committed.size();
    cluster.seconds(10);
    assertEquals(entries, cluster.group.committed.size());
    NodeVersion next = new NodeVersion("1.2", Feature.NEWEST);
    cluster.node(3).stop();
    cluster.node(3).start(next);
    cluster.seconds(3);
    cluster.node(3).stop();
    cluster.lead(2);
    cluster.seconds(1);
    assertEquals(next, cluster.record().versions().stores().get(3L));
  }

  @Test
  void theBytesArePinned() {
    HexFormat hex = HexFormat.of();
    VersionPoint point = new VersionPoint(2, 1);
    assertEquals("0b0100020001", hex.formatHex(point.request()));
    assertEquals("0100020001", hex.formatHex(point.answer()));
    assertEquals(point, VersionPoint.ofRequest(point.request()));
    assertEquals(point, VersionPoint.ofAnswer(point.answer()));
    assertEquals("010002", hex.formatHex(VersionRecord.encode(2)));
    assertEquals(2, VersionRecord.decode(VersionRecord.encode(2)));
  }

  @Test
  void aStoreIsReadyForAFeatureOnlyWhenItsDiskSaysSoAndWritesOnceForTwoRequests() {
    UpgradingCluster.Node node = new UpgradingCluster(1, NEW).node(1);
    List<Runnable> writes = new ArrayList<>();
    StoreVersion version = new StoreVersion(node.cluster, Feature.FLOOR, node, writes::add, node.replica.loop, node);
    VersionPoint wanted = new VersionPoint(Feature.NEWEST, Feature.FLOOR);
    List<VersionPoint> told = new ArrayList<>();
    version.reach(wanted, told::add);
    version.reach(wanted, told::add);
    assertEquals(List.of(new VersionPoint(Feature.FLOOR, Feature.FLOOR)), told);
    assertFalse(version.isReadyFor(Feature.TIMELINES));
    assertEquals(1, writes.size());
    writes.getFirst().run();
    node.replica.loop.turn();
    assertEquals(wanted, told.getLast());
    assertTrue(version.isReadyFor(Feature.TIMELINES));
  }

  @Test
  void aStoreDoesNotPrepareForAVersionThatItsProgramDoesNotKnow() {
    UpgradingCluster.Node node = new UpgradingCluster(1, OLD).node(1);
    List<VersionPoint> told = new ArrayList<>();
    new StoreVersion(node.cluster, Feature.FLOOR, node, Runnable::run, node.replica.loop, node)
        .reach(new VersionPoint(Feature.NEWEST, Feature.FLOOR), told::add);
    assertEquals(List.of(new VersionPoint(Feature.FLOOR, Feature.FLOOR)), told);
    assertEquals(Feature.FLOOR, node.format);
  }
}
