package io.vertikv.placement.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.driver.RegionAnswer;
import io.vertikv.placement.driver.RegionCondition;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.ClusterVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegionReporterTest {
  private final HostedCluster cluster = new HostedCluster(3);
  private final HostedCluster.Node node = cluster.node(1);

  /** Store 1 leads so many small regions, which take the place of the cluster's one region. */
  private void start(int regions, ClusterVersion version) {
    for (HostedCluster.Node each : cluster.nodes) {
      each.version = version;
      each.boot();
    }
    cluster.elect(2);
    cluster.seconds(2);
    for (SchedulerName name : SchedulerName.values()) cluster.command(new ClusterCommand.SwitchScheduler(name, false));
    if (regions > 0) cluster.leads = 0;
    node.lead(regions);
    cluster.seconds(90);
    node.smallLooks = 0;
    node.regionsReported = 0;
  }

  private List<Long> silent() {
    return cluster.overview().regions(RegionCondition.SILENT, Bytes.EMPTY, 10).stream().map(RegionEntry::id).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 1_000})
  void idleRegionsAreNeitherVisitedNorReportedAndAFewReadsCauseNoReport(int regions) {
    start(regions, ClusterVersion.newest());
    cluster.seconds(65);
    assertEquals(0, node.smallLooks);
    for (int i = 0; i < 3; i++) {
      node.readSmall(150);
      cluster.seconds(25);
    }
    assertEquals(0, node.regionsReported);
    assertEquals(regions, cluster.overview().regionCount());
    assertEquals(List.of(), silent());
  }

  @Test
  void aLightLoadIsReportedEachMinuteAndTakenBackWhenItEnds() {
    start(1, ClusterVersion.newest());
    cluster.seconds(3_600);
    for (int i = 0; i < 60; i++) {
      node.readSmall(200);
      cluster.seconds(10);
    }
    RegionEntry region = cluster.overview().region(HostedCluster.SMALL).orElseThrow();
    assertEquals(20, region.load() / (double) PlacementSetting.QUERY_COST_BYTES.standard(), 1);
    assertEquals(9, node.regionsReported, 1);
    cluster.seconds(130);
    assertEquals(0, region.load());
    node.smallLooks = 0;
    cluster.seconds(600);
    assertEquals(0, node.smallLooks);
  }

  @Test
  void aPlacementLeaderOfAnOlderReleaseHearsOfEachRegionEveryMinute() {
    start(16, ClusterVersion.atFloor(ClusterVersion.newest().node()));
    cluster.seconds(600);
    assertEquals(160, node.regionsReported);
  }

  @Test
  void aNewPlacementLeaderLearnsOfAllIdleRegions() {
    start(1_000, ClusterVersion.newest());
    cluster.elect(3);
    cluster.seconds(3);
    assertEquals(1_000, cluster.overview().regionCount());
  }

  @Test
  void aChangeThatIsUndoneWhileAnswersAreLostDoesNotStayWithPlacement() {
    start(0, ClusterVersion.newest());
    node.losesAnswers = true;
    cluster.lagging.add(3L);
    cluster.seconds(2);
    assertEquals(1, cluster.overview().count(RegionCondition.PENDING_PEER));
    node.losesAnswers = false;
    cluster.lagging.clear();
    cluster.seconds(2);
    assertEquals(0, cluster.overview().count(RegionCondition.PENDING_PEER));
  }

  @Test
  void aRegionThatALiveStoreHasStoppedLeadingIsFoundByOneRollCall() {
    start(200, ClusterVersion.newest());
    node.resign(HostedCluster.SMALL + 7);
    cluster.seconds(70);
    assertEquals(List.of(HostedCluster.SMALL + 7), silent());
    cluster.seconds(600);
    assertEquals(199, node.regionsReported);
    node.lead(200);
    cluster.seconds(2);
    assertEquals(List.of(), silent());
  }

  @Test
  void theRegionsOfAStoreThatIsDownAreSilentUntilItReturns() {
    start(3, ClusterVersion.newest());
    node.up = false;
    cluster.seconds((int) (PlacementSetting.DOWN_AFTER_MILLIS.standard() / 1000) + 5);
    assertEquals(3, silent().size());
    node.up = true;
    cluster.seconds(15);
    assertEquals(List.of(), silent());
  }

  @Test
  void anIdleRegionIsLookedAtAfterATransferBecauseItsSuccessorMayHaveTurnedOutToLag() {
    List<Long> pending = new ArrayList<>();
    RegionReporter reporter = new RegionReporter(node.loop, new RegionReporter.Regions() {
      @Override
      public List<Long> ids() { return List.of(HostedCluster.REGION); }

      @Override
      public RegionReplica find(long id) { return node; }
    }, ClusterVersion.newest(), (regions, done) -> {
      pending.addAll(regions.reports().getFirst().health().pending());
      done.accept(new PlacementAnswer.OfRegions(1, List.of(RegionAnswer.NOTHING)));
    });
    reporter.everySecond(1);
    long successor = HostedCluster.peerOn(HostedCluster.REGION, 2);
    cluster.lagging.add(2L);
    reporter.obey(List.of(new Order(1, HostedCluster.REGION, node.epoch(), 1, new Step.TransferLeader(successor))));
    reporter.everySecond(1);
    assertEquals(1, cluster.leads);
    assertEquals(List.of(successor), pending);
  }
}
