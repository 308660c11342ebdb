package io.vertikv.placement.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Spread leaders on three stores, whose reports of load scatter around the truth. Each store reports in a second of its own. */
class NoisyLoadTest {
  private static final int STORES = 3;
  private static final int REPORT_SECONDS = 10;
  /** Placement's first estimates rest on single reports, which are exact here. */
  private static final long EXACT_MILLIS = 60_000;
  private static final long MIB = SimulatedCluster.MIB;

  private final SimulatedCluster cluster = new SimulatedCluster(101);
  private List<SimulatedRegion> regions;
  /** The largest error of a report, as a share of the load. */
  private double noise = 0.25;

  /** The stores lead the regions in turn. */
  private void start(int count) {
    cluster.addStores(STORES);
    cluster.allServing();
    cluster.addRegions(count, i -> new long[]{1 + i % STORES, 1 + (i + 1) % STORES, 1 + (i + 2) % STORES});
    cluster.apply(new ClusterCommand.SwitchScheduler(SchedulerName.MERGE, false));
    regions = List.copyOf(cluster.regions());
    cluster.lead();
  }

  /**
   * Returns the number of transfers in that time.
   *
   * @param load by a region's position
   */
  private long run(int minutes, IntToLongFunction load) {
    long before = cluster.transfers;
    for (int second = 0; second < 60 * minutes; second++) {
      for (int i = 0; i < regions.size(); i++) {
        SimulatedRegion region = regions.get(i);
        if (second % REPORT_SECONDS != STORES * region.leaderStore()) continue;
        double error = cluster.now() < EXACT_MILLIS ? 0 : cluster.random.nextDouble(-noise, noise);
        region.readPerSecond = (long) (load.applyAsLong(i) * (1 + error));
        cluster.report(region, REPORT_SECONDS * 1_000);
      }
      cluster.run(1_000);
    }
    return cluster.transfers - before;
  }

  private long highestLoad(IntToLongFunction load) {
    long[] byStore = new long[STORES + 1];
    for (int i = 0; i < regions.size(); i++) byStore[(int) regions.get(i).leaderStore()] += load.applyAsLong(i);
    return Arrays.stream(byStore).max().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 7, 16, 17, 100})
  void theOddLeaderOfEquallyHotRegionsIsNotPassedRound(int count) {
    start(count);
    assertEquals(0, run(60, _ -> MIB));
  }

  @Test
  void aStoreIsNotRelievedForBeingTheFirstToReportThatAllAreBusier() {
    noise = 0.05;
    start(16);
    for (int i = 0; i < 10; i++) assertEquals(0, run(3, _ -> MIB / 4) + run(1, _ -> 2 * MIB));
  }

  @Test
  void regionsThatAreBarelyHotAreNotReturnedToTheStoreThatTheyWereTakenFrom() {
    start(16);
    long barelyHot = cluster.state().config().get(PlacementSetting.HOT_LOAD_MIN);
    IntToLongFunction load = i -> i == 0 ? 10 * MIB : barelyHot;
    run(15, load);
    assertEquals(0, run(60, load));
    assertEquals(10 * MIB, highestLoad(load));
  }

  @Test
  void aHotSpotIsSpreadWithinAMinuteAndNoMoveIsTakenBack() {
    start(16);
    run(5, _ -> MIB);
    IntToLongFunction load = i -> i % STORES == 0 ? 4 * MIB : MIB;
    assertEquals(24 * MIB, highestLoad(load));
    run(1, load);
    assertTrue(highestLoad(load) <= 16 * MIB, "the highest load is " + highestLoad(load));
    run(5, load);
    assertEquals(12 * MIB, highestLoad(load));
    run(4 * 60, load);
    assertEquals(12 * MIB, highestLoad(load));
    assertTrue(cluster.transfers <= 5,
        "four hot regions and a small one make the loads as even as can be, but " + cluster.transfers + " have moved");
  }
}
